package dev.longhaul.results.history;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

import dev.longhaul.results.history.Op.Function;

/**
 * Reads that found nil where a value had been written. To Knossos they say nothing; but clients of other tests write null for a value that was not there, and
 * then these reads are what a lost write looks like.
 */
public final class NilReads {
    private NilReads() {
    }

    /** What a person has to know of them who takes the history for linearizable; empty if there are none. */
    public static Optional<String> remark(History history) {
        Map<String, Long> written = new HashMap<>();
        for (Op op : history.operations()) {
            if (!op.silent() && !op.pending() && op.function() != Function.DELETE) {
                written.merge(op.key(), op.returned(), Math::min);
            }
        }
        long count = history.operations().stream()
                .filter(op -> op.function() == Function.READ && !op.pending() && op.result() == Op.UNKNOWN
                        && written.getOrDefault(op.key(), Op.NEVER) < op.invoked())
                .count();
        return count == 0
                ? Optional.empty()
                : Optional.of(
                        (count == 1
                                ? "1 read that returned nil after a write was"
                                : count + " reads that returned nil after a write were")
                                + " ignored, as in Knossos. If nil means that the key was absent, record a word"
                                + " such as \"none\" instead and pass --initial none.");
    }
}
