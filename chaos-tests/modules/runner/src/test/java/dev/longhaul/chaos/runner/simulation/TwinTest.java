package dev.longhaul.chaos.runner.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Disturbance;
import dev.longhaul.results.figure.run.Recovery;
import dev.longhaul.results.figure.run.SimulatedCells;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TwinTest {
    private static final long MILLI = 1_000_000;
    private static final long HOUR = 3_600_000_000_000L;

    private static SimulatedCell measured(String world, long min, long max, Extent extent, long seed) {
        World there = World.load(world);
        return Twin.measure(there,
                new Cell(world, new Timeouts(min * MILLI, max * MILLI, min * MILLI / 2), "all"), extent, seed);
    }

    private static CellResult result(SimulatedCell twin) {
        return SimulatedCells.result(twin);
    }

    @Tag("long")
    @Test
    void theSameArgumentsGiveTheSameFiguresOnAnyThreadAndAnotherSeedGivesOthers() {
        Extent extent = Extent.of(20, HOUR, Clients.NONE).withWrites(1);
        SimulatedCell first = measured("us-eu-ap", 150, 300, extent, 1);
        CompletableFuture<SimulatedCell> beside = CompletableFuture
                .supplyAsync(() -> measured("us-eu-ap", 150, 300, extent, 2));
        CompletableFuture<SimulatedCell> again = CompletableFuture
                .supplyAsync(() -> measured("us-eu-ap", 150, 300, extent, 1));
        assertEquals(first, again.join());
        assertNotEquals(first.kinds(), beside.join().kinds());
    }

    @Tag("long")
    @Test
    void eachKindHasAllItsTrialsAndNothingUnsafeIsFound() {
        SimulatedCell twin = measured("three-az", 150, 300, Extent.of(120, HOUR, Clients.NONE), 3);
        CellResult cell = result(twin);
        for (TrialKind kind : List.of(TrialKind.KILL, TrialKind.CUT_OFF)) {
            Recovery recovery = cell.recovery(kind).orElseThrow();
            assertEquals(120, recovery.timeToLeader().n(), kind::name);
            assertEquals(0, recovery.timeToLeader().censoredCount(), kind::name);
            long least = recovery.timeToLeader().min().orElseThrow();
            long most = recovery.timeToLeader().max().orElseThrow();
            assertTrue(least > 70 * MILLI && most < 3000 * MILLI, kind + ": " + least + " to " + most);
        }
        assertTrue(cell.quiet().nanos() >= HOUR, () -> cell.quiet().toString());
        assertEquals(List.of(), twin.violations());
    }

    /** Whoever leads after a cut-off sits elsewhere than who leads after a kill; over these distances that is half of the time to the next leader. */
    @Tag("extended")
    @Test
    void leadersAreKilledAndCutOffInTurnAsInARealRun() {
        Extent both = new Extent(List.of(TrialKind.KILL, TrialKind.CUT_OFF), 60, 60, 0, 0.5, Clients.WORKING, 0, 1,
                0);
        Extent one = new Extent(List.of(TrialKind.KILL), 60, 60, 0, 0.5, Clients.WORKING, 0, 1, 0);
        assertTrue(killed(both) > 1.5 * killed(one), () -> killed(both) + " and " + killed(one));
    }

    private static long killed(Extent extent) {
        return result(measured("us-eu-ap", 150, 300, extent, 6)).recovery(TrialKind.KILL).orElseThrow().timeToLeader()
                .median().orElseThrow().value();
    }

    @Test
    void clientsMayWorkOrRestMeanwhile() {
        for (Clients clients : List.of(Clients.WORKING, Clients.RESTING)) {
            CellResult cell = result(measured("single-zone", 150, 300, Extent.of(5, 0, clients), 4));
            assertEquals(5, cell.recovery(TrialKind.KILL).orElseThrow().timeToLeader().n());
            assertEquals(clients == Clients.WORKING ? 5 : 0,
                    cell.recovery(TrialKind.KILL).orElseThrow().firstWrite().values().stream()
                            .mapToInt(sample -> sample.n()).max().orElse(0));
        }
    }

    @Test
    void writesAreMeasuredUnderEachLeader() {
        CellResult cell = result(measured("us-eu-ap", 800, 1200, Extent.of(1, 0, Clients.NONE).withWrites(1), 5));
        assertEquals(9, cell.writes().size(), "three client regions by three leaders");
        assertTrue(cell.writes().stream()
                .allMatch(w -> w.latency().min().orElseThrow() >= w.bound().orElseThrow() * 9 / 10));
    }

    @Tag("long")
    @Test
    void aCellThatNeverElectsEndsSoonAndSaysSo() {
        SimulatedCell twin = measured("us-eu-ap", 50, 100, Extent.of(1000, 96 * HOUR, Clients.NONE), 6);
        CellResult cell = result(twin);
        assertTrue(cell.quiet().leaderlessShare() > 0.5, () -> cell.quiet().toString());
        assertTrue(cell.quiet().nanos() < 3 * HOUR, () -> cell.quiet().toString());
        assertTrue(cell.trials().get(TrialKind.KILL).run() < 1000, () -> cell.trials().toString());
    }

    @Test
    void aKindEndsWhenItsMedianIsKnownWellEnough() {
        Extent extent = new Extent(List.of(TrialKind.KILL), 50, 2000, 0.10, 0.5, Clients.NONE, 0, 1, 0);
        Recovery kill = result(measured("three-az", 150, 300, extent, 7)).recovery(TrialKind.KILL).orElseThrow();
        var median = kill.timeToLeader().median().orElseThrow();
        assertTrue(kill.timeToLeader().n() < 2000, () -> "n = " + kill.timeToLeader().n());
        assertTrue(median.interval().high() - median.interval().low() <= 0.20 * median.value(), median::toString);
    }

    private static Extent under(String fault, int trials, double precision, Clients clients) {
        return new Extent(List.of(), List.of(new NamedSchedule(fault, new ScheduleChoice.Named(fault))),
                Math.min(20, trials), trials, precision, 0.5, clients, 0, 1, 0);
    }

    private static Disturbance disturbance(SimulatedCell twin) {
        return SimulatedCells.disturbances(twin).get(0);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.INCLUDE, names = {"PAUSE", "POWER_CUT", "REGION_LOSS", "REFUSE"})
    void everyKindThatTakesTheLeaderAwayHasATimeToTheNext(TrialKind kind) {
        Extent extent = new Extent(List.of(kind), 30, 30, 0, 0.5, Clients.NONE, 0, 1, 0);
        SimulatedCell twin = measured("us-eu-ap", 800, 1200, extent, 11);
        Recovery recovery = result(twin).recovery(kind).orElseThrow();
        assertEquals(30, recovery.timeToLeader().n());
        assertEquals(0, recovery.timeToLeader().censoredCount());
        assertTrue(recovery.timeToLeader().min().orElseThrow() > 100 * MILLI, recovery::toString);
        assertEquals(List.of(), twin.violations());
    }

    @Test
    void aRegionThatHoldsAllNodesLeavesNobodyToLead() {
        Extent extent = new Extent(List.of(TrialKind.REGION_LOSS), 100, 100, 0, 0.5, Clients.NONE, 0, 1, 0);
        CellResult cell = result(measured("single-zone", 150, 300, extent, 12));
        Sample lost = cell.recovery(TrialKind.REGION_LOSS).orElseThrow().timeToLeader();
        assertEquals(20, lost.censoredCount(), "twenty in a row are enough");
        assertEquals(20, lost.n());
    }

    /** Every fault that a sweep may name, on five nodes. */
    @Tag("extended")
    @Test
    void everyDisturbanceTakesEffectAndIsHealed() {
        World five = World.load("global-5");
        Cell cell = new Cell("global-5", new Timeouts(800 * MILLI, 1600 * MILLI, 200 * MILLI), "all");
        for (String fault : ScheduleChoice.words()) {
            if (!BackendFactory.supports("simulated").contains(new ScheduleChoice.Named(fault).kind())) {
                continue;
            }
            SimulatedCell twin = Twin.measure(five, cell, under(fault, 3, 0, Clients.WORKING), 13);
            Disturbance seen = disturbance(twin);
            assertEquals(3, seen.run(), fault);
            assertEquals(3, seen.elected().n(), fault);
            assertEquals(0, seen.failedToRecover(), fault);
            assertEquals(3, seen.leaderless().n(), fault);
            assertEquals(List.of(), twin.violations(), fault);
            assertTrue(result(twin).recoveries().isEmpty(), fault + " has no time to the next leader");
        }
    }

    @Test
    void aFaultThatUnseatsTheLeaderIsToldFromOneThatDoesNot() {
        Disturbance killed = disturbance(measured("us-eu-ap", 400, 600, under("restart", 30, 0, Clients.NONE), 14));
        assertTrue(killed.elected().share() > 0.9, killed::toString);
        assertTrue(killed.leaderless().median().orElseThrow().value() > 100 * MILLI, killed::toString);
        Disturbance bridged = disturbance(measured("us-eu-ap", 400, 600, under("bridge", 30, 0, Clients.NONE), 14));
        assertEquals(0, bridged.elected().hits(), bridged::toString);
        assertEquals(0, bridged.leaderless().median().orElseThrow().value(), bridged::toString);
    }

    @Test
    void aDisturbanceEndsWhenItsShareOfElectionsIsKnownWellEnough() {
        Disturbance tight = disturbance(measured("us-eu-ap", 400, 600, under("bridge", 500, 0.05, Clients.NONE), 15));
        assertEquals(70, tight.run(), "none of 70 bounds the share to less than 10 %, none of 20 does not");
        assertTrue(tight.elected().interval().high() <= 0.10, tight::toString);
        Disturbance wide = disturbance(measured("us-eu-ap", 400, 600, under("bridge", 60, 0.02, Clients.NONE), 15));
        assertEquals(60, wide.run());
    }

    @Test
    void anExtentThatCannotBeIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> Extent.of(0, HOUR, Clients.NONE));
        assertThrows(IllegalArgumentException.class,
                () -> new Extent(List.of(TrialKind.BRIDGE), 1, 1, 0, 0.5, Clients.NONE, 0, 1, 0));
        assertThrows(IllegalArgumentException.class,
                () -> Twin.measure(World.load("three-az"), new Cell("us-eu-ap",
                        new Timeouts(150 * MILLI, 300 * MILLI, 75 * MILLI), "all"), Extent.of(1, 0, Clients.NONE), 1));
    }
}
