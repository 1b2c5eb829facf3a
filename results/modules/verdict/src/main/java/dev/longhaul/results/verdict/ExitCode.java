package dev.longhaul.results.verdict;

/** How a run ends, for scripts. */
public enum ExitCode {
    AS_WANTED(0),
    UNSAFE(1),
    UNKNOWN(2),
    OBJECTIVE_MISSED(3),
    HARNESS_FAILED(4);

    private final int code;

    ExitCode(int code) {
        this.code = code;
    }

    /** The process's exit status. */
    public int code() {
        return code;
    }
}
