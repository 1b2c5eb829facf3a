package dev.longhaul.chaos.junit;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.section.ViolationText;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.safety.ProbeWrites;
import dev.longhaul.results.safety.answer.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The violations of one check as the opening lines of an assertion error: one line per key. */
final class ViolationLines {
    private static final int LONGEST_VALUE = 40;

    private ViolationLines() {
    }

    static List<String> of(List<Violation> violations) {
        List<String> lines = new ArrayList<>();
        Map<String, List<Violation>> byKey = new LinkedHashMap<>();
        List<Violation> lostProbes = new ArrayList<>();
        for (Violation violation : violations) {
            if (ProbeWrites.isLost(violation)) {
                lostProbes.add(violation);
            } else if (violation.evidence().isEmpty()) {
                lines.add("Safety violation: " + violation.detail());
            } else {
                byKey.computeIfAbsent(witness(violation).key(), key -> new ArrayList<>()).add(violation);
            }
        }
        byKey.forEach((key, ofKey) -> lines.add(line(key, ofKey)));
        if (!lostProbes.isEmpty()) {
            lines.add("Lost writes: " + ViolationText.lostProbes(lostProbes));
        }
        return lines;
    }

    private static String line(String key, List<Violation> violations) {
        List<Violation> missed = violations.stream()
                .filter(one -> one.kind() == Violation.Kind.LOST_WRITE && !witness(one).writes()).toList();
        if (!missed.isEmpty()) {
            return lostWrites(key, missed);
        }
        Violation first = violations.get(0);
        String more = violations.size() == 1 ? "" : " (first of " + violations.size() + " on this key)";
        if (first.kind() == Violation.Kind.STALE_READ) {
            Operation write = first.evidence().get(0);
            return "Stale read of key '" + key + "': " + read(witness(first)) + ", although " + write(write)
                    + " was acknowledged at " + Numbers.duration(write.end()) + more + ".";
        }
        return "Safety violation on key '" + key + "' at " + Numbers.duration(first.t()) + ": " + first.detail() + more;
    }

    private static String lostWrites(String key, List<Violation> lost) {
        List<Operation> writes = lost.stream().map(one -> one.evidence().get(0))
                .sorted(Comparator.comparingLong(Operation::end)).toList();
        String read = read(witness(lost.get(0)));
        if (writes.size() == 1) {
            return "Lost write on key '" + key + "': " + write(writes.get(0)) + " was acknowledged, but " + read + ".";
        }
        return "Lost writes on key '" + key + "': " + writes.size() + " writes were acknowledged, from "
                + write(writes.get(0)) + " to " + write(writes.get(writes.size() - 1)) + ", but " + read + ".";
    }

    /** The operation that exposed the violation. */
    private static Operation witness(Violation violation) {
        return violation.evidence().get(violation.evidence().size() - 1);
    }

    private static String read(Operation read) {
        return "the read from " + read.client() + " at " + Numbers.duration(read.invoked()) + " returned "
                + (read.value().isEmpty() ? "no value" : quoted(read.value()));
    }

    private static String write(Operation write) {
        return write.op() + (write.value().isEmpty() ? "" : " " + quoted(write.value()));
    }

    /** Keeps both ends of a long value: padded values differ at the start, and lists at the end. */
    private static String quoted(String value) {
        String line = value.replaceAll("\\R", " ");
        int half = LONGEST_VALUE / 2;
        return "'" + (line.length() <= LONGEST_VALUE
                ? line
                : line.substring(0, half) + "..." + line.substring(line.length() - half)) + "'";
    }
}
