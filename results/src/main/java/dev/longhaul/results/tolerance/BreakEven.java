package dev.longhaul.results.tolerance;

import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.record.ExposureRecord.Bin;
import java.util.Optional;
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
    /** Returns the trade, unless one configuration is better in both respects. */
    public static Optional<BreakEven> of(Tolerance faster, Sample fasterDowntime, Tolerance slower,
            Sample slowerDowntime) {
        double saved = Cost.mean(slowerDowntime).value() - Cost.mean(fasterDowntime).value();
        if (fasterDowntime.isEmpty() || saved <= 0 || !slower.exceeds(faster) || faster.downtime(true).isEmpty()) {
            return Optional.empty();
        }
        Bin between = new Bin(faster.threshold(), slower.threshold(), 1);
        double tolerated = new Cost(new Tolerance(slower.kind(),
                slower.injections().stream().filter(one -> !one.election()).toList(), false))
                .of(between, false, false, Cost.Bound.BEST).downtime();
        return Optional.of(new BreakEven(between.shortest(), between.longest(), saved,
                faster.downtime(true).mean() - tolerated));
    }

    /** Returns how many such silences may occur for each leader failure; infinite if they cost nothing more. */
    public double ratio() {
        return added > 0 ? saved / added : Double.POSITIVE_INFINITY;
    }
}
