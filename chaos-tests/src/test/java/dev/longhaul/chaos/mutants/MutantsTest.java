package dev.longhaul.chaos.mutants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every planted bug is found where it was found before, and nothing is found where none is planted. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MutantsTest {
    private static final long LONG_ENOUGH = TimeUnit.MINUTES.toNanos(1);
    private static final SourceTree SOURCES = SourceTree.find();
    private static MutantCompiler compiler;

    @BeforeAll
    static void open() {
        compiler = new MutantCompiler(SOURCES);
    }

    @AfterAll
    static void close() throws IOException {
        compiler.close();
    }

    static List<Mutant> mutants() throws IOException {
        return new MutantFolder(SOURCES.mutants()).all();
    }

    static List<Mutant> everyTenthMutant() throws IOException {
        List<Mutant> all = mutants();
        return IntStream.range(0, all.size()).filter(index -> index % 10 == 0).mapToObj(all::get).toList();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("everyTenthMutant")
    void aSampleOfTheMutantsIsCaught(Mutant mutant) throws IOException {
        aMutantIsCaughtWhereItWasCaughtBefore(mutant);
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("mutants")
    void aMutantIsCaughtWhereItWasCaughtBefore(Mutant mutant) throws IOException {
        assertTrue(mutant.caught().isPresent(),
                "mutant " + mutant + " has no seed; run the search command in docs/generated/raft-mutants.md");
        long seed = mutant.caught().get().seed();
        assertEquals(mutant.caught(), Fuzzing.of(compiler.compile(mutant)).search(seed, 1, LONG_ENOUGH));
    }

    @Tag("extended")
    @Test
    void nothingIsCaughtInTheCoreAsItIs() throws IOException {
        Fuzzing core = Fuzzing.of(Map.of());
        SortedSet<Long> seeds = new TreeSet<>();
        mutants().forEach(mutant -> mutant.caught().ifPresent(caught -> seeds.add(caught.seed())));
        for (long seed : seeds) {
            assertEquals(Optional.empty(), core.search(seed, 1, LONG_ENOUGH), "seed " + seed);
        }
    }

    /** What the fuzzer prints of a violation is the shortest schedule that it finds, and that one shows it again. */
    @Test
    void aViolationIsShrunkToFewerStepsThatShowItAgain() throws IOException {
        Mutant mutant = mutants().stream().filter(any -> any.name().equals("logs-compared-by-term")).findFirst()
                .orElseThrow();
        Fuzzing fuzzing = Fuzzing.of(compiler.compile(mutant));
        long seed = mutant.caught().orElseThrow().seed();
        List<Integer> least = fuzzing.shrunk(seed);
        assertTrue(!least.isEmpty() && least.size() < fuzzing.steps(seed), () -> "left of the steps: " + least);
        assertEquals(mutant.caught().get().invariant(), fuzzing.invariant(seed, least));
        for (int left = 0; left < least.size(); left++) {
            List<Integer> fewer = new ArrayList<>(least);
            fewer.remove(left);
            assertNotEquals(mutant.caught().get().invariant(), fuzzing.invariant(seed, fewer),
                    "step " + least.get(left) + " is not needed");
        }
    }

    @Test
    void everySnippetIsInItsSourceOnce() throws IOException {
        for (Mutant mutant : mutants()) {
            mutant.plantedIn(Files.readString(SOURCES.source(mutant.file())));
        }
    }

    @Tag("long")
    @Test
    void everyBrokenNodeCompiles() throws IOException {
        for (BrokenNode node : BrokenNode.all()) {
            assertTrue(!compiler.compile(node.name(), node.changes()).isEmpty(), node::name);
        }
    }

    @Test
    void theTableTellsWhatTheFilesSay() throws IOException {
        assertEquals(MutantTable.of(mutants(), BrokenNode.all()), Files.readString(SOURCES.table()),
                "docs/generated/raft-mutants.md is out of date; regenerate it with the command on that page");
    }
}
