package dev.longhaul.chaos.simulator.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PaxosPlayTest {
    private static final long FIRST = Fuzzer.FIRST_PAXOS_SEED;
    private static final int SEEDS = 150;

    @Tag("long")
    @Test
    void noSeedBreaksAnInvariant() {
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            Finding found = Fuzzer.play(seed);
            assertTrue(found.clean(), () -> found.reproduce() + ": " + found.text());
        }
    }

    @Test
    void aSeedRepeatsItselfAndIsToldLineByLine() {
        List<String> lines = new ArrayList<>();
        Finding again = Fuzzer.replay(FIRST + 5, Optional.empty(), lines::add);
        assertEquals(Fuzzer.play(FIRST + 5).hash(), again.hash());
        assertNotEquals(Fuzzer.play(FIRST + 6).hash(), again.hash());
        assertTrue(lines.get(0).contains("Paxos"), lines.get(0));
        assertTrue(lines.size() > 1000, lines.size() + " lines");
    }
}
