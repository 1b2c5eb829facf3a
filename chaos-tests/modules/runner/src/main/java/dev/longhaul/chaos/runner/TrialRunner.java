package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.client.CpuTicks;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Retest;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.host.CpuStarvation.Totals;
import dev.longhaul.chaos.scheduler.Agenda;
import dev.longhaul.chaos.scheduler.Result;
import dev.longhaul.chaos.scheduler.Result.Fact;
import dev.longhaul.chaos.scheduler.Skip;
import dev.longhaul.chaos.trial.DistanceTrials;
import dev.longhaul.chaos.trial.HealWatch;
import dev.longhaul.chaos.trial.LeaderPlacement;
import dev.longhaul.chaos.trial.LoadLevel;
import dev.longhaul.chaos.trial.LoadSearch;
import dev.longhaul.chaos.trial.PlacementWait;
import dev.longhaul.chaos.trial.Trial;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.TrialTypes;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.Measurement.SustainedLoad.Attempt;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** Runs the steps that the scheduler gives to one open cluster, and reports their results. */
final class TrialRunner {
    private final Cluster cluster;
    private final ScheduledCluster scheduled;
    private final CellPlan plan;
    private final LeaderMoves moves;
    private final Retest retest;
    private final Cell cell;
    private Trials trials;
    private final Streams random;
    private final ClusterRecorder recorder;
    private final TrialLog log;
    private final long revocation;
    private final HostOverloads host;
    private final Function<String, OptionalLong> cpuTime;
    private int started;
    /** Whether the load check has just left the leader in the worst region, where write latency is measured too. */
    private boolean afterLoadCheck;
    private boolean sawFailover;
    private boolean retested;
    private Optional<Step> firstDistance = Optional.empty();

    /**
     * Creates a runner.
     *
     * @param revocation the revocation objective in nanoseconds
     * @param remote whether the nodes run in a VM or on another machine
     */
    TrialRunner(Cluster cluster, ScheduledCluster scheduled, Streams random, ClusterRecorder recorder, TrialLog log,
            long revocation, HostView view, boolean remote) {
        this.cluster = cluster;
        this.scheduled = scheduled;
        this.plan = scheduled.plan();
        this.moves = new LeaderMoves(cluster, scheduled);
        this.retest = new Retest(plan, scheduled.topology());
        this.cell = plan.cell();
        this.trials = plan.in(cluster.world());
        this.random = random;
        this.recorder = recorder;
        this.log = log;
        this.revocation = revocation;
        this.cpuTime = view.cpuTime();
        // The load of a built-in node is mostly the start of its JVM, which is the harness's doing.
        LongFunction<Totals> cpu = view.overloads().apply(cell.own() ? "" : cluster.id());
        StarvedTrials starved = new StarvedTrials(instant -> cpu.apply(cluster.now() - instant), recorder.probeDelays(),
                cell.timeouts(), cluster.now(), remote);
        this.host = new HostOverloads(cluster, scheduled, recorder, starved);
    }

    /** Returns when the scheduler closes the cluster, when it is unfit for another trial, or when distances follow. */
    void run() {
        scheduled.follow(cluster);
        // Without its overloads, an unfinished trial would blame the product for them.
        Runnable last = () -> host.record(scheduled.sharesHost());
        log.atInterrupt.add(last);
        try {
            runSteps();
            if (firstDistance.isEmpty()) {
                scheduled.leave();
            }
            HealWatch.close(cluster);
        } finally {
            log.atInterrupt.remove(last);
            last.run();
        }
    }

    /** Runs the trials at other distances, if they were next. Call it last: the cluster does not come back. */
    void runDistances() {
        StretchedCluster stretched = new StretchedCluster(cluster, scheduled, new DistanceTrials(trials),
                random.named("distances"), recorder, log, host);
        Optional<Step> step = firstDistance;
        while (step.isPresent() && stretched.measure(step.get())) {
            do {
                step = scheduled.next(this::pause);
            } while (step.isPresent() && !scheduled.awaitTurn(this::pause));
        }
    }

    private void pause() {
        HealWatch.pause(cluster);
    }

    private void runSteps() {
        if (!cell.own() && !cluster.await(cluster.now() + trials.leaderWait(), Service.of(cluster)::isSeen)) {
            log.notMeasured(scheduled, Reason.own("no leader was detected within "
                    + TimeUnit.NANOSECONDS.toSeconds(trials.leaderWait())
                    + " s. Either no node was elected, or no log line matches the descriptor's"
                    + " 'role: Leader' pattern"));
            return;
        }
        for (Optional<Step> step = scheduled.next(this::pause); step.isPresent(); step = scheduled.next(this::pause)) {
            if (!adoptLoad() || !(step.get().is(Stage.LOAD_CHECK) ? checkLoad(step.get()) : prepareAndRun())) {
                return;
            }
        }
        // A move can still speed up the read-back.
        if (HealWatch.hadSlowReads(cluster)) {
            PlacementWait.await(cluster, trials, false);
        }
    }

