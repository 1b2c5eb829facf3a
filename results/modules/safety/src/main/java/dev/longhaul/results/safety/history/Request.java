package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;

/**
 * What an operation asked for, and of which object.
 *
 * @param key null where the history is of one object
 * @param asked the value that it began with
 * @param answered the value that it ended with, {@link HistoryEntry#ABSENT} where there is none
 */
record Request(Call call, Function function, Object key, Object asked, Object answered) {
    Request with(Object newKey, Object newAsked, Object newAnswered) {
        return new Request(call, function, newKey, newAsked, newAnswered);
    }

    /** The same request with an unknown outcome. */
    Request pending() {
        return new Request(new Call(call.process(), call.begun(), null, call.invoked(), Op.NEVER), function, key, asked,
                HistoryEntry.ABSENT);
    }

    boolean is(Function other) {
        return function == other;
    }

    boolean locks() {
        return is(Function.ACQUIRE) || is(Function.RELEASE);
    }

    boolean done() {
        return call.outcome().equals("ok");
    }

    boolean hasAnswer() {
        return done() && answered != null && answered != HistoryEntry.ABSENT;
    }

    /** Whether it completed with another value than it was invoked with. */
    boolean differs() {
        return hasAnswer() && !answered.equals(asked);
    }

    int line() {
        return call.begun().line();
    }
}
