package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TwoPrimariesTest {
    /** The leader in "us" is cut off, a node in "eu" takes over, and the old leader never steps down. */
    private static String headline(Outcome atOldLeader, boolean stepsDown) {
        Run run = new Drill().system("db", "DB").trial(TrialKind.CUT_OFF).write("eu", 3000, 3100, Outcome.OK)
                .write("us", 3200, 3300, atOldLeader)
                .ended(TrialRecord.Outcome.NOT_RECOVERED, true, "n0 did not rejoin")
                .run();
        TrialRecord trial = run.trials().get(0);
        List<RunEvent> events = new ArrayList<>(run.events());
        events.add(new RunEvent.RoleChanged(trial.t(), trial.cluster(), trial.trial(), 0, Role.Leader, 1));
        events.add(new RunEvent.RoleChanged(trial.phases().from() + 1000 * Drill.MS, trial.cluster(), trial.trial(), 1,
                Role.Leader, 2));
        if (stepsDown) {
            events.add(new RunEvent.RoleChanged(trial.phases().end() - 1, trial.cluster(), trial.trial(), 0,
                    Role.Follower, 2));
        }
        return Report.headline(Analysis.of(run.withEvents(events))).split("\\. ")[0];
    }

    @Test
    void theyAreUnsafeIfBothAcknowledgedWritesAndBothRemain() {
        assertEquals("Unsafe (DB): two primaries diverged", headline(Outcome.OK, false));
    }

    @Test
    void aStaleLeaderThatWroteNothingOrSteppedDownOnlyFailsToRecover() {
        assertEquals("DB failed in this topology", headline(Outcome.UNKNOWN, false));
        assertEquals("DB failed in this topology", headline(Outcome.OK, true));
    }
}
