package dev.longhaul.links.packet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.longhaul.links.packet.LinkProfile.Action;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each setting of a link does to the packets that pass. The seed is fixed, so every figure repeats. */
class LinkEffectsTest extends RouterFixture {
    private static final int MANY = 20_000;

    private static LinkProfile loss(double loss, double burst) {
        return new LinkProfile(Action.FORWARD, 0, 0, 0, loss, burst, 0, 0, 0, false);
    }

    private static LinkProfile rate(long rate) {
        return new LinkProfile(Action.FORWARD, 10 * MS, 0, rate, 0, 0, 0, 0, 0, false);
    }

    @Test
    void eachDirectionHasItsOwnDelayAndKeepsItsOrder() {
        set(THERE, delay(10 * MS, 0));
        set(BACK, delay(3 * MS, 0));
        IntStream.range(0, 6).forEach(number -> send(udp(number % 2 == 0 ? THERE : BACK, number, 100)));

        advance(10 * MS);

        assertThat(numbers()).containsExactly(1, 3, 5, 0, 2, 4);
        assertThat(written).extracting(Written::time).containsExactly(3 * MS, 3 * MS, 3 * MS, 10 * MS, 10 * MS,
                10 * MS);
    }

    @Test
    void aPacketArrivesUnchangedAlthoughTheDeviceReusesItsBuffer() {
        set(THERE, LinkProfile.OPEN);
        Packet packet = udp(THERE, 7, 100);
        send(packet);
        Arrays.fill(packet.bytes().array(), (byte) 0);

        assertThat(take()).containsExactly(udp(THERE, 7, 100));
        assertThat(client.links().get(THERE).deliveredBytes()).isEqualTo(72);
    }

    @Test
    void aShorterDelayAppliesAtOnceAndReordersNothing() {
        set(THERE, delay(1000 * MS, 0));
        client.watch(MS);
        send(udp(THERE, 0, 100));
        advance(500 * MS);
        router.errors().queueWasEmpty(START + time);
        send(udp(THERE, 1, 100));
        set(THERE, delay(10 * MS, 0));
        send(udp(THERE, 2, 100));
        advance(10 * MS);

        assertThat(numbers()).containsExactly(0, 1, 2);
        assertThat(written).extracting(Written::time).containsExactly(500 * MS, 510 * MS, 510 * MS);
        assertThat(client.report().latePackets()).isZero();
    }

    @Test
    void jitterVariesTheDelayWithinItsBounds() {
        set(THERE, delay(20 * MS, 5 * MS));
        stream(2000, 100 * MS);

        LongSummaryStatistics delays = written.stream().mapToLong(one -> one.time() - one.number() * 100 * MS)
                .summaryStatistics();
        assertThat(delays.getMin()).isBetween(15 * MS, 16 * MS);
        assertThat(delays.getMax()).isBetween(24 * MS, 25 * MS);
        assertThat(delays.getAverage()).isCloseTo(20.0 * MS, withinPercentage(1));
    }

    @Test
    void jitterNeverReorders() {
        set(THERE, delay(2 * MS, 5 * MS));
        stream(2000, MS / 10);

        assertThat(numbers()).hasSize(2000).isSorted();
    }

    /** Independent losses come in runs of 1 / (1 - loss). A burst cannot be shorter than loss / (1 - loss). */
    @ParameterizedTest
    @CsvSource({"0.2, 0, 1.25", "0.2, 5, 5", "0.9, 2, 9"})
    void lossHasItsShareAndItsBurstLength(double loss, double burst, double meanRun) {
        set(THERE, loss(loss, burst));
        stream(MANY, 0);

        List<Integer> arrived = numbers();
        long runs = IntStream.range(1, arrived.size()).filter(at -> arrived.get(at) - arrived.get(at - 1) > 1).count();
        double lost = MANY - arrived.size();
        assertThat(lost / MANY).isCloseTo(loss, withinPercentage(10));
        assertThat(lost / runs).isCloseTo(meanRun, withinPercentage(10));
        assertThat(client.report().droppedPackets()).as("errors of the router").isZero();
    }

