package dev.longhaul.chaos.calibration;

import dev.longhaul.chaos.client.Transport;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** An event queue in virtual nanoseconds. */
final class VirtualClock {
    private record Due(long time, long order) implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            return time == other.time ? Long.compare(order, other.order) : Long.compare(time, other.time);
        }
    }

    private final TreeMap<Due, Runnable> queue = new TreeMap<>();
    /** In a run's records, time 0 means "never". */
    private long now = Plant.SECOND;
    private long scheduled;

    long now() {
        return now;
    }

    Transport.Handle schedule(long delay, Runnable action) {
        Due due = new Due(now + Math.max(0, delay), scheduled++);
        queue.put(due, action);
        return () -> queue.remove(due);
    }

    boolean runUntil(long deadline, BooleanSupplier goal) {
        while (!goal.getAsBoolean()) {
            if (queue.isEmpty() || queue.firstKey().time > deadline) {
                now = Math.max(now, deadline);
                return goal.getAsBoolean();
            }
            now = queue.firstKey().time;
            queue.pollFirstEntry().getValue().run();
        }
        return true;
    }
}
