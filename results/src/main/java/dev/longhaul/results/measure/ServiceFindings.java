package dev.longhaul.results.measure;

import dev.longhaul.results.measure.Verdict.Finding;
import dev.longhaul.results.measure.Verdict.Metric;
import java.util.ArrayList;
import java.util.List;

/**
 * The findings of a Compose project. Each target gets few trials, so one trial is enough to show a single point of
 * failure or a missed objective. Only a run that tested every target can pass.
 */
final class ServiceFindings {
    private ServiceFindings() {
    }

    /** @param safety the finding about safety violations */
    static List<Finding> of(ServiceFaults project, List<Objective> objectives, Finding safety) {
        List<Finding> findings = new ArrayList<>();
        objectives.stream().filter(objective -> objective.chosen() || objective.metric() == Metric.TIME_TO_FIRST_WRITE)
                .forEach(objective -> findings.add(held(project, objective)));
        findings.addAll(List.of(safety, singlePoints(project)));
        return findings;
    }

    /** Elections are invisible here, and the minimum write latency depends on which services replicate. */
    private static Finding held(ServiceFaults project, Objective objective) {
        return switch (objective.metric()) {
            case TIME_TO_FIRST_WRITE -> RealFindings.time(objective.metric(),
                    project.worst().flatMap(worst -> worst.writes().median()), objective.limit(), "longest wait");
            case TIME_TO_LEADER ->
                RealFindings.median(objective.metric(), project.timeToLeader(), objective.limit(), "");
            default -> RealFindings.unmeasured(objective.metric(), objective.limit());
        };
    }

    private static Finding singlePoints(ServiceFaults project) {
        int found = project.singlePoints().size();
        Proportion tested = project.coverage();
        Verdict.Status none = tested.n() > 0 && tested.hits() == tested.n()
                ? Verdict.Status.MET
                : Verdict.Status.NOT_MEASURED;
        return new Finding(Metric.SINGLE_POINTS, found > 0 ? Verdict.Status.MISSED : none, found, false,
                Interval.UNKNOWN, 0, project.faults().size(), "");
    }
}
