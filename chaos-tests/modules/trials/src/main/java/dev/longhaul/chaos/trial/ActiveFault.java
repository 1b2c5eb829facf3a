package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.TrialCause;
import java.util.Optional;

/** A fault that is in effect, and the waits for the service to return while it lasts. */
final class ActiveFault {
    private final Cluster cluster;
    private final Trials trials;
    private final TrialOutcome outcome;
    private final Readiness readiness;
    private final ProbeWatch probes;
    private final OldLeaderWatch oldLeader;
    private final ApplicationWatch application;
    private final Service service;
    private final QueueWatch queue;
    private final Effect effect;
    /** The nodes when the fault was aimed at them. */
    private final ClusterView before;

    ActiveFault(Cluster cluster, Trials trials, TrialSteps steps, Effect effect) {
        this.cluster = cluster;
        this.trials = trials;
        this.effect = effect;
        outcome = steps.outcome();
        readiness = steps.readiness();
        probes = steps.probes();
        oldLeader = steps.oldLeader();
        application = steps.application();
        service = Service.of(cluster);
        queue = new QueueWatch(cluster, trials, effect);
        before = cluster.aimedAt();
    }

    Effect effect() {
        return effect;
    }

    ClusterView before() {
        return before;
    }

    /**
     * Waits until the system serves again though the fault lasts; whether it does in time.
     */
    boolean servesAgain(long deadline) {
        boolean there = cluster.await(deadline, view -> service.isBack(view, before, readiness.load(), effect));
        if (!there) {
            readiness.censored();
            servingSuccessor().ifPresent(node -> outcome.invalid(TrialCause.OTHER, Reason.own("n" + node.id()
                    + " took over and served clients without a majority of the nodes. If a lock decides who leads,"
                    + " set 'majority: no' under 'roles' in the descriptor")));
        }
        return there;
    }

    /** If the clients are served by a leader that no quorum recognizes, the descriptor is wrong and not the product. */
    private Optional<ClusterView.NodeView> servingSuccessor() {
        ClusterView view = cluster.view();
        if (view.isLeaderless() || readiness.load().isEmpty()
                || !Service.ofClients(cluster).isBack(view, before, readiness.load(), effect)) {
            return Optional.empty();
        }
        return view.leaders().stream().map(view::node).filter(node -> node.term() > before.recognisedTerm())
                .findFirst();
    }

    /**
     * After {@link #servesAgain}: for a while until the furthest region is served, too, or its wait would have no end
     * on record.
     */
    void othersServed() {
        Service regions = Service.ofClients(cluster);
        cluster.await(cluster.now() + trials.settle(), view -> regions.isBack(view, before, readiness.load(), effect));
    }

    /** After {@link #servesAgain}: for a while until nobody goes by what was before the fault. */
    void settle() {
        cluster.await(cluster.now() + trials.settle(),
                view -> service.isSettled(view, before, readiness.load(), effect));
    }

    /** Holds the effect fault until the probes keep succeeding, and returns whether writes did by the deadline. */
    boolean probesResume(long deadline) {
        boolean resumed = probes.awaitResumed(effect, !trials.traits().servesFromOneLog(), deadline, trials.rtoWait());
        if (resumed && queue.awaitLevel()) {
            // Requests may have begun to time out meanwhile.
            resumed = probes.awaitResumed(effect, true, deadline, trials.rtoWait());
        }
        if (resumed) {
            application.awaitCalm();
            oldLeader.awaitSilence();
        }
        // A later heal would prolong an outage or a queue that only the heal ends.
        boolean settled = resumed && cluster.now() < deadline && !queue.keptGrowing();
        if (settled) {
            cluster.awaitTurnToHeal(effect);
        }
        return resumed;
    }

    /** Records whether the waits kept growing. Call it just before the heal. */
    void end() {
        queue.judge(outcome);
    }

    /** See {@link ProbeWatch#extend}. */
    long extend(long deadline) {
        return probes.extend(deadline, effect, trials.rtoWait());
    }
}
