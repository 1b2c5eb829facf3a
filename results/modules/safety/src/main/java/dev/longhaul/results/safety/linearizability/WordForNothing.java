package dev.longhaul.results.safety.linearizability;

import dev.longhaul.results.safety.history.History;
import dev.longhaul.results.safety.history.HistoryFormat;
import dev.longhaul.results.safety.history.Op.Function;
import java.util.List;

/** Clients that record a word, such as "none", for a value that is not there find it at first, and again after a delete. */
final class WordForNothing {
    private WordForNothing() {
    }

    /**
     * Whether the first value, which somebody named, is such a word: it is, unless nil or an empty text is found, too.
     */
    static boolean isFirstValueOf(History history) {
        return history.format() != HistoryFormat.LONGHAUL && history.operations().stream().noneMatch(
                op -> op.readSomething() && isNothing(op.result()) || op.function() == Function.CAS
                        && !op.pending() && op.argument() instanceof List<?> pair && isNothing(pair.get(0)));
    }

    private static boolean isNothing(Object value) {
        return value == null || value.equals("");
    }
}
