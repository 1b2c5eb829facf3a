package dev.longhaul.node;

import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Recovered;
import dev.longhaul.raft.ServerId;
import dev.longhaul.raft.Snapshot;
import dev.longhaul.raft.SnapshotChunk;
import dev.longhaul.raft.Write;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Term, vote, log and snapshots on disk. {@link #write} hands over, {@link #sync} makes all of it durable: one sync for many writes (group
 * commit). Used by one thread.
 *
 * <p>At start a write that a crash cut short at the very end of the log is removed: it was never promised to anybody. Any other damage
 * is refused, naming file and offset; a node that forgot a vote or an entry could undo what the cluster has acknowledged. An error
 * while writing is final: what a failed sync left on the disk is not known, so the process has to end.
 *
 * <p>Nor does the next process know it by reading: the kernel keeps what it failed to write, counts it as written, and the next sync
 * succeeds without writing it. So whatever may not have been synced by the process that wrote it is written anew before anybody is told of
 * it: term and vote, and the last segment. Snapshots, and the segments before the last, were synced before anything was built on them.
 */
final class FileStorage implements AutoCloseable {
    /** A segment that has reached this size is followed by a new one, bytes. */
    static final long SEGMENT_BYTES = 16 << 20;
    private static final int BUFFER_BYTES = 256 << 10;
    private static final int BUFFER_RECORDS = 1024;
    private static final String UPGRADED = "upgraded";
    /**
     * Is there while all segments but the last are known to be on the disk. A version that relied on what it had only read may have synced
     * such a one in vain, and gone on to the next; it removes {@code log-*.tmp} at its start, and so this file.
     */
    static final String SYNCED = "log-synced.tmp";

    private final DataDirectory directory;
    private final ServerId node;
    private final long segmentBytes;
    private final List<LogSegment> segments = new ArrayList<>();
    private final SnapshotFiles snapshots;
    private final int[] lengths = new int[BUFFER_RECORDS];
    private HardStateFile hardStateFile;
    private ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private int buffered;
    private boolean dirty;
    private boolean upgraded;

    private FileStorage(DataDirectory directory, ServerId node, long segmentBytes) {
        this.directory = directory;
        this.node = node;
        this.segmentBytes = segmentBytes;
        this.snapshots = new SnapshotFiles(directory);
    }

    /** Storage together with what it found. */
    record Opened(FileStorage storage, Recovered recovered) {
        /** Of a first member: an empty directory may be that of a new cluster, or have been lost. */
        Opened doubted() {
            return recovered.isEmpty() ? new Opened(storage, Recovered.unsure()) : this;
        }
    }

    /**
     * @throws BadConfig when the directory is not this node's to use
     * @throws CannotStart when what is stored is damaged
     */
    static Opened open(Path path, ServerId node, long segmentBytes) throws IOException {
        return open(path, node, segmentBytes, Disk.REAL);
    }

    /** @param disk by which all is written */
    static Opened open(Path path, ServerId node, long segmentBytes, Disk disk) throws IOException {
        DataDirectory directory = DataDirectory.open(path, node, disk);
        FileStorage storage = new FileStorage(directory, node, segmentBytes);
        try {
            return new Opened(storage, storage.recover());
        } catch (IOException | RuntimeException e) {
            storage.close();
            throw e;
        }
    }

    /** What is refused at start: damage other than a torn tail. */
    static CannotStart corrupt(Path file, long offset, String what) {
        return new CannotStart(CannotStart.STORAGE, file + " at byte " + offset + ": " + what
                + ". Restore the data directory from an intact copy. Starting with corrupt data could lose"
                + " acknowledged writes.");
    }

