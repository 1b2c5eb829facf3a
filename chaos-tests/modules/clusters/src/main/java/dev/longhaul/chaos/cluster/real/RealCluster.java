package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.client.LoadSite.ClientSite;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.cluster.Calibration;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.CompanionPlacement;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.FilledCluster;
import dev.longhaul.chaos.cluster.Journal;
import dev.longhaul.chaos.cluster.NodeControl;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.cluster.Step;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.cluster.aim.Roles;
import dev.longhaul.chaos.cluster.runtime.ClusterSpec;
import dev.longhaul.chaos.cluster.runtime.Layout;
import dev.longhaul.chaos.cluster.runtime.NodeProcess;
import dev.longhaul.chaos.cluster.runtime.NodeRuntime;
import dev.longhaul.chaos.cluster.runtime.NodeRuntimes;
import dev.longhaul.chaos.container.compose.RunningProject;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.links.embedded.Settings;
import dev.longhaul.regions.Distances;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.TrialRecord.Traffic;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster of real nodes. A {@link NodeRuntime} runs the nodes, and its network carries their traffic. */
public final class RealCluster extends RealTimeCluster {
    private static final long START_WITHIN = 120_000_000_000L;

    private final RealBackend backend;
    private final ElectionQuiet quiet;
    private final Layout layout;
    private final SystemUnderTest system;
    private final NodeOptions options;
    private final EmulatedLinks links;
    private final NodeRuntime runtime;
    private final WarmPool pool;
    private final List<ClusterNode> nodes = new ArrayList<>();
    private final Set<Integer> reconfigured = new HashSet<>();
    private final TrafficCount traffic;
    private final TrialCalibrations calibrations;
    private final NodeFaults nodeFaults;
    private final Injector injector;
    private final Healer healer;
    private Deployment deployment;
    private Companions companions;
    private CompanionFaults companionFaults;

    private RealCluster(RealBackend backend, World world, SystemUnderTest system, NodeOptions options, Streams streams,
            RunSink sink, String id, ElectionQuiet quiet) {
        super(backend, id, world, system, options, streams, sink, quiet::seen);
        this.backend = backend;
        this.quiet = quiet;
        this.system = system;
        this.options = options;
        Journal journal = journal();
        layout = new Layout(world, system);
        runtime = NodeRuntimes.create(backend.provider(), new ClusterSpec(id, layout, system,
                Settings.defaults().withSeed(streams.named("links").seed()).withStallWatch(lateness(options),
                        (due, length) -> late(backend, id, journal, due, length, "links")),
                options.fill().isPresent()));
        pool = new WarmPool(runtime, id, backend::spares);
        links = new EmulatedLinks(layout, id, backend.origin(), journal, streams.named("delays").seed());
        traffic = new TrafficCount(world, system.rest());
        calibrations = new TrialCalibrations(links, system.rest(), nodes, quiet, journal);
        LinkFaults linkFaults = new LinkFaults(layout, backend.origin(), journal, links, streams.named("moves"),
                system.rest().isPresent());
        nodeFaults = new NodeFaults(world.nodes().size(), backend.origin(), journal, nodes, backend.rest(),
                streams.named("tails").generator(), system.rest().isPresent()
                        ? Optional.empty()
                        : Optional.of(new ProductDisks(runtime, world.nodes().size(), backend.origin(), journal)));
        injector = new Injector(id, backend.origin(), journal, nodes, traffic,
                new Roles(world, layout.instances(), streams.named("faults").generator()), linkFaults, nodeFaults);
        healer = new Healer(id, backend.origin(), journal, nodes, links, system.rest(), injector, linkFaults,
                nodeFaults, effect -> !deployment.steps(effect, ManualStep.Purpose.RETURN).isEmpty());
    }

    EmulatedLinks links() {
        return links;
    }

