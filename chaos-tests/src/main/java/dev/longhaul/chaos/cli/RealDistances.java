package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.scheduler.Estimate;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.chaos.runner.console.Display;
import dev.longhaul.chaos.tool.distance.DistancePlan;
import dev.longhaul.chaos.tool.distance.SimulatedDistances;
import dev.longhaul.results.page.RoundTripPage;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.DistanceCurves;
import dev.longhaul.results.verdict.ExitCode;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;

/** The trials of the main job at some of the distances, a run for each system, so that the first picture does not wait for the last. */
final class RealDistances {
    private RealDistances() {
    }

    /**
     * Runs them, and writes the page after each system.
     *
     * @param directory with the worlds and the simulated figures
     * @param err receives the cause of each run that failed or could not begin
     * @return the exit code of the first run that did not end as wanted, an unsafe one before all others
     */
    static int run(DistancePlan plan, Path directory, PrintStream out, PrintWriter err, Display display)
            throws IOException {
        int code = ExitCode.AS_WANTED.code();
        for (SystemChoice system : plan.systems()) {
            int one = run(plan, system, directory, out, err, display);
            boolean first = code == ExitCode.AS_WANTED.code() || one == ExitCode.UNSAFE.code();
            code = first ? one : code;
            RoundTripPage.write(directory);
        }
        return code;
    }

    /** A system that cannot run here leaves its simulated figures, and the others. */
    private static int run(DistancePlan plan, SystemChoice system, Path directory, PrintStream out, PrintWriter err,
            Display display)
            throws IOException {
        try {
            RunConfig config = plan.realRun(system, directory.resolve(SimulatedDistances.WORLDS));
            Estimate.tooShort(config).ifPresent(out::println);
            Finished run = new Experiment(config, out).aloneInTheJvm().showing(display)
                    .run(directory.resolve(RoundTripPage.RUNS));
            HarnessFailure.summary(run.analysis().run().header()).ifPresent(err::println);
            boolean unsafe = DistanceCurves.trials(run.analysis().run(), run.analysis().evaluation()).values().stream()
                    .flatMap(List::stream).anyMatch(point -> point.missed().contains(Criterion.SAFETY));
            return (unsafe ? ExitCode.UNSAFE : run.exit()).code();
        } catch (BadChoice impossible) {
            err.println(system.name() + " was not tested on real nodes: " + impossible.getMessage());
            return ExitCode.UNKNOWN.code();
        }
    }
}
