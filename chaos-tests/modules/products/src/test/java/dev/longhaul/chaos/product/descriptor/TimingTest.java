package dev.longhaul.chaos.product.descriptor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.longhaul.results.record.Timeouts;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimingTest {
    private static final long MS = 1_000_000;

    @Test
    void aRangeBecomesTheSystemsOwnSettings() {
        Timing etcd = timing("etcd");

        Timeouts chosen = etcd.of("etcd", new Timeouts(150 * MS, 300 * MS, 75 * MS));

        assertEquals(List.of("--heartbeat-interval=15", "--election-timeout=150"),
                etcd.arguments().stream().map(argument -> argument.with(etcd.values(chosen))).toList());
    }

    @Test
    void aHeartbeatThatWasAskedForIsKept() {
        Timing etcd = timing("etcd");

        assertEquals(30 * MS, etcd.of("etcd", new Timeouts(150 * MS, 300 * MS, 30 * MS)).heartbeat());
    }

    /** A run checks its timeouts again when it starts a cluster, after the heartbeat has been rounded. */
    @ParameterizedTest
    @CsvSource({"valkey, 5000, 5000, 1000", "valkey, 30000, 30000, 1000", "etcd, 155, 310, 15"})
    void theDefaultHeartbeatIsAcceptedAgain(String system, long min, long max, long heartbeat) {
        Timeouts chosen = timing(system).of(system, new Timeouts(min * MS, max * MS, min * MS / 2));

        assertEquals(heartbeat * MS, chosen.heartbeat());
        assertEquals(chosen, timing(system).of(system, chosen));
    }

    @Test
    void aMultiplierOfAllTimersIsFoundFromTheRange() {
        Timing openbao = timing("openbao");

        Timeouts chosen = openbao.of("openbao", new Timeouts(2000 * MS, 4000 * MS, 1000 * MS));

        assertEquals("performance_multiplier = 2", openbao.text().with(openbao.values(chosen)));
    }

    @Test
    void whatAVendorShipsIsKnownWithoutAnySetting() {
        assertEquals("1000-2000/100", timing("etcd").usual().label());
        assertEquals("5000-10000/500", timing("openbao").usual().label());
    }

    @Test
    void etcdCountsItsElectionTimeoutInWholeHeartbeats() {
        assertEquals("1000-2000/100",
                timing("etcd").of("etcd", new Timeouts(1070 * MS, 2140 * MS, 100 * MS)).label());
    }

    @Test
    void followersWaitAsTheTimersOfTheirProductGo() {
        assertEquals("followers wait 0.9 to 1.9 s before starting an election", waits("etcd"));
        assertEquals("followers wait 5 to 15 s before starting an election", waits("openbao"));
        assertEquals("followers wait 5 to 15 s before starting an election", waits("openbao-forwarding"));
    }

    private static String waits(String system) {
        return timing(system).timer().text(timing(system).usual());
    }

    @Test
    void aMultiplierThatTheMakerDoesNotSupportIsTakenWithAWarningThatNamesTheSource() {
        Timing openbao = timing("openbao");
        Timeouts most = openbao.of("openbao", new Timeouts(10_000 * MS, 20_000 * MS, 5_000 * MS));
        Timeouts more = openbao.of("openbao", new Timeouts(20_000 * MS, 40_000 * MS, 10_000 * MS));

        assertEquals(Optional.empty(), openbao.warning("openbao", most));
        assertEquals("performance_multiplier = 20", openbao.text().with(openbao.values(more)));
        assertEquals("the vendor of openbao does not support an election timeout of 20000-40000/2000 ms: its manual"
                + " allows a performance_multiplier of 10 at most"
                + " (https://openbao.org/docs/configuration/storage/raft/). The supported minimum timeout is 1000 to"
                + " 10000 ms", openbao.warning("openbao", more).orElseThrow());
    }

    /** In milliseconds. */
    @ParameterizedTest
    @CsvSource({"etcd, 800, 1200, 400, 800-1600", "etcd, 150, 300, 50, 150-300/30", "openbao, 150, 300, 75, 1000-2000",
            "valkey, 5000, 5000, 500, 5000-5000/1000",
            "openbao, 2400, 4800, 1200, 2000-4000", "openbao, 101000, 202000, 50500, 10000-20000"})
    void whatASystemCannotHaveIsRefusedWithTheNearestValue(String system, long min, long max, long heartbeat,
            String nearest) {
        String refusal = assertThrows(IllegalArgumentException.class,
                () -> timing(system).of(system, new Timeouts(min * MS, max * MS, heartbeat * MS))).getMessage();

        assertEquals("The nearest supported setting is " + nearest, refusal.substring(refusal.lastIndexOf(". ") + 2),
                refusal);
    }

    private static Timing timing(String system) {
        return SystemFiles.load(system).timing().orElseThrow();
    }
}
