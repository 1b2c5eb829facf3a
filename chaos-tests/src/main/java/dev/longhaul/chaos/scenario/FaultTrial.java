package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.scenario.TrialType.Request;
import dev.longhaul.chaos.workload.Load;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Breaks the leader or its links at a random phase of the heartbeat interval under a light load, and waits for the next leader. Where nobody leads it
 * breaks a node, and waits until the others serve.
 *
 * <p>A cut is held after the new leader is recognised until the old one has stepped down, at most for 2 T_max: what two leaders do to
 * clients is measured in the same trial.
 */
final class FaultTrial implements Trial {
    private final TrialKind kind;
    private final Function<Target, Fault> fault;
    private final Target target;
    private final TrialLimits limits;
    private final Workload load;
    private final Clients clients;
    private final Traits traits;

    FaultTrial(TrialKind kind, Function<Target, Fault> fault, Request request) {
        Trials trials = request.trials();
        this.kind = kind;
        this.fault = fault;
        target = target(kind, trials, request.index());
        limits = trials.limits();
        clients = trials.clients();
        traits = trials.traits();
        Workload own = trials.workload().withKeyPrefix(request.name() + "-");
        load = kind == TrialKind.KILL ? own : trials.withLocalReads(own);
    }

    /** In a leaderless system, each node or region fails in turn, because any of them may be the worst to lose. */
    static Target target(TrialKind kind, Trials trials, int index) {
        if (!trials.traits().leaderless()) {
            return Target.LEADER;
        }
        List<String> nodes = trials.world().nodes();
        List<String> regions = nodes.stream().distinct().toList();
        return Target.node(kind == TrialKind.REGION_LOSS
                ? nodes.indexOf(regions.get(index % regions.size()))
                : index % nodes.size());
    }

    /** Estimates one trial in nanoseconds: the wait for the fault, the failover and the restart of a killed node. */
    static long estimate(TrialKind kind, Trials trials) {
        long timeout = trials.timeouts().max();
        long phase = trials.traits().timersRunOn() ? timeout / 2 : 0;
        long failover = kind == TrialKind.KILL && losesQuorum(trials)
                ? trials.cap(kind)
                : Math.min(trials.cap(kind), 2 * trials.election());
        boolean slowRestart = kind.nature().leader() == FaultNature.Leader.ENDS && trials.traits().steadiesLate();
        return Trials.OVERHEAD + trials.limits().measures() + phase + 8 * trials.longestRtt() + failover
                + (slowRestart ? 2 * timeout : 0);
    }

    /** Whether the two nodes furthest apart cannot keep a leader between them: after a kill their clients are waited for in vain. */
    private static boolean losesQuorum(Trials trials) {
        return trials.traits().equals(Traits.OWN) && trials.clients() == Clients.WORKING
                && trials.world().votingNodes().size() == 3 && trials.longestRtt() > trials.timeouts().min();
    }

    @Override
    public TrialResult run(Cluster cluster, Streams random) {
        TrialSteps course = new TrialSteps(cluster, limits);
        course.calibrateBefore();
        if (clients == Clients.NONE) {
            if (course.warm()) {
                loseTheLeader(cluster, random, course, Optional.empty());
            }
            course.calibrateAfter();
        } else {
            underClients(cluster, random, course);
        }
        return course.result();
    }

    private void underClients(Cluster cluster, Streams random, TrialSteps course) {
        Load running = cluster.start(load);
        try {
            if (course.warm(running)) {
                if (clients == Clients.RESTING) {
                    running.stop();
                }
                loseTheLeader(cluster, random, course, Optional.of(running));
            }
            running.finish();
            course.calibrateAfter();
        } finally {
            running.stop();
        }
    }

    private void loseTheLeader(Cluster cluster, Streams random, TrialSteps course, Optional<Load> running) {
        if (!course.allVote()) {
            return;
        }
        if (limits.measures() > 0) {
            cluster.advanceTo(cluster.now() + limits.measures());
        }
        if (clients != Clients.WORKING) {
            // until the last entry's acknowledgements are in, and a whole heartbeat interval has gone by
            cluster.advanceTo(cluster.now() + 2 * limits.heartbeat());
        }
        if (servesAtRandomPhase(cluster, random.named("phase").generator(), course)) {
            breakAndMend(cluster, course, running);
        }
    }

    /** A nervous cluster may be between two leaders just then: another phase is drawn when it has the next. */
    private boolean servesAtRandomPhase(Cluster cluster, RandomGenerator phases, TrialSteps course) {
        long deadline = cluster.now() + limits.cap();
        do {
            cluster.advanceTo(cluster.now() + phases.nextLong(limits.phase(traits)));
            if (course.serves()) {
                return true;
            }
        } while (cluster.now() < deadline && course.stillServes());
        return course.stillServes();
    }

    private void breakAndMend(Cluster cluster, TrialSteps course, Optional<Load> running) {
        Optional<ClusterView> before = course.inject(fault.apply(aim(cluster)));
        if (kind == TrialKind.BRIDGE) {
            // With PreVote and stickiness nothing is to happen here: watch for as long as an election would take.
            cluster.advanceTo(cluster.now() + Math.max(limits.settle(), 1_000_000_000L));
        } else if (before.isPresent()) {
            course.attend(ManualStep.Purpose.RECOVERY);
            awaitService(cluster, course, running, before.get());
        }
        course.end();
        if (course.heal()) {
            course.attend(ManualStep.Purpose.RETURN);
            proveLive(cluster, course, running);
        }
    }

    private void proveLive(Cluster cluster, TrialSteps course, Optional<Load> running) {
        switch (clients) {
            case WORKING -> {
                course.live(running.orElseThrow());
                if (kind == TrialKind.REGION_LOSS) {
                    course.everybodyServed(running.orElseThrow());
                }
            }
            case NONE -> course.live();
            case RESTING -> {
                Load again = cluster.start(load);
                try {
                    course.live(again);
                } finally {
                    again.stop();
                }
            }
        }
    }

    private void awaitService(Cluster cluster, TrialSteps course, Optional<Load> running, ClusterView before) {
        long begun = cluster.now();
        long deadline = begun + limits.cap();
        if (!course.servesAgain(before, deadline)) {
            return;
        }
        if (clients == Clients.WORKING) {
            Load load = running.orElseThrow();
            long since = traits.mayAnswerCutOff() ? cluster.now() : begun;
            // clients that are cut off together with the leader cannot be waited for
            cluster.await(deadline, view -> kind.nature().onLinks()
                    ? load.acknowledgedSince(since)
                    : load.everyClientAcknowledgedSince(begun));
            if (kind.nature().onLinks() && traits.mayAnswerCutOff()) {
                course.othersServed(before);
            }
        }
        course.settle(before);
    }

    /** Some systems are partitioned together with the leader's whole region. */
    private Target aim(Cluster cluster) {
        if (kind != TrialKind.CUT_OFF || !traits.isCutByRegion()) {
            return target;
        }
        OptionalInt leader = cluster.view().recognisedLeader();
        return leader.isPresent() ? new Target.Region(cluster.world().nodes().get(leader.getAsInt())) : target;
    }
}
