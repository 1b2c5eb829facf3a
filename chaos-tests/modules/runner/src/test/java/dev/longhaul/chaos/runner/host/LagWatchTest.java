package dev.longhaul.chaos.runner.host;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LagWatchTest {
    /** Timers are never early: an echo that took no longer than the delays did not go over the links. */
    @Test
    void anEchoGoesOverLinksThatDelayIt() throws IOException {
        try (LinkEcho echo = new LinkEcho()) {
            assertTrue(echo.late() > 0);
        }
    }

    @Test
    void theMachineIsWatchedUntilTheWatchIsClosed() {
        long begun = System.nanoTime();
        try (LagWatch watch = new LagWatch()) {
            await().until(() -> watch.since(begun).usual() > 0);
            assertEquals(Lag.NONE, watch.since(begun + 3_600_000_000_000L));
        }
    }

    @Test
    void oneEchoInTenIsAllowedToBeLater() {
        assertEquals(new Lag(11, 19), Lag.of(LongStream.rangeClosed(1, 20).boxed().toList()));
        assertEquals(Lag.NONE, Lag.of(java.util.List.of()));
    }
}
