package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Statistics;
import dev.longhaul.results.verdict.Finding.Outcome;

/**
 * When a few trials are evidence. What speaks against a setting has to be more than chance, at 95 %, and more than one accident: a single one may be a
 * pause of the machine that nothing tells of. What speaks for it has to be as much.
 */
final class Evidence {
    /** Fewer trials or elections are an accident. */
    static final int LEAST = 2;
    /** A setting that can be used fails in no more of its trials than this, whatever happens beside it. */
    private static final double ACCIDENTS = 0.1;
    /** One that cannot be used fails in more than these. */
    private static final double UNFIT = 0.5;

    private Evidence() {
    }

    /**
     * Of trials that did or did not do what every setting has to: missed where more than half failed, and more than the accidents of a usable
     * setting explain (2 of 2, 2 of 3, 3 of 5); met where so many succeeded that it is not one that fails in half of them (5 of 5, 7 of 8).
     *
     * @param virtual time, in which no machine can pause: then one that waited in vain through many attempts is no accident
     */
    static Outcome ofTrials(long succeeded, long n, boolean virtual) {
        long failed = n - succeeded;
        if (failed > UNFIT * n) {
            return virtual || failed >= LEAST && Statistics.moreThan(ACCIDENTS, failed, n)
                    ? Outcome.MISSED
                    : Outcome.NOT_MEASURED;
        }
        return Statistics.moreThan(UNFIT, succeeded, n) ? Outcome.MET : Outcome.NOT_MEASURED;
    }

    /**
     * Of the time without a leader: missed where its share is above the limit by more than chance. Each time in which a leader could have been
     * replaced, and was not, is one event of a Poisson count: a short watch with one outage says nothing, a long outage does.
     *
     * @param watched ns
     * @param leaderless of that, ns
     * @param replacement {@link Stalls#replacement}, ns
     */
    static Interval leaderlessShare(double watched, double leaderless, double replacement) {
        Interval outages = Statistics.poisson((long) (leaderless / replacement));
        double each = replacement / watched;
        return new Interval(Math.min(1, each * outages.low()), Math.min(1, each * outages.high()));
    }
}
