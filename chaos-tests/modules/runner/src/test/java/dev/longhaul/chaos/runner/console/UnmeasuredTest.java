package dev.longhaul.chaos.runner.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.runner.Header;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.TrialTypes;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.export.JunitXml;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunFormat;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.PairProbe;
import dev.longhaul.results.record.TrialRecord.Phases;
import dev.longhaul.results.verdict.UnmeasuredTopologies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnmeasuredTest {
    private static final int COUNTS = 1;
    private static final int DOES_NOT = 0;

    private final RunConfig selection = new RunProperties(
            Map.of("regions", "single-zone,us-eu-ap", "timeouts", "150-300"))
            .run(1);
    private final Plan plan = Plan.of(selection);
    private final List<TrialRecord> trials = new ArrayList<>();

    private void trial(int cell, TrialKind kind, int counts, Outcome outcome) {
        Cell of = plan.cells().get(cell).cell();
        String name = "t" + (trials.size() + 1);
        trials.add(new TrialRecord(1, "c1", name, of, "processes", kind, List.of(), 1, 0,
                new Phases(1, 2, 3, 4, 5, 6, 7), outcome, counts == COUNTS, "", -1, List.of(),
                List.of(new PairProbe(0, 1, 1, 9_000_000, counts == COUNTS)), List.of()));
    }

    private Analysis analysis() {
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS)) {
            return Analysis.of(Run.of(Path.of("run"),
                    new Header(selection, plan, backend, List.of(), "run", Instant.EPOCH).running())
                    .withTrials(trials));
        }
    }

    /** Cells are: single-zone, us-eu-ap, the same without protection. */
    @Test
    void aWorldIsMeasuredWhenItsLeaderWasLostInEachWayOfOneCell() {
        trial(0, TrialKind.COLD_START, COUNTS, Outcome.OK);
        trial(0, TrialKind.KILL, COUNTS, Outcome.OK);
        trial(0, TrialKind.CUT_OFF, DOES_NOT, Outcome.OK);
        trial(1, TrialKind.KILL, COUNTS, Outcome.OK);
        trial(2, TrialKind.CUT_OFF, COUNTS, Outcome.OK);
        assertEquals(List.of("single-zone", "us-eu-ap"), Unmeasured.worlds(analysis()));
        trial(1, TrialKind.CUT_OFF, COUNTS, Outcome.OK);
        assertEquals(List.of("single-zone"), Unmeasured.worlds(analysis()));
    }

    @Test
    void thatNobodyEverLeadsIsAResult() {
        trial(0, TrialKind.KILL, COUNTS, Outcome.FAILED_TO_START);
        trial(2, TrialKind.KILL, DOES_NOT, Outcome.FAILED_TO_START);
        assertEquals(List.of("us-eu-ap"), Unmeasured.worlds(analysis()));
    }

    @Test
    void aRunThatMeasuredNothingIsNeitherASuccessNorUnsafeAndSaysWhatHelps() {
        trial(0, TrialKind.KILL, DOES_NOT, Outcome.OK);
        trial(2, TrialKind.CUT_OFF, DOES_NOT, Outcome.OK);
        assertEquals(ExitCode.UNKNOWN, analysis().evaluation().ending(false).exit());
        String told = Unmeasured.told(analysis()).orElseThrow();
        assertTrue(told.startsWith("Not measured: single-zone, us-eu-ap. The host was too busy for real trials.")
                && told.contains("Close other programs"), told);
    }

    @Test
    void anInterruptedRunDoesNotBlameTheHostForTheTrialsThatItNeverRan(@TempDir Path folder) throws IOException {
        trial(0, TrialKind.KILL, DOES_NOT, Outcome.OK);
        ObjectNode header = RunFormat.MAPPER.valueToTree(analysis().run().header());
        Files.writeString(folder.resolve("run.json"), header.put("status", "interrupted").toString());
        Run run = Run.of(folder, RunReader.header(folder));

        assertEquals("Not measured: single-zone, us-eu-ap. Required trials did not finish.",
                Unmeasured.told(Analysis.of(run.withTrials(trials))).orElseThrow());
    }

    @Test
    void junitXmlHasAnErrorForEachTopologyThatWasNotMeasured() {
        trial(0, TrialKind.KILL, COUNTS, Outcome.FAILED_TO_START);
        assertEquals(ExitCode.UNKNOWN, analysis().evaluation().ending(false).exit());
        String xml = JunitXml.of(new Facts(analysis()));
        assertTrue(xml.contains("<error message=\"Not measured: us-eu-ap.") && !xml.contains("measured: single"), xml);
    }

    @Test
    void theEvaluationRequiresExactlyTheTrialsOfTheFailoverStage() {
        TrialTypes.all().forEach(type -> assertEquals(type.stage() == TrialType.Stage.FAILOVER,
                UnmeasuredTopologies.isRequired(type.kind()), type.kind().label()));
    }
}
