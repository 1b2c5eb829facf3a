package dev.longhaul.chaos.tool.sweep;

import dev.longhaul.results.record.store.SweepDirectory;
import dev.longhaul.text.Doubts;
import dev.longhaul.text.Warnings;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Resumes stored sweeps, without mixing the results of two versions of the simulator. */
public final class StoredSweeps {
    private static final String CELLS = "cells.ndjson";

    private StoredSweeps() {
    }

    /**
     * Reads a sweep's file. A doubt stops a new sweep, but not one whose results are stored and still valid.
     *
     * @param folder gives the directory of a plan
     */
    public static SweepPlan read(Path file, Function<SweepPlan, Path> folder) throws IOException {
        List<RuntimeException> doubts = new ArrayList<>();
        SweepPlan plan = Doubts.tolerating(doubts::add, () -> SweepPlan.read(file));
        Path directory = folder.apply(plan);
        if (isStored(plan, directory) && SweepDirectory.header(directory).version().equals(SweepRun.version(plan))) {
            doubts.forEach(doubt -> Warnings.add(doubt.getMessage()));
        } else {
            doubts.forEach(Doubts::raise);
        }
        return plan;
    }

    private static boolean isStored(SweepPlan plan, Path directory) throws IOException {
        return SweepDirectory.isOne(directory) && SweepDirectory.header(directory).digest().equals(plan.digest());
    }

    /** Moves the plan's results into a subdirectory if another version of the simulator computed them. */
    static void setAside(SweepPlan plan, Path directory, String version) throws IOException {
        if (!isStored(plan, directory) || SweepDirectory.header(directory).version().equals(version)) {
            return;
        }
        try (FileChannel cells = FileChannel.open(directory.resolve(CELLS), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
            if (cells.tryLock() == null) {
                return; // that sweep is still running, so opening the directory will fail
            }
            Path aside = Files.createDirectory(Stream.iterate(1, n -> n + 1).map(n -> directory.resolve("earlier-" + n))
                    .filter(path -> !Files.exists(path)).findFirst().orElseThrow());
            // The header moves last, so that an interruption cannot leave old results for a new header.
            for (String name : List.of(CELLS, "sweep.json")) {
                Files.move(directory.resolve(name), aside.resolve(name));
            }
            System.err.println("longhaul: warning: another version of the simulator began this sweep, so all"
                    + " configurations are simulated again. The earlier results are now in " + aside + ".");
        }
    }
}
