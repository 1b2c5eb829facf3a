package dev.longhaul.chaos.mutants;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Searches a seed for every mutant, or with {@code -Dmutants.search=NAME,NAME} for those named, and writes it into the mutant's file and
 * into {@code docs/generated/raft-mutants.md}. Only run when asked for.
 */
@EnabledIfSystemProperty(named = "mutants.search", matches = ".*")
class MutantsSearch {
    /** Most mutants take under a second. The rarest need a witness or a snapshot at just the right moment. */
    private static final long MAX_SEARCH = TimeUnit.MINUTES.toNanos(5);
    private static final long PATIENCE = TimeUnit.SECONDS.toNanos(10);
    private static final String ASSERTION = "assertion";
    private static final SourceTree SOURCES = SourceTree.find();

    @Test
    void everyMutantIsCaught() throws IOException {
        MutantFolder folder = new MutantFolder(SOURCES.mutants());
        List<String> uncaught = new ArrayList<>();
        try (MutantCompiler compiler = new MutantCompiler(SOURCES)) {
            for (Mutant mutant : folder.all()) {
                if (isAskedFor(mutant)) {
                    Fuzzing fuzzing = Fuzzing.of(compiler.compile(mutant));
                    // Some seeds are one in 100,000, so the known one is tried first.
                    Optional<Caught> caught = mutant.caught()
                            .flatMap(known -> fuzzing.search(known.seed(), 1, PATIENCE))
                            .or(() -> search(fuzzing, mutant.firstSeed()));
                    folder.record(mutant, caught);
                    System.out.println(mutant + ": " + caught.map(Caught::toString).orElse("not caught"));
                    if (caught.isEmpty()) {
                        uncaught.add(mutant.name());
                    }
                }
            }
        }
        Files.writeString(SOURCES.table(), MutantTable.of(folder.all(), BrokenNode.all()));
        assertEquals(List.of(), uncaught, "an invariant is missing for these");
    }

    /** An exception of the core's own is taken only where no invariant is violated by any seed in the time. */
    private static Optional<Caught> search(Fuzzing fuzzing, long from) {
        long end = System.nanoTime() + PATIENCE;
        Optional<Caught> first = fuzzing.search(from, Integer.MAX_VALUE, MAX_SEARCH);
        Optional<Caught> caught = first;
        while (caught.isPresent() && caught.get().invariant().equals(ASSERTION)) {
            caught = fuzzing.search(caught.get().seed() + 1, Integer.MAX_VALUE, end - System.nanoTime());
        }
        return caught.or(() -> first);
    }

    private static boolean isAskedFor(Mutant mutant) {
        String names = System.getProperty("mutants.search");
        return names.isEmpty() || names.equals("true") || Arrays.asList(names.split(",")).contains(mutant.name());
    }
}
