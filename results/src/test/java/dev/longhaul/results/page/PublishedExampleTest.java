package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.reference.SummaryCheck;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.export.SummaryCsv;
import dev.longhaul.results.page.text.Facts;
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
    private static final Path EXAMPLE = Path.of("example/openbao");
    private static final Pattern CLAIM = Pattern.compile("<title>Longhaul[^<]*|data-figure=\"[^<]*");
    private static final List<String> COLUMNS = List.of("Worst outage", "Typical downtime", "Lost writes",
            "Tested load", "Write latency", "Verdict");

    @Test
    void theReadmeHasTheFiguresOfTheDecisionPage() throws IOException {
        String page = Files.readString(EXAMPLE.resolve(PageFiles.DECISION));
        String table = "| Deployment | " + String.join(" | ", COLUMNS) + " |\n"
                + "| --- ".repeat(COLUMNS.size() + 1) + "|\n"
                + row(page, "stretched", "OpenBao on Raft (`stretched`)")
                + row(page, "stretched-tuned", "OpenBao on Raft, short timeouts (`stretched-tuned`)")
                + row(page, "two-region-database", "OpenBao on PostgreSQL (`two-region-database`)")
                + row(page, "barbican", "OpenStack Barbican on PostgreSQL")
                + row(page, "far-replica", "OpenBao in one region, manual failover (`far-replica`)");

        assertTrue(Files.readString(Path.of("../README.md")).contains(table + "\n"),
                "README.md should have this table:\n" + table);
    }

    @ParameterizedTest
    @ValueSource(strings = {"example/openbao", "example/barbican"})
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

        assertEquals(List.of("stretched"), analysis.recommendations().stream()
                .flatMap(recommendation -> recommendation.cell().stream()).map(Cell::system).toList());
        assertFalse(List.of(summary.lines().findFirst().orElseThrow().split(",")).contains("verdict"));
        String row = summary.lines().filter(line -> line.contains(",stretched,")).findFirst().orElseThrow();
        assertTrue(row.contains(",all,true,no objective missed,") && row.contains(",provisional,"), row);
    }

    private static void unpack(Path example, Path run) throws IOException, InterruptedException {
        Process tar = new ProcessBuilder("tar", "-xf", example.resolve("run.tar.xz").toString(),
                "--strip-components=1", "-C", run.toString()).redirectErrorStream(true).start();
        String output = tar.inputReader().lines().collect(Collectors.joining("\n"));
        assertEquals(0, tar.waitFor(), output);
    }

    private static List<String> claims(String page) {
        return CLAIM.matcher(page).results().map(MatchResult::group).toList();
    }

    private static String row(String page, String system, String label) {
        return COLUMNS.stream().map(key -> figure(page, system, key))
                .collect(Collectors.joining(" | ", "| " + label + " | ", " |\n"));
    }

    private static String figure(String page, String system, String key) {
        // A symbol may precede a figure or a verdict.
        Matcher figure = Pattern.compile("<th scope=\"row\"[^>]*><b>" + system + "</b>.*?data-column=\"" + key
                + ".*?<b[^>]*>(?:[^\\w<] )?([^<]+)<").matcher(page);
        assertTrue(figure.find(), key + " of " + system);
        return figure.group(1).replace('\u00a0', ' ');
    }
}
