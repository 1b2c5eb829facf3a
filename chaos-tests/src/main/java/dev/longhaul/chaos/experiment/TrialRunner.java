package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.chaos.experiment.CpuStarvation.Totals;
import dev.longhaul.chaos.experiment.HostTurns.Turn;
import dev.longhaul.chaos.experiment.Scheduler.Slot;
import dev.longhaul.chaos.experiment.TrialQueue.Entry;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.scenario.HealWatch;
import dev.longhaul.chaos.scenario.LeaderPlacement;
import dev.longhaul.chaos.scenario.PlacementWait;
import dev.longhaul.chaos.scenario.TrialResult;
import dev.longhaul.chaos.scenario.TrialType;
import dev.longhaul.chaos.scenario.TrialType.Stage;
import dev.longhaul.chaos.scenario.Trials;
import dev.longhaul.results.measure.Span;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/** Runs trials from a queue on one open cluster, and gives up when further trials could not change the result. */
final class TrialRunner {
    /** The runner gives up after this many consecutive trials without a leader, or on an overloaded host. */
    private static final int MAX_STREAK = 2;
    private static final int MAX_MOVES = 2;
    private static final long PAUSE = 100_000_000;
    private static final String NO_LEADER = MAX_STREAK + " consecutive trials ended without a leader";
    private static final Set<Stage> ELECTIONS = EnumSet.of(Stage.START, Stage.FAILOVER, Stage.ASYMMETRIC);

    private final Cluster cluster;
    private final Slot slot;
    private final TrialQueue queue;
    private final Cell cell;
    private Trials trials;
    private final Streams random;
    private final ClusterRecorder recorder;
    private final TrialLog log;
    private final long revocation;
    private final StarvedTrials starved;
    private int overloadStreak;
    private int started;
    private int faults;
    private boolean sawFailover;
    /** How long the current trial had to wait for restarted nodes. The time estimates must include that. */
    private long steadyWait;
    /** Up to when the host's overloads are recorded. */
    private long overloadsUntil;

    /**
     * Creates a runner.
     *
     * @param revocation the revocation objective in nanoseconds
     * @param cpu the totals as they were a number of nanoseconds ago
     * @param remote whether the nodes run in a VM or on another machine
     */
    TrialRunner(Cluster cluster, Slot slot, Streams random, ClusterRecorder recorder, TrialLog log, long revocation,
            LongFunction<Totals> cpu, boolean remote) {
        this.cluster = cluster;
        this.slot = slot;
        this.queue = slot.queue();
        this.cell = queue.plan().cell();
        this.trials = queue.plan().in(cluster.world());
        this.random = random;
        this.recorder = recorder;
        this.log = log;
        this.revocation = revocation;
        this.starved = new StarvedTrials(instant -> cpu.apply(cluster.now() - instant), recorder.probeDelays(),
                cell.timeouts(), cluster.now(), remote);
    }

    /** Returns when no trial of the queue fits the slot's allowance, or when the cluster has not recovered. */
    void run() {
        overloadsUntil = cluster.now();
        runTrials();
        HealWatch.close(cluster);
        recordOverloads(slot.turn().sharesHost());
    }

    /** Built-in nodes report their own stalls, and the nodes of an existing cluster do not run on this host. */
    private boolean dependsOnHost() {
        return !cell.yardstick() && cluster.faultsAreCheap();
    }

    private void recordOverloads(boolean shared) {
        Span period = new Span(overloadsUntil, cluster.now());
        overloadsUntil = period.to();
        if (dependsOnHost()) {
            recordStalls(starved.overloads(period, shared), RunEvent.Stall.HOST);
            recordStalls(starved.backlogs(period), RunEvent.Stall.BACKLOG);
            List<Span> crowded = shared ? starved.saturations(period) : List.of();
            recordStalls(crowded, RunEvent.Stall.CROWDING);
            cluster.runningProbes().ifPresent(probes -> probes.history().crowded(crowded));
        }
    }

    private void recordStalls(List<Span> spans, String where) {
        spans.forEach(span -> recorder
                .accept(new RunEvent.Stall(span.from(), cluster.id(), "", RunEvent.NO_NODE, span.length(), where)));
    }

