package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.chaos.cluster.TcpBackoff;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.results.figure.downtime.Outage;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RecoveryRecord;
import dev.longhaul.results.record.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Waits until a cluster has recovered from a trial's faults, and measures the recovery if clients are running. One per
 * trial, on the trial's thread. Instants are nanoseconds since the run's origin.
 */
final class RecoveryWatch {
    private static final long POLL = 5_000_000;
    /** Over packet links, a rejoin takes seconds. The probe records its instant whenever the wait ends. */
    private static final long PACKET_POLL = 50_000_000;
    /** A wait this short only confirms a state. */
    private static final long PROMPT = Trials.SECOND;
    private static final long JUST_AFTER = 5 * Trials.SECOND;
    private static final Reason NOT_RESTORED = Reason.own("the cluster was not restored");

    private final Cluster cluster;
    private final Trials trials;
    /** The faults since the previous heal. */
    private final List<Effect> faults = new ArrayList<>();
    private final List<RecoveryRecord> measured = new ArrayList<>();
    private boolean followersReport;
    /** The chosen length of a recovery trial's partition; 0 in other trials. */
    private long chosenLength;
    private boolean mayWrite = true;
    private int heals;
    /** When the last active fault began to heal; 0 while a fault is active, and after {@link #await}. */
    private long from;
    private long length;
    /** Whether the heal waits for the harness to start a built-in node, which says nothing about that node. */
    private boolean awaitsOurStart;
    private long backoffEnd;
    private long restored;
    private long restoreFailed;
    private Optional<RecoveryProbe> probe = Optional.empty();

    RecoveryWatch(Cluster cluster, Trials trials) {
        this.cluster = cluster;
        this.trials = trials;
    }

    /** Makes this the watch of a recovery trial. */
    void expectPartition(long partitionLength) {
        chosenLength = partitionLength;
    }

    /** A fault has taken effect, which ends the observation of an earlier heal. */
    void faultBegan(Effect effect) {
        if (from != 0) {
            reset();
        }
        faults.add(effect);
        ClusterView before = cluster.aimedAt();
        followersReport |= before.enough() > 1 || before.allFollow();
    }

    private void reset() {
        probe.ifPresent(RecoveryProbe::stop);
        probe = Optional.empty();
        faults.clear();
        from = 0;
    }

    /**
     * The last active fault is about to be healed. The simulation watches only recovery trials: its links recover at
     * once, so a probe would only slow it down.
     *
     * @param load the clients, if they are running
     */
    void healBegins(Optional<Load> load) {
        if (from != 0 || chosenLength == 0 && cluster.backend().name().equals(Backend.SIMULATED)) {
            return;
        }
        from = cluster.now();
        awaitsOurStart = trials.isBuiltInRaft() && !cluster.view().allUp();
        length = from - faults.get(0).inEffect();
        length = length < chosenLength + PROMPT && chosenLength > 0 ? chosenLength : length;
        backoffEnd = Math.max(backoffEnd, from + TcpBackoff.after(length));
        probe = startProbe("heal" + ++heals, load);
    }

    private Optional<RecoveryProbe> startProbe(String name, Optional<Load> load) {
        RecoveryProbe next = new RecoveryProbe(cluster, returned(), followersReport, trials.traits().readsLocally(),
                trials.isBuiltInRaft() || cluster.backend().name().equals(Backend.SIMULATED)
                        ? OptionalDouble.empty()
                        : OptionalDouble.of(LoadLevel.spareRate(trials)));
        return load.filter(clients -> mayWrite)
                .filter(clients -> clients.alongside((workload, ways) -> next.start(name, workload, ways)))
                .map(clients -> next);
    }

    /** Without writes, the recovery is awaited but not measured. */
    void forbidWrites() {
        mayWrite = false;
    }

    /**
     * Waits for a new cluster as for a healed one, so that the first fault finds its replicas in sync.
     *
     * @return what is still not ready at the time limit
     */
    Optional<Reason> settleNewCluster(Optional<Load> load) {
        long deadline = cluster.now() + limit();
        Optional<Reason> unhealthy = cluster.awaitHealthy(deadline);
        List<String> absent = startProbe("start", load).map(running -> awaitRejoined(running, deadline))
                .orElse(List.of());
        cluster.advanceTo(cluster.now() + trials.rest());
        return unhealthy.or(
                () -> absent.stream().findFirst().map(any -> Reason.own(String.join(", ", absent) + " did not join")))
                .map(what -> what.then(Reason.own(" before the first fault")));
    }

    /** Returns the nodes that are still absent at the deadline. */
    private List<String> awaitRejoined(RecoveryProbe running, long deadline) {
        while (!absent(running).isEmpty() && cluster.now() < deadline) {
            cluster.advanceTo(Math.min(deadline, cluster.now() + (cluster.dropsPackets() ? PACKET_POLL : POLL)));
        }
        running.stop();
        return absent(running);
    }

    /** The system's return steps and checks, which began at {@code begun}, have just ended. */
    void restoreEnded(long begun, boolean complete) {
        restored = cluster.now() - begun > PROMPT ? cluster.now() : restored;
        restoreFailed = complete ? restoreFailed : cluster.now();
    }

    boolean failedOwnCheck() {
        return restoreFailed != 0;
    }

