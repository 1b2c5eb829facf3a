package dev.longhaul.regions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected figures of real TCP and of etcd are those in docs/accuracy.md. */
class LossyStreamTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1000 * MILLI;
    private static final long RTT = 18 * MILLI;

    private final SplittableRandom random = new SplittableRandom(1);

    /** The first packets are lost, and the next 40 packets pass. */
    private static LossyStream<String> losingFirst(int packets) {
        PrimitiveIterator.OfDouble draws = DoubleStream
                .concat(DoubleStream.of(new double[packets]), DoubleStream.generate(() -> 0.99)).iterator();
        LossyStream<String> stream = new LossyStream<>(draws::nextDouble);
        stream.set(0.1, 0, RTT);
        assertTrue(stream.hold("lost", 100, 0));
        return stream;
    }

    /** The first retransmission is a tail loss probe, which does not double the timeout. */
    @ParameterizedTest
    @CsvSource({"1, 218", "2, 436", "3, 872", "4, 1744"})
    void repeatedLossesDoubleTheTimeout(int losses, long millis) {
        LossyStream<String> stream = losingFirst(losses);

        assertNull(stream.poll(millis * MILLI - 1));
        assertEquals("lost", stream.poll(millis * MILLI));
        assertFalse(stream.hold("next", 100, millis * MILLI + RTT));
    }

    @Test
    void aLaterPacketWaitsInOrderAndItsAcknowledgmentRevealsTheLoss() {
        LossyStream<String> stream = losingFirst(1);

        assertTrue(stream.hold("later", 100, 10 * MILLI));

        long acknowledged = 10 * MILLI + RTT;
        assertNull(stream.poll(acknowledged - 1));
        assertEquals(List.of("lost", "later"), List.of(stream.poll(acknowledged), stream.poll(acknowledged)));
    }

    @Test
    void healingReleasesWhatIsHeld() {
        LossyStream<String> stream = losingFirst(5);

        stream.set(0, 0, RTT);

        assertEquals("lost", stream.poll(0));
    }

    @ParameterizedTest
    @CsvSource({"0, 100, 0", "0.1, 100, 0.1", "0.1, 14480, 0.651"})
    void aMessageStallsIfAnyOfItsPacketsIsLost(double share, long bytes, double stalled) {
        LossyStream<String> stream = new LossyStream<>(random::nextDouble);
        stream.set(share, 0, RTT);
        int held = 0;
        for (int i = 0; i < 20_000; i++) {
            stream.hold("message", bytes, 0);
            held += stream.drain().size();
        }
        assertEquals(stalled, held / 20_000.0, 0.01);
    }

    @ParameterizedTest
    @CsvSource({"0.1, 0.1, 0.54", "0.15, 0.15, 3.5", "0.2, 0.2, 6.0", "0.2, 0, 0.77"})
    void stallsOfASecondAreAboutAsFrequentAsOnLinux(double share, double returnShare, double perMinute) {
        long stalls = 0;
        for (int connection = 0; connection < 100; connection++) {
            List<Long> times = arrivals(heartbeats(180), share, returnShare);
            stalls += IntStream.range(1, times.size()).filter(i -> times.get(i) - times.get(i - 1) > 1050 * MILLI)
                    .count();
        }
        assertEquals(perMinute, stalls / 300.0, perMinute * 0.3);
    }

    /** The bounds are the 95% confidence intervals of the share of minutes in which etcd had an election. */
    @ParameterizedTest
    @CsvSource({"0.03, 0, 0.1", "0.1, 0, 0.08", "0.15, 0.32, 0.71", "0.2, 0.92, 1", "0.3, 0.91, 1"})
    void aLeaderWithEtcdsQuorumCheckStepsDownAsOftenAsEtcdHasElections(double share, double least, double most) {
        long minutes = IntStream.range(0, 100).filter(minute -> stepsDown(share)).count();

        assertTrue(minutes >= least * 100 && minutes <= most * 100, minutes + " of 100 minutes");
    }

    /** Once a second, etcd's leader checks that one of its two followers has replied since the last check. */
    private boolean stepsDown(double share) {
        TreeSet<Long> replies = new TreeSet<>();
        for (int follower = 0; follower < 2; follower++) {
            replies.addAll(arrivals(arrivals(heartbeats(60), share, share), share, share));
        }
        return LongStream.range(0, 60)
                .anyMatch(check -> replies.subSet(check * SECOND, (check + 1) * SECOND).isEmpty());
    }

    private static List<Long> heartbeats(int seconds) {
        return LongStream.range(0, 10L * seconds).mapToObj(beat -> beat * 100 * MILLI).toList();
    }

    /** When messages that are sent at these times arrive, up to the time of the last one. */
    private List<Long> arrivals(List<Long> sent, double share, double returnShare) {
        LossyStream<String> stream = new LossyStream<>(random::nextDouble);
        stream.set(share, returnShare, RTT);
        List<Long> arrivals = new ArrayList<>();
        for (long now : sent) {
            while (stream.size() > 0 && stream.due() <= now) {
                long due = stream.due();
                if (stream.poll(due) != null) {
                    arrivals.add(due + RTT / 2);
                }
            }
            if (!stream.hold("heartbeat", 64, now)) {
                arrivals.add(now + RTT / 2);
            }
        }
        return arrivals;
    }
}
