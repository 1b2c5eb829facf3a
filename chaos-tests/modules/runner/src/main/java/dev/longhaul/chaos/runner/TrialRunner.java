package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.client.CpuTicks;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.plan.Block.Step;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Priorities;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.console.Skip;
import dev.longhaul.chaos.runner.host.CpuStarvation.Totals;
import dev.longhaul.chaos.trial.DistanceTrials;
import dev.longhaul.chaos.trial.FaultPlan;
import dev.longhaul.chaos.trial.HealWatch;
import dev.longhaul.chaos.trial.LoadLevel;
import dev.longhaul.chaos.trial.LoadSearch;
import dev.longhaul.chaos.trial.PlacementWait;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.Measurement.SustainedLoad.Attempt;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/** Runs a block's trials on one open cluster, and gives up when further trials could not change the result. */
final class TrialRunner {
    /** The runner gives up after this many consecutive trials without a leader. */
    private static final int MAX_STREAK = 2;
    /** A median needs this many samples for its confidence interval. */
    private static final int SAMPLES_FOR_INTERVAL = 6;
    private static final String NO_LEADER = MAX_STREAK + " consecutive trials ended without a leader";

    private final Cluster cluster;
    private final Slot slot;
    private final Backlog backlog;
    private final CellPlan plan;
    private final TrialChooser chooser;
    private final Cell cell;
    private Trials trials;
    private final Streams random;
    private final ClusterRecorder recorder;
    private final TrialLog log;
    private final long revocation;
    private final HostOverloads host;
    private int started;
    private boolean sawFailover;
    private Optional<Step> distances = Optional.empty();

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
        this.backlog = slot.backlog;
        this.plan = slot.block.plan();
        this.chooser = new TrialChooser(cluster, slot, log);
        this.cell = plan.cell();
        this.trials = plan.in(cluster.world());
        this.random = random;
        this.recorder = recorder;
        this.log = log;
        this.revocation = revocation;
        StarvedTrials starved = new StarvedTrials(instant -> cpu.apply(cluster.now() - instant), recorder.probeDelays(),
                cell.timeouts(), cluster.now(), remote);
        this.host = new HostOverloads(cluster, slot, recorder, starved);
    }

    /** Returns when the block is done, or when the cluster is unfit for another trial. */
    void run() {
        slot.follow(cluster);
        // Without its overloads, an unfinished trial would blame the product for them.
        Runnable last = () -> host.record(slot.sharesHost());
        log.atInterrupt.add(last);
        try {
            runTrials();
            slot.stopBeingAlone();
            HealWatch.close(cluster);
        } finally {
            log.atInterrupt.remove(last);
            last.run();
        }
    }

    /** Runs the trials at other distances, if they were next. Call it last: the cluster does not come back. */
    void runDistances() {
        distances.ifPresent(new DistanceRunner(cluster, slot, new DistanceTrials(trials), random.named("distances"),
                recorder, log, host)::run);
    }

    private void runTrials() {
        if (!cell.own() && !cluster.await(cluster.now() + trials.leaderWait(), Service.of(cluster)::isSeen)) {
            log.notMeasured(backlog, "no leader was detected within "
                    + TimeUnit.NANOSECONDS.toSeconds(trials.leaderWait())
                    + " s. Either no node was elected, or no log line matches the descriptor's 'role: Leader' pattern");
            return;
        }
        while (placeCompanions()) {
            Optional<Step> first = slot.peek();
            if (first.isEmpty() || !prepare(first.get())) {
                return;
            }
            Optional<Step> next = chooser.next(first.get(), trials);
            if (chooser.damagedCluster() || next.isPresent() && !runInTurn(next.get())) {
                // The remaining trials get a new cluster. An existing cluster has no substitute.
                if (!cluster.faultsAreCheap()) {
                    log.skip(backlog, Skip.because("the cluster did not recover from the previous fault"));
                }
                return;
            }
        }
    }

    /** Returns whether the cluster is still usable. After the last trial, a move can still speed up the read-back. */
    private boolean placeCompanions() {
        return cluster.placement().isEmpty() || slot.peek().isEmpty() && !HealWatch.hadSlowReads(cluster)
                || PlacementWait.await(cluster, trials, started == 0);
    }

    /** Settles the load, and returns whether it is still usable. A cold start is already under way. */
    private boolean prepare(Step step) {
        if (step.is(Stage.START)) {
            return true;
        }
        if (LoadSearch.isNeeded(trials) && backlog.load().isEmpty() && !searchLoad(step.priority())) {
            return false;
        }
        Trials settled = backlog.load().orElse(trials);
        // A cluster's probes have one rate.
        if (started > 0 && settled.probeRate() != trials.probeRate()) {
            return false;
        }
        trials = settled;
        if (cell.yardstick()) {
            slot.await(step.priority(), step.runsAlone(), () -> HealWatch.pause(cluster));
        }
        return true;
    }

    /** A product waits after its leader has been placed, which can take a minute and disturbs no other cluster. */
    private boolean runInTurn(Step step) {
        if (!cell.yardstick() && !step.is(Stage.START)) {
            slot.await(step.priority(), step.runsAlone(), () -> HealWatch.pause(cluster));
        }
        if (step.is(Stage.DISTANCE)) {
            distances = Optional.of(step);
            return false;
        }
        if (slot.terms.mayStart().test(step)) {
            return run(step);
        }
        backlog.addFirst(slot.block, step);
        return true;
    }

    /** Finds the load of all the configuration's trials, and returns whether this cluster is still fit for them. */
    private boolean searchLoad(int priority) {
        LoadSearch search = new LoadSearch(cluster, trials, CpuTicks::read);
        slot.rest();
        // A product that a move has damaged once is checked wherever its leader is.
        if (!backlog.wasDamagedBySearch() && !search.placeLeader(() -> backlog.load().isPresent())) {
            backlog.damagedBySearch();
            return false;
        }
        if (backlog.load().isEmpty()) {
            slot.await(priority, true, () -> HealWatch.pause(cluster));
        }
        // Another cluster of the configuration may have searched in the meantime.
        if (backlog.load().isPresent()) {
            return placeCompanions();
        }
        SustainedLoad found = search.run(cell, slot.workers());
        settle(found);
        return found.limit().isEmpty() && found.stated().stream().allMatch(Attempt::sustained) && placeCompanions();
    }

    private void settle(SustainedLoad load) {
        recorder.accept(load);
        backlog.settleLoad(Optional.of(load));
        if (!LoadLevel.of(trials).equals(LoadLevel.of(load))) {
            log.loweredLoad(load, load.clientRate() < trials.workload().rate());
        }
    }

    /** Runs one trial, and returns whether the cluster is fit for another. */
    private boolean run(Step step) {
        TrialType type = step.type();
        String name = log.nextName();
        Streams streams = random.named(type.kind() + "-" + started++);
        Optional<Schedule> schedule = Optional.of(step).filter(any -> step.is(Stage.SCHEDULE))
                .map(any -> plan.rounds().schedule(step.index()));
        boolean shared = slot.sharesHost();
        TrialResult result;
        backlog.started(step);
        try {
            // Operator steps are not saved, because their requests and configuration may hold secrets.
            schedule.filter(one -> one.procedure().isEmpty()).ifPresent(log::playing);
            cluster.trial(name);
            cluster.activity().awaits("the end of trial " + name);
            if (!cluster.backend().name().equals(Backend.SIMULATED)) {
                recorder.accept(new Measurement.TrialStart(cluster.now(), cluster.id(), name, cell, type.kind(),
                        log.suites(type.kind(), List.of(), schedule)));
            }
            if (steadiesAfter(type)) {
                cluster.deferSteady();
            }
            result = type.create(new TrialType.Request(trials, name, step.index(), slot.granted, recorder.lastUp(),
                    revocation, schedule, recorder)).run(cluster, streams);
            confirmLeaderDetection(type, result);
        } catch (RuntimeException | Error failure) {
            backlog.addFirst(slot.block, step);
            throw failure;
        } finally {
            backlog.stopped(step);
            cluster.trial("");
            cluster.activity().awaits("the cluster to settle");
        }
        result = host.judge(type, result, trials.cap(type.kind()), shared, isLargeSample(step));
        boolean restartedBefore = backlog.hasTimedFault(
                kind -> kind == TrialKind.KILL || kind == TrialKind.REGION_LOSS);
        account(step, result, log.write(cluster, plan, type.kind(), schedule, name, streams.seed(), recorder, result));
        return isReusable(step, result, restartedBefore);
    }

    private boolean isLargeSample(Step step) {
        return plan.share().whole().getOrDefault(step.type().kind(), 0) >= SAMPLES_FOR_INTERVAL;
    }

    /** A restarted product can take half a minute to reach its normal timeouts, and clients would only add load. */
    private boolean steadiesAfter(TrialType type) {
        return type.stage() == Stage.FAILOVER && trials.traits().steadiesLate() && !trials.traits().faultsServices();
    }

    private boolean isReusable(Step step, TrialResult result, boolean restartedBefore) {
        // An existing cluster has no substitute, so its next trial waits for a node that has stopped.
        boolean reusable = result.reusable() && !mayBeBackingOff(result)
                && (cell.own() || !cluster.faultsAreCheap() || cluster.view().allUp());
        if (lostNode(result) || reusable && steadiesAfter(step.type()) && !awaitSteady()) {
            giveUpIfRestartIsBroken(restartedBefore);
            return false;
        }
        return reusable;
    }

    private boolean awaitSteady() {
        slot.stopBeingAlone();
        return cluster.awaitSteady();
    }

    /** After a failover that failed, a product may refuse another for minutes, as Valkey's Sentinel does. */
    private boolean mayBeBackingOff(TrialResult result) {
        return result.outcome() == Outcome.CENSORED && !cell.yardstick() && cluster.faultsAreCheap()
                && !trials.traits().faultsServices() && plan.fill().isEmpty();
    }

    /** A product's events count only after its first failover has shown that Longhaul detects the right leader. */
    private void confirmLeaderDetection(TrialType type, TrialResult result) {
        if (!sawFailover && type.stage() == Stage.FAILOVER) {
            cluster.compareLeaders();
            sawFailover = !LeaderlessStreaks.isLeaderless(result.outcome());
            recorder.confirm();
        } else if (!sawFailover && (type.stage() == Stage.RECOVERY || type.stage() == Stage.TOLERANCE)) {
            // A short partition may end without a failover, so every such trial is checked.
            cluster.compareLeaders();
            recorder.confirm();
        }
    }

    private void account(Step step, TrialResult result, TrialLog.Line line) {
        boolean precise = result.valid() && !result.late(cell.timeouts()) && !line.imprecise();
        backlog.finish(step, precise);
        Optional<LoadLevel> lighter = result.cause() == TrialCause.OWN_LOAD
                ? LoadLevel.lighter(trials)
                : Optional.empty();
        lighter.ifPresent(level -> settle(level.record(cluster, cell)));
        boolean repeats = lighter.isPresent() || !step.repeat() && needsRepeat(step, result, precise);
        if (repeats) {
            repeat(step, result);
        }
        if (plan.rounds().endless()
                && trials.estimate(plan.rounds().schedule(step.index() + 1)) <= slot.terms.until() - cluster.now()) {
            backlog.addFirst(slot.block, step.withIndex(step.index() + 1));
        }
        log.print(slot.block, line, repeats);
        log.print(cell, recorder.takeFindings());
        giveUpIfFutile(step, result);
    }

    private boolean needsRepeat(Step step, TrialResult result, boolean precise) {
        TrialKind kind = step.type().kind();
        if (!result.valid()) {
            return step.isFault() || step.is(Stage.WRITE_LATENCY) || step.is(Stage.RECOVERY)
                    || kind == TrialKind.WITHDRAWAL && !result.effects().isEmpty()
                    || result.cause().starved() && !step.is(Stage.START) || result.cause() == TrialCause.NODE_DOWN;
        }
        // An existing cluster gets no fault just for precision, and a small sample needs only one precise trial.
        return step.isFault() && !step.is(Stage.ROLE_FAULT) && !result.effects().isEmpty() && cluster.faultsAreCheap()
                && (missedRegion(step, result)
                        || !precise && (isLargeSample(step) || !backlog.hasTimedFault(kind::equals)
                                && backlog.pending().stream().noneMatch(other -> other.type().kind() == kind)));
    }

    /** Whether an election has moved the leader to another region just before the fault. */
    private boolean missedRegion(Step step, TrialResult result) {
        return !chooser.region(step).isEmpty() && result.leader() != RunEvent.NO_LEADER
                && !cluster.world().nodes().get(result.leader()).equals(step.region());
    }

    /** A fault waits for the others, so that a brief overload has passed. */
    private void repeat(Step step, TrialResult result) {
        Step repeat = step.repeated(!result.valid());
        // A verdict need not wait for the figures of a fault that is already covered.
        backlog.addAfter(slot.block, other -> step.isFault() && other.isFault(), recorder.metDespiteHost()
                ? repeat.withPriority(Math.max(step.priority(), Priorities.DETAIL))
                : repeat);
        // The service that led has lost that role, so its repeat would not fail a leader.
        if (!result.valid() && trials.traits().faultsServices() && step.is(Stage.FAILOVER)
                && !new FaultPlan(trials).followsLeader(step.type().kind(), step.index()) && result.effects().stream()
                        .anyMatch(effect -> !Collections.disjoint(effect.nodes(), cluster.aimedAt().leaders()))) {
            backlog.addFirst(slot.block, step.withIndex(TrialType.ON_LEADER).repeated(true));
        }
    }

    private void giveUpIfFutile(Step step, TrialResult result) {
        // Role faults and the trials of a Compose project differ in their targets, so one says nothing about the next.
        boolean telling = !result.cause().starved() && !trials.traits().faultsServices() && !step.is(Stage.ROLE_FAULT);
        String region = chooser.region(step);
        LeaderlessStreaks.Streak streak = backlog.streaks.add(step.type().kind(), region,
                telling ? result.outcome() : Outcome.OK);
        if (streak.overall() >= MAX_STREAK && (!backlog.hasTimedFault(any -> true)
                || streak.kinds() >= backlog.plan().types(Stage.FAILOVER).size())) {
            // The steady-state trial still runs, because it measures how often such a cluster has no leader.
            log.skip(backlog, other -> !other.is(Stage.STEADY_STATE), Skip.because(NO_LEADER));
        } else if (streak.alike() >= MAX_STREAK && !step.is(Stage.STEADY_STATE)) {
            // Losing the region of the only database leaves no leader, but other failovers may still succeed.
            log.skip(backlog,
                    other -> other.type() == step.type() && (region.isEmpty() || other.region().equals(region)),
                    Skip.because(NO_LEADER));
        }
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
                        return plan.system().nodeName(node.id()) + (output.isEmpty() ? "" : " with " + output);
                    }).collect(Collectors.joining(", ")));
        }
    }
}
