package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.MissText;
import dev.longhaul.results.verdict.FaultResult;
import dev.longhaul.results.verdict.FaultResults;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One fault that a candidate missed in the baseline, and how it did in this run.
 *
 * @param after empty if no trial of this run repeated the fault
 */
public record BeforeAfter(Subject subject, EarlierCandidate earlier, FaultResult before, Optional<FaultResult> after) {
    /** What the retest shows. */
    public enum Status {
        FIXED,
        STILL_MISSED,
        NOT_RETESTED,
        OTHER_NETWORK,
        /** The trials meet this run's RTO, but not the baseline's. */
        RELAXED,
        TOO_FEW_TRIALS
    }

    /** Returns the missed faults of the baseline's candidates that this run has too. */
    public static List<BeforeAfter> of(Facts facts, Optional<FindingList.Baseline> baseline) {
        List<EarlierCandidate> candidates = baseline.map(FindingList.Baseline::candidates).orElse(List.of());
        List<BeforeAfter> all = new ArrayList<>();
        for (Subject subject : candidates.isEmpty() ? List.<Subject>of() : Subject.of(facts)) {
            FaultResults now = new FaultResults(facts.analysis.run(), subject.assessment());
            for (EarlierCandidate earlier : candidates) {
                if (!earlier.is(subject)) {
                    continue;
                }
                for (FaultResult before : earlier.missed()) {
                    Optional<FaultResult> after = now.repeating(before.fault());
                    // With -Dadd, an unchanged candidate has only the baseline's own trials.
                    boolean sameTrials = after.equals(Optional.of(before));
                    all.add(new BeforeAfter(subject, earlier, before, sameTrials ? Optional.empty() : after));
                }
            }
        }
        return all;
    }

    /** Returns the table for the pages and the console; empty unless the baseline missed a fault. */
    public static Optional<Grid> grid(Facts facts, RecordInputs inputs) {
        List<BeforeAfter> all = of(facts, inputs.baseline());
        Grid grid = Grid.plain("Candidate", "Fault", "Before", "After", "Result");
        for (BeforeAfter one : all) {
            grid.row(Stream.of(one.subject.name(), Words.sentence(MissText.fault(one.before.fault())),
                    MissText.result(one.before), one.after.map(MissText::result).orElse("–"), one.result())
                    .map(Value::of).toList());
        }
        return all.isEmpty() ? Optional.empty() : Optional.of(grid);
    }

    public Status status() {
        if (after.isEmpty()) {
            return Status.NOT_RETESTED;
        }
        if (after.get().missed() > 0) {
            return Status.STILL_MISSED;
        }
        if (!earlier.hadNetworkOf(subject)) {
            return Status.OTHER_NETWORK;
        }
        if (after.get().downtime() > earlier.rto() && subject.assessment().goals().service() > earlier.rto()) {
            return Status.RELAXED;
        }
        return after.get().met() < before.retestsNeeded() ? Status.TOO_FEW_TRIALS : Status.FIXED;
    }

    /** Returns the status in a few words. */
    public String result() {
        int met = after.map(FaultResult::met).orElse(0);
        return switch (status()) {
            case FIXED -> "Fixed (" + met + " trials)";
            case STILL_MISSED -> "Still missed";
            case NOT_RETESTED -> "Not retested";
            case OTHER_NETWORK -> "Not comparable: another network";
            case RELAXED -> "Misses the earlier RTO of " + Numbers.duration(earlier.rto());
            case TOO_FEW_TRIALS -> "Met in " + met + " of the " + before.retestsNeeded() + " trials needed";
        };
    }
}
