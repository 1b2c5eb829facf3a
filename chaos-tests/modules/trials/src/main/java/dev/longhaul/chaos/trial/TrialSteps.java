package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.Phases;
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
    private final TrialOutcome outcome = new TrialOutcome();
    private final TrialFaults faults;
    private final TrialLinks links;
    /** Clients at work; empty before they are started, and where there are none. */
    private Optional<Load> clients = Optional.empty();
    /** What clients began before does not show that they are served. */
    private long servedFrom;
    private int leader = RunEvent.NO_LEADER;
    private Effect injected;
    private long calibrated;
    private long warm;
    private long from;
    private long to;
    private long healed;
    private long live;
    /** Whether {@link #live} timed out. */
    private boolean lifeless;
    private boolean rested;
    /** Whether the system must recover by itself. The built-in node and Compose projects have rules of their own. */
    private boolean mustRecover;
    /** When the cluster had recovered from the last heal. */
    private long rejoined;
    private long plannedWatch;
    private boolean mayBeHarmless;

    /** Creates the steps of a trial that began at {@code begun}, without probing the links first. */
    TrialSteps(Cluster cluster, Trials trials, long begun) {
        this.cluster = cluster;
        this.trials = trials;
        this.begun = begun;
        service = Service.of(cluster);
        recovery = new RecoveryWatch(cluster, trials);
        probes = new ProbeWatch(cluster);
        application = new ApplicationWatch(cluster, trials);
        faults = new TrialFaults(cluster, outcome, recovery, application);
        links = new TrialLinks(cluster, outcome);
        mustRecover = !trials.isBuiltIn() && !trials.traits().faultsServices();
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
        steps.plannedWatch = watch;
        steps.links.probeBefore();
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
                probes.awaitLingering(faults.effects());
            }
        }
        probes.watch().filter(any -> to > 0).ifPresent(this::watch);
        boolean serves = outcome.reusable() && live > 0;
        if (serves) {
            probes.readBackAloneIfWeak();
        }
        clients.ifPresent(Load::finish);
        probes.beginFinish(serves);
        links.probeAfter();
        awaitRecovery();
        stopClients();
        probes.finish(serves);
        long unsent = clients.map(Load::unsent).orElse(0L);
        if (unsent > 0) {
            outcome.clientLimited(unsent);
        }
        return result();
    }

    private void watch(HealWatch watch) {
        faults.effects().stream().filter(Effect::tookEffect)
                .forEach(one -> watch.healed(TrialResult.fault(one, cluster, "")));
        if (!outcome.reusable() || live == 0) {
            watch.afterFailedHeal(trials);
        } else if (!watch.afterHeal(trials, Math.max(live, rejoined), plannedWatch,
                () -> mayBeHarmless && watch.sawNoFailover(from))) {
            outcome.retireCluster();
            boolean down = outcome.outcome() == Outcome.OK && !trials.isBuiltIn() && watch.staysDown(trials)
                    && faults.effects().stream().noneMatch(cluster::needsOperator);
            outcome.fail(down ? Outcome.NOT_RECOVERED : outcome.outcome(),
                    "requests still failed when the watch after the heal reached its time limit");
        }
        watch.timeline().outages().stream().filter(outage -> outage.writes() && outage.cause().planned()
                && outage.length().least() >= Trials.SECOND).forEach(recovery::extendBy);
    }

    /** After {@link #heal()}: waits until the cluster can take another fault, and returns whether it can. */
    @Override
    public boolean awaitRecovery() {
        boolean failed = outcome.outcome() == Outcome.NOT_HEALED || lifeless;
        long begin = cluster.now();
        boolean judged = isRecoveryJudged();
        Optional<String> missing = recovery.await(healed == 0 ? begin : healed, !failed,
                judged ? trials.recoveryWait() : 0);
        rejoined = cluster.now() > begin + Trials.SECOND / 10 ? cluster.now() : rejoined;
        // Built-in nodes fail to serve because their timeouts are too short, so a new cluster would do no better. The
        // next trial injects no fault until they serve.
        if (missing.isPresent() && !(failed && trials.isBuiltIn() && !cluster.dropsPackets())) {
            outcome.retireCluster();
            outcome.fail(judged && outcome.outcome() == Outcome.OK ? Outcome.NOT_RECOVERED : outcome.outcome(),
                    missing.get() + (cluster.faultsAreCheap()
                            ? ", so further trials get a new cluster"
                            : ", so no further trial runs"));
        }
        return outcome.reusable();
    }

    /** Longhaul cannot tell whether a Compose service has rejoined, but the project's own checks can. */
    private boolean isRecoveryJudged() {
        return (mustRecover || recovery.failedOwnCheck())
                && faults.effects().stream().noneMatch(cluster::needsOperator);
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

    /** Shortens the default watch if the fault causes no failover. */
    void watchBrieflyIfHarmless() {
        mayBeHarmless = !trials.settings().has(Settings.WATCH);
    }

    /** Prepares for the brief disturbances of a search, from which every product must recover. */
    void beginSearch() {
        mustRecover = !trials.isBuiltIn();
        faults.allowUnnoticed();
    }

    /** See {@link RecoveryWatch#expectPartition}. */
    void expectPartition(long length) {
        recovery.expectPartition(length);
    }

    /** Stops the clients, if there are any. A trial with clients calls this in a {@code finally} block. */
    void stopClients() {
        clients.ifPresent(Load::stop);
    }

    /**
     * Starts clients, unless the configuration has none. Then waits until the system serves and has acknowledged a
     * write of every client.
     *
     * @return whether the cluster is ready for the trial
     */
    boolean warm(Workload workload) {
        return trials.clients() == Clients.NONE ? warm() : warm(start(workload));
    }

    private Load start(Workload workload) {
        clients = Optional.of(probes.beside(cluster.start(workload)));
        probes.requireService();
        return clients();
    }

    /** Like {@link #warm(Workload)} for a trial with faults. Also starts the probes, and lets a new cluster settle. */
    boolean warmForFaults(Workload workload) {
        // The clients reconnect, because a manual step may have changed the credentials.
        HealWatch.pause(cluster);
        // The application comes first, because it may overload the cluster to find its capacity.
        if (application.isWanted()) {
            if (!stillServes()) {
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
        return allRun();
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
        if (ready && !trials.isBuiltIn() && cluster.takeUnsettled()) {
            recovery.settleNewCluster(clients).ifPresent(outcome::reason);
        }
        return ready;
    }

    private boolean mayWrite(Workload workload) {
        return cluster.faultsAreCheap() || workload.mix().writes();
    }

    /** Holds the injected fault until the probes keep succeeding, and returns whether writes did by the deadline. */
    boolean probesResume(long deadline) {
        // The built-in node has a single log and no load balancer.
        boolean resumed = probes.awaitResumed(injected, !trials.isBuiltIn(), deadline, trials.rtoWait());
        if (resumed) {
            application.awaitCalm();
        }
        return resumed;
    }

    /** See {@link ProbeWatch#extend}. */
    long extend(long deadline) {
        return probes.extend(deadline, injected, trials.rtoWait());
    }

    /** See {@link ProbeWatch#awaitCertainty}. */
    void awaitCertainty() {
        probes.awaitCertainty(from, faults.effects());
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
        waiting.forEach(node -> outcome.invalid(TrialCause.NOT_READY,
                "node " + node + " started without data and did not become a voter within "
                        + seconds(trials.leaderWait())));
        return waiting.isEmpty();
    }

    /**
     * A fault must be the only failure. If a node has stopped by itself and does not return, the trial is discarded
     * and its cluster replaced. Longhaul waits only for an existing cluster, which may restart the node itself.
     *
     * @return whether every node runs
     */
    boolean allRun() {
        if (!cluster.view().allUp() && !cluster.faultsAreCheap()) {
            cluster.await(cluster.now() + trials.leaderWait(), view -> view.allUp() && service.isWhole(view));
        }
        List<String> down = cluster.view().nodes().stream().filter(node -> !node.up()).map(node -> "n" + node.id())
                .toList();
        if (!down.isEmpty()) {
            outcome.invalid(TrialCause.NODE_DOWN, String.join(", ", down) + " stopped before the fault");
            outcome.retireCluster();
        }
        return down.isEmpty();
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
        links.beginWindow();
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
        faults.add(injected, "the fault");
        if (!injected.tookEffect()) {
            return Optional.empty();
        }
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
            servingSuccessor(before).ifPresent(node -> outcome.invalid(TrialCause.OTHER, "n" + node.id()
                    + " took over and served clients without a majority of the nodes. If a lock decides who leads,"
                    + " set 'majority: no' under 'roles' in the descriptor"));
        }
        return there;
    }

    /** If the clients are served by a leader that no quorum recognizes, the descriptor is wrong and not the product. */
    private Optional<ClusterView.NodeView> servingSuccessor(ClusterView before) {
        ClusterView view = cluster.view();
        if (view.isLeaderless() || clients.isEmpty()
                || !Service.ofClients(cluster).isBack(view, before, clients, injected)) {
            return Optional.empty();
        }
        return view.leaders().stream().map(view::node).filter(node -> node.term() > before.recognisedTerm())
                .findFirst();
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
        links.endWindow();
    }

    /** The system did not serve within the cap. */
    void censored() {
        outcome.censored(service.wanting() + " within " + seconds(trials.faultLimit()));
    }

    private void fail(Outcome how, String missing) {
        outcome.fail(how, missing + " within " + seconds(trials.leaderWait()));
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
        faults.heal(number, clients);
    }

    /** Heals what is left, the latest first, and waits until every node is up again. */
    boolean heal() {
        for (int number = faults.effects().size() - 1; number >= 0; number--) {
            heal(number);
        }
        boolean up = cluster.await(cluster.now() + trials.leaderWait(), view -> view.allUp());
        List<Effect> left = faults.active();
        if (up && left.isEmpty()) {
            healed = cluster.now();
            return true;
        }
        boolean node = left.stream().anyMatch(effect -> !effect.fault().kind().nature().onLinks());
        if (up) {
            outcome.fail(Outcome.NOT_HEALED, node ? "a node did not recover in time" : "a link was not restored");
        } else {
            outcome.notRestarted();
        }
        return false;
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
        // Without probes, nothing watches the cluster after this wait.
        long patience = isRecoveryJudged() && !probes.isRunning() ? trials.recoveryWait() : 0;
        long deadline = healed + Math.max(recovery.limit(), patience);
        if (cluster.await(deadline, view -> service.isThere(view, load, healed))
                && (load.isEmpty() || cluster.await(deadline, view -> load.get().acknowledgedSince(healed)))) {
            if (load.isEmpty()) {
                awaitFollowers();
            }
            live = cluster.now();
            return;
        }
        lifeless = true;
        if (outcome.outcome() == Outcome.OK) {
            outcome.unfinished("after the fault was healed, there was " + service.wanting()
                    + (load.isEmpty() ? "" : " or no acknowledged write") + " within " + seconds(deadline - healed));
        }
    }

    TrialResult result() {
        return new TrialResult(begun, new Phases(calibrated, warm, from, to, healed, live, cluster.now()),
                outcome.outcome(), outcome.cause().valid(), outcome.reasons(), leader, links.before(), links.after(),
                links.traffic(), faults.effects(), recovery.measured(), outcome.reusable(), Optional.empty(),
                outcome.cause());
    }

    static String seconds(long nanos) {
        return nanos < 1_000_000_000L ? Math.round(nanos / 1e5) / 10.0 + " ms" : Math.round(nanos / 1e8) / 10.0 + " s";
    }
}
