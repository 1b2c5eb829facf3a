package dev.longhaul.node;

import java.io.IOException;
import java.util.concurrent.locks.LockSupport;

import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Snapshot;

/** Writes snapshots, one at a time, while the event loop goes on. */
final class SnapshotThread {
    private static final long PAUSE = 10_000_000;
    /** The log may grow to this fraction of the snapshot. Otherwise loading N bytes would write N squared. */
    private static final int LOG_SHARE = 4;

    private final FileStorage storage;
    private final Inbox inbox;
    private volatile boolean taking;

    SnapshotThread(FileStorage storage, Inbox inbox) {
        this.storage = storage;
        this.inbox = inbox;
    }

    /** Whether none is being written, and the log after the last one is as long as a segment and a quarter of it. */
    boolean isDue() {
        return !taking && storage.bytesAfterSnapshot() >= Math.max(storage.segmentBytes(),
                storage.snapshots().latest().size() / LOG_SHARE);
    }

    boolean isBusy() {
        return taking;
    }

    /** Ends with a {@link Work.SnapshotWritten}. See {@link SnapshotFiles#write}. */
    void begin(long lastIncludedIndex, long lastIncludedTerm, Bytes configuration, SnapshotFiles.Content content) {
        begin(() -> storage.snapshots().write(lastIncludedIndex, lastIncludedTerm, configuration, content));
    }

    /** Writes a snapshot, and returns it if it is to replace the latest; otherwise returns {@link Snapshot#NONE}. */
    @FunctionalInterface
    interface Job {
        Snapshot write() throws IOException;
    }

    /** Ends with a {@link Work.SnapshotWritten}. */
    void begin(Job job) {
        taking = true;
        Thread thread = new Thread(() -> write(job), "snapshot");
        thread.setDaemon(true);
        thread.start();
    }

    private void write(Job job) {
        Work.SnapshotWritten end;
        try {
            end = new Work.SnapshotWritten(job.write(), null);
        } catch (IOException | OutOfMemoryError e) {
            end = new Work.SnapshotWritten(Snapshot.NONE, e);
        }
        while (taking && !inbox.offer(end)) {
            LockSupport.parkNanos(PAUSE);
        }
    }

    /** What was begun has ended, or this node stops. */
    void ended() {
        taking = false;
    }
}
