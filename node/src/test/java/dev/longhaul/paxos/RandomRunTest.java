package dev.longhaul.paxos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Dlonghaul.paxos.seeds=100000} for a long run. */
class RandomRunTest {
    private static final int SEEDS = Integer.getInteger("longhaul.paxos.seeds",
            Boolean.getBoolean("long") ? 1000 : 200);

    @Tag("long")
    @Test
    void everyInvariantHoldsUnderFaults() {
        for (long seed = 0; seed < SEEDS; seed++) {
            try {
                RandomRun.play(seed);
            } catch (Violation violation) {
                throw new AssertionError("seed " + seed + ": " + violation.getMessage(), violation);
            }
        }
    }

    @Test
    void theSameSeedGivesTheSameRun() {
        assertEquals(RandomRun.play(4711).messages(), RandomRun.play(4711).messages());
    }

    /** The runs above would pass if nothing happened in them. */
    @Test
    void muchHappensInTheseRuns() {
        long asked = 0;
        long answered = 0;
        long conflicts = 0;
        for (long seed = 0; seed < 50; seed++) {
            TestWorld world = RandomRun.play(seed);
            asked += world.history.size();
            answered += world.history.answered();
            for (TestNode node : world.nodes) {
                Conflicts.Told told = node.core().view().conflicts();
                conflicts += told.refused() + told.finished() + told.handedOn();
            }
        }
        String counted = answered + " of " + asked + " answered, " + conflicts + " conflicts";
        assertTrue(answered > 2000 && answered > asked / 2 && conflicts > 500, counted);
    }
}
