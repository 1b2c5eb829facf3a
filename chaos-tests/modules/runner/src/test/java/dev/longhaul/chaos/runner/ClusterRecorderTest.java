package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.console.Display;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.Measurement.SustainedLoad.Attempt;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.store.RunWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ClusterRecorderTest {
    @TempDir
    private Path folder;

    private Run chaos() throws IOException {
        RunProperties chosen = new RunProperties(Map.of("cluster", "simulated", "timeouts", "150-300", "regions",
                "single-zone", "for", "10m"));
        return RunReader.read(new Experiment(chosen.chaos(7), new PrintStream(OutputStream.nullOutputStream()))
                .run(folder.resolve("runs")).directory());
    }

    /** Each trial's line is that of a flight that has heard of all before, and the memory that it takes does not grow from trial to trial. */
    @Tag("extended")
    @Test
    void aLongRunIsToldTrialByTrialFromWhatIsLeftOfTheTrialsBefore() throws IOException {
        Run run = chaos();
        List<TrialRecord> trials = run.trials().stream().sorted(Comparator.comparingLong(TrialRecord::t)).toList();
        assertTrue(trials.size() > 10, () -> "trials: " + trials.size());
        int most = 0;
        try (RunWriter writer = new RunWriter(folder.resolve("again"), run.header())) {
            ClusterRecorder flight = new ClusterRecorder(writer, run.header());
            long told = Long.MIN_VALUE;
            for (TrialRecord trial : trials) {
                long from = told;
                told = trial.phases().end();
                long to = told;
                run.events().stream().filter(event -> event.t() >= from && event.t() < to).forEach(flight::accept);
                run.operations().stream().filter(op -> op.end() >= from && op.end() < to).forEach(flight::accept);
                assertEquals(fromTheBeginning(run, trial), told(flight, run, trial), trial.trial());
                most = Math.max(most, flight.kept());
            }
        }
        assertTrue(most < 100, "kept between two trials: " + most);
    }

    private static String told(ClusterRecorder flight, Run run, TrialRecord trial) {
        return flight.told(trial, run.faults().stream().filter(f -> f.trial().equals(trial.trial())).toList());
    }

    private String fromTheBeginning(Run run, TrialRecord trial) throws IOException {
        try (RunWriter writer = new RunWriter(folder.resolve(trial.trial()), run.header())) {
            ClusterRecorder flight = new ClusterRecorder(writer, run.header());
            run.events().stream().filter(event -> event.t() < trial.phases().end()).forEach(flight::accept);
            return told(flight, run, trial);
        }
    }

    /** The cluster's first election is over when the quiet time begins. */
    @Tag("long")
    @Test
    void aQuietTrialIsToldWithTheElectionsOfItsWindowAlone() throws IOException {
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        RunProperties chosen = new RunProperties(Map.of("cluster", "simulated", "timeouts", "2000-4000", "regions",
                "us-eu-ap", "suites", "ElectionFrequency", "twin", "off"));
        Run run = RunReader.read(new Experiment(chosen.run(5), new PrintStream(told, true,
                StandardCharsets.UTF_8)).showing(Display.VERBOSE).run(folder.resolve("quiet")).directory());
        assertTrue(run.events().stream().anyMatch(event -> event instanceof RunEvent.RoleChanged changed
                && changed.role() == Role.Candidate), "somebody was elected");
        assertTrue(told.toString(StandardCharsets.UTF_8).contains("0 elections in 15.0 s"), told::toString);
    }

    /** Ten thousand operations a second for minutes: what is under way is in memory, and nothing of what was. */
    @Tag("extended")
    @Test
    @Timeout(120)
    void aMillionOperationsAreRecordedInASmallHeap() throws IOException, InterruptedException {
        Process recorder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m", "-XX:-UsePerfData", "-cp", System.getProperty("java.class.path"),
                RecorderUnderTest.class.getName(), folder.resolve("recorded").toString(), "1000000")
                .redirectErrorStream(true).start();
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        recorder.getInputStream().transferTo(told);
        assertEquals(0, recorder.waitFor(), () -> told.toString(StandardCharsets.UTF_8));
        assertTrue(told.toString(StandardCharsets.UTF_8).contains("2000000 lines"), told::toString);
    }

    @Test
    void aMissedLoadRulesOutOnceTheClusterIsConfirmed() throws IOException {
        RunHeader stored = RunReader.header(Path.of("../results/src/test/resources/golden-run"));
        Cell builtIn = stored.cells().getFirst().cell();
        Cell cell = new Cell(builtIn.world(), "store", builtIn.timeouts(), "all");
        RunHeader plan = stored.withObjectives(Map.of("load", 20L))
                .withCells(List.of(new RunHeader.PlannedCell(cell, Map.of(), List.of())));
        try (RunWriter run = new RunWriter(folder.resolve("run"), plan)) {
            for (boolean hostBusy : List.of(true, false)) {
                ClusterRecorder recorder = new ClusterRecorder(run, plan);
                Attempt half = new Attempt(20, 200, 100, hostBusy, List.of());
                recorder.accept(new SustainedLoad(1, "c1", "", cell, "", 1, 1, List.of(), List.of(half), false));
                assertFalse(recorder.ruledOut());

                recorder.confirm();

                assertEquals(!hostBusy, recorder.ruledOut());
            }
        }
    }

    @Test
    void onlyAClusterThatFailsBeforeItsConfirmationStopsCounting(@TempDir Path base) throws IOException {
        RunHeader plan = RunReader.header(Path.of("../results/src/test/resources/golden-run"));
        try (RunWriter run = new RunWriter(base.resolve("run"), plan)) {
            for (String cluster : List.of("confirmed", "misread")) {
                ClusterRecorder lines = new ClusterRecorder(run, plan);
                lines.accept(new RunEvent.Up(1, cluster, "", 0));
                if (cluster.equals("confirmed")) {
                    lines.confirm();
                }
                lines.failed(2, Reason.own("no leader was read"));
            }
        }

        assertEquals(List.of("confirmed"),
                RunReader.readOwn(base.resolve("run")).events().stream().map(RunEvent::cluster).toList());
    }
}
