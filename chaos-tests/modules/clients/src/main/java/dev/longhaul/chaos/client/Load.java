package dev.longhaul.chaos.client;

import dev.longhaul.chaos.workload.LoadReport;
import dev.longhaul.chaos.workload.Workload;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;

/** A running {@link Workload}. */
public interface Load extends AutoCloseable {
    /**
     * Whether any client had a write acknowledged that was meant to start at or after {@code time}, ns since the run's origin. A write that was
     * refused for what its key holds counts, too: it went through the log; and of clients that do not write at will a read through the log.
     */
    boolean acknowledgedSince(long time);

    /** Whether every client had such a write acknowledged. */
    boolean everyClientAcknowledgedSince(long time);

    /**
     * The same of the clients outside of these regions; where there are none, whether any client had one. Of a load that cannot tell them apart it is
     * asked of all.
     */
    default boolean everyClientAcknowledgedSince(long time, Set<String> without) {
        return everyClientAcknowledgedSince(time);
    }

    /**
     * Runs a task on the clients' thread. The task gets the workload and, by client number, transports with connections
     * of their own. Those transports end with the load, and their requests stay out of the history.
     *
     * @return false if the task will not run, because the load has stopped
     */
    default boolean alongside(BiConsumer<Workload, IntFunction<Transport>> task) {
        return false;
    }

    /** Returns how many requests expired in a client's own queue, because too many others were open. */
    default long unsent() {
        return 0;
    }

    /** While throttled, the clients send only every tenth request. */
    default void throttle(boolean on) {
    }

    /** What was done up to now. */
    LoadReport report();

    /** Begins what {@link #stop()} does, and need not wait for it. */
    default void finish() {
        stop();
    }

    /**
     * Starts no further operation, gives up those that found nobody to be sent to, waits for the others up to their time-outs, and reports.
     * Idempotent.
     */
    LoadReport stop();

    /** Like {@link #stop()} but gives up the outstanding operations at once: they stay UNKNOWN. */
    @Override
    void close();
}
