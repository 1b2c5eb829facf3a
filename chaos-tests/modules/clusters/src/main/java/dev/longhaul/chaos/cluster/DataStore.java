package dev.longhaul.chaos.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The requests and operator procedures with which Longhaul fills a {@link Deployment} and moves its data. Requests go
 * directly to a node, over no emulated link, and several threads send them at once. An {@link IOException} means that
 * the node did not respond as it should; its message must contain no secret.
 */
public interface DataStore {

    /** The machines of nodes that are down and have no data. */
    interface Machines {

        /** Starts the nodes together with {@link Deployment#launch}, and waits until all of them answer. */
        void start(List<Integer> nodes) throws IOException;

        /** Runs a command in a node's image before the node starts, with a copy of the backup at the given path. */
        void prepare(int node, List<String> command, Path backup, String path, Duration timeout) throws IOException;
    }

    /** Returns the largest number of values of this size that one {@link #put} can take. */
    default int batchSize(int valueBytes) {
        return 1;
    }

    /** Writes keys at the leader. Keys and values consist of letters, digits, '-' and '_'. */
    void put(int leader, Map<String, String> entries, Duration timeout) throws IOException, InterruptedException;

    /** Creates one of the fill's other objects, such as a mount. */
    default void create(int leader, String extra, long index, Duration timeout)
            throws IOException, InterruptedException {
        throw new IOException("the system has no " + extra);
    }

    /** Returns whether {@link #get} reads any node's own copy. If not, it is only called for the leader. */
    boolean readsOwnCopy();

    /** Reads a key at a node. The result is empty if the node says that the key does not exist. */
    Optional<String> get(int node, String key, Duration timeout) throws IOException, InterruptedException;

    /** Returns the index of the last log entry that a node has applied. A node must not count a partial snapshot. */
    long applied(int node, Duration timeout) throws IOException, InterruptedException;

    /** Returns how many small writes a node must miss, so that the log no longer reaches back to it. */
    int writesBeyondLog();

    /** After those writes, returns when the running nodes have truncated their logs. */
    default void truncateLog(List<Integer> running) throws IOException, InterruptedException {
    }

    /** Returns how many snapshots a node has installed from a leader since its latest start; empty if unknown. */
    OptionalInt snapshotsInstalled(int node) throws InterruptedException;

    /** Notes what {@link #replace} has to know about a node, while the node still runs. */
    default void beforeLoss(int node) throws IOException, InterruptedException {
    }

    /** Puts an empty node in the place of one that is down and wiped. Returns when the new node runs. */
    void replace(int node, int leader, Machines machines, Duration timeout) throws IOException, InterruptedException;

    /** Returns when a replacement that has caught up is a voter. */
    void promote(int node, int leader, Duration timeout) throws IOException, InterruptedException;

    /** Streams a backup of the cluster into a file on this host. */
    void backup(int leader, Path file, Duration timeout) throws IOException, InterruptedException;

    /**
     * Starts all nodes, which are down and wiped, and restores a backup. Returns when the cluster has accepted the
     * backup; followers may still be catching up. Clients cannot connect meanwhile.
     */
    void restore(Path file, Machines machines, Duration timeout) throws IOException, InterruptedException;
}
