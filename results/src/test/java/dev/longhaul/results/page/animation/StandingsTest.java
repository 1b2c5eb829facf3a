package dev.longhaul.results.page.animation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

class StandingsTest {
    private static final long S = 1_000_000_000;

    private static RunEvent role(long t, long term) {
        return new RunEvent.RoleChanged(t, "c1", "", 0, Role.Follower, term);
    }

    @Test
    void aNodeThatReportsRunsThoughItAnswersNobodyYet() {
        Standings nodes = new Standings(1, List.of(), List.of(role(S, 0), new RunEvent.Up(2 * S, "c1", "", 0),
                new RunEvent.Down(3 * S, "c1", "", 0), role(5 * S, 1), new RunEvent.Up(6 * S, "c1", "", 0)),
                new Span(0, 9 * S));
        assertFalse(nodes.at(0, S / 2).up(), "nothing has started it");
        assertTrue(nodes.at(0, S).up());
        assertEquals(S, nodes.at(0, 2 * S).since(), "since its first word, not since its first answer");
        assertFalse(nodes.at(0, 4 * S).up());
        assertTrue(nodes.at(0, 5 * S).up());
        assertEquals(5 * S, nodes.at(0, 6 * S).since());
    }

    @Test
    void aNodeThatWasUpBeforeAnybodyLookedIsUp() {
        assertTrue(new Standings(1, List.of(), List.of(new RunEvent.Down(3 * S, "c1", "", 0)), new Span(0, 9 * S))
                .at(0, S).up());
    }
}
