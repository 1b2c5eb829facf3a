package dev.longhaul.results.figure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.TrialKind;
import org.junit.jupiter.api.Test;

/** Each fault of a drill begins at 1,000 ms. */
class ReadLatencyTest {
    private static FigureValue measured(Drill drill) {
        return Analysis.of(drill.run()).evaluation().assessments().getFirst().figures().get(Figures.READ_LATENCY);
    }

    @Test
    void itIsTheMedianOfTheSlowestSiteBeforeTheFault() {
        Drill drill = new Drill().trial(TrialKind.KILL);
        for (int i = 0; i < 3; i++) {
            drill.read("us", 600 + i, 605 + i, Outcome.OK).read("eu", 600 + i, 670 + 2 * i, Outcome.OK)
                    .read("eu", 700 + i, 990, Outcome.REFUSED).read("us", 1100 + i, 5000, Outcome.OK);
        }

        assertEquals(71 * Drill.MS, measured(drill).times().median().orElseThrow().value());
    }

    @Test
    void readsDuringAFaultGiveNoFigure() {
        Drill drill = new Drill().trial(TrialKind.KILL);
        for (int i = 0; i < 3; i++) {
            drill.read("eu", 1100 + i, 5000, Outcome.OK);
        }

        assertFalse(measured(drill).measured());
    }
}
