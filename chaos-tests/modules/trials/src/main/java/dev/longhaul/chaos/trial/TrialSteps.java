package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialRecord.Phases;
import java.util.List;
import java.util.Optional;

/**
 * Leads one trial from its warm-up to its result, on the trial's thread. {@link Readiness} waits before a fault,
 * {@link ActiveFault} while it lasts, and {@link Healing} after it.
 */
final class TrialSteps implements SchedulePlayer.Hands {
    private final Cluster cluster;
    private final Trials trials;
    private final long begun;
    private final TrialOutcome outcome = new TrialOutcome();
    private final Readiness readiness;
    private final RecoveryWatch recovery;
    private final ProbeWatch probes;
    private final OldLeaderWatch oldLeader;
    private final ApplicationWatch application;
    private final TrialFaults faults;
    private final TrialLinks links;
    private final Healing healing;
    private int leader = RunEvent.NO_LEADER;
    private long calibrated;
    /** The measured window. */
    private long from;
    private long to;

    /** Creates the steps of a trial that began at {@code begun}, without probing the links first. */
    TrialSteps(Cluster cluster, Trials trials, long begun) {
        this.cluster = cluster;
        this.trials = trials;
        this.begun = begun;
        readiness = new Readiness(cluster, trials, outcome);
        recovery = new RecoveryWatch(cluster, trials);
        probes = new ProbeWatch(cluster);
        oldLeader = new OldLeaderWatch(cluster);
        application = new ApplicationWatch(cluster, trials);
        faults = new TrialFaults(cluster, outcome, recovery, application);
        links = new TrialLinks(cluster, outcome);
        healing = new Healing(cluster, trials, this, recovery);
    }

    Readiness readiness() {
        return readiness;
    }

    Healing healing() {
        return healing;
    }

    ProbeWatch probes() {
        return probes;
    }

    OldLeaderWatch oldLeader() {
        return oldLeader;
    }

    ApplicationWatch application() {
        return application;
    }

    TrialOutcome outcome() {
        return outcome;
    }

    TrialFaults faults() {
        return faults;
    }

    /** Starts a trial now, and probes the latency of its links. */
    static TrialSteps start(Cluster cluster, Trials trials) {
        HealWatch.pause(cluster);
        return start(cluster, trials, 0);
    }

    /** Starts a trial with faults, which watches for {@code watch} nanoseconds after the rejoin. */
    static TrialSteps start(Cluster cluster, Trials trials, long watch) {
        TrialSteps steps = new TrialSteps(cluster, trials, cluster.now());
        steps.healing.planWatch(watch);
        steps.links.probeBefore();
        steps.calibrated = cluster.now();
        return steps;
    }

    /** Probes the links again while the clients and the recovery finish, and returns the result. */
    TrialResult finish() {
        application.finish(healing.healedAt());
        if (cluster.dropsPackets() || probes.isRunning() && !trials.traits().servesFromOneLog()) {
            // A connection in backoff would not answer the latency probe. An old primary still has the lost writes.
            awaitRecovery();
        }
        if (probes.isRunning() && healing.healedAt() > 0) {
            healing.rest();
            if (!trials.traits().servesFromOneLog()) {
                probes.awaitLingering(faults.effects());
            }
        }
        if (to > 0) {
            probes.watch().ifPresent(watch -> healing.watch(watch, from));
        }
        boolean serves = outcome.reusable() && healing.liveAt() > 0;
        if (serves) {
            probes.readBackAloneIfWeak();
        }
        cluster.activity().awaits("the writes to be read back");
        readiness.load().ifPresent(Load::finish);
        probes.beginFinish(serves);
        links.probeAfter();
        awaitRecovery();
        readiness.stopClients();
        probes.finish(serves);
        long unsent = readiness.load().map(Load::unsent).orElse(0L);
        if (unsent > 0) {
            outcome.clientLimited(unsent);
        }
        return result();
    }

    @Override
    public boolean awaitRecovery() {
        return healing.awaitRecovery();
    }

    /** Prepares for the brief disturbances of a search, from which every product must recover. */
    void beginSearch() {
        healing.requireRecovery();
        faults.allowUnnoticed();
    }

    /** See {@link RecoveryWatch#expectPartition}. */
    void expectPartition(long length) {
        recovery.expectPartition(length);
    }

    /**
     * Starts clients, unless the configuration has none. Then waits until the system serves and has acknowledged a
     * write of every client.
     *
     * @return whether the cluster is ready for the trial
     */
    boolean warm(Workload workload) {
        return trials.clients() == Clients.NONE ? readiness.warm() : readiness.warm(start(workload));
    }

