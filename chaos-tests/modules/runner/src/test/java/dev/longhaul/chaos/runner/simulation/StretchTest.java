package dev.longhaul.chaos.runner.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.run.JoinedCell;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.store.SweepDirectory;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StretchTest {
    private static final long MILLI = 1_000_000;
    private static final long HOUR = 3_600_000_000_000L;
    private static final World WORLD = World.load("us-eu-ap");

    private static Cell cell(long min, long max) {
        return new Cell(WORLD.name(), new Timeouts(min * MILLI, max * MILLI, min * MILLI / 2), "all");
    }

    private static Extent extent(List<TrialKind> kinds, List<String> disturbances, int most, double precision) {
        return new Extent(kinds,
                disturbances.stream().map(name -> new NamedSchedule(name, new ScheduleChoice.Named(name))).toList(),
                most, most, precision, 0.5, Clients.NONE, HOUR, 400, 1);
    }

    private static List<Optional<SimulatedCell>> parts(Cell cell, Extent extent) {
        return Stretch.of(extent).stream().map(stretch -> Twin.measure(WORLD, cell, extent, 5, stretch)).toList();
    }

    @Tag("extended")
    @Test
    void theStretchesOfACellComeTogetherToWhatItIsInOneGo() {
        Extent extent = extent(List.of(TrialKind.KILL, TrialKind.CUT_OFF, TrialKind.REGION_LOSS), List.of("bridge"),
                1040, 0);
        List<Optional<SimulatedCell>> parts = parts(cell(400, 800), extent);
        assertEquals(7, parts.size(), "two for each series of trials, and one without a fault");
        assertEquals(SweepDirectory.line(Twin.measure(WORLD, cell(400, 800), extent, 5)),
                SweepDirectory.line(JoinedCell.of(parts.stream().map(Optional::orElseThrow).toList())));
    }

    /** Twenty trials without a leader end a cell early: a stretch cannot know how many there were before it. */
    @Test
    void aCellThatEndsEarlyHasToBeMeasuredWhole() {
        Extent extent = extent(List.of(TrialKind.KILL), List.of(), 1040, 0);
        assertTrue(parts(cell(50, 100), extent).contains(Optional.empty()));
    }

    @Test
    void aSmallCellAndOneOfSomePrecisionAreOneStretch() {
        assertEquals(1, Stretch.of(extent(List.of(TrialKind.KILL), List.of(), 1000, 0)).size());
        assertEquals(1, Stretch.of(extent(List.of(TrialKind.KILL), List.of(), 20_000, 0.05)).size());
    }
}
