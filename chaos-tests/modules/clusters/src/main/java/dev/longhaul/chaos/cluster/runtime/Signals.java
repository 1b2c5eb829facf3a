package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.ClusterFailure;
import java.io.IOException;
import java.io.Writer;
import java.util.concurrent.locks.LockSupport;

/** Stops processes and lets them go on without starting a program for each signal: one shell does that, and ends with the harness. */
public final class Signals implements AutoCloseable {
    private static final long STOPPED_WITHIN = 100_000_000;
    /** Whoever spins takes the core that the shell needs. */
    private static final long LOOK = 200_000;

    private final Process shell;
    private final Writer orders;

    public Signals() {
        try {
            shell = new ProcessBuilder("sh").redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start();
            orders = shell.outputWriter();
        } catch (IOException e) {
            throw new ClusterFailure("cannot start a shell to send signals: " + e.getMessage(), e);
        }
    }

    /** Returns when it stands still, or is gone. */
    public void stop(long pid) {
        send("STOP", pid);
        long begun = System.nanoTime();
        while ("RSD".indexOf(Programs.state(pid)) >= 0 && System.nanoTime() - begun < STOPPED_WITHIN) {
            LockSupport.parkNanos(LOOK);
        }
    }

    public void goOn(long pid) {
        send("CONT", pid);
    }

    private synchronized void send(String signal, long pid) {
        try {
            orders.write("kill -" + signal + " " + pid + "\n");
            orders.flush();
        } catch (IOException gone) {
            throw new ClusterFailure("the shell that sends signals has exited: " + gone.getMessage(), gone);
        }
    }

    @Override
    public void close() {
        shell.destroyForcibly();
    }
}
