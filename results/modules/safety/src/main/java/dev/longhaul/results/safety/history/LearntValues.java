package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Whether writes end with other values than they began with: a store then makes them, with a version or a number of its own. What a write left that never
 * ended is not known in such a history; if something was read that no other write left, there is no telling whether it was that.
 */
final class LearntValues {
    private final String source;
    private final List<Op> operations;
    private boolean learnt;

    /** @param learnt whether the user said that writes store the values with which they complete */
    LearntValues(String source, List<Op> operations, boolean learnt) {
        this.learnt = learnt;
        this.source = source;
        this.operations = operations;
    }

    void accept(Request request, Op op) {
        learnt |= op.function() == Function.WRITE && !op.pending() && op.argument() != null
                && !(op.argument() instanceof Versioned) && !op.argument().equals(request.asked());
    }

    /** @throws HistoryFormatException if a verdict would rest on what is not known */
    void demandKnown() throws HistoryFormatException {
        if (!learnt) {
            return;
        }
        Set<List<Object>> written = new HashSet<>();
        Op open = null;
        for (Op op : operations) {
            if (op.function() == Function.WRITE && op.pending()) {
                open = open == null ? op : open;
            } else if (op.function() == Function.CAS && op.argument() instanceof List<?> pair && pair.size() == 2) {
                written.add(List.of(op.key(), String.valueOf(pair.get(1))));
            } else if (op.function() == Function.WRITE) {
                written.add(List.of(op.key(), String.valueOf(op.argument())));
            }
        }
        for (Op op : operations) {
            if (open != null && op.readSomething() && op.result() != null
                    && !written.contains(List.of(op.key(), String.valueOf(op.result())))) {
                throw new HistoryFormatException(source, open.line(),
                        "'" + open.text()
                                + "' never completed, and other writes in this history completed with a different value"
                                + " than they were invoked with",
                        "The history was not checked, because this write may have stored the value seen on line "
                                + op.line() + " (" + op.text()
                                + "). Record the value that the client sent, or pass --assume"
                                + " write-value=invoked if writes"
                                + " store the value that they were invoked with.");
            }
        }
    }
}
