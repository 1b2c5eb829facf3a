package dev.longhaul.chaos.runner.merge;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunLines;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.store.RunWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Lets a stored run stand for one of today's build, whose descriptors and clients have changed since. */
public final class Restamped {
    private Restamped() {
    }

    /** Copies a run, with the systems and input digests that a configuration has today. */
    public static void copy(Path stored, Path copy, RunConfig config) throws IOException {
        RunHeader earlier = RunReader.read(stored).header();
        RunHeader today = PlannedHeader.of(config, List.of());
        RunHeader header = earlier.withSystems(today.systems(), today.inputs());
        try (RunWriter writer = new RunWriter(copy, header)) {
            RunLines.forEach(stored, earlier, writer::accept);
        }
    }
}
