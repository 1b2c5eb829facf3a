package dev.longhaul.chaos.experiment;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.apiguardian.api.API;

/** Makes a command answer SIGINT and SIGTERM with one line. */
@API(status = API.Status.INTERNAL)
public final class StopSignal {
    /** Runs in progress. Each prints its own line, which names its directory. */
    static final AtomicInteger RUNS = new AtomicInteger();

    private StopSignal() {
    }

    /**
     * Runs a command and returns its exit code.
     *
     * @param lastLine is called if a signal arrives meanwhile and no run answers it
     */
    public static int during(IntSupplier command, Runnable lastLine) {
        Thread hook = new Thread(() -> {
            if (RUNS.get() == 0) {
                lastLine.run();
            }
        }, "longhaul-stopped");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return command.getAsInt();
        } finally {
            ShutdownHook.remove(hook);
        }
    }
}
