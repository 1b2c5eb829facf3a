package dev.longhaul.chaos.product.descriptor;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How one operation is asked for, and what answers to it mean.
 *
 * @param strict of a read: whether the system claims that it is linearizable
 * @param answers the first that holds counts; where none does nothing is known
 * @param steps all of its requests; {@code ask} and {@code answers} are those of the last
 * @param directHeaders the headers that keep a node from forwarding it to the leader
 */
public record Operation(Kind kind, boolean strict, Ask ask, List<Meaning> answers, List<RequestStep> steps,
        List<String> directHeaders) {
    /** An operation of one request. */
    public Operation(Kind kind, boolean strict, Ask ask, List<Meaning> answers) {
        this(kind, strict, List.of(new RequestStep(Optional.empty(), ask, answers, Map.of(), Set.of())));
    }

    Operation(Kind kind, boolean strict, List<RequestStep> steps) {
        this(kind, strict, steps.get(steps.size() - 1).ask(), steps.get(steps.size() - 1).answers(), steps, List.of());
    }

    Operation withDirectHeaders(List<String> names) {
        return new Operation(kind, strict, ask, answers, steps, names);
    }

    Operation withStrict(boolean linearizable) {
        return new Operation(kind, linearizable, ask, answers, steps, directHeaders);
    }

    /** Returns its requests, in order. */
    public Stream<Ask> asks() {
        return steps.stream().map(RequestStep::ask);
    }

    /** Whether it is one request that keeps nothing. */
    public boolean isPlain() {
        return steps.size() == 1 && steps.get(0).captures().isEmpty();
    }

    /** What clients do. */
    public enum Kind {
        /** Asks what the node knows of itself and its leader. */
        STATUS("status"),
        /** Writes a key. */
        PUT("put"),
        /** Writes a key if it has a version. */
        PUT_IF("put_if"),
        /** Adds to the end of what a key holds. */
        APPEND("append"),
        /** Adds a number to that of a key. */
        ADD("add"),
        /** Removes a key. */
        DELETE("delete"),
        /** Reads a key. */
        GET("get"),
        /** Reads a key from the node's own state, which may be old. */
        STALE_GET("stale_get");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        /** Whether it would change a key. */
        public boolean writes() {
            return this != STATUS && this != GET && this != STALE_GET;
        }

        /** How descriptors spell it. */
        public String text() {
            return text;
        }
    }
}
