package dev.longhaul.chaos.cli;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code longhaul sweep} as a person drives it. */
class SweepCommandTest {
    private static final String GRID = """
            title: Grid
            worlds: [three-az, {nodes: [3, 5], roundTrip: [20 ms, 60 ms], like: us-eu-ap}]
            timeouts: [150-300, 400-600/100]
            heartbeat: [0.5, 50 ms]
            protection: [all, [prevote, stickiness]]
            faults: [kill, pause, bridge, {fault: slow, delay: [1 ms, 200 ms], for: 1 s}]
            failovers: {most: 4}
            quiet: {most: 10 min}
            """;
    private static final int CELLS = 5 * 2 * 3;

    @TempDir
    Path folder;

    private final StringWriter told = new StringWriter();

    private int sweep(String... args) {
        CommandLine line = Main.line();
        line.setErr(new PrintWriter(told, true));
        return line.execute(Stream.concat(Stream.of("sweep"), Stream.of(args)).toArray(String[]::new));
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("grid.yaml"), text);
    }

    private Path swept(String text, String to, int threads) throws IOException {
        Path out = folder.resolve(to);
        assertEquals(0, sweep(file(text).toString(), "--out", out.toString(), "--threads", "" + threads),
                told::toString);
        return out;
    }

    /** All files but the lines of cells, which stand in the order in which they ended: those sorted. */
    private static Map<String, String> bytes(Path directory) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                String name = directory.relativize(file).toString();
                files.put(name, name.equals("cells.ndjson")
                        ? String.join("\n", Files.readAllLines(file).stream().sorted().toList())
                        : Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return files;
    }

    /** The rows of the CSV by column; worlds and protections of these tests have no line break. */
    private static List<Map<String, String>> rows(Path directory) throws IOException {
        List<String> lines = Files.readAllLines(directory.resolve("sweep.csv"));
        List<String> head = List.of(lines.get(0).split(","));
        List<Map<String, String>> rows = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] fields = line.split(",(?=(?:[^\"]*\"[^\"]*\")*[^\"]*$)", -1);
            assertEquals(head.size(), fields.length, line);
            Map<String, String> row = new LinkedHashMap<>();
            IntStream.range(0, fields.length).forEach(i -> row.put(head.get(i), fields[i]));
            rows.add(row);
        }
        return rows;
    }

    private static Set<String> seen(List<Map<String, String>> rows, String column) {
        Set<String> seen = new HashSet<>();
        rows.forEach(row -> seen.add(row.get(column)));
        return seen;
    }

    @Tag("long")
    @Test
    void everyCombinationIsMeasuredAndAnyNumberOfThreadsWritesTheSameBytes() throws IOException {
        Path one = swept(GRID, "one", 1);
        assertEquals(bytes(one), bytes(swept(GRID, "four", 4)));
        List<Map<String, String>> rows = rows(one);
        assertEquals(CELLS, rows.size());
        assertEquals(Set.of("three-az", "3@20ms", "3@60ms", "5@20ms", "5@60ms"), seen(rows, "world"));
        assertEquals(Set.of("all", "\"prevote,stickiness\""), seen(rows, "protection"));
        assertEquals(Set.of("75", "50", "100"), seen(rows, "heartbeat_ms"));
        for (String column : List.of("kill_p50_ms_n", "pause_p50_ms_n", "bridge_elected_n",
                "slow_delay_1_ms_for_1_s_elected_n", "slow_delay_200_ms_for_1_s_leaderless_p50_ms_n")) {
            assertEquals(Set.of("4"), seen(rows, column), column);
        }
        assertEquals(Set.of("600"), seen(rows, "quiet_s"));
        assertFalse(rows.get(0).containsKey("bridge_p50_ms"), "a bridge has no time to the next leader");
    }

    @Tag("extended")
    @Test
    void aSweepThatIsKilledGoesOnAndComesToTheSameBytes() throws IOException, InterruptedException {
        String text = GRID.replace("most: 4", "most: 40");
        Path undisturbed = swept(text, "undisturbed", 2);
        Path out = folder.resolve("killed");
        Path cells = out.resolve("cells.ndjson");
        Process child = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                System.getProperty("java.class.path"), "-Djava.awt.headless=true", Main.class.getName(), "sweep",
                folder.resolve("grid.yaml").toString(), "--out", out.toString(), "--threads", "1")
                .redirectErrorStream(true).redirectOutput(folder.resolve("child.txt").toFile()).start();
        try {
            await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofMillis(20))
                    .until(() -> !child.isAlive() || lines(cells) >= 2);
        } finally {
            child.destroyForcibly().waitFor();
        }
        int kept = lines(cells);
        assertTrue(kept >= 2 && kept < CELLS, () -> kept + " cells when it was killed: " + child.exitValue());
        assertFalse(Files.exists(out.resolve("sweep.html")));
        assertEquals(bytes(undisturbed), bytes(swept(text, "killed", 2)));
    }

    private static int lines(Path file) {
        try {
            return Files.exists(file) ? (int) Files.readString(file).chars().filter(c -> c == '\n').count() : 0;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "timeouts:|timeuots:|3:1: timeuots: unknown key; did you mean 'timeouts'?",
            "[three-az,|[three-zones,|2:10: worlds: unknown topology 'three-zones'",
            "20 ms,|20 mz,|2:48: worlds.roundTrip: unknown time unit 'mz' (valid units: ms, s",
            "150-300|300-150|3:12: timeouts: '300-150': the values must satisfy 0 < HEARTBEAT < MIN <= MAX",
            "50 ms]|500 ms]|4:18: heartbeat: 500 ms is invalid for the election timeouts 150-300",
            "pause|puase|6:16: faults: unknown value 'puase'; did you mean 'pause'?",
            "bridge|swizzle|6:23: faults: the fault 'swizzle' needs at least 5 nodes, but topology three-az has 3",
            "bridge|disk-full|6:23: faults: disk-full has no effect on a cluster without writes",
            "most: 4}|most: 0}|7:19: failovers.most: 0 is out of range. Use a value from 1 to 20000",
            "10 min|10 minz|8:15: quiet.most: unknown time unit 'minz'; did you mean 'min'?",
            "10 min|10 s|8:15: quiet.most: 10 s is out of range. Use a duration from 60 s to 316224000 s",
            "title: Grid|title: [Grid|2:7: invalid YAML"})
    void aFileThatCannotBeIsRefusedWithItsPlaceBeforeAnythingRuns(String right, String wrong, String expected)
            throws IOException {
        assertTrue(GRID.contains(right), right);
        Path file = file(GRID.replaceFirst(java.util.regex.Pattern.quote(right), wrong));
        Path out = folder.resolve("refused");
        assertEquals(2, sweep(file.toString(), "--out", out.toString()));
        assertTrue(told.toString().contains(file + ":" + expected), told::toString);
        assertEquals(1, told.toString().strip().lines().count(), told::toString);
        assertFalse(Files.exists(out));
    }

    @Test
    void badUsageIsRefused() throws IOException {
        Path file = file(GRID);
        assertEquals(2, sweep(file.toString(), "--threads", "0", "--out", folder.resolve("x").toString()));
        assertTrue(told.toString().contains("--threads 0: the value must be from 1 to 1024"), told::toString);
        assertEquals(2, sweep(folder.resolve("nowhere.yaml").toString()));
        assertTrue(told.toString().contains("no such file"), told::toString);
        assertEquals(2, sweep());
    }

    @Tag("long")
    @Test
    void aDirectoryOfAnotherSweepIsLeftAlone() throws IOException {
        Path out = swept(GRID.replace("most: 4}", "most: 1}"), "there", 2);
        Map<String, String> before = bytes(out);
        assertEquals(2, sweep(file(GRID).toString(), "--out", out.toString()));
        assertTrue(told.toString().contains("contains a different sweep"), told::toString);
        assertEquals(before, bytes(out));
    }

    /** Half of the interval within 30 % of the median is soon had; within 1 % it is not in 300 trials. */
    @Test
    void aTightIntervalEndsTheTrialsOfACellAndAWideOneGoesToTheirMaximum() throws IOException {
        String text = """
                title: Precision
                worlds: [three-az]
                timeouts: [150-300]
                faults: kill
                failovers: {least: 50, most: 300, precision: %s, of: median}
                """;
        Map<String, String> tight = rows(swept(text.formatted("30 %"), "tight", 1)).get(0);
        assertEquals("50", tight.get("kill_p50_ms_n"));
        assertTrue(width(tight) <= 0.6, tight::toString);
        Map<String, String> wide = rows(swept(text.formatted("1 %"), "wide", 1)).get(0);
        assertEquals("300", wide.get("kill_p50_ms_n"));
        assertTrue(width(wide) > 0.02, wide::toString);
    }

    private static double width(Map<String, String> row) {
        return (Double.parseDouble(row.get("kill_p50_ms_high")) - Double.parseDouble(row.get("kill_p50_ms_low")))
                / Double.parseDouble(row.get("kill_p50_ms"));
    }

    @Test
    void minutesWithoutALeaderAreBoundedWhereFailoversBoundAnOutageAndNotClaimedWhereNothingDoes() throws IOException {
        String text = """
                title: Quiet
                worlds: [single-zone]
                timeouts: [400-600]
                faults: kill
                failovers: {most: %d}
                quiet: {most: 1 d}
                """;
        Map<String, String> bounded = rows(swept(text.formatted(60), "bounded", 1)).get(0);
        assertEquals("0", bounded.get("leaderless_min_per_year"));
        // 3.69 outages of at least the median a day, of at most three timeouts
        double high = Double.parseDouble(bounded.get("leaderless_min_per_year_high"));
        double shortest = Double.parseDouble(bounded.get("kill_p50_ms"));
        assertTrue(high > 3.68 * 365.25 * shortest / 60_000 && high < 3.69 * 365.25 * 1800 / 60_000, bounded::toString);
        Map<String, String> unknown = rows(swept(text.formatted(58), "unknown", 1)).get(0);
        assertEquals("0", unknown.get("leaderless_min_per_year"));
        assertEquals("", unknown.get("leaderless_min_per_year_high"));
    }
}
