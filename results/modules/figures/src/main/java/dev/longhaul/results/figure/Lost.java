package dev.longhaul.results.figure;

import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.safety.ProbeWrites;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.Violation;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Acknowledged writes that were gone afterwards.
 *
 * @param writes how many
 * @param examined acknowledged writes that a later read decided about
 * @param reach how far back they go, of the trial where that is furthest, ns: from the acknowledgement of the oldest until the fault, or until that
 *            of the newest where it is later
 * @param failures trials that lost a write, or lost the active node and would have shown a loss; without one nothing was put to the test
 * @param after how many of them by what was done to the cluster; of some that is not known
 * @param reaches the reach of each trial that lost a write
 * @param coverage how far the probes vouch for these figures
 */
public record Lost(long writes, long examined, long reach, int failures, Map<TrialKind, Long> after,
        List<Long> reaches, Coverage coverage) {
    /** Where nothing is known. */
    static final Lost UNKNOWN = new Lost(0, 0, 0, 0, Map.of());

    /**
     * The limits of the evidence.
     *
     * @param lowerBound whether a failure had no probes, so that overwrites may hide lost writes
     * @param unchecked the acknowledged probe writes that could not be read back
     * @param openTrials the failures with unchecked writes, or with a loss that may predate the first probe
     * @param discarded the reach of each discarded trial that lost a write; it can miss the RPO, but not meet it
     */
    public record Coverage(boolean lowerBound, long unchecked, int openTrials, List<Long> discarded) {
        public static final Coverage NONE = new Coverage(true, 0, 0, List.of());
    }

    public Lost {
        after = Map.copyOf(after);
        reaches = List.copyOf(reaches);
    }

    /** Takes all lost writes to belong to one trial. */
    public Lost(long writes, long examined, long reach, int failures, Map<TrialKind, Long> after) {
        this(writes, examined, reach, failures, after, writes == 0 ? List.of() : List.of(reach), Coverage.NONE);
    }

    /** @param tested the probe writes of each valid trial that would have shown a loss, by trial */
    static Lost of(CheckResult check, Map<String, TrialResult> trials, Map<String, ProbeWrites.Tally> tested) {
        Collection<ProbeWrites.Tally> failures = tested.values();
        Map<String, long[]> spans = new HashMap<>();
        Map<TrialKind, Long> after = new EnumMap<>(TrialKind.class);
        List<Violation> lost = check.violations().stream()
                .filter(v -> v.losesWrite() && !v.evidence().isEmpty()).toList();
        for (Violation violation : lost) {
            Operation write = violation.evidence().get(0);
            String name = ProbeWrites.isLost(violation) ? violation.trial() : write.trial();
            TrialResult trial = trials.get(name);
            if (trial != null) {
                after.merge(trial.trial().kind(), 1L, Long::sum);
            }
            long fault = trial == null ? 0 : trial.fault().map(FaultRecord::inEffect).orElse(0L);
            spans.merge(name, new long[]{write.end(), Math.max(fault, write.end())},
                    (a, b) -> new long[]{Math.min(a[0], b[0]), Math.max(a[1], b[1])});
        }
        List<Long> reaches = spans.values().stream().map(span -> span[1] - span[0]).sorted().toList();
        int others = (int) spans.keySet().stream().filter(name -> !tested.containsKey(name)).count();
        List<Long> discarded = spans.keySet().stream()
                .filter(name -> trials.containsKey(name) && !trials.get(name).trial().valid()).map(spans::get)
                .map(span -> span[1] - span[0]).sorted().toList();
        return new Lost(check.violations().size(), check.examined() - check.undecided(),
                reaches.stream().max(Long::compare).orElse(0L), failures.size() + others, after, reaches,
                new Coverage(!failures.stream().allMatch(ProbeWrites.Tally::complete),
                        failures.stream().mapToLong(ProbeWrites.Tally::unchecked).sum(),
                        (int) failures.stream().filter(one -> one.unchecked() > 0 || one.lostOldest()).count(),
                        discarded));
    }
}
