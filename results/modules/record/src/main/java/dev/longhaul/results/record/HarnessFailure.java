package dev.longhaul.results.record;

import java.util.List;
import java.util.Optional;

/**
 * A failure of the harness, as opposed to a finding about the system under test.
 *
 * @param where the configuration, or the topology if no configuration is known
 * @param cause what failed, on one line
 * @param retried whether a new cluster or a run with {@code -Dadd} followed; if not, the failure fails the run
 * @param ownWords of {@code cause}; see {@link Reason}
 */
public record HarnessFailure(String where, String cause, boolean retried, String ownWords) {
    private static final int LONGEST_CAUSE = 2_000;

    /** Puts the cause on one line of limited length. */
    public HarnessFailure {
        cause = oneLine(cause);
        ownWords = oneLine(ownWords);
    }

    public HarnessFailure(String where, Reason cause, boolean retried) {
        this(where, cause.text(), retried, cause.ownWords());
    }

    private static String oneLine(String text) {
        return cut(text.strip().replaceAll("\\s*\\R\\s*", " | "), LONGEST_CAUSE);
    }

    /** Returns the reason of the trials that a failure prevented. */
    public static Reason prevented(Reason cause) {
        return Reason.own("the harness failed: ").then(cause);
    }

    public Reason reason() {
        return new Reason(cause, ownWords);
    }

    /** One sentence that says where and why the harness failed the run; empty if it did not. */
    public static Optional<String> summary(RunHeader run) {
        return summary(run, LONGEST_CAUSE);
    }

    /** The same sentence, with at most {@code longest} characters of the cause. */
    public static Optional<String> summary(RunHeader run, int longest) {
        List<HarnessFailure> fatal = fatal(run);
        String others = fatal.size() < 2 ? "" : " (and in " + (fatal.size() - 1) + " more)";
        return fatal.stream().findFirst()
                .map(first -> "The harness failed in " + first.where + others + ": " + cut(first.cause, longest));
    }

    /** Older run directories record the cause only with the trials that were skipped. */
    private static List<HarnessFailure> fatal(RunHeader run) {
        if (!run.harnessFailures().isEmpty() || !run.status().equals("failed")) {
            return run.harnessFailures().stream().filter(failure -> !failure.retried).toList();
        }
        return run.cells().stream().flatMap(planned -> planned.leftOut().stream().map(RunHeader.LeftOut::why)
                .flatMap(why -> OlderReasons.harnessFailure(why).stream()).limit(1)
                .map(why -> new HarnessFailure(planned.cell().label(), Reason.quoted(why), false)))
                .toList();
    }

    private static String cut(String text, int longest) {
        return text.length() <= longest ? text : text.substring(0, longest - 1) + "…";
    }
}
