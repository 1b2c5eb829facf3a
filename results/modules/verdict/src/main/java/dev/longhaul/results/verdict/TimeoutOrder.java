package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.run.Pauses;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Chooses among timeouts of the built-in node, in the order that "Recommendation" in methodology.md lists. */
public final class TimeoutOrder {
    private static final Comparator<Evaluation> BEST_FIRST = Comparator
            .comparing((Evaluation one) -> one.verdict() == Status.MISSES_OBJECTIVE)
            .thenComparingLong(one -> -Math.min(Pauses.USUAL, one.configuration().toleratedPause()))
            .thenComparing(Evaluation::verdict)
            .thenComparing(one -> !one.thorough() || one.deciding().isPresent())
            .thenComparingLong(one -> one.results().stream().filter(CriterionResult::missed).count())
            .thenComparingLong(TimeoutOrder::timeToLeader);

    private TimeoutOrder() {
    }

    /** Returns the best of the settings that work. One without Raft's protections is only a control. */
    public static Optional<Evaluation> best(List<Evaluation> settings) {
        return settings.stream().filter(one -> one.works() && !one.cell().protection().equals("none")).min(BEST_FIRST);
    }

    private static long timeToLeader(Evaluation setting) {
        return setting.configuration().timeToLeader().median().filter(median -> !median.beyond())
                .map(median -> median.value()).orElse(Long.MAX_VALUE);
    }
}
