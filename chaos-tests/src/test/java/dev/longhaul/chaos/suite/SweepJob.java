package dev.longhaul.chaos.suite;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.tool.sweep.StoredSweeps;
import dev.longhaul.chaos.tool.sweep.SweepPlan;
import dev.longhaul.chaos.tool.sweep.SweepRun;
import dev.longhaul.chaos.tool.sweep.SweepRun.Finished;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.UserPaths;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** What {@code mvn verify -Psweep -Dsweep=FILE} runs. */
class SweepJob {
    private static final Path RUNS = Path.of(System.getProperty("longhaul.runs", "../results/sweeps"));

    @Test
    void sweep() throws Exception {
        SweepPlan plan = plan();
        RunChecks.requireWritable(plan.folder(RUNS));
        Finished finished = new SweepRun(plan, Runtime.getRuntime().availableProcessors(), System.out)
                .run(plan.folder(RUNS));
        System.out.println("sweep: " + finished.page().toAbsolutePath().normalize());
        assertTrue(finished.safe(), "a violation of safety; see " + finished.page());
    }

    private static SweepPlan plan() throws IOException {
        try {
            Path file = UserPaths.find(System.getProperty("sweep", "chaos-tests/sweeps/example.yaml"));
            return StoredSweeps.read(file, plan -> plan.folder(RUNS));
        } catch (BadFile wrong) {
            throw RunChecks.plain(wrong.getMessage());
        }
    }
}
