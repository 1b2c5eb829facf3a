package dev.longhaul.chaos.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.experiment.Turns.Strain;
import dev.longhaul.results.record.Timeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class TurnsTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1000 * MILLI;
    private static final Timeouts SHORT = new Timeouts(50 * MILLI, 100 * MILLI, 25 * MILLI);
    private static final Timeouts LONG = new Timeouts(800 * MILLI, 1200 * MILLI, 400 * MILLI);

    private final List<String> told = new ArrayList<>();
    private long now;
    private long late;

    private Turns turns(int worlds, int most) {
        return new Turns(worlds, most, since -> new Lag(late, late), () -> now, told::add);
    }

    @Test
    void aLateMachineHasFewerWorldsAtWorkAtOnceAndIsToldSo() {
        Turns turns = turns(3, 3);
        late = 12 * MILLI;
        assertEquals(Strain.LESS_NEXT_TIME, turns.after(SHORT, 0));
        assertEquals(1.5, turns.stretch());
        assertEquals(List.of("Link latency is up to 12 ms above target. Now testing 2 topologies at a time."), told);
        turns.after(SHORT, 0);
        assertTrue(turns.scarce());
        assertEquals(3, turns.stretch());
        assertEquals(Strain.TOO_MUCH, turns.after(SHORT, 0), "one world is the least");
    }

    @Test
    void whatMattersToShortTimeoutsIsNothingToLongOnes() {
        late = 12 * MILLI;
        assertEquals(Strain.NONE, turns(3, 1).after(LONG, 0));
    }

    @Test
    void oneMoreIsTriedWhenTheMachineHasKeptUpForAWhile() {
        Turns turns = turns(3, 1);
        now = SECOND;
        turns.after(SHORT, 0);
        assertEquals(3, turns.stretch());
        now = 31 * SECOND;
        turns.after(SHORT, 0);
        assertEquals(1.5, turns.stretch());
    }

    @Test
    void punctualLinksNeverRaiseTheConcurrencyAboveItsLimit() {
        Turns turns = turns(3, 3).atMost(1);
        now = 31 * SECOND;
        turns.after(LONG, 0);
        assertEquals(3, turns.stretch());
        assertEquals(List.of(), told);
    }

    @Test
    void aWorldWaitsUntilAnotherHasHadItsTurn() throws InterruptedException {
        Turns turns = turns(2, 1);
        List<String> order = java.util.Collections.synchronizedList(new ArrayList<>());
        turns.take();
        turns.take(); // it is still this one's
        CountDownLatch asks = new CountDownLatch(1);
        Thread other = new Thread(() -> {
            asks.countDown();
            turns.take();
            order.add("other");
            turns.leave();
        });
        other.start();
        asks.await();
        order.add("this one");
        turns.pass();
        other.join();
        assertEquals(List.of("this one", "other"), order);
        assertFalse(turns.scarce(), "nobody is left to wait for");
    }
}
