package dev.longhaul.chaos.product.log;

import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** What the logs of a cluster have told: the ids that nodes have there, their terms, and the latest in which each became leader. */
public final class Leaderships {
    public final AtomicBoolean preVotes = new AtomicBoolean();

    private final Map<String, Integer> ids = new ConcurrentHashMap<>();
    private final Map<Integer, Long> terms = new ConcurrentHashMap<>();
    private final Map<Integer, Long> own = new ConcurrentHashMap<>();
    private volatile boolean counted;
    private long changes;

    /** Nodes by the ids that logs have for them. */
    public Map<String, Integer> ids() {
        return ids;
    }

    /** The node is in this term. */
    void reached(int node, long term) {
        own.merge(node, term, Math::max);
    }

    /** The latest term that a node was in, also in an earlier life: a log may not say it at its begin. */
    long reached(int node) {
        return own.getOrDefault(node, 0L);
    }

    /** A term that no node has been in; the node is in it. */
    synchronized long begin(int node) {
        long next = 1 + own.values().stream().mapToLong(Long::longValue).max().orElse(0);
        reached(node, next);
        counted = true;
        return next;
    }

    /**
     * Whether Longhaul numbers the terms. The latest term then need not be the leader's: a node that returns with an old
     * database can lead briefly, and step down again.
     */
    public boolean areCounted() {
        return counted;
    }

    /** The node has become leader. */
    void won(int node, long term) {
        terms.merge(node, term, Math::max);
    }

    /** Returns the nodes that have been leader. */
    Set<Integer> winners() {
        return terms.keySet();
    }

    /** The latest term that a node has led, as far as its log has been read. */
    public OptionalLong term(int node) {
        return terms.containsKey(node) ? OptionalLong.of(terms.get(node)) : OptionalLong.empty();
    }

    /** Wakes the threads in {@link #awaitChangeAfter}. */
    synchronized void changed() {
        changes++;
        notifyAll();
    }

    synchronized long changes() {
        return changes;
    }

    /** Waits until {@link #changes} exceeds a count. */
    synchronized void awaitChangeAfter(long seen) throws InterruptedException {
        while (changes == seen) {
            wait();
        }
    }

    /** The cluster was founded again, so its ids and terms start anew. */
    public void forget() {
        ids.clear();
        terms.clear();
        own.clear();
    }
}
