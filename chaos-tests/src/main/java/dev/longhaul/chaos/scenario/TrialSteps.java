package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.cluster.Calibration;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.procedure.ProcedurePlayer;
import dev.longhaul.chaos.workload.Load;
import dev.longhaul.chaos.workload.Probes;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.PairProbe;
import dev.longhaul.results.record.TrialRecord.Phases;
import dev.longhaul.results.record.TrialRecord.Traffic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The steps that all trials share, and the moments at which each was done. One per trial, on the trial's thread. */
final class TrialSteps implements SchedulePlayer.Hands {
    private final Cluster cluster;
    private final Trials trials;
    private final long begun;
    private final Service service;
    private final RecoveryWatch recovery;
    private final ProbeWatch probes;
    private final ApplicationWatch application;
    /** Whether the cluster is fit for another fault. */
    private boolean reusable = true;
    /** Clients at work; empty before they are started, and where there are none. */
    private Optional<Load> clients = Optional.empty();
    /** What clients began before does not show that they are served. */
    private long servedFrom;
    private List<PairProbe> before = List.of();
    private List<PairProbe> after = List.of();
    private final List<String> reasons = new ArrayList<>();
    private TrialCause cause = TrialCause.NONE;
    private Outcome outcome = Outcome.OK;
    private int leader = RunEvent.NO_LEADER;
    private final List<Effect> effects = new ArrayList<>();
    private Effect injected;
    private List<Traffic> trafficAtFrom = List.of();
    private List<Traffic> traffic = List.of();
    private long calibrated;
    private long warm;
    private long from;
    private long to;
    private long healed;
    private long live;
    /** Whether {@link #live} timed out. */
    private boolean lifeless;
    private boolean rested;

    /** Creates the steps of a trial that began at {@code begun}, without probing the links first. */
    TrialSteps(Cluster cluster, Trials trials, long begun) {
        this.cluster = cluster;
        this.trials = trials;
        this.begun = begun;
        service = Service.of(cluster);
        recovery = new RecoveryWatch(cluster, trials);
        probes = new ProbeWatch(cluster);
        application = new ApplicationWatch(cluster, trials);
    }

    /** Starts a trial now, and probes the latency of its links. */
    static TrialSteps start(Cluster cluster, Trials trials) {
        TrialSteps steps = new TrialSteps(cluster, trials, cluster.now());
        steps.before = steps.calibrate("before");
        steps.calibrated = cluster.now();
        return steps;
    }

    /** Probes the links again while the clients and the recovery finish, and returns the result. */
    TrialResult finish() {
        application.finish(healed);
        if (cluster.dropsPackets() || probes.isRunning() && !trials.isBuiltIn()) {
            // A connection in backoff would not answer the latency probe. An old primary still has the lost writes.
            awaitRecovery();
        }
        if (probes.isRunning() && healed > 0) {
            rest();
            if (!trials.isBuiltIn()) {
                probes.lingering(effects).forEach(recovery::extendBy);
            }
        }
        clients.ifPresent(Load::finish);
        boolean serves = reusable && live > 0;
        probes.beginFinish(serves);
        after = calibrate("after");
        awaitRecovery();
        stopClients();
        probes.finish(serves);
        long unsent = clients.map(Load::unsent).orElse(0L);
        if (unsent > 0) {
            cause = cause == TrialCause.NONE ? TrialCause.CLIENT_LIMITED : cause;
            reason("the workload reached Longhaul's limit of open requests: " + unsent + " requests expired unsent");
        }
        return result();
    }

    /** After {@link #heal()}: waits until the cluster can take another fault, and returns whether it can. */
    @Override
    public boolean awaitRecovery() {
        boolean failed = outcome == Outcome.NOT_HEALED || lifeless;
        Optional<String> missing = recovery.await(healed == 0 ? cluster.now() : healed, !failed);
        // Built-in nodes fail to serve because their timeouts are too short, so a new cluster would do no better. The
        // next trial injects no fault until they serve.
        if (missing.isPresent() && !(failed && trials.isBuiltIn() && !cluster.dropsPackets())) {
            reusable = false;
            reason(missing.get() + (cluster.faultsAreCheap()
                    ? ", so further trials get a new cluster"
                    : ", so no further trial runs"));
        }
        return reusable;
    }

    /**
     * Clients cannot show that a returned Compose service has rejoined. Without this pause, the next fault could hit a
     * cluster that has no redundancy yet, and the final reads could reach a primary that is about to step down.
     */
    void rest() {
        if (!rested && trials.rest() > 0 && awaitRecovery()) {
            cluster.advanceTo(cluster.now() + trials.rest());
        }
        rested = true;
    }

    /** Discards this trial, and has the next one run on a new cluster. */
    void abandonCluster(String why) {
        invalid(TrialCause.NOT_READY, why);
        reusable = false;
    }

