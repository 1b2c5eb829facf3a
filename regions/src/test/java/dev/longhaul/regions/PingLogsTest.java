package dev.longhaul.regions;

import static dev.longhaul.regions.Measurements.assertHas;
import static dev.longhaul.regions.Measurements.pingLoss;
import static dev.longhaul.regions.Measurements.resource;
import static dev.longhaul.regions.Measurements.rtt;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Outages, times and hops in logs whose true answer is known. */
class PingLogsTest {
    private static final String LOG = "{file: log, from: a, to: b}";
    private static final String BOTH = "[" + LOG + ", {file: other, from: c, to: a}]\nroundTrips: {b: {c: 17}}";

    @TempDir
    Path folder;

    private Measurements log(String text) {
        return new Measurements(folder).with("log", text.replace('~', '\n'));
    }

    private static String reply(String time, int sequence) {
        return time + " 64 bytes from 192.0.2.20: icmp_seq=" + sequence % 65_536 + " ttl=57 time=21.0 ms\n";
    }

    private static String pings(int count, IntPredicate lost) {
        return IntStream.range(0, count).filter(lost.negate())
                .mapToObj(i -> reply("[" + (1_790_000_000 + i) + ".021]", i)).collect(Collectors.joining());
    }

    private static IntPredicate gaps(int offset) {
        return i -> (i + offset) % 600 < 4;
    }

    private static String source(World world, String key) {
        return world.sources().getOrDefault(key, "");
    }

    @Test
    void shortOutagesAreSeparatedFromLoss() {
        World world = log(pings(1800, gaps(300).or(i -> i % 100 == 50))).load("a, b", LOG);
        assertHas(source(world, "outages"), "3 outages of 4 s between a and b.");
        assertEquals(18 / 1788.0, pingLoss(world, 0, 1), 1e-9);
    }

    @Test
    void aChancePairOfLossesAmongManyOutagesRemainsLoss() {
        World world = log(pings(12_000, gaps(300).or(i -> i % 100 == 50 || i == 51))).load("a, b", LOG);
        assertHas(source(world, "outages"), "20 outages of 4 s");
    }

    @Test
    void outagesOfTwoLinksAreJoinedOnlyIfTheyCoincide() {
        Measurements files = log(pings(1800, gaps(300)));
        assertHas(source(files.with("other", pings(1800, gaps(301))).load("a, b, c", BOTH), "outages"),
                "3 outages of 4 s between a and b, and between a and c.");
        assertHas(source(files.with("other", pings(1800, gaps(100))).load("a, b, c", BOTH), "outages"),
                "between a and b; 3 outages of 4 s between a and c.");
        files.with("other", pings(1800, gaps(100)).replaceAll("\\[.*]", ""));
        assertHas(source(files.load("a, b, c", BOTH), "outages"), "one ping a second", "assumed to fail together");
    }