    static RealCluster open(RealBackend backend, World world, SystemUnderTest system, NodeOptions options,
            Streams streams, RunSink sink) {
        system.requireRoles(world);
        String id = backend.nextCluster();
        ElectionQuiet quiet = new ElectionQuiet(backend.gate(), id, options, world);
        RealCluster cluster = new RealCluster(backend, world, system, options, streams, sink, id, quiet);
        try {
            backend.opened(cluster);
            cluster.start();
            return cluster;
        } catch (RuntimeException | Error e) {
            try {
                cluster.close();
            } catch (RuntimeException also) {
                e.addSuppressed(also);
            }
            throw e;
        }
    }

    private void start() {
        openInTurn(runtime::prepare);
        links.connect(runtime.network(), system.clientPort());
        backend.linkStart().begin(id(), world().nodes().size(), backend, system, pool, links,
                nanos -> advanceTo(now() + nanos));
        deployment = system.deploy(new ClusterGround(world().nodes().size(), Optional.of(layout), runtime, links),
                options, streams());
        deployment.keepLogs(backend.notes().directory(), id());
        deployment.reportTo(journal().observer(id()));
        if (deployment.asksByPrograms()) {
            inTurn(() -> deployment.begin(backend.notes()));
        }
        companions = new Companions(id(), layout, runtime, deployment, journal(), backend.turns());
        companionFaults = new CompanionFaults(layout, companions, backend.origin());
        if (!layout.companions().isEmpty()) {
            openInTurn(companions::start);
        }
        for (int node = 0; node < world().nodes().size(); node++) {
            nodes.add(new ClusterNode(node, id(), backend, pool, journal(), system, deployment, nodeFaults));
        }
        List<ClusterNode> founders = nodes.stream().filter(node -> !deployment.joinsLater(node.id())).toList();
        boolean up = startAll(founders);
        if (up && founders.size() < nodes.size()) {
            deployment.admit();
            up = startAll(nodes);
        }
        long deadline = now() + START_WITHIN + deployment.startsWithin();
        if (up && !deployment.becomesUsable()) {
            return;
        }
        if (!up || !nodes.stream().allMatch(node -> node.awaitSettled(deadline))) {
            List<Integer> down = IntStream.range(0, nodes.size()).filter(node -> !view().node(node).up()).boxed()
                    .toList();
            throw new ClusterFailure(Reason
                    .own("these nodes of cluster " + id() + " did not respond or did not finish starting"
                            + " within " + (START_WITHIN + deployment.startsWithin()) / 1_000_000_000 + " s: "
                            + down.stream().map(node -> "node " + node).collect(Collectors.joining(", ")))
                    .quoting(down.stream().findFirst().flatMap(deployment::explain).orElse("")));
        }
        companions.requireHealthy();
    }

    /** Starts those of the nodes that do not run yet, and returns whether all of them answer in time. */
    private boolean startAll(List<ClusterNode> some) {
        some.forEach(ClusterNode::start);
        boolean up = journal().await(now() + START_WITHIN + deployment.startsWithin(),
                view -> some.stream().allMatch(node -> view.node(node.id()).up()));
        backend.turns().release(id());
        return up;
    }

    /** Like {@link #inTurn}, and also gives way to other clusters' restarts. */
    private void openInTurn(Runnable start) {
        inTurn(() -> {
            awaitTurn();
            start.run();
            backend.turns().release(id());
        });
    }

    private void awaitTurn() {
        ClusterFailure.whileDoing("waiting for other clusters to start their nodes", () -> {
            backend.turns().await(id());
            return null;
        });
    }

    @Override
    public void awaitTurnToHeal(Effect effect) {
        boolean killed = effect.fault() instanceof Fault.Kill || effect.fault() instanceof Fault.RegionLoss;
        if (system.rest().isEmpty() && killed) {
            activity().awaits("other clusters to start their nodes");
            awaitTurn();
        }
    }

    /** Starts processes at a time when they cannot disturb another cluster's election. */
    private void inTurn(Runnable start) {
        StartGate.Permit permit = ClusterFailure.whileDoing("starting cluster " + id(),
                () -> backend.gate().start(id()));
        try {
            start.run();
        } finally {
            permit.close();
        }
    }

    public List<ClusterNode> nodes() {
        return nodes;
    }

    /** The runtime of the nodes, without the warm pool. */
    public NodeRuntime runtime() {
        return runtime;
    }

