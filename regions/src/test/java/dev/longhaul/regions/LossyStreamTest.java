package dev.longhaul.regions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.PrimitiveIterator;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LossyStreamTest {
    private static final long MILLI = 1_000_000;
    private static final long RTT = 20 * MILLI;

    /** The first packet is lost this many times, and the next 40 packets pass. */
    private static LossyStream<String> losingFirstPacket(int times) {
        PrimitiveIterator.OfDouble draws = DoubleStream
                .concat(DoubleStream.of(new double[times]), DoubleStream.generate(() -> 0.99)).iterator();
        LossyStream<String> stream = new LossyStream<>(draws::nextDouble);
        stream.set(0.1, RTT);
        assertTrue(stream.hold("lost", 100, 0));
        return stream;
    }

    @ParameterizedTest
    @CsvSource({"1, 220", "2, 660", "3, 1540"})
    void eachRepeatedLossDoublesTheTimeout(int times, long millis) {
        LossyStream<String> stream = losingFirstPacket(times);

        assertNull(stream.poll(millis * MILLI - 1));
        assertEquals("lost", stream.poll(millis * MILLI));
        assertFalse(stream.hold("next", 100, millis * MILLI));
    }

    @ParameterizedTest
    @CsvSource({"1, 35", "2, 660"})
    void aLaterPacketWaitsInOrderAndSpeedsUpOnlyTheFirstRetransmission(int times, long millis) {
        LossyStream<String> stream = losingFirstPacket(times);

        assertTrue(stream.hold("later", 100, 10 * MILLI));

        assertEquals(millis * MILLI, stream.due());
        assertEquals(List.of("lost", "later"), List.of(stream.poll(millis * MILLI), stream.poll(millis * MILLI)));
    }

    @Test
    void healingReleasesWhatIsHeld() {
        LossyStream<String> stream = losingFirstPacket(5);

        stream.set(0, RTT);

        assertEquals("lost", stream.poll(0));
    }

    @ParameterizedTest
    @CsvSource({"0, 100, 0", "0.1, 100, 0.1", "0.1, 14480, 0.651"})
    void aMessageStallsIfAnyOfItsPacketsIsLost(double share, long bytes, double stalled) {
        LossyStream<String> stream = new LossyStream<>(new SplittableRandom(1)::nextDouble);
        stream.set(share, RTT);
        int held = 0;
        for (int i = 0; i < 20_000; i++) {
            held += stream.hold("message", bytes, 0) ? stream.drain().size() : 0;
        }
        assertEquals(stalled, held / 20_000.0, 0.01);
    }
}
