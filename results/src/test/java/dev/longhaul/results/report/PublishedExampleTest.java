package dev.longhaul.results.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README's table follows from the example's decision page, and that page from the stored run. */
class PublishedExampleTest {
    private static final Path EXAMPLE = Path.of("example/openbao");
    private static final Pattern CLAIM = Pattern.compile("<title>Longhaul[^<]*|data-figure=\"[^<]*");
    private static final List<String> COLUMNS = List.of("write-downtime-kill", "write-downtime-cut_off",
            "write-downtime-region_loss", "tolerance", "write-latency", "lost-writes");

    @Test
    void theReadmeHasTheFiguresOfTheDecisionPage() throws IOException {
        String page = Files.readString(EXAMPLE.resolve(Report.DECISION));
        String table = "| Deployment | Write downtime: leader kill | Partition | Region loss | Tolerance "
                + "| Write latency, worst route | Lost writes |\n" + "| --- ".repeat(COLUMNS.size() + 1) + "|\n"
                + row(page, "stretched", "`stretched`: Raft, default timeouts")
                + row(page, "stretched-tuned", "`stretched-tuned`: Raft, short timeouts")
                + row(page, "strict-database", "`strict-database`: PostgreSQL, synchronous standby")
                + row(page, "barbican", "OpenStack Barbican: PostgreSQL, synchronous standby")
                + row(page, "far-copy", "`far-replica`: Raft in one region, manual failover");

        assertTrue(Files.readString(Path.of("../README.md")).contains(table + "\n"),
                "README.md should have this table:\n" + table);
    }

    @Test
    @Tag("extended")
    void theDecisionPageHasTheRecommendationAndFiguresOfTheStoredRun(@TempDir Path run)
            throws IOException, InterruptedException {
        Process tar = new ProcessBuilder("tar", "-xf", EXAMPLE.resolve("run.tar.xz").toString(),
                "--strip-components=1", "-C", run.toString()).redirectErrorStream(true).start();
        String output = tar.inputReader().lines().collect(Collectors.joining("\n"));
        assertEquals(0, tar.waitFor(), output);

        String current = Report.files(Analysis.of(RunReader.read(run))).get(Report.DECISION);

        assertEquals(claims(current), claims(Files.readString(EXAMPLE.resolve(Report.DECISION))),
                "Regenerate the pages as described in results/example/README.md.");
    }

    private static List<String> claims(String page) {
        return CLAIM.matcher(page).results().map(MatchResult::group).toList();
    }

    private static String row(String page, String system, String label) {
        return COLUMNS.stream().map(key -> figure(page, system, key))
                .collect(Collectors.joining(" | ", "| " + label + " | ", " |\n"));
    }

    private static String figure(String page, String system, String key) {
        Matcher figure = Pattern.compile("data-figure=\"" + key + " \\S+ " + system + " [^\"]+\">(?:! )?([^<]+)<")
                .matcher(page);
        assertTrue(figure.find(), key + " of " + system);
        return figure.group(1).replace('\u00a0', ' ');
    }
}
