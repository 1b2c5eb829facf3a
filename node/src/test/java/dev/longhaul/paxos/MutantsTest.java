package dev.longhaul.paxos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every planted bug breaks the invariant that it broke before, in the same run, and nothing is broken there without it. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MutantsTest {
    static List<Mutant> mutants() throws IOException {
        return Mutant.all();
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("mutants")
    void aMutantIsCaughtWhereItWasCaughtBefore(Mutant mutant) throws Exception {
        assertTrue(mutant.data().seed() != null,
                "this mutant has no seed; run the search command in docs/generated/paxos-mutants.md");
        assertEquals(mutant.data().seed() + " " + mutant.data().invariant(),
                MutantLoader.search(mutant, mutant.data().seed(), 1));
    }

    @Test
    void nothingIsCaughtInTheCoreAsItIs() throws IOException {
        for (Mutant mutant : mutants()) {
            assertEquals("", RandomRun.search(mutant.data().seed(), 1));
        }
    }

    @Test
    void theTableTellsWhatTheFilesSay() throws IOException {
        assertEquals(MutantsSearch.rows(), MutantsSearch.lines().stream().skip(MutantsSearch.head()).toList(),
                "docs/generated/paxos-mutants.md is out of date; regenerate it with the command on that page");
    }
}
