package dev.longhaul.chaos.experiment;

import dev.longhaul.results.measure.ExactTrials;
import dev.longhaul.results.measure.TrialResult;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Counts the trials of a cluster whose time to a leader the report will leave out, as far as can be told by now: the rule goes by their median. */
final class InexactTrials {
    /** Later ones are judged beside these, whose median hardly moves any more. */
    private static final int KEPT = 100;

    private final Map<TrialKind, List<TrialResult>> timed = new EnumMap<>(TrialKind.class);
    private final Map<TrialKind, Integer> told = new EnumMap<>(TrialKind.class);

    /** Takes the next trial; whether more of its kind are inexact now than this has said before. */
    boolean isOneMore(TrialResult result) {
        if (!result.trial().valid() || result.takeover().isEmpty()) {
            return false;
        }
        TrialKind kind = result.trial().kind();
        List<TrialResult> all = timed.computeIfAbsent(kind, first -> new ArrayList<>());
        all.add(result);
        boolean more = all.size() - ExactTrials.ofLeader(all).size() > told.getOrDefault(kind, 0);
        if (all.size() > KEPT) {
            all.remove(KEPT);
        } else if (more) {
            told.merge(kind, 1, Integer::sum);
        }
        return more;
    }
}
