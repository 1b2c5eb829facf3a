package dev.longhaul.chaos.experiment;

import static org.assertj.core.api.Assertions.withinPercentage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.RunProperties;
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
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class ProgressLinesTest {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final Console console = new Console(new PrintStream(bytes, true, StandardCharsets.UTF_8));
    private final Plan plan = Plan.of(new RunProperties(Map.of("regions", "three-az", "suites", "Failover")).run(1));
    private final Cell cell = plan.cells().get(0).cell();
    private final ProgressLines lines = new ProgressLines(console,
            new RunProgress(Scheduler.queues(plan, false), ClusterLimit.fixed(1), Long.MAX_VALUE, false),
            new RunHeader(RunHeader.FORMAT, "run", "", "", 1, "processes", "", Map.of(), List.of(), List.of(), Map.of(),
                    Map.of(), Map.of(), "running", -1, 0, 0));

    private void trial(String name, boolean valid, Outcome outcome, boolean imprecise) {
        lines.trial(new TrialRecord(1, "c1", name, cell, "processes", TrialKind.KILL, List.of(), 1, 0,
                new Phases(1, 2, 3, 4, 5, 6, 7), outcome, valid, "", RunEvent.NO_LEADER, List.of(), List.of(),
                List.of()), "leader kill", "result of " + name, imprecise);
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
        lines.configuration(cell, 0);
        lines.configuration(cell, 0);

        assertThat(printed()).satisfiesExactly(line -> assertThat(line).contains("Warning", "result of t2"),
                line -> assertThat(line).contains("Warning", "result of t4"), line -> assertThat(line).contains(
                        "1/3 " + cell.label(), "5 trials", "2 discarded", "1 too imprecise", "1 without recovery"));
    }

    @Test
    void theLastRunningTrialsHaveNoEstimate() {
        List<TrialQueue> queues = Scheduler.queues(plan, false);
        RunProgress progress = new RunProgress(queues, ClusterLimit.fixed(1), Long.MAX_VALUE, false);
        assertThat(progress.now().text()).endsWith(" left");

        queues.forEach(queue -> queue.remove(type -> true));
        assertThat(progress.now().text()).doesNotContain("left");
    }

    @Test
    void aRunThatIsSlowerThanPlannedIsEstimatedFromItsPaceUpToTheBudget() {
        List<TrialQueue> queues = Scheduler.queues(plan, false);
        long later = System.nanoTime() + Duration.ofHours(1).toNanos();
        RunProgress unlimited = new RunProgress(queues, ClusterLimit.fixed(4), Long.MAX_VALUE, false);
        RunProgress limited = new RunProgress(queues, ClusterLimit.fixed(4), later + Duration.ofMinutes(30).toNanos(),
                false);

        TrialQueue first = queues.get(0);
        double rest = (double) (queues.get(1).demand().total() + queues.get(2).demand().total())
                / first.demand().total();
        while (first.hasTrial(Allowance.unlimited(0))) {
            TrialQueue.Entry entry = first.poll(Allowance.unlimited(0), OptionalInt.empty(), OptionalInt.empty())
                    .orElseThrow();
            first.finish(entry, entry.duration(), true, true);
        }

        // One of three configurations took an hour.
        assertThat(unlimited.at(later).left() / 3600e9).isCloseTo(rest, withinPercentage(15));
        assertThat(limited.at(later).text()).endsWith(", 30:00 left");
    }

    @Test
    void lackOfTimeIsReportedOnceForTheWholeRunAndOtherReasonsAtOnce() {
        lines.skipped(cell, Map.of(TrialKind.KILL, 4), Skip.NO_TIME);
        lines.skipped(plan.cells().get(1).cell(), Map.of(TrialKind.KILL, 5), Skip.NO_TIME);
        lines.skipped(cell, Map.of(TrialKind.QUIET, 1), Skip.HOST_BUSY);
        lines.skippedForTime();

        assertThat(printed()).satisfiesExactly(line -> assertThat(line).contains("1 steady state", LeftOut.BUSY),
                line -> assertThat(line).contains("Skipped 9 trials", "(9 leader kill)", "-Dbudget"));
    }
}
