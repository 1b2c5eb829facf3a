package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Journal;
import dev.longhaul.chaos.cluster.Step;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.results.record.Reason;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Takes steps one after the other, and records what each was, who did it and how long it took. */
public final class Steps {
    private final String cluster;
    private final LongSupplier now;
    private final Journal journal;

    public Steps(String cluster, LongSupplier now, Journal journal) {
        this.cluster = cluster;
        this.now = now;
        this.journal = journal;
    }

    /** Takes them until one is not done; what that was and why, or empty if all were. */
    public Optional<Reason> take(List<Step> steps, Purpose purpose) {
        for (Step step : steps) {
            long begun = now.getAsLong();
            Optional<String> undone = ClusterFailure.whileDoing("performing the manual step '" + step.text() + "'",
                    step::take);
            journal.publish(new ManualStep(begun, cluster, journal.trial(), step.text(), purpose, step.by(),
                    now.getAsLong(), undone.isEmpty()));
            if (undone.isPresent()) {
                return undone.map(Reason.own("the manual step '" + step.text() + "' failed: ")::quoting);
            }
        }
        return Optional.empty();
    }
}
