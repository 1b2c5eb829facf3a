package dev.longhaul.paxos;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Writes down for each mutant the first run that catches it, and the table of all; to be asked for by name. */
class MutantsSearch {
    private static final Path TABLE = Path.of("..", "docs", "generated", "paxos-mutants.md");
    private static final int MOST_SEEDS = 20_000;

    @Test
    void search() throws Exception {
        for (Mutant mutant : Mutant.all()) {
            String found = MutantLoader.search(mutant, 0, MOST_SEEDS);
            assertNotEquals("", found, mutant + " is not caught in " + MOST_SEEDS + " runs");
            mutant.record(found.split(" ")[1], Long.parseLong(found.split(" ")[0]));
        }
        List<String> lines = new ArrayList<>(lines().subList(0, head()));
        lines.addAll(rows());
        Files.write(TABLE, lines);
    }

    static List<String> lines() throws IOException {
        return Files.readAllLines(TABLE);
    }

    /** Lines before the first row. */
    static int head() throws IOException {
        return lines().indexOf("| --- | --- | --- | ---: |") + 1;
    }

    static List<String> rows() throws IOException {
        List<String> rows = new ArrayList<>();
        for (Mutant mutant : Mutant.all()) {
            Mutant.Data data = mutant.data();
            rows.add("| " + mutant + " | " + data.what() + " | " + data.invariant() + " | " + data.seed() + " |");
        }
        return rows;
    }
}
