package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.downtime.Requests;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Operation;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * Fails a site or a link with the leader in a chosen site, and measures what clients see while the failure lasts. The
 * failure stays in place. An instance runs once.
 */
public final class SiteFailureTrial implements Trial {
    /** Writes per second and client site. */
    private static final double RATE = 10;
    private static final long CLIENT_TIMEOUT = 2 * Trials.SECOND;

    private final Trials trials;
    private final World world;
    private final String leader;
    private final Optional<Fault> fault;
    private final Function<String, List<String>> clients;
    private final long watch;
    private Optional<Course> course = Optional.empty();

    /**
     * What the clients saw.
     *
     * @param interrupted whether the failure cost the cluster its leader
     * @param downtime one value: the longest {@link Wait} of any client site, as in the report of a run
     * @param leader the site that had the leader in the end; empty if writes did not resume
     * @param latency by client site, of the writes that began after all clients could write again
     */
    public record Result(boolean interrupted, Sample downtime, Optional<String> leader, Map<String, Sample> latency) {}

    /** The instants of the fault, of the return of service, of the end of the watch and of the last answer. */
    private record Course(long from, long resumed, long end, long stopped, boolean interrupted,
            Optional<String> leader) {}

    /**
     * @param fault empty to measure the cluster as it is
     * @param clients the client sites that count while a given site has the leader
     * @param watch the nanoseconds for which to measure latency after writes resume
     */
    public SiteFailureTrial(Trials trials, String leader, Optional<Fault> fault, Function<String, List<String>> clients,
            long watch) {
        this.trials = trials;
        this.world = trials.world();
        this.leader = leader;
        this.fault = fault;
        this.clients = clients;
        this.watch = watch;
    }

    @Override
    public TrialResult run(Cluster cluster, Streams random) {
        TrialSteps steps = new TrialSteps(cluster, trials, cluster.now());
        List<Integer> voters = world.nodesWith(NodeRole.VOTER).stream()
                .filter(node -> world.nodes().get(node).equals(leader)).toList();
        if (!steps.readiness().warm() || LeaderPlacement.betweenTrials(cluster, trials, voters,
                Long.MAX_VALUE) != LeaderPlacement.Result.MOVED) {
            return steps.result();
        }
        steps.readiness().awaitFollowers();
        // The failure must hit the heartbeat and election timers at a random phase.
        RandomGenerator phases = random.named("phase").generator();
        cluster.advanceTo(cluster.now() + phases.nextLong(trials.timeouts().max()));
        try (Load load = cluster.start(workload("t" + cluster.now() + "-"))) {
            boolean ready = steps.readiness().warm(load);
            cluster.advanceTo(cluster.now() + phases.nextLong(trials.timeouts().heartbeat()));
            if (ready && leader(cluster.view()).equals(Optional.of(leader))) {
                course = Optional.of(fail(cluster, steps, load));
            }
        }
        return steps.result();
    }

    private Workload workload(String prefix) {
        long farthest = world.oneWay().values().stream().reduce(0L, Math::max);
        return Workload.writes(RATE, prefix).withOpTimeout(Math.max(CLIENT_TIMEOUT, 4 * farthest + Trials.SECOND));
    }

    private Course fail(Cluster cluster, TrialSteps steps, Load load) {
        long term = cluster.view().recognisedTerm();
        steps.begin();
        if (fault.isPresent() && steps.inject(fault.get()).isEmpty()) {
            throw new IllegalStateException(fault.get() + " had no effect: " + steps.outcome().reasons());
        }
        long from = steps.windowBegin();
        boolean served = cluster.await(cluster.now() + trials.leaderWait(), view -> serves(view, load, from));
        long resumed = cluster.now();
        if (!served) {
            steps.end();
            return new Course(from, resumed, resumed, resumed, true, Optional.empty());
        }
        Optional<String> next = leader(cluster.view());
        cluster.advanceTo(resumed + watch);
        steps.end();
        long end = cluster.now();
        boolean interrupted = cluster.view().recognisedTerm() != term;
        if (watch > 0) {
            load.stop();
        }
        return new Course(from, resumed, end, cluster.now(), interrupted, next);
    }

    private boolean serves(ClusterView view, Load load, long since) {
        if (!load.acknowledgedSince(since) || leader(view).isEmpty()) {
            return false;
        }
        Set<String> others = new HashSet<>(world.clients());
        clients.apply(leader(view).get()).forEach(others::remove);
        return load.everyClientAcknowledgedSince(since, others);
    }

    private Optional<String> leader(ClusterView view) {
        return view.recognisedLeader().stream().mapToObj(world.nodes()::get).findFirst();
    }

    /** Measures the trial's operations. Returns nothing if the site could not get or keep the leader. */
    public Optional<Result> result(Collection<Operation> history) {
        return course.map(seen -> measure(seen, history));
    }

    private Result measure(Course seen, Collection<Operation> history) {
        if (seen.leader.isEmpty()) {
            return new Result(true, Sample.of(LongStream.empty(), LongStream.of(seen.resumed - seen.from)),
                    seen.leader, Map.of());
        }
        Map<String, List<Operation>> byClient = Requests
                .byClient(history.stream().filter(one -> one.writes() && one.t() >= seen.from && one.t() < seen.end));
        Map<String, Sample> latency = new LinkedHashMap<>();
        Sample downtime = Sample.EMPTY;
        for (String client : clients.apply(seen.leader.get())) {
            List<Operation> writes = byClient.getOrDefault(client, List.of());
            latency.put(client, Sample.of(writes.stream()
                    .filter(write -> write.t() >= seen.resumed && write.outcome() == Operation.Outcome.OK)
                    .mapToLong(write -> write.end() - write.t())));
            Sample wait = Requests.longestWait(writes, new Span(seen.from, seen.stopped), (_, _) -> 0)
                    .map(Wait::sample).orElse(Sample.EMPTY);
            downtime = wait.longest() > downtime.longest() ? wait : downtime;
        }
        return new Result(seen.interrupted, downtime, seen.leader, latency);
    }
}