    /** Takes the load that is settled by now, and returns false if that needs a new cluster: probes have one rate. */
    private boolean adoptLoad() {
        Trials settled = scheduled.load();
        if (started > 0 && settled.probeRate() != trials.probeRate()) {
            return false;
        }
        trials = settled;
        return true;
    }

    /** Runs the cluster's step, unless the scheduler takes it back. Returns whether the cluster can take another. */
    private boolean prepareAndRun() {
        boolean staysInPlace = afterLoadCheck && scheduled.step().is(Stage.WRITE_LATENCY);
        afterLoadCheck = false;
        if (!staysInPlace && !placeCompanions()) {
            return false;
        }
        int index = moves.choose(trials);
        Step step = scheduled.step();
        // After a cheap move, the next election may follow at once. Any other can take a minute, and disturbs nobody.
        boolean movesInTurn = trials.traits().movesLeaderCheaply();
        if (movesInTurn && !scheduled.awaitTurn(this::pause)) {
            return true;
        }
        LeaderPlacement.Result placed = moves.place(trials);
        if (placed != LeaderPlacement.Result.MOVED) {
            scheduled.accept(new Result.NotMoved(step));
            return placed == LeaderPlacement.Result.NOT_MOVED || retire();
        }
        if (!movesInTurn && !scheduled.awaitTurn(this::pause)) {
            return true;
        }
        if (!adoptLoad()) {
            return false;
        }
        if (step.is(Stage.DISTANCE)) {
            firstDistance = Optional.of(step);
            return false;
        }
        if (step.isRetest() && !retested) {
            retested = true;
            recordLoadOfBaseline();
        }
        return run(step, index) || retire();
    }

    /** A load that an earlier retest has lowered is on record already. */
    private void recordLoadOfBaseline() {
        Optional<LoadLevel> level = retest.load();
        if (level.isPresent() && level.get().probeRate() == trials.probeRate()) {
            recorder.accept(level.get().record(cluster, cell));
        }
    }

    /** The remaining trials get a new cluster. An existing cluster has no substitute. Returns false. */
    private boolean retire() {
        if (!cluster.faultsAreCheap()) {
            scheduled.end(Skip.because("the cluster did not recover from the previous fault"));
        }
        return false;
    }

    /** Returns whether the cluster is still usable. */
    private boolean placeCompanions() {
        if (cluster.placement().isEmpty()) {
            return true;
        }
        pause();
        scheduled.rest();
        return PlacementWait.await(cluster, trials, started == 0);
    }

    /** Finds the load of all the configuration's trials, and returns whether this cluster is still fit for them. */
    private boolean checkLoad(Step step) {
        // The probes of a retest would add to the load, and its faults may have slowed the cluster down.
        if (retested) {
            return false;
        }
        trials = plan.in(cluster.world());
        LoadSearch search = new LoadSearch(cluster, trials, CpuTicks::read);
        placeCompanions();
        scheduled.rest();
        // A product that a move has damaged once is checked wherever its leader is.
        if (step.move() > 0 && !search.placeLeader()) {
            scheduled.accept(new Result.NotMoved(step));
            return false;
        }
        if (!scheduled.awaitTurn(this::pause)) {
            return true;
        }
        // Unless the user fixed their number, the clusters make room for the load.
        int clusters = plan.settings().find(Settings.CONCURRENCY).orElse(1L).intValue();
        SustainedLoad found = measured("", () -> search.run(cell, clusters));
        settle(found);
        reportFindings();
        afterLoadCheck = true;
        return found.limit().isEmpty() && found.stated().stream().allMatch(Attempt::sustained);
    }

    private void settle(SustainedLoad load) {
        recorder.accept(load);
        scheduled.settleLoad(load);
        if (!LoadLevel.of(trials).equals(LoadLevel.of(load))) {
            log.loweredLoad(load, load.clientRate() < trials.workload().rate());
        }
    }

    /** Runs a trial or the load check, and records its CPU time. */
    private <T> T measured(String trial, Supplier<T> work) {
        long begun = cluster.now();
        OptionalLong before = cpuTime.apply(cluster.id());
        T result = work.get();
        OptionalLong after = cpuTime.apply(cluster.id());
        if (before.isPresent() && after.isPresent()) {
            long used = after.getAsLong() - before.getAsLong();
            recorder.accept(new Measurement.TrialCost(begun, cluster.id(), trial, used, cluster.now() - begun));
            scheduled.used(used, cluster.now() - begun);
        }
        return result;
    }