    private Load start(Workload workload) {
        readiness.use(probes.beside(cluster.start(workload)));
        probes.requireService();
        return readiness.clients();
    }

    /** Like {@link #warm(Workload)} for a trial with faults. Also starts the probes, and lets a new cluster settle. */
    boolean warmForFaults(Workload workload) {
        // The clients reconnect, because a manual step may have changed the credentials.
        HealWatch.pause(cluster);
        cluster.activity().awaits("every kind of request to succeed before the fault");
        // The application comes first, because it may overload the cluster to find its capacity.
        if (application.isWanted()) {
            if (!readiness.stillServes()) {
                return false;
            }
            application.start().ifPresent(why -> outcome.invalid(TrialCause.OPERATION_FAILED, why));
            if (!outcome.cause().valid()) {
                return false;
            }
        }
        if (!warmWithProbes(workload, true)) {
            return false;
        }
        long lead = cluster.now() + trials.probeLead();
        if (trials.watches()) {
            probes.keepWatching(trials);
        }
        if (probes.isRunning() && mayWrite(workload)) {
            cluster.advanceTo(Math.max(cluster.now(), lead));
        }
        return readiness.allRun();
    }

    /** Like {@link #warmForFaults}, without the application and without the watch after the heal. */
    boolean warmForDisturbances(Workload workload) {
        return warmWithProbes(workload, false);
    }

    private boolean warmWithProbes(Workload workload, boolean forFaults) {
        if (trials.clients() == Clients.WORKING) {
            probes.start(trials.probes(workload, mayWrite(workload), forFaults));
        }
        if (!mayWrite(workload)) {
            recovery.forbidWrites();
        }
        boolean ready = warm(workload);
        if (ready && !trials.isBuiltInRaft() && cluster.takeUnsettled()) {
            recovery.settleNewCluster(readiness.load()).ifPresent(outcome::reason);
        }
        return ready;
    }

    private boolean mayWrite(Workload workload) {
        return cluster.faultsAreCheap() || workload.mix().writes();
    }

    /** See {@link ProbeWatch#awaitCertainty}. */
    void awaitCertainty() {
        probes.awaitCertainty(from, faults.effects());
    }

    /** Begins the measured window now. */
    void begin() {
        begin(cluster.now());
    }

    long windowBegin() {
        return from;
    }

    void begin(long at) {
        from = at;
        links.beginWindow();
        leader = cluster.view().recognisedLeader().orElse(RunEvent.NO_LEADER);
    }

    /**
     * Brings the fault about, which may have to wait for its moment; the window begins when it is in effect.
     *
     * @return empty if it did not take effect
     */
    Optional<ActiveFault> inject(Fault fault) {
        begin();
        Effect injected = cluster.apply(fault);
        faults.add(injected, "the fault");
        if (!injected.tookEffect()) {
            return Optional.empty();
        }
        leader = cluster.aimedAt().leader();
        from = injected.inEffect();
        oldLeader.faultBegan(injected);
        cluster.activity().awaits("the service to return while the fault lasts", from + trials.faultLimit());
        return Optional.of(new ActiveFault(cluster, trials, this, injected));
    }

    /** Ends the measured window now. */
    void end() {
        oldLeader.stop();
        to = cluster.now();
        links.endWindow();
    }

    /** Brings one of several faults about; the window goes on. */
    @Override
    public int apply(Fault fault, long planned) {
        return faults.add(cluster.apply(fault).planned(planned), fault.kind().text());
    }

    /** Begins the measured window. The application counts its failures from here, although no fault may follow. */
    void beginProcedure() {
        begin();
        application.faultBegan(new Effect(new Fault.Restart(Target.ALL), List.of(), from, from, from, 0, 0, ""));
    }

    /** Whether a fault of {@link #apply} did. */
    boolean tookEffect(int number) {
        return faults.effects().get(number).tookEffect();
    }

    /** Heals one of several faults. Whether that could be verified is a matter of {@link #heal()}, which tries again. */
    @Override
    public void heal(int number) {
        faults.heal(number, readiness.load());
    }

    TrialResult result() {
        Phases phases = new Phases(calibrated, readiness.warmAt(), from, to, healing.healedAt(), healing.liveAt(),
                cluster.now());
        return new TrialResult(begun, phases,
                outcome.outcome(), outcome.cause().valid(), outcome.reasons(), leader, links.before(), links.after(),
                links.traffic(), faults.effects(), recovery.measured(), outcome.reusable(), Optional.empty(),
                outcome.cause());
    }

    static String seconds(long nanos) {
        return nanos < 1_000_000_000L ? Math.round(nanos / 1e5) / 10.0 + " ms" : Math.round(nanos / 1e8) / 10.0 + " s";
    }
}
