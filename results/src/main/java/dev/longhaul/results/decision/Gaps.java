package dev.longhaul.results.decision;

import dev.longhaul.results.check.ProbeWrites;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.Span;
import dev.longhaul.results.measure.TrialResult;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.timeline.Downtime;
import dev.longhaul.results.timeline.Timelines;
import dev.longhaul.results.timeline.Wait;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fills the released {@link Gap}s from the timeline. */
final class Gaps {
    private static final Comparator<Gap> ORDER = Comparator.comparing(Gap::fault).thenComparing(Gap::apart)
            .thenComparing(Gap::client);

    private final Timelines timelines;
    private final RunHeader header;

    Gaps(Run run) {
        timelines = Timelines.of(run);
        header = run.header();
    }

    /** Returns the gaps of each valid failover that had clients. */
    List<Interruption> of(WorldRecord world, List<TrialResult> trials) {
        return failovers(trials).map(trial -> {
            List<Integer> nodes = trial.fault().orElseThrow().nodes();
            Downtime downtime = timelines.of(trial.trial());
            return new Interruption(trial.trial().kind(), nodes, nodes.isEmpty() ? "" : world.nodes().get(nodes.get(0)),
                    Stream.of(false, true).flatMap(apart -> gaps(downtime, apart,
                            region -> apart ? region.isolated() : region.connected()))
                            .sorted(Comparator.comparing(Gap::client)).toList());
        }).filter(found -> !found.gaps().isEmpty()).toList();
    }

    /** Returns the waits of the clients of lost regions, from the start of the heal. */
    List<Gap> returns(List<TrialResult> trials) {
        return pooled(failovers(trials).filter(trial -> trial.trial().kind() == TrialKind.REGION_LOSS).map(trial -> {
            long heal = trial.fault().orElseThrow().healBegun();
            Span after = new Span(heal, Math.max(heal, trial.trial().phases().end()));
            Downtime downtime = timelines.of(trial.trial());
            return gaps(downtime, true, region -> region.isolated().filter(any -> heal > 0)
                    .flatMap(any -> downtime.during(after, region.client(), region.writes()))).toList();
        }).toList());
    }

    private static Stream<TrialResult> failovers(List<TrialResult> trials) {
        return trials.stream()
                .filter(one -> one.trial().valid() && one.trial().kind().takesTheLeader() && one.fault().isPresent());
    }

    private Stream<Gap> gaps(Downtime downtime, boolean apart, Function<Downtime.Region, Optional<Wait>> measure) {
        TrialRecord trial = downtime.trial();
        return downtime.regions().stream().map(Downtime.Region::client).distinct().flatMap(client -> {
            Optional<Wait> writes = downtime.region(client, true).flatMap(measure);
            Optional<Wait> reads = downtime.region(client, false).flatMap(measure);
            List<Wait> both = Stream.of(writes, reads).flatMap(Optional::stream).toList();
            return both.stream().limit(1).map(any -> new Gap(trial.kind(), client, apart,
                    writes.map(Wait::sample).orElse(Sample.EMPTY).from(trial, header),
                    reads.map(Wait::sample).orElse(Sample.EMPTY).from(trial, header),
                    both.stream().mapToLong(Wait::late).max().orElse(0),
                    both.stream().anyMatch(Wait::untold) ? 1 : 0));
        });
    }

    /** Pools the gaps by fault and region. */
    static List<Gap> pooled(List<List<Gap>> trials) {
        Map<List<Object>, Gap> gaps = new HashMap<>();
        trials.stream().flatMap(List::stream)
                .forEach(gap -> gaps.merge(List.of(gap.fault(), gap.client(), gap.apart()), gap, Gap::plus));
        return gaps.values().stream().sorted(ORDER).toList();
    }

    /** Returns the probe writes of each valid trial with a fault that would have shown a lost write. */
    Map<String, ProbeWrites.Tally> failures(List<TrialResult> trials, ProbeWrites probes) {
        return trials.stream().filter(trial -> trial.trial().valid() && Downtime.measures(trial.trial().kind()))
                .filter(trial -> trial.trial().ranProcedure() && probes.of(trial.trial()).written() > 0
                        || trial.fault().filter(
                                fault -> probes.of(trial.trial()).written() > 0 || readsAfter(trial, fault.inEffect()))
                                .isPresent())
                .collect(Collectors.toMap(trial -> trial.trial().trial(), trial -> probes.of(trial.trial()),
                        (first, last) -> last));
    }

    private boolean readsAfter(TrialResult trial, long fault) {
        List<Operation> done = timelines.workload(trial.trial()).stream()
                .filter(o -> o.outcome() == Operation.Outcome.OK).toList();
        return done.stream().anyMatch(Operation::writes)
                && done.stream().anyMatch(o -> o.op().equals("get") && o.end() > fault);
    }

    /** Counts the acknowledged writes of the valid write latency trials. */
    long written(List<TrialResult> trials) {
        return trials.stream().map(TrialResult::trial)
                .filter(trial -> trial.valid() && trial.kind() == TrialKind.WRITES)
                .mapToLong(trial -> timelines.workload(trial).stream()
                        .filter(o -> o.writes() && o.outcome() == Operation.Outcome.OK
                                && o.t() >= trial.phases().from() && o.t() < trial.phases().to())
                        .count())
                .sum();
    }
}
