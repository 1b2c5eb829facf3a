package dev.longhaul.results.safety;

import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.ProbeWrites.Acknowledged;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.safety.answer.Violation.Kind;
import dev.longhaul.results.safety.answer.Violation.Ruling;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides which violations an RPO above 0 allows: the latest writes that a failover lost, and the reads that only miss
 * them. The probes must prove that the loss is of that kind. Whatever they leave open remains a violation.
 */
final class RpoRule {
    /** How a lost write can show in the workload's history. */
    private static final Set<Kind> SYMPTOMS = EnumSet.of(Kind.LOST_WRITE, Kind.STALE_READ, Kind.NOT_LINEARIZABLE,
            Kind.DUPLICATED_EFFECT, Kind.READ_BACKWARDS, Kind.OWN_WRITE_MISSED);

    private final Run run;
    private final long rpo;
    private final ProbeWrites probes;
    private final Predicate<List<Operation>> passes;
    private final Map<Place, List<Violation>> losses;
    private final Map<Place, TrialLoss> judged = new HashMap<>();
    /** The workload's histories, by the trial that first used their keys. */
    private final Map<Place, List<Operation>> histories = new HashMap<>();
    private final Map<List<String>, Place> historyOfKey = new HashMap<>();
    private final Map<Place, Boolean> explained = new HashMap<>();

    private record Place(String cluster, String trial) {
        static Place of(RunLine line) {
            return new Place(line.cluster(), line.trial());
        }

        static Place of(Violation violation) {
            return new Place(violation.cluster(), violation.trial());
        }
    }

    /** @param rollbacks in order of time; empty unless the loss is allowed */
    private record TrialLoss(Ruling ruling, List<Rollback> rollbacks) {
        static TrialLoss refused(Ruling why) {
            return new TrialLoss(why, List.of());
        }
    }

    /** @param passes whether a history passes all checks */
    RpoRule(Run run, List<KeyHistory> keys, ProbeWrites probes, List<CheckResult> checks,
            Predicate<List<Operation>> passes) {
        this.run = run;
        this.probes = probes;
        this.passes = passes;
        rpo = Safety.rpo(run.header());
        losses = checks.stream().flatMap(check -> check.violations().stream()).filter(RpoRule::isLostProbe)
                .collect(Collectors.groupingBy(Place::of));
        for (KeyHistory key : keys) {
            Place place = Place.of(key.operations().getFirst());
            historyOfKey.put(List.of(key.cluster(), key.key()), place);
            histories.computeIfAbsent(place, first -> new ArrayList<>()).addAll(key.operations());
        }
    }

    /** A delete is a write too, and its key returns if it is lost. */
    private static boolean isLostProbe(Violation violation) {
        return ProbeWrites.isLost(violation)
                && (violation.kind() == Kind.LOST_WRITE || violation.kind() == Kind.DELETE_UNDONE);
    }

    Violation judge(Violation violation) {
        if (isLostProbe(violation)) {
            return violation.with(loss(Place.of(violation)).ruling);
        }
        if (!SYMPTOMS.contains(violation.kind()) || violation.evidence().isEmpty()) {
            return violation;
        }
        Operation first = violation.evidence().getFirst();
        boolean allowed = first.process() == Probe.PROCESS
                ? isAllowedLoss(first)
                : violation.evidence().stream().map(one -> historyOfKey.get(List.of(one.cluster(), one.key())))
                        .allMatch(place -> explained.computeIfAbsent(place, this::explains));
        return allowed ? violation.with(Ruling.ALLOWED) : violation;
    }

    /** Returns whether only allowed losses keep a history from being linearizable. */
    boolean allows(IllegalHistory history) {
        return explained.getOrDefault(new Place(history.cluster(), history.trial()), false);
    }

    private boolean isAllowedLoss(Operation write) {
        return losses.values().stream().flatMap(List::stream).filter(lost -> lost.evidence().getFirst().equals(write))
                .anyMatch(lost -> loss(Place.of(lost)).ruling == Ruling.ALLOWED);
    }

