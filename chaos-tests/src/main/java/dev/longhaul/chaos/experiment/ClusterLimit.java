package dev.longhaul.chaos.experiment;

import dev.longhaul.results.record.Timeouts;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/** How many clusters may be open at once. The limit falls when the host delays the links, and recovers slowly. */
final class ClusterLimit {
    /** The limit rises only after this many nanoseconds without a change. */
    private static final long HOLD = 30_000_000_000L;
    /** A host that delays links by more nanoseconds than this has no room for another cluster. */
    private static final long MAX_IDLE_LAG = 3_000_000;

    private final int ceiling;
    private final LongFunction<Lag> lagSince;
    private final LongSupplier clock;
    private final Consumer<String> console;
    private ExtraClusters extra = ExtraClusters.none();
    private volatile int limit;
    private long changed;

    /**
     * Creates an adaptive limit.
     *
     * @param lagSince how much the host has delayed links since an instant of {@code clock}
     * @param console receives one line for each change
     */
    ClusterLimit(int initial, int ceiling, LongFunction<Lag> lagSince, LongSupplier clock, Consumer<String> console) {
        this.limit = initial;
        this.ceiling = ceiling;
        this.lagSince = lagSince;
        this.clock = clock;
        this.console = console;
        this.changed = clock.getAsLong();
    }

    /** Returns a limit that ignores the load of the host. */
    static ClusterLimit fixed(int clusters) {
        return new ClusterLimit(clusters, clusters, since -> Lag.NONE, () -> 0, line -> {});
    }

    /** Adds the clusters for which the host has room. Call this method before the limit is used. */
    ClusterLimit plus(ExtraClusters clusters) {
        extra = clusters;
        return this;
    }

    /** Returns a limit that has no extra clusters, for built-in nodes: their JVMs need whole cores to start. */
    ClusterLimit withoutExtra() {
        return new ClusterLimit(limit, ceiling, lagSince, clock, console);
    }

    int get() {
        return limit + extra.get();
    }

    /** Returns how many clusters may stay open. Extra ones pause instead of closing, as reopening is costly. */
    int withPaused() {
        return limit + extra.peak();
    }

    /**
     * Returns whether a cluster may open or begin a trial beside so many that are opening or running one.
     *
     * @param idle whether that cluster is new or paused
     */
    boolean admits(long others, boolean idle) {
        return others == 0 || others < extra.maxTrials() && extra.hasRoom(idle);
    }

    /** Returns whether the limit follows the CPU load, so that many clusters may share few cores. */
    boolean sharesCpus() {
        return extra.ceiling() > 0;
    }

    /** Returns the highest value that the limit can reach. */
    int ceiling() {
        return Math.max(ceiling, extra.ceiling());
    }

    /** Lets the limit follow the CPU load. The scheduler calls this method about once a second. */
    void update(int open) {
        extra.update(open, limit);
    }

    /**
     * Adapts the limit to the link delays during a trial that has just ended.
     *
     * @param nanos the duration of the trial
     * @param open how many clusters are open
     * @return whether the host was overloaded although only one cluster is open, so that no lower limit can help
     */
    synchronized boolean adapt(Timeouts timeouts, long nanos, int open) {
        Lag lag = lagSince.apply(clock.getAsLong() - nanos);
        if (lag.blurs(timeouts)) {
            // While too many clusters are still open, the previous reduction has not taken effect yet.
            if (open > 1 && open <= limit) {
                change(open - 1, lag);
            }
            return open == 1;
        }
        if (lag.often() < MAX_IDLE_LAG && limit < ceiling && clock.getAsLong() - changed > HOLD) {
            change(limit + 1, lag);
        }
        return false;
    }

    /** Returns whether recent link delays can explain a failed link calibration. */
    boolean hostIsBusy() {
        return lagSince.apply(clock.getAsLong() - HOLD).often() > MAX_IDLE_LAG;
    }

    private void change(int clusters, Lag lag) {
        limit = clusters;
        changed = clock.getAsLong();
        console.accept("Link latency is up to " + lag.told() + " above target. Now testing "
                + TrialWords.count(clusters, "cluster") + " at a time.");
    }
}
