package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.text.FaultText;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Simulated scenarios with faults on whole sites, from the file to the console and the report. */
@Tag("long")
class SiteScenariosTest {
    private static final String DC1_AND_DC2 = "all links between dc1 (nodes 0, 1; clients) and dc2 (nodes 2, 3;"
            + " clients)";

    @TempDir
    private Path folder;

    private Analysis run(String topology, String step) throws IOException {
        Path scenario = Files.writeString(folder.resolve("play.yaml"), """
                world: %s
                timeouts: 900-1900/100
                seed: 1
                length: 80s
                schedule:
                  - {at: 5s, %s}
                """.formatted(Path.of("src/test/resources/site-faults", topology + ".yaml").toAbsolutePath(), step));
        return new Experiment(new RunProperties(Map.of("cluster", "simulated")).scenario(scenario, 1),
                new PrintStream(OutputStream.nullOutputStream())).run(folder.resolve("runs")).analysis();
    }

    private static List<Long> downtimeSeconds(Analysis analysis) {
        return ScenarioFigures.of(analysis.figures()).get(0).regions().stream()
                .map(region -> Math.round(region.writes().downtime().longest() / 1e9)).toList();
    }

    private static String markdown(Analysis analysis) throws IOException {
        return Files.readString(analysis.run().directory().resolve("report.md"));
    }

    @Test
    void aBridgeOnARegionCutsOffTheClientsOfTheSiteWithoutTheLeader() throws IOException {
        Analysis analysis = run("two-and-a-witness", "fault: bridge, target: region dc1, for: 60s");
        assertThat(downtimeSeconds(analysis)).containsExactlyInAnyOrder(0L, 60L);
        assertThat(Summary.of(analysis)).contains("Partial partition: " + DC1_AND_DC2).doesNotContain("not resumed");
        assertThat(analysis.run().faults().get(0).between()).containsExactly(List.of("dc1"), List.of("dc2"));
    }

    @Test
    void theWaitOfASiteThatIsCutOffStandsBesideTheDowntime() throws IOException {
        Analysis analysis = run("three-sites", "fault: cut_off, target: region dc3, for: 60s");
        assertThat(downtimeSeconds(analysis)).containsExactly(0L, 0L, 0L);
        assertThat(Summary.of(analysis)).containsPattern("dc3 +none \\((59\\.\\d|60(\\.\\d)?) s while isolated");
        assertThat(markdown(analysis))
                .containsPattern("No outage for connected clients; dc3 waited (59\\.\\d|60(\\.\\d)?) s while isolated");
    }

    @Test
    void theConsoleAndThePageAgreeOnARestartAndTheChartCoversTheSchedule() throws IOException {
        Analysis analysis = run("three-sites", "fault: restart, target: leader");
        String duration = FaultText.duration(analysis.run().faults().get(0)).orElseThrow();
        assertThat(Summary.of(analysis)).contains(duration + "  Kill: ");
        assertThat(markdown(analysis).replace('\u00a0', ' ')).contains("healed after " + duration);
        assertThat(analysis.run().directory().resolve("pictures/timeline-schedule.svg")).content()
                .contains("seconds into the schedule", ">kill<", ">dc1<", ">dc3<");
    }

    @Test
    void theFinalHealingDoesNotCountAsTheEndOfTheDowntime() throws IOException {
        Analysis analysis = run("two-and-a-witness", "fault: partition, between: [dc1, dc2], for: end");
        assertThat(downtimeSeconds(analysis)).containsExactlyInAnyOrder(0L, 75L);
        assertThat(Report.headline(analysis)).containsPattern("writes in dc[12] had not resumed by the end");
        assertThat(Summary.of(analysis)).contains("to the end  Network partition: " + DC1_AND_DC2)
                .containsPattern("over 7\\d(\\.\\d)? s \\(not resumed\\)");
        assertThat(markdown(analysis)).contains("not resumed by the end", "lasts to the end");
    }
}
