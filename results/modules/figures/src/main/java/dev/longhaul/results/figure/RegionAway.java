package dev.longhaul.results.figure;

import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.downtime.Lateness;
import dev.longhaul.results.figure.downtime.Timelines;
import dev.longhaul.results.figure.run.RunFigures;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The service that clients in the surviving regions got in the region-loss trials of one configuration. A request
 * belongs to the period in which it was due, so that slow requests count as often as fast ones.
 *
 * @param unresumed the trials in which a surviving region could not write until the lost region returned
 * @param before includes the fault-free trials, because a fault follows the warm-up almost at once
 * @param failover until every surviving region has had a write acknowledged. It includes each client's first
 *            request after the fault, however late, because a client learns of the fault only from that request.
 * @param after from then until the lost region begins to return
 */
public record RegionAway(int trials, int unresumed, Period before, Period failover, Period after) {
    /** A request that is due this shortly before a fault or a heal may be affected by it. */
    private static final long MARGIN = 1_000_000_000;

    /**
     * The requests of one period, without local reads.
     *
     * @param writes the latency of the acknowledged writes, including retries
     * @param failed the requests that were refused or got no answer
     */
    public record Period(Sample writes, Sample reads, int requests, int failed) {
        private static Period of(List<Operation> all) {
            long failed = all.stream().filter(Operation::failed).count();
            return new Period(latency(all, true), latency(all, false), all.size(), (int) failed);
        }

        private static Sample latency(List<Operation> all, boolean writes) {
            return Sample.of(all.stream().filter(one -> one.outcome() == Outcome.OK && one.writes() == writes)
                    .mapToLong(one -> one.end() - one.t()));
        }
    }

    /** Returns the figures of every configuration of a run. */
    public static Map<Cell, RegionAway> of(RunFigures analysis) {
        Lateness lateness = Lateness.of(analysis.run());
        Map<String, List<Operation>> requests = analysis.run().operations().stream()
                .filter(one -> !one.op().equals("stale_get") && !lateness.excuses(one))
                .collect(Collectors.groupingBy(Operation::trial));
        Timelines timelines = Timelines.of(analysis.run());
        Map<Cell, RegionAway> all = new HashMap<>();
        analysis.cells().forEach(result -> analysis.run().header().worlds().stream()
                .filter(world -> world.name().equals(result.cell().world())).findFirst()
                .ifPresent(world -> all.put(result.cell(),
                        of(world.nodes(), requests, timelines, analysis.trials().stream()
                                .filter(one -> one.trial().valid() && one.trial().cell().equals(result.cell()))
                                .toList()))));
        return all;
    }

    private static RegionAway of(List<String> regions, Map<String, List<Operation>> requests,
            Timelines timelines, List<TrialResult> all) {
        List<Operation> before = new ArrayList<>();
        List<Operation> failover = new ArrayList<>();
        List<Operation> after = new ArrayList<>();
        Set<String> survivors = new HashSet<>();
        int trials = 0;
        int unresumed = 0;
        for (TrialResult result : all) {
            TrialRecord trial = result.trial();
            if (trial.kind() != TrialKind.REGION_LOSS || result.fault().isEmpty()) {
                continue;
            }
            FaultRecord fault = result.fault().get();
            long heal = fault.healBegun() > 0 ? fault.healBegun() : trial.phases().to();
            Predicate<Operation> survives = one -> !fault.cutsOff(one.client(), regions);
            List<Operation> own = select(requests, trial, survives);
            List<Operation> away = due(own, fault.inEffect(), heal);
            if (away.isEmpty()) {
                continue;
            }
            // A slow client's next write can come long after the failover.
            Downtime downtime = timelines.of(trial);
            long resumed = Math.min(heal, downtime.resumedAt());
            trials++;
            unresumed += resumed == heal ? 1 : 0;
            away.forEach(one -> survivors.add(one.client()));
            before.addAll(due(own, trial.phases().warm(), fault.t() - MARGIN));
            Collection<Operation> first = away.stream().collect(Collectors.toMap(Operation::client, one -> one,
                    (one, other) -> one.t() <= other.t() ? one : other)).values();
            failover.addAll(due(own, fault.inEffect(), resumed));
            due(own, resumed, heal - MARGIN).forEach(one -> (first.contains(one) ? failover : after).add(one));
        }
        all.stream().map(TrialResult::trial)
                .filter(trial -> trial.kind() == TrialKind.QUIET || trial.kind() == TrialKind.WRITES)
                .forEach(trial -> before.addAll(due(select(requests, trial, one -> survivors.contains(one.client())),
                        trial.phases().from(), trial.phases().to())));
        return new RegionAway(trials, unresumed, Period.of(before), Period.of(failover), Period.of(after));
    }

    private static List<Operation> select(Map<String, List<Operation>> requests, TrialRecord trial,
            Predicate<Operation> wanted) {
        return requests.getOrDefault(trial.trial(), List.of()).stream().filter(wanted).toList();
    }

    private static List<Operation> due(List<Operation> requests, long from, long to) {
        return requests.stream().filter(one -> one.t() >= from && one.t() < to).toList();
    }
}
