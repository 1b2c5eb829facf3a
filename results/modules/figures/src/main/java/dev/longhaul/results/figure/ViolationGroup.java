package dev.longhaul.results.figure;

import dev.longhaul.results.record.Operation;
import dev.longhaul.results.safety.ProbeWrites;
import dev.longhaul.results.safety.answer.Violation;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The violations of one kind on one key of a cluster. One bad read can expose dozens of lost writes, and a reader needs
 * them as one finding.
 *
 * @param key empty for a violation that involves no client operation
 * @param violations in the order in which they occurred; at least one
 */
public record ViolationGroup(Violation.Kind kind, String key, List<Violation> violations) {
    /** Groups violations, and orders the groups by the time at which each became visible. */
    public static List<ViolationGroup> of(List<Violation> violations) {
        return violations.stream().sorted(Comparator.comparingLong(Violation::t))
                .collect(Collectors.groupingBy(one -> List.of(one.kind(), one.cluster(), key(one)), LinkedHashMap::new,
                        Collectors.toList()))
                .values().stream().map(same -> new ViolationGroup(same.get(0).kind(), key(same.get(0)), same))
                .sorted(Comparator.comparingLong(ViolationGroup::exposedAt)).toList();
    }

    private static String key(Violation violation) {
        // Each probe has a key of its own, so lost probes are grouped by trial.
        return ProbeWrites.isLost(violation)
                ? "probes of " + violation.trial()
                : witness(violation).map(Operation::key).orElse("");
    }

    private static Optional<Operation> witness(Violation violation) {
        return violation.evidence().stream().reduce((earlier, later) -> later);
    }

    /** Returns the first read that exposed one of the violations, or the first write if no read did. */
    public Optional<Operation> witness() {
        return violations.stream().flatMap(one -> witness(one).stream())
                .min(Comparator.comparing(Operation::writes).thenComparingLong(Operation::invoked));
    }

    /** Returns when the group became visible, in nanoseconds since the run began. */
    public long exposedAt() {
        return witness().map(Operation::invoked).orElse(violations.get(0).t());
    }
}
