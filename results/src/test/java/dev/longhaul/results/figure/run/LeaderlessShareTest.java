package dev.longhaul.results.figure.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Sample;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LeaderlessShareTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long WATCHED = 1_000_000 * SECOND;

    private static Sample losses(int n, long longest) {
        return Sample.of(LongStream.rangeClosed(1, n).map(i -> longest * i / n));
    }

    private static LeaderlessShare share(Outages outages, long leaderless, Sample... losses) {
        return LeaderlessShare.of(WATCHED, leaderless, outages, List.of(losses));
    }

    private static LeaderlessShare none(Sample... losses) {
        return share(Outages.NONE, 0, losses);
    }

    @Test
    void withoutAnOutageTheBoundIsThatOfTheNumberTimesTheLongestTimeToALeader() {
        LeaderlessShare none = none(losses(40, SECOND), losses(60, 2 * SECOND));
        assertEquals(0, none.share());
        assertEquals(0, none.interval().low());
        assertEquals(3.6889 * 2 / 1e6, none.interval().high(), 1e-9);
    }

    @Test
    void withoutAnOutageNothingIsClaimedWhereNothingBoundsTheLengthOfOne() {
        assertEquals(Interval.UNKNOWN, none().interval());
        assertEquals(Interval.UNKNOWN, none(losses(58, SECOND)).interval());
        Sample censored = Sample.of(losses(100, SECOND).observed(), LongStream.of(10 * SECOND));
        assertEquals(Interval.UNKNOWN, none(losses(100, SECOND), censored).interval());
    }

    @Test
    void outagesOfOneLengthHaveTheExactIntervalOfTheirNumber() {
        Outages ten = Outages.NONE;
        for (int i = 0; i < 10; i++) {
            ten = ten.with(SECOND);
        }
        LeaderlessShare share = share(ten, 10 * SECOND);
        assertEquals(10, share.outages());
        assertEquals(10e-6, share.share(), 1e-12);
        assertEquals(4.7954e-6, share.interval().low(), 1e-10);
        assertEquals(18.3904e-6, share.interval().high(), 1e-10);
        assertTrue(share(ten, 10 * SECOND, losses(100, 5 * SECOND)).interval().high() > share.interval().high(),
                "an outage not seen may be as long as a failover");
    }

    @Test
    void anOutageThatTakesMoreThanATwentiethOfTheTimeTellsNoNumber() {
        LeaderlessShare never = share(Outages.NONE.with(WATCHED), WATCHED);
        assertEquals(1, never.share());
        assertEquals(Interval.UNKNOWN, never.interval());
        long twentieth = WATCHED / 20;
        assertTrue(share(Outages.NONE.with(twentieth), twentieth).interval().bounded());
        assertEquals(Interval.UNKNOWN, share(Outages.NONE.with(twentieth + 1), twentieth + 1).interval());
    }

    @Test
    void noShareIsAboveOne() {
        Outages many = Outages.NONE;
        for (int i = 0; i < 30; i++) {
            many = many.with(WATCHED / 31);
        }
        assertEquals(1, share(many, 30 * (WATCHED / 31)).interval().high());
    }

    /** Outages of 0.1 s to 3 s, the longest length known: at least 95 % of the intervals hold the true share. */
    @Test
    void theIntervalHoldsTheTruthAsOftenAsItSays() {
        SplittableRandom random = new SplittableRandom(7);
        for (double mean : new double[]{0.3, 1, 3, 10, 50}) {
            int held = 0;
            int rounds = 2000;
            for (int round = 0; round < rounds; round++) {
                Outages outages = Outages.NONE;
                long leaderless = 0;
                for (double t = next(random); t < mean; t += next(random)) {
                    long length = random.nextLong(SECOND / 10, 3 * SECOND);
                    outages = outages.with(length);
                    leaderless += length;
                }
                Interval interval = share(outages, leaderless, losses(59, 3 * SECOND)).interval();
                held += interval.contains(mean * 1.55e-6) ? 1 : 0;
            }
            assertTrue(held >= 0.945 * rounds, "mean of " + mean + " outages: " + held + " of " + rounds);
        }
    }

    private static double next(SplittableRandom random) {
        return -Math.log(1 - random.nextDouble());
    }
}
