package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.section.DiskSection;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** In each run, node 0 leads, and a disk stalls from 2 s to 9 s. */
class DiskSectionTest {
    private static Drill stall(int node, long failingFrom, long failingUntil) {
        Drill drill = new Drill().trial(TrialKind.SCHEDULE).leads(0).fault("disk_stall", node, 2000, 9000);
        for (long at = 0; at < 10_000; at += 100) {
            drill.write("us", at, at + 50,
                    at >= failingFrom && at < failingUntil ? Operation.Outcome.UNKNOWN : Operation.Outcome.OK);
        }
        return drill;
    }

    private static List<String> answers(Drill drill, RunEvent... more) {
        Run run = drill.run();
        List<RunEvent> events = Stream.concat(run.events().stream(), Stream.of(more)).toList();
        return new DiskSection(new Facts(Analysis.of(run.withEvents(events)))).answers();
    }

    private static RunEvent becomes(long millis, int node, Role role) {
        return new RunEvent.RoleChanged((20_000 + millis) * Drill.MS, "ct1", "t1", node, role, 2);
    }

    @Test
    void anElectionAfterTheHealIsNoReaction() {
        assertEquals(List.of("Stalled disk for 7 s: the leader kept its role and held up the cluster. Writes in all"
                + " regions were still failing when the fault ended."),
                answers(stall(0, 2000, 9000), becomes(9500, 1, Role.Leader)));
    }

    @Test
    void aLeaderStepsDown() {
        assertEquals(List.of("Stalled disk for 7 s: the leader stepped down after 1 s, and was replaced after 2 s."
                + " Longest write downtime 3.05 s."),
                answers(stall(0, 2000, 5000), becomes(3000, 0, Role.Follower), becomes(4000, 1, Role.Leader)));
    }

    @Test
    void noAnswerComesFromAFollowerAnInvalidTrialOrAnotherCause() {
        assertEquals(List.of(), answers(stall(1, 2000, 9000)));
        assertEquals(List.of(), answers(stall(0, 2000, 9000).invalid("a fault did not take effect")));
        assertEquals(List.of(), answers(stall(0, 2000, 9000).fault("pause", 1, 3000, 4000)));
        assertEquals(List.of(), answers(stall(0, 500, 9000)));
    }

    @Test
    void aBriefGapBeforeTheHealIsNoHoldUp() {
        assertEquals("Stalled disk for 7 s: the leader kept its role",
                answers(stall(0, 7500, 9000)).get(0).split("\\. ")[0]);
    }
}
