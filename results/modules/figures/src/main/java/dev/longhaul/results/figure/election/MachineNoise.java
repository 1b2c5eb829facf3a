package dev.longhaul.results.figure.election;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.Timeouts;

/**
 * Decides whether stalls of Longhaul or its host may explain that a leader was not heard. They may if they add up to
 * half the tolerated pause within one follower timeout. Not every thread is watched, so the stall of any process counts
 * as a sign of a busy host. A wait for a disk that a fault holds up does not.
 */
public final class MachineNoise {
    /** Saturated CPUs can delay a thread for about this many nanoseconds, without any recorded stall. */
    private static final long CROWDING_DELAY = 100_000_000;

    private final long followerTimeout;
    private final boolean sensitiveToCrowding;
    private final long least;
    private final long[][] oneWay;
    private final int[] held;
    private final Deque<RunEvent.Stall> stalls = new ArrayDeque<>();

    MachineNoise(Timeouts timeouts, FollowerTimer timer, long[][] oneWay) {
        this.least = least(timeouts, timer);
        this.followerTimeout = Math.max(timeouts.max(), timer.longest(timeouts));
        this.sensitiveToCrowding = timer.toleratedPause(timeouts) <= CROWDING_DELAY;
        this.oneWay = oneWay;
        this.held = new int[oneWay.length];
    }

    /** The shortest stall that may cost a leader its followers, ns. */
    public static long least(Timeouts timeouts, FollowerTimer timer) {
        return timer.toleratedPause(timeouts) / 2;
    }

    private static boolean holds(FaultNature fault) {
        return fault.hits() == FaultNature.Hits.DISK && fault.leader() == FaultNature.Leader.MAY_STAY;
    }

    /** A stall is known by when it began: one that was under way when the fault took effect has come before it. */
    void faultBegins(FaultRecord fault) {
        if (holds(fault.nature())) {
            for (int node : fault.nodes()) {
                held[node]++;
                stalls.removeIf(stall -> stall.node() == node && stall.t() + stall.length() >= fault.inEffect());
            }
        }
    }

    void faultEnds(FaultRecord fault) {
        if (holds(fault.nature())) {
            fault.nodes().forEach(node -> held[node]--);
        }
    }

    void accept(RunEvent.Stall stall) {
        boolean byFault = stall.node() != RunEvent.NO_NODE && held[stall.node()] > 0;
        if (!byFault && (stall.delaysTimers() || sensitiveToCrowding)) {
            stalls.addLast(stall);
        }
    }

    void delay(int from, int to, long delay) {
        oneWay[from][to] = delay;
    }

    /** Returns whether the stalls before an instant may explain a timeout at it. Instants must come in order. */
    boolean explains(long timeout) {
        if (stalls.isEmpty()) {
            return false;
        }
        long longestDelay = Arrays.stream(oneWay).flatMapToLong(Arrays::stream).max().orElse(0);
        long earliest = timeout - followerTimeout - longestDelay;
        stalls.removeIf(stall -> stall.t() + stall.length() < earliest);
        return stalledTime() >= least;
    }

    /** Processes often stall together, and that time counts once. */
    private long stalledTime() {
        long total = 0;
        long counted = Long.MIN_VALUE;
        for (RunEvent.Stall stall : stalls) {
            long from = Math.max(stall.t(), counted);
            counted = Math.max(from, stall.t() + stall.length());
            total += counted - from;
        }
        return total;
    }
}
