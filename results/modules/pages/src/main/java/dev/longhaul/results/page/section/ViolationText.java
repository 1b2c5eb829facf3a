package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.ViolationGroup;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.RpoText;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.safety.ProbeWrites;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.verdict.Status;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Names and descriptions of safety violations. */
public final class ViolationText {
    /** The most serious kind first. Diverged primaries explain the stale reads and lost writes that follow. */
    public static final Comparator<Violation.Kind> BY_SEVERITY = Comparator
            .comparing((Violation.Kind kind) -> kind != Violation.Kind.DIVERGED)
            .thenComparing(Comparator.naturalOrder());

    private static final int LONGEST_VALUE = 28;

    private ViolationText() {
    }

    /** Returns "‼ 26 acknowledged writes to key stock (v21 to v46) were lost: a read at 17.3 s returned v20." */
    public static String describe(ViolationGroup group, boolean withTime) {
        String symbol = group.violations().getFirst().allowed() ? "" : Status.UNSAFE.symbol() + " ";
        return symbol + facts(group, withTime) + RpoText.ruling(group.violations());
    }

    private static String facts(ViolationGroup group, boolean withTime) {
        List<Violation> all = group.violations();
        if (ProbeWrites.isLost(all.get(0))) {
            return lostProbes(all);
        }
        String when = withTime ? " at " + seconds(group.exposedAt()) + " s" : "";
        Optional<Operation> read = group.witness().filter(operation -> !operation.writes());
        if (group.kind() == Violation.Kind.LOST_WRITE && read.isPresent()) {
            String values = written(all.get(0)) + (all.size() == 1 ? "" : " to " + written(all.get(all.size() - 1)));
            return Words.count(all.size(), "acknowledged write", "acknowledged writes")
                    + " to key " + group.key() + " (" + values + ") " + (all.size() == 1 ? "was" : "were")
                    + " lost: a read from " + read.get().client() + when + " returned " + quoted(read.get().value())
                    + ".";
        }
        return name(group.kind()) + when + ": " + all.get(0).detail()
                + (all.size() == 1 ? "." : " (and " + Numbers.count(all.size() - 1) + " more).");
    }

    /** Returns "56 acknowledged probe writes were lost. They span 4.1 s, from key ab-probe-0-7 at 12.300 s." */
    public static String lostProbes(List<Violation> lost) {
        if (lost.get(0).kind() == Violation.Kind.CORRUPTED_VALUE) {
            return Words.count(lost.size(), "acknowledged probe write was", "acknowledged probe writes were")
                    + " corrupted: " + lost.get(0).detail() + ".";
        }
        if (lost.get(0).kind() == Violation.Kind.UNREADABLE_VALUE) {
            return Words.count(lost.size(), "acknowledged probe write", "acknowledged probe writes")
                    + " stayed unreadable: " + lost.get(0).detail() + ".";
        }
        if (lost.get(0).kind() == Violation.Kind.DELETE_UNDONE) {
            return Words.count(lost.size(), "deleted key", "deleted keys") + " returned: " + lost.get(0).detail() + ".";
        }
        List<Operation> writes = lost.stream().map(violation -> violation.evidence().get(0))
                .sorted(Comparator.comparingLong(Operation::end)).toList();
        String first = "key " + writes.get(0).key() + " at " + seconds(writes.get(0).end()) + " s.";
        return writes.size() == 1
                ? "1 acknowledged probe write was lost: " + first
                : Numbers.count(writes.size()) + " acknowledged probe writes were lost. They span "
                        + Numbers.duration(writes.get(writes.size() - 1).end() - writes.get(0).end()) + ", from "
                        + first;
    }

    /** Returns a kind of violation in a few words. */
    public static String name(Violation.Kind kind) {
        return switch (kind) {
            case SAME_TERM_LEADERS -> "Two leaders in one term";
            case BROKEN_INVARIANT -> "Invariant violated in simulation";
            case LOST_WRITE -> "Acknowledged writes lost";
            case LOST_DATA -> "Stored data lost";
            case STALE_READ -> "Stale read";
            case STALE_LOCAL_READ -> "Stale local read";
            case NOT_LINEARIZABLE -> "History not linearizable";
            case DUPLICATED_EFFECT -> "Write applied twice";
            case READ_BACKWARDS -> "Monotonic reads violated";
            case OWN_WRITE_MISSED -> "Read-your-writes violated";
            case CORRUPTED_VALUE -> "Acknowledged values corrupted";
            case DELETE_UNDONE -> "Deleted keys returned";
            case UNREADABLE_VALUE -> "Acknowledged values unreadable";
            case DIVERGED -> "Two primaries diverged";
            case TWO_HOLDERS -> "Lock held by two clients";
        };
    }

    /** Returns seconds since the run began, to the millisecond, so that close events keep their order. */
    public static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3f", nanos / 1e9);
    }

    private static String written(Violation violation) {
        return quoted(violation.evidence().get(0).value());
    }

    static String quoted(String value) {
        if (value.isEmpty()) {
            return "no value";
        }
        return "“" + (value.length() <= LONGEST_VALUE ? value : value.substring(0, LONGEST_VALUE - 1) + "…") + "”";
    }
}
