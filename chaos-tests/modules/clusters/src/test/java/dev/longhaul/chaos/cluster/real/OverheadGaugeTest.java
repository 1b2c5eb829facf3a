package dev.longhaul.chaos.cluster.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.regions.Overhead;
import java.util.function.LongBinaryOperator;
import org.junit.jupiter.api.Test;

class OverheadGaugeTest {
    private static final long MILLI = 1_000_000;
    private static final long BARE = 650_000;
    private static final long TIMER = 100_000;

    /** Links that do what they are told in a way of their own; every other echo finds the machine busy. */
    private static final class Links implements OverheadGauge.Bench {
        private final LongBinaryOperator roundTrip;
        private final long busy;
        private long there = -1;
        private long back = -1;
        private int asked;

        /** @param roundTrip from the delays of both directions */
        Links(LongBinaryOperator roundTrip, long busy) {
            this.roundTrip = roundTrip;
            this.busy = busy;
        }

        @Override
        public void delay(long newThere, long newBack) {
            there = newThere;
            back = newBack;
        }

        @Override
        public long roundTrip() {
            return roundTrip.applyAsLong(there, back) + asked++ % 2 * busy;
        }

        @Override
        public void pause() {
            asked = 0;
        }
    }

    private static long timers(long there, long back) {
        return (there > 0 ? TIMER : 0) + (back > 0 ? TIMER : 0);
    }

    private static void assertRefused(String why, LongBinaryOperator roundTrip) {
        String said = assertThrows(ClusterFailure.class, () -> OverheadGauge.measure(new Links(roundTrip, 0)))
                .getMessage();
        assertTrue(said.contains(why), said);
    }

    @Test
    void itIsWhatARoundTripTakesBeyondWhatIsSet() {
        Links links = new Links((there, back) -> BARE + there + back + timers(there, back), 0);
        assertEquals(new Overhead(BARE, BARE + 2 * TIMER), OverheadGauge.measure(links));
        assertEquals(0, links.there + links.back, "no delay is left");
    }

    @Test
    void aBusyMachineIsNotTakenForIt() {
        assertEquals(new Overhead(BARE, BARE + 2 * TIMER), OverheadGauge.measure(
                new Links((there, back) -> BARE + there + back + timers(there, back), 7 * MILLI)));
    }

    @Test
    void aDelayThatIsLostIsFoundInEitherDirection() {
        for (long bare : new long[]{BARE, 5 * MILLI, Overhead.MOST}) {
            assertRefused("not being applied", (there, back) -> bare + back);
            assertRefused("not being applied", (there, back) -> bare + there);
            assertRefused("not being applied", (there, back) -> bare);
        }
    }

    @Test
    void aLongDelayThatIsLostIsFoundThoughTheShortOneIsThere() {
        assertRefused("not being applied", (there, back) -> BARE + Math.min(there, MILLI) + back);
        assertRefused("not being applied", (there, back) -> BARE + there + Math.min(back, MILLI));
    }

    @Test
    void aDelayThatIsDoubledIsFoundInEitherDirection() {
        for (long bare : new long[]{0, BARE, 5 * MILLI}) {
            assertRefused("can compensate for at most", (there, back) -> bare + 2 * there + back);
            assertRefused("can compensate for at most", (there, back) -> bare + there + 2 * back);
        }
    }

    @Test
    void oneDelayDoubledDoesNotHideThatTheOtherIsLost() {
        assertRefused("not being applied", (there, back) -> BARE + 2 * there);
        assertRefused("can compensate for at most", (there, back) -> BARE + 2 * back);
    }

    @Test
    void whatIsAddedToLongDelaysAloneIsNoOverhead() {
        assertRefused("nearly constant", (there, back) -> BARE + (there + back) * 21 / 20);
    }

    @Test
    void moreThanCanBeTakenOffIsRefused() {
        assertRefused("can compensate for at most", (there, back) -> Overhead.MOST + 1 + there + back);
    }

    @Test
    void linksOverWhichNothingComesBackAreRefused() {
        assertRefused("no reply", (there, back) -> -1);
        assertRefused("no reply", (there, back) -> back > 0 ? -1 : BARE);
    }

    @Test
    void aMeasurementThatFailedIsTriedAgain() {
        OverheadGauge.Bench late = new OverheadGauge.Bench() {
            private long set;
            private long added = 2 * Overhead.MOST;

            @Override
            public void delay(long there, long back) {
                set = there + back;
            }

            @Override
            public long roundTrip() {
                return set + added;
            }

            @Override
            public void pause() {
                added = BARE;
            }
        };
        assertEquals(new Overhead(BARE, BARE), OverheadGauge.measure(late));
    }
}
