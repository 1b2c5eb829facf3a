package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.experiment.ExitCode;
import dev.longhaul.chaos.experiment.Optimiser;
import dev.longhaul.chaos.spark.SparkCells;
import dev.longhaul.chaos.spark.SparkDriver;
import dev.longhaul.chaos.spark.SparkTasks;
import dev.longhaul.chaos.sweep.SweepPlan;
import dev.longhaul.chaos.sweep.SweepRun;
import dev.longhaul.chaos.sweep.SweepRun.Finished;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code longhaul sweep FILE}: a grid of cells in virtual time, as heat maps. */
@Command(name = "sweep", description = "Measures a grid of worlds, settings and faults in virtual time and draws heat maps.", mixinStandardHelpOptions = true)
final class SweepCommand implements Callable<Integer> {
    private static final int MOST_THREADS = 1024;
    /** Up to here a sweep takes less processor time without the optimising compiler. */
    private static final long FEW_LOSSES = 150_000;
    private static final long FEW_LOSSES_THRIFTY = 60_000;

    @Parameters(paramLabel = "FILE", description = "What is swept; chaos-tests/sweeps/example.yaml is one.")
    private Path file;

    @Option(names = "--out", paramLabel = "DIR", description = "Where to write (default: a folder of results/sweeps with the file's name and digest). A sweep that was killed goes on where it was.")
    private Path out;

    @Option(names = "--threads", paramLabel = "N", description = "How many cells at once (default: the machine's cores).")
    private Integer threads;

    @Override
    public Integer call() throws Exception {
        if (threads != null && (threads < 1 || threads > MOST_THREADS)) {
            throw new BadOption("--threads", threads.toString(), "it must be 1 to " + MOST_THREADS);
        }
        SweepPlan plan = SweepPlan.read(file);
        Writable.directory("--out", folder(plan));
        Finished finished = SparkDriver.isHere() ? onSpark(plan) : onThreads(plan);
        System.out.println("sweep: " + finished.page().toAbsolutePath().normalize());
        return (finished.safe() ? ExitCode.AS_WANTED : ExitCode.UNSAFE).code();
    }

    private Path folder(SweepPlan plan) {
        return out == null ? plan.folder(Path.of("results", "sweeps")) : out;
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
