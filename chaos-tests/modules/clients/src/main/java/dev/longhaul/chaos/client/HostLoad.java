package dev.longhaul.chaos.client;

import java.util.concurrent.locks.LockSupport;

/**
 * Lets work that nobody times give way to running trials. A few seconds of saturation would discard the trials of all
 * clusters. Without {@code /proc}, the host always has room.
 */
public final class HostLoad {
    /** The CPU time is counted in ticks of 10 ms. */
    private static final long SAMPLE = 200_000_000;
    private static final double SATURATED = 0.85;
    private static final double SHARED = 0.4;
    private static final int MAX_SAMPLES = 8;

    private static CpuTicks ticks = CpuTicks.ZERO;
    private static long sampled = System.nanoTime() - SAMPLE;
    private static double busy;

    private HostLoad() {
    }

    /** Returns whether the CPUs were saturated since the previous sample. It never waits. */
    public static synchronized boolean isSaturated() {
        if (System.nanoTime() - sampled >= SAMPLE) {
            CpuTicks now = CpuTicks.read();
            busy = busy(now.since(ticks));
            ticks = now;
            sampled = System.nanoTime();
        }
        return busy > SATURATED;
    }

    /** Takes a sample, and returns whether a burst of work would compete with other work. */
    public static boolean isShared() {
        return sample() > SHARED;
    }

    /** Waits briefly until the CPUs are not saturated. */
    public static void awaitRoom() {
        int samples = 1;
        while (sample() > SATURATED && samples < MAX_SAMPLES) {
            samples++;
        }
    }

    private static double sample() {
        CpuTicks before = CpuTicks.read();
        LockSupport.parkNanos(SAMPLE);
        return busy(CpuTicks.read().since(before));
    }

    private static double busy(CpuTicks spent) {
        return spent.total() > 0 ? spent.busy() : 0;
    }
}