    void retireCluster() {
        reusable = false;
    }

    /** See {@link RecoveryWatch#expectPartition}. */
    void expectPartition(long length, long end) {
        recovery.expectPartition(length, end);
    }

    /** Stops the clients, if there are any. A trial with clients calls this in a {@code finally} block. */
    void stopClients() {
        clients.ifPresent(Load::stop);
    }

    /**
     * Probes every pair of nodes. How far a link is off is the error of the trial's figures; one that does not answer makes the trial invalid.
     */
    private List<PairProbe> calibrate(String when) {
        Calibration calibration = cluster.calibrate();
        if (!calibration.silent().isEmpty()) {
            invalid(TrialCause.PROBE_FAILED,
                    "the latency probe " + when + " the trial got no response between nodes " + calibration.silent());
        }
        return calibration.pairs();
    }

    /**
     * Starts clients, unless the configuration has none. Then waits until the system serves and has acknowledged a
     * write of every client.
     *
     * @return whether the cluster is ready for the trial
     */
    boolean warm(Workload workload) {
        return trials.clients() == Clients.NONE ? warm() : warm(probes.beside(cluster.start(workload)));
    }

    /** Like {@link #warm(Workload)} for a trial with faults. Also starts the probes, and lets a new cluster settle. */
    boolean warmForFaults(Workload workload) {
        // The application comes first, because it may overload the cluster to find its capacity.
        if (application.isWanted()) {
            if (!stillServes()) {
                return false;
            }
            application.start().ifPresent(why -> invalid(TrialCause.OPERATION_FAILED, why));
            if (!cause.valid()) {
                return false;
            }
        }
        boolean writes = cluster.faultsAreCheap() || workload.mix().writes();
        if (trials.clients() == Clients.WORKING) {
            probes.start(new Probes.Plan(trials.probeRate(), workload.opTimeout(), writes));
        }
        if (!writes) {
            recovery.forbidWrites();
        }
        if (!warm(workload)) {
            return false;
        }
        if (!trials.isBuiltIn() && cluster.takeUnsettled()) {
            recovery.settleNewCluster(clients).ifPresent(this::reason);
        }
        if (probes.isRunning() && writes) {
            cluster.advanceTo(cluster.now() + trials.probeLead());
        }
        return true;
    }

    /** Holds the injected fault until the probes keep succeeding, and returns whether writes did by the deadline. */
    boolean probesResume(long deadline) {
        // The built-in node has a single log and no load balancer.
        boolean resumed = probes.awaitResumed(injected, !trials.isBuiltIn(), deadline);
        if (resumed) {
            application.awaitCalm();
        }
        return resumed;
    }

    /** See {@link ProbeWatch#awaitCertainty}. */
    void awaitCertainty() {
        probes.awaitCertainty(from, effects);
    }

    /** Waits until the system serves, and for an acknowledgement of every client; without them there is nothing to break. */
    boolean warm(Load load) {
        clients = Optional.of(load);
        servedFrom = cluster.now();
        long deadline = servedFrom + trials.leaderWait();
        boolean ready = servesBy(deadline)
                && cluster.await(deadline, view -> load.everyClientAcknowledgedSince(servedFrom));
        warm = cluster.now();
        if (!ready) {
            fail(Outcome.FAILED_TO_START, service.wanting() + " or no acknowledged write");
        }
        return ready;
    }

    /** Returns the clients that {@link #warm(Load)} has waited for. */
    Load clients() {
        return clients.orElseThrow();
    }

    /** Whether the system serves now, as far as nodes and clients tell. */
    boolean serves() {
        return serves(cluster.view());
    }

    /** Waits until the system serves; whether it does by then. */
    boolean servesBy(long deadline) {
        return cluster.await(deadline, this::serves);
    }

    private boolean serves(ClusterView view) {
        return service.isThere(view, clients, servedFrom);
    }

    /** Without clients: waits until the system serves, and for a while until every node has its part in that. */
    boolean warm() {
        boolean ready = stillServes();
        if (ready) {
            awaitFollowers();
        }
        warm = cluster.now();
        return ready;
    }

    /** A node that was away follows again before the next fault, unless the cluster is too nervous for that. */
    private void awaitFollowers() {
        cluster.await(cluster.now() + trials.settle(), service::isWhole);
    }

    /**
     * A node that has missed the founding of its cluster votes only when a leader has lasted for a while. A fault before that would find a cluster of
     * fewer nodes, which is not the setting's doing.
     *
     * @return whether all vote in time; else the trial does not count
     */
    boolean allVote() {
        long deadline = cluster.now() + trials.leaderWait();
        List<Integer> waiting = cluster.notVotingYet();
        while (!waiting.isEmpty() && cluster.now() < deadline) {
            cluster.advanceTo(cluster.now() + trials.timeouts().heartbeat());
            waiting = cluster.notVotingYet();
        }
        waiting.forEach(node -> invalid(TrialCause.NOT_READY,
                "node " + node + " started without data and did not become a voter within "
                        + seconds(trials.leaderWait())));
        return waiting.isEmpty();
    }

