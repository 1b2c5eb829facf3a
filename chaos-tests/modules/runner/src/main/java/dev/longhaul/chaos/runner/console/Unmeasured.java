package dev.longhaul.chaos.runner.console;

import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.UnfinishedRun;
import dev.longhaul.results.record.SkipCause;
import java.util.List;
import java.util.Optional;

/** The worlds of a run that were to be tried in real time and of which no trial counts: whatever is said of them was simulated. */
public final class Unmeasured {
    private Unmeasured() {
    }

    /** Their names, in the order of the run. */
    public static List<String> worlds(Analysis analysis) {
        return analysis.evaluation().unmeasuredTopologies();
    }

    /** Which they are and what helps; empty if there are none. */
    public static Optional<String> told(Analysis analysis) {
        List<String> worlds = worlds(analysis);
        if (worlds.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = worlds.stream().map(new ChoiceNames(analysis.run().header())::layout).toList();
        String which = "Not measured: " + String.join(", ", names) + ". ";
        return Optional.of(which + (wasBusy(analysis)
                ? "The host was too busy for real trials"
                        + (analysis.run().twins().isEmpty() ? "." : ", so the report shows simulated results instead.")
                        + " Close other programs, or use another host."
                        + (analysis.cells().stream().anyMatch(cell -> cell.cell().own())
                                ? " A run with -Dcluster=simulated does not need an idle host."
                                : "")
                : UnfinishedRun.status(analysis.run().header()).isPresent()
                        ? "Required trials did not finish."
                        : "Required trials were skipped or discarded. The report gives the reasons."));
    }

    private static boolean wasBusy(Analysis analysis) {
        // A discarded trial is repeated, unless the run stops first.
        boolean interrupted = analysis.run().header().status().equals("interrupted");
        return analysis.run().header().cells().stream().flatMap(cell -> cell.leftOut().stream())
                .anyMatch(left -> left.cause() == SkipCause.HOST_BUSY)
                || !interrupted && analysis.trials().stream().filter(trial -> !trial.exact()).map(TrialResult::trial)
                        .anyMatch(NotCounted::isOfTheMachine);
    }
}
