package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.downtime.Requests;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Timeouts;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Places the leader of a cluster, injects one failure, and measures what the clients see while the failure lasts. */
final class FailureTrial {
    private static final long SECOND = 1_000_000_000L;
    /** Writes per second and client site. These and the two limits below are the defaults of {@code longhaul run}. */
    private static final double RATE = 10;
    private static final long CLIENT_TIMEOUT = 2 * SECOND;
    private static final int TIMEOUTS_TO_WAIT = 10;
    private static final int HANDOVERS = 3;

    private final Cluster cluster;
    private final World world;
    private final Collection<Operation> history;
    private final Timeouts timeouts;
    private final Failure failure;
    private final Function<String, List<String>> clients;
    private Optional<Effect> effect = Optional.empty();

    /**
     * What the clients saw.
     *
     * @param interrupted whether the failure cost the cluster its leader
     * @param downtime one value: the longest {@link Wait} of any client site, as in the report of a run
     * @param leader the site that had the leader in the end; empty if writes did not resume
     * @param latency by client site, of the writes that began after all clients could write again
     */
    record Result(boolean interrupted, Sample downtime, Optional<String> leader, Map<String, Sample> latency) {}

    /**
     * @param history where the cluster's sink puts the clients' operations
     * @param clients the client sites that count while a given site has the leader
     */
    FailureTrial(Cluster cluster, Collection<Operation> history, Timeouts timeouts, Failure failure,
            Function<String, List<String>> clients) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.history = history;
        this.timeouts = timeouts;
        this.failure = failure;
        this.clients = clients;
    }

    /**
     * Runs the trial and leaves the failure in place.
     *
     * @param watch how long to measure latency after writes resume, ns
     * @return empty if the site could not get or keep the leader before the failure
     */
    Optional<Result> run(String leader, long watch, RandomGenerator random) {
        if (!place(leader)) {
            return Optional.empty();
        }
        // The failure must hit the heartbeat and election timers at a random phase.
        cluster.advanceTo(cluster.now() + random.nextLong(timeouts.max()));
        long started = cluster.now();
        long timeout = Math.max(CLIENT_TIMEOUT, 4 * world.oneWay().values().stream().reduce(0L, Math::max) + SECOND);
        try (Load load = cluster.start(Workload.writes(RATE, "t" + started + "-").withOpTimeout(timeout))) {
            boolean ready = cluster.await(deadline(), view -> load.everyClientAcknowledgedSince(started));
            cluster.advanceTo(cluster.now() + random.nextLong(timeouts.heartbeat()));
            return ready && leads(leader, cluster.view()) ? Optional.of(fail(load, watch)) : Optional.empty();
        }
    }

    /** Undoes the failure, so that the cluster can run another trial. */
    void heal() {
        effect.ifPresent(cluster::heal);
    }

    /** Moves the leader to a site, and returns whether that succeeded. */
    boolean place(String site) {
        int voter = IntStream.range(0, world.nodes().size())
                .filter(id -> world.nodes().get(id).equals(site) && world.roles().get(id) == NodeRole.VOTER)
                .findFirst().orElseThrow();
        cluster.await(deadline(), ClusterView::allFollow);
        for (int i = 0; i < HANDOVERS && !leads(site, cluster.view()) && cluster.handOver(voter); i++) {
            cluster.await(cluster.now() + 2 * timeouts.max(), view -> leads(site, view) && view.allFollow());
        }
        return leads(site, cluster.view());
    }

    private Result fail(Load load, long watch) {
        long term = cluster.view().recognisedTerm();
        effect = failure.fault(world).map(cluster::apply);
        effect.filter(applied -> !applied.tookEffect()).ifPresent(applied -> {
            throw new IllegalStateException("the loss of " + failure.sites() + " had no effect: " + applied.proof());
        });
        long from = effect.map(Effect::inEffect).orElse(cluster.now());
        boolean served = cluster.await(deadline(), view -> served(view, load, from));
        Optional<String> leader = leader(cluster.view()).filter(any -> served);
        long resumed = cluster.now();
        if (leader.isEmpty()) {
            return new Result(true, Sample.of(LongStream.empty(), LongStream.of(resumed - from)), leader, Map.of());
        }
        cluster.advanceTo(resumed + watch);
        long end = cluster.now();
        boolean interrupted = cluster.view().recognisedTerm() != term;
        if (watch > 0) {
            load.stop();
        }
        load.close();
        Map<String, Sample> latency = new LinkedHashMap<>();
        Sample downtime = Sample.EMPTY;
        for (String client : clients.apply(leader.get())) {
            List<Operation> writes = writes(client, from, end);
            latency.put(client, Sample.of(writes.stream()
                    .filter(write -> write.t() >= resumed && write.outcome() == Operation.Outcome.OK)
                    .mapToLong(write -> write.end() - write.t())));
            Sample wait = Requests.longestWait(writes, new Span(from, cluster.now()), (since, until) -> 0)
                    .map(Wait::sample)
                    .orElse(Sample.EMPTY);
            downtime = wait.longest() > downtime.longest() ? wait : downtime;
        }
        return new Result(interrupted, downtime, leader, latency);
    }

    private boolean served(ClusterView view, Load load, long since) {
        if (!load.acknowledgedSince(since)) {
            return false;
        }
        return leader(view).filter(site -> {
            Set<String> others = new HashSet<>(world.clients());
            clients.apply(site).forEach(others::remove);
            return load.everyClientAcknowledgedSince(since, others);
        }).isPresent();
    }

    private List<Operation> writes(String client, long from, long to) {
        return history.stream().filter(op -> op.writes() && op.client().equals(client) && op.t() >= from && op.t() < to)
                .sorted(Comparator.comparingLong(Operation::t)).toList();
    }

    private long deadline() {
        return cluster.now() + TIMEOUTS_TO_WAIT * timeouts.max();
    }

    private boolean leads(String site, ClusterView view) {
        return leader(view).filter(site::equals).isPresent();
    }

    private Optional<String> leader(ClusterView view) {
        return view.recognisedLeader().stream().mapToObj(world.nodes()::get).findFirst();
    }
}
