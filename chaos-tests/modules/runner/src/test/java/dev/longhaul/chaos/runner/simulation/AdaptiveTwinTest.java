package dev.longhaul.chaos.runner.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.input.Clients;
import dev.longhaul.raft.Options;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.run.SimulatedCells;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Timeouts that follow the links, in virtual time. */
class AdaptiveTwinTest {
    private static final double SECOND = 1e9;

    private static double median(String world, Timeouts timeouts) {
        Extent extent = new Extent(List.of(TrialKind.KILL), 300, 300, 0, 0.5, Clients.NONE, 0, 1, 0);
        SimulatedCell twin = Twin.measure(World.load(world), new Cell(world, timeouts, "all"), extent, 1);
        assertEquals(List.of(), twin.violations());
        return SimulatedCells.result(twin).recovery(TrialKind.KILL).orElseThrow().timeToLeader().median()
                .map(Quantile::value).orElseThrow() / SECOND;
    }

    /** There the shortest timeout holds: 300 to 600 ms, of which the sooner of two survivors waits 400 in the mean, half a heartbeat less. */
    @Test
    void inOneDataCentreALeaderIsReplacedAsSoonAsPausesAllow() {
        assertEquals(0.34, median("single-zone", Timeouts.ADAPTIVE), 0.04);
    }

    @Test
    void farApartTheyAreSoonerThanWhatTheyBeginWith() {
        Timeouts begun = new Timeouts(Timeouts.ADAPTIVE.min(), Timeouts.ADAPTIVE.max(), Timeouts.ADAPTIVE.heartbeat());
        double adaptive = median("us-eu-ap", Timeouts.ADAPTIVE);
        assertTrue(adaptive < 0.9 * median("us-eu-ap", begun), () -> adaptive + " s");
    }

    /** Reports judge by the same limits as nodes have. */
    @Test
    void recordsKnowTheLeastTimeoutOfTheNodes() {
        Timeouts timeouts = Timeouts.ADAPTIVE;
        Options options = new Options(timeouts.min(), timeouts.max(), timeouts.heartbeat(), true, true, true, 1, 1)
                .adapting();
        assertEquals(options.leastElectionTimeout(), timeouts.least());
    }
}