    @Override
    public ClusterView aimedAt() {
        return injector.aimedAt();
    }

    @Override
    public Effect apply(Fault fault) {
        journal().check();
        calibrations.expire();
        long planned = now();
        Optional<String> refusal = availableFaults().refusal(fault);
        if (refusal.isPresent()) {
            return Effect.none(fault, List.of(), planned, Reason.own(refusal.get()));
        }
        quiet.before(fault, () -> view().recognisedTerm());
        Effect effect = inject(fault, planned);
        journal().report(effect, this);
        if (fault instanceof Fault.RegionLoss && effect.tookEffect()) {
            companions.lose(layout.hitBy(fault, effect.nodes()));
        }
        return effect;
    }

    private Effect inject(Fault fault, long planned) {
        if (fault.kind().needsPods()) {
            return podFaults().begin(fault, injector.aim(fault), planned);
        }
        return CompanionFaults.handles(fault)
                ? companionFaults.begin(fault, injector.aim(fault), planned)
                : injector.apply(fault, planned);
    }

    @Override
    public Effect heal(Effect effect) {
        journal().check();
        calibrations.expire();
        quiet.end();
        if (CompanionFaults.handles(effect.fault())) {
            return journal().report(companionFaults.end(effect), this);
        }
        if (effect.fault() instanceof Fault.RegionLoss) {
            companions.comeBack(layout.hitBy(effect.fault(), effect.nodes()));
        }
        return journal().report(
                effect.fault().kind().needsPods() && effect.tookEffect()
                        ? podFaults().end(effect)
                        : healer.heal(effect),
                this);
    }

    @Override
    public List<ServiceInstance> instances() {
        return layout.instances();
    }

    @Override
    public List<ServiceInstance> hitBy(Effect effect) {
        return Stream.concat(effect.nodes().stream(), layout.hitBy(effect.fault(), effect.nodes()).stream())
                .map(layout.instances()::get).toList();
    }

    private PodFaults podFaults() {
        return new PodFaults(runtime.project().flatMap(RunningProject::platform).orElseThrow(), deployment, this::now);
    }

    @Override
    public Optional<Reason> attend(Effect fault, ManualStep.Purpose purpose) {
        journal().check();
        List<Step> steps = deployment.steps(fault, purpose);
        if (!steps.isEmpty()) {
            backend.turns().take(id());
        }
        Optional<Reason> undone = new Steps(id(), backend::now, journal()).take(steps, purpose);
        if (purpose == ManualStep.Purpose.RETURN) {
            healer.stepsEnded(fault, now() + START_WITHIN + deployment.startsWithin());
            return undone.or(deployment::restored);
        }
        return undone;
    }

    @Override
    public boolean needsOperator(Effect fault) {
        return !deployment.steps(fault, ManualStep.Purpose.RETURN).isEmpty();
    }

    @Override
    public List<Integer> notVotingYet() {
        journal().check();
        return IntStream.range(0, nodes.size())
                .filter(node -> view().node(node).up() && !view().node(node).paused() && deployment.waitsToVote(node))
                .boxed().toList();
    }

    @Override
    public void stretch(double factor) {
        calibrations.expire();
        links.stretch(factor);
        moveTo(Distances.stretched(layout.world(), factor));
    }

    @Override
    public boolean dropsPackets() {
        return backend.description().packets();
    }

    @Override
    public Optional<String> clientContainer(int client) {
        return runtime.clientContainer(client);
    }

    @Override
    public Optional<String> addressInRegion(int node) {
        return Optional.of(runtime.address(node, system.clientPort()).advertised());
    }

    @Override
    public Optional<FilledCluster> filled() {
        return options.fill().map(fill -> new RealFilledCluster(this, links, fill, streams().named("fill").seed(),
                deployment.store().orElseThrow(() -> new ClusterFailure(system.name() + " cannot be filled"))));
    }

    @Override
    public Optional<NodeControl> control() {
        return deployment.operatorRequests()
                .map(requests -> new RealControl(this, journal(), deployment, requests, reconfigured));
    }

    @Override
    public boolean retransmits() {
        return runtime.network().retransmits();
    }

