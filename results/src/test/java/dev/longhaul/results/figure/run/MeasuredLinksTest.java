package dev.longhaul.results.figure.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.figure.run.MeasuredLinks.Pair;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.PairProbe;
import dev.longhaul.results.record.TrialRecord.Phases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MeasuredLinksTest {
    private static final Phases PHASES = new Phases(1, 2, 3, 4, 5, 6, 7);

    private final List<TrialRecord> trials = new ArrayList<>();

    private void trial(String world, String backend, boolean valid, List<PairProbe> before, List<PairProbe> after) {
        trials.add(new TrialRecord(1, "c1", "t" + trials.size(), new Cell(world, new Timeouts(2, 3, 1), "all"), backend,
                TrialKind.QUIET, List.of(), 1, 0, PHASES, Outcome.OK, valid, "", -1, before, after, List.of()));
    }

    private static List<PairProbe> probe(int a, int b, long measured) {
        return List.of(new PairProbe(a, b, 100, measured, true));
    }

    @Test
    void aPairHasTheMedianOfAllItsCalibrationsWhicheverNodeTimedIt() {
        trial("here", "processes", true, probe(0, 1, 103), probe(1, 0, 101));
        trial("here", "containers", true, probe(0, 1, 110), probe(0, 2, 7));
        assertEquals(Map.of(new Pair(0, 1), 103L, new Pair(0, 2), 7L), MeasuredLinks.roundTrips(trials, "here"));
    }

    @Test
    void otherWorldsInvalidTrialsAndSimulatedOnesDoNotCount() {
        trial("there", "processes", true, probe(0, 1, 103), List.of());
        trial("here", "processes", false, probe(0, 1, 103), List.of());
        trial("here", "simulated", true, probe(0, 1, 100), List.of());
        assertEquals(Map.of(), MeasuredLinks.roundTrips(trials, "here"));
    }

    @Test
    void aPairThatWasNotMeasuredOrIsOutsideTheToleranceIsLeftOut() {
        trial("here", "processes", true, List.of(new PairProbe(0, 1, 100, -1, false)),
                List.of(new PairProbe(0, 2, 100, 900, false)));
        assertEquals(Map.of(), MeasuredLinks.roundTrips(trials, "here"));
    }
}
