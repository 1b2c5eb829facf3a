package dev.longhaul.chaos.runner;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

/** Makes a command answer SIGINT and SIGTERM with one line. */
public final class StopSignal {
    /** Runs in progress. Each prints its own line, which names its directory. */
    private static final AtomicInteger RUNS = new AtomicInteger();
    private static final int GRACE_SECONDS = 10;

    private StopSignal() {
    }

    /**
     * Runs a command and returns its exit code.
     *
     * @param lastLine is called if a signal arrives meanwhile and no run answers it
     */
    public static int during(IntSupplier command, Runnable lastLine) {
        Thread hook = new Thread(() -> {
            if (!hasRuns()) {
                lastLine.run();
            }
        }, "longhaul-stopped");
        add(hook);
        try {
            return command.getAsInt();
        } finally {
            ShutdownHook.remove(hook);
        }
    }

    /** Work that reads or writes files. */
    interface FileWork<T> {
        T run() throws IOException;
    }

    /** Runs work, and calls {@code undo} if a signal arrives meanwhile. */
    static <T> T undoing(Runnable undo, FileWork<T> work) throws IOException {
        Thread hook = new Thread(undo, "longhaul-undo");
        add(hook);
        try {
            return work.run();
        } finally {
            ShutdownHook.remove(hook);
        }
    }

    /** Runs work that answers a signal itself: the process calls {@code stop}, and ends once the work has returned. */
    public static <T> T answered(Runnable stop, Callable<T> work) throws Exception {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Thread hook = new Thread(() -> {
            stop.run();
            done.completeOnTimeout(null, GRACE_SECONDS, TimeUnit.SECONDS).join();
        }, "longhaul-interrupted");
        addRun(hook);
        try {
            return work.call();
        } finally {
            done.complete(null);
            removeRun(hook);
        }
    }

    /** Adds a shutdown hook. Does not return if the process is already stopping, so that no new work begins. */
    public static void add(Thread hook) {
        if (!tryToAdd(hook)) {
            ShutdownHook.awaitEnd();
        }
    }

    /** Adds the hook of a run, which prints its own last line. The lock ensures that exactly one hook prints. */
    static void addRun(Thread hook) {
        synchronized (RUNS) {
            if (tryToAdd(hook)) {
                RUNS.incrementAndGet();
                return;
            }
        }
        ShutdownHook.awaitEnd();
    }

    static void removeRun(Thread hook) {
        ShutdownHook.remove(hook);
        RUNS.decrementAndGet();
    }

    private static boolean hasRuns() {
        synchronized (RUNS) {
            return RUNS.get() > 0;
        }
    }

    private static boolean tryToAdd(Thread hook) {
        try {
            Runtime.getRuntime().addShutdownHook(hook);
            return true;
        } catch (IllegalStateException stopping) {
            return false;
        }
    }
}
