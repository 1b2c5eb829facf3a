package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.run.MachineLoad;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.PairProbe;
import dev.longhaul.results.testdata.SyntheticTwins;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run beside other programs, which made links between its nodes late. */
class BusyTest {
    private static final long LATE = 2_000_000_000;
    private static final Set<String> CONDEMNING = Set.of("✕ Fail", "o tested setting works", "setting tested");

    private static Run busy(Run run) {
        List<TrialRecord> trials = run.trials().stream().map(t -> new TrialRecord(t.t(), t.cluster(), t.trial(),
                t.cell(), t.backend(), t.kind(), t.suites(), t.seed(), t.cap(), t.phases(), t.outcome(), t.valid(),
                t.reason(), t.leader(), late(t.before()), late(t.after()), t.traffic())).toList();
        return run.withTrials(trials);
    }

    private static List<PairProbe> late(List<PairProbe> pairs) {
        return pairs.stream().map(p -> new PairProbe(p.a(), p.b(), p.configured(), p.configured() + LATE, false))
                .toList();
    }

    @Tag("long")
    @Test
    void aRunOnABusyMachineSaysThatNothingCouldBeMeasuredAndWhatToDo() {
        Map<String, String> files = Report.files(Analysis.of(busy(Runs.WHOLE)));
        String title = "Longhaul: The host was too busy to measure any setting";
        assertEquals("# " + title, files.get("report.md").lines().findFirst().orElseThrow());
        assertTrue(files.get("report.html").contains("<title>" + title + "</title>"));
        assertTrue(files.get("report.md").contains("up to 2 s above target"));
    }

    @Tag("long")
    @Test
    void whatWasNotMeasuredIsCalledUnusableNowhere() {
        Map<String, String> files = Report.files(Analysis.of(busy(Runs.WHOLE)));
        files.forEach((name, text) -> CONDEMNING.forEach(word -> assertFalse(
                text.replaceAll("(?s)id=\"verdicts\".*?</table>", "").contains(word), name + " says " + word)));
        assertTrue(files.get("junit.xml").contains("the host was busy"));
    }

    @Tag("long")
    @Test
    void theSimulationRecommendsNothingWhereNothingWasMeasured() {
        String report = Report.files(Analysis.of(busy(Runs.WHOLE).withTwins(SyntheticTwins.with(Runs.WHOLE).twins())))
                .get("report.md");
        String title = report.lines().findFirst().orElseThrow();
        assertEquals("# Longhaul: The host was too busy to measure any setting", title);
        assertFalse(report.contains("disagrees"), "a busy machine is no yardstick for a twin");
    }

    @Tag("long")
    @Test
    void aFewTrialsWithALateLinkAreNoBusyMachine() {
        MachineLoad machine = Analysis.of(Runs.WHOLE).figures().machine();
        assertTrue(machine.late() > 0 && machine.worst() > 0);
        assertFalse(machine.busy());
    }
}
