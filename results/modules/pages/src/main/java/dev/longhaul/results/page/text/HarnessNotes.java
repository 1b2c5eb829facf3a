package dev.longhaul.results.page.text;

import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.RunHeader;
import java.util.List;
import java.util.Optional;

/** What a page says about failures of the harness. A run that failed opens with the cause, not with advice. */
public final class HarnessNotes {
    private static final int LONGEST_IN_TITLE = 240;

    private HarnessNotes() {
    }

    /** The title of a page about a run that the harness failed; empty for every other run. */
    public static Optional<String> title(RunHeader run) {
        return HarnessFailure.summary(run, LONGEST_IN_TITLE);
    }

    /** A sentence for each failure that the title does not state in full, including those that a retry overcame. */
    public static List<String> details(RunHeader run) {
        List<HarnessFailure> all = run.harnessFailures();
        String title = title(run).orElse("");
        return all.stream().filter(failure -> !failure.retried() || !all.contains(repeated(failure)))
                .filter(failure -> failure.retried() || !isStated(failure, title)).map(HarnessNotes::sentence).toList();
    }

    private static HarnessFailure repeated(HarnessFailure first) {
        return new HarnessFailure(first.where(), first.reason(), false);
    }

    private static boolean isStated(HarnessFailure failure, String title) {
        return title.contains(" in " + failure.where()) && title.endsWith(": " + failure.cause());
    }

    private static String sentence(HarnessFailure failure) {
        return (failure.retried()
                ? "Longhaul continued after this harness failure in " + failure.where() + ": "
                : "Longhaul abandoned " + failure.where() + " after this harness failure: ") + failure.cause();
    }
}
