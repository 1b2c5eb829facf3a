package dev.longhaul.results.figure.tolerance;

import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Sample;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The trade between a configuration that fails over sooner and one that tolerates longer silences.
 *
 * @param from the shortest silence that causes elections only in the faster configuration, in nanoseconds
 * @param to the longest such silence
 * @param saved the downtime that the faster configuration saves in each leader failure
 * @param ratio how many such silences that saving pays for. It holds for any lengths, because it charges a whole
 *            election for each, and nothing for the slower configuration's wait.
 * @param interval the 95% confidence interval of the ratio
 */
public record BreakEven(long from, long to, double saved, double ratio, Interval interval) {
    /** Returns the trade, unless one configuration is better in both respects. */
    public static Optional<BreakEven> of(Tolerance faster, Sample fasterDowntime, Tolerance slower,
            Sample slowerDowntime) {
        if (fasterDowntime.isEmpty() || !slower.exceeds(faster) || faster.downtime(true).isEmpty()) {
            return Optional.empty();
        }
        Uncertain fast = Uncertain.mean(fasterDowntime);
        Uncertain slow = Uncertain.mean(slowerDowntime);
        Uncertain election = Uncertain.mean(faster.downtime(true));
        long from = faster.threshold();
        // Probes can miss a brief election, but writes have waited at least until it began.
        IntToDoubleFunction ratio = at -> Math.max(0, slow.get(at) - fast.get(at)) / Math.max(from, election.get(at));
        return Optional.of(new BreakEven(from, slower.threshold(), slow.get(Uncertain.BEST) - fast.get(Uncertain.BEST),
                ratio.applyAsDouble(Uncertain.BEST),
                Uncertain.interval(IntStream.range(0, Uncertain.VARIANTS).mapToDouble(ratio))))
                .filter(even -> even.saved > 0);
    }
}
