package dev.longhaul.results.figure;

import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.downtime.Outage;
import dev.longhaul.results.figure.downtime.Timelines;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.run.RunFigures;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.answer.Violation;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the clients of each region saw while one schedule of faults ran, and after its last heal.
 *
 * @param regions the client regions that sent a request during the schedule, by name
 * @param elections how often a node became leader, including the node that had led before
 */
public record ScenarioFigures(TrialResult trial, List<Region> regions, long elections) {
    private static final double NOTICEABLE = 1.05;

    /**
     * The writes or the reads of one region: its probes, or its workload in a trial without probes.
     *
     * @param downtime while connected; empty without such requests, or if the client's own lateness hides it
     * @param isolated the longest wait that a fault caused by isolating the region
     * @param failed the requests that got an error or no answer
     * @param partial the failed requests during the downtime, unless all of them failed
     * @param downAtEnd whether an outage lasted until the schedule ended
     * @param total the sum of all outages while connected; 0 without probes
     */
    public record Requests(Sample downtime, Sample isolated, Proportion failed, Optional<Proportion> partial,
            boolean downAtEnd, long total) {
        /** Returns whether further outages add noticeably to the longest one. */
        public boolean repeated() {
            return total > NOTICEABLE * downtime.longest();
        }
    }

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
    public static boolean onlySchedules(RunFigures analysis) {
        List<TrialKind> kinds = analysis.trials().stream().map(trial -> trial.trial().kind()).toList();
        return kinds.contains(TrialKind.SCHEDULE)
                && kinds.stream().allMatch(kind -> kind == TrialKind.SCHEDULE || kind == TrialKind.COLD_START);
    }

    /** Returns the figures of every trial that ran a schedule, in the order of the run. */
    public static List<ScenarioFigures> of(RunFigures analysis) {
        Timelines timelines = Timelines.of(analysis.run());
        Map<String, List<RunEvent.RoleChanged>> leaders = analysis.run().events().stream()
                .flatMap(event -> event instanceof RunEvent.RoleChanged change && change.role() == Role.Leader
                        ? Stream.of(change)
                        : Stream.empty())
                .collect(Collectors.groupingBy(RunEvent::cluster));
        Map<String, List<Operation>> writes = analysis.run().operations().stream().filter(Operation::writes)
                .collect(Collectors.groupingBy(Operation::trial));
        return analysis.trials().stream().filter(trial -> trial.trial().kind() == TrialKind.SCHEDULE)
                .map(trial -> new ScenarioFigures(trial, regions(trial.trial(),
                        writes.getOrDefault(trial.trial().trial(), List.of()), timelines.of(trial.trial())),
                        elections(trial.trial(), leaders.getOrDefault(trial.trial().cluster(), List.of()))))
                .toList();
    }

    private static long elections(TrialRecord trial, List<RunEvent.RoleChanged> leaders) {
        return leaders.stream().filter(won -> won.t() >= trial.phases().from() && won.t() <= trial.phases().end())
                .map(won -> List.of(won.node(), won.term() > 0 ? won.term() : won.t())).distinct().count();
    }

    private static List<Region> regions(TrialRecord trial, List<Operation> workload, Downtime downtime) {
        Span window = new Span(trial.phases().from(), Math.max(trial.phases().from(), trial.phases().to()));
        return downtime.regions().stream().map(Downtime.Region::client).distinct().map(name -> {
            Map<Boolean, List<Operation>> answered = workload.stream()
                    .filter(write -> write.client().equals(name) && window.contains(write.t()) && !write.failed())
                    .collect(Collectors.partitioningBy(write -> write.outcome() == Operation.Outcome.OK));
            Sample latency = Sample.of(answered.get(true).stream().filter(write -> write.end() <= window.to())
                    .mapToLong(write -> write.end() - write.t()));
            return new Region(name, requests(downtime, name, true, window), requests(downtime, name, false, window),
                    latency, answered.get(false).size());
        }).toList();
    }

    private static Requests requests(Downtime downtime, String client, boolean writes, Span window) {
        List<Operation> due = downtime.requests(client, writes).stream().filter(one -> window.contains(one.t()))
                .toList();
        Optional<Downtime.Region> region = downtime.region(client, writes);
        return new Requests(region.map(Downtime.Region::downtime).orElse(Sample.EMPTY),
                region.flatMap(Downtime.Region::isolated).map(Wait::sample).orElse(Sample.EMPTY),
                Proportion.of(due.stream().filter(Operation::failed).count(), due.size()),
                region.flatMap(Downtime.Region::worst).flatMap(Outage::partial),
                region.filter(one -> one.stopped() > 0).isPresent(), downtime.total(client, writes));
    }

    /** Returns the first unsafe trial, or else the valid trial with the longest downtime. */
    public static ScenarioFigures worst(RunFigures analysis, List<ScenarioFigures> trials) {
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

    /** Returns the greatest total write downtime of any region, in nanoseconds. */
    public long totalDowntime() {
        return regions.stream().mapToLong(region -> region.writes.total).max().orElse(0);
    }

    /** Returns the longest downtime of any region in nanoseconds, or 0 if there is none. */
    public long longestDowntime() {
        return Math.max(downtime(true).longest(), downtime(false).longest());
    }
}
