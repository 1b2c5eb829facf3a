package dev.longhaul.chaos.experiment;

import dev.longhaul.results.record.TrialKind;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/** Counts a configuration's consecutive trials that ended without a leader, across its clusters. Thread-safe. */
final class LeaderlessStreaks {
    private final Map<TrialKind, Integer> byKind = new EnumMap<>(TrialKind.class);
    private final Set<TrialKind> kinds = EnumSet.noneOf(TrialKind.class);
    private int overall;

    /**
     * The lengths of the streaks that a trial has continued; 0 if it had a leader.
     *
     * @param kinds how many kinds of trial the overall streak has
     */
    record Streak(int overall, int kinds, int ofKind) {}

    synchronized Streak add(TrialKind kind, boolean leaderless) {
        overall = leaderless ? overall + 1 : 0;
        byKind.put(kind, leaderless ? byKind.getOrDefault(kind, 0) + 1 : 0);
        if (leaderless) {
            kinds.add(kind);
        } else {
            kinds.clear();
        }
        return new Streak(overall, kinds.size(), byKind.get(kind));
    }
}
