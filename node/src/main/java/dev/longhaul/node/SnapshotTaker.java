package dev.longhaul.node;

import java.io.IOException;

import dev.longhaul.raft.RaftServer;
import dev.longhaul.raft.Snapshot;

/**
 * Has a snapshot of the state machine written whenever one {@linkplain SnapshotThread#isDue is due}, or a client wants
 * a backup. A thread of its own writes it, while the event loop goes on.
 */
final class SnapshotTaker {
    private final FileStorage storage;
    private final SnapshotThread thread;
    private final Upgrade upgrade;
    /** Null unless a backup waits for the thread. */
    private Work.Backup wanted;
    /** The index up to which a client wants the log compacted. */
    private long compactTo;

    SnapshotTaker(FileStorage storage, Inbox inbox, Upgrade upgrade) {
        this.storage = storage;
        this.thread = new SnapshotThread(storage, inbox);
        this.upgrade = upgrade;
    }

    /** By the event loop, now and then. A follower that gets the present snapshot, and gets on, is not made to begin anew. */
    void takeIfDue(KeyValueMachine machine, RaftServer core) throws IOException {
        if (wanted != null && !thread.isBusy()) {
            backUp(wanted, machine.freeze());
            wanted = null;
        }
        Snapshot last = storage.snapshots().latest();
        boolean requested = last.lastIncludedIndex() < compactTo && compactTo <= machine.lastApplied();
        boolean due = requested ? !thread.isBusy() : thread.isDue();
        if (!due || machine.lastApplied() == last.lastIncludedIndex() || !upgrade.isDone(machine)
                || core.isSendingSnapshot()) {
            return;
        }
        KeyValueMachine.Frozen frozen = machine.freeze();
        thread.begin(frozen.lastApplied(), frozen.lastTerm(), frozen.configuration(), frozen::write);
    }

    /** Returns the index that the next snapshot will reach. A request that is still pending serves later ones too. */
    long compactSoon() throws IOException {
        if (compactTo <= storage.snapshots().latest().lastIncludedIndex()) {
            compactTo = storage.seal();
        }
        return compactTo;
    }

    /** {@link BackupApi} requests one backup at a time. */
    void request(Work.Backup backup) {
        wanted = backup;
    }

    /** A backup replaces no snapshot, so it restarts no transfer to a follower. Its failure does not stop the node. */
    private void backUp(Work.Backup backup, KeyValueMachine.Frozen frozen) {
        long room = storage.snapshots().latest().size() + storage.bytesAfterSnapshot() + storage.segmentBytes();
        thread.begin(() -> {
            try {
                backup.written().accept(BackupFile.write(storage.snapshots(), frozen, room));
            } catch (IOException e) {
                backup.failed().accept(e.getMessage());
            }
            return Snapshot.NONE;
        });
    }

    /** What was begun has ended, or this node stops. */
    void ended() {
        thread.ended();
    }
}
