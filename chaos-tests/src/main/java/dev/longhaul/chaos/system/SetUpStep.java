package dev.longhaul.chaos.system;

import com.fasterxml.jackson.core.JsonPointer;
import java.util.Map;

/**
 * A request that is made once, after the nodes of a new cluster have started, and again until it is answered as it should be.
 *
 * @param at who is asked
 * @param restart whether a node that starts again is asked, too
 * @param restored whether it is asked again when a fault is over: the next one waits for the answer
 * @param until which answer ends it
 * @param within nanoseconds until the set-up has failed
 * @param keep what of the answer later texts have as {@code ${secret.NAME}}, by name
 */
public record SetUpStep(At at, boolean restart, boolean restored, Ask ask, Condition until, long within,
        Map<String, JsonPointer> keep) {
    /** Who is asked. */
    public enum At {
        /** The first voter. */
        FIRST,
        /** Every node, one after the other. */
        EACH,
        /** One after the other until one answers as it should, where nobody knows who leads. */
        ANY
    }

    /**
     * Whether this step resends an accepted unseal key. A joining OpenBao node unseals in the background, so a second
     * key unseals it twice. It can then miss the loss of its leadership and stay active.
     */
    boolean repeatsUnseal() {
        return ask.path().text().endsWith("/sys/unseal") && until.where().containsKey(JsonPointer.compile("/sealed"));
    }

    /** Returns this step with at least so many nanoseconds. */
    SetUpStep withinAtLeast(long nanos) {
        return new SetUpStep(at, restart, restored, ask, until, Math.max(within, nanos), keep);
    }
}
