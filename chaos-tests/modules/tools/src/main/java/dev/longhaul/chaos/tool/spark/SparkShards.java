package dev.longhaul.chaos.tool.spark;

import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.Shard;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.apache.spark.ExceptionFailure;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerTaskEnd;
import org.apache.spark.scheduler.SparkListenerTaskStart;
import org.apache.spark.scheduler.TaskInfo;

/** Runs shards as Spark tasks, shows their progress, and stores each one as it arrives. */
public final class SparkShards {
    // A worker without an engine fails at once, and would use up a task's retries unless Spark avoids it.
    // Results go straight to disk, so their total size needs no limit.
    private static final Map<String, String> DEFAULTS = Map.of("spark.excludeOnFailure.enabled", "true",
            "spark.driver.maxResultSize", "0");

    private final List<Shard> shards;
    private final Path store;
    private final PrintStream out;
    private int stored;

    /** @param shards those of one plan that {@code store} does not have yet */
    public SparkShards(List<Shard> shards, Path store, PrintStream out) {
        this.shards = shards;
        this.store = store;
        this.out = out;
    }

    /** @throws IllegalStateException if Spark has given up */
    public void run(ShardTask task) throws IOException, InterruptedException {
        new SparkNetwork(SparkTasks.site()).requireEncryption();
        int count = shards.get(0).count();
        stored = count - shards.size();
        try (SparkTasks spark = SparkTasks.open(DEFAULTS)) {
            out.println("Running " + shards.size() + " of " + count + " shards on Spark at " + spark.master() + ".");
            spark.listen(new Attempts());
            SparkTasks.Shared<ShardTask> sent = spark.share(task);
            spark.run(shards.stream().map(Shard::number).toList(),
                    number -> sent.value().run(new Shard(number, count), ownJar()),
                    (index, files) -> store(shards.get(index), files));
        }
    }

    private static String ownJar() throws URISyntaxException {
        return Path.of(ShardTask.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    }

    private void store(Shard shard, List<PackedFile> files) throws IOException {
        Path draft = Files.createTempDirectory(store, ".incoming-");
        PackedFile.unpack(files, draft);
        Path directory = Files.move(draft, store.resolve(shard.fileName()), StandardCopyOption.ATOMIC_MOVE);
        out.println("Shard " + shard + " stored: " + Words.count(RunReader.trials(directory).size(), "trial", "trials")
                + ", exit code " + RunReader.header(directory).exitCode() + ". " + ++stored + " of " + shard.count()
                + " done.");
        if (Files.readString(directory.resolve(ShardTask.LOG), StandardCharsets.ISO_8859_1)
                .contains(ShardProcess.WAITING)) {
            out.println("Warning: it waited for another shard on its worker. Start each worker with --cores 1.");
        }
    }

    private final class Attempts extends SparkListener {
        @Override
        public void onTaskStart(SparkListenerTaskStart start) {
            out.println(describe(start.taskInfo(), "started") + ".");
        }

        @Override
        public void onTaskEnd(SparkListenerTaskEnd end) {
            if (end.reason() instanceof ExceptionFailure failed) {
                String why = failed.exception().isDefined() && failed.exception().get() instanceof ShardTask.Failure own
                        ? own.output
                        : String.valueOf(failed.description());
                out.print(describe(end.taskInfo(), "failed") + ":\n" + why.indent(2));
            } else if (end.taskInfo().failed()) {
                out.println(describe(end.taskInfo(), "was lost") + ".");
            }
        }

        private String describe(TaskInfo task, String event) {
            return "Shard " + shards.get(task.index()) + " " + event + " on " + task.host() + " (executor "
                    + task.executorId() + ")";
        }
    }
}
