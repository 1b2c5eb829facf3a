package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.reference.SummaryCheck;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.export.SummaryCsv;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ServiceText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The README's table follows from the example's decision page, and that page from the stored run. */
class PublishedExampleTest {
    private static final Path EXAMPLE = Path.of("example/secrets-managers");
    private static final Pattern CLAIM = Pattern.compile("<title>Longhaul[^<]*|data-figure=\"[^<]*");
    private static final List<String> COLUMNS = List.of("Worst outage", "Typical downtime", "Lost writes",
            "Carries 22/s", "Write latency", "Verdict");

    @Test
    void theReadmeHasTheFiguresOfTheDecisionPage() throws IOException {
        String page = Files.readString(EXAMPLE.resolve(PageFiles.DECISION));
        String table = "| Candidate | " + String.join(" | ", COLUMNS) + " |\n"
                + "| --- ".repeat(COLUMNS.size() + 1) + "|\n"
                + row(page, "OpenBao on Raft")
                + row(page, "OpenBao on Raft, short timeouts")
                + row(page, "Barbican on PostgreSQL")
                + row(page, "OpenBao on PostgreSQL")
                + row(page, "OpenBao with manual failover");

        assertTrue(Files.readString(Path.of("../README.md")).contains(table + "\n"),
                "README.md should have this table:\n" + table);
    }

    @Test
    void aLowerLoadStandsBesideTheOutagesOnBothSides() throws IOException {
        String page = Files.readString(EXAMPLE.resolve(PageFiles.DECISION));

        assertTrue(page.contains("at 6.6/s; link"), "beside Barbican's worst outage");
        assertTrue(page.substring(page.indexOf("What fails")).contains("faults ran at a load of 6.6/s"), "in the grid");
    }

    @Test
    void theReadmeShowsTheShippedStudy() throws IOException {
        String study = Files.readString(Path.of("../chaos-tests/studies/secrets-managers.yaml"));

        assertTrue(Files.readString(Path.of("../README.md")).contains("```yaml\n" + study + "```"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"example/secrets-managers", "example/barbican"})
    @Tag("extended")
    void theDecisionPageHasTheRecommendationAndFiguresOfTheStoredRun(Path example, @TempDir Path run)
            throws IOException, InterruptedException {
        unpack(example, run);

        Map<String, String> files = Report.files(Analysis.of(RunReader.read(run)));
        String current = files.get(PageFiles.DECISION);

        assertEquals(List.of(), new SummaryCheck(run, files.get("summary.csv")).differences());
        assertEquals(claims(current), claims(Files.readString(example.resolve(PageFiles.DECISION))),
                "Regenerate the pages as described in results/example/README.md.");
    }

    @Test
    @Tag("long")
    void theExportsAndTheJavaApiHaveTheVerdictOfThePage(@TempDir Path run) throws IOException, InterruptedException {
        unpack(EXAMPLE, run);
        Analysis analysis = Analysis.of(RunReader.read(run));

        String summary = SummaryCsv.of(new Facts(analysis));

        assertEquals(List.of("openbao-on-raft"), analysis.recommendations().stream()
                .flatMap(recommendation -> recommendation.cell().stream()).map(Cell::system).toList());
        assertFalse(List.of(summary.lines().findFirst().orElseThrow().split(",")).contains("verdict"));
        String row = summary.lines().filter(line -> line.contains(",openbao-on-raft,")).findFirst().orElseThrow();
        assertTrue(row.contains(",all,true,no objective missed,") && row.contains(",provisional,"), row);
    }

    @Test
    @Tag("long")
    void theWorstCaseOfAComposeProjectCanBeACutLink(@TempDir Path run) throws IOException, InterruptedException {
        unpack(EXAMPLE, run);
        CellResult barbican = new Facts(Analysis.of(RunReader.read(run))).byTarget().getFirst();

        String headline = ServiceText.headline(barbican.targets());

        assertTrue(headline.matches(".*Worst case: no [^.]* for over .* the partition of the link .*"), headline);
    }

    static void unpack(Path example, Path run) throws IOException, InterruptedException {
        Process tar = new ProcessBuilder("tar", "-xf", example.resolve("run.tar.xz").toString(),
                "--strip-components=1", "-C", run.toString()).redirectErrorStream(true).start();
        String output = tar.inputReader().lines().collect(Collectors.joining("\n"));
        assertEquals(0, tar.waitFor(), output);
    }

    private static List<String> claims(String page) {
        return CLAIM.matcher(page).results().map(MatchResult::group).toList();
    }

    private static String row(String page, String system) {
        return COLUMNS.stream().map(key -> figure(page, system, key))
                .collect(Collectors.joining(" | ", "| " + system + " | ", " |\n"));
    }

    private static String figure(String page, String system, String key) {
        // A symbol may precede a figure or a verdict.
        Matcher figure = Pattern.compile("<th scope=\"row\"[^>]*><b>" + system + "</b>.*?data-column=\"" + key
                + ".*?<b[^>]*>(?:[^\\w<] )?([^<]+)<").matcher(page);
        assertTrue(figure.find(), key + " of " + system);
        return figure.group(1).replace('\u00a0', ' ');
    }
}
