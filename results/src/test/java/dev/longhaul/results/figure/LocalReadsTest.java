package dev.longhaul.results.figure;

import static dev.longhaul.results.figure.Drill.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.run.FaultRow.Clients;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.TrialKind;
import org.junit.jupiter.api.Test;

/** For how long nobody could read where nodes read their own state, ten times a second and without a pause. */
class LocalReadsTest {
    private static Drill drill() {
        Drill drill = new Drill().trial(TrialKind.KILL).write("eu", 1010, 4000, Outcome.OK);
        for (long at = 1050; at < 9000; at += 100) {
            drill.readLocally("eu", at, at + 5);
        }
        return drill;
    }

    private static long longest(Drill drill) {
        return drill.figures().failovers().times(TrialKind.KILL, Clients.OTHERS, false).max().orElseThrow();
    }

    /** The last reads look for what was acknowledged, when all is over. */
    @Test
    void aSystemThatHasNoOtherReadsIsJudgedByThem() {
        long longest = longest(drill().read("eu", 9500, 9510, Outcome.OK));

        assertTrue(longest < 700 * MS, longest + " ns");
    }

    @Test
    void whereOthersPromiseMoreTheyAreNoService() {
        assertEquals(5000 * MS, longest(drill().read("eu", 1020, 6000, Outcome.OK).read("eu", 9500, 9510, Outcome.OK)));
    }
}