    /** Returns the time limit for each wait after a heal. It allows for one retransmission that fails. */
    long limit() {
        boolean grows = from != 0 && (chosenLength > 0 || cluster.dropsPackets());
        return trials.leaderWait() + (grows ? 2 * (backoffEnd - from) : 0);
    }

    /**
     * Waits until the cluster is ready for another fault. Returns at once if no heal is being watched.
     *
     * @param healed when the heal was verified
     * @param mayWait false if the trial has already timed out waiting for the cluster to serve
     * @param patience the least wait before the cluster counts as not recovered
     * @return what has not recovered; empty if the cluster has
     */
    Optional<Reason> await(long healed, boolean mayWait, long patience) {
        if (from == 0) {
            return Optional.empty();
        }
        long deadline = mayWait ? Math.max(healed, restored) + Math.max(limit(), patience) : 0;
        cluster.activity().awaits("every node to rejoin", deadline);
        Optional<Reason> unhealthy = awaitHealthy(deadline);
        Optional<Reason> missing = probe.isPresent()
                ? measure(probe.get(), healed, deadline)
                : awaitFollowers(deadline);
        if (missing.isEmpty()) {
            // No request shows whether two followers can reach each other, but the next election depends on it.
            TcpBackoff.await(cluster, deadline);
        }
        long waited = cluster.now() - from;
        reset();
        return Stream.concat(missing.filter(what -> unhealthy.isEmpty() || !what.equals(NOT_RESTORED)).stream(),
                unhealthy.stream()).reduce((nodes, check) -> Reason.join(", and ", List.of(nodes, check)))
                .map(what -> what.then(Reason.own(" within " + TrialSteps.seconds(waited) + " of the heal")));
    }

    /** Redundancy is restored only when the supporting processes, such as database standbys, are healthy too. */
    private Optional<Reason> awaitHealthy(long deadline) {
        if (cluster.awaitHealthy(0).isEmpty()) {
            return Optional.empty();
        }
        long begun = cluster.now();
        Optional<Reason> failure = cluster.awaitHealthy(deadline);
        restoreEnded(begun, failure.isEmpty());
        return failure;
    }

    private Optional<Reason> awaitFollowers(long deadline) {
        Service service = Service.of(cluster);
        return cluster.await(deadline, followersReport && !cluster.view().isLeaderless()
                ? ClusterView::allFollow
                : service::isWhole) && restoreFailed == 0
                        ? Optional.empty()
                        : Optional.of(Reason.own("not every node rejoined"));
    }

    private Optional<Reason> measure(RecoveryProbe running, long healed, long deadline) {
        List<String> absent = awaitRejoined(running, deadline);
        List<Integer> returned = returned();
        long voters = last(cluster.world().votingNodes(), running::rejoined);
        long redundant = voters == 0 || restoreFailed != 0 ? 0 : Math.max(voters, restored);
        long served = last(returned, running::served);
        long begin = awaitsOurStart
                ? LongStream.of(healed, served, redundant).filter(instant -> instant >= from).min().orElse(from)
                : from;
        measured.add(new RecoveryRecord(length, begin, served, redundant,
                restoreFailed == 0 ? cluster.now() : restoreFailed,
                redundant != 0 && returned.stream().allMatch(running::caughtUp)));
        return absent.isEmpty()
                ? Optional.of(NOT_RESTORED).filter(text -> restoreFailed != 0)
                : Optional.of(Reason.own(Words.list(absent) + " did not rejoin"));
    }

    /** Returns the nodes that the faults hit, or all nodes if the faults name none. */
    private List<Integer> returned() {
        List<Integer> hit = faults.stream().flatMap(fault -> fault.nodes().stream()).distinct().toList();
        return hit.isEmpty() ? allNodes().boxed().toList() : hit;
    }

    /** A removed member follows briefly between its campaigns, so its present role counts too. */
    private List<String> absent(RecoveryProbe running) {
        return allNodes().filter(node -> running.rejoined(node) == 0
                || !trials.isBuiltInRaft() && cluster.view().node(node).role() == Role.PreCandidate)
                .mapToObj(node -> "n" + node).toList();
    }

    private IntStream allNodes() {
        return IntStream.range(0, cluster.world().nodes().size());
    }

    /** Returns the latest instant of these nodes, or 0 if one of them has none. */
    private static long last(List<Integer> nodes, IntToLongFunction instant) {
        long[] instants = nodes.stream().mapToLong(instant::applyAsLong).sorted().toArray();
        return instants[0] == 0 ? 0 : instants[instants.length - 1];
    }

    /** One acknowledged write shows no recovery if an outage continues, or begins just after the rejoin. */
    void extendBy(Outage outage) {
        measured.replaceAll(seen -> {
            Span span = outage.span();
            if (span.from() > seen.until() + JUST_AFTER || seen.served() == 0 || span.to() <= seen.served()) {
                return seen;
            }
            long served = outage.length().over() ? span.to() : 0;
            long redundant = served == 0 || seen.redundant() == 0 ? 0 : Math.max(served, seen.redundant());
            return new RecoveryRecord(seen.length(), seen.from(), served, redundant,
                    Math.max(span.to(), seen.until()), redundant != 0 && seen.caughtUp());
        });
    }

    /** Returns the slowest recovery that was measured. One that did not end counts as the slowest. */
    Optional<RecoveryRecord> measured() {
        return measured.stream().max(Comparator
                .comparingLong(each -> each.redundant() == 0 ? Long.MAX_VALUE : each.redundant() - each.from()));
    }
}
