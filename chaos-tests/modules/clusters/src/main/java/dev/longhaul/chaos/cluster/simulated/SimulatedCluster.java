package dev.longhaul.chaos.cluster.simulated;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.client.LoadSite.ClientSite;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Calibration;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.FaultRecords;
import dev.longhaul.chaos.cluster.Measured;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.cluster.aim.Roles;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.simulator.DiskModel;
import dev.longhaul.chaos.simulator.Host;
import dev.longhaul.chaos.simulator.Observer;
import dev.longhaul.chaos.simulator.SimTransport;
import dev.longhaul.chaos.simulator.Simulation;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.RoleName;
import dev.longhaul.regions.Distances;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.TrialRecord.PairProbe;
import dev.longhaul.results.record.TrialRecord.Traffic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A cluster in virtual time: waiting is running. Its world is the same as in real time, without the machine's noise. */
final class SimulatedCluster implements Cluster {
    /** One fdatasync of a node's hard state or log, as measured on the machine of {@code docs/benchmarks.md}; nanoseconds. */
    private static final DiskModel DISK = DiskModel.steady(600_000);
    /** From a process's start to its first answer; nanoseconds. */
    private static final long START = 400_000_000;
    /**
     * Between the starts of the nodes of a new cluster, in turn, as processes come up that have to start a JVM first; nanoseconds. The first
     * two elect a leader before the third is there, which matters where three that begin at once would disturb each other for long.
     */
    private static final long APART = 930_000_000;
    private static final long START_WITHIN = 60_000_000_000L;
    /** So often it is looked whether all nodes take part in a new cluster; nanoseconds. */
    private static final long LOOK = 10_000_000;

    private final SimulatedBackend backend;
    private final String id;
    private final long origin;
    private final World original;
    private World world;
    private final SimulatedNodes nodes;
    private final List<LinkId> pairs;
    private final Streams streams;
    private final RunSink sink;
    private final Simulation simulation;
    private final SimulatedWorld links;
    private final SimulatedFaults faults;
    private final List<SimulatedLoad> loads = new ArrayList<>();
    private final Probes probes = new Probes(this::site, () -> this::connect, Runnable::run, "", this::told);
    private ClusterView view;
    /** The latest of all nodes, and after how many changes of links. */
    private Calibration calibration;
    private long calibrated;
    private String trial = "";
    private boolean closed;

    SimulatedCluster(SimulatedBackend backend, String id, long origin, World world, SimulatedNodes nodes,
            Streams streams, RunSink sink) {
        this.backend = backend;
        this.id = id;
        this.origin = origin;
        this.original = world;
        this.world = world;
        this.pairs = world.nodeLinks();
        this.streams = streams;
        this.sink = sink;
        this.nodes = nodes;
        int size = world.nodes().size();
        view = ClusterView.allDown(world.roles(), nodes.isLeaderless() ? 0 : world.votingNodes().size() / 2 + 1);
        simulation = new Simulation(nodes.setup(size, world.clients().size(), disk(backend.measured(world)), START),
                purpose -> streams.named("simulation").named(purpose).generator(), new Events());
        nodes.tellApart(simulation);
        nodes.check(simulation, SimulatedRoles.assign(world, simulation, backend.invariants(size)));
        links = new SimulatedWorld(world, backend.measured(world).links(), simulation, streams.named("delays").seed(),
                this::changed);
        faults = new SimulatedFaults(this, simulation, new Roles(world, streams.named("faults").generator()),
                streams.named("moves"));
    }

    private static DiskModel disk(Measured measured) {
        return measured.syncs().isEmpty() ? DISK : DiskModel.of(measured.syncs());
    }

    /** @param measured of all worlds */
    static Map<String, String> facts(Collection<Measured> measured) {
        String syncs = measured.stream().map(SimulatedCluster::disk).map(DiskModel::text).distinct()
                .collect(Collectors.joining("; "));
        boolean links = measured.stream().anyMatch(place -> !place.links().isEmpty());
        return Map.of("sync", syncs.isEmpty() ? DISK.text() : syncs, "start",
                START / 1_000_000 + " ms per node, staggered by " + APART / 1_000_000 + " ms", "links",
                "ordered streams, like TCP; "
                        + (links ? "delays between nodes as measured in real trials" : "the topology's exact delays")
                        + ", with drift and slow episodes in whole milliseconds");
    }

    void start() {
        links.open();
        simulation.hosts().forEach(node -> simulation.schedule(node.id() * APART, node::start));
        long deadline = now() + START_WITHIN;
        boolean whole = await(deadline, ClusterView::allUp);
        while (whole && !simulation.hosts().stream().allMatch(Host::takesPart)) {
            simulation.runUntil(simulation.now() + LOOK);
            whole = now() < deadline;
        }
        if (!whole) {
            throw new ClusterFailure("not all nodes of the simulated cluster " + id + " started in time");
        }
    }

    @Override
    public long now() {
        return origin + simulation.now();
    }

    long events() {
        return simulation.events();
    }

    @Override
    public void advanceTo(long time) {
        simulation.runUntil(time - origin);
    }

    @Override
    public boolean await(long deadline, Predicate<ClusterView> goal) {
        return simulation.runUntil(deadline - origin, () -> goal.test(view));
    }

    @Override
    public ClusterView view() {
        return view;
    }

    @Override
    public ClusterView aimedAt() {
        return faults.aimedAt();
    }

