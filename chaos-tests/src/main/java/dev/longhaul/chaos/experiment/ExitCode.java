package dev.longhaul.chaos.experiment;

import dev.longhaul.results.measure.Analysis;
import java.util.stream.Stream;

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

    /** The worst that is true of a run: a violation outweighs all else; a slow world is nothing to fail for unless an objective says so. */
    public static ExitCode of(Analysis analysis, boolean harnessFailed) {
        int code = analysis.exitCode();
        ExitCode judged = Stream.of(values()).filter(exit -> exit.code == code).findFirst().orElseThrow();
        if (harnessFailed && judged != UNSAFE) {
            return HARNESS_FAILED;
        }
        return judged == AS_WANTED && !Unmeasured.worlds(analysis).isEmpty() ? UNKNOWN : judged;
    }
}
