package dev.longhaul.results.report.decision;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.decision.Choice.Status;
import dev.longhaul.results.measure.Proportion;
import dev.longhaul.results.report.page.Words;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** How much a number of trials can carry, so that one that went well is not read as proof. */
@API(status = API.Status.INTERNAL)
public final class Certainty {
    /** After so many trials without a miss at most 5 % may still miss. */
    private static final long SURE = 59;
    /** What the bound is told for where nothing else is on the page. */
    private static final List<Long> EXAMPLES = List.of(1L, 3L, 9L);

    private Certainty() {
    }

    /** A sign of its own for what was kept so far, with a blank; none where nothing was judged. */
    public static String mark(Status status, long trials) {
        return switch (status) {
            case KEPT -> trials < SURE ? "○ " : "✓ ";
            case MISSED -> "✕ ";
            case OPEN -> "";
        };
    }

    /** The style of a field with that sign. */
    public static String style(Status status, long trials) {
        return switch (status) {
            case KEPT -> trials < SURE ? "v so-far" : "v good";
            case MISSED -> "v bad";
            case OPEN -> "v";
        };
    }

    /** "up to 63 % may still miss your limit": of which none did in so many trials. */
    public static String still(long trials, String what) {
        return "up to " + Numbers.percent(Proportion.unseen(trials)) + " may still " + what;
    }

    /** What the signs mean, with the bound for these numbers of trials. */
    public static String legend(List<Long> trials) {
        TreeSet<Long> few = new TreeSet<>(trials.stream().filter(n -> n > 0 && n < SURE).toList());
        few.addAll(few.isEmpty() ? EXAMPLES : List.of());
        String bounds = few.stream().map(n -> "after " + (n.equals(few.first())
                ? Words.count(n, "trial", "trials") + " without a miss"
                : Numbers.count(n)) + " up to " + Numbers.percent(Proportion.unseen(n)))
                .collect(Collectors.joining(", "));
        return "✕: missed your limit in at least one trial. ○: kept it in every trial, but these are too few to rely on: "
                + bounds
                + " of such failures may still miss it (exact bound at 95 % confidence). ✓: kept it in at least " + SURE
                + " trials, so that at most 5 % may miss it.";
    }
}
