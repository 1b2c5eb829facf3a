package dev.longhaul.chaos.runner.host;

import dev.longhaul.chaos.client.CpuTicks;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.RemoteEngine;
import dev.longhaul.chaos.runner.host.CpuStarvation.Totals;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Adds up the time during which an engine in a VM or on another machine was overloaded, without this host's
 * {@code /proc}.
 *
 * <p>A late timer reveals a VM that does not get to run. It hardly reveals full CPUs, because Linux prefers a process
 * that has slept. The timer therefore also reports the CPU ticks of its kernel.
 */
final class EngineLoad implements AutoCloseable {
    /** Per sample. It allows 25 ms per wake-up, so that a hypervisor's coarse timers are no overload. */
    private static final long MAX_LATENESS = 250_000_000L;

    private final boolean expectsFullCpus;
    private final NavigableMap<Long, Totals> history = new ConcurrentSkipListMap<>(Map.of(Long.MIN_VALUE, Totals.ZERO));
    private CpuTicks ticks = CpuTicks.ZERO;
    private long uptime;
    private int fullSamples;
    private Runnable stop = () -> {};
    private volatile boolean closed;

    /** @param expectsFullCpus whether the trials are meant to use every core, so that only lateness is an overload */
    EngineLoad(boolean expectsFullCpus) {
        this.expectsFullCpus = expectsFullCpus;
    }

    /** Watches until {@link #close}. If the timer fails, the run continues with a warning. */
    void start(Supplier<Process> timers, Consumer<String> warnings) {
        Consumer<String> failed = why -> warnings.accept("Warning: Longhaul cannot detect an overloaded engine, so"
                + " the products may look slower than they are: " + why);
        try {
            Process timer = timers.get();
            stop = timer::destroy;
            Thread reader = new Thread(() -> read(timer, failed), "longhaul-engine-load");
            reader.setDaemon(true);
            reader.start();
        } catch (EngineException refused) {
            failed.accept(refused.getMessage());
        }
    }

    private void read(Process timer, Consumer<String> failed) {
        String why = "its timer has exited";
        try (BufferedReader lines = timer.inputReader()) {
            lines.lines().forEach(line -> sample(System.nanoTime(), line));
        } catch (IOException | UncheckedIOException | IllegalArgumentException | IndexOutOfBoundsException unreadable) {
            why = "the output of its timer is unreadable (" + unreadable.getMessage() + ")";
        }
        if (!closed) {
            failed.accept(why);
        }
    }

    /** Judges the time since the timer's previous line. */
    void sample(long now, String line) {
        String[] parts = line.split(" ", 2);
        long currentUptime = Math.round(Double.parseDouble(parts[0]) * 1e9);
        CpuTicks current = CpuTicks.parse(parts[1]);
        // The engine's clock measures the sample, so that a slow connection to the engine is no overload.
        long length = currentUptime - uptime;
        if (!ticks.equals(CpuTicks.ZERO)) {
            // A low priority counts only within a container, so such programs do not yield to the nodes.
            CpuTicks spent = current.since(ticks);
            double busy = 1 - (double) spent.idle() / Math.max(1, spent.total());
            fullSamples = busy > CpuStarvation.FULL ? fullSamples + 1 : 0;
            boolean backlogged = fullSamples > CpuStarvation.BURST;
            boolean late = length - RemoteEngine.TIMER_PERIOD > MAX_LATENESS;
            boolean saturated = busy > 1 - CpuStarvation.IDLE;
            if (late || saturated) {
                Totals before = totals(now);
                history.put(now, new Totals(before.saturated() + (saturated ? length : 0), 0,
                        before.backlogged() + (backlogged ? length : 0),
                        before.overloaded() + (late || backlogged && !expectsFullCpus ? length : 0)));
            }
        }
        ticks = current;
        uptime = currentUptime;
    }

    /** Returns the totals as they were at an instant of {@link System#nanoTime()}. */
    Totals totals(long instant) {
        return history.floorEntry(instant).getValue();
    }

    @Override
    public void close() {
        closed = true;
        stop.run();
    }
}
