package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.record.TrialCause;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Simulated scenarios whose downtime must not depend on the workload or on the probe rate. */
class KnownScenariosTest {
    private static final String HARMLESS = "fault: slow, target: follower, delay: 1ms";
    private static final String NO_QUORUM = "fault: kill, target: majority";

    @TempDir
    private Path folder;

    private Analysis run(String workload, String fault, String probeRate) throws IOException {
        Path scenario = Files.writeString(folder.resolve("scenario.yaml"), """
                topology: us-eu-ap
                timeouts: 1000-2000
                workload: {%s}
                length: 18s
                seed: 1
                schedule: [{at: 2s, %s, for: 8s}]
                """.formatted(workload, fault));
        RunConfig config = new RunProperties(Map.of("cluster", "simulated", "probe.rate", probeRate))
                .scenario(scenario, 1);
        return new Experiment(config, new PrintStream(OutputStream.nullOutputStream())).run(folder.resolve("runs"))
                .analysis();
    }

    private static ScenarioFigures figures(Analysis analysis) {
        return ScenarioFigures.of(analysis.figures()).get(0);
    }

    /** Clients also need up to three round trips: to find the leader, to reach it, and for the commit. */
    private static void assertMatchesTheTimeWithoutALeader(Analysis analysis, boolean writes) {
        long leaderless = figures(analysis).trial().leaderless().stream().mapToLong(Span::length).max().orElseThrow();
        assertThat(figures(analysis).downtime(writes).longest() - leaderless).isBetween(-200_000_000L, 900_000_000L);
    }

    @Test
    void idleTimeIsNoDowntime() throws IOException {
        assertThat(Report.headline(run("kind: mixed, puts: 0.01", HARMLESS, "10"))).startsWith("No outage");
    }

    @Test
    void conflictsAreCountedApartFromFailures() throws IOException {
        Analysis analysis = run("kind: lock", HARMLESS, "10");
        assertThat(Report.headline(analysis)).startsWith("No outage").doesNotContain("resumed");
        assertThat(figures(analysis).regions()).hasSize(3)
                .allMatch(region -> region.conflicts() > 0 && region.writes().failed().hits() == 0);
        assertThat(Summary.of(analysis)).contains("Conflicts");
    }

    @Test
    void withoutProbesConflictsAreNoFailuresAndLostWritesAreALowerBound() throws IOException {
        Analysis analysis = run("kind: lock", HARMLESS, "none");
        assertThat(analysis.run().probes()).isEmpty();
        assertThat(figures(analysis).regions()).hasSize(3).allMatch(region -> region.writes().failed().hits() == 0);
        assertThat(Summary.of(analysis)).contains("Lost writes are a lower bound");
        assertThat(analysis.run().directory().resolve("report.html")).content()
                .contains("Lost writes are a lower bound");
    }

    @Test
    void aReadOutageIsReported() throws IOException {
        Analysis analysis = run("kind: read-only", NO_QUORUM, "10");
        assertMatchesTheTimeWithoutALeader(analysis, false);
        assertThat(figures(analysis).regions()).hasSize(3).allMatch(region -> region.reads().failed().hits() >= 70);
        assertThat(Report.headline(analysis)).containsPattern("read downtime \\d");
        assertThat(analysis.run().directory().resolve("report.html")).content().contains("Failed reads",
                "probes failed in trial", "resolution of 100").doesNotContain("Lost writes are a lower bound");
    }

    @Test
    @Tag("long")
    void theClientsOwnQueueIsNamedAndIsNoDowntime() throws IOException {
        Analysis analysis = run("kind: mixed, puts: 0.25, rate: 300, keys: 1000", "fault: kill, target: leader", "10");
        assertMatchesTheTimeWithoutALeader(analysis, true);
        assertThat(figures(analysis).trial().trial().cause()).isEqualTo(TrialCause.CLIENT_LIMITED);
        assertThat(Summary.of(analysis).replaceAll("\\s+", " ")).contains("reached Longhaul's limit of open requests");
    }

    @Test
    void halfTheProbeRateIsAsAccurate() throws IOException {
        assertMatchesTheTimeWithoutALeader(run("kind: mixed", NO_QUORUM, "5"), true);
    }
}
