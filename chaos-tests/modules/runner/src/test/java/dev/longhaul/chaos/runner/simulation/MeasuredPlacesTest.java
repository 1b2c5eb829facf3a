package dev.longhaul.chaos.runner.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Measured;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.PairProbe;
import dev.longhaul.results.record.TrialRecord.Phases;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MeasuredPlacesTest {
    private static final long MILLI = 1_000_000;
    private static final World WORLD = World.load("three-az");
    private static final Cell CELL = new Cell(WORLD.name(), new Timeouts(150 * MILLI, 300 * MILLI, 75 * MILLI), "all");
    private static final LinkId LINK = LinkId.nodes(0, 1);

    /** A trial that found a round trip between two nodes. */
    private static List<TrialRecord> measured(long roundTrip) {
        return List.of(new TrialRecord(1, "c1", "t1", CELL, "containers", TrialKind.QUIET, List.of(), 1, 0,
                new Phases(1, 2, 3, 4, 5, 6, 7), Outcome.OK, true, "", -1,
                List.of(new PairProbe(0, 1, WORLD.roundTrip(LINK), roundTrip, true)), List.of(), List.of()));
    }

    @Test
    void bothDirectionsShareWhatWasMeasuredBeyondWhatWasAsked() {
        long beyond = 800_001;
        SortedMap<LinkId, Long> delays = MeasuredPlaces.delays(WORLD, measured(WORLD.roundTrip(LINK) + beyond));
        assertEquals(Map.of(LINK, WORLD.delay(LINK) + 400_000, LINK.reversed(), WORLD.delay(LINK.reversed()) + 400_001),
                delays);
    }

    @Test
    void aPairThatIsNearerThanAskedHasNoNegativeDelay() {
        assertEquals(Map.of(LINK, 0L, LINK.reversed(), 0L), MeasuredPlaces.delays(WORLD, measured(0)));
    }

    @Test
    void withoutARealTrialThereIsNothing() {
        assertEquals(Map.of(), MeasuredPlaces.delays(WORLD, List.of()));
        assertEquals(Map.of(WORLD.name(), Measured.NOTHING),
                MeasuredPlaces.of(List.of(WORLD), List.of(), List.of()));
    }

    @Test
    void aTwinOverLongerLinksTakesLongerAndIsTheSameEachTime() {
        Map<LinkId, Long> far = new TreeMap<>();
        WORLD.nodeLinks().forEach(link -> far.put(link, 40 * MILLI));
        Extent extent = new Extent(List.of(TrialKind.KILL), 100, 100, 0, 0.5, Clients.NONE, 0, 1, 0);
        SimulatedCell asked = Twin.measure(WORLD, CELL, extent, 5);
        SimulatedCell measured = Twin.measure(WORLD, new Measured(far, List.of()), CELL, extent, 5);
        assertEquals(measured, Twin.measure(WORLD, new Measured(far, List.of()), CELL, extent, 5));
        assertNotEquals(asked, measured);
        assertTrue(median(measured) > median(asked) + 60 * MILLI, median(asked) + " and " + median(measured));
    }

    private static long median(SimulatedCell cell) {
        List<Long> times = cell.kinds().get(0).timeToLeader().observed();
        return times.get(times.size() / 2);
    }
}
