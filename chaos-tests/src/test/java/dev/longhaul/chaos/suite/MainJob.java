package dev.longhaul.chaos.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Suite;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.chaos.runner.console.Display;
import dev.longhaul.chaos.runner.console.TopologyText;
import dev.longhaul.chaos.scheduler.Estimate;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.text.BadFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** The one run that all suites look at, or the one of the chaos job, chosen by system properties. */
final class MainJob {
    private static final Path RUNS = Path.of(System.getProperty("longhaul.runs", "../results/runs"));
    private static Optional<Finished> finished;

    private MainJob() {
    }

    /** One test per configuration that the suite has trials in. The first suite also gets the {@link RunChecks}, so that Maven reports each once. */
    static Stream<DynamicTest> cells(Suite suite) throws IOException {
        return cells(suite, properties -> properties.run(System.nanoTime()));
    }

    /** The same of another reading of the properties. */
    static Stream<DynamicTest> cells(Suite suite, Function<RunProperties, RunConfig> choice)
            throws IOException {
        boolean first = finished == null;
        Optional<Finished> run = run(choice);
        if (run.isEmpty()) {
            return Stream.empty();
        }
        List<DynamicTest> tests = new ArrayList<>(first ? RunChecks.of(run.get()) : List.of());
        for (CellResult cell : run.get().analysis().cells()) {
            List<TrialResult> trials = trials(run.get(), cell, suite);
            if (!trials.isEmpty()) {
                tests.add(dynamicTest(cell.cell().label() + ", " + trials.size() + " trials",
                        () -> hold(trials)));
            }
        }
        return tests.stream();
    }

    private static void hold(List<TrialResult> trials) {
        assertEquals(List.of(), told(trials, trial -> trial.outcome() == Outcome.HARNESS_FAILED), "the harness failed");
        assertEquals(List.of(), told(trials, MainJob::unrecovered), "the cluster did not recover from these schedules");
    }

    private static List<String> told(List<TrialResult> trials, Predicate<TrialRecord> which) {
        return trials.stream().map(TrialResult::trial).filter(which)
                .map(trial -> trial.trial() + " " + trial.outcome() + " " + trial.reason()).toList();
    }

    /** A schedule ends with everything healed: a cluster that could begin it has a leader and takes writes again. */
    private static boolean unrecovered(TrialRecord trial) {
        return trial.kind() == TrialKind.SCHEDULE && trial.valid()
                && (trial.outcome() == Outcome.NOT_HEALED || trial.outcome() == Outcome.NOT_RECOVERED);
    }

    private static List<TrialResult> trials(Finished run, CellResult cell, Suite suite) {
        return trialsOf(run, suite).stream().filter(trial -> trial.trial().cell().equals(cell.cell())).toList();
    }

    private static List<TrialResult> trialsOf(Finished run, Suite suite) {
        return run.analysis().trials().stream().filter(trial -> trial.trial().suites().contains(suite.text())).toList();
    }

    /** Runs once; empty when only help was asked for, and after the first suite has reported that the run could not begin. */
    private static Optional<Finished> run(Function<RunProperties, RunConfig> choice) throws IOException {
        if (finished == null) {
            finished = Optional.empty();
            try {
                finished = runChosen(choice);
            } catch (BadChoice | BadFile bad) {
                throw RunChecks.plain(bad.getMessage());
            } catch (ClusterFailure | EngineException failed) {
                throw RunChecks.plain("The harness failed before the first trial: " + failed.getMessage());
            }
        }
        return finished;
    }

    private static Optional<Finished> runChosen(Function<RunProperties, RunConfig> choice) throws IOException {
        Map<String, String> properties = new LinkedHashMap<>();
        System.getProperties().stringPropertyNames().stream().sorted()
                .forEach(name -> properties.put(name, System.getProperty(name)));
        properties.forEach(RunProperties::refuseStoredName);
        RunProperties chosen = new RunProperties(properties);
        Optional<String> help = chosen.help();
        help.ifPresent(System.out::println);
        return help.isPresent()
                ? Optional.empty()
                : Optional.of(experiment(choice.apply(chosen)).showing(Display.underMaven(chosen.verbose())).run(RUNS));
    }

    private static Experiment experiment(RunConfig selection) {
        TopologyText.print(selection, System.out);
        Estimate.tooShort(selection).ifPresent(System.out::println);
        RunChecks.requireWritable(RUNS);
        return new Experiment(selection, System.out).aloneInTheJvm();
    }
}
