package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;
import java.util.List;

/**
 * Reads that completed with nil or without a value. Most clients record an absent key so, which after a write means
 * that the write was lost. To Knossos such a read has no result.
 */
final class NilReads {
    private NilReads() {
    }

    /** The requests, with an unknown outcome for each such read. */
    static List<Request> ignored(List<Request> requests) {
        return ValueReadings.each(requests, NilReads::foundNil, Request::pending);
    }

    /** Whether the file leaves open what such a read means. */
    static boolean ambiguous(List<Request> requests, HistoryFormat format) {
        // JSON writers often omit a null field, but a client may also record no results at all.
        if (requests.stream().anyMatch(request -> foundNil(request) && request.answered() == HistoryEntry.ABSENT)) {
            return true;
        }
        // Porcupine's formats define nil as absent. So do deletes, and transactions as Elle reads them.
        return format == HistoryFormat.JEPSEN
                && requests.stream().noneMatch(request -> request.is(Function.DELETE))
                && requests.stream().noneMatch(request -> JepsenHistory.isTransaction(request.call().begun()));
    }

    private static boolean foundNil(Request request) {
        if (!request.is(Function.READ) || !request.done()) {
            return false;
        }
        return !request.hasAnswer() || request.answered() instanceof Versioned read && read.value() == null;
    }
}
