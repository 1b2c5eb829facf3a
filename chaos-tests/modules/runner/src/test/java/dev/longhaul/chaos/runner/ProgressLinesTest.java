package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.chaos.runner.console.Progress;
import dev.longhaul.chaos.scheduler.Skip;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.Phases;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProgressLinesTest {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final Console console = new Console(new PrintStream(bytes, true, StandardCharsets.UTF_8));
    private final Plan plan = Plan.of(new RunProperties(Map.of("regions", "three-az", "suites", "Failover")).run(1));
    private final Cell cell = plan.cells().getFirst().cell();
    private final ProgressLines lines = new ProgressLines(console,
            () -> new Progress("trials", 0, 0, 0, Progress.UNKNOWN),
            new RunHeader(RunHeader.FORMAT, "run", "", "", 1, "processes", "", Map.of(), List.of(), List.of(),
                    List.of(),
                    Map.of(), Map.of(), Map.of(), "running", -1, 0, 0));

    private void trial(String name, boolean valid, Outcome outcome, boolean imprecise) {
        trial(name, valid, outcome, imprecise, false);
    }

    private void trial(String name, boolean valid, Outcome outcome, boolean imprecise, boolean repeats) {
        TrialRecord trial = new TrialRecord(1, "c1", name, cell, "processes", TrialKind.KILL, List.of(), 1, 0,
                new Phases(1, 2, 3, 4, 5, 6, 7), outcome, valid, "", RunEvent.NO_LEADER, List.of(), List.of(),
                List.of());
        lines.trial(new TrialLog.Line(trial, "leader kill", "result of " + name, "", imprecise), repeats);
    }

    private List<String> printed() {
        return bytes.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void theFirstProblemOfEachKindIsAWarningAndAllAreCounted() {
        trial("t1", true, Outcome.OK, false);
        trial("t2", false, Outcome.OK, false);
        trial("t3", false, Outcome.OK, false);
        trial("t4", true, Outcome.NOT_RECOVERED, false);
        trial("t5", true, Outcome.OK, true);
        lines.ended(cell, 1, 3);

        assertThat(printed()).satisfiesExactly(line -> assertThat(line).contains("Warning", "result of t2"),
                line -> assertThat(line).contains("Warning", "result of t4"), line -> assertThat(line).contains(
                        "1/3 " + cell.label(), "5 trials", "2 discarded", "1 too imprecise", "1 without recovery"));
    }

    @Test
    void aDiscardedTrialThatIsRepeatedIsNoWarning() {
        trial("t1", false, Outcome.OK, false, true);
        lines.skipped(cell, Map.of(TrialKind.QUIET, 1), Skip.HOST_BUSY);

        assertThat(printed()).singleElement().asString().contains("1 steady state", LeftOut.BUSY);
    }
}
