package dev.longhaul.regions;

import static dev.longhaul.regions.Measurements.assertHas;
import static dev.longhaul.regions.Measurements.rtt;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EstimatesTest {
    private static final long SECOND = 1_000_000_000;
    private static final long START = 1_772_445_600;
    private static final String LOG = "{file: log, from: a, to: b}";

    @TempDir
    Path folder;

    /** The output of ping, one a second. A NaN is a lost ping. */
    private Measurements log(int pings, boolean timestamps, IntToDoubleFunction millis) {
        StringBuilder text = new StringBuilder("PING b (192.0.2.11) 56(84) bytes of data.\n");
        for (int i = 0; i < pings; i++) {
            double rtt = millis.applyAsDouble(i);
            if (!Double.isNaN(rtt)) {
                text.append(timestamps ? "[" + (START + i) + ".000001] " : "").append("64 bytes from b (192.0.2.11): ")
                        .append("icmp_seq=").append((i + 1) % 65_536).append(" ttl=56 time=")
                        .append(Math.round(rtt * 10) / 10.0).append(" ms\n");
            }
        }
        return new Measurements(folder).with("log", text);
    }

    /** Pings the link between the first two nodes of a topology. */
    private static IntToDoubleFunction pings(World world, long seed) {
        DelaySchedule schedule = new DelaySchedule(world, seed, Overhead.of(0));
        Map<LinkId, Long> delays = new HashMap<>(schedule.initial());
        Changes changes = schedule.changes();
        SplittableRandom random = new SplittableRandom(seed);
        return second -> {
            for (var next = changes.next(second * SECOND); next.isPresent(); next = changes.next(second * SECOND)) {
                delays.put(next.get().link(), next.get().delayNanos());
            }
            double nanos = 0;
            for (LinkId link : world.nodeLinks()) {
                nanos += random.nextDouble() < world.loss(link)
                        ? Double.NaN
                        : delays.get(link) + random.nextDouble(-1, 1) * world.model(link).jitterNanos();
            }
            return nanos / 1e6;
        };
    }

    /** The tolerances are about three standard errors, for 200 spikes. */
    @ParameterizedTest
    @CsvSource({"86400, 0.011, 4, 10, 1.3, 4, 0.002", "14400, 0.1, 25, 8, 2, 10, 0.05"})
    void theLinkModelIsRecoveredFromItsOwnPings(int seconds, double jitter, double perHour, int duration, double least,
            double most, double loss) {
        RegionPair there = new RegionPair("a", "b");
        RegionPair back = new RegionPair("b", "a");
        World truth = new World("truth", "", List.of("a", "b"), List.of(),
                Map.of(there, 40_000_000L, back, 40_000_000L),
                jitter, new Drift(0.031, 30 * SECOND, 43_200 * SECOND),
                new Episodes(perHour, duration * SECOND, least, most), Map.of())
                .withLoss(Map.of(there, loss, back, loss));
        World found = log(seconds, true, pings(truth, 1)).load("a, b", LOG);
        assertEquals(80, rtt(found, 0, 1), 4);
        assertEquals(jitter, found.jitterShare(), 0.1 * jitter);
        assertEquals(loss, found.loss(LinkId.nodes(0, 1)), 0.2 * loss);
        assertEquals(perHour, found.episodes().perHour(), 0.25 * perHour);
        assertEquals(duration, found.episodes().meanNanos() / 1e9, 0.25 * duration);
        assertEquals(least, found.episodes().leastFactor(), 0.15 * least);
        assertEquals(most, found.episodes().mostFactor(), 0.5 * most);
        for (String key : List.of("matrix", "jitter", "episodes", "loss")) {
            assertHas(found.sources().get(key), "measured: ", "log (n = " + seconds / 1000 + ",400 per pair, over "
                    + seconds / 3600 + " h, starting 2026-03-02)");
        }
    }

    @Test
    void aShortLogWithoutASpikeDoesNotRuleSpikesOut() {
        World world = log(600, true, i -> i == 0 ? 90 : 20).load("a, b", LOG);
        assertEquals(Episodes.NONE, world.episodes());
        assertHas(world.sources().get("episodes"), "off: not measured", "too short");
        assertHas(world.sources().get("loss"), "measured: no loss");
    }

    @Test
    void sequenceNumbersNeedAnInterval() {
        Measurements files = log(1801, false, i -> i >= 100 && i < 110 ? 40 : 20);
        assertHas(files.load("a, b", LOG).sources().get("episodes"), "off: not measured", "interval: 1s");
        World world = files.load("a, b", "{file: log, from: a, interval: 2s}");
        assertEquals(new Episodes(0.5, 20 * SECOND, 3, 3), world.episodes());
        assertHas(world.sources().get("episodes"), "1 spike (a rough estimate)");
    }

    @Test
    void anOutageIsNotPacketLoss() {
        World world = log(600, true, i -> i >= 100 && i < 220 ? Double.NaN : 20).load("a, b", LOG);
        assertEquals(Map.of(), world.loss());
        assertHas(world.sources().get("outages"), "1 outage of 2 min between a and b");
    }

    @Test
    void theTopologyFileWins() {
        World world = log(600, true, i -> i == 100 ? 90 : 20 + i % 2).load("a, b", LOG + """

                jitter: {share: 0.2, source: assumed}
                episodes: {perHour: 7, duration: 3 s, factor: [2, 5], source: assumed}""");
        assertEquals(0.2, world.jitterShare());
        assertEquals(new Episodes(7, 3 * SECOND, 2, 5), world.episodes());
        assertEquals("assumed", world.sources().get("episodes"));
    }

    /** The export lists the newest sample first. */
    @ParameterizedTest
    @CsvSource({"rtt_ms, 5, measured: 0.3 per hour", "rtt_ms, 1, do not show how long a spike lasts",
            "avg_ms, 5, no pair of nodes has 30 single pings"})
    void aSampleEachMinuteShowsOnlyLongSpikes(String column, int minutes, String expected) {
        StringBuilder text = new StringBuilder("time,from,to," + column + "\n");
        for (int minute = 100; minute >= 0; minute--) {
            text.append(Instant.ofEpochSecond(START + 60L * minute)).append(",a,b,")
                    .append(minute >= 50 && minute < 50 + minutes ? 60 : 20).append('\n');
        }
        assertHas(new Measurements(folder).with("log", text).load("a, b", "log").sources().get("episodes"), expected);
    }
}
