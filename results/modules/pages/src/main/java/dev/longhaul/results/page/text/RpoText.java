package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.run.CellClients;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.safety.answer.Violation.Ruling;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Says whether an RPO above 0 allows a loss, and why not. */
public final class RpoText {
    private RpoText() {
    }

    /** Returns the gravest reason why the RPO does not allow some lost writes, as a clause. */
    public static Optional<String> objection(List<Violation> violations) {
        return violations.stream().map(Violation::ruling).filter(one -> one != Ruling.NONE && one != Ruling.ALLOWED)
                .min(Comparator.naturalOrder()).map(RpoText::clause);
    }

    /** Returns the same for a configuration. */
    public static Optional<String> objection(Facts facts, Cell cell) {
        Optional<Safety> safety = facts.analysis.figures().clients(cell).map(CellClients::safety);
        return safety.flatMap(found -> objection(found.violations()));
    }

    /** Returns a sentence that follows the description of some violations, with a leading space; empty without RPO. */
    public static String ruling(List<Violation> violations) {
        if (!violations.isEmpty() && violations.stream().allMatch(Violation::allowed)) {
            return " The RPO allows this: a failover lost only the latest writes.";
        }
        return objection(violations).map(why -> " The RPO does not allow this: " + why + ".").orElse("");
    }

    private static String clause(Ruling ruling) {
        return switch (ruling) {
            case TWO_PRIMARIES -> "two primaries both acknowledged writes";
            case OLDER_DATA -> "older writes were lost while newer ones survived";
            case NO_FAILOVER -> "writes were lost outside a failover";
            case UNBOUNDED -> "no probe shows how far back the loss reaches";
            case BEYOND_RPO -> "the loss exceeds the recovery point objective";
            case ALLOWED, NONE -> throw new IllegalArgumentException(ruling + " is no objection");
        };
    }
}
