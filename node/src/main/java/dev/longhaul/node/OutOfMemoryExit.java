package dev.longhaul.node;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Ends the process when an {@link OutOfMemoryError} kills a thread or a socket task; the node would otherwise stay up
 * and answer nothing. The exit path allocates nothing, because the heap may be completely full.
 */
final class OutOfMemoryExit extends Handler implements Thread.UncaughtExceptionHandler {
    /** Netty catches and logs the errors on its threads. This reference keeps the logger and its handler alive. */
    private static final Logger NETTY = Logger.getLogger("io.netty");

    private final Runtime runtime = Runtime.getRuntime();
    private final FileOutputStream errorOutput = new FileOutputStream(FileDescriptor.err);
    private final byte[] message = ("longhaul-node: " + Hardware.outOfMemory() + System.lineSeparator())
            .getBytes(StandardCharsets.UTF_8);

    private OutOfMemoryExit() {
    }

    static void install() {
        OutOfMemoryExit exit = new OutOfMemoryExit();
        // The first call resolves a class, which needs memory.
        exit.exitIfOutOfMemory(new Error());
        Thread.setDefaultUncaughtExceptionHandler(exit);
        NETTY.addHandler(exit);
    }

    @Override
    public void uncaughtException(Thread thread, Throwable error) {
        exitIfOutOfMemory(error);
        System.err.print("Exception in thread \"" + thread.getName() + "\" ");
        error.printStackTrace();
    }

    @Override
    public void publish(LogRecord entry) {
        exitIfOutOfMemory(entry.getThrown());
    }

    private synchronized void exitIfOutOfMemory(Throwable error) {
        if (error instanceof OutOfMemoryError) {
            try {
                errorOutput.write(message);
            } catch (IOException closed) {
                // The exit code still reports the failure.
            } finally {
                runtime.halt(CannotStart.STORAGE);
            }
        }
    }

    @Override
    public void flush() {
    }

    @Override
    public void close() {
    }
}
