package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.chaos.runner.simulation.Extent;
import dev.longhaul.chaos.runner.simulation.Twin;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DelayChange;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.PairProbe;
import dev.longhaul.results.record.TrialRecord.Phases;
import dev.longhaul.results.record.TwinRecord;
import dev.longhaul.results.record.store.RunWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TwinsTest {
    private static final long MILLI = 1_000_000;

    private static Extent extent(String load) {
        Plan plan = Plan.of(new RunProperties(Map.of("regions", "single-zone", "timeouts", "150-300", "load", load))
                .run(1));
        return Twins.extent(plan.cells().get(0), 7, 1000);
    }

    @Test
    void aTwinHasTheClientsAndTheLossesOfItsCell() {
        assertEquals(Clients.WORKING, extent("on").clients());
        assertEquals(Clients.RESTING, extent("off").clients());
        assertEquals(List.of(TrialKind.KILL, TrialKind.CUT_OFF, TrialKind.DEAF, TrialKind.MUTE), extent("on").kinds());
        assertEquals(7, extent("on").quiet());
    }

    @Test
    void aTwinHasTheLinksThatItsRunMeasuredAndTheyAreKeptBesideIt(@TempDir Path runs) throws IOException {
        RunConfig selection = new RunProperties(
                Map.of("regions", "single-zone,three-az", "timeouts", "150-300", "suites",
                        "WriteLatency", "faults", "kill"))
                .run(1);
        Plan plan = Plan.of(selection);
        Cell real = plan.cells().get(0).cell();
        Path directory = runs.resolve("run");
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS);
                RunWriter writer = new RunWriter(directory,
                        new Header(selection, plan, backend, List.of(), "run", Instant.EPOCH).running())) {
            writer.accept(new TrialRecord(1, "c1", "t1", real, "processes", TrialKind.QUIET, List.of(), 1, 0,
                    new Phases(1, 2, 3, 4, 5, 6, 7), Outcome.OK, true, "", -1,
                    List.of(new PairProbe(0, 1, MILLI, 3 * MILLI, true)), List.of(), List.of()));
            new Twins(plan, 1, 1_000_000_000L, ElectionTimer.RESET, writer, new Console(System.out)).run(8, 0);
        }
        Run run = RunReader.read(directory);
        assertEquals(List.of("twin1", "twin2"), run.twins().stream().map(TwinRecord::cluster).toList());
        assertEquals(List.of(new DelayChange(8, "twin2", "", 0, 1, 3 * MILLI / 2, DelayChange.MEASURED),
                new DelayChange(8, "twin2", "", 1, 0, 3 * MILLI / 2, DelayChange.MEASURED)), run.links());
    }

    @Tag("long")
    @Test
    void theSimulationSpreadsLeaderFailuresOverTheRegionsLikeTheRealTrials(@TempDir Path runs) throws IOException {
        RunConfig config = new RunProperties(
                Map.of("regions", "us-eu-ap", "timeouts", "800-1200", "suites", "TimeToLeader", "faults", "kill"))
                .run(1);
        Plan plan = Plan.of(config);
        Path directory = runs.resolve("run");
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS);
                RunWriter writer = new RunWriter(directory,
                        new Header(config, plan, backend, List.of(), "run", Instant.EPOCH).running())) {
            new Twins(plan, 1, 0, ElectionTimer.RESET, writer, new Console(System.out)).run(8, 0);
        }

        var regions = RunReader.read(directory).twins().get(0).lostRegions();
        assertEquals(3, regions.size());
        regions.forEach(region -> assertEquals(Twins.FAILOVERS / 3.0, region.losses(), 5, regions.toString()));
    }

    @Test
    void clientsThatWorkResetTimersToo() {
        assertTrue(median(Clients.WORKING) > median(Clients.RESTING) + 100 * MILLI);
    }

    private static long median(Clients clients) {
        World world = World.load("single-zone");
        Cell cell = new Cell(world.name(), new Timeouts(800 * MILLI, 1200 * MILLI, 400 * MILLI), "all");
        Extent extent = new Extent(List.of(TrialKind.KILL), 100, 100, 0, 0.5, clients, 0, 1, 0);
        SimulatedCell measured = Twin.measure(world, cell, extent, 5);
        List<Long> times = measured.kinds().get(0).timeToLeader().observed();
        return times.get(times.size() / 2);
    }
}
