package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.Withdrawals;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.TrialType.Configuration;
import dev.longhaul.chaos.trial.TrialType.Need;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.results.figure.Withdrawn.Meanwhile;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces a secret and revokes a token at the leader while each region uses them at its own node: in quiet, until nobody honours them any more, or
 * with a follower's region cut off, which may go on for as long as that lasts; or with the leader's region lost right after that, when what has been
 * shipped elsewhere may bring it back.
 *
 * @param length nanoseconds from the withdrawal, or from the next leader on, at most; with a region cut off just that
 */
public record WithdrawalTrial(Trials trials, String name, Meanwhile meanwhile, long length) implements Trial {
    /** For so long everybody uses a thing before it is withdrawn: it has to be known everywhere. */
    private static final long USED = 1_500_000_000L;
    /** Where a copy takes over, it has to have been shipped there: products do that every few seconds, or as often as a descriptor says. */
    private static final long SHIPPED = 15_000_000_000L;
    private static final long LOOK = 100_000_000L;
    /** The mean length of a trial without a fault, which ends when every node refuses, and one with a partition. */
    private static final long USUAL_LENGTH = 20 * Trials.SECOND;
    /** A trial lasts this much longer than the objective, so that a miss can be seen. */
    private static final long MARGIN = 2 * Trials.SECOND;

    /** Without a fault, with a partition and with a region loss. */
    public static final int VARIANTS = 3;

    static final TrialType TYPE = new TrialType(TrialKind.WITHDRAWAL, Stage.OPERATION,
            Set.of(Need.CLIENTS, Need.LEADER), WithdrawalTrial::count,
            trials -> Trials.OVERHEAD + USUAL_LENGTH, request -> new WithdrawalTrial(request.trials(),
                    request.name(), variant(request.trials(), request.index()), request.revocation() + MARGIN));

    /** Only the first trial has no fault, because the connected regions of a partition show the same. */
    public static Meanwhile variant(Trials trials, int index) {
        if (index == 0) {
            return Meanwhile.NOTHING;
        }
        return index % 2 == 0 && trials.traits().isCutByRegion()
                && trials.world().nodes().stream().distinct().count() > 1
                        ? Meanwhile.REGION_LOST
                        : Meanwhile.CUT_OFF;
    }

    /** One trial has no fault and one has a partition. A third loses a region, if a replica elsewhere takes over. */
    private static int count(Configuration configuration) {
        RunConfig config = configuration.config();
        if (config.installation().isPresent() && !config.faults().contains(TrialKind.CUT_OFF)) {
            return 1;
        }
        return configuration.system().traits().isCutByRegion() && Need.SEVERAL_REGIONS.isMet(configuration)
                && LeaderFault.failovers(configuration) > 0 ? VARIANTS : VARIANTS - 1;
    }

    @Override
    public TrialResult run(Cluster cluster, Streams random) {
        TrialSteps course = TrialSteps.start(cluster, trials);
        Optional<Withdrawals> things = course.readiness().warm() ? cluster.withdrawals(name) : Optional.empty();
        if (things.isPresent()) {
            try (Withdrawals used = things.get()) {
                withdraw(cluster, course, used);
            }
            if (course.healing().heal()) {
                course.faults().attend(ManualStep.Purpose.RETURN);
                course.healing().live();
            }
        } else {
            course.outcome().invalid(TrialCause.OPERATION_FAILED,
                    Reason.own("the system has no token or secret to revoke"));
        }
        return course.finish();
    }

    private void withdraw(Cluster cluster, TrialSteps course, Withdrawals things) {
        int leader = cluster.view().leader();
        if (!things.grant(leader, cluster.now() + trials.leaderWait())) {
            course.outcome().invalid(TrialCause.OPERATION_FAILED,
                    Reason.own("the leader did not create the token or secret to revoke"));
            return;
        }
        cluster.advanceTo(cluster.now() + (meanwhile == Meanwhile.REGION_LOST ? SHIPPED : USED));
        if (meanwhile != Meanwhile.CUT_OFF) {
            course.begin();
        } else if (course.inject(new Fault.CutOff(Target.FOLLOWER)).isEmpty()) {
            return;
        }
        if (!things.withdraw(leader, cluster.now() + trials.leaderWait())) {
            course.outcome().invalid(TrialCause.OPERATION_FAILED,
                    Reason.own("the leader did not acknowledge the revocation"));
        } else if (meanwhile == Meanwhile.REGION_LOST && !recovered(cluster, course)) {
            return;
        }
        long end = cluster.now() + length;
        while (cluster.now() < end && (meanwhile == Meanwhile.CUT_OFF || !things.over())) {
            cluster.advanceTo(Math.min(end, cluster.now() + LOOK));
        }
        course.end();
    }

    /** Loses the leader's region; whether somebody leads elsewhere in time. */
    private boolean recovered(Cluster cluster, TrialSteps course) {
        Optional<ActiveFault> loss = course.inject(new Fault.RegionLoss(Target.LEADER));
        if (loss.isEmpty()) {
            return false;
        }
        course.faults().attend(ManualStep.Purpose.RECOVERY);
        boolean led = loss.get().servesAgain(cluster.now() + trials.leaderWait());
        if (led) {
            // whoever leads since just now has yet to answer
            cluster.advanceTo(cluster.now() + USED);
        } else {
            course.end();
        }
        return led;
    }
}
