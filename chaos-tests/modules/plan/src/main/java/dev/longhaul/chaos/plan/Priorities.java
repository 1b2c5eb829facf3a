package dev.longhaul.chaos.plan;

import dev.longhaul.chaos.input.Mode;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.trial.FaultPlan;
import dev.longhaul.chaos.trial.RecoveryTrial;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.chaos.trial.WithdrawalTrial;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.TrialKind;

/**
 * Divides a configuration's trials into rounds. All configurations get their trials of one round before those of the
 * next, so that a run is a fair comparison whenever it stops. A lower priority runs earlier.
 */
public final class Priorities {
    /** One loss of the leader's site. */
    public static final int FIRST_RESULT = 0;
    /** What a verdict needs. */
    public static final int VERDICT = 1;
    /** Write latency with the other leaders. Each such trial stops all other clusters, which would delay a verdict. */
    private static final int LATENCY = 2;
    /** The first trial of each other kind. Repeats follow. */
    public static final int DETAIL = 3;
    /** A round of repeats has this many trials of each kind, which is one for each of three sites. */
    private static final int TURN = 3;

    private final CellPlan plan;
    private final Trials trials;

    Priorities(CellPlan plan, World topology) {
        this.plan = plan;
        this.trials = plan.in(topology);
    }

    /** Rounds can cost further clusters, so a quick run without a deadline has only one. */
    private boolean hasRounds() {
        boolean candidate = trials.isDecision() && !plan.cell().yardstick();
        return (candidate || trials.hasBudget()) && !plan.rounds().endless()
                && !trials.settings().isIn(Mode.SIMULATED);
    }

    /** Returns the priority of the trial with this ordinal. */
    int of(TrialType type, int ordinal) {
        if (!hasRounds()) {
            return VERDICT;
        }
        return switch (type.stage()) {
            case START, ROLE_FAULT, BURST -> VERDICT;
            case WRITE_LATENCY -> ordinal == 0 || plan.cell().yardstick() ? VERDICT : LATENCY;
            case FAILOVER -> ofFailover(type.kind(), ordinal);
            case STEADY_STATE -> thenRepeats(VERDICT, 1, ordinal);
            case SCHEDULE -> thenRepeats(VERDICT, plan.rounds().choices().size(), ordinal);
            case OPERATION -> type.kind() == TrialKind.WITHDRAWAL
                    ? thenRepeats(VERDICT, WithdrawalTrial.VARIANTS, ordinal)
                    : thenRepeats(DETAIL, 1, ordinal);
            case RECOVERY -> thenRepeats(DETAIL, RecoveryTrial.lengths(plan.settings()).size(), ordinal);
            case ASYMMETRIC, TOLERANCE, DISTANCE -> DETAIL;
        };
    }

    /** Returns whether a product's trial runs wherever the leader is, as its first site loss and write latency do. */
    boolean takesAnyLeader(TrialType type, int ordinal) {
        return hasRounds() && !plan.cell().yardstick() && ordinal == 0
                && (type.kind() == TrialKind.REGION_LOSS || type.kind() == TrialKind.WRITES);
    }

    private int ofFailover(TrialKind kind, int ordinal) {
        if (plan.cell().yardstick()) {
            return thenRepeats(VERDICT, TURN, ordinal);
        }
        if (kind == TrialKind.REGION_LOSS && ordinal == 0) {
            return FIRST_RESULT;
        }
        return thenRepeats(VERDICT, new FaultPlan(trials).requiredFailovers(kind), ordinal);
    }

    private static int thenRepeats(int priority, int firstTrials, int ordinal) {
        return ordinal < firstTrials ? priority : DETAIL + 1 + ordinal / Math.max(TURN, firstTrials);
    }
}
