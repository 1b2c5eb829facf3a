package dev.longhaul.results.figure;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.WriteLatency;
import java.util.Comparator;
import java.util.Optional;

/** The writes of one route that failed while latency was measured.  A median can hide them. */
public record FailedWrites(long count, long total) {
    private static final double NOTABLE = 0.05;

    /** Returns the worst route of a configuration, if a notable share of its writes failed. */
    public static Optional<FailedWrites> of(CellResult result) {
        return result.writes().stream().map(FailedWrites::of).filter(route -> route.share() >= NOTABLE)
                .max(Comparator.comparingDouble(FailedWrites::share));
    }

    private static FailedWrites of(WriteLatency route) {
        long failed = route.refused() + route.unknown();
        return new FailedWrites(failed, failed + route.moved() + route.latency().observedCount());
    }

    private double share() {
        return (double) count / Math.max(1, total);
    }

    /** Returns "up to 60% of writes failed". */
    public String note() {
        return "up to " + Math.round(100 * share()) + "% of writes failed";
    }
}