    private void runTrials() {
        if (!cell.own() && !cluster.await(cluster.now() + trials.leaderWait(), Service.of(cluster)::isSeen)) {
            log.notMeasured(queue, "no leader was detected within "
                    + TimeUnit.NANOSECONDS.toSeconds(trials.leaderWait())
                    + " s. Either no node was elected, or no log line matches the descriptor's 'role: Leader' pattern");
            return;
        }
        if (rotatesLeader() && !queue.plan().share().first().isEmpty() && !queue.awaitsColdStart()) {
            // A shard has too few trials to make up for a first failover in the wrong region.
            cluster.await(cluster.now() + trials.leaderWait(), view -> servingLeader().isPresent());
        }
        takeTrials();
    }

    private void takeTrials() {
        boolean afterElection = true;
        while (placeCompanions() && settleLoad()) {
            Optional<Entry> meanwhile = pause();
            if (meanwhile.isEmpty() && !prepareTrial()) {
                return;
            }
            Allowance time = slot.allowance();
            boolean canMoveLeader = cluster.faultsAreCheap() && !cluster.view().isLeaderless();
            OptionalInt leader = afterElection || !canMoveLeader ? servingLeader() : OptionalInt.empty();
            Optional<Entry> next = meanwhile.or(() -> poll(time, leader));
            if (next.isEmpty()) {
                return;
            }
            Entry entry = next.get();
            if (entry.type().stage() == Stage.WRITE_LATENCY && !canMoveLeader && leader.isEmpty()) {
                queue.putBack(entry);
                log.skip(queue, entry.type()::equals, Skip.because("the cluster did not serve clients"));
            } else if (!run(entry, time)) {
                // The remaining trials get a new cluster. An existing cluster has no substitute.
                if (cluster.faultsAreCheap()) {
                    slot.abandonCluster();
                } else {
                    log.skip(queue, Skip.because("the cluster did not recover from the previous fault"));
                }
                return;
            }
            afterElection = ELECTIONS.contains(entry.type().stage());
            faults += entry.type().stage() == Stage.FAILOVER ? 1 : 0;
        }
    }

    /** Spare processes warm up one at a time, so a cluster runs its other trials until the leader has one. */
    private Optional<Entry> poll(Allowance time, OptionalInt newLeader) {
        if (slot.isForLongTrials()) {
            return queue.pollLong(time);
        }
        OptionalInt leader = rotatesLeader() ? servingLeader() : OptionalInt.empty();
        boolean waits = cell.own() && servingLeader().stream().anyMatch(cluster::lacksSpare);
        return (waits ? queue.pollBeforeKill(time, leader) : Optional.<Entry>empty())
                .or(() -> queue.poll(time, newLeader, leader));
    }

    /** Returns whether the cluster is still usable. A cold start is already under way, and needs no load. */
    private boolean settleLoad() {
        Optional<Trials> settled = started == 0 && queue.awaitsColdStart()
                ? Optional.of(trials)
                : queue.load.await(cluster, slot, this::placeCompanions, recorder::accept);
        settled.ifPresentOrElse(loaded -> trials = loaded, slot::abandonCluster);
        return settled.isPresent();
    }

    /** Waits until the host has room for another trial, or returns a trial that can run in the meantime. */
    private Optional<Entry> pause() {
        // The first election is already under way, so its trial cannot wait.
        while (!(started == 0 && queue.awaitsColdStart()) && slot.mustPause()) {
            Optional<Entry> meanwhile = slot.turn().pollMeanwhile(slot.allowance(), servingLeader());
            if (meanwhile.isPresent()) {
                return meanwhile;
            }
            HealWatch.pause(cluster);
            cluster.advanceTo(cluster.now() + PAUSE);
        }
        return Optional.empty();
    }

    /** Returns whether this cluster should run another trial. */
    private boolean prepareTrial() {
        return !(cluster.faultsAreCheap() && slot.wearsOut(faults)) && spreadLeader();
    }

    /** Returns whether the cluster is still usable. After the last trial, a move can still speed up the read-back. */
    private boolean placeCompanions() {
        boolean usable = cluster.placement().isEmpty()
                || !queue.hasTrial(slot.allowance()) && !HealWatch.hadSlowReads(cluster)
                || PlacementWait.await(cluster, trials, started == 0);
        if (!usable) {
            slot.abandonCluster();
        }
        return usable;
    }

