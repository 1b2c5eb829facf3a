package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.FaultStandard;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.figure.run.TestedFault;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Groups the trials of one configuration by the fault that they injected. */
public final class FaultResults {
    private final FaultStandard cluster;
    private final List<JudgedOutage> missedOutages = new ArrayList<>();
    private final Map<String, FaultResult> byTrial = new LinkedHashMap<>();

    public FaultResults(Run run, Assessment assessment) {
        Targets targets = assessment.figures().result().targets();
        cluster = targets.covered().standard();
        Map<String, FaultRow> rows = new HashMap<>();
        Stream.of(assessment.figures().failovers().trials(), targets.faults(), targets.covered().roleFaults())
                .flatMap(List::stream).forEach(row -> rows.put(row.trial(), row));
        Map<String, FaultRecord> faults = new HashMap<>();
        run.faults().forEach(fault -> faults.putIfAbsent(fault.trial(), fault));
        boolean missesRpo = assessment.claims(Criterion.RPO).stream().anyMatch(claim -> claim.misses() > 0);

        for (JudgedOutage outage : assessment.confidence().outages()) {
            Optional<FaultRow> row = Optional.ofNullable(rows.get(outage.trial()));
            boolean hitLeader = row.isPresent() && !row.get().leadership().timeToLeader().isEmpty();
            boolean lasted = row.isPresent() && row.get().stoppedWrites();
            long lost = missesRpo && row.isPresent() ? row.get().lostWrites().orElse(0) : 0;
            if (outage.outcome() == Outcome.MISSED || lasted) {
                missedOutages.add(outage);
            }
            FaultRecord injected = faults.get(outage.trial());
            if (injected == null) {
                continue;
            }
            TestedFault.of(outage.kind(), injected, cluster, hitLeader).ifPresent(
                    fault -> byTrial.merge(outage.trial(), result(fault, outage, lasted, lost), FaultResults::worse));
        }
    }

    private static FaultResult result(TestedFault fault, JudgedOutage outage, boolean lasted, long lost) {
        boolean missed = outage.outcome() == Outcome.MISSED || lasted || lost > 0;
        boolean met = !missed && outage.outcome() == Outcome.MET;
        return new FaultResult(fault, outage.kind(), missed ? 1 : 0, met ? 1 : 0, outage.time().longest(),
                outage.time().censoredCount() > 0, lost);
    }

    /** A trial can have a second outage that its fault did not begin. */
    private static FaultResult worse(FaultResult one, FaultResult other) {
        return Stream.of(one, other).max(Comparator.comparingInt((FaultResult result) -> result.missed() - result.met())
                .thenComparingLong(FaultResult::downtime)).orElseThrow();
    }

    /** Returns the outages that missed the RTO or lasted until the heal, the worst first. */
    public List<JudgedOutage> missedOutages() {
        return missedOutages.stream().sorted(JudgedOutage.SEVERITY.reversed()).toList();
    }

    /** Returns the result of one trial; empty if it had no single fault. */
    public Optional<FaultResult> ofTrial(String trial) {
        return Optional.ofNullable(byTrial.get(trial));
    }

    /** Returns the faults that some trial missed, the longest outage first. */
    public List<FaultResult> missed() {
        Map<TestedFault, FaultResult> byFault = new LinkedHashMap<>();
        byTrial.values().forEach(result -> byFault.merge(result.fault(), result, FaultResult::plus));
        return byFault.values().stream().filter(result -> result.missed() > 0)
                .sorted(Comparator.comparingLong(FaultResult::downtime).reversed()).toList();
    }

    /** Returns the result of the trials that repeat a fault of an earlier run; empty if none does. */
    public Optional<FaultResult> repeating(TestedFault earlier) {
        return byTrial.values().stream().filter(result -> earlier.isRepeatedBy(result.fault(), cluster))
                .reduce(FaultResult::plus);
    }
}
