package dev.longhaul.chaos.trial.procedure;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.NodeControl;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Runs and records single steps. From a fault until all nodes are healthy again, a step counts as unplanned. */
final class StepLog {

    private final Cluster cluster;
    private final NodeControl control;
    private final String title;
    private final List<ManualStep> steps = new ArrayList<>();
    private boolean incident;

    StepLog(Cluster cluster, NodeControl control, String title) {
        this.cluster = cluster;
        this.control = control;
        this.title = title;
    }

    /** @param body returns the step's result in a few words, or nothing */
    void run(ManualStep.Purpose purpose, String text, Supplier<String> body) {
        long begun = cluster.now();
        try {
            add(begun, purpose, text, true, body.get());
        } catch (StepFailure failure) {
            add(begun, purpose, text, false, failure.getMessage());
            throw new StepFailure(failure.isFinding(), Reason.own("the step '" + text + "' failed after "
                    + Numbers.duration(cluster.now() - begun) + ": ").then(failure.reason()));
        }
    }

    void add(long begun, ManualStep.Purpose purpose, String text, boolean done, String result) {
        incident |= purpose == ManualStep.Purpose.FAULT;
        control.record(trial -> {
            steps.add(new ManualStep(begun, cluster.id(), trial, text,
                    purpose == ManualStep.Purpose.PLANNED && incident ? ManualStep.Purpose.RECOVERY : purpose,
                    ManualStep.By.COMMAND, cluster.now(), done, title, result));
            return steps.get(steps.size() - 1);
        });
    }

    boolean isIncident() {
        return incident;
    }

    void recovered() {
        incident = false;
    }

    List<ManualStep> steps() {
        return List.copyOf(steps);
    }
}
