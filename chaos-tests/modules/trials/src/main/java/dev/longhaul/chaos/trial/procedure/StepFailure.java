package dev.longhaul.chaos.trial.procedure;

import dev.longhaul.results.record.Reason;

/** Ends a procedure. Unless it is a finding, the step was mistaken, and says nothing about the product. */
public final class StepFailure extends RuntimeException implements Reason.Source {

    private static final long serialVersionUID = 1;

    private final boolean finding;
    private final Reason reason;

    StepFailure(boolean finding, Reason reason) {
        super(oneLine(reason.text()));
        this.finding = finding;
        this.reason = reason.map(StepFailure::oneLine);
    }

    private static String oneLine(String message) {
        return message.strip().replaceAll("\\s*\\R\\s*", " | ").replaceFirst("^:\\d+:\\d+: ", "").replaceFirst("\\.$",
                "");
    }

    static StepFailure mistake(String quoted) {
        return mistake(Reason.quoted(quoted));
    }

    static StepFailure mistake(Reason reason) {
        return new StepFailure(false, reason);
    }

    @Override
    public Reason reason() {
        return reason;
    }

    public boolean isFinding() {
        return finding;
    }
}
