package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.reference.SummaryCheck;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's summary.csv of each stored run agrees with the independent reference. */
class ReferenceFiguresTest {
    private static final Path RESOURCES = Path.of("src/test/resources");
    /** It lacks the workload and most probes. {@code PublishedExampleTest} checks the whole run. */
    private static final Path EXCERPT = RESOURCES.resolve("causes/study");

    static Stream<Path> runs() throws IOException {
        try (Stream<Path> files = Files.walk(RESOURCES)) {
            return files.filter(file -> file.endsWith("run.json") && !file.startsWith(EXCERPT)).map(Path::getParent)
                    .sorted().toList().stream();
        }
    }

    private static String summary(Path run) throws IOException {
        return Report.files(Analysis.of(RunReader.read(run))).get("summary.csv");
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("runs")
    void theSummaryHasTheFiguresOfTheRawFiles(Path run) throws IOException {
        SummaryCheck check = new SummaryCheck(run, summary(run));

        assertEquals(List.of(), check.differences());
        assertTrue(check.exact() > 0);
    }

    @ParameterizedTest
    @CsvSource({"shard, figure_time_to_leader_ms", "shard, figure_write_downtime_kill_ms",
            "shard, figure_write_downtime_cut_off_ms", "shard, elections", "shard, spurious_elections",
            "existing-cluster, figure_write_latency_ms", "lost-writes, figure_lost_writes"})
    void theReferenceNoticesAFigureThatIsOffByOne(String name, String column) throws IOException {
        Path run = RESOURCES.resolve("stored-runs").resolve(name);
        List<String> lines = summary(run).replaceAll("\"[^\"]*\"", "").lines().toList();
        String[] fields = lines.get(1).split(",", -1);
        int index = List.of(lines.get(0).split(",")).indexOf(column);
        fields[index] = String.valueOf(Double.parseDouble(fields[index]) + 1);
        String summary = lines.get(0) + "\n" + String.join(",", fields);

        List<String> differences = new SummaryCheck(run, summary).differences();

        assertEquals(1, differences.size(), differences.toString());
        assertTrue(differences.get(0).contains(column), differences.get(0));
    }

    /** The run is that of a calibration store whose logins fail for 25 s, and its other requests for 2 s. */
    @ParameterizedTest
    @CsvSource({"figure_login_latency_ms, 150", "figure_login_downtime_ms, 2000", "figure_login_downtime_ms, 40000"})
    void theReferenceNoticesAWrongFigureOfLogins(String column, String wrong) throws IOException {
        Path run = RESOURCES.resolve("failing-logins");
        List<String> lines = summary(run).replaceAll("\"[^\"]*\"", "").lines().toList();
        List<String> columns = List.of(lines.get(0).split(","));
        String[] fields = lines.get(1).split(",", -1);
        fields[columns.indexOf(column)] = wrong;
        fields[columns.indexOf(column.replace("_ms", "_over_ms"))] = "";

        List<String> differences = new SummaryCheck(run, lines.get(0) + "\n" + String.join(",", fields)).differences();

        assertEquals(1, differences.size(), differences.toString());
        assertTrue(differences.get(0).contains(column), differences.get(0));
    }

    /** The release joined the failovers of successive trials into one outage. */
    @ParameterizedTest
    @CsvSource({"rate-1, figure_read_downtime_kill_over_ms", "rate-1, figure_partial_outage_over_ms",
            "rate-0.25, figure_partial_outage_ms"})
    void theReferenceNoticesALowerBoundAboveTheTrueValue(String name, String column) throws IOException {
        Path run = RESOURCES.resolve("slow-probes").resolve(name);

        List<String> released = new SummaryCheck(run, Files.readString(run.resolve("summary.csv"))).differences();

        assertTrue(released.stream().anyMatch(line -> line.contains(column)), released.toString());
        assertEquals(List.of(), new SummaryCheck(run, summary(run)).differences());
    }

    @Test
    void theReferenceSharesNoCodeWithTheProduct() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/java/dev/longhaul/reference"))) {
            for (Path file : files.toList()) {
                String source = Files.readString(file).replace("dev.longhaul.reference", "");
                assertFalse(source.contains("dev.longhaul"), file.toString());
            }
        }
    }
}
