package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.ManualWork;
import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Tells the manual steps that an outage waits for from those that only bring a node back. */
public record OperatorText(FigureSet figures) {
    /** Returns whether the service resumed by itself in every trial of this fault, before the fault ended. */
    public boolean isAutomatic(ManualWork work) {
        List<FaultRow> trials = figures.failovers().measured(work.fault());
        boolean resumed = trials.stream().allMatch(trial -> trial.longestWait(true).censoredCount() == 0);
        return !work.failsOver() && !trials.isEmpty() && resumed;
    }

    /** Returns whether an operator had to restore the service after this fault. */
    public boolean failsOverByHand(TrialKind fault) {
        return work().stream().anyMatch(work -> work.fault() == fault && work.failsOver());
    }

    /**
     * Says what an operator must do, and which outages wait for it.
     *
     * @param after returns "after a leader kill"
     */
    public Optional<String> describe(Function<TrialKind, String> after) {
        List<ManualWork> automatic = work().stream().filter(this::isAutomatic).toList();
        List<ManualWork> waiting = work().stream().filter(work -> !isAutomatic(work)).toList();
        String text = "";
        if (!waiting.isEmpty()) {
            text += "An operator must act " + faults(waiting, after) + ". Add your response time to those outages. ";
        }
        if (!automatic.isEmpty()) {
            boolean sealed = automatic.stream().allMatch(ManualWork::onlyUnseals);
            text += "Failover is automatic " + faults(automatic, after) + (sealed
                    ? ", but a restarted node stays sealed until someone unseals it. Auto-unseal avoids this."
                    : ", but an operator must bring the failed nodes back.");
        }
        return text.isEmpty() ? Optional.empty() : Optional.of(text.strip());
    }

    private List<ManualWork> work() {
        return figures.clients().effort().work();
    }

    private static String faults(List<ManualWork> work, Function<TrialKind, String> after) {
        return Words.list(work.stream().map(ManualWork::fault).map(after).toList());
    }
}
