package dev.longhaul.results.figure;

import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.downtime.Requests;
import dev.longhaul.results.figure.downtime.Timelines;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.run.RunFigures;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a cluster did between the start of one disk fault and the start of its heal. Times are nanoseconds into the
 * fault.
 *
 * @param leader the leader when the fault began, if one was known
 * @param exit when a node with the fault first exited
 * @param stepDown when the leader first gave up its role
 * @param successor when another node first became leader
 * @param downtime the longest write downtime of any client region; empty without writes
 * @param regionsDown the client regions whose writes had not resumed when the heal began
 * @param regions the client regions that wrote
 * @param before the latency of acknowledged writes before the trial's first fault
 * @param during the latency of the writes that began and were acknowledged during the fault
 * @param overlapped whether another fault was active, so that nothing can be attributed to this one
 * @param downBefore whether writes were failing already, which prevents that too
 */
public record DiskFigures(TrialRecord trial, FaultRecord fault, Optional<Integer> leader, OptionalLong exit,
        OptionalLong stepDown, OptionalLong successor, Sample downtime, List<String> regionsDown, int regions,
        Sample before, Sample during, boolean overlapped, boolean downBefore) {
    /** A shorter gap may be a slow write, or a busy host. */
    private static final long SILENCE = 3_000_000_000L;

    /** Returns the disk faults of the valid trials, without tolerance searches, in the order of the run. */
    public static List<DiskFigures> of(RunFigures analysis) {
        Run run = analysis.run();
        Map<String, List<FaultRecord>> faults = run.faults().stream()
                .filter(fault -> fault.nature().hits() == FaultNature.Hits.DISK && fault.healBegun() > fault.inEffect())
                .collect(Collectors.groupingBy(FaultRecord::trial));
        if (faults.isEmpty()) {
            return List.of();
        }
        Timelines timelines = Timelines.of(run);
        Map<String, List<RunEvent>> events = run.events().stream()
                .filter(event -> event instanceof RunEvent.RoleChanged || ends(event))
                .sorted(Comparator.comparingLong(RunEvent::t)).collect(Collectors.groupingBy(RunEvent::cluster));
        Map<String, List<FaultRecord>> all = run.faults().stream().collect(Collectors.groupingBy(FaultRecord::cluster));
        return analysis.trials().stream().map(TrialResult::trial).filter(TrialRecord::valid)
                .filter(trial -> trial.kind() != TrialKind.TOLERANCE)
                .flatMap(trial -> faults.getOrDefault(trial.trial(), List.of()).stream()
                        .map(fault -> of(trial, fault, all.get(fault.cluster()),
                                events.getOrDefault(fault.cluster(), List.of()), timelines.of(trial))))
                .toList();
    }

    private static DiskFigures of(TrialRecord trial, FaultRecord fault, List<FaultRecord> all, List<RunEvent> events,
            Downtime downtime) {
        Optional<Integer> leader = leaderAt(fault.t(), events);
        Function<Predicate<RunEvent>, OptionalLong> first = wanted -> events.stream()
                .filter(event -> event.t() >= fault.t() && event.t() < fault.healBegun()).filter(wanted)
                .mapToLong(event -> Math.max(0, event.t() - fault.inEffect())).findFirst();
        Predicate<RunEvent> ofLeader = event -> leader.equals(Optional.of(event.node()));
        List<Operation> writes = Requests.select(downtime.requests(), true);
        Map<String, List<Operation>> byRegion = Requests.byClient(writes.stream());
        Span active = new Span(fault.inEffect(), fault.healBegun());
        Span earlier = new Span(Math.min(trial.phases().from(), fault.t()), fault.t());

        long calmUntil = all.stream().filter(one -> one.trial().equals(trial.trial())).mapToLong(FaultRecord::t).min()
                .orElseThrow();
        return new DiskFigures(trial, fault, leader,
                first.apply(event -> ends(event) && fault.nodes().contains(event.node())),
                first.apply(ofLeader.and(event -> !leads(event))),
                first.apply(ofLeader.negate().and(DiskFigures::leads)),
                byRegion.keySet().stream().flatMap(region -> downtime.during(active, region, true).stream())
                        .map(Wait::sample)
                        .filter(wait -> !wait.isEmpty()).max(Comparator.comparingLong(Sample::longest))
                        .orElse(Sample.EMPTY),
                byRegion.keySet().stream().filter(region -> endsDown(active, byRegion.get(region))).toList(),
                byRegion.size(), latency(writes, earlier.from(), calmUntil),
                latency(writes, fault.inEffect(), fault.healBegun()),
                all.stream().anyMatch(other -> !other.equals(fault) && other.t() < fault.healBegun()
                        && (other.healBegun() == 0 || other.healBegun() > fault.t())),
                byRegion.values().stream().anyMatch(own -> endsDown(earlier, own)));
    }

    private static boolean endsDown(Span window, List<Operation> writes) {
        return Requests.downAtEnd(writes, window) && writes.stream().noneMatch(write -> !write.failed()
                && write.t() >= window.from() && write.end() <= window.to() && write.end() > window.to() - SILENCE);
    }

    /** Of several nodes that claim leadership, the latest one counts. */
    private static Optional<Integer> leaderAt(long time, List<RunEvent> events) {
        Deque<Integer> claims = new ArrayDeque<>();
        events.stream().takeWhile(event -> event.t() < time).forEach(event -> {
            claims.remove(event.node());
            if (leads(event)) {
                claims.push(event.node());
            }
        });
        return Optional.ofNullable(claims.peek());
    }

    private static boolean leads(RunEvent event) {
        return event instanceof RunEvent.RoleChanged change && change.role() == Role.Leader;
    }

    private static boolean ends(RunEvent event) {
        return event instanceof RunEvent.Down || event instanceof RunEvent.Exited;
    }

    private static Sample latency(List<Operation> writes, long from, long to) {
        return Sample.of(writes.stream().filter(write -> !write.failed() && write.t() >= from && write.end() <= to)
                .mapToLong(write -> write.end() - write.t()));
    }

    public boolean hitsLeader() {
        return leader.filter(fault.nodes()::contains).isPresent();
    }

    public long length() {
        return fault.healBegun() - fault.inEffect();
    }
}