    @ParameterizedTest
    @CsvSource({"0, 100", "1, 0"})
    void noLossAndTotalLossAreExactInBursts(double loss, int arriving) {
        set(THERE, loss(loss, 5));
        stream(100, 0);

        assertThat(written).hasSize(arriving);
    }

    @Test
    void theSeedDecidesWhichPacketsAreLost() {
        assertThat(survivors(1)).isEqualTo(survivors(1)).isNotEqualTo(survivors(2));
    }

    private List<Integer> survivors(long seed) {
        written.clear();
        client.clear(seed);
        set(THERE, loss(0.5, 0));
        stream(100, 0);
        return numbers();
    }

    @Test
    void aShareOfThePacketsArrivesTwice() {
        set(THERE, new LinkProfile(Action.FORWARD, MS, 0, 0, 0, 0, 0.25, 0, 0, false));
        stream(MANY, 0);

        assertThat(numbers().stream().distinct().count()).isEqualTo(MANY);
        assertThat(written.size() - MANY).isCloseTo(MANY / 4, withinPercentage(5));
    }

    @ParameterizedTest
    @CsvSource({"10, 20", "0, 1"})
    void aShareOfThePacketsIsOvertaken(long delayMillis, long overtakenMillis) {
        set(THERE, new LinkProfile(Action.FORWARD, delayMillis * MS, 0, 0, 0, 0, 0, 0.25, 0, false));
        stream(MANY, MS / 10);

        List<Long> delays = written.stream().map(one -> one.time() - one.number() * MS / 10).toList();
        assertThat(delays).hasSize(MANY);
        assertThat(delays.stream().distinct()).containsExactlyInAnyOrder(delayMillis * MS, overtakenMillis * MS);
        assertThat(delays.stream().filter(delay -> delay > delayMillis * MS).count()).isCloseTo(MANY / 4L,
                withinPercentage(5));
        assertThat(numbers()).isNotEqualTo(numbers().stream().sorted().toList());
    }

    @Test
    void aRateSpacesThePacketsAndItsQueueDropsTheExcess() {
        set(THERE, rate(1_000_000));
        stream(5000, 0);

        assertThat(written).as("100 ms of packets").hasSize(1001)
                .allMatch(one -> one.time() == 10 * MS + (one.number() + 1) * MS / 10);
        assertThat(client.report().droppedPackets()).as("errors of the router").isZero();
    }

    @Test
    void aSlowLinkStillQueuesAWindowOfFullPackets() {
        set(THERE, rate(10_000));
        IntStream.range(0, 100).forEach(number -> send(udp(THERE, number, 1500)));
        advance(10_000 * MS);

        assertThat(written).hasSize(33);
    }

    @Test
    void aPartitionAlsoDropsThePacketsInFlightOnItsLink() {
        set(THERE, delay(10 * MS, 0));
        set(BACK, delay(10 * MS, 0));
        send(udp(THERE, 0, 100));
        send(udp(BACK, 1, 100));
        set(THERE, DROP);
        send(udp(THERE, 2, 100));
        set(THERE, delay(10 * MS, 0));
        send(udp(THERE, 3, 100));
        advance(10 * MS);

        assertThat(numbers()).containsExactly(1, 3);
    }

    @Test
    void largeSegmentsAreSplitOnlyWhileALinkCountsPackets() {
        set(THERE, delay(10 * MS, MS));
        assertThat(router.needsWirePackets()).isFalse();
        for (LinkProfile profile : List.of(loss(0.1, 0), rate(1000))) {
            set(BACK, profile);
            assertThat(router.needsWirePackets()).isTrue();
        }
        set(BACK, DROP);
        assertThat(router.needsWirePackets()).isFalse();
    }
}
