package dev.longhaul.chaos.plan;

import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.TrialKind;

/**
 * One planned trial, or the check of the load. Times are expected nanoseconds.
 *
 * @param index see {@link TrialType.Request}
 * @param region where the leader must be; empty if it may be anywhere
 * @param move how long it takes to put the leader in place first; 0 if no move is made
 * @param attempt how many trials this one replaces, because they were discarded or imprecise
 * @param alone whether the other clusters must be idle
 */
public record Step(Stage stage, TrialKind kind, int index, String region, long move, long length, Rank rank,
        int attempt, boolean alone) {

    /** A first attempt that needs no particular leader. Measurements of latency and load run alone. */
    public static Step of(TrialType type, int index, long length, Rank rank) {
        boolean alone = type.stage() == Stage.WRITE_LATENCY || type.stage() == Stage.BURST
                || type.kind().measuresApplication();
        return new Step(type.stage(), type.kind(), index, "", 0, length, rank, 0, alone);
    }

    public boolean is(Stage other) {
        return stage == other;
    }

    /** Returns whether it is among the trials that the plan counts. */
    public boolean isCounted() {
        return !is(Stage.LOAD_CHECK) && !is(Stage.DISTANCE);
    }

    public boolean isFault() {
        return is(Stage.FAILOVER) || is(Stage.ROLE_FAULT) || is(Stage.ASYMMETRIC);
    }

    /** Returns whether it repeats a fault that the baseline missed. */
    public boolean isRetest() {
        return isFault() && rank.tier() == Rank.Tier.RETEST;
    }

    public boolean restartsNode() {
        return kind.nature().leader() == FaultNature.Leader.ENDS;
    }

    public Step withIndex(int other) {
        return new Step(stage, kind, other, region, move, length, rank, attempt, alone);
    }

    public Step withLeader(String otherRegion, long otherMove) {
        return new Step(stage, kind, index, otherRegion, otherMove, length, rank, attempt, alone);
    }

    public Step withRank(Rank other) {
        return new Step(stage, kind, index, region, move, length, other, attempt, alone);
    }

    public Step repeated(boolean needsIdleHost) {
        return new Step(stage, kind, index, region, move, length, rank, attempt + 1, alone || needsIdleHost);
    }
}
