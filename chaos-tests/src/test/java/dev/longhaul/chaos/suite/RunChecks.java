package dev.longhaul.chaos.suite;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.chaos.runner.console.Unmeasured;
import dev.longhaul.chaos.runner.host.OutputDirectory;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.verdict.Ending;
import dev.longhaul.results.verdict.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DynamicTest;

/** The tests of a run as a whole. Each failure is a plain sentence, because Maven prints it in its summary. */
final class RunChecks {
    private RunChecks() {
    }

    /** After a harness failure, missing measurements are its consequence and no failure of their own. */
    static List<DynamicTest> of(Finished run) {
        Optional<String> failure = harnessFailure(run);
        List<DynamicTest> tests = new ArrayList<>();
        tests.add(check("the harness held", run, () -> failure));
        tests.add(check("no violation of safety", run, () -> only(run.exit() == ExitCode.UNSAFE,
                "Safety was violated: " + run.analysis().safety().violations())));
        if (failure.isEmpty()) {
            tests.add(check("every world was measured", run, () -> Unmeasured.told(run.analysis())));
            run.analysis().run().header().cells().stream().filter(planned -> !planned.cell().own())
                    .forEach(planned -> tests.add(
                            check(planned.cell().label() + " could be measured", run, () -> unmeasured(run, planned))));
            tests.add(check("limits that are enforced are kept", run,
                    () -> unmetObjectives(run)));
        }
        return tests;
    }

    /** Fails a job before it starts if its results cannot be written. */
    static void requireWritable(Path directory) {
        OutputDirectory.problem(directory).ifPresent(problem -> {
            throw plain(problem + "; choose another directory with -Dlonghaul.runs=DIR");
        });
    }

    /** A failure without a stack trace, which would only point at this package. */
    static AssertionError plain(String message) {
        AssertionError failure = new AssertionError(message);
        failure.setStackTrace(new StackTraceElement[0]);
        return failure;
    }

    private static DynamicTest check(String name, Finished run, Supplier<Optional<String>> problem) {
        return dynamicTest(name, () -> problem.get().ifPresent(message -> {
            throw plain(message + " (see " + run.report().toAbsolutePath().normalize() + ")");
        }));
    }

    private static Optional<String> only(boolean wrong, String message) {
        return wrong ? Optional.of(message) : Optional.empty();
    }

    private static Optional<String> harnessFailure(Finished run) {
        return HarnessFailure.summary(run.analysis().run().header())
                .or(() -> only(run.exit() == ExitCode.HARNESS_FAILED, "The harness was interrupted"));
    }

    /** The run goes on without a product that does not start, but it must not pass for a run that had it. */
    private static Optional<String> unmeasured(Finished run, PlannedCell planned) {
        return only(run.analysis().trials().stream().noneMatch(trial -> trial.trial().cell().equals(planned.cell())),
                planned.cell().label() + " was not measured: "
                        + planned.leftOut().stream().map(LeftOut::why).distinct().collect(Collectors.joining("; ")));
    }

    private static Optional<String> unmetObjectives(Finished run) {
        return run.analysis().evaluation().unmet().stream().filter(one -> one.result().limit().enforced())
                .map(one -> ObjectiveText.sentence(run.analysis().run().header(), one))
                .reduce((first, next) -> first + " " + next)
                .or(() -> Summary.exitReason(new Facts(run.analysis()))
                        .filter(any -> run.exit() == ExitCode.OBJECTIVE_MISSED
                                || run.analysis().evaluation().ending().cause() == Ending.Cause.OPEN_CRITERION));
    }
}