    private boolean explains(Place place) {
        List<Operation> history = histories.get(place);
        List<Rollback> rollbacks = history.stream().map(Place::of).distinct()
                .flatMap(trial -> loss(trial).rollbacks.stream()).filter(one -> one.touches(histories.get(place)))
                .sorted(Comparator.comparingLong(Rollback::to)).toList();
        for (Rollback rollback : rollbacks) {
            if (KeyHistory.of(history).stream().anyMatch(rollback::mayReappear)
                    || !passes.test(rollback.before(history))) {
                return false;
            }
            history = rollback.after(history);
        }
        return !rollbacks.isEmpty() && passes.test(history);
    }

    private TrialLoss loss(Place trial) {
        return judged.computeIfAbsent(trial, this::judgeTrial);
    }

    /** As the RPO does, this judges all losses of a trial together. */
    private TrialLoss judgeTrial(Place trial) {
        List<FaultRecord> faults = run.faults().stream().filter(fault -> Place.of(fault).equals(trial))
                .filter(Failover::canFollow).sorted(Comparator.comparingLong(FaultRecord::inEffect)).toList();
        List<Violation> lost = losses.getOrDefault(trial, List.of());
        Map<Optional<FaultRecord>, List<Operation>> byFault = lost.stream().collect(Collectors.groupingBy(
                one -> cause(one, faults), Collectors.mapping(one -> one.evidence().getFirst(), Collectors.toList())));
        List<Failover> failovers = faults.stream()
                .map(fault -> failover(fault, byFault.getOrDefault(Optional.of(fault), List.of()))).toList();

        Optional<Ruling> objection = failovers.stream().map(Failover::ruling).filter(one -> one != Ruling.ALLOWED)
                .min(Comparator.naturalOrder());
        if (objection.isPresent()) {
            return TrialLoss.refused(objection.get());
        }
        if (faults.isEmpty() || byFault.containsKey(Optional.empty())) {
            return TrialLoss.refused(Ruling.NO_FAILOVER);
        }
        if (!probes.of(faults.getFirst()).complete()) {
            return TrialLoss.refused(Ruling.UNBOUNDED);
        }
        if (reach(byFault) > rpo) {
            return TrialLoss.refused(Ruling.BEYOND_RPO);
        }
        return new TrialLoss(Ruling.ALLOWED, failovers.stream().map(one -> one.rollback(rpo)).toList());
    }

    /** Returns the first fault between a write and the read that missed it, or the one that was active. */
    private static Optional<FaultRecord> cause(Violation lost, List<FaultRecord> faults) {
        return faults.stream().filter(fault -> lost.evidence().getFirst().invoked() < Failover.healOf(fault)
                && fault.inEffect() < lost.evidence().getLast().invoked()).findFirst();
    }

    /** The time from the oldest lost write to the last fault that lost one, or to the newest if that is later. */
    private static long reach(Map<Optional<FaultRecord>, List<Operation>> byFault) {
        List<Long> acknowledged = byFault.values().stream().flatMap(List::stream).map(Operation::end).sorted().toList();
        if (acknowledged.isEmpty()) {
            return 0;
        }
        long end = byFault.keySet().stream().flatMap(Optional::stream).mapToLong(FaultRecord::inEffect)
                .reduce(acknowledged.getLast(), Math::max);
        return end - acknowledged.getFirst();
    }

    private Failover failover(FaultRecord fault, List<Operation> lost) {
        List<Acknowledged> writes = probes.acknowledged(fault.cluster());
        List<Operation> failed = run.probes().stream().filter(probe -> Place.of(probe).equals(Place.of(fault)))
                .filter(probe -> probe.writes() && probe.result() == Probe.Result.FAILED).map(Probe::request).toList();
        return new Failover(fault, isolatedBy(fault), lost, writes, failed);
    }

    /** The clients of an existing cluster are on neither side of its partitions. */
    private Predicate<String> isolatedBy(FaultRecord fault) {
        Optional<List<String>> regions = run.trials().stream().filter(trial -> trial.cluster().equals(fault.cluster()))
                .map(TrialRecord::cell).filter(cell -> !run.header().existingCluster(cell))
                .flatMap(cell -> run.header().worlds().stream().filter(world -> world.name().equals(cell.world())))
                .map(WorldRecord::nodes).findFirst();
        Map<String, Boolean> clients = new HashMap<>();
        return client -> regions.isPresent()
                && clients.computeIfAbsent(client, region -> fault.cutsOff(region, regions.get()));
    }
}
