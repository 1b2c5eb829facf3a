package dev.longhaul.chaos.tool.diagnosis;

import java.util.List;

/** The periods without a leader in their order, and the state of the cluster when the logs end. */
public record History(List<Period> periods, Leader leaderAtEnd) {
    /** Whether the cluster has a leader. */
    public enum Leader {
        PRESENT,
        ABSENT,
        UNKNOWN
    }

    /** @param led whether some node still leads or follows, if the last period has ended */
    static History of(List<Period> periods, boolean led) {
        if (periods.isEmpty() || periods.getLast().is(Period.Outcome.ELECTED)) {
            return new History(periods, led ? Leader.PRESENT : Leader.UNKNOWN);
        }
        return new History(periods, periods.getLast().is(Period.Outcome.ONGOING) ? Leader.ABSENT : Leader.UNKNOWN);
    }
}
