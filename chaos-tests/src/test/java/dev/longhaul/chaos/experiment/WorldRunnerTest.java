package dev.longhaul.chaos.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.NoClusters;
import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.RunConfig;
import dev.longhaul.chaos.scenario.RunProperties;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.RunWriter;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which cells of a world run, and in which order, in virtual time. */
class WorldRunnerTest {
    private static final long MILLI = 1_000_000;

    @TempDir
    private Path runs;
    private final Spoilt spoilt = new Spoilt();
    private Lag lag = Lag.NONE;
    private UnaryOperator<Backend> place = UnaryOperator.identity();
    private boolean failed;
    private boolean crowded;
    private Map<String, String> chosen = Map.of("cluster", "simulated", "regions", "single-zone", "suites",
            "TimeToLeader,SplitBrain", "faults", "cut-off", "trials", "1");

    /** @param most worlds at once of two, of which this is one */
    private Run run(int most, long deadline) throws IOException {
        RunConfig selection = new RunProperties(chosen).run(1);
        Plan plan = Plan.of(selection);
        Turns turns = new Turns(2, most, since -> lag, () -> 0, line -> {});
        try (Backend backend = place.apply(Backend.open("simulated", ImageNames.DEFAULTS))) {
            Header header = new Header(selection, plan, backend, List.of(), "run", Instant.EPOCH);
            RunWriter writer = new RunWriter(runs.resolve("run"), header.running());
            TrialLog log = new TrialLog(writer, new Console(new PrintStream(OutputStream.nullOutputStream())),
                    selection.suites(), new RunProgress(plan, Long.MAX_VALUE));
            WaitingCells waiting = new WaitingCells();
            int world = waiting.add(plan.worlds(), new Streams(1));
            if (crowded) {
                waiting.shareACrowdedMachine();
            }
            WorldRunner runner = new WorldRunner(backend, new RunSystems(selection, backend), waiting, world,
                    new RunTime(deadline, 30_000 * MILLI, turns, spoilt), writer, header.running(), log);
            runner.run();
            failed = runner.failed();
            header.trialsEnded(backend.now(), 0, log);
            writer.header(header.ended(ExitCode.AS_WANTED));
            writer.close();
        }
        return RunReader.read(runs.resolve("run"));
    }

    private static List<String> order(Run run) {
        return run.trials().stream().map(trial -> trial.cell().label()).distinct().toList();
    }

    @Test
    void whereWorldsWaitForEachOtherTheCellThatMindsALateMachineLeastComesFirst() throws IOException {
        assertEquals(List.of("single-zone 800-1200", "single-zone 150-300", "single-zone 50-100",
                "single-zone 150-300 protection=none"), order(run(1, Long.MAX_VALUE)));
    }

    @Test
    void elseTheOrderIsThatOfThePlan() throws IOException {
        assertEquals(List.of("single-zone 50-100", "single-zone 150-300", "single-zone 150-300 protection=none",
                "single-zone 800-1200"), order(run(2, Long.MAX_VALUE)));
    }

    @Test
    void cellsThatMindAsMuchAsThoseInVainAreNotBegun() throws IOException {
        Timeouts middle = new Timeouts(150 * MILLI, 300 * MILLI, 75 * MILLI);
        spoilt.add(middle);
        spoilt.add(middle);
        assertEquals(List.of("single-zone 800-1200"), order(run(1, Long.MAX_VALUE)));
    }

    @Test
    void whatALateMachineKeepsFromBeginningIsNoFailureOfTheHarness() throws IOException {
        place = NoClusters::of;
        lag = new Lag(20 * MILLI, 40 * MILLI);
        Run run = run(1, Long.MAX_VALUE);
        assertFalse(failed);
        assertEquals(List.of(Spoilt.WHY), run.header().cells().stream().map(PlannedCell::leftOut).flatMap(List::stream)
                .map(left -> left.why()).distinct().toList());
    }

    @Test
    void onAPunctualMachineItIsOne() throws IOException {
        place = NoClusters::of;
        run(1, Long.MAX_VALUE);
        assertTrue(failed);
    }

    @Test
    void aCellGoesOnWithItsKillsThoughItsLostRegionsLeaveNoLeader() throws IOException {
        Path world = Files.writeString(runs.resolve("two-regions.yaml"), """
                title: most nodes in one region
                nodes: [us-east-1, us-east-1, eu-west-1]
                clients: [us-east-1]
                source: assumed
                roundTrips: {us-east-1: {eu-west-1: 80}}
                local: {roundTrip: 0.3, source: assumed}
                """);
        chosen = Map.of("cluster", "simulated", "regions", world.toString(), "timeouts", "800-1200", "protection",
                "all", "suites", "TimeToLeader", "faults", "kill,region", "trials", "10");
        crowded = true;
        Run run = run(2, 3_600_000 * MILLI);
        assertEquals(10, run.trials().stream().filter(trial -> trial.kind() == TrialKind.KILL).count());
        assertEquals(List.of(TrialKind.REGION_LOSS + ": 2 consecutive trials ended without a leader"),
                run.header().cells().get(0).leftOut().stream().map(left -> left.kind() + ": " + left.why()).toList());
    }

    @Test
    void noCellBeginsWithoutTimeToOpenItsCluster() throws IOException {
        Run run = run(2, 1);
        assertEquals(List.of("single-zone 50-100"), order(run), "there is time for the first");
        assertEquals(List.of("no time left"), run.header().cells().stream().map(PlannedCell::leftOut)
                .flatMap(List::stream).map(left -> left.why()).distinct().toList());
    }
}
