package dev.longhaul.text;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The warnings about the inputs of the current command. A command reads its files several times, so readers report
 * here: each warning is printed once, and a run stores all of them for its report. A value that can be read in two ways
 * is no warning, but one of the {@link Doubts}.
 */
public final class Warnings {

    /** The most warnings that a command prints or stores. */
    public static final int MAX = 100;
    private static final ThreadLocal<Consumer<String>> LISTENER = ThreadLocal.withInitial(() -> text -> {});
    private static final Set<String> SEEN = new LinkedHashSet<>();

    private Warnings() {
    }

    /** Returns the result of some work, and passes each warning that it raises on this thread to the listener. */
    public static <T> T collecting(Consumer<String> listener, Supplier<T> work) {
        Consumer<String> outer = LISTENER.get();
        LISTENER.set(listener.andThen(outer));
        try {
            return work.get();
        } finally {
            LISTENER.set(outer);
        }
    }

    /** Prints a warning, unless it was printed before. */
    public static synchronized void add(String text) {
        LISTENER.get().accept(text);
        String shown = SEEN.size() < MAX ? text : "further warnings are omitted.";
        if (!SEEN.contains(text) && SEEN.add(shown)) {
            System.err.println("longhaul: warning: " + shown);
        }
    }

    /** Returns the warnings so far, in order. */
    public static synchronized List<String> all() {
        return List.copyOf(SEEN);
    }

    /** Starts a new command in this JVM. */
    public static synchronized void clear() {
        SEEN.clear();
    }
}
