package dev.longhaul.results.figure;

import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.safety.answer.Violation;
import java.util.List;

/** Measures {@link Figures#STALE_READ_AGE}. */
final class StaleReadAge {
    private StaleReadAge() {
    }

    /** Only the probes that update keys, and the workload of a system with local reads, can show a stale read. */
    static FigureValue of(FigureSet set) {
        List<Violation> stale = set.analysis().map(run -> OwnState.staleReads(run, set.result().cell()))
                .orElse(List.of());
        long trials = set.disruptions().probed().filter(Downtime::updates).count();
        return stale.isEmpty() && trials == 0
                ? FigureValue.NONE
                : FigureValue.of(Sample.of(stale.stream().mapToLong(Violation::age).max().stream()),
                        Math.max(trials, stale.stream().map(Violation::trial).distinct().count()));
    }
}
