package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.runner.Merge;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.store.RunDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code longhaul merge DIR...}: one run from the shards of a plan. */
@Command(name = "merge", mixinStandardHelpOptions = true, description = {
        "Combines shards, or runs of different systems, into one run and report.",
        "Exits with 2 if a shard is missing, and otherwise like 'longhaul run'."}, footer = {
                "  longhaul merge results/runs/*-shard-*", "  longhaul merge shards/* --out merged"})
final class MergeCommand implements Callable<Integer> {
    static final String SUFFIX = "-merged";
    private static final Path RUNS = Path.of("results/runs");

    @Parameters(paramLabel = "DIR", arity = "1..*", description = "Run directories: shards, or runs with different"
            + " seeds or systems.")
    private List<Path> directories;

    @Option(names = "--out", paramLabel = "DIR", description = "The new run directory. Default:"
            + " results/runs/TIME-merged")
    private Optional<Path> out = Optional.empty();

    @Override
    public Integer call() throws IOException {
        Path target = out.orElse(RUNS).toAbsolutePath().normalize();
        Writable.directory("--out", target);
        Path existing = Stream.iterate(target, Path::getParent).filter(Files::exists).findFirst().orElseThrow();
        for (Path input : directories) {
            RunReader.header(input);
            if (existing.toRealPath().startsWith(input.toRealPath())) {
                throw new BadOption("--out", target.toString(), "that is inside the input " + input
                        + ". Choose another directory.");
            }
        }
        if (out.isPresent() && existing.equals(target)) {
            try (Stream<Path> files = Files.list(target)) {
                if (files.findAny().isPresent()) {
                    throw new BadOption("--out", out.get().toString(), "the directory is not empty. Choose a new one.");
                }
            }
        }
        return new Merge(directories, System.out)
                .writeTo(out.isPresent() ? target : new RunDirectories(RUNS).reserveNamed(Instant.now(), SUFFIX),
                        Optional.empty())
                .code();
    }
}
