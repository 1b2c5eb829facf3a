package dev.longhaul.results.verdict;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.verdict.Ending;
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
        return analysis.evaluation().ending(harnessFailed).exit();
    }

    /** Judges a run directory. One that lacks planned trials because it stopped early is at best unknown. */
    public static ExitCode ofStored(Analysis analysis) {
        return analysis.evaluation().ending().exit();
    }
}
