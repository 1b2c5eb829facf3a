package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.links.LinkException;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RetryTest {
    private static final String WHERE = "single-zone 150-300";
    private static final String TITLE = "The harness failed in " + WHERE + ": " + PlantedFailures.CAUSE;

    @TempDir
    private Path runs;

    @Test
    void aConfigurationThatFailsOnceRunsItsRemainingTrialsOnANewCluster() throws IOException {
        Finished run = new PlantedFailures(Set.of(2)).run(runs);

        assertThat(run.exit()).isEqualTo(ExitCode.AS_WANTED);
        assertThat(RunReader.read(run.directory()).trials()).filteredOn(trial -> trial.kind() == TrialKind.KILL)
                .extracting(trial -> trial.cluster()).containsExactly("c1", "c2", "c2");
        assertThat(RunReader.header(run.directory()).harnessFailures())
                .containsExactly(new HarnessFailure(WHERE, Reason.own(PlantedFailures.CAUSE), true));
        List<String> report = Files.readAllLines(run.directory().resolve("report.md"));
        assertThat(report.get(0)).doesNotContain("harness");
        assertThat(report)
                .anyMatch(line -> line.startsWith("> Longhaul continued after this harness failure in " + WHERE));
    }

    @Test
    void aSecondFailureEndsTheConfigurationAndOpensTheReport() throws IOException {
        PlantedFailures planted = new PlantedFailures(Set.of(2, 3));
        Finished run = planted.run(runs);

        assertThat(run.exit()).isEqualTo(ExitCode.HARNESS_FAILED);
        assertThat(planted.clusters()).isEqualTo(2);
        assertThat(planted.printed()).containsOnlyOnce(TITLE);
        Files.delete(run.report());
        Report.write(run.directory());
        assertThat(Files.readString(run.report())).contains("<h1>" + TITLE + "</h1>");
        assertThat(Files.readString(run.directory().resolve("report.md"))).startsWith("# Longhaul: " + TITLE + "\n")
                .containsOnlyOnce(PlantedFailures.CAUSE);
    }

    @Test
    void noPageQuotesAFailureOfUnknownOrigin() throws IOException {
        // Older runs knew this wording as Longhaul's own.
        Finished run = new PlantedFailures(Set.of(2, 3)).saying(Reason.quoted("hunter2 exited")).run(runs);

        assertThat(run.directory().resolve("run.json")).content().contains("hunter2 exited");
        for (String page : List.of(PageFiles.REPORT, "report.md", "junit.xml")) {
            assertThat(run.directory().resolve(page)).content().doesNotContain("hunter2");
        }
    }

    @Test
    void aFailureOfTheLinksIsNeverBlamedOnTheProduct() {
        ClusterFailure found = new ClusterFailure("the links failed", new LinkException("overloaded"));

        assertThat(ClusterWorker.isHarnessFailure(new ClusterFailure("rethrown by the journal", found))).isTrue();
        assertThat(ClusterWorker.isHarnessFailure(new ClusterFailure("a node exited"))).isFalse();
    }

    @Tag("extended")
    @Test
    void theSimulationsRunAlthoughTheHarnessFailed() throws IOException {
        Finished run = new PlantedFailures(Set.of(1, 2), Map.of("timeouts", "8000-12000")).run(runs);

        assertThat(run.exit()).isEqualTo(ExitCode.HARNESS_FAILED);
        assertThat(run.analysis().run().twins()).hasSize(1);
    }

    @Test
    void theDecisionPageOpensWithTheCauseToo() throws IOException {
        Finished run = new PlantedFailures(Set.of(2, 3), Map.of("systems", "longhaul,longhaul-paxos", "twin", "off"))
                .run(runs);

        assertThat(Files.readString(run.directory().resolve(PageFiles.DECISION))).contains("<h1>The harness failed in ",
                PlantedFailures.CAUSE + "</h1>");
    }

    @Test
    void anOlderRunDirectoryOpensWithTheCauseOfItsSkippedTrials() throws IOException {
        Path directory = new PlantedFailures(Set.of(2, 3)).run(runs).directory();
        Path header = directory.resolve("run.json");
        Files.writeString(header, Files.readString(header).replaceFirst("\"harness_failures\" : \\[[^]]*],", ""));

        assertThat(RunReader.header(directory).harnessFailures()).isEmpty();
        assertThat(HarnessFailure.summary(RunReader.header(directory))).contains(TITLE);
    }
}
