package dev.longhaul.text;

import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Stops a command whose result would depend on an ambiguous value. Readers raise each doubt here, so every command
 * refuses it. Only code that gives no new answer, such as showing how a file was read, may tolerate one.
 */
public final class Doubts {
    private static final ThreadLocal<Consumer<RuntimeException>> HANDLER = ThreadLocal
            .withInitial(() -> Doubts::refuse);

    private Doubts() {
    }

    /**
     * Throws the error, unless this thread tolerates doubts. The reader then continues with its likeliest reading.
     *
     * @param error names the place, both readings, and how to write the value unambiguously
     */
    public static void raise(RuntimeException error) {
        HANDLER.get().accept(error);
    }

    /** Returns the result of some work, and passes each doubt that it raises on this thread to the listener. */
    public static <T> T tolerating(Consumer<RuntimeException> listener, Supplier<T> work) {
        Consumer<RuntimeException> outer = HANDLER.get();
        HANDLER.set(listener);
        try {
            return work.get();
        } finally {
            HANDLER.set(outer);
        }
    }

    /** Returns the result of some work, and prints its doubts as warnings. */
    public static <T> T asWarnings(Supplier<T> work) {
        return tolerating(doubt -> Warnings.add(doubt.getMessage()), work);
    }

    private static void refuse(RuntimeException error) {
        throw error;
    }
}