    /**
     * A nervous cluster may lose its leader between warm-up and fault: waits until it serves again.
     *
     * @return whether it does
     */
    boolean stillServes() {
        boolean there = servesBy(cluster.now() + trials.leaderWait());
        if (!there) {
            fail(Outcome.FAILED_TO_START, service.wanting());
        }
        return there;
    }

    /** Begins the measured window now. */
    void begin() {
        begin(cluster.now());
    }

    /** The latest fault of {@link #inject}. */
    Effect injected() {
        return injected;
    }

    long windowBegin() {
        return from;
    }

    void begin(long at) {
        from = at;
        trafficAtFrom = cluster.traffic();
        leader = cluster.view().recognisedLeader().orElse(RunEvent.NO_LEADER);
    }

    /**
     * Brings the fault about, which may have to wait for its moment; the window begins when it is in effect.
     *
     * @return the nodes as they were when it was aimed at them; empty if it did not take effect
     */
    Optional<ClusterView> inject(Fault fault) {
        begin();
        injected = cluster.apply(fault);
        effects.add(injected);
        if (!injected.tookEffect()) {
            invalid(TrialCause.FAULT_FAILED, "the fault did not take effect: " + injected.proof());
            return Optional.empty();
        }
        recovery.faultBegan(injected);
        application.faultBegan(injected);
        leader = cluster.aimedAt().leader();
        from = injected.inEffect();
        return Optional.of(cluster.aimedAt());
    }

    /**
     * Waits until the system serves again though the fault lasts; whether it does in time.
     *
     * @param before the nodes when the fault was aimed at them
     */
    boolean servesAgain(ClusterView before, long deadline) {
        boolean there = cluster.await(deadline, view -> service.isBack(view, before, clients, injected));
        if (!there) {
            censored();
        }
        return there;
    }

    /** After {@link #servesAgain}: for a while until the furthest region is served, too, or its wait would have no end on record. */
    void othersServed(ClusterView before) {
        Service regions = Service.ofClients(cluster);
        cluster.await(cluster.now() + trials.settle(), view -> regions.isBack(view, before, clients, injected));
    }

    /** After {@link #servesAgain}: for a while until nobody goes by what was before the fault. */
    void settle(ClusterView before) {
        cluster.await(cluster.now() + trials.settle(), view -> service.isSettled(view, before, clients, injected));
    }

    /** Ends the measured window now. */
    void end() {
        to = cluster.now();
        traffic = difference(trafficAtFrom, cluster.traffic());
    }

    /** The system did not serve within the cap. */
    void censored() {
        fail(Outcome.CENSORED, service.wanting());
    }

    void censored(String why) {
        outcome = Outcome.CENSORED;
        reason(why);
    }

    private void fail(Outcome how, String missing) {
        outcome = how;
        reason(missing + " within " + seconds(trials.leaderWait()));
    }

    /** Brings one of several faults about; the window goes on. */
    @Override
    public int apply(Fault fault, long planned) {
        Effect applied = cluster.apply(fault).planned(planned);
        effects.add(applied);
        if (applied.tookEffect()) {
            recovery.faultBegan(applied);
            application.faultBegan(applied);
        } else {
            invalid(TrialCause.FAULT_FAILED, fault.kind().text() + " did not take effect: " + applied.proof());
        }
        return effects.size() - 1;
    }

    /** Begins the measured window. The application counts its failures from here, although no fault may follow. */
    void beginProcedure() {
        begin();
        application.faultBegan(new Effect(new Fault.Restart(Target.ALL), List.of(), from, from, from, 0, 0, ""));
    }

    /** The faults of a procedure. Its steps show the recovery, which is therefore not watched. */
    ProcedurePlayer.Faults faults() {
        return new ProcedurePlayer.Faults(fault -> {
            Effect applied = cluster.apply(fault);
            effects.add(applied);
            if (applied.tookEffect()) {
                application.faultBegan(applied);
            }
            return applied;
        }, effect -> healNow(effects.indexOf(effect)));
    }

    /** Whether a fault of {@link #apply} did. */
    boolean tookEffect(int number) {
        return effects.get(number).tookEffect();
    }

    /** Heals one of several faults. Whether that could be verified is a matter of {@link #heal()}, which tries again. */
    @Override
    public void heal(int number) {
        Effect effect = effects.get(number);
        if (isActive(effect)) {
            if (effects.stream().filter(TrialSteps::isActive).count() == 1) {
                recovery.healBegins(clients);
            }
            healNow(number);
        }
    }