    private Recovered recover() throws IOException {
        // names that a killed process had changed; a file system that fails to write them takes no further writes at all
        directory.syncEntries();
        List<Path> files = new ArrayList<>();
        boolean synced = false;
        try (DirectoryStream<Path> found = Files.newDirectoryStream(directory.path(), "log-*")) {
            for (Path file : found) {
                if (file.endsWith(SYNCED)) {
                    synced = true;
                } else if (file.getFileName().toString().endsWith(".tmp")) {
                    Files.delete(file);
                } else {
                    files.add(file);
                }
            }
        }
        files.sort(null);
        boolean logIsAnother = snapshots.recover();
        Snapshot snapshot = snapshots.latest();
        upgraded = !snapshot.equals(Snapshot.NONE) || Files.exists(directory.path().resolve(UPGRADED));
        // Before the first segment, so that a directory with a log and no vote is known to be damaged.
        hardStateFile = HardStateFile.open(directory, files.isEmpty() && snapshot.equals(Snapshot.NONE));
        if (logIsAnother) {
            for (Path file : files) {
                Files.delete(file);
            }
            files.clear();
        }
        long next = snapshot.lastIncludedIndex() + 1;
        FoundLog log = new FoundLog(files.isEmpty() ? next : Math.min(next, LogSegment.firstIndex(files.get(0))));
        for (int i = 0; i < files.size(); i++) {
            boolean isLast = i == files.size() - 1;
            segments.add(LogSegment.recover(directory, files.get(i), node, isLast, isLast || !synced, log));
        }
        if (segments.isEmpty()) {
            if (!logIsAnother) {
                refuseALogGone();
            }
            segments.add(LogSegment.create(directory, node, next));
        }
        if (logIsAnother) {
            snapshots.logIsGone();
        }
        if (!log.follows(snapshot)) {
            throw corrupt(files.get(0), 0,
                    "the log does not continue from the snapshot, which ends at entry " + (next - 1));
        }
        if (!synced) {
            Files.createFile(directory.path().resolve(SYNCED));
        }
        return new Recovered(hardStateFile.state(), snapshot, List.copyOf(log.after(snapshot)),
                VotesFromFile.read(directory));
    }

    /** The first segment is made before any term is written: a directory with a term had one. */
    private void refuseALogGone() throws CannotStart {
        long term = hardStateFile.state().currentTerm();
        if (term > 0) {
            throw corrupt(directory.path().resolve("log-*"), 0, "all log segments are missing, although this"
                    + " node has already reached term " + term);
        }
    }

    private LogSegment last() {
        return segments.get(segments.size() - 1);
    }

    /** Not durable before {@link #sync}. */
    void write(Write write) throws IOException {
        if (write.votesFrom().isPresent()) {
            VotesFromFile.write(directory, write.votesFrom().getAsLong());
        }
        if (write.hardState().isPresent()) {
            hardStateFile.write(write.hardState().get());
        }
        if (write.truncateFrom().isPresent() || !write.append().isEmpty()) {
            // A term is on disk before any entry of it, or a crash in between would look like a vote forgotten.
            hardStateFile.sync();
        }
        if (write.truncateFrom().isPresent()) {
            truncateFrom(write.truncateFrom().getAsLong());
        }
        List<Entry> entries = write.append();
        for (int i = 0; i < entries.size(); i++) {
            append(entries.get(i));
        }
        flush();
        if (write.snapshot().isPresent()) {
            receive(write.snapshot().get());
        }
    }

    /** A part of the leader's snapshot. With the last one the log goes, up to there, or all of it if it is another. */
    private void receive(SnapshotChunk part) throws IOException {
        Snapshot snapshot = part.snapshot();
        boolean another = part.isLast() && !has(snapshot.lastIncludedIndex(), snapshot.lastIncludedTerm());
        if (part.isLast()) {
            last().sync();
        }
        snapshots.receive(part, another);
        if (another) {
            while (!segments.isEmpty()) {
                segments.remove(segments.size() - 1).delete();
            }
            segments.add(LogSegment.create(directory, node, snapshot.lastIncludedIndex() + 1));
            snapshots.logIsGone();
        } else if (part.isLast()) {
            compact();
        }
    }

