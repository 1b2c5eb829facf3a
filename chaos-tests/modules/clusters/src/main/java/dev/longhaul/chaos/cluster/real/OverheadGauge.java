package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.LateLinks;
import dev.longhaul.regions.Overhead;
import java.util.Locale;

/**
 * Measures what the links of a link server add to a round trip themselves, before a world is put on them: echoes over both links of one pair
 * without a delay, with the shortest one in both directions, and with long ones that differ. Each reading is the least of several medians, for
 * whatever else the machine does can only add to them.
 *
 * <p>What is taken for overhead must not hide a link that is wrong: delays that are lost, doubled or in one direction alone are longer than
 * any overhead that can be taken off, and what is added must be much the same to short and to long ones.
 */
final class OverheadGauge {
    private static final long MILLI = 1_000_000;
    private static final long THERE = 2 * Overhead.MOST;
    private static final long BACK = 4 * Overhead.MOST;
    /** Rounds without a lower median that end a reading. */
    private static final int STEADY = 3;
    private static final int ROUNDS = 12;
    /** What a lower median must be lower by, ns. */
    private static final long LOWER = 50_000;
    /** Timers are never early; by so much readings differ all the same, ns. */
    private static final long EARLY = 250_000;
    /** Between what is added to short and to long delays: twice what a calibration lets a pair be off, ns. */
    private static final long APART = 2 * MILLI;
    private static final int ATTEMPTS = 3;

    /** Two nodes and the two links between them. */
    interface Bench {
        /** Sets the delays of the two links, ns; whole milliseconds. */
        void delay(long there, long back);

        /** Median round trip of some echoes over both links, ns; -1 when none came back. */
        long roundTrip();

        /** Lets what may have kept the machine busy go by. */
        void pause();
    }

    private OverheadGauge() {
    }

    /**
     * Measures it; the delays are none at the end.
     *
     * @throws LateLinks if the links do not do what they are told, or add more than can be taken off, in each of 3 attempts
     */
    static Overhead measure(Bench bench) {
        for (int attempt = 1;; attempt++) {
            try {
                return attempt(bench);
            } catch (LateLinks perhapsBusy) {
                if (attempt == ATTEMPTS) {
                    throw perhapsBusy;
                }
                bench.pause();
            }
        }
    }

    private static Overhead attempt(Bench bench) {
        long bare = added(bench, 0, 0, 0);
        long toShort = added(bench, MILLI, MILLI, bare);
        long toLong = added(bench, THERE, BACK, bare);
        bench.delay(0, 0);
        if (Math.abs(toLong - toShort) > APART) {
            throw new LateLinks(String.format(Locale.ROOT,
                    "proxy overhead should be nearly constant, but it is %.2f ms at an RTT of 2 ms and %.2f ms at an"
                            + " RTT of %d ms",
                    toShort / 1e6, toLong / 1e6, (THERE + BACK) / MILLI));
        }
        return new Overhead(bare, Math.max(bare, (toShort + toLong) / 2));
    }

    /** @param least what must be added, ns */
    private static long added(Bench bench, long there, long back, long least) {
        bench.delay(there, back);
        long roundTrip = roundTrip(bench);
        long added = roundTrip - there - back;
        if (added < least - EARLY) {
            throw new LateLinks(told(roundTrip, there, back) + ", so a delay is not being applied");
        }
        if (added > Overhead.MOST) {
            throw new LateLinks(told(roundTrip, there, back) + String.format(Locale.ROOT,
                    ", and Longhaul can compensate for at most %d ms of overhead", Overhead.MOST / MILLI));
        }
        return added;
    }

    private static String told(long roundTrip, long there, long back) {
        return String.format(Locale.ROOT, "the RTT is %.2f ms with one-way delays of %d and %d ms",
                roundTrip / 1e6, there / MILLI, back / MILLI);
    }

    private static long roundTrip(Bench bench) {
        long least = Long.MAX_VALUE;
        for (int round = 0, steady = 0; round < ROUNDS && steady < STEADY; round++) {
            long median = bench.roundTrip();
            steady = median >= 0 && least - median < LOWER ? steady + 1 : 0;
            least = median >= 0 ? Math.min(least, median) : least;
        }
        if (least == Long.MAX_VALUE) {
            throw new LateLinks("the latency probe got no reply through the proxy");
        }
        return least;
    }
}
