package dev.longhaul.regions;

import static dev.longhaul.regions.Measurements.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.regions.Exposure.Bin;
import dev.longhaul.regions.Exposure.Failure;
import dev.longhaul.regions.Exposure.FailureRate;
import dev.longhaul.regions.Exposure.Kind;
import dev.longhaul.regions.Exposure.Series;
import dev.longhaul.text.yaml.ProfileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Exposure from topology keys, histograms and ping logs. */
class ExposureReaderTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1000 * MILLI;
    private static final long DAY = 86_400 * SECOND;
    private static final String NODES = "a, b, c";
    private static final String HISTOGRAM = "disturbances: [{kind: disk_stall, sites: a, histogram: m, period: 7d%s}]";
    private static final IntPredicate NEVER = i -> false;
    private static final IntPredicate THRICE = i -> (i + 300) % 600 < 4;

    @TempDir
    Path folder;
    private Measurements files;

    @BeforeEach
    void writeRtts() {
        files = new Measurements(folder).with("rtt", "from,to,rtt_ms\na,b,20\na,c,30\nb,c,40\n");
    }

    private Exposure read(String keys) {
        return files.load(NODES, "rtt\n" + keys).exposure();
    }

    @ParameterizedTest
    @CsvSource({"2w, 336", "2 weeks, 336", "6 months, 4383", "3mo, 2191.5", "1y, 8766", "6min, 0.1"})
    void aPeriodTakesCalendarUnits(String period, double hours) {
        Series read = read(
                "disturbances: [{kind: pause, sites: a, length: 2s, count: 3, source: s, in: " + period + "}]")
                .disturbances().get(0);

        assertEquals(Math.round(hours * 3600) * SECOND, read.period());
    }

    @ParameterizedTest
    @CsvSource({"6M", "6 m"})
    void aPeriodWithABareMIsADoubt(String period) {
        Measurements.assertHas(
                files.refused(NODES, "rtt\ndisturbances: [{kind: pause, length: 2s, count: 3, source: s, in: " + period
                        + "}]"),
                "'" + period + "' is ambiguous: it can mean minutes or months");
    }

    @Test
    void aScrapeWithOnlySummariesPointsToTheRecorder() {
        files.with("m", "vault_raft_boltdb_storeLogs{quantile=\"0.99\"} 4.2\nvault_raft_boltdb_storeLogs_count 90\n");

        String error = assertThrows(ProfileException.class, () -> read(HISTOGRAM.formatted(""))).getMessage();
        assertTrue(error.contains("'longhaul record'"), error);
    }

    @Test
    void anExemplarIsNotTheCountOfItsBucket() {
        files.with("m", """
                etcd_disk_wal_fsync_duration_seconds_bucket{le="0.064",job="a}b"} 1000
                etcd_disk_wal_fsync_duration_seconds_bucket{le="0.128",job="a}b"} 1040 # {trace_id="ab"} 0.1
                etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf",job="a}b"} 1040 17 # {trace_id="cd"} 0.2 17
                """);

        assertEquals(40,
                read(HISTOGRAM.formatted("")).disturbances().get(0).bins().stream().mapToDouble(Bin::count).sum());
    }

    @Test
    void ratesAreAssumedAndCountsAreMeasured() {
        List<Series> all = read("""
                disturbances:
                  - {kind: silence, sites: [a], length: 300ms-1.5s, perDay: 2}
                  - {kind: silence, between: [a, c], length: 5s, perYear: 0.5, source: a guess}
                  - {kind: disk_stall, sites: [a, b], together: true, count: 0, in: 3d, source: logs}
                  - {kind: pause, length: 2s, count: 14, in: 30d, source: monitoring}""").disturbances();
        List<Bin> pauses = List.of(new Bin(2 * SECOND, 2 * SECOND, 14));
        assertEquals(List.of(
                new Series(Kind.SILENCE, List.of("a"), List.of(new Bin(300 * MILLI, 1500 * MILLI, 2)), DAY, false,
                        "assumed"),
                new Series(Kind.LINK_SILENCE, List.of("a", "c"), List.of(new Bin(5 * SECOND, 5 * SECOND, 0.5)),
                        1461 * DAY / 4, false, "a guess"),
                new Series(Kind.DISK_STALL, List.of("a", "b"), List.of(), 3 * DAY, true, "logs"),
                new Series(Kind.PAUSE, List.of("a"), pauses, 30 * DAY, true, "monitoring"),
                new Series(Kind.PAUSE, List.of("b"), pauses, 30 * DAY, true, "monitoring"),
                new Series(Kind.PAUSE, List.of("c"), pauses, 30 * DAY, true, "monitoring")), all);
    }

    @Test
    void failuresAreMeasuredUnlessAssumedAndSurviveCopies() {
        assertEquals(List.of(new FailureRate(Failure.LEADER_KILL, 4, false, "assumed"),
                new FailureRate(Failure.REGION_LOSS, 0.5, false, "assumed")),
                read("failures: {leaderKill: 4, regionLoss: 0.5, source: assumed}").failures());
        World world = files.load(NODES, "rtt\nloss: {oneWay: 1%, source: x}\nfailures: {partition: 2, source: x}");
        assertEquals(List.of(new FailureRate(Failure.LEADER_PARTITION, 2, true, "x")), world.with(List.of("a"))
                .placed("p", List.of("a", "b")).withLoss(Map.of()).withPackets(Map.of()).exposure().failures());
        assertTrue(read("").isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"kind: silence, length: 1s|does not say how often",
            "kind: silense, length: 1s, perDay: 1|unknown value", "kind: pause, perDay: 1|length: required",
            "kind: pause, sites: [d], length: 1s, perDay: 1|no site 'd'",
            "kind: pause, sites: [a, a], length: 1s, perDay: 1|listed twice",
            "kind: pause, between: [a, b], length: 1s, perDay: 1|only a silence",
            "kind: silence, between: [a], length: 1s, perDay: 1|two ends",
            "kind: silence, between: [a, b], sites: [c], length: 1s, perDay: 1|already names",
            "kind: pause, length: 1s, perDay: 1, perHour: 1|already gives",
            "kind: pause, length: 1s, perDay: -1|out of range", "kind: pause, length: 2m, perHour: 31|last longer",
            "kind: pause, length: 1s, count: 3, source: x|in: required",
            "kind: pause, length: 1s, count: 3, period: 1d|belongs to 'histogram'",
            "kind: pause, histogram: m, period: 1d|kind: disk_stall",
            "kind: disk_stall, histogram: m|period: required",
            "kind: disk_stall, histogram: m, period: 1d|no file 'm'"})
    void aWrongEntryIsRefusedWithItsLine(String entry, String expected) {
        assertHas(files.refused(NODES, "rtt\ndisturbances: [{" + entry + "}]"), "t.yaml:6:", expected);
    }

    private void scrape(String lines) {
        files.with("m", lines.replace("~", "\n").replace("@", "etcd_disk_wal_fsync_duration_seconds_bucket"));
    }

    @Test
    void aHistogramGivesItsSlowBuckets() {
        scrape("""
                # TYPE etcd_disk_wal_fsync_duration_seconds histogram
                @{le="0.001"} 900000
                @{le="0.064"} 1.2e+06
                @{le="0.128"} 1.20004e+06
                @{le="0.256"} 1.20004e+06
                @{le="8.192"} 1200043 1790000000000
                @{le="+Inf"} 1200044
                etcd_disk_backend_commit_duration_seconds_bucket{le="+Inf"} 5""");
        Series series = read(HISTOGRAM.formatted("")).disturbances().get(0);
        assertEquals(List.of(new Bin(64 * MILLI, 128 * MILLI, 40), new Bin(256 * MILLI, 8192 * MILLI, 3),
                new Bin(8192 * MILLI, Long.MAX_VALUE, 1)), series.bins());
        assertEquals(7 * DAY, series.period());
        assertTrue(series.measured());
        assertHas(series.source(), "n = 1,200,044");
    }

    @Test
    void labelsAndAUnitSelectAnotherMetric() {
        scrape("wal_bucket{pod=\"x\",le=\"+Inf\"} 9~wal_bucket{le=\"5e8\",note=\"a,\\\"}\",pod=\"y\"} 5"
                + "~wal_bucket{note=\"a,\\\"}\", pod=\"y\", le=\"+Inf\",} 7");
        assertEquals(List.of(new Bin(0, 500 * MILLI, 5), new Bin(500 * MILLI, Long.MAX_VALUE, 2)),
                read(HISTOGRAM.formatted(", metric: wal, unit: ns, labels: {pod: y}")).disturbances().get(0).bins());
        assertHas(files.refused(NODES, "rtt\n" + HISTOGRAM.formatted(", metric: wal, labels: {pod: y}")), "'unit'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"x_fsync_seconds_bucket{le=\"1\"} 1|found: x_fsync_seconds",
            "@{le=\"1\"} 5|m:1: the bucket le=\"+Inf\" is missing", "@{le=\"+Inf\"} 0|m:1: the histogram has no",
            "@{le=\"1\"} 5~@{le=\"+Inf\"} 4|m:2: this count is lower", "@{le=\"1\"} NaN|m:1: invalid number",
            "@{le=\"1\"} 5~@{le=\"1.0\"} 6|m:2: this bucket occurs twice", "@{le=\"1|m:1: invalid bucket",
            "@{i=\"a\",le=\"1\"} 5~@{i=\"b\",le=\"1\"} 5|m:2: the file has several series"})
    void aWrongHistogramIsRefusedWithItsLine(String lines, String expected) {
        scrape(lines);
        assertHas(files.refused(NODES, "rtt\n" + HISTOGRAM.formatted("")), expected);
    }

    @Test
    void aCountOfElectionsNamesItsTimeouts() {
        String observed = "rtt\nobserved: {elections: 14, in: 90d, timeouts: %s, source: logs}";

        assertEquals(List.of(new Exposure.Observed(14, 90 * DAY, "1000-2000", SECOND, "", "logs")),
                files.load(NODES, observed.formatted("1000-2000")).exposure().observed());
        List.of("fast", "2000-1000", "0-5").forEach(
                wrong -> assertHas(files.refused(NODES, observed.formatted(wrong)), "timeouts", "Write 'default'"));
    }

    private List<Series> pinged(double interval, IntPredicate ab, IntPredicate ac, IntPredicate bc) {
        Map.of("ab", ab, "ac", ac, "bc", bc).forEach((name, lost) -> files.with(name,
                IntStream.range(0, 1800).filter(lost.negate()).mapToObj(i -> String.format(Locale.ROOT,
                        "[%.3f] 64 bytes from 192.0.2.20: icmp_seq=%d ttl=57 time=21.0 ms%n", 1.79e9 + i * interval, i))
                        .collect(Collectors.joining())));
        return files.load(NODES, "[{file: ab, from: a, to: b}, {file: ac, from: a, to: c}, {file: bc, from: b, to: c}]")
                .exposure().disturbances();
    }

    private static List<String> places(List<Series> all) {
        return all.stream().map(series -> series.kind() + " " + series.sites()).toList();
    }

    @Test
    void outagesInPingLogsAreSilencesOfSitesOrLinks() {
        List<Series> site = pinged(1, THRICE, THRICE, NEVER);
        assertEquals(List.of(new Series(Kind.SILENCE, List.of("a"), List.of(new Bin(3 * SECOND, 5 * SECOND, 3)),
                1800 * SECOND, true, site.get(0).source(), 2 * SECOND, site.get(0).starts())), site);
        List<Long> starts = site.get(0).starts().get(site.get(0).bins().get(0));
        assertEquals(600 * SECOND, starts.get(1) - starts.get(0));
        assertHas(site.get(0).source(), "every 1 s", "miss silences under 2 s");
        assertEquals(List.of("SILENCE [a, b, c]"), places(pinged(1, THRICE, THRICE, THRICE)));
        assertEquals(List.of("LINK_SILENCE [b, c]"), places(pinged(1, NEVER, NEVER, THRICE)));
    }

    @Test
    void onlyDensePingsShowThatThereWasNoSilence() {
        assertEquals(List.of(), pinged(1, NEVER, NEVER, NEVER));
        IntPredicate brief = i -> i / 3 == 100;
        List<Series> dense = pinged(0.1, brief, brief, NEVER);
        assertEquals(List.of("SILENCE [b]", "SILENCE [c]"), places(dense));
        assertEquals(List.of(), dense.get(0).bins());
        assertEquals(180, dense.get(0).period() / 1e9, 0.01);
    }
}
