package dev.longhaul.results.decision;

import dev.longhaul.results.measure.Downtime;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.ServiceLog;
import dev.longhaul.results.measure.Span;
import dev.longhaul.results.measure.Wait;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apiguardian.api.API;

/**
 * The waits that the RTO limits in trials without a single failover: schedules and bridge partitions. As in a failover
 * trial, clients that a fault isolates are excluded. They count again from their first success after its heal.
 */
@API(status = API.Status.INTERNAL)
public final class ScheduleOutages {
    private final List<TrialRecord> trials;
    private final Function<TrialRecord, ServiceLog> logs;
    private final Map<String, List<FaultRecord>> faults;

    public ScheduleOutages(Run run) {
        trials = run.trials().stream().filter(trial -> trial.valid() && measures(trial.kind())).toList();
        logs = ServiceLog.of(run);
        faults = run.faults().stream().filter(fault -> fault.inEffect() > 0)
                .sorted(Comparator.comparingLong(FaultRecord::t)).collect(Collectors.groupingBy(FaultRecord::trial));
    }

    public static boolean measures(TrialKind kind) {
        return kind == TrialKind.SCHEDULE || kind == TrialKind.BRIDGE;
    }

    /** Returns the waits of each valid trial of a configuration. */
    public List<List<Gap>> of(Cell cell, WorldRecord topology) {
        return trials.stream().filter(trial -> trial.cell().equals(cell)).map(trial -> of(trial, topology)).toList();
    }

    private List<Gap> of(TrialRecord trial, WorldRecord topology) {
        List<Gap> gaps = new ArrayList<>();
        List<Span> watched = new ArrayList<>();
        List<FaultRecord> injected = faults.getOrDefault(trial.trial(), List.of());
        ServiceLog log = logs.apply(trial);
        Downtime.byClient(log.requests().stream()).forEach((client, own) -> {
            for (Span span : connected(trial, own,
                    injected.stream().filter(fault -> fault.cutsOff(client, topology.nodes())).toList())) {
                watched.add(span);
                gaps.addAll(waits(trial, log, client, ServiceLog.select(own, true), span));
                gaps.addAll(waits(trial, log, client, ServiceLog.select(own, false), span));
            }
        });
        // Nothing is known about a fault that struck while every client was isolated.
        if (!gaps.isEmpty() && injected.stream().map(FaultRecord::inEffect)
                .filter(time -> time >= trial.phases().from() && time < trial.phases().to())
                .anyMatch(time -> watched.stream().noneMatch(span -> span.contains(time)))) {
            gaps.add(unknown(trial, ""));
        }
        return gaps;
    }

    /** Returns the parts of a trial in which a client region was not isolated. */
    public static List<Span> connected(TrialRecord trial, List<Operation> own, List<FaultRecord> isolating) {
        List<Span> spans = new ArrayList<>();
        long from = trial.phases().from();
        long end = trial.phases().to();
        for (FaultRecord fault : isolating) {
            if (from < Math.min(fault.t(), end)) {
                spans.add(new Span(from, Math.min(fault.t(), end)));
            }
            from = Math.max(from, own.stream()
                    .filter(one -> fault.healBegun() > 0 && one.t() >= fault.healBegun()
                            && !one.failed() && !one.op().equals("stale_get"))
                    .mapToLong(Operation::end).min().orElse(end));
        }
        if (from < end) {
            spans.add(new Span(from, end));
        }
        return spans;
    }

    /** The window opens with the first request, because nobody waited before it was due. */
    private static List<Gap> waits(TrialRecord trial, ServiceLog log, String client, List<Operation> own, Span span) {
        List<Gap> gaps = new ArrayList<>();
        own.stream().filter(one -> span.contains(one.t())).findFirst().ifPresent(first -> {
            Downtime downtime = Downtime.within(new Span(first.t(), span.to()), log);
            Wait wait = downtime.of(own).orElseThrow();
            boolean open = span.to() == trial.phases().to() && downtime.downAtEnd(own);
            Sample time = open || wait.untold() ? wait.sample() : Sample.of(LongStream.of(wait.least()));
            gaps.add(new Gap(trial.kind(), client, false, first.writes() ? time : Sample.EMPTY,
                    first.writes() ? Sample.EMPTY : time, wait.late(), 0));
            if (open) {
                gaps.add(unknown(trial, client));
            }
        });
        return gaps;
    }

    private static Gap unknown(TrialRecord trial, String client) {
        return new Gap(trial.kind(), client, false, Sample.of(LongStream.empty(), LongStream.of(0)), Sample.EMPTY);
    }
}
