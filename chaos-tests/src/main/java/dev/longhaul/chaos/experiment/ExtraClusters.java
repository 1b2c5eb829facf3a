package dev.longhaul.chaos.experiment;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.Optional;
import dev.longhaul.chaos.workload.CpuTicks;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * How many clusters a run may open beyond its safe minimum. A product's cluster mostly waits for timeouts, so its need
 * for CPU time is measured and not guessed. Only the scheduler's thread calls {@link #update}.
 */
final class ExtraClusters {
    private static final long WINDOW = 10_000_000_000L;
    /** Another cluster may open if the CPUs are then expected to be busy for less than this share of the time. */
    private static final double TARGET = 0.8;
    /** Replaces the target after an overload, and for clusters that may have to wait. One calm window proves little. */
    private static final double CAUTIOUS_TARGET = 0.6;
    private static final long CAUTION = 180_000_000_000L;
    private static final double SATURATED = 0.85;
    /** A cluster that is opening or resting hides its load from the window, so each trial needs room of its own. */
    private static final long RECENT = 3_000_000_000L;
    private static final double MAX_BUSY_FOR_TRIAL = 0.75;
    /** How far the median lag may rise above {@link #idleLag}. Write latency is measured without other clusters. */
    private static final long MAX_ADDED_LAG = 3_000_000;
    /** Half of what counts as a stall with the shortest election timeout that may share the host. */
    private static final long MAX_P90_LAG = 25_000_000;
    /** In percent. A virtual machine with this much steal time delays links although it looks idle. */
    private static final int NOTABLE_STEAL = 5;

    private final int ceiling;
    private int maxTrials = Integer.MAX_VALUE;
    private final Supplier<CpuTicks> cpu;
    private final LongFunction<Lag> lagSince;
    private final LongSupplier clock;
    private final Consumer<String> console;
    private volatile int extra;
    private volatile int peak;
    private CpuTicks ticks;
    private long sampled;
    private long cautiousUntil;
    private final NavigableMap<Long, CpuTicks> recent = new TreeMap<>();
    private volatile double recentLoad;
    private volatile double loadPerCluster;
    /** The lowest median lag since there was no extra cluster. Fewer clusters cannot change that part. */
    private long idleLag;

    /**
     * Starts with no extra cluster.
     *
     * @param ceiling the limit on all open clusters together
     * @param lagSince how much the host has delayed links since an instant of {@code clock}
     * @param console receives one line for each change
     */
    ExtraClusters(int ceiling, Supplier<CpuTicks> cpu, LongFunction<Lag> lagSince, LongSupplier clock,
            Consumer<String> console) {
        this.ceiling = ceiling;
        this.cpu = cpu;
        this.lagSince = lagSince;
        this.clock = clock;
        this.console = console;
        this.ticks = cpu.get();
        this.sampled = clock.getAsLong();
        this.cautiousUntil = sampled;
    }

    /** Returns an instance that never allows an extra cluster. */
    static ExtraClusters none() {
        return new ExtraClusters(0, () -> CpuTicks.ZERO, since -> Lag.NONE, () -> 0, line -> {});
    }

    /** Limits the trials that run at once. An average hides their peaks, and one overload discards all of them. */
    ExtraClusters withMaxTrials(int trials) {
        maxTrials = trials;
        return this;
    }

    int maxTrials() {
        return maxTrials;
    }

    int get() {
        return extra;
    }

    /**
     * Returns whether the CPUs had room for a further trial in the last seconds.
     *
     * @param idle whether the trial's cluster was idle then, so that its load is still to come
     */
    boolean hasRoom(boolean idle) {
        return recentLoad <= MAX_BUSY_FOR_TRIAL && (!idle || recentLoad + loadPerCluster <= TARGET);
    }

    /** Returns the highest number so far. */
    int peak() {
        return peak;
    }

    int ceiling() {
        return ceiling;
    }

    /**
     * Judges the load once a window has passed.
     *
     * @param open how many clusters are open and not paused
     * @param base how many may be open without any extra one
     */
    void update(int open, int base) {
        long now = clock.getAsLong();
        CpuTicks current = cpu.get();
        recent.put(now, current);
        Optional.ofNullable(recent.floorEntry(now - RECENT)).ifPresent(then -> {
            recent.headMap(then.getKey()).clear();
            recentLoad = current.since(then.getValue()).busy();
            // Paused clusters and the harness itself use about as much as one more cluster.
            loadPerCluster = recentLoad / (open + 1);
        });
        if (now - sampled < WINDOW) {
            return;
        }
        CpuTicks spent = current.since(ticks);
        double busy = spent.busy();
        Lag lag = lagSince.apply(sampled);
        ticks = current;
        sampled = now;
        int limit = base + extra;
        double target = now < cautiousUntil || limit >= maxTrials ? CAUTIOUS_TARGET : TARGET;
        idleLag = extra == 0 ? lag.usual() : Math.min(idleLag, lag.usual());
        if (busy > SATURATED || lag.usual() - idleLag > MAX_ADDED_LAG || lag.often() > MAX_P90_LAG) {
            cautiousUntil = open > base ? now + CAUTION : cautiousUntil;
            // While too many clusters are still running, the previous reduction has not taken effect yet.
            if (extra > 0 && open <= limit) {
                change(Math.max(base, Math.min(open, limit - 1)), base, spent, lag);
            }
        } else if (open >= limit && limit < ceiling && busy + busy / (base + peak) < target) {
            change(limit + 1, base, spent, lag);
        }
    }

    private void change(int limit, int base, CpuTicks spent, Lag lag) {
        peak = Math.max(peak, limit - base);
        extra = limit - base;
        console.accept(String.format(Locale.ROOT, "The CPUs are %.0f%% busy, and link latency is above target by %s"
                + " (median) and %s (p90). Now testing %s at a time.", 100 * spent.busy(), Console.time(lag.usual()),
                lag.told(), TrialWords.count(limit, "cluster")) + stolen(spent));
    }

    private static String stolen(CpuTicks spent) {
        long percent = 100 * spent.stolen() / Math.max(1, spent.total());
        return percent < NOTABLE_STEAL ? "" : " The hypervisor withheld " + percent + "% of the CPU time (steal time).";
    }
}
