package dev.longhaul.links.packet;

import dev.longhaul.links.packet.RouterReport.Stall;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the router's own errors: the packets that it handled late, and those that it had no room for. The device
 * does not say how long a packet has waited in its queue. The router therefore wakes up regularly, and assumes that a
 * packet has waited ever since the router should have looked. Times are nanoseconds.
 */
final class RouterErrors {
    /** Beyond this, the last stall grows instead, which overstates the error. */
    static final int MAX_STALLS = 1000;
    private static final long UNWATCHED_SLEEP = 1_000_000_000;

    private final List<Stall> stalls = new ArrayList<>();
    private long threshold;
    private long queueEmpty;
    private long latePackets;
    private long droppedPackets;

    /** Forgets all errors. From now on, a packet is late if it exceeds the threshold; with 0, no packet is. */
    void watch(long newThreshold, long now) {
        if (newThreshold < 0) {
            throw new IllegalArgumentException("the threshold must not be negative");
        }
        threshold = newThreshold;
        queueEmpty = now;
        take(now);
    }

    long longestSleep() {
        return threshold == 0 ? UNWATCHED_SLEEP : threshold / 2;
    }

    void queueWasEmpty(long now) {
        queueEmpty = now;
    }

    /** Notes that a packet was taken from the device's queue. */
    void received(long now) {
        handled(queueEmpty + longestSleep(), now);
    }

    void handled(long due, long now) {
        if (threshold == 0 || now - due <= threshold) {
            return;
        }
        latePackets++;
        long start = due;
        while (!stalls.isEmpty() && (stalls.size() == MAX_STALLS || last().start() + last().length() - start >= 0)) {
            long earlier = stalls.remove(stalls.size() - 1).start();
            start = earlier - start < 0 ? earlier : start;
        }
        stalls.add(new Stall(start, now - start));
    }

    private Stall last() {
        return stalls.get(stalls.size() - 1);
    }

    void dropped(long packets) {
        droppedPackets += packets;
    }

    /** Returns the errors since the last call. */
    RouterReport take(long now) {
        RouterReport report = new RouterReport(now, latePackets, droppedPackets, List.copyOf(stalls));
        stalls.clear();
        latePackets = 0;
        droppedPackets = 0;
        return report;
    }
}
