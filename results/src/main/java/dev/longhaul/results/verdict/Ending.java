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
        SAFETY_VIOLATION(1),
        HARNESS_FAILURE(4),
        /** A configuration does not work, and objectives are enforced or an operator's steps did not restore it. */
        FAILED(3),
        MISSED_OBJECTIVE(3),
        UNFINISHED(2),
        MISSING_SHARD(2),
        GIVEN_UP(2),
        UNMEASURED_TOPOLOGY(2),
        OPEN_CRITERION(2),
        OPEN_SCHEDULE(2),
        /** A planned trial of an application has no valid result. */
        MISSING_TRIAL(2),
        OPEN_SAFETY_CHECK(2),
        SUCCESS(0);

        private final int code;

        Cause(int code) {
            this.code = code;
        }
    }

    public int code() {
        return cause.code;
    }
}
