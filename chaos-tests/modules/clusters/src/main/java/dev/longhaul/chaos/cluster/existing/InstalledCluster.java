package dev.longhaul.chaos.cluster.existing;

import dev.longhaul.chaos.client.LoadSite.ClientSite;
import dev.longhaul.chaos.cluster.Calibration;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.Installation;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.Operator;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.cluster.existing.StatusPoll.Contact;
import dev.longhaul.chaos.cluster.real.RealTimeCluster;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.TrialRecord.Traffic;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The nodes of an installation. Faults are brought about by its runbooks; who leads is what the nodes say when they are asked. */
final class InstalledCluster extends RealTimeCluster {
    private static final long ANSWER_WITHIN = 30_000_000_000L;
    private static final long HEALTH_POLL = 1_000_000_000L;

    private final InstalledBackend backend;
    private final Installation installation;
    private final Deployment deployment;
    private final Claims claims = new Claims();
    private final List<StatusPoll> polls = new ArrayList<>();
    private final RunbookFaults faults;

    InstalledCluster(InstalledBackend backend, World world, Installation installation, Operator operator,
            NodeOptions options, Streams streams, RunSink sink) {
        super(backend, backend.nextCluster(), world, installation.system(), options, streams, sink, view -> {});
        this.backend = backend;
        this.installation = installation;
        deployment = installation.system().deploy(installation.ground(), options, streams);
        deployment.reportTo(journal().observer(id()));
        faults = new RunbookFaults(id(), world, installation, operator, backend::now, journal(), this::contact,
                streams.named("faults").generator());
    }

    /** @throws ClusterFailure if a node does not answer, or none takes writes */
    void open() {
        deployment.begin(backend.notes());
        for (int node = 0; node < world().nodes().size(); node++) {
            polls.add(StatusPoll.start(node, id(), deployment, backend::now, journal(), claims));
        }
        if (!await(now() + ANSWER_WITHIN, ClusterView::allUp)) {
            ClusterView seen = view();
            throw new ClusterFailure(Reason.own("these nodes of " + installation.system().name() + " do not respond: ")
                    .quoting(IntStream.range(0, polls.size()).filter(node -> !seen.node(node).up())
                            .mapToObj(node -> installation.nodes().get(node))
                            .map(node -> node.name() + " at " + node.text()).collect(Collectors.joining(", "))));
        }
        deployment.setUp();
        deployment.rehearse();
    }

    private Contact contact(int node) {
        return polls.get(node).contact();
    }

    @Override
    public ClusterView aimedAt() {
        return faults.aimedAt();
    }

    @Override
    public Effect apply(Fault fault) {
        journal().check();
        return journal().report(faults.begin(fault), this);
    }

    @Override
    public Effect heal(Effect effect) {
        journal().check();
        return journal().report(faults.end(effect), this);
    }

    @Override
    public Optional<Reason> attend(Effect fault, ManualStep.Purpose purpose) {
        journal().check();
        return faults.take(fault.fault().kind(), purpose, fault.nodes());
    }

    @Override
    public Optional<Reason> awaitHealthy(long deadline) {
        return ClusterFailure.whileDoing("checking the health of cluster " + id(), () -> {
            Optional<Reason> failure = deployment.unhealthy();
            while (failure.isPresent() && now() < deadline) {
                advanceTo(now() + HEALTH_POLL);
                failure = deployment.unhealthy();
            }
            return failure;
        });
    }

    /** Somebody may have to bring each about by hand. */
    @Override
    public boolean faultsAreCheap() {
        return false;
    }

    @Override
    public boolean dropsPackets() {
        return true;
    }

    @Override
    protected Deployment deployment() {
        return deployment;
    }

    @Override
    protected List<ClientSite> clients() {
        return world().clients().stream().map(this::site).toList();
    }

    /** Every client reaches them where they are. */
    @Override
    public List<List<InetSocketAddress>> addresses() {
        return Collections.nCopies(world().clients().size(),
                installation.nodes().stream().map(Installation.Place::address).toList());
    }

    /** A client asks the nodes of its region first. How far a node is from the others is not known: at most as far as both are from here. */
    private ClientSite site(String region) {
        long farthest = polls.stream().mapToLong(poll -> poll.contact().roundTrip()).max().orElseThrow();
        List<Long> distances = new ArrayList<>();
        for (int node = 0; node < polls.size(); node++) {
            long there = contact(node).roundTrip();
            distances.add(2 * there + farthest + (world().nodes().get(node).equals(region) ? 0 : farthest));
        }
        return new ClientSite(region, distances);
    }

    /** There are no links that could be as configured, or not. */
    @Override
    public Calibration calibrate() {
        journal().check();
        polls.stream().filter(poll -> poll.contact().up()).forEach(StatusPoll::compareClocks);
        return new Calibration(List.of(), true, "");
    }

    @Override
    public Set<FaultKind> supports() {
        return backend.supports();
    }

    @Override
    public List<Traffic> traffic() {
        return List.of();
    }

    /** Leaves the installation as it was: faults that last are taken away. */
    @Override
    protected void closeNodes() {
        try {
            faults.endAll();
        } finally {
            polls.forEach(StatusPoll::close);
        }
    }
}
