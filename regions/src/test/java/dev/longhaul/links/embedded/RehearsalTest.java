package dev.longhaul.links.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RehearsalTest {

    private final Alarm alarm = new Alarm("rehearsed");

    @AfterEach
    void stop() {
        alarm.loop().parent().shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    @Test
    void everyMessageComesThroughBothWaysAndTheDataThreadStays() throws Exception {
        assertEquals(2 * (4 * 3 + 2), Rehearsal.play(alarm, 4, 3, 2));
        assertEquals(2, Rehearsal.play(alarm, 1, 0, 1));
    }

    @Test
    void everyTimerRings() throws Exception {
        assertEquals(Rehearsal.WAKE_UPS, Rehearsal.wake(alarm));
    }

    @Test
    void itIsOverWhenAServerHasStartedAndIsNotRepeated() {
        EmbeddedToxiproxy.start(Settings.defaults()).close();
        Thread first = Rehearsal.begin();
        assertFalse(first.isAlive());
        assertSame(first, Rehearsal.begin());
    }
}
