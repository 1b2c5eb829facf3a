package dev.longhaul.links.packet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.links.packet.RouterReport.Stall;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The router reports the packets that it delays or drops without being told to. */
class RouterErrorsTest extends RouterFixture {
    private final RouterErrors errors = router.errors();

    @BeforeEach
    void watch() {
        set(THERE, delay(100 * MS, 0));
        client.watch(10 * MS);
    }

    /** Lets the router go to sleep, and wake up after this time. */
    private void sleep(long nanos) {
        assertThat(errors.longestSleep()).isEqualTo(5 * MS);
        errors.queueWasEmpty(START + time);
        time += nanos;
    }

    @Test
    void packetsThatLeaveLateTogetherAreOneStallWhichIsReportedOnce() {
        for (int number = 0; number < 3; number++) {
            send(udp(THERE, number, 100));
            time += 5 * MS;
        }
        time = 120 * MS;

        assertThat(take()).hasSize(3);
        assertThat(client.report())
                .isEqualTo(new RouterReport(START + time, 2, 0, List.of(new Stall(START + 100 * MS, 20 * MS))));
        assertThat(client.report()).isEqualTo(new RouterReport(START + time, 0, 0, List.of()));
    }

    @Test
    void aPacketThatWaitedForTheRouterToWakeUpIsLate() {
        sleep(15 * MS);
        send(udp(THERE, 0, 100));
        assertThat(client.report().latePackets()).isZero();

        sleep(50 * MS);
        send(udp(THERE, 1, 100));
        assertThat(client.report().stalls()).containsExactly(new Stall(START + 20 * MS, 45 * MS));
    }

    @Test
    void aStallThatDelaysNoPacketIsNoError() {
        set(THERE, DROP);
        sleep(500 * MS);
        send(udp(THERE, 0, 100));

        assertThat(client.report().stalls()).isEmpty();
    }

    @Test
    void aClearedRouterHasNoErrorsAndSleepsUndisturbed() {
        errors.dropped(1);
        client.clear(0);
        time += 500 * MS;
        send(udp(THERE, 0, 100));

        assertThat(client.report()).isEqualTo(new RouterReport(START + time, 0, 0, List.of()));
        assertThat(errors.longestSleep()).isEqualTo(1000 * MS);
    }

    @Test
    void tooManyStallsAreMergedAndNotForgotten() {
        for (int count = 0; count < 2 * RouterErrors.MAX_STALLS; count++) {
            sleep(50 * MS);
            send(udp(THERE, count, 100));
        }

        assertThat(client.report().stalls()).hasSize(RouterErrors.MAX_STALLS).last()
                .matches(stall -> stall.start() + stall.length() == START + time);
    }

    @Test
    void packetsBeyondTheMemoryLimitAreDroppedAndReported() {
        Packet large = udp(THERE, 0, 65_000);
        int fitting = (int) (PacketRouter.MAX_BYTES_IN_FLIGHT / large.size());
        for (int count = 0; count < fitting + 100; count++) {
            send(large);
        }
        assertThat(client.report().droppedPackets()).isBetween(100L, 110L);

        set(THERE, DROP);
        set(THERE, LinkProfile.OPEN);
        send(large);
        assertThat(take()).as("the partition has freed the memory").hasSize(1);
    }
}
