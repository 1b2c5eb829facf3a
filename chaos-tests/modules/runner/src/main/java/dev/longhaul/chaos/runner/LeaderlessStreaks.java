package dev.longhaul.chaos.runner;

import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Counts a configuration's consecutive trials that ended without a leader, across its clusters. Thread-safe. */
final class LeaderlessStreaks {
    private final Map<Group, Integer> byGroup = new HashMap<>();
    private final Set<TrialKind> kinds = EnumSet.noneOf(TrialKind.class);
    private int overall;

    private record Group(TrialKind kind, String region) {}

    /**
     * The lengths of the streaks that a trial has continued; 0 if it had a leader.
     *
     * @param kinds how many kinds of trial the overall streak has
     * @param alike the streak among the trials of the same kind and leader region
     */
    record Streak(int overall, int kinds, int alike) {}

    static boolean isLeaderless(Outcome outcome) {
        return outcome == Outcome.CENSORED || outcome == Outcome.FAILED_TO_START;
    }

    /** @param region the leader's region, if the plan chose it. A failed failover there says nothing about others. */
    synchronized Streak add(TrialKind kind, String region, Outcome outcome) {
        boolean leaderless = isLeaderless(outcome);
        if (leaderless && (region.isEmpty() || outcome == Outcome.FAILED_TO_START)) {
            overall++;
            kinds.add(kind);
        } else {
            overall = 0;
            kinds.clear();
        }
        return new Streak(overall, kinds.size(),
                byGroup.merge(new Group(kind, region), leaderless ? 1 : 0, (count, one) -> one * (count + 1)));
    }
}
