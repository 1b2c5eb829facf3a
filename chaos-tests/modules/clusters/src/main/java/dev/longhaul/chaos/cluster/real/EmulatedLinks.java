package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Journal;
import dev.longhaul.chaos.cluster.LateLinks;
import dev.longhaul.chaos.cluster.aim.Strains;
import dev.longhaul.chaos.cluster.network.Capability;
import dev.longhaul.chaos.cluster.network.Impairment;
import dev.longhaul.chaos.cluster.network.Impairment.State;
import dev.longhaul.chaos.cluster.network.Network;
import dev.longhaul.chaos.cluster.network.Network.Moment;
import dev.longhaul.chaos.cluster.runtime.Layout;
import dev.longhaul.chaos.fault.Strain;
import dev.longhaul.links.DelayDriver;
import dev.longhaul.links.LinkException;
import dev.longhaul.regions.DelaySchedule;
import dev.longhaul.regions.Distances;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.Overhead;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.DelayChange;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.TrialRecord.Traffic;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Emulates a cluster's topology on any {@link Network}. It merges the topology's scheduled delays and all active faults
 * into one {@link Impairment} per link, and records each change of a delay. Safe for use by several threads.
 */
final class EmulatedLinks implements AutoCloseable {
    private static final int WARM_UP_ROUNDS = 4;
    private static final long MILLI = 1_000_000;
    /** A check passes through the container engine. Each trial ends with one of its own, so none misses an error. */
    private static final long CHECK_MILLIS = 1000;

