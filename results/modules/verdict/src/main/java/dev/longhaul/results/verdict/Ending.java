package dev.longhaul.results.verdict;

import dev.longhaul.results.verdict.RunEvaluation.Entry;
import java.util.Optional;

/**
 * Why a run ends with its exit code. Every command, page and export takes both from here.
 *
 * @param entry the configuration and the criterion that decided, if one did
 */
public record Ending(Cause cause, Optional<Entry> entry) {
    /** The first cause that applies decides. */
    public enum Cause {
        SAFETY_VIOLATION(ExitCode.UNSAFE),
        HARNESS_FAILURE(ExitCode.HARNESS_FAILED),
        /** A configuration does not work, and objectives are enforced or an operator's steps did not restore it. */
        FAILED(ExitCode.OBJECTIVE_MISSED),
        MISSED_OBJECTIVE(ExitCode.OBJECTIVE_MISSED),
        UNFINISHED(ExitCode.UNKNOWN),
        MISSING_SHARD(ExitCode.UNKNOWN),
        GIVEN_UP(ExitCode.UNKNOWN),
        UNMEASURED_TOPOLOGY(ExitCode.UNKNOWN),
        OPEN_CRITERION(ExitCode.UNKNOWN),
        OPEN_SCHEDULE(ExitCode.UNKNOWN),
        /** A planned trial of an application has no valid result. */
        MISSING_TRIAL(ExitCode.UNKNOWN),
        OPEN_SAFETY_CHECK(ExitCode.UNKNOWN),
        SUCCESS(ExitCode.AS_WANTED);

        private final ExitCode exit;

        Cause(ExitCode exit) {
            this.exit = exit;
        }
    }

    public ExitCode exit() {
        return cause.exit;
    }

    public int code() {
        return cause.exit.code();
    }
}
