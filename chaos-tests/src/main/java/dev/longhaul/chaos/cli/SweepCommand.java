package dev.longhaul.chaos.cli;

import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.runner.host.Optimiser;
import dev.longhaul.chaos.tool.spark.SparkCells;
import dev.longhaul.chaos.tool.spark.SparkDriver;
import dev.longhaul.chaos.tool.spark.SparkTasks;
import dev.longhaul.chaos.tool.sweep.StoredSweeps;
import dev.longhaul.chaos.tool.sweep.SweepPlan;
import dev.longhaul.chaos.tool.sweep.SweepRun;
import dev.longhaul.chaos.tool.sweep.SweepRun.Finished;
import dev.longhaul.results.record.store.SweepDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code longhaul sweep FILE}: a grid of cells in virtual time, as heat maps. */
@Command(name = "sweep", mixinStandardHelpOptions = true, description = {
        "Simulates a grid of topologies, timeouts and faults, and draws heat maps."}, footer = {
                "  longhaul sweep chaos-tests/sweeps/example.yaml"})
final class SweepCommand implements Callable<Integer> {
    private static final int MOST_THREADS = 1024;
    private static final Path SWEEPS = Path.of("results", "sweeps");
    /** Up to here a sweep takes less processor time without the optimising compiler. */
    private static final long FEW_LOSSES = 150_000;
    private static final long FEW_LOSSES_THRIFTY = 60_000;

    @Parameters(paramLabel = "FILE", description = "A YAML file that lists the topologies, timeouts and faults to "
            + "combine.")
    private Path file;

    @Option(names = "--out", paramLabel = "DIR", description = "The output directory. An interrupted sweep resumes "
            + "from the results in this directory. Default: a directory under results/sweeps, named after the file and "
            + "its hash")
    private Path out;

    @Option(names = "--threads", paramLabel = "N", description = "Number of configurations to simulate in parallel. Default: one per core")
    private Integer threads;

    @Override
    public Integer call() throws Exception {
        if (threads != null && (threads < 1 || threads > MOST_THREADS)) {
            throw new BadOption("--threads", threads.toString(), "the value must be from 1 to " + MOST_THREADS + ".");
        }
        boolean mayBeStored = out == null ? Files.isDirectory(SWEEPS) : SweepDirectory.isOne(out);
        SweepPlan plan = mayBeStored ? StoredSweeps.read(file, this::folder) : SweepPlan.read(file);
        Writable.directory("--out", folder(plan));
        return conclude(SparkDriver.isHere() ? onSpark(plan) : onThreads(plan));
    }

    /** Prints the path of the page, and returns the exit code. */
    static int conclude(Finished finished) {
        System.out.println("sweep: " + finished.page().toAbsolutePath().normalize());
        return (finished.safe() ? ExitCode.AS_WANTED : ExitCode.UNSAFE).code();
    }

    private Path folder(SweepPlan plan) {
        return out == null ? plan.folder(SWEEPS) : out;
    }

    private Finished onThreads(SweepPlan plan) throws IOException, InterruptedException {
        if (plan.extent().quiet() == 0) {
            Optimiser.leaveOutOf(plan.losses(), FEW_LOSSES, FEW_LOSSES_THRIFTY);
        }
        int cores = threads == null ? Runtime.getRuntime().availableProcessors() : threads;
        return new SweepRun(plan, cores, System.out).run(folder(plan));
    }

    private Finished onSpark(SweepPlan plan) throws IOException, InterruptedException {
        BadOption.refuseThreadsOnSpark(threads);
        try (SparkTasks spark = SparkTasks.open()) {
            return new SweepRun(plan, new SparkCells(spark), System.out).run(folder(plan));
        }
    }
}
