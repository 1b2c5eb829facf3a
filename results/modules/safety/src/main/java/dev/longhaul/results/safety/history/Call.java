package dev.longhaul.results.safety.history;

/**
 * An operation as two events.
 *
 * @param ended null where nothing ends it
 * @param invoked the place of its beginning
 * @param returned the place of its end, {@link Op#NEVER} where nothing ends it
 */
record Call(int process, HistoryEntry begun, HistoryEntry ended, long invoked, long returned) {
    /** How it ended: {@code ok}, {@code fail} or {@code info}. */
    String outcome() {
        return ended == null ? "info" : HistoryEntry.word(ended.type());
    }

    /** The value of its end, {@link HistoryEntry#ABSENT} where there is none. */
    Object answer() {
        return ended == null ? HistoryEntry.ABSENT : ended.value();
    }

    /** A field of its invocation, or else of its completion; null where neither has it. */
    Object field(String name) {
        Object value = begun.fields().get(name);
        return value == null && ended != null ? ended.fields().get(name) : value;
    }
}
