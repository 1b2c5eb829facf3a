package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.fault.Trouble;
import dev.longhaul.chaos.fault.Which;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.workload.Load;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.TrialKind;
import java.util.Optional;
import java.util.OptionalInt;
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
    private final Target target;
    private final TrialLimits limits;
    private final Workload load;
    private final Clients clients;
    private final Traits traits;

    FaultTrial(TrialKind kind, Target target, TrialLimits limits, Workload load, Clients clients, Traits traits) {
        this.kind = kind;
        this.target = target;
        this.limits = limits;
        this.load = load;
        this.clients = clients;
        this.traits = traits;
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
        Optional<ClusterView> before = course.inject(fault(cluster));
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

    private Fault fault(Cluster cluster) {
        return switch (kind) {
            case KILL -> new Fault.Kill(target);
            case CUT_OFF -> new Fault.CutOff(traits.isCutByRegion() ? region(cluster).orElse(target) : target);
            case DEAF -> new Fault.Deaf(target);
            case MUTE -> new Fault.Mute(target);
            case PAUSE -> new Fault.Pause(target);
            case POWER_CUT -> new Fault.PowerCut(target);
            case REGION_LOSS -> new Fault.RegionLoss(target);
            case REFUSE -> new Fault.OnLinks(Which.AROUND, target, new Trouble.Refuse());
            case BRIDGE -> new Fault.Bridge(target);
            case COLD_START, QUIET, WRITES, SCHEDULE, WITHDRAWAL ->
                throw new AssertionError(kind + " is no fault of the leader");
        };
    }

    private static Optional<Target> region(Cluster cluster) {
        OptionalInt leader = cluster.view().recognisedLeader();
        return leader.isPresent()
                ? Optional.of(new Target.Region(cluster.world().nodes().get(leader.getAsInt())))
                : Optional.empty();
    }
}
