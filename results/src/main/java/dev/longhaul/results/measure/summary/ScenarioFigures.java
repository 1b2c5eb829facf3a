package dev.longhaul.results.measure.summary;

import dev.longhaul.results.check.Violation;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.measure.Downtime;
import dev.longhaul.results.measure.Lateness;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.TrialResult;
import dev.longhaul.results.measure.Wait;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * What the clients of each region saw while one schedule of faults ran. A write that was acknowledged after the
 * schedule's end does not count as a success, because Longhaul heals all faults at that moment.
 *
 * @param regions the client regions that sent a write during the schedule, by name
 */
@API(status = API.Status.INTERNAL)
public record ScenarioFigures(TrialResult trial, List<Region> regions) {
    /**
     * The writes of one client region.
     *
     * @param downtime the longest {@link Wait} for an acknowledged write; empty if the client's own lateness hides it
     * @param latency of the acknowledged writes
     * @param failed writes that were refused or never answered
     * @param downAtEnd whether writes had stopped and had not resumed when the schedule ended
     */
    public record Region(String name, Sample downtime, Sample latency, long failed, boolean downAtEnd) {}

    /** Returns whether a run consists of schedules. A cold start only precedes them. */
    public static boolean onlySchedules(Analysis analysis) {
        List<TrialKind> kinds = analysis.trials().stream().map(trial -> trial.trial().kind()).toList();
        return kinds.contains(TrialKind.SCHEDULE)
                && kinds.stream().allMatch(kind -> kind == TrialKind.SCHEDULE || kind == TrialKind.COLD_START);
    }

    /** Returns the figures of every trial that ran a schedule, in the order of the run. */
    public static List<ScenarioFigures> of(Analysis analysis) {
        Lateness lateness = Lateness.of(analysis.run());
        Map<String, List<Operation>> writes = analysis.run().operations().stream().filter(Operation::writes)
                .collect(Collectors.groupingBy(Operation::trial));
        return analysis.trials().stream().filter(trial -> trial.trial().kind() == TrialKind.SCHEDULE)
                .map(trial -> new ScenarioFigures(trial,
                        regions(trial.trial(), writes.getOrDefault(trial.trial().trial(), List.of()), lateness)))
                .toList();
    }

    private static List<Region> regions(TrialRecord trial, List<Operation> writes, Lateness lateness) {
        Downtime downtime = Downtime.ofSchedule(trial, lateness);
        long to = trial.phases().to();
        List<Region> regions = new ArrayList<>();
        Downtime.byClient(writes.stream().filter(downtime::covers)).forEach((name, own) -> {
            List<Operation> acknowledged = own.stream()
                    .filter(write -> write.outcome() == Operation.Outcome.OK && write.end() <= to).toList();
            Wait wait = downtime.of(own).orElseThrow();
            regions.add(new Region(name, wait.sample(),
                    Sample.of(acknowledged.stream().mapToLong(write -> write.end() - write.t())),
                    own.stream().filter(write -> write.outcome() != Operation.Outcome.OK).count(),
                    !wait.untold() && downtime.downAtEnd(own)));
        });
        return regions;
    }

    /** Returns the first unsafe trial, or else the valid trial with the longest write downtime. */
    public static ScenarioFigures worst(Analysis analysis, List<ScenarioFigures> trials) {
        Set<String> unsafe = analysis.safety().violations().stream().map(Violation::trial).collect(Collectors.toSet());
        return trials.stream().filter(one -> unsafe.contains(one.trial().trial().trial())).findFirst()
                .orElseGet(() -> Collections.max(trials,
                        Comparator.comparing((ScenarioFigures one) -> one.trial().trial().valid())
                                .thenComparingLong(ScenarioFigures::longestDowntime)));
    }

    /** Returns the region with the longest write downtime. */
    public Optional<Region> worst() {
        return regions.stream().filter(region -> !region.downtime().isEmpty())
                .max(Comparator.comparingLong(region -> region.downtime().longest()));
    }

    /** Returns the longest write downtime of any region in nanoseconds, or 0 if there is none. */
    public long longestDowntime() {
        return worst().map(region -> region.downtime().longest()).orElse(0L);
    }
}
