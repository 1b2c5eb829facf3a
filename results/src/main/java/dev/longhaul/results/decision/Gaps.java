package dev.longhaul.results.decision;

import dev.longhaul.results.check.ProbeWrites;
import dev.longhaul.results.measure.Downtime;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.ServiceLog;
import dev.longhaul.results.measure.TrialResult;
import dev.longhaul.results.measure.Wait;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the {@link Gap}s of a cell in what its clients did. */
final class Gaps {
    private static final Comparator<Gap> ORDER = Comparator.comparing(Gap::fault).thenComparing(Gap::apart)
            .thenComparing(Gap::client);

    private final Map<String, List<Operation>> byTrial;
    private final Function<TrialRecord, ServiceLog> logs;
    private final RunHeader header;

    /** @param byTrial operations of the run */
    private Gaps(Map<String, List<Operation>> byTrial, Function<TrialRecord, ServiceLog> logs, RunHeader header) {
        this.byTrial = byTrial;
        this.logs = logs;
        this.header = header;
    }

    /** Of all clients of a run. */
    static Gaps of(Run run) {
        Map<String, List<Operation>> operations = new HashMap<>();
        run.operations().forEach(o -> operations.computeIfAbsent(o.trial(), t -> new ArrayList<>()).add(o));
        return new Gaps(operations, ServiceLog.of(run), run.header());
    }

    private interface Looking<T> {
        T at(TrialResult trial, FaultRecord fault);
    }

    /** From faults on, of each trial by itself; without those that had no clients. */
    List<Interruption> of(WorldRecord world, List<TrialResult> trials) {
        return each(trials, (trial, fault) -> new Interruption(trial.trial().kind(), fault.nodes(),
                fault.nodes().isEmpty() ? "" : world.nodes().get(fault.nodes().get(0)),
                between(world, trial, fault,
                        log -> Downtime.ofFailover(header, trial.trial(), fault, log))))
                .stream()
                .filter(found -> !found.gaps().isEmpty()).toList();
    }

    /** Of the clients of lost regions, from the moment on when these begin to return: their links carry again, and their nodes are started. */
    List<Gap> returns(WorldRecord world, List<TrialResult> trials) {
        return pooled(each(trials.stream().filter(trial -> trial.trial().kind() == TrialKind.REGION_LOSS).toList(),
                (trial, fault) -> fault.healBegun() == 0
                        ? List.of()
                        : between(world, trial, fault, log -> Downtime.afterHeal(trial.trial(), fault, log)).stream()
                                .filter(Gap::apart).toList()));
    }

    private static <T> List<T> each(List<TrialResult> trials, Looking<T> looking) {
        return trials.stream().filter(trial -> trial.trial().valid() && trial.trial().kind().takesTheLeader())
                .flatMap(trial -> trial.fault().map(fault -> looking.at(trial, fault)).stream()).toList();
    }

    /** By fault and region. */
    static List<Gap> pooled(List<List<Gap>> trials) {
        Map<List<Object>, Gap> gaps = new HashMap<>();
        trials.stream().flatMap(List::stream)
                .forEach(gap -> gaps.merge(List.of(gap.fault(), gap.client(), gap.apart()), gap, Gap::plus));
        return gaps.values().stream().sorted(ORDER).toList();
    }

    /** Trials with a failover or a schedule that had writes acknowledged and reads answered after that: a loss would have been seen. */
    Map<String, ProbeWrites.Tally> failures(List<TrialResult> trials, ProbeWrites probes) {
        return trials.stream().filter(trial -> trial.trial().valid())
                .filter(trial -> trial.trial().kind().takesTheLeader()
                        || ScheduleOutages.measures(trial.trial().kind()))
                .filter(trial -> trial.trial().ranProcedure() && probes.of(trial.trial()).written() > 0
                        || trial.fault().filter(
                                fault -> probes.of(trial.trial()).written() > 0 || tells(trial, fault.inEffect()))
                                .isPresent())
                .collect(Collectors.toMap(trial -> trial.trial().trial(), trial -> probes.of(trial.trial()),
                        (first, last) -> last));
    }

    private boolean tells(TrialResult trial, long fault) {
        List<Operation> done = requests(trial).stream()
                .filter(o -> o.outcome() == Operation.Outcome.OK).toList();
        return done.stream().anyMatch(Operation::writes)
                && done.stream().anyMatch(o -> o.op().equals("get") && o.end() > fault);
    }

    private List<Gap> between(WorldRecord world, TrialResult trial, FaultRecord fault,
            Function<ServiceLog, Downtime> window) {
        ServiceLog log = logs.apply(trial.trial());
        Downtime downtime = window.apply(log);
        List<Gap> gaps = new ArrayList<>();
        Downtime.byClient(log.requests().stream()).forEach((client, own) -> {
            if (own.stream().anyMatch(downtime::covers)) {
                gaps.add(gap(trial.trial(), client, fault.cutsOff(client, world.nodes()),
                        downtime.of(ServiceLog.select(own, true)), downtime.of(ServiceLog.select(own, false))));
            }
        });
        return gaps;
    }

    private Gap gap(TrialRecord trial, String client, boolean apart, Optional<Wait> writes, Optional<Wait> reads) {
        List<Wait> both = Stream.of(writes, reads).flatMap(Optional::stream).toList();
        return new Gap(trial.kind(), client, apart, writes.map(Wait::sample).orElse(Sample.EMPTY).from(trial, header),
                reads.map(Wait::sample).orElse(Sample.EMPTY).from(trial, header),
                both.stream().mapToLong(Wait::late).max().orElse(0),
                both.stream().anyMatch(Wait::untold) ? 1 : 0);
    }

    /** Acknowledged writes that were meant to begin in the windows of writes of these trials. */
    long written(List<TrialResult> trials) {
        return trials.stream().map(TrialResult::trial)
                .filter(trial -> trial.valid() && trial.kind() == TrialKind.WRITES)
                .mapToLong(trial -> byTrial.getOrDefault(trial.trial(), List.of()).stream()
                        .filter(o -> o.writes() && o.outcome() == Operation.Outcome.OK
                                && o.t() >= trial.phases().from() && o.t() < trial.phases().to())
                        .count())
                .sum();
    }

    private List<Operation> requests(TrialResult trial) {
        return byTrial.getOrDefault(trial.trial().trial(), List.of());
    }
}
