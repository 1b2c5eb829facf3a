package dev.longhaul.results.figure;

import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialRecord;
import java.util.Comparator;
import java.util.List;

/**
 * What each operator step of one trial did to clients.  Clients that a fault isolates are excluded.
 */
public record ProcedureRun(TrialRecord trial, List<Step> steps) {

    /** Each downtime is the longest of any region, as a sample of one. It is empty without probes. */
    public record Step(ManualStep line, Sample writes, Sample reads) {}

    static List<ProcedureRun> of(Run run, Disruptions disruptions) {
        return disruptions.trials().stream().filter(one -> one.trial().ranProcedure())
                .map(one -> new ProcedureRun(one.trial(), run.steps().stream()
                        .filter(step -> step.inProcedure() && step.trial().equals(one.trial().trial()))
                        .sorted(Comparator.comparingLong(ManualStep::t))
                        .map(step -> new Step(step, downtime(one, step, true), downtime(one, step, false))).toList()))
                .filter(one -> !one.steps.isEmpty()).toList();
    }

    private static Sample downtime(Downtime trial, ManualStep step, boolean writes) {
        return trial.probed() ? trial.of(step, writes).sample() : Sample.EMPTY;
    }

    public String title() {
        return steps.get(0).line().procedure();
    }

    /** Returns the nanoseconds from the first step to the end of the last. */
    public long duration() {
        return steps.stream().mapToLong(step -> step.line().end()).max().orElseThrow() - steps.get(0).line().t();
    }

    /** Returns the longest write downtime of the planned steps or of the others; empty if there is no such step. */
    public Sample downtime(boolean planned) {
        return steps.stream()
                .filter(step -> step.line().purpose() != Purpose.WAITING
                        && (step.line().purpose() == Purpose.PLANNED) == planned)
                .map(Step::writes).max(Comparator.comparingLong(Sample::longest)).orElse(Sample.EMPTY);
    }

    /** Pools the valid trials. */
    public static Sample downtime(List<ProcedureRun> trials, boolean planned) {
        return trials.stream().filter(one -> one.trial.valid()).map(one -> one.downtime(planned)).reduce(Sample.EMPTY,
                Sample::plus);
    }
}