    /** Moves the leader if its region has had its share of failovers. Returns whether the cluster is still usable. */
    private boolean spreadLeader() {
        // During a move, another cluster may take the last trial of the wanted region.
        for (int moves = 0; moves < MAX_MOVES && rotatesLeader() && !slot.isForLongTrials(); moves++) {
            OptionalInt leader = servingLeader();
            Allowance time = slot.allowance();
            List<Integer> wanted = leader.isPresent() ? queue.wantedLeaders(time, leader.getAsInt()) : List.of();
            if (wanted.isEmpty()) {
                break;
            }
            LeaderPlacement.Result result = LeaderPlacement.betweenTrials(cluster, trials, wanted, time.shareEnd());
            if (result != LeaderPlacement.Result.MOVED) {
                queue.cannotLead(wanted.get(0));
            }
            if (result == LeaderPlacement.Result.DAMAGED) {
                slot.abandonCluster();
                return false;
            }
        }
        return true;
    }

    private boolean rotatesLeader() {
        return trials.rotatesLeader() && cluster.placement().isEmpty();
    }

    private OptionalInt servingLeader() {
        ClusterView view = cluster.view();
        return Service.of(cluster).isThere(view, Optional.empty(), cluster.now())
                ? OptionalInt.of(view.leader())
                : OptionalInt.empty();
    }

    /** Runs one trial, and returns whether the cluster is fit for another. */
    private boolean run(Entry entry, Allowance time) {
        TrialType type = entry.type();
        String name = log.nextName();
        Streams streams = random.named(type.kind() + "-" + started++);
        long deadline = switch (type.stage()) {
            case STEADY_STATE -> time.spareEnd();
            case RECOVERY, TOLERANCE -> time.hardEnd();
            default -> Math.max(time.shareEnd(), time.spareEnd());
        };
        Turn turn = slot.turn();
        turn.expect(entry.duration());
        queue.begin(entry, System.nanoTime());
        boolean shared = turn.sharesHost();
        TrialResult result;
        try {
            // Operator steps are not saved, because their requests and configuration may hold secrets.
            entry.schedule().filter(schedule -> schedule.procedure().isEmpty()).ifPresent(log::playing);
            cluster.trial(name);
            if (steadiesAfter(type)) {
                cluster.deferSteady();
            }
            result = type.create(new TrialType.Request(trials, name, entry.index(), cluster.now(), deadline,
                    slot.granted(), recorder.lastUp(), revocation, entry.schedule(), turn, recorder))
                    .run(cluster, streams);
            confirmLeaderDetection(type, result);
        } catch (RuntimeException | Error failure) {
            queue.putBack(entry);
            throw failure;
        } finally {
            cluster.trial("");
        }
        // Each step of a throughput trial records the load of the host itself.
        if (dependsOnHost() && type.kind() != TrialKind.THROUGHPUT) {
            boolean crowded = !turn.wasAlone() && (shared || turn.sharesHost());
            recordOverloads(crowded);
            result = starved.judge(type.stage(), result, trials.cap(type.kind()), crowded,
                    queue.plan().share().whole().get(type.kind()) >= TrialQueue.SAMPLES_FOR_INTERVAL);
        }
        return conclude(entry, name, streams.seed(), result);
    }

    /** A restarted product can take half a minute to reach its normal timeouts, and clients would only add load. */
    private boolean steadiesAfter(TrialType type) {
        return type.stage() == Stage.FAILOVER && trials.traits().steadiesLate() && !trials.traits().faultsServices();
    }

    /** Records a trial, and returns whether the cluster is fit for another. */
    private boolean conclude(Entry entry, String name, long seed, TrialResult result) {
        boolean restartedBefore = queue.hasTimedFault(kind -> kind == TrialKind.KILL || kind == TrialKind.REGION_LOSS);
        account(entry, name, seed, result);
        boolean reusable = result.reusable() && !mayBeBackingOff(result);
        if (lostNode(result) || reusable && steadiesAfter(entry.type()) && !awaitSteady()) {
            giveUpIfRestartIsBroken(restartedBefore);
            return false;
        }
        return reusable;
    }

    private boolean awaitSteady() {
        slot.turn().rest();
        long start = cluster.now();
        boolean steady = cluster.awaitSteady();
        steadyWait = cluster.now() - start;
        return steady;
    }

    /** After a failover that failed, a product may refuse another for minutes, as Valkey's Sentinel does. */
    private boolean mayBeBackingOff(TrialResult result) {
        return result.outcome() == Outcome.CENSORED && !cell.yardstick() && cluster.faultsAreCheap()
                && !trials.traits().faultsServices() && queue.plan().fill().isEmpty();
    }