    @Test
    void aTopologyWithLossBurstsKeepsThemAsLoss() {
        World world = log(pings(1800, gaps(300))).load("a, b", LOG + "\npackets: [{lossBurst: 4}]");
        assertEquals(12 / 1800.0, pingLoss(world, 0, 1), 1e-9);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(doubles = {0.001, 0.01, 0.1, 0.4})
    void randomLossIsNoOutage(double share) {
        Random random = new Random(1);
        int alarms = 0;
        for (int log = 0; log < 300; log++) {
            Samples samples = new Samples("log", 1, true);
            IntStream.range(0, 1800)
                    .forEach(i -> samples.add(random.nextDouble() < share ? Sample.failed(1) : Sample.ping(i, 21)));
            alarms += new Losses(samples, true).outages().isEmpty() ? 0 : 1;
        }
        assertTrue(alarms <= 3, alarms + " of 300 logs");
    }

    @Test
    void onlyTheLastHopOfATraceCounts() {
        String trace = resource("mtr-hops.csv");
        for (String text : List.of(trace, trace + trace, "hop,rtt_ms~1,0.4~2,3~3,88.2~1,0.5~2,88.2")) {
            World world = log(text).load("a, b", LOG);
            assertEquals(88.2, rtt(world, 0, 1));
            assertEquals(Map.of(), world.loss());
        }
        assertEquals(88.2, rtt(log(trace).load("a, b", "{file: log, from: a, to: b, columns: {time: Hop}}"), 0, 1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"2026-03-02 12:00:00 PM|2026-03-02 02:00:00 PM|2 h, starting 2026-03-02|",
            "2026-03-02 11:00 pm|2026-03-03 12:30 a.m.|1.5 h, starting 2026-03-02|",
            "13/03/2026 23:00|14/03/2026 01:00|2 h, starting 2026-03-13|",
            "3/12/2026 11:00 PM|3/13/2026 1:00 AM|2 h, starting 2026-03-12|",
            "02.03.2026 23:00|03.03.2026 01:00|2 h, starting 2026-03-02|",
            "03/01/2026 23:00|03/02/2026 01:00|2 h, starting 2026-03-01|'03/01/2026' is ambiguous",
            "01/03/2026 23:00|02/03/2026 01:00|2 h, starting 2026-03-01|'01/03/2026' is ambiguous",
            "Mar 2 23:00|Mar 3 01:00|n = 2|cannot read the date in 'Mar 2 23:00'",
            "2026-02-28 23:00|2026-02-30 01:00|n = 2|cannot read the date in '2026-02-30", "10:00:00|10:00:01|n = 2|"})
    void aTimeIsReadOrDoubted(String first, String second, String period, String doubt) {
        for (String text : List.of("time,rtt_ms~" + first + ",21~" + second + ",22",
                "date,time,rtt_ms~" + (first + ",21~" + second + ",22").replaceAll("(^| |(?<=~))(\\d+:)", ",$2"),
                reply(first, 1) + reply(second, 2))) {
            Measurements files = log(text);
            if (doubt != null) {
                assertHas(files.doubt("a, b", LOG), doubt);
            }
            assertHas(source(doubt == null ? files.load("a, b", LOG) : files.shown("a, b", LOG), "matrix"), period);
        }
    }

    @ParameterizedTest
    @CsvSource({"day-first, starting 2026-01-03", "month-first, starting 2026-03-01"})
    void theTopologyCanGiveTheOrderOfDayAndMonth(String order, String period) {
        World world = log(reply("03/01/2026 23:00", 1) + reply("03/02/2026 01:00", 2)).load("a, b",
                LOG.replace("}", ", dateOrder: " + order + "}"));
        assertHas(source(world, "matrix"), period);
    }

    @Test
    void packingChangesNoSample() {
        Random random = new Random(1);
        List<Sample> samples = IntStream.range(0, 500).boxed()
                .flatMap(i -> Stream.of(Sample.ping(1.79e9 + i + random.nextDouble(), random.nextInt(99_999) / 1000.0),
                        Sample.ping(Double.NaN, 21), Sample.ping(-i, 21), Sample.failed(1 + i % 2),
                        Sample.ping(i, random.nextDouble())))
                .toList();
        assertEquals(samples, List.copyOf(samples.stream().collect(Collectors.toCollection(PackedSamples::new))));
    }

    /** An eighth of a month in an eighth of 256 MB. */
    @Tag("long")
    @Test
    void aLongLogLoadsInASmallHeap() throws IOException, InterruptedException {
        Measurements files = log(reply("", 1));
        files.load("a, b", LOG);
        files.with("log", pings(336_000, gaps(300)));
        Process child = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m", "-cp", System.getProperty("java.class.path"), PingLogsTest.class.getName(),
                folder.resolve("t.yaml").toString()).redirectErrorStream(true).start();
        String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, child.waitFor(), output);
        assertHas(output, "n = 336,000", "560 outages of 4 s");
    }

    public static void main(String[] args) {
        System.out.println(World.load(args[0]).sources());
    }
}
