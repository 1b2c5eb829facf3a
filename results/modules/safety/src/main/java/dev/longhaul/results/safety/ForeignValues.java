package dev.longhaul.results.safety;

import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Origin;
import dev.longhaul.results.record.Run;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What a run found at a system that was there before it, and had not written itself: an older run's values, or another client's. They say nothing of the
 * system, and are told, not judged. In a cluster that the run has made there is nobody else: there such a value is a violation.
 */
public final class ForeignValues {
    private final List<KeyHistory> own = new ArrayList<>();
    private long found;

    private ForeignValues(Run run, List<KeyHistory> keys) {
        Predicate<String> shared = Origin.existingClusters(run);
        keys.forEach(key -> own(key, shared.test(key.cluster())).ifPresent(own::add));
    }

    static ForeignValues in(Run run, List<KeyHistory> keys) {
        return new ForeignValues(run, keys);
    }

    /** A sentence for people; empty where there was nothing. */
    public static String told(Run run) {
        long reads = in(run, KeyHistory.of(run.operations())).found;
        return reads == 0
                ? ""
                : reads + (reads == 1 ? " response was" : " responses were")
                        + " not checked because this run did not write the returned value. An earlier run or another"
                        + " client wrote it";
    }

    /** The keys without reads that found such a value, and without those keys whose own changes rest on one. */
    List<KeyHistory> own() {
        return own;
    }

    /** The remark in a verdict line of {@code recheck}. Scripts read that line, so its wording is fixed. */
    String told() {
        return found == 0
                ? ""
                : found + (found == 1 ? " answer has a value" : " answers have values")
                        + " that nobody in this run had written: an older run's, or another client's. They are not judged";
    }

    private Optional<KeyHistory> own(KeyHistory key, boolean others) {
        if (!others || key.kind() == KeyHistory.Kind.COUNTER || key.kind() == KeyHistory.Kind.MIXED) {
            return Optional.of(key);
        }
        Map<String, Long> begun = new HashMap<>();
        key.operations().stream().filter(Operation::writes)
                .forEach(change -> begun.merge(Age.value(change), change.invoked(), Math::min));
        Predicate<Operation> isForeign = operation -> operation.outcome() == Outcome.OK
                && isForeign(key, operation, begun);
        List<Operation> foreign = key.operations().stream().filter(isForeign).toList();
        found += foreign.size();
        if (foreign.isEmpty()) {
            return Optional.of(key);
        }
        boolean readsAlone = key.kind() == KeyHistory.Kind.REGISTER && foreign.stream().noneMatch(Operation::writes);
        return readsAlone
                ? Optional.of(new KeyHistory(key.cluster(), key.key(), key.kind(),
                        key.operations().stream().filter(isForeign.negate()).toList()))
                : Optional.empty();
    }

    /** @param begun when each value was first written, or was to be */
    private static boolean isForeign(KeyHistory key, Operation operation, Map<String, Long> begun) {
        String value = operation.writes() ? expected(operation) : operation.value();
        List<String> parts = key.kind() == KeyHistory.Kind.LIST ? Arrays.asList(value.split("(?<=,)")) : List.of(value);
        return parts.stream().anyMatch(part -> !part.isEmpty()
                && begun.getOrDefault(part, Long.MAX_VALUE) > operation.end());
    }

    /** What a compare-and-set that was done has found; empty for other changes. */
    private static String expected(Operation change) {
        return change.op().equals("cas") ? Age.expected(change).orElse("") : "";
    }
}
