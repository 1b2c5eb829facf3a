package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.Mode;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Reason;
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
 *
 * @param index the ordinal of this trial among those of its kind
 */
record FaultTrial(TrialKind kind, Function<Target, Fault> fault, Trials trials, String name, int index)
        implements
            Trial {
    /** With adaptive timeouts, a new leader needs ten heartbeat replies to measure its links. This is three times that. */
    private static final int MEASURING_HEARTBEATS = 30;
    /** In a decision run, a lost region stays away this long after the failover, to measure the service without it. */
    private static final long DEGRADED = 3 * Trials.SECOND;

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
                : Math.min(Math.min(trials.cap(kind), trials.leaderWait()), 2 * trials.election());
        boolean slowRestart = kind.nature().leader() == FaultNature.Leader.ENDS && trials.traits().steadiesLate();
        return Trials.OVERHEAD + measuring(trials) + phase + 8 * trials.longestRtt() + failover
                + (slowRestart ? 2 * timeout : 0) + trials.probing();
    }

    private static long measuring(Trials trials) {
        return trials.timeouts().adaptive() ? MEASURING_HEARTBEATS * trials.timeouts().heartbeat() : 0;
    }

    /** Whether the two most distant nodes cannot keep a leader, so that a kill trial waits until its time limit. */
    private static boolean losesQuorum(Trials trials) {
        return trials.isBuiltInRaft() && !trials.traits().timersRunOn() && trials.clients() == Clients.WORKING
                && trials.world().votingNodes().size() == 3 && trials.longestRtt() > trials.timeouts().min();
    }

    @Override
    public TrialResult run(Cluster cluster, Streams random) {
        TrialSteps course = TrialSteps.start(cluster, trials, trials.watch(kind, index));
        try {
            if (course.warmForFaults(load())) {
                if (trials.clients() == Clients.RESTING) {
                    course.readiness().stopClients();
                }
                loseTheLeader(cluster, random, course);
            }
            return course.finish();
        } finally {
            course.readiness().stopClients();
        }
    }

    private Workload load() {
        Workload load = trials.workload().withKeyPrefix(name + "-");
        return kind == TrialKind.KILL ? load : trials.withLocalReads(load);
    }

    private void loseTheLeader(Cluster cluster, Streams random, TrialSteps course) {
        if (!course.readiness().allVote()) {
            return;
        }
        if (measuring(trials) > 0) {
            cluster.advanceTo(cluster.now() + measuring(trials));
        }
        if (trials.clients() != Clients.WORKING) {
            // until the last entry's acknowledgements are in, and a whole heartbeat interval has gone by
            cluster.advanceTo(cluster.now() + 2 * trials.timeouts().heartbeat());
        }
        if (servesAtRandomPhase(cluster, random.named("phase").generator(), course) && course.readiness().allRun()) {
            breakAndMend(cluster, course);
        }
    }

    /** A nervous cluster may be between two leaders just then: another phase is drawn when it has the next. */
    private boolean servesAtRandomPhase(Cluster cluster, RandomGenerator phases, TrialSteps course) {
        long deadline = cluster.now() + trials.leaderWait();
        // The fault begins at a random point of whichever cycle decides how soon the followers notice it.
        long period = trials.traits().timersRunOn() ? trials.timeouts().max() : trials.timeouts().heartbeat();
        do {
            cluster.advanceTo(cluster.now() + phases.nextLong(period));
            if (course.readiness().serves()) {
                return true;
            }
        } while (cluster.now() < deadline && course.readiness().stillServes());
        return course.readiness().stillServes();
    }

    private void breakAndMend(Cluster cluster, TrialSteps course) {
        Optional<ActiveFault> active = course.inject(fault.apply(aim(cluster, kind, trials, index)));
        if (kind == TrialKind.BRIDGE) {
            // With PreVote and stickiness nothing is to happen here: watch for as long as an election would take.
            cluster.advanceTo(cluster.now() + Math.max(trials.settle(), 1_000_000_000L));
        } else if (active.isPresent()) {
            course.faults().attend(ManualStep.Purpose.RECOVERY);
            awaitService(cluster, course, active.get());
            active.get().end();
        }
        course.end();
        if (heal(cluster, course)) {
            course.faults().attend(ManualStep.Purpose.RETURN);
            proveLive(cluster, course);
        }
    }

    /** Starting a built-in node's JVM takes most of a kill trial and needs the CPUs, but is part of no figure. */
    private boolean heal(Cluster cluster, TrialSteps course) {
        if (kind != TrialKind.KILL || !trials.isBuiltInRaft() || trials.clients() != Clients.WORKING
                || cluster.backend().name().equals(Backend.SIMULATED)) {
            return course.healing().heal();
        }
        course.readiness().clients().throttle(true);
        boolean healed = course.healing().heal();
        course.readiness().clients().throttle(false);
        return healed;
    }

    private void proveLive(Cluster cluster, TrialSteps course) {
        if (trials.clients() == Clients.RESTING) {
            Load again = cluster.start(load());
            try {
                course.healing().live(Optional.of(again));
            } finally {
                again.stop();
            }
        } else {
            course.healing().live();
            if (trials.clients() == Clients.WORKING && kind == TrialKind.REGION_LOSS) {
                course.healing().everybodyServed();
            }
        }
    }

    private void awaitService(Cluster cluster, TrialSteps course, ActiveFault active) {
        long begun = cluster.now();
        long deadline = begun + trials.faultLimit();
        if (!active.servesAgain(deadline)) {
            return;
        }
        if (trials.clients() == Clients.WORKING) {
            Load load = course.readiness().clients();
            long since = trials.traits().mayAnswerCutOff() ? cluster.now() : begun;
            // clients that are cut off together with the leader cannot be waited for
            cluster.await(deadline, view -> kind.nature().onLinks()
                    ? load.acknowledgedSince(since)
                    : load.everyClientAcknowledgedSince(begun));
            if (kind.nature().onLinks() && trials.traits().mayAnswerCutOff()) {
                active.othersServed();
            }
        }
        active.settle();
        if (kind == TrialKind.REGION_LOSS && trials.clients() == Clients.WORKING && trials.isDecision()
                && !trials.settings().isIn(Mode.SIMULATED)) {
            cluster.advanceTo(cluster.now() + DEGRADED);
        }
        if (!active.probesResume(deadline)) {
            course.outcome().reason(Reason.own("probes still failed when the fault reached its time limit"));
        }
    }

    /** Some systems are partitioned together with the leader's whole region. */
    static Target aim(Cluster cluster, TrialKind kind, Trials trials, int index) {
        Target target = target(kind, trials, index);
        if (kind != TrialKind.CUT_OFF || !trials.traits().isCutByRegion()) {
            return target;
        }
        OptionalInt leader = cluster.view().recognisedLeader();
        return leader.isPresent() ? new Target.Region(cluster.world().nodes().get(leader.getAsInt())) : target;
    }
}
