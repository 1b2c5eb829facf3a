package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.figure.election.DualLeader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With every protection on, a partitioned leader overlaps with its successor only if something delays it. */
class StaleLeaderTest {
    private static final int PARTITIONS = 20;
    private static final long MS = 1_000_000;
    private static final String EXPLANATION = "a leader still steps down late";

    @TempDir
    private Path folder;

    /** @param delay a fault that accompanies each partition, if it is not empty */
    private Finished run(int lead, String delay) throws IOException {
        StringBuilder scenario = new StringBuilder("title: Partitions\ntopology: single-zone\ntimeouts: 50-100\n"
                + "length: " + (PARTITIONS + 1) + "s\nschedule:\n");
        for (int at = 1000; at <= 1000 * PARTITIONS; at += 1000) {
            if (!delay.isEmpty()) {
                scenario.append("  - {at: " + (at - lead) + "ms, " + delay + "}\n");
            }
            scenario.append("  - {at: " + at + "ms, fault: partition, target: leader, for: 300ms}\n");
        }
        Path file = Files.writeString(folder.resolve("partitions.yaml"), scenario);
        return new Experiment(new RunProperties(Map.of("cluster", "simulated", "probe.rate", "1", "client.rate", "5"))
                .scenario(file, 1), new PrintStream(OutputStream.nullOutputStream())).run(folder.resolve("runs"));
    }

    private static List<DualLeader> overlaps(Finished run) {
        return run.analysis().trials().get(0).dualLeaders();
    }

    @Test
    void aPromptLeaderStepsDownFirst() throws IOException {
        Finished run = run(0, "");

        assertThat(run.analysis().trials().get(0).elections()).hasSizeGreaterThanOrEqualTo(PARTITIONS);
        assertThat(overlaps(run)).isEmpty();
        assertThat(Files.readString(run.report())).doesNotContain(EXPLANATION);
    }

    @Test
    void aPausedLeaderIsStaleForLessThanItsPause() throws IOException {
        Finished run = run(0, "fault: pause, target: leader, for: 70ms");

        assertThat(overlaps(run)).isNotEmpty().allMatch(overlap -> !overlap.sameTerm() && overlap.length() < 70 * MS);
        assertThat(Files.readString(run.report())).contains(EXPLANATION);
    }

    @Test
    void aLateAcknowledgmentLeavesALeaderStaleForLessThanItsDelay() throws IOException {
        Finished run = run(200, "fault: slow, target: leader, links: into, delay: 20ms, for: 300ms");

        assertThat(overlaps(run)).isNotEmpty().allMatch(overlap -> !overlap.sameTerm() && overlap.length() < 20 * MS);
    }
}
