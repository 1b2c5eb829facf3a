package dev.longhaul.results.safety;

import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.Violation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds two primaries that both acknowledged writes, and never converged. Each can vouch for its own writes, so none
 * counts as lost, although one side's must be discarded in the end.
 */
final class Divergence {
    static final String NAME = "primaries converge";

    private Divergence() {
    }

    /** Examines only the clusters that diverged, each once. */
    static CheckResult check(Run run) {
        Map<String, Violation> byCluster = new LinkedHashMap<>();
        for (TrialRecord trial : run.trials()) {
            // The clients of an existing cluster are on neither side of its partitions.
            if (trial.valid() && trial.outcome() == TrialRecord.Outcome.NOT_RECOVERED
                    && !run.header().existingCluster(trial.cell())) {
                byRoles(run, trial).ifPresent(found -> byCluster.putIfAbsent(trial.cluster(), found));
            }
        }
        byReads(run).forEach(found -> byCluster.putIfAbsent(found.cluster(), found));
        CheckTally tally = new CheckTally(NAME);
        byCluster.values().forEach(tally::examinedViolation);
        return tally.result();
    }

    /** A load balancer that alternates between the primaries finds every key, so only their roles show this. */
    private static Optional<Violation> byRoles(Run run, TrialRecord trial) {
        List<Integer> leaders = leadersAtEnd(run, trial);
        return run.faults().stream()
                .filter(fault -> fault.trial().equals(trial.trial()) && fault.healBegun() > 0
                        && leaders.stream().map(fault.nodes()::contains).distinct().count() == 2
                        && bothSidesWrote(run, trial, fault))
                .findFirst()
                .map(fault -> new Violation(fault.inEffect(), trial.phases().end(), trial.cluster(), trial.trial(),
                        Violation.Kind.DIVERGED, "both sides of a partition acknowledged writes, and each still had "
                                + "a primary when Longhaul stopped waiting for the recovery"));
    }

    private static List<Integer> leadersAtEnd(Run run, TrialRecord trial) {
        Map<Integer, Boolean> leads = new HashMap<>();
        run.events().stream()
                .filter(event -> event.cluster().equals(trial.cluster()) && event.t() <= trial.phases().end())
                .sorted(Comparator.comparingLong(RunEvent::t)).forEach(event -> {
                    if (event instanceof RunEvent.RoleChanged change) {
                        leads.put(event.node(), change.role() == Role.Leader);
                    } else if (event instanceof RunEvent.Down || event instanceof RunEvent.Exited) {
                        leads.put(event.node(), false);
                    }
                });
        return leads.keySet().stream().filter(leads::get).toList();
    }

    /** No write can be forwarded across the partition, so each side had a primary of its own. */
    private static boolean bothSidesWrote(Run run, TrialRecord trial, FaultRecord fault) {
        List<String> regions = run.header().worlds().stream()
                .filter(world -> world.name().equals(trial.cell().world())).findFirst().orElseThrow().nodes();
        return Stream.concat(run.probes().stream().filter(probe -> probe.writes() && probe.measuresService())
                .map(Probe::request), run.operations().stream().filter(Operation::writes))
                .filter(write -> write.cluster().equals(trial.cluster()) && write.outcome() == Operation.Outcome.OK
                        && write.t() > fault.inEffect() && write.end() < fault.healBegun())
                .map(write -> fault.cutsOff(write.client(), regions)).distinct().count() == 2;
    }

    /** The latest read-back of a key decides, because a cluster may still converge before it closes. */
    private static List<Violation> byReads(Run run) {
        Map<String, String> trials = new HashMap<>();
        Map<List<String>, Probe> missed = new LinkedHashMap<>();
        run.probes().stream().filter(probe -> probe.kind() == Probe.Kind.READ_BACK)
                .sorted(Comparator.comparingLong(Probe::end)).forEach(probe -> {
                    if (probe.reason().equals(Probe.DIVERGED)) {
                        missed.put(List.of(probe.cluster(), probe.key()), probe);
                        trials.putIfAbsent(probe.cluster(), probe.trial());
                    } else if (probe.result() != Probe.Result.FAILED) {
                        missed.remove(List.of(probe.cluster(), probe.key()));
                    }
                });
        return missed.values().stream().map(probe -> new Violation(probe.t(), probe.end(), probe.cluster(),
                trials.get(probe.cluster()), Violation.Kind.DIVERGED,
                "two regions each kept missing acknowledged writes that the other could read, such as key "
                        + probe.key() + " in " + probe.client()))
                .toList();
    }
}