    @Override
    public Optional<Reason> awaitHealthy(long deadline) {
        return companions.awaitHealthy(deadline - now());
    }

    @Override
    public Optional<CompanionPlacement> placement() {
        return deployment.placement();
    }

    @Override
    public void suspendSpares(long nanos) {
        quiet.withoutSpares(nanos);
    }

    @Override
    public boolean lacksSpare(int node) {
        return pool.lacksSpare(node);
    }

    @Override
    public void deferSteady() {
        healer.deferSteady();
    }

    @Override
    public boolean awaitSteady() {
        return healer.awaitSteady();
    }

    @Override
    public boolean handOver(int node) {
        journal().check();
        int leader = view().leader();
        return leader != RunEvent.NO_LEADER && deployment.handOver(leader, node);
    }

    @Override
    protected Transport.Maker reached(Wires wires) {
        if (!deployment.asksByPrograms()) {
            return super.reached(wires);
        }
        AtomicReference<Transport.Maker> made = new AtomicReference<>();
        inTurn(() -> made.set(super.reached(wires)));
        return made.get();
    }

    @Override
    protected Deployment deployment() {
        return deployment;
    }

    @Override
    protected List<ClientSite> clients() {
        return IntStream.range(0, world().clients().size()).mapToObj(client -> {
            ClientSite site = ClientSite.of(world(), client);
            ClientSite connected = deployment.endpoints(client, site.nearest()).map(site::through).orElse(site);
            Optional<IntPredicate> balancer = runtime.project().flatMap(project -> project.balancer(client));
            return balancer.map(connected::balanced).orElse(connected);
        }).toList();
    }

    /** The ends of the clients' own links, by client and node. */
    @Override
    public List<List<InetSocketAddress>> addresses() {
        List<List<InetSocketAddress>> addresses = new ArrayList<>();
        for (int client = 0; client < world().clients().size(); client++) {
            List<InetSocketAddress> nodes = new ArrayList<>();
            for (int node = 0; node < world().nodes().size(); node++) {
                nodes.add(address(links.address(LinkId.client(client, node), system.clientPort()).orElseThrow()));
            }
            addresses.add(nodes);
        }
        return addresses;
    }

    private static InetSocketAddress address(String text) {
        int colon = text.lastIndexOf(':');
        return new InetSocketAddress(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }

    @Override
    public String printed(int node) {
        return nodes.get(node).printed();
    }

    @Override
    public Reason lastWords(int node) {
        return nodes.get(node).lastWords();
    }

    @Override
    public Calibration calibrate() {
        return calibrations.current();
    }

    @Override
    public Set<FaultKind> supports() {
        return availableFaults().kinds();
    }

    private AvailableFaults availableFaults() {
        return new AvailableFaults(backend.name(), backend.provider().type().faults(), runtime.network(), system);
    }

    @Override
    public List<Traffic> traffic() {
        if (system.rest().isEmpty()) {
            return links.traffic();
        }
        for (ClusterNode node : nodes) {
            if (view().node(node.id()).up() && !view().node(node.id()).paused()) {
                traffic.read(node.id(), node.rest());
            }
        }
        return traffic.total();
    }

    @Override
    public RealBackend backend() {
        return backend;
    }

    /** The time of the run is over. */
    void end() {
        journal().fail(new ClusterFailure("the run's time budget is used up"));
    }

    @Override
    public void close() {
        quiet.end();
        super.close();
    }

    @Override
    protected void closeNodes() {
        if (companions != null) {
            companions.closing();
        }
        try {
            nodeFaults.productDisks.ifPresent(ProductDisks::close);
            pool.retire(this::releaseNodes);
            injector.killRest();
        } finally {
            links.close();
            runtime.close();
        }
    }

    /** Detaches all healthy nodes before any of them stops, so that their reactions are not recorded. */
    private List<NodeProcess> releaseNodes() {
        nodes.forEach(ClusterNode::closing);
        ClusterView last = view();
        return nodes.stream().filter(node -> last.node(node.id()).up() && !last.node(node.id()).paused())
                .flatMap(node -> node.release().stream()).toList();
    }
}
