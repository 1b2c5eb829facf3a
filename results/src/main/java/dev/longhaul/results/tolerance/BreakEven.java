package dev.longhaul.results.tolerance;

import dev.longhaul.results.measure.Sample;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/**
 * The trade between a configuration that fails over sooner and one that tolerates longer silences.
 *
 * @param from the shortest silence that causes elections only in the faster configuration, in nanoseconds
 * @param to the longest such silence
 * @param saved the downtime that the faster configuration saves in each leader failure
 * @param added the downtime that it adds to each such silence, if their lengths are spread evenly
 */
@API(status = API.Status.INTERNAL)
public record BreakEven(long from, long to, double saved, double added) {
    private static final int STEPS = 32;

    /** Returns the trade, unless one configuration is better in both respects. */
    public static Optional<BreakEven> of(Tolerance faster, Sample fasterDowntime, Tolerance slower,
            Sample slowerDowntime) {
        double saved = Cost.mean(slowerDowntime).value() - Cost.mean(fasterDowntime).value();
        if (fasterDowntime.isEmpty() || saved <= 0 || !slower.exceeds(faster) || faster.downtime(true).isEmpty()) {
            return Optional.empty();
        }
        long from = faster.threshold();
        long to = slower.threshold();
        DoubleUnaryOperator tolerated = slower.toleratedDowntime();
        double waited = IntStream.range(0, STEPS)
                .mapToDouble(step -> tolerated.applyAsDouble(from + (to - from) * (step + 0.5) / STEPS)).sum() / STEPS;
        return Optional.of(new BreakEven(from, to, saved, faster.downtime(true).mean() - waited));
    }

    /** Returns how many such silences may occur for each leader failure; infinite if they cost nothing more. */
    public double ratio() {
        return added > 0 ? saved / added : Double.POSITIVE_INFINITY;
    }
}
