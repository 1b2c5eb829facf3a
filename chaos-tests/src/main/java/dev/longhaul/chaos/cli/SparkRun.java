package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Sharding;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.runner.Merge;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.tool.spark.ShardTask;
import dev.longhaul.chaos.tool.spark.SparkShards;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.store.RunDirectories;
import dev.longhaul.text.TextFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** A run under {@code spark-submit}: runs the shards that no earlier attempt has stored, and merges all of them. */
final class SparkRun {
    private static final int DEFAULT_SHARDS = 8;

    private final RunOptions command;
    private final Map<String, String> given;
    private final Options options;
    private final Path runs;
    private final SparkInputs inputs;

    static final class Options {
        @Option(names = "--shards", paramLabel = "N", description = "With spark-submit: the number of tasks. Use a"
                + " multiple of the number of workers. Default: " + DEFAULT_SHARDS)
        private Optional<Integer> shards = Optional.empty();

        @Option(names = "--send", paramLabel = "PATH", description = "With spark-submit: a further file or directory"
                + " that the workers need.")
        private List<Path> send = new ArrayList<>();

        void refuseWithoutSpark() {
            if (shards.isPresent() || !send.isEmpty()) {
                throw new BadOption(shards.isPresent() ? "--shards" : "--send",
                        shards.map(String::valueOf).orElseGet(() -> send.get(0).toString()),
                        "this option needs spark-submit. To run one part of a plan on this host, use --shard I/N.");
            }
        }
    }

    SparkRun(RunOptions command, Map<String, String> given, Options options, Path runs) {
        this.command = command;
        this.given = RunProperties.withReleasedNames(given);
        this.options = options;
        this.runs = runs;
        this.inputs = new SparkInputs(runs);
    }

    int call(Optional<ConfigurationFile> configuration) throws IOException, InterruptedException {
        RunConfig config = readInputs();
        configuration.ifPresent(file -> ConfigurationRun.compare(file, config, System.out::println));
        List<Shard> shards = shards(config);
        String job = command.words() + " " + given + " " + shards.size();
        Path store = Files.createDirectories(
                runs.resolve("spark-" + SparkInputs.checksum(job.getBytes(StandardCharsets.UTF_8))));
        try (FileChannel lock = FileChannel.open(store.resolve(".lock"), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                throw new IOException("the same job is already running in " + store + ". Wait for it to finish.");
            }
            if (!runMissing(config, shards, store)) {
                return ExitCode.HARNESS_FAILED.code();
            }
            Merge merge = new Merge(shards.stream().map(shard -> store.resolve(shard.fileName())).toList(), System.out);
            config.warnings().forEach(merge::note);
            merge.markCurrent(config::isCurrent);
            Path merged = new RunDirectories(runs).reserveNamed(Instant.now(), MergeCommand.SUFFIX);
            ExitCode exit = merge.writeTo(merged, config.find(Settings.BASELINE));
            Files.move(store, merged.resolveSibling(merged.getFileName() + "-shards"));
            return exit.code();
        }
    }

    private RunConfig readInputs() throws IOException {
        List<Path> paths = new ArrayList<>(options.send);
        RunConfig config = TextFile.tracking(paths::add,
                () -> command.config(RunProperties.ofCommandLine(given), System.nanoTime()));
        for (Path path : paths) {
            inputs.add(path);
        }
        for (DescribedSystem system : config.others()) {
            inputs.add(system.descriptor());
        }
        return config;
    }

    /** Refuses here what every worker would refuse. */
    private List<Shard> shards(RunConfig config) {
        if (given.containsKey(Shard.SETTING)) {
            throw new BadOption("--shard", given.get(Shard.SETTING), "Spark runs all shards. Use --shards N.");
        }
        int count = options.shards.orElse(Math.min(DEFAULT_SHARDS, Sharding.trials(Plan.of(config))));
        if (count < 1 || count > Shard.MAX_COUNT) {
            throw new BadOption("--shards", "" + count, "the value must be from 1 to " + Shard.MAX_COUNT + ".");
        }
        Map<String, String> first = new TreeMap<>(given);
        first.put(Shard.SETTING, new Shard(1, count).toString());
        try {
            Plan.of(command.config(RunProperties.ofCommandLine(first), config.seed()));
        } catch (BadChoice refused) {
            throw new BadOption("--shards", "" + count, refused.cure());
        }
        return Shard.all(count);
    }

    private boolean runMissing(RunConfig config, List<Shard> shards, Path store)
            throws IOException, InterruptedException {
        Map<Boolean, List<Shard>> stored = shards.stream()
                .collect(Collectors.partitioningBy(shard -> Files.exists(store.resolve(shard.fileName()))));
        long seed = config.seed();
        Path checksums = store.resolve("inputs.txt");
        if (stored.get(true).isEmpty()) {
            Files.write(checksums, inputs.checksums());
        } else {
            refuseChangedInputs(checksums);
            seed = RunReader.header(store.resolve(stored.get(true).get(0).fileName())).seed();
            System.out.println("Resuming with " + stored.get(true).size() + " of " + shards.size() + " shards done.");
        }
        System.out.println("Seed: " + seed + System.lineSeparator() + "Finished shards are stored in " + store
                + ". If the job stops, repeat the command to resume it.");
        try {
            if (!stored.get(false).isEmpty()) {
                new SparkShards(stored.get(false), store, System.out)
                        .run(new ShardTask(workerCommand(config, seed), inputs.files, inputs.secrets));
            }
            return true;
        } catch (IllegalStateException gaveUp) {
            System.err.println("longhaul: " + gaveUp.getMessage() + System.lineSeparator()
                    + "Fix the failures shown above, then repeat the command to run the remaining shards.");
            return false;
        }
    }

    private void refuseChangedInputs(Path checksums) throws IOException {
        Set<String> now = Set.copyOf(inputs.checksums());
        for (String line : Files.readAllLines(checksums)) {
            if (!now.contains(line)) {
                throw new IOException("cannot resume: " + line.substring(line.indexOf(' ') + 1) + " has changed."
                        + " Restore it, or delete " + checksums.getParent() + " to start again. If the trials do not"
                        + " use that file, delete its line in " + checksums + ".");
            }
        }
    }

    private List<String> workerCommand(RunConfig config, long seed) {
        Map<String, String> properties = new TreeMap<>(given);
        properties.put(Settings.SEED.name(), Long.toString(seed));
        properties.remove(Settings.BASELINE.name());
        if (config.backend().equals(Backend.AUTO)) {
            // A worker without an engine would fall back to processes, and its shards could not be merged.
            properties.put(Settings.CLUSTER.name(), Backend.CONTAINERS);
        }
        List<String> words = new ArrayList<>(List.of(Main.class.getName()));
        command.words().forEach(word -> words.add(inputs.relative(word)));
        properties.forEach((name, value) -> words.add("-D" + Settings.typedName(name) + "=" + inputs.relative(value)));
        return words;
    }
}