    private final Layout layout;
    private volatile World topology;
    private final String cluster;
    private final long origin;
    private final Journal journal;
    private final long seed;
    /** The address that the sender dials, by link and name of the receiver's port. */
    private final Map<LinkId, Map<String, String>> addresses = new HashMap<>();
    /** The topology's current delay of each link, without faults. */
    private final Map<LinkId, Long> delays = new HashMap<>();
    private final Strains faults = new Strains();
    private final ScheduledExecutorService checks = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "longhaul-link-check");
        thread.setDaemon(true);
        return thread;
    });
    private Network network;
    private Overhead overhead;
    private DelayDriver driver;
    private boolean lossSuspended;
    private boolean latencySuspended;

    /** @param seed of the topology's delay schedule */
    EmulatedLinks(Layout layout, String cluster, long origin, Journal journal, long seed) {
        this.layout = layout;
        this.cluster = cluster;
        this.origin = origin;
        this.journal = journal;
        this.seed = seed;
        topology = layout.whole();
    }

    /** Connects every link of the topology, still without delay. The caller closes the network. */
    void connect(Network unconnected, String clientPort) {
        network = unconnected;
        if (!network.supports().contains(Capability.PACKETS)) {
            Capability.refusalWithoutPackets(topology).ifPresent(why -> {
                throw new ClusterFailure(why);
            });
        }
        attempt("open the links", () -> {
            topology.nodeLinks().forEach(link -> layout.dialled(link).forEach(port -> connect(link, port.name())));
            layout.world().clientLinks().forEach(link -> connect(link, clientPort));
            // The first partition of a trial must not be slow because its code has never run.
            Map<LinkId, Impairment> partition = new LinkedHashMap<>();
            layout.world().nodeLinks().stream().filter(this::isConnected)
                    .forEach(link -> partition.put(link, Impairment.PARTITION));
            for (int round = 0; round < WARM_UP_ROUNDS; round++) {
                network.impair(partition);
                network.heal(partition.keySet());
            }
        });
        checks.scheduleWithFixedDelay(this::check, 0, CHECK_MILLIS, TimeUnit.MILLISECONDS);
    }

    boolean dropsPackets() {
        return network.supports().contains(Capability.PACKETS);
    }

    /** Fails the cluster if {@link Network#check} fails. The exception also ends the periodic checks. */
    void check() {
        try {
            network.check();
        } catch (LinkException e) {
            journal.fail(new ClusterFailure(Reason.own("the links of cluster " + cluster + " failed: ")
                    .quoting(e.getMessage()), e));
            journal.check();
        }
    }

    private void connect(LinkId link, String port) {
        addresses.computeIfAbsent(link, first -> new HashMap<>()).put(port, network.connect(link, port));
    }

    /** Whether the link carries requests or replies. */
    boolean isConnected(LinkId link) {
        return network.carriesAllPorts() || addresses.containsKey(link)
                || addresses.containsKey(link.reversed());
    }

    /** Where the link's sender dials to reach this port. Empty if the sender never dials that port. */
    Optional<String> address(LinkId link, String port) {
        return Optional.ofNullable(addresses.getOrDefault(link, Map.of()).get(port));
    }

    /** The hosts of the addresses that clients dial. */
    Set<String> clientHosts() {
        return addresses.entrySet().stream().filter(link -> !link.getKey().betweenNodes())
                .flatMap(link -> link.getValue().values().stream())
                .map(address -> address.substring(0, address.lastIndexOf(':'))).collect(Collectors.toSet());
    }

    /**
     * Sets the topology's delays and starts their schedule.
     *
     * @param measured the latency that the network adds by itself, which is subtracted from the delays
     * @throws LateLinks if that overhead exceeds the RTT of two nodes
     */
    synchronized void start(Overhead measured) {
        overhead = measured;
        DelaySchedule schedule = new DelaySchedule(topology, seed, overhead);
        requireAttainableRtts(schedule);
        long begin = System.nanoTime();
        delays.putAll(schedule.initial());
        List<LinkId> connected = schedule.initial().keySet().stream().filter(this::isConnected).toList();
        attempt("set the link delays", () -> apply(connected));
        connected.forEach(link -> record(link, "base"));
        driver = DelayDriver.start(schedule, begin,
                change -> setDelay(change.link(), change.delayNanos(), change.cause().name().toLowerCase(Locale.ROOT)),
                e -> journal.fail(failure("update the link delays", e)));
    }

    /** Replaces the delays and their schedule with those that a new cluster would have in the stretched topology. */
    void stretch(double factor) {
        // The driver's thread may be waiting for this object's lock.
        driver.close();
        topology = Distances.stretched(layout.whole(), factor);
        start(overhead);
    }

    /** @throws LateLinks if the RTT of two nodes would differ from the topology by more than a calibration allows */
    static void requireAttainableRtts(DelaySchedule schedule) {
        World world = schedule.world();
        Map<LinkId, Long> delays = schedule.initial();
        for (LinkId link : world.nodeLinks()) {
            long set = delays.get(link) + delays.get(link.reversed());
            long takes = set + schedule.overhead().at(set);
            if (!Calibrator.within(world.roundTrip(link), takes)) {
                throw new LateLinks(String.format(Locale.ROOT,
                        "topology %s needs an RTT between nodes %d and %d of %.2f ms, but proxy overhead on this host"
                                + " makes it at least %.2f ms",
                        world.name(), link.from().index(), link.to().index(), world.roundTrip(link) / 1e6,
                        takes / 1e6));
            }
        }
    }

    private synchronized void setDelay(LinkId link, long delay, String cause) {
        if (isConnected(link)) {
            delays.put(link, delay);
            apply(List.of(link));
            record(link, cause);
        }
    }

    /**
     * Replaces what one fault does to these links. A client's link to a node stands for both directions.
     *
     * @param recorded whether to record the changes; the record of a plain partition already says everything
     */
    synchronized Moment inject(Object fault, Map<LinkId, Strain> effects, boolean recorded) {
        Map<LinkId, Strain> connected = new LinkedHashMap<>(effects);
        connected.keySet().removeIf(link -> !isConnected(link));
        return apply(faults.put(fault, connected), recorded);
    }

    /** Ends one fault. Other faults on the same links stay active. */
    synchronized void heal(Object fault, boolean recorded) {
        apply(faults.remove(fault), recorded);
    }

    private Moment apply(Map<LinkId, Strains.Changed> changed, boolean recorded) {
        Moment moment = apply(changed.keySet());
        if (recorded) {
            changed.forEach((link, change) -> record(link, change.cause()));
        }
        return moment;
    }

    private Moment apply(Collection<LinkId> links) {
        Map<LinkId, Impairment> impairments = new LinkedHashMap<>();
        for (LinkId link : links) {
            impairments.put(link, impairment(link));
            if (!link.betweenNodes()) {
                impairments.put(link.reversed(), impairment(link.reversed()));
            }
        }
        return network.impair(impairments);
    }

    private Impairment impairment(LinkId link) {
        Strain fault = faults.of(link.to().isNode() ? link : link.reversed());
        State state = switch (fault.flow()) {
            case PASSES -> State.OPEN;
            case HELD -> State.PARTITIONED;
            case REFUSED -> State.REFUSING;
        };
        if (latencySuspended && link.betweenNodes()) {
            return new Impairment(state, 0, 0, fault.kilobytes(), 0);
        }
        // Like the topology's delays, a fault's delay and the topology's jitter are whole milliseconds.
        long delay = delays.getOrDefault(link, 0L) + (fault.delay() + MILLI / 2) / MILLI * MILLI;
        long jitter = topology.model(link).jitterMillis() * MILLI + fault.jitter();
        return lossSuspended && link.betweenNodes()
                ? new Impairment(state, delay, jitter, fault.kilobytes(), 0)
                : new Impairment(state, delay, jitter, fault.kilobytes(), fault.lossWith(topology.loss(link)),
                        fault.packets().and(topology.packets(link)));
    }

    /** The run's record covers only the links between nodes, and not those of companion processes. */
    private void record(LinkId link, String cause) {
        if (link.betweenNodes() && layout.isNode(link.from().index()) && layout.isNode(link.to().index())) {
            journal.publish(new DelayChange(System.nanoTime() - origin, cluster, journal.trial(), link.from().index(),
                    link.to().index(), impairment(link).delay(), cause));
        }
    }

    /** Measures while no packet between nodes is lost or reordered, which would look like a wrong delay. */
    <T> T withoutLoss(Supplier<T> measurement) {
        suspendLoss(true);
        try {
            return measurement.get();
        } finally {
            suspendLoss(false);
        }
    }

    private synchronized void suspendLoss(boolean suspended) {
        lossSuspended = suspended;
        attempt("calibrate the links", () -> apply(topology.nodeLinks().stream().filter(this::isConnected).toList()));
    }

    /** Runs a task, such as loading data, while no link has latency or loses packets. */
    <T> T withoutLatency(Supplier<T> task) {
        suspendLatency(true);
        try {
            return task.get();
        } finally {
            suspendLatency(false);
        }
    }

    private synchronized void suspendLatency(boolean suspended) {
        latencySuspended = suspended;
        List<LinkId> connected = topology.nodeLinks().stream().filter(this::isConnected).toList();
        attempt("set the link delays", () -> apply(connected));
        connected.forEach(link -> record(link, suspended ? "fill" : "base"));
    }

    /** See {@link Network#verify}. */
    synchronized String verify(Collection<LinkId> links) {
        return network.verify(links);
    }

    /** The bytes that the nodes and their companions have sent each other. Empty if the network cannot count them. */
    List<Traffic> traffic() {
        return network.traffic().entrySet().stream().map(link -> {
            int from = link.getKey().from().index();
            int to = link.getKey().to().index();
            return new Traffic(from, to, topology.nodes().get(from), topology.nodes().get(to), 0, link.getValue());
        }).toList();
    }

    /** Whether a partition blocks at least one direction between two nodes. */
    synchronized boolean isPartitioned(int a, int b) {
        return impairment(LinkId.nodes(a, b)).state() == State.PARTITIONED
                || impairment(LinkId.nodes(b, a)).state() == State.PARTITIONED;
    }

    /** The current RTT of two nodes in nanoseconds, including the network's overhead. */
    synchronized long roundTrip(int a, int b) {
        long set = impairment(LinkId.nodes(a, b)).delay() + impairment(LinkId.nodes(b, a)).delay();
        return set + overhead.at(set);
    }

    private void attempt(String what, Runnable requests) {
        try {
            requests.run();
        } catch (LinkException e) {
            throw failure(what, e);
        }
    }

    private ClusterFailure failure(String what, LinkException cause) {
        return new ClusterFailure("cannot " + what + " of cluster " + cluster + ": " + cause.getMessage(), cause);
    }

    /** Stops the delay schedule and the checks. */
    @Override
    public void close() {
        checks.shutdown();
        if (driver != null) {
            driver.close();
        }
    }
}
