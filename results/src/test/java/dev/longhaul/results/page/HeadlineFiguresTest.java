package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.reference.Configuration;
import dev.longhaul.reference.RawRun;
import dev.longhaul.reference.Values;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.Timeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the headline figures of every page and file with those that the reference takes from the raw files. */
@Tag("long")
class HeadlineFiguresTest {
    private static final double MILLISECOND = 1e6;
    /** Pages round to three significant digits. */
    private static final double ROUNDING = 0.005;
    private static final Pattern FIGURE = Pattern.compile("data-figure=\"(\\S+) ([^\"]+)\">([^<]*)<");

    @ParameterizedTest
    @CsvSource({"timeouts, time-to-leader write-downtime-failover write-downtime-kill write-latency split-brain",
            "products, time-to-leader write-downtime-kill write-latency split-brain lost-writes",
            "lost-writes, write-downtime-cut_off lost-writes"})
    void everyPageAndFileAgreesWithTheRawFiles(String name, String shown) throws IOException {
        Path run = Path.of("src/test/resources/stored-runs", name);
        Map<String, String> files = Report.files(Analysis.of(RunReader.read(run)));
        JsonNode metrics = new ObjectMapper().readTree(files.get("metrics.json")).get("cells");
        List<Configuration> configurations = RawRun.read(run);
        Map<String, Configuration> byLabel = new HashMap<>();
        for (int row = 0; row < metrics.size(); row++) {
            JsonNode measured = metrics.get(row);
            Cell cell = new Cell(measured.get("world").asText(), measured.get("system").asText(),
                    new Timeouts(measured.get("timeoutMin").asLong(), measured.get("timeoutMax").asLong(),
                            measured.get("heartbeat").asLong()),
                    measured.get("protection").asText());
            Configuration raw = configurations.get(row);
            byLabel.put(cell.label(), raw);
            checkMetrics(raw, measured);
            checkCsv(raw, csvRow(files.get("summary.csv"), row));
        }
        Set<String> checked = new HashSet<>();
        // ReadLatencyTest checks that figure against a known answer.
        files.forEach((file, text) -> FIGURE.matcher(text).results()
                .filter(figure -> !figure.group(1).equals("read-latency")).forEach(figure -> {
                    checkPage(byLabel.get(figure.group(2)), figure.group(1), figure.group(3),
                            file + ": " + figure.group());
                    checked.add(figure.group(1));
                }));
        assertTrue(checked.containsAll(List.of(shown.split(" "))), checked.toString());
        checkMarkdown(files.get(PageFiles.REPORT), files.get("report.md"));
        assertEquals(name.equals("lost-writes"), byLabel.values().stream().anyMatch(raw -> raw.lostWrites() > 0));
    }

    private static void checkPage(Configuration raw, String figure, String text, String where) {
        double expected = switch (figure) {
            case "time-to-leader" -> median(raw.timeToLeader("kill", "cut_off"));
            case "write-downtime-failover" -> median(new Values(Stream.of("kill", "cut_off")
                    .flatMap(kind -> raw.downtimes(kind, true).stream()).flatMap(one -> one.all().stream()).toList()));
            case "write-latency" -> worstMedian(raw.writeLatencies());
            case "split-brain" -> raw.splitBrain().low();
            case "spurious-elections" -> raw.elections().exact();
            case "lost-writes" -> raw.lostWrites();
            default ->
                worstMedian(raw.downtimes(figure.replaceFirst("\\w+-downtime-", ""), figure.startsWith("write")));
        };
        Matcher number = Pattern
                .compile("(?:\\S |over |Until the heal \\(over )?(?:None|([\\d,.]+)(?:\u00a0(ms|s))?)\\)?")
                .matcher(text);
        assertTrue(number.matches(), where);
        double unit = number.group(2) == null ? 1 : number.group(2).equals("s") ? 1000 * MILLISECOND : MILLISECOND;
        double actual = number.group(1) == null ? 0 : unit * Double.parseDouble(number.group(1).replace(",", ""));
        if (figure.equals("split-brain")) {
            assertTrue(expected <= actual && actual <= raw.splitBrain().high(), where);
        } else {
            assertEquals(expected, actual, unit == 1 ? 0 : ROUNDING * expected, where);
        }
    }

