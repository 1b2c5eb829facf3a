package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.List;
import java.util.Optional;

/** Heals a trial's faults, waits for the cluster to recover, and fails the trial if it does not. */
final class Healing {
    private final Cluster cluster;
    private final Trials trials;
    private final TrialOutcome outcome;
    private final Readiness readiness;
    private final TrialFaults faults;
    private final ProbeWatch probes;
    private final RecoveryWatch recovery;
    private final Service service;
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

    Healing(Cluster cluster, Trials trials, TrialSteps steps, RecoveryWatch recovery) {
        this.cluster = cluster;
        this.trials = trials;
        this.recovery = recovery;
        outcome = steps.outcome();
        readiness = steps.readiness();
        faults = steps.faults();
        probes = steps.probes();
        service = Service.of(cluster);
        mustRecover = !trials.isBuiltInRaft() && !trials.traits().faultsServices();
    }

    /** Sets for how many nanoseconds the probes watch after the rejoin. */
    void planWatch(long length) {
        plannedWatch = length;
    }

    /** Requires every product to recover by itself, also a Compose project. */
    void requireRecovery() {
        mustRecover = !trials.isBuiltInRaft();
    }

    /** Returns when the last heal was verified; 0 before that. */
    long healedAt() {
        return healed;
    }

    /** Returns when the system served again after the heal; 0 before that. */
    long liveAt() {
        return live;
    }

    /** Heals what is left, the latest first, and waits until every node is up again. */
    boolean heal() {
        cluster.activity().awaits("the nodes to return after the heal");
        for (int number = faults.effects().size() - 1; number >= 0; number--) {
            faults.heal(number, readiness.load());
        }
        boolean up = cluster.await(cluster.now() + trials.leaderWait(), view -> view.allUp());
        List<Effect> left = faults.active();
        if (up && left.isEmpty()) {
            healed = cluster.now();
            return true;
        }
        boolean node = left.stream().anyMatch(effect -> !effect.fault().kind().nature().onLinks());
        if (up) {
            outcome.fail(Outcome.NOT_HEALED,
                    Reason.own(node ? "a node did not recover in time" : "a link was not restored"));
        } else {
            outcome.notRestarted();
        }
        return false;
    }

    /** After healing, waits until the system serves again and has acknowledged a write of the trial's clients. */
    void live() {
        live(readiness.load());
    }

    /** Like {@link #live()} for other clients. Without clients, it also gives every node some time to follow. */
    void live(Optional<Load> load) {
        // Without probes, nothing watches the cluster after this wait.
        long patience = isRecoveryJudged() && !probes.isRunning() ? trials.recoveryWait() : 0;
        long deadline = healed + Math.max(recovery.limit(), patience);
        cluster.activity().awaits("the first write after the heal", deadline);
        if (cluster.await(deadline, view -> service.isThere(view, load, healed))
                && (load.isEmpty() || cluster.await(deadline, view -> load.get().acknowledgedSince(healed)))) {
            if (load.isEmpty()) {
                readiness.awaitFollowers();
            }
            live = cluster.now();
            return;
        }
        lifeless = true;
        if (outcome.outcome() == Outcome.OK) {
            outcome.unfinished(Reason.own("after the fault was healed, there was " + service.wanting()
                    + (load.isEmpty() ? "" : " or no acknowledged write") + " within "
                    + TrialSteps.seconds(deadline - healed)));
        }
    }

    /**
     * After {@link #live()}: gives every client the time to be served, those of a region that has returned too. How
     * long they wait is a figure.
     */
    void everybodyServed() {
        cluster.await(healed + recovery.limit(), view -> readiness.clients().everyClientAcknowledgedSince(healed));
    }

    /** After {@link #heal()}: waits until the cluster can take another fault, and returns whether it can. */
    boolean awaitRecovery() {
        boolean failed = outcome.outcome() == Outcome.NOT_HEALED || lifeless;
        long begin = cluster.now();
        boolean judged = isRecoveryJudged();
        Optional<Reason> missing = recovery.await(healed == 0 ? begin : healed, !failed,
                judged ? trials.recoveryWait() : 0);
        rejoined = cluster.now() > begin + Trials.SECOND / 10 ? cluster.now() : rejoined;
        // Built-in nodes fail to serve because their timeouts are too short, so a new cluster would do no better. The
        // next trial injects no fault until they serve.
        if (missing.isPresent() && !(failed && trials.isBuiltInRaft() && !cluster.dropsPackets())) {
            outcome.retireCluster();
            outcome.fail(judged && outcome.outcome() == Outcome.OK ? Outcome.NOT_RECOVERED : outcome.outcome(),
                    missing.get().then(Reason.own(cluster.faultsAreCheap()
                            ? ", so further trials get a new cluster"
                            : ", so no further trial runs")));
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

    /** Watches the aftermath of the faults, which began at {@code from}. */
    void watch(HealWatch watch, long from) {
        faults.effects().stream().filter(Effect::tookEffect)
                .forEach(one -> watch.healed(TrialResult.fault(one, cluster, "")));
        if (!outcome.reusable() || live == 0) {
            watch.afterFailedHeal(trials);
        } else if (!watch.afterHeal(trials, Math.max(live, rejoined), plannedWatch,
                () -> mayBeHarmless && watch.sawNoFailover(from))) {
            outcome.retireCluster();
            boolean down = outcome.outcome() == Outcome.OK && !trials.isBuiltInRaft() && watch.staysDown(trials)
                    && faults.effects().stream().noneMatch(cluster::needsOperator);
            outcome.fail(down ? Outcome.NOT_RECOVERED : outcome.outcome(),
                    Reason.own("requests still failed when the watch after the heal reached its time limit"));
        }
        watch.timeline().outages().stream().filter(outage -> outage.writes() && outage.cause().planned()
                && outage.length().least() >= Trials.SECOND).forEach(recovery::extendBy);
    }

    /** Shortens the default watch if the fault causes no failover. */
    void watchBrieflyIfHarmless() {
        mayBeHarmless = !trials.settings().has(Settings.WATCH);
    }
}
