package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.chaos.runner.console.Display;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.study.Comparison;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.verdict.Status;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunOutputTest {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    @TempDir
    private Path runs;

    private Finished run(Display display) throws IOException {
        RunProperties chosen = new RunProperties(Map.of("cluster", "simulated", "regions", "three-az", "timeouts",
                "150-300,800-1200", "suites", "Failover", "faults", "kill", "trials", "2"));
        return new Experiment(chosen.run(1), new PrintStream(bytes, true, StandardCharsets.UTF_8))
                .showing(display).run(runs);
    }

    private List<String> lines() {
        return bytes.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void aLogHasOneLinePerConfigurationThenTheFiguresTheResultAndTheReport() throws IOException {
        Finished run = run(Display.LOG);
        List<String> lines = lines();

        assertThat(lines).filteredOn(line -> line.startsWith("[")).satisfiesExactly(
                line -> assertThat(line).contains("1/2 three-az 150-300: 2 trials"),
                line -> assertThat(line).contains("2/2 three-az 800-1200: 2 trials"));
        run.analysis().evaluation().figures().forEach((cell, figures) -> assertThat(lines)
                .filteredOn(line -> line.startsWith("  " + cell.timeouts().label())).singleElement().asString()
                .contains(Words.middle(figures.timeToLeader()) + " n=2",
                        new Facts(run.analysis()).status(figures.result()).label()));
        assertThat(String.join(" ", lines)).doesNotContain("\u001b").endsWith(
                "Result: " + Report.headline(run.analysis()) + " report: " + run.report().toAbsolutePath());
        assertThat(lines.subList(0, lines.size() - 1)).allMatch(line -> line.length() <= 120);
    }

    @Tag("long")
    @Test
    void verboseOutputHasOneLinePerTrial() throws IOException {
        run(Display.VERBOSE);

        assertThat(lines()).filteredOn(line -> line.startsWith("[")).hasSize(4)
                .allMatch(line -> line.matches(".* t\\d .* leader kill .* leader n\\d after .*"));
    }

    @Test
    void aRunOfSchedulesHasNoVerdictOnTimeouts() throws IOException {
        RunProperties chosen = new RunProperties(
                Map.of("cluster", "simulated", "regions", "three-az", "timeouts", "150-300",
                        "suites", "Safety", "faults", "pause"));
        Finished run = new Experiment(chosen.run(1), new PrintStream(bytes)).run(runs);

        assertThat(Summary.of(run.analysis())).contains("Fault schedules", "Worst")
                .doesNotContain("Fragile", "Time to leader");
    }

    @Test
    void recoveryIsShownAndComparedByPartitionLength() throws IOException {
        RunProperties chosen = new RunProperties(Map.of("cluster", "simulated", "regions", "three-az", "timeouts",
                "150-300", "suites", "Recovery", "partitions", "1s,2s"));
        Finished run = new Experiment(chosen.run(1), new PrintStream(bytes)).run(runs);

        assertThat(Summary.of(run.analysis())).contains("Median recovery (lower bound: simulated)", "retransmission")
                .containsPattern("1 s partition .* n=1 .* n=1\\R.* 2 s partition .* n=1");
        assertThat(Agreement.told(Comparison.of(run.analysis(), run.analysis())))
                .containsPattern("2 s partition, median recovery of redundancy .*over .* n=1/1");
    }

    @Test
    void tenProductsWithLongNamesFitAndLoseNoText() {
        List<List<String>> rows = new ArrayList<>();
        for (int product = 0; product < 10; product++) {
            rows.add(List.of("  " + "openbao-patroni-synchronous".repeat(product + 1) + " 5000-10000/500",
                    ">10.9 s n=200", ">12.3 s n=100", "296 ms n=6700", "1,584 in 30 min*", "137 ms", "12/21420",
                    Status.MISSES_OBJECTIVE.text()));
        }

        String table = TerminalText.table(rows, 120);

        assertThat(table.lines()).allMatch(line -> line.length() <= 120)
                .filteredOn(line -> line.contains(">10.9 s n=200  >12.3 s n=100  296 ms n=6700")).hasSize(10);
        assertThat(letters(table)).isEqualTo(
                letters(rows.stream().flatMap(List::stream).collect(Collectors.joining())));
    }

    private static int[] letters(String text) {
        return text.chars().filter(letter -> !Character.isWhitespace(letter)).sorted().toArray();
    }
}
