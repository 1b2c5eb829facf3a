package dev.longhaul.links.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;

import org.junit.jupiter.api.Test;

class RehearsalTest {

    @Test
    void everyMessageComesThroughBothWays() throws Exception {
        assertEquals(2 * (Rehearsal.ROUNDS * Rehearsal.CONNECTIONS + Rehearsal.SLOW_ROUNDS), Rehearsal.play());
    }

    @Test
    void everyTimerRings() throws Exception {
        assertEquals(Rehearsal.WAKE_UPS, Rehearsal.wake());
    }

    @Test
    void itIsOverWhenAServerHasStartedAndIsNotRepeated() {
        EmbeddedToxiproxy.start(Settings.defaults()).close();
        Thread first = Rehearsal.begin();
        assertFalse(first.isAlive());
        assertSame(first, Rehearsal.begin());
    }
}
