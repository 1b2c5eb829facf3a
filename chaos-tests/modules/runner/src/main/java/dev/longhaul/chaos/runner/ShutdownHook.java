package dev.longhaul.chaos.runner;

import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.store.RunWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Keeps a run's header true where the process is told to stop, from the first trial until the verdict is written: whichever comes first, that or
 * the process's end, has the last word.
 */
public final class ShutdownHook implements AutoCloseable {
    private final RunWriter writer;
    private Optional<Thread> hook = Optional.empty();
    private final Object reportLock = new Object();
    private volatile boolean stopped;
    private boolean over;

    ShutdownHook(RunWriter writer) {
        this.writer = writer;
    }

    /**
     * From now on there is something to keep.
     *
     * @param told says that the run is being stopped; nothing is told after that
     * @param close ends the run where it is
     */
    void trialsBegin(Runnable told, Runnable close) {
        Thread thread = new Thread(() -> stop(told, close), "longhaul-interrupted");
        StopSignal.addRun(thread);
        hook = Optional.of(thread);
    }

    private void stop(Runnable told, Runnable close) {
        synchronized (this) {
            stopped = true;
        }
        told.run();
        if (!over) {
            close.run();
        }
    }

    /** Writes the header, the last one if it has an exit code. Does not return where the process is being stopped: the hook has the run then. */
    void header(RunHeader next) throws IOException {
        synchronized (this) {
            if (!stopped) {
                writer.header(next);
                over = next.exitCode() >= 0;
                return;
            }
        }
        awaitEnd();
    }

    /** Writes one report at a time. After a signal only the hook may start one, so its pages are the last. */
    Path report(StopSignal.FileWork<Path> pages) throws IOException {
        while (true) {
            synchronized (reportLock) {
                if (!stopped || hook.equals(Optional.of(Thread.currentThread()))) {
                    return pages.run();
                }
            }
            awaitEnd();
        }
    }

    /** Does not return where the process is being stopped: what fails then fails because of that. */
    @Override
    public void close() {
        hook.ifPresent(StopSignal::removeRun);
    }

    /** Removes a hook; does not return if the hooks are already running. */
    public static void remove(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException stopping) {
            awaitEnd();
        }
    }

    static void awaitEnd() {
        while (true) {
            try {
                Thread.currentThread().join();
            } catch (InterruptedException again) {
                // the process ends when the hooks have
                continue;
            }
        }
    }
}