    /** A product's events count only after its first failover has shown that Longhaul detects the right leader. */
    private void confirmLeaderDetection(TrialType type, TrialResult result) {
        if (!sawFailover && type.stage() == Stage.FAILOVER) {
            cluster.compareLeaders();
            sawFailover = !endedWithoutLeader(result);
            recorder.confirm();
        } else if (!sawFailover && (type.stage() == Stage.RECOVERY || type.stage() == Stage.TOLERANCE)) {
            // A short partition may end without a failover, so every such trial is checked.
            cluster.compareLeaders();
            recorder.confirm();
        }
    }

    private void account(Entry entry, String name, long seed, TrialResult result) {
        TrialType type = entry.type();
        long nanos = result.phases().end() - result.begun();
        boolean punctual = result.valid() && !result.late(cell.timeouts());
        TrialLog.Line line = log.write(cluster, queue.plan(), entry, name, seed, recorder, result);
        boolean precise = punctual && !line.imprecise();
        queue.finish(entry, nanos + steadyWait - slot.turn().waited(), result.valid(), precise);
        steadyWait = 0;
        boolean overloaded = slot.trialEnded(nanos) && !punctual;
        if (type.stage() != Stage.START) {
            overloadStreak = overloaded ? overloadStreak + 1 : 0;
        }
        // An overloaded host would spoil the replacement too. An existing cluster gets no fault just for precision.
        if (!precise && !overloaded && (!result.valid() || cluster.faultsAreCheap())) {
            queue.replace(entry, result.valid(), !result.effects().isEmpty());
            if (!result.valid() && trials.traits().faultsServices() && type.stage() == Stage.FAILOVER
                    && result.effects().stream()
                            .anyMatch(effect -> !Collections.disjoint(effect.nodes(), cluster.aimedAt().leaders()))) {
                queue.repeatOnLeader(entry);
            }
        }
        log.print(line);
        giveUpIfFutile(type, result);
    }

    private void giveUpIfFutile(TrialType type, TrialResult result) {
        // Each trial of a Compose project has another target, so one outage says nothing about the next.
        boolean leaderless = endedWithoutLeader(result) && !result.cause().starved()
                && !trials.traits().faultsServices();
        LeaderlessStreaks.Streak streak = slot.streaks().add(type.kind(), leaderless);
        if (overloadStreak >= MAX_STREAK) {
            log.skip(queue, Skip.HOST_BUSY);
        } else if (streak.overall() >= MAX_STREAK
                && (!queue.hasTimedFault(any -> true) || streak.kinds() >= queue.failoverTypes())) {
            // The steady-state trial still runs, because it measures how often such a cluster has no leader.
            log.skip(queue, other -> other.stage() != Stage.STEADY_STATE, Skip.because(NO_LEADER));
        } else if (streak.ofKind() >= MAX_STREAK && type.stage() != Stage.STEADY_STATE) {
            // Losing the region of the only database leaves no leader, but other failovers may still succeed.
            log.skip(queue, type::equals, Skip.because(NO_LEADER));
        }
    }

    private static boolean endedWithoutLeader(TrialResult result) {
        return result.outcome() == Outcome.CENSORED || result.outcome() == Outcome.FAILED_TO_START;
    }

    private boolean lostNode(TrialResult result) {
        return !cell.own() && result.outcome() == Outcome.NOT_HEALED && !cluster.view().allUp()
                && !result.cause().starved();
    }

    /**
     * Ends the configuration if a product's node exited or could never restart, because the descriptor may be wrong.
     * A node that merely hangs after earlier restarts worked is a finding, and later trials get a new cluster.
     */
    private void giveUpIfRestartIsBroken(boolean restartedBefore) {
        if (!restartedBefore || cluster.view().nodes().stream()
                .anyMatch(node -> !node.up() && !cluster.lastWords(node.id()).isEmpty())) {
            throw new ClusterFailure("a node of " + cell.system() + " exited unexpectedly or did not restart: "
                    + cluster.view().nodes().stream().filter(node -> !node.up()).map(node -> {
                        String output = cluster.lastWords(node.id());
                        return queue.plan().system().nodeName(node.id()) + (output.isEmpty() ? "" : " with " + output);
                    }).collect(Collectors.joining(", ")));
        }
    }
}