    /** Prints what the cluster has shown since the last call, and tells the scheduler if that rules it out. */
    void reportFindings() {
        log.print(cell, recorder.takeFindings());
        if (recorder.ruledOut() && scheduled.ruleOut()) {
            log.stopped(cell);
        }
    }

    /** Runs one trial, and returns whether the cluster is fit for another. */
    private boolean run(Step step, int index) {
        TrialType type = TrialTypes.of(step.kind());
        String name = log.nextName();
        Streams streams = random.named(type.kind() + "-" + started++);
        Optional<Schedule> schedule = Optional.of(step).filter(any -> step.is(Stage.SCHEDULE))
                .map(any -> plan.rounds().schedule(step.index()));
        boolean shared = scheduled.sharesHost();
        TrialResult result;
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
            Trial trial = type.create(new TrialType.Request(trials, name, index, scheduled.opened(), recorder.lastUp(),
                    revocation, schedule, recorder));
            result = measured(name, () -> trial.run(cluster, streams));
            confirmLeaderDetection(type, result);
        } finally {
            cluster.trial("");
            cluster.activity().awaits("the cluster to settle");
        }
        Agenda before = scheduled.agenda();
        result = host.judge(type, result, trials.cap(type.kind()), shared, before.isLargeSample(step.kind()));
        TrialLog.Line line = log.write(cluster, plan, type.kind(), schedule, name, streams.seed(), recorder, result);
        report(step, result, line, shared || scheduled.sharesHost());
        return isReusable(type, result,
                before.hasTimed(kind -> kind == TrialKind.KILL || kind == TrialKind.REGION_LOSS));
    }

    /** A restarted product can take half a minute to reach its normal timeouts, and clients would only add load. */
    private boolean steadiesAfter(TrialType type) {
        return type.stage() == Stage.FAILOVER && trials.traits().steadiesLate() && !trials.traits().faultsServices();
    }

    private boolean isReusable(TrialType type, TrialResult result, boolean restartedBefore) {
        // An existing cluster has no substitute, so its next trial waits for a node that has stopped.
        boolean reusable = result.reusable() && !mayBeBackingOff(result)
                && (cell.own() || !cluster.faultsAreCheap() || cluster.view().allUp());
        if (lostNode(result) || reusable && steadiesAfter(type) && !cluster.awaitSteady()) {
            giveUpIfRestartIsBroken(restartedBefore);
            return false;
        }
        return reusable;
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
            sawFailover = result.outcome() != Outcome.CENSORED && result.outcome() != Outcome.FAILED_TO_START;
            recorder.confirm();
        } else if (!sawFailover && List.of(Stage.ROLE_FAULT, Stage.RECOVERY, Stage.TOLERANCE).contains(type.stage())) {
            // These faults may end without a failover, so every such trial is checked.
            cluster.compareLeaders();
            recorder.confirm();
        }
    }

    private void report(Step step, TrialResult result, TrialLog.Line line, boolean shared) {
        Optional<LoadLevel> lighter = result.cause() == TrialCause.OWN_LOAD
                ? LoadLevel.lighter(trials)
                : Optional.empty();
        lighter.ifPresent(level -> settle(level.record(cluster, cell)));
        Set<Fact> facts = EnumSet.allOf(Fact.class);
        facts.removeIf(fact -> !switch (fact) {
            case INJECTED -> !result.effects().isEmpty();
            case PRECISE -> result.valid() && !result.late(cell.timeouts()) && !line.imprecise();
            case SHARED_HOST -> shared;
            case MISSED_REGION -> !moves.region(step).isEmpty() && result.leader() != RunEvent.NO_LEADER
                    && !cluster.world().nodes().get(result.leader()).equals(step.region());
            case HIT_LEADER -> result.effects().stream()
                    .anyMatch(effect -> !Collections.disjoint(effect.nodes(), cluster.aimedAt().leaders()));
            case COVERS_FAULT -> recorder.metDespiteHost();
            case LOWERED_LOAD -> lighter.isPresent();
        });
        log.print(retest.missOf(step).map(line::after).orElse(line),
                scheduled.finish(new Result.Trial(step, result.cause(), result.outcome(), facts)));
        reportFindings();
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
            List<Reason> down = cluster.view().nodes().stream().filter(node -> !node.up()).map(node -> {
                Reason output = cluster.lastWords(node.id());
                return Reason.own(plan.system().nodeName(node.id()) + (output.isEmpty() ? "" : " with ")).then(output);
            }).toList();
            throw new ClusterFailure(
                    Reason.own("a node of " + cell.system() + " exited unexpectedly or did not restart: ")
                            .then(Reason.join(", ", down)));
        }
    }
}