    @Override
    public Effect apply(Fault fault) {
        return FaultRecords.report(faults.apply(fault), this, trial, sink);
    }

    @Override
    public Effect heal(Effect effect) {
        return FaultRecords.report(faults.heal(effect), this, trial, sink);
    }

    @Override
    public boolean handOver(int node) {
        int leader = view.leader();
        if (leader != RunEvent.NO_LEADER) {
            simulation.nodes().get(leader).transferLeadership(node);
        }
        return leader != RunEvent.NO_LEADER;
    }

    @Override
    public Load start(Workload workload) {
        String name = id + "-l" + (loads.size() + 1);
        Streams draws = streams.named("load " + (loads.size() + 1));
        SimulatedLoad load = SimulatedLoad.start(name, site(), workload,
                client -> draws.named("client " + client).generator(), simulation, origin);
        loads.add(load);
        return load;
    }

    private LoadSite site() {
        List<ClientSite> clients = IntStream.range(0, world.clients().size())
                .mapToObj(client -> ClientSite.of(world, client))
                .toList();
        return nodes.site(new LoadSite(id, clients, this::now, this::trial, () -> view.leader(), this::told));
    }

    @Override
    public Optional<Probes> probes() {
        return Optional.of(probes);
    }

    private Transport connect(int client, IntConsumer idleLost) {
        return new SimTransport(simulation, client, origin, idleLost);
    }

    private void told(RunLine line) {
        publish(line);
        if (line instanceof Operation || line instanceof Probe) {
            simulation.stir();
        }
    }

    @Override
    public Calibration calibrate() {
        if (!view.allUp()) {
            return probe();
        }
        // twice a trial, and mostly as it was
        if (calibration == null || calibrated != links.delaysSet()) {
            calibration = probe();
            calibrated = links.delaysSet();
        }
        return calibration;
    }

    private Calibration probe() {
        List<PairProbe> probes = new ArrayList<>();
        for (LinkId link : pairs) {
            int a = link.from().index();
            int b = link.to().index();
            if (a < b && view.node(a).up() && view.node(b).up()) {
                long roundTrip = links.delay(link) + links.delay(link.reversed());
                probes.add(new PairProbe(a, b, roundTrip, roundTrip, true));
            }
        }
        return new Calibration(probes, true, "");
    }

    @Override
    public Set<FaultKind> supports() {
        return backend.supports();
    }

    @Override
    public List<Traffic> traffic() {
        List<Traffic> traffic = new ArrayList<>();
        for (LinkId link : pairs) {
            int from = link.from().index();
            int to = link.to().index();
            traffic.add(new Traffic(from, to, world.nodes().get(from), world.nodes().get(to),
                    simulation.messages(from, to), simulation.bytes(from, to)));
        }
        return traffic;
    }

    @Override
    public void trial(String name) {
        trial = name;
    }

    String trial() {
        return trial;
    }

    @Override
    public void stretch(double factor) {
        world = Distances.stretched(original, factor);
        links.moveTo(world);
    }

    @Override
    public World world() {
        return world;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public Backend backend() {
        return backend;
    }

    SimulatedWorld links() {
        return links;
    }

    private void changed(LinkId link, long delay, String cause) {
        if (link.betweenNodes()) {
            publish(new dev.longhaul.results.record.DelayChange(now(), id, trial, link.from().index(),
                    link.to().index(), delay, cause));
        }
    }

    /** A node's process has ended. */
    void down(int node) {
        publish(new RunEvent.Down(now(), id, trial, node));
    }

    void publish(RunLine line) {
        sink.accept(line);
        if (line instanceof RunEvent event) {
            view = view.after(event);
            simulation.stir();
        }
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            loads.forEach(SimulatedLoad::close);
            backend.closed(this);
        }
    }

    /** What the cores report, as run events. */
    private final class Events implements Observer {
        @Override
        public void up(int node) {
            publish(new RunEvent.Up(now(), id, trial, node));
        }

        @Override
        public void ended(int node) {
            down(node);
        }

        @Override
        public void event(int node, Event event) {
            publish(of(node, event));
        }

        private RunEvent of(int node, Event event) {
            if (event instanceof Event.RoleChanged changed) {
                return new RunEvent.RoleChanged(now(), id, trial, node, role(changed.role()), changed.term());
            }
            if (event instanceof Event.LeaderChanged changed) {
                int leader = changed.leader().isPresent() ? changed.leader().get().value() : RunEvent.NO_LEADER;
                return new RunEvent.LeaderChanged(now(), id, trial, node, leader, changed.term());
            }
            if (event instanceof Event.TermChanged changed) {
                return new RunEvent.TermChanged(now(), id, trial, node, changed.term());
            }
            if (event instanceof Event.FirstCommit commit) {
                return new RunEvent.FirstCommit(now(), id, trial, node, commit.term(), commit.index());
            }
            if (event instanceof Event.PreVoteRefused refused) {
                return new RunEvent.PreVoteRefused(now(), id, trial, node, refused.candidate().value(),
                        refused.term());
            }
            throw new AssertionError("unhandled " + event);
        }

        private Role role(RoleName name) {
            return switch (name) {
                case FOLLOWER -> Role.Follower;
                case PRE_CANDIDATE -> Role.PreCandidate;
                case CANDIDATE -> Role.Candidate;
                case LEADER -> Role.Leader;
            };
        }
    }
}
