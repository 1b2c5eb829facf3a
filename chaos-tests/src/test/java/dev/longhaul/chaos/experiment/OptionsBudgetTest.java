package dev.longhaul.chaos.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.Plan.CellPlan;
import dev.longhaul.chaos.scenario.Plan.WorldPlan;
import dev.longhaul.chaos.scenario.RunConfig;
import dev.longhaul.chaos.scenario.RunProperties;
import dev.longhaul.chaos.scenario.SystemChoice;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.RunWriter;
import dev.longhaul.results.record.TrialKind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of options for which the budget of a run has no room, in virtual time. */
class OptionsBudgetTest {
    @TempDir
    private Path runs;

    @Test
    void anOptionWithoutRoomForItsFirstTrialsIsLeftOutByName() throws IOException {
        RunConfig selection = new RunProperties(Map.of("cluster", "simulated", "regions", "single-zone", "timeouts",
                "150-300,300-600", "suites", "TimeToLeader", "faults", "kill", "trials", "2")).run(1);
        Plan plan = Plan.of(selection);
        List<CellPlan> options = plan.cells().stream().map(OptionsBudgetTest::option).toList();
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        try (Backend backend = Backend.open("simulated", ImageNames.DEFAULTS)) {
            Header header = new Header(selection, plan, backend, List.of(), "run", Instant.EPOCH);
            RunWriter writer = new RunWriter(runs.resolve("run"), header.running());
            TrialLog log = new TrialLog(writer, new Console(new PrintStream(told, true, StandardCharsets.UTF_8)),
                    selection.suites(), new RunProgress(plan, Long.MAX_VALUE));
            long begun = backend.now();
            WaitingCells waiting = new WaitingCells();
            int world = waiting.add(List.of(new WorldPlan(plan.worlds().get(0).world(), options)), new Streams(1));
            WorldRunner runner = new WorldRunner(backend, new RunSystems(selection, backend), waiting, world,
                    RunTime.until(begun + 1), writer,
                    header.running(), log);
            runner.run();
            assertFalse(runner.failed());
            header.trialsEnded(backend.now(), begun, log);
            writer.header(header.ended(ExitCode.AS_WANTED));
            writer.close();
        }

        Run run = RunReader.read(runs.resolve("run"));
        assertTrue(run.trials().stream().allMatch(trial -> trial.cell().equals(options.get(0).cell())));
        assertFalse(run.trials().isEmpty(), "the first always runs");
        assertEquals(List.of(new LeftOut(TrialKind.KILL, 2, "the time budget was too short for the first trials")),
                run.header().cells().get(1).leftOut());
        assertTrue(told.toString(StandardCharsets.UTF_8).contains("skipped 2 trials (2 leader kill): the time budget"),
                told::toString);
    }

    private static CellPlan option(CellPlan cell) {
        SystemChoice system = cell.system();
        return new CellPlan(cell.cell(),
                new SystemChoice(system.described(), system.timeouts(), Optional.of(List.of())),
                cell.trials(), cell.rounds(), cell.underLoad(), cell.workload(), cell.never());
    }
}
