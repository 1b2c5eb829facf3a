package dev.longhaul.results.measure;

import dev.longhaul.results.check.ProbeWrites;
import dev.longhaul.results.check.Violation;
import dev.longhaul.results.measure.ServiceFault.Target;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.RecoveryRecord;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Collects the {@link ServiceFaults} of one configuration, trial by trial. */
final class ServiceMeasures {
    private final WorldRecord world;
    private final List<Target> services;
    private final long estimate;
    private final List<ServiceFault> faults = new ArrayList<>();
    private final Map<String, Sample> readLatency = new TreeMap<>();
    private boolean localReads;
    private boolean leaderSeen;

    /** @throws IllegalArgumentException unless every node of the topology has a service name */
    ServiceMeasures(WorldRecord world, Cell cell, List<String> names) {
        if (names.size() != world.nodes().size()) {
            throw new IllegalArgumentException("run.json lists " + names.size() + " services for " + cell.system()
                    + ", but its topology " + world.name() + " has " + world.nodes().size() + " nodes");
        }
        this.world = world;
        services = IntStream.range(0, names.size())
                .mapToObj(node -> new Target(names.get(node), world.nodes().get(node), false)).toList();
        estimate = cell.timeouts().min();
    }

    /** @param violations includes stale local reads */
    void accept(ClusterRun run, TrialResult result, List<Violation> violations) {
        TrialRecord trial = result.trial();
        localReads = localReads || run.operations.stream().anyMatch(request -> request.op().equals("stale_get"));
        LeaderClaims claims = new LeaderClaims(run.events);
        leaderSeen |= !claims.isEmpty();
        Optional<Span> window = TrialMeasures.afterFault(trial, result.fault());
        if (!trial.valid() || trial.outcome() == TrialRecord.Outcome.FAILED_TO_START || window.isEmpty()) {
            return;
        }
        if (trial.kind() == TrialKind.WRITES) {
            Downtime.byClient(run.operations(window.get()).stream().filter(one -> !one.writes() && succeeded(one)))
                    .forEach((client, reads) -> readLatency.merge(client,
                            Sample.of(reads.stream().mapToLong(read -> read.end() - read.t())), Sample::plus));
        } else if (ServiceFaults.KINDS.contains(trial.kind()) && !result.fault().orElseThrow().nodes().isEmpty()) {
            faults.add(measure(run, result, window.get(), claims,
                    violations.stream().filter(violation -> violation.trial().equals(trial.trial())).toList()));
        }
    }

    private ServiceFault measure(ClusterRun run, TrialResult result, Span window, LeaderClaims claims,
            List<Violation> violations) {
        TrialRecord trial = result.trial();
        FaultRecord fault = result.fault().orElseThrow();
        ServiceLog log = run.log(trial);
        Downtime downtime = Downtime.untilHeal(trial, fault, log);
        List<Operation> requests = log.requests().stream()
                .filter(request -> !fault.cutsOff(request.client(), world.nodes())).toList();
        Map<String, Wait> writes = waits(downtime, requests.stream().filter(Operation::writes));
        Map<String, Wait> reads = waits(downtime, requests.stream().filter(request -> !request.writes()));
        // An outage that began just before the heal, or that Longhaul's own errors may explain, proves nothing.
        List<String> stopped = writes.keySet().stream().filter(client -> !writes.get(client).over()
                && writes.get(client).least() >= estimate && ExactTrials.waitedInVain(result)).toList();
        boolean resumed = !writes.isEmpty() && trial.outcome() != TrialRecord.Outcome.CENSORED;
        List<Operation> counted = requests.stream()
                .filter(request -> downtime.covers(request) && !log.lateness().excuses(request)).toList();
        Span rest = new Span(window.from(), Math.max(window.to(), trial.phases().end()));
        long lost = count(violations, Violation.Kind.LOST_WRITE);
        ProbeWrites.Tally probes = new ProbeWrites(run.probes, run.faults).of(trial);
        boolean checked = lost > 0 || (probes.written() > 0
                ? probes.unchecked() == 0
                : run.operations(rest).stream().anyMatch(request -> request.op().equals("get") && succeeded(request)));
        return new ServiceFault(trial.trial(), trial.kind(), target(trial, fault), window.length(),
                longest(writes).from(trial), longest(reads).from(trial), stopped, writes.size(),
                resumed || !stopped.isEmpty(),
                Proportion.of(counted.stream().filter(Operation::failed).count(), counted.size()),
                RecoveryTimes.sinceHeal(trial.recovery().stream().toList(), RecoveryRecord::served),
                checked ? OptionalLong.of(lost) : OptionalLong.empty(),
                count(violations, Violation.Kind.STALE_READ) + count(violations, Violation.Kind.STALE_LOCAL_READ),
                new ServiceFault.Leadership(
                        claims.before(fault).stream().map(node -> services.get(node).name()).toList(),
                        claims.timeToLeader(fault, window), claims.splitBrain(rest)),
                Downtime.byClient(requests.stream().filter(Operation::writes)).entrySet().stream()
                        .filter(client -> writes.containsKey(client.getKey()))
                        .max(Comparator.comparingLong(client -> writes.get(client.getKey()).least()))
                        .flatMap(worst -> downtime.failedShare(worst.getValue())));
    }

    private Target target(TrialRecord trial, FaultRecord fault) {
        Target first = services.get(fault.nodes().get(0));
        return trial.kind() == TrialKind.REGION_LOSS || fault.nodes().size() > 1
                ? Target.ofRegion(first.region())
                : first;
    }

    /** Leaves out the clients whose wait was mostly their own lateness. */
    private static Map<String, Wait> waits(Downtime downtime, Stream<Operation> requests) {
        Map<String, Wait> waits = new TreeMap<>();
        Downtime.byClient(requests)
                .forEach((client, own) -> downtime.of(own).ifPresent(wait -> waits.put(client, wait)));
        waits.values().removeIf(Wait::untold);
        return waits;
    }

    /** One client's unfinished wait makes the longest wait of all a lower bound. */
    private static Sample longest(Map<String, Wait> waits) {
        LongStream longest = waits.values().stream().mapToLong(Wait::least).max().stream();
        return waits.values().stream().allMatch(Wait::over)
                ? Sample.of(longest)
                : Sample.of(LongStream.empty(), longest);
    }

    private static boolean succeeded(Operation request) {
        return request.outcome() == Operation.Outcome.OK;
    }

    private static long count(List<Violation> violations, Violation.Kind kind) {
        return violations.stream().filter(violation -> violation.kind() == kind).count();
    }

    ServiceFaults result() {
        List<Target> targets = world.nodes().stream().distinct()
                .flatMap(region -> Stream.concat(Stream.of(Target.ofRegion(region)),
                        services.stream().filter(service -> service.region().equals(region))))
                .toList();
        return new ServiceFaults(targets, world.clients().stream().distinct().toList(), List.copyOf(faults),
                new TreeMap<>(readLatency), localReads, leaderSeen);
    }
}
