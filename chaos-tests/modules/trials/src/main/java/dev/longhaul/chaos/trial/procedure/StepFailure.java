package dev.longhaul.chaos.trial.procedure;

/** Ends a procedure. Unless it is a finding, the step was mistaken, and says nothing about the product. */
public final class StepFailure extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final boolean finding;

    StepFailure(boolean finding, String message) {
        super(message.strip().replaceAll("\\s*\\R\\s*", " | ").replaceFirst("^:\\d+:\\d+: ", "").replaceFirst("\\.$",
                ""));
        this.finding = finding;
    }

    static StepFailure mistake(String message) {
        return new StepFailure(false, message);
    }

    public boolean isFinding() {
        return finding;
    }
}
