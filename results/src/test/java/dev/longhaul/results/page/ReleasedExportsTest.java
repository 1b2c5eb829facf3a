package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares today's exports of the stored runs with a release's. New fields, columns and findings are allowed. A
 * run's {@code corrections.txt} has patterns for the values that the release got wrong.
 */
class ReleasedExportsTest {
    private static final Path STORED = Path.of("src/test/resources/stored-runs");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String COMMA_OUTSIDE_QUOTES = ",(?=(?:[^\"]*+\"[^\"]*+\")*+[^\"]*+$)";
    private static final String INPUTS = "record-inputs.json";
    private static final String CORRECTIONS = "corrections.txt";
    private static final String FINDINGS = "findings.json";
    /** Format 3 had a second verdict beside {@code status}, and {@code deciding} explained that one. */
    private static final Pattern SECOND_VERDICT = Pattern
            .compile("^(metrics.json/format|metrics.json/cells/\\d+/verdict|summary.csv/\\d+/(verdict|deciding)) was ");
    /** Math functions may differ in their last digits between platforms. */
    private static final double ROUNDING = 1e-12;

    private final List<String> differences = new ArrayList<>();

    static List<Path> storedRuns() throws IOException {
        try (Stream<Path> all = Files.list(STORED)) {
            return all.filter(Files::isDirectory).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("storedRuns")
    void everyReleasedValueIsReproduced(Path stored, @TempDir Path today) throws IOException {
        Run run = RunReader.read(stored);
        assertEquals(List.of(), run.remarks());
        if (Files.exists(stored.resolve(INPUTS))) {
            Files.copy(stored.resolve(INPUTS), today.resolve(INPUTS));
        }
        Report.write(Analysis.of(run), today);

        compare("summary.csv", summary(stored), withReleasedNames(summary(today), summary(stored)));
        try (InputStream released = new GZIPInputStream(Files.newInputStream(stored.resolve("metrics.json.gz")))) {
            compare("metrics.json", JSON.readTree(released), JSON.readTree(today.resolve("metrics.json").toFile()));
        }
        if (Files.exists(stored.resolve(FINDINGS))) {
            List<String> ids = findingIds(today);
            findingIds(stored).stream().filter(id -> !ids.contains(id))
                    .forEach(id -> differences.add("finding " + id + " is missing"));
        }
        differences.removeIf(SECOND_VERDICT.asPredicate());
        if (Files.exists(stored.resolve(CORRECTIONS))) {
            Files.readAllLines(stored.resolve(CORRECTIONS)).stream().filter(line -> !line.startsWith("#"))
                    .forEach(line -> assertTrue(differences.removeIf(Pattern.compile(line).asPredicate()), line));
        }
        assertEquals("", String.join("\n", differences));
    }

    private void compare(String path, JsonNode released, JsonNode now) {
        if (released.isObject() && now.isObject()) {
            released.fieldNames().forEachRemaining(key -> compare(path + "/" + key, released.get(key), now.path(key)));
        } else if (released.isArray() && now.isArray() && released.size() == now.size()) {
            for (int i = 0; i < released.size(); i++) {
                compare(path + "/" + i, released.get(i), now.get(i));
            }
        } else if (!released.equals(now) && !(released.isDouble() && now.isDouble()
                && Math.abs(now.doubleValue() / released.doubleValue() - 1) < ROUNDING)) {
            differences.add(path + " was " + released + ", and is " + (now.isMissingNode() ? "missing" : now));
        }
    }

    /** Until 64ea3c46, two columns counted only what happened during a split-brain. */
    private static JsonNode withReleasedNames(JsonNode rows, JsonNode released) {
        for (String column : List.of("stale_reads", "lost_writes")) {
            if (!released.path(0).has("split_brain_" + column)) {
                rows.forEach(row -> ((ObjectNode) row).set(column, row.get("split_brain_" + column)));
            }
        }
        return rows;
    }

    /** Returns one object for each row, with the columns as keys. */
    private static JsonNode summary(Path run) throws IOException {
        List<String> lines = Files.readAllLines(run.resolve("summary.csv"));
        String[] columns = lines.get(0).split(",");
        ArrayNode rows = JSON.createArrayNode();
        for (String line : lines.subList(1, lines.size())) {
            String[] values = line.split(COMMA_OUTSIDE_QUOTES, -1);
            assertEquals(columns.length, values.length, line);
            ObjectNode row = rows.addObject();
            for (int i = 0; i < columns.length; i++) {
                row.put(columns[i], values[i]);
            }
        }
        return rows;
    }

    private static List<String> findingIds(Path run) throws IOException {
        return JSON.readTree(run.resolve(FINDINGS).toFile()).required("findings").findValuesAsText("id");
    }
}