    private boolean has(long index, long term) throws IOException {
        for (LogSegment segment : segments) {
            if (segment.firstIndex() <= index && index < segment.nextIndex()) {
                return segment.term(index) == term;
            }
        }
        return false;
    }

    /** Removes the segments that the snapshot stands for, the first ones first, so that there is never a gap. */
    private void compact() throws IOException {
        while (segments.size() > 1 && segments.get(0).nextIndex() <= snapshots.latest().lastIncludedIndex() + 1) {
            segments.remove(0).delete();
        }
    }

    /** All snapshots of this node. */
    SnapshotFiles snapshots() {
        return snapshots;
    }

    /** Bytes of the entries that no snapshot stands for. */
    long bytesAfterSnapshot() {
        long bytes = 0;
        for (LogSegment segment : segments) {
            bytes += segment.bytesAfter(snapshots.latest().lastIncludedIndex());
        }
        return bytes;
    }

    /** Takes a snapshot into use that {@link SnapshotFiles#write} wrote; what the core is to be told, or null when a later one has come since. */
    Input use(Snapshot snapshot) throws IOException {
        if (!snapshots.use(snapshot)) {
            return null;
        }
        compact();
        return new Input.SnapshotTaken(snapshot, segments.get(0).firstIndex());
    }

    /** A segment that has reached this size is followed by a new one, bytes. */
    long segmentBytes() {
        return segmentBytes;
    }

    /** Whether all members were known once to understand what this program says; it is not asked again, for some may be down. */
    boolean isUpgraded() {
        return upgraded;
    }

    void upgraded() throws IOException {
        directory.replace(directory.path().resolve(UPGRADED), ByteBuffer.allocate(0));
        upgraded = true;
    }

    /** Later segments go first, the last one before the others: after a crash in between, what is left is still without a gap. */
    private void truncateFrom(long index) throws IOException {
        while (last().firstIndex() > index) {
            segments.remove(segments.size() - 1).delete();
        }
        if (index < last().nextIndex()) {
            last().truncateFrom(index);
        }
    }

    private void append(Entry entry) throws IOException {
        int length = LogRecord.length(entry);
        if (buffered == BUFFER_RECORDS || buffer.remaining() < length) {
            flush();
        }
        if (last().size() + buffer.position() >= segmentBytes) {
            flush();
            roll();
        }
        if (buffer.capacity() < length) {
            buffer = ByteBuffer.allocateDirect(Integer.highestOneBit(length) * 2);
        }
        if (entry.index() != last().nextIndex() + buffered) {
            throw new IllegalStateException("entry " + entry.index() + " after " + (last().nextIndex() + buffered - 1));
        }
        LogRecord.write(entry, buffer);
        lengths[buffered++] = length;
        dirty = true;
    }

    private void flush() throws IOException {
        if (buffered > 0) {
            last().append(buffer.flip(), lengths, buffered);
            buffer.clear();
            buffered = 0;
        }
    }

    /** A segment that is not the last is whole on disk: only the last may end in a torn write. */
    private void roll() throws IOException {
        last().sync();
        segments.add(LogSegment.create(directory, node, last().nextIndex()));
    }

    /** Ends the last segment, so that a snapshot can replace the whole log. Returns the index of its last entry. */
    long seal() throws IOException {
        if (last().nextIndex() > last().firstIndex()) {
            roll();
        }
        return last().firstIndex() - 1;
    }

    /** All that was written is durable on return. */
    void sync() throws IOException {
        hardStateFile.sync();
        if (dirty) {
            last().sync();
            dirty = false;
        }
    }

    @Override
    public void close() throws IOException {
        for (LogSegment segment : segments) {
            segment.close();
        }
        if (hardStateFile != null) {
            hardStateFile.close();
        }
        snapshots.close();
        directory.close();
    }
}
