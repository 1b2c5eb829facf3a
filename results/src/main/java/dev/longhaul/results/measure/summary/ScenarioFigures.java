package dev.longhaul.results.measure.summary;

import dev.longhaul.results.check.Violation;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.measure.Downtime;
import dev.longhaul.results.measure.Proportion;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.ServiceLog;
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
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * What the clients of each region saw while one schedule of faults ran. A request that was answered after the
 * schedule's end does not end an outage, because Longhaul heals all faults at that moment.
 *
 * @param regions the client regions that sent a request during the schedule, by name
 */
@API(status = API.Status.INTERNAL)
public record ScenarioFigures(TrialResult trial, List<Region> regions) {
    /**
     * The writes or the reads of one region: its probes, or its workload in a trial without probes.
     *
     * @param downtime empty if there were no such requests, or if the client's own lateness hides it
     * @param failed the requests that got an error or no answer
     * @param partial the failed requests during the downtime, unless all of them failed
     * @param downAtEnd whether an outage lasted until the schedule ended
     */
    public record Requests(Sample downtime, Proportion failed, Optional<Proportion> partial, boolean downAtEnd) {}

    /**
     * One client region.
     *
     * @param latency of the workload's acknowledged writes
     * @param conflicts the workload's conditional writes that were correctly refused
     */
    public record Region(String name, Requests writes, Requests reads, Sample latency, long conflicts) {
        public Requests requests(boolean ofWrites) {
            return ofWrites ? writes : reads;
        }
    }

    /** Returns whether a run consists of schedules. A cold start only precedes them. */
    public static boolean onlySchedules(Analysis analysis) {
        List<TrialKind> kinds = analysis.trials().stream().map(trial -> trial.trial().kind()).toList();
        return kinds.contains(TrialKind.SCHEDULE)
                && kinds.stream().allMatch(kind -> kind == TrialKind.SCHEDULE || kind == TrialKind.COLD_START);
    }

    /** Returns the figures of every trial that ran a schedule, in the order of the run. */
    public static List<ScenarioFigures> of(Analysis analysis) {
        Function<TrialRecord, ServiceLog> logs = ServiceLog.of(analysis.run());
        Map<String, List<Operation>> writes = analysis.run().operations().stream().filter(Operation::writes)
                .collect(Collectors.groupingBy(Operation::trial));
        return analysis.trials().stream().filter(trial -> trial.trial().kind() == TrialKind.SCHEDULE)
                .map(trial -> new ScenarioFigures(trial, regions(trial.trial(),
                        writes.getOrDefault(trial.trial().trial(), List.of()), logs.apply(trial.trial()))))
                .toList();
    }

    private static List<Region> regions(TrialRecord trial, List<Operation> workload, ServiceLog log) {
        Downtime downtime = Downtime.ofSchedule(trial, log);
        List<Region> regions = new ArrayList<>();
        Downtime.byClient(log.requests().stream()).forEach((name, own) -> {
            Map<Boolean, List<Operation>> answered = workload.stream()
                    .filter(write -> write.client().equals(name) && downtime.covers(write) && !write.failed())
                    .collect(Collectors.partitioningBy(write -> write.outcome() == Operation.Outcome.OK));
            Sample latency = Sample.of(answered.get(true).stream().filter(write -> write.end() <= trial.phases().to())
                    .mapToLong(write -> write.end() - write.t()));
            if (own.stream().anyMatch(downtime::covers)) {
                regions.add(new Region(name, requests(downtime, ServiceLog.select(own, true)),
                        requests(downtime, ServiceLog.select(own, false)), latency, answered.get(false).size()));
            }
        });
        return regions;
    }

    private static Requests requests(Downtime downtime, List<Operation> all) {
        List<Operation> due = all.stream().filter(downtime::covers).toList();
        Sample longest = downtime.of(all).map(Wait::sample).orElse(Sample.EMPTY);
        return new Requests(longest, Proportion.of(due.stream().filter(Operation::failed).count(), due.size()),
                downtime.failedShare(all), longest.longest() > 0 && downtime.downAtEnd(all));
    }

    /** Returns the first unsafe trial, or else the valid trial with the longest downtime. */
    public static ScenarioFigures worst(Analysis analysis, List<ScenarioFigures> trials) {
        Set<String> unsafe = analysis.safety().violations().stream().map(Violation::trial).collect(Collectors.toSet());
        return trials.stream().filter(one -> unsafe.contains(one.trial().trial().trial())).findFirst()
                .orElseGet(() -> Collections.max(trials,
                        Comparator.comparing((ScenarioFigures one) -> one.trial().trial().valid())
                                .thenComparingLong(ScenarioFigures::longestDowntime)));
    }

    /** Returns the region with the longest write or read downtime. */
    public Optional<Region> worst(boolean writes) {
        return regions.stream().filter(region -> !region.requests(writes).downtime().isEmpty())
                .max(Comparator.comparingLong(region -> region.requests(writes).downtime().longest()));
    }

    /** Returns the longest write or read downtime of any region, as a sample of at most one. */
    public Sample downtime(boolean writes) {
        return worst(writes).map(region -> region.requests(writes).downtime()).orElse(Sample.EMPTY);
    }

    /** Returns the longest downtime of any region in nanoseconds, or 0 if there is none. */
    public long longestDowntime() {
        return Math.max(downtime(true).longest(), downtime(false).longest());
    }
}