    /** Only the heal of a disk fault shows whether the product has met it. */
    private void healNow(int number) {
        Effect ended = cluster.heal(effects.get(number));
        effects.set(number, ended);
        if (!ended.tookEffect()) {
            invalid(TrialCause.FAULT_FAILED, ended.fault().kind().text() + " did not take effect: " + ended.proof());
        }
    }

    private static boolean isActive(Effect effect) {
        return effect.tookEffect() && effect.healed() == 0;
    }

    /** Heals what is left, the latest first, and waits until every node is up again. */
    boolean heal() {
        for (int number = effects.size() - 1; number >= 0; number--) {
            heal(number);
        }
        boolean up = cluster.await(cluster.now() + trials.leaderWait(), view -> view.allUp());
        List<Effect> left = effects.stream().filter(TrialSteps::isActive).toList();
        if (up && left.isEmpty()) {
            healed = cluster.now();
            return true;
        }
        outcome = Outcome.NOT_HEALED;
        boolean node = left.stream().anyMatch(effect -> !effect.fault().kind().nature().onLinks());
        cause = up ? cause : cause.then(TrialCause.NO_RESTART);
        reason(up ? node ? "a node did not recover in time" : "a link was not restored" : TrialRecord.NO_RESTART);
        return false;
    }

    /** Whoever runs the system does what it needs after the faults, or after their end; what was not done is told, and is a result. */
    void attend(ManualStep.Purpose purpose) {
        for (Effect effect : effects) {
            if (effect.tookEffect()) {
                long begin = cluster.now();
                Optional<String> undone = cluster.attend(effect, purpose);
                undone.ifPresent(this::reason);
                if (purpose == ManualStep.Purpose.RETURN) {
                    recovery.restoreEnded(begin, undone.isEmpty());
                }
            }
        }
    }

    /** After {@link #live()}: gives every client the time to be served, those of a region that has returned too. How long they wait is a figure. */
    void everybodyServed() {
        cluster.await(healed + recovery.limit(), view -> clients().everyClientAcknowledgedSince(healed));
    }

    /** After healing, waits until the system serves again and has acknowledged a write of the trial's clients. */
    void live() {
        live(clients);
    }

    /** Like {@link #live()} for other clients. Without clients, it also gives every node some time to follow. */
    void live(Optional<Load> load) {
        long deadline = healed + recovery.limit();
        if (cluster.await(deadline, view -> service.isThere(view, load, healed))
                && (load.isEmpty() || cluster.await(deadline, view -> load.get().acknowledgedSince(healed)))) {
            if (load.isEmpty()) {
                awaitFollowers();
            }
            live = cluster.now();
            return;
        }
        lifeless = true;
        if (outcome == Outcome.OK) {
            outcome = Outcome.NOT_RECOVERED;
            reason("after the fault was healed, there was " + service.wanting()
                    + (load.isEmpty() ? "" : " or no acknowledged write") + " within " + seconds(deadline - healed));
        }
    }

    /** An operation has not finished in its time, which is a result. */
    void unfinished(String why) {
        outcome = Outcome.NOT_RECOVERED;
        reason(why);
    }

    /** The cluster has not recovered from a load, which is a result. Further trials need a new one. */
    void collapsed(String why) {
        unfinished(why);
        reusable = false;
    }

    void invalid(TrialCause type, String why) {
        cause = cause.then(type);
        reason(why);
    }

    TrialResult result() {
        return new TrialResult(begun, new Phases(calibrated, warm, from, to, healed, live, cluster.now()), outcome,
                cause.valid(),
                String.join("; ", reasons), leader, before, after, traffic, List.copyOf(effects), recovery.measured(),
                reusable, Optional.empty(), cause);
    }

    /** Says what keeps a figure from being measured, or why the outcome is what it is. */
    void reason(String why) {
        reasons.add(why);
    }

    /** Nothing where one of both is not known. */
    private static List<Traffic> difference(List<Traffic> earlier, List<Traffic> later) {
        if (earlier.isEmpty()) {
            return List.of();
        }
        List<Traffic> difference = new ArrayList<>();
        for (Traffic pair : later) {
            long messages = pair.messages();
            long bytes = pair.bytes();
            for (Traffic old : earlier) {
                if (old.from() == pair.from() && old.to() == pair.to()) {
                    messages -= old.messages();
                    bytes -= old.bytes();
                }
            }
            difference.add(new Traffic(pair.from(), pair.to(), pair.fromRegion(), pair.toRegion(), messages, bytes));
        }
        return difference;
    }

    static String seconds(long nanos) {
        return nanos < 1_000_000_000L ? Math.round(nanos / 1e5) / 10.0 + " ms" : Math.round(nanos / 1e8) / 10.0 + " s";
    }
}