    /** The Markdown report has the figures of the first screen, in the same order. */
    private static void checkMarkdown(String page, String markdown) {
        List<String> figures = FIGURE.matcher(page.substring(0, page.indexOf("</header>"))).results()
                .map(figure -> "\\| " + Pattern.quote(figure.group(3).replace('\u00a0', ' ')) + " ").toList();
        assertFalse(figures.isEmpty());
        assertTrue(Pattern.compile(String.join(".*?", figures), Pattern.DOTALL).matcher(markdown).find(), markdown);
    }

    private static void checkMetrics(Configuration raw, JsonNode cell) {
        for (JsonNode recovery : cell.get("recoveries")) {
            String kind = recovery.get("kind").asText().toLowerCase(Locale.ROOT);
            if (!kind.equals("cold_start")) {
                assertEquals(raw.timeToLeader(kind).all().size(), recovery.at("/timeToLeader/n").asInt(), kind);
                assertEquals(median(raw.timeToLeader(kind)),
                        recovery.at("/timeToLeader/median/value").asLong(), 1, kind);
            }
        }
        assertEquals(worstMedian(raw.writeLatencies()),
                largest(cell.get("writes"), any -> true, "/latency/median/value"), 1);
        assertEquals(raw.roleOverlap(), largest(cell.get("splitBrain"), any -> true, "/longest"));
        assertEquals(raw.lostWrites(),
                largest(cell.get("checks"), check -> check.get("check").asText().contains("lost"), "/violations"));
        assertEquals(longestAfterKill(raw),
                largest(cell.get("unserved"), gap -> gap.get("kind").asText().equals("KILL"), "/writes/max"));
    }

    private static long median(Values values) {
        return values.all().isEmpty() ? 0 : values.median().exact();
    }

    private static long worstMedian(List<Values> groups) {
        return groups.stream().mapToLong(HeadlineFiguresTest::median).max().orElse(0);
    }

    private static long longestAfterKill(Configuration raw) {
        return raw.downtimes("kill", true).stream().mapToLong(values -> values.max().exact()).max().orElse(0);
    }

    private static long largest(JsonNode array, Predicate<JsonNode> which, String path) {
        return array.valueStream().filter(which).mapToLong(element -> element.at(path).asLong()).max().orElse(0);
    }

    private static void checkCsv(Configuration raw, Map<String, String> row) {
        checkColumn(median(raw.timeToLeader("kill")), row, "kill_median_ms");
        checkColumn(median(raw.timeToLeader("cut_off")), row, "cut_median_ms");
        checkColumn(worstMedian(raw.writeLatencies()), row, "write_worst_median_ms");
        checkColumn(raw.roleOverlap(), row,
                row.get("stale_leader_longest_over_ms").isEmpty()
                        ? "stale_leader_longest_ms"
                        : "stale_leader_longest_over_ms");
        checkColumn(longestAfterKill(raw), row,
                "kill_no_writes_others_longest_ms", "kill_no_writes_region_hit_longest_ms");
    }

    private static void checkColumn(long expected, Map<String, String> row, String... columns) {
        double largest = Stream.of(columns).mapToDouble(column -> Double.parseDouble("0" + row.get(column))).max()
                .orElseThrow();
        assertEquals(expected, largest * MILLISECOND, 1e-5 * expected, columns[0]);
    }

    private static Map<String, String> csvRow(String csv, int row) {
        List<String> lines = csv.replaceAll("\"[^\"]*\"", "").lines().toList();
        String[] names = lines.get(0).split(",");
        String[] fields = lines.get(row + 1).split(",", -1);
        return IntStream.range(0, names.length).boxed().collect(Collectors.toMap(i -> names[i], i -> fields[i]));
    }
}
