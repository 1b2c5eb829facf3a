package dev.longhaul.results.figure;

import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * What somebody had to do after a fault, so that the system served again and was whole again.
 *
 * @param fault what was lost
 * @param trials in which somebody had anything to do
 * @param most steps of one trial
 * @param undone steps that were not done, of all trials together
 * @param time that the steps of a trial took together
 * @param failsOver whether a step had to restore the service, and not only to bring a node back
 * @param onlyUnseals whether every step unsealed a restarted node
 */
public record ManualWork(TrialKind fault, int trials, int most, int undone, Sample time, boolean failsOver,
        boolean onlyUnseals) {
    /** By fault; without those after which nobody had anything to do. */
    static List<ManualWork> of(List<ManualStep> steps, List<TrialResult> trials) {
        List<ManualWork> work = new ArrayList<>();
        for (TrialKind fault : TrialKind.values()) {
            List<List<ManualStep>> each = trials.stream()
                    .filter(trial -> trial.trial().kind() == fault && fault.takesTheLeader() && trial.trial().valid())
                    .map(trial -> steps.stream()
                            .filter(step -> step.needed() && step.trial().equals(trial.trial().trial())).toList())
                    .filter(needed -> !needed.isEmpty()).toList();
            if (!each.isEmpty()) {
                List<ManualStep> all = each.stream().flatMap(List::stream).toList();
                work.add(new ManualWork(fault, each.size(), each.stream().mapToInt(List::size).max().orElseThrow(),
                        (int) all.stream().filter(step -> !step.done()).count(),
                        Sample.of(LongStream.of(each.stream().mapToLong(ManualWork::length).toArray())),
                        all.stream().anyMatch(step -> step.purpose() == ManualStep.Purpose.RECOVERY),
                        all.stream().allMatch(ManualStep::unseals)));
            }
        }
        return List.copyOf(work);
    }

    private static long length(List<ManualStep> steps) {
        return steps.stream().mapToLong(step -> step.end() - step.t()).sum();
    }
}
