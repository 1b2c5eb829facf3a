package dev.longhaul.chaos.runner;

import java.util.Comparator;
import java.util.PriorityQueue;

/** The host's workers. Clusters get them by the priority of their next trial. Thread-safe. */
class WorkerPool {

    /** Of equal priorities, the largest claim goes first, because smaller ones would keep it waiting for ever. */
    private static final Comparator<Claim> URGENCY = Comparator.comparingInt(Claim::priority)
            .thenComparingInt(claim -> -claim.workers());

    private record Claim(int priority, int workers, long ticket) {}

    private final int size;
    private final PriorityQueue<Claim> waiting = new PriorityQueue<>(URGENCY.thenComparingLong(Claim::ticket));
    private int free;
    private long tickets;

    WorkerPool(int size) {
        this.size = size;
        free = size;
    }

    int size() {
        return size;
    }

    synchronized int free() {
        return free;
    }

    /** Returns whether a cluster must give up its workers before a trial. One that works alone keeps them in a tie. */
    synchronized boolean isOutranked(int priority, int workers) {
        if (waiting.isEmpty()) {
            return false;
        }
        int order = URGENCY.compare(waiting.peek(), new Claim(priority, workers, 0));
        return workers == size && size > 1 ? order < 0 : order <= 0;
    }

    synchronized void acquire(int priority, int workers) throws InterruptedException {
        Claim claim = new Claim(priority, workers, tickets++);
        waiting.add(claim);
        try {
            while (!claim.equals(waiting.peek()) || free < workers) {
                wait();
            }
            free -= workers;
        } finally {
            waiting.remove(claim);
            notifyAll();
        }
    }

    synchronized void release(int workers) {
        free += workers;
        notifyAll();
    }
}
