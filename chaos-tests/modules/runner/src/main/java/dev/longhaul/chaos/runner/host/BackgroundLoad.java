package dev.longhaul.chaos.runner.host;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Locale;

/**
 * How busy this machine is while no cluster of ours runs.
 *
 * @param cores how many it has
 * @param others how many of them other programs keep busy; below 0: the system does not tell
 * @param lag of links
 */
record BackgroundLoad(int cores, double others, Lag lag) {
    /** A link server on an idle machine is not so late, ns. */
    static final long LATE = 2_000_000;
    /** An idle desktop uses less of its cores. */
    private static final double SHARE = 0.2;
    /** What a cluster and its clients keep busy on the average: one core carries two. */
    static final double A_WORLD = 0.45;
    /** What it is given where links are late even without it. */
    private static final double A_WORLD_IF_LATE = 0.6;

    /** Looks at it for a while. */
    static BackgroundLoad during(long nanos, LagWatch watch) throws InterruptedException {
        OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean s
                ? s
                : null;
        long begun = System.nanoTime();
        // what the first call tells is of no known time
        double before = system == null ? -1 : system.getCpuLoad();
        long own = system == null ? 0 : system.getProcessCpuTime();
        Thread.sleep(nanos / 1_000_000);
        int cores = Runtime.getRuntime().availableProcessors();
        double load = system == null || Double.isNaN(before) ? -1 : system.getCpuLoad();
        double others = load < 0
                ? -1
                : Math.max(0, load * cores
                        - (double) (system.getProcessCpuTime() - own) / (System.nanoTime() - begun));
        return new BackgroundLoad(cores, others, watch.since(begun));
    }

    boolean busy() {
        return others > SHARE * cores || lag.often() > LATE;
    }

    /** How many worlds can have a cluster at work at once, 1 or more. */
    int carries() {
        return others < 0
                ? busy() ? 1 : Integer.MAX_VALUE
                : (int) Math.max(1, (cores - others) / (lag.often() > LATE ? A_WORLD_IF_LATE : A_WORLD));
    }

    /** For people: what other programs take, and what comes of that. */
    String told() {
        // If only the links are late, as under a busy hypervisor, a low CPU load would seem to contradict the warning.
        return (others < 0 || busy() && others <= SHARE * cores
                ? ""
                : String.format(Locale.ROOT, "other programs use %.1f of %d cores, and ", others, cores))
                + "link latency is up to " + lag.told() + " above target";
    }
}
