package dev.longhaul.results.figure.election;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.Timeouts;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeadsAloneTest {
    private static final Timeouts TIMEOUTS = new Timeouts(150_000_000, 300_000_000, 75_000_000);

    /** Two of three nodes are lost with their region, and the third is promoted. */
    private static List<Integer> leadersFound(int enough) {
        List<Integer> leaders = new ArrayList<>();
        ElectionObserver observer = new ElectionObserver("c1", 3, enough, TIMEOUTS, FollowerTimer.RESET, new long[3][3],
                observation -> {
                    if (observation instanceof Observation.Recognised recognised) {
                        leaders.add(recognised.leader());
                    }
                });
        observer.accept(new RunEvent.RoleChanged(1_000, "c1", "t1", 0, Role.Leader, 4));
        for (int node = 0; node < 3; node++) {
            observer.accept(new RunEvent.LeaderChanged(2_000, "c1", "t1", node, 0, 4));
        }
        observer.accept(new RunEvent.Down(3_000, "c1", "t1", 0));
        observer.accept(new RunEvent.Down(3_000, "c1", "t1", 1));
        observer.accept(new RunEvent.RoleChanged(5_000, "c1", "t1", 2, Role.Leader, 5));
        observer.accept(new RunEvent.LeaderChanged(5_000, "c1", "t1", 2, 2, 5));
        observer.finish(9_000);
        return leaders;
    }

    @Test
    void aNodeThatLeadsByItsOwnWordIsALeaderThoughMostOthersAreLost() {
        assertEquals(List.of(0, 2), leadersFound(1));
    }

    @Test
    void anotherNeedsAMajority() {
        assertEquals(List.of(0), leadersFound(2));
    }
}
