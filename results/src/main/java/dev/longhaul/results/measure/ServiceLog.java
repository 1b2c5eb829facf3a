package dev.longhaul.results.measure;

import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.TrialRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The requests that show whether a system served during one trial: its probes, or its workload if it had none.
 *
 * @param requests in the order in which they were due
 * @param interval the nanoseconds between two probe writes of a region; 0 without probes
 * @param lateness when the senders of these requests were behind their schedule
 * @param changes the periods in which a fault was being injected or healed
 */
@API(status = API.Status.INTERNAL)
public record ServiceLog(List<Operation> requests, long interval, Lateness lateness, List<Span> changes) {
    /** Returns a function that gives the log of each trial of a run. */
    public static Function<TrialRecord, ServiceLog> of(Run run) {
        Map<String, List<Probe>> probes = byTrial(run.probes().stream());
        Map<String, List<Operation>> workload = byTrial(run.operations().stream());
        Map<String, List<FaultRecord>> faults = byTrial(run.faults().stream());
        Map<String, List<ManualStep>> steps = byTrial(run.steps().stream()
                .filter(step -> step.inProcedure() && step.purpose() != ManualStep.Purpose.WAITING));
        Lateness ofWorkload = Lateness.of(run);
        Lateness ofProbes = Lateness.ofProbes(run);
        return trial -> {
            List<Probe> own = probes.getOrDefault(trial.trial(), List.of());
            long interval = interval(own);
            return interval == 0
                    ? new ServiceLog(inOrder(workload.getOrDefault(trial.trial(), List.of()).stream()), 0, ofWorkload,
                            List.of())
                    : new ServiceLog(inOrder(own.stream().filter(Probe::measuresService).map(Probe::request)), interval,
                            ofProbes, Stream.concat(changes(faults.getOrDefault(trial.trial(), List.of())).stream(),
                                    steps.getOrDefault(trial.trial(), List.of()).stream()
                                            .map(step -> new Span(step.t(), step.end())))
                                    .toList());
        };
    }

    private static <T extends RunLine> Map<String, List<T>> byTrial(Stream<T> lines) {
        return lines.collect(Collectors.groupingBy(RunLine::trial));
    }

    private static List<Operation> inOrder(Stream<Operation> requests) {
        return requests.sorted(Comparator.comparingLong(Operation::t)).toList();
    }

    /** Returns the interval of one trial's probes, or 0 if they are too few. Clients may share a region. */
    private static long interval(List<Probe> probes) {
        long[] due = probes.stream()
                .filter(probe -> probe.kind() == Probe.Kind.READ && probe.client().equals(probes.get(0).client()))
                .mapToLong(Probe::t).sorted().toArray();
        return due.length < 2 ? 0 : due[1] - due[0];
    }

    /** Returns the periods in which these faults were being injected or healed. */
    public static List<Span> changes(List<FaultRecord> faults) {
        return faults.stream().flatMap(fault -> Stream.of(new Span(fault.t(), Math.max(fault.t(), fault.inEffect())),
                new Span(fault.healBegun(), fault.healBegun()))).toList();
    }

    public boolean probed() {
        return interval > 0;
    }

    /** Returns the writes of one client region, or those of its reads that count as service. */
    public static List<Operation> select(List<Operation> inOrder, boolean writes) {
        boolean local = !writes && readsOnlyLocally(inOrder);
        return inOrder.stream().filter(one -> writes ? one.writes() : local ? !one.writes() : one.op().equals("get"))
                .toList();
    }

    /** Local reads count as service only if a system has no others, apart from the workload's final reads. */
    public static boolean readsOnlyLocally(List<Operation> inOrder) {
        long last = inOrder.stream().filter(one -> one.op().equals("stale_get")).mapToLong(Operation::t).max()
                .orElse(Long.MIN_VALUE);
        return last > Long.MIN_VALUE && inOrder.stream().noneMatch(one -> one.op().equals("get") && one.t() < last);
    }
}
