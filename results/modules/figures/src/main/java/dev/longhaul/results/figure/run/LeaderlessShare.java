package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Statistics;
import java.util.List;

/**
 * The share of quiet operation without a leader.
 *
 * <p>Outages come at random and each costs its length: the share is a sum of Poisson counts weighted by lengths. Its interval is that of Fay
 * &amp; Feuer 1997 (the gamma interval of directly standardised rates), whose upper end takes one more outage, not seen, as long as any can be.
 * As long as any can be is taken to be the longest seen: in quiet operation, or after a fault that took the leader away, which costs its
 * detection as well. Without any outage the upper end is therefore 3.69 outages of that length in the time watched. Where one outage took more
 * than a twentieth of that time it was no moment of it, and its length may be that of the watch: there is no interval then.
 *
 * @param share 0 to 1
 * @param interval two-sided 95 %; {@link Interval#UNKNOWN} where no outage was seen and nothing bounds the length of one, or one was too long
 * @param outages seen in quiet operation
 */
public record LeaderlessShare(double share, Interval interval, long outages) {
    /** The longest of so many is with 95 % confidence longer than 95 % of all. */
    static final int ENOUGH = 59;
    /** Most that one outage may take of the time watched. */
    private static final double MOMENT = 0.05;
    private static final double SECOND = 1e9;

    /**
     * @param nanos time watched, above 0
     * @param leaderless of that, ns
     * @param losses times to the next leader, a sample for each kind of fault; where one is censored, or there are fewer than 59 in all, they
     *            bound nothing
     */
    static LeaderlessShare of(long nanos, long leaderless, Outages outages, List<Sample> losses) {
        double watched = nanos / SECOND;
        double share = (double) leaderless / nanos;
        double longest = Math.max(outages.longest(), longest(losses)) / SECOND / watched;
        return new LeaderlessShare(share, longest == 0 || outages.longest() > MOMENT * nanos
                ? Interval.UNKNOWN
                : Statistics.weightedPoisson(share, outages.squares() / watched / watched, longest, 1),
                outages.count());
    }

    private static long longest(List<Sample> losses) {
        boolean known = losses.stream().allMatch(sample -> sample.censoredCount() == 0)
                && losses.stream().mapToInt(Sample::n).sum() >= ENOUGH;
        return known ? losses.stream().flatMap(sample -> sample.max().stream()).max(Long::compare).orElse(0L) : 0;
    }
}
