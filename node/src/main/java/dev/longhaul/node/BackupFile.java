package dev.longhaul.node;

import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Snapshot;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A backup that is ready to be sent. A backup has the format of a snapshot, without members or sessions, which belong
 * to the old cluster.
 *
 * @param content a file that is already deleted, so closing it frees its space
 * @param index of the last log entry that the backup includes
 */
record BackupFile(FileChannel content, long size, long index, int keys) {
    /** Replaces the members in the header, and tells a backup from the snapshots of Raft and Paxos nodes. */
    static final Bytes MARK = Bytes.ofUtf8("longhaul-backup-1");

    /** @param room bytes that must be free, because a full disk would stop the node at its next log write */
    static BackupFile write(SnapshotFiles files, KeyValueMachine.Frozen state, long room) throws IOException {
        Path file = files.unfinished(state.lastApplied());
        if (file.getParent().toFile().getUsableSpace() < room) {
            throw new IOException("less than " + room + " bytes are free");
        }
        KeyValueMachine.Frozen keys = new KeyValueMachine.Frozen(state.lastApplied(), state.lastTerm(), MARK,
                state.slots(), List.of());
        try {
            Snapshot written = files.write(keys.lastApplied(), keys.lastTerm(), MARK, keys::write);
            return new BackupFile(FileChannel.open(file), written.size(), keys.lastApplied(), keys.slots().size());
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
