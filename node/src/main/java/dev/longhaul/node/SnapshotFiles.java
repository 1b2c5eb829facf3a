package dev.longhaul.node;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinPool;

import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Snapshot;
import dev.longhaul.raft.SnapshotChunk;

/**
 * The snapshots in a data directory: the latest, and sometimes one that is being written or received. A file is under its own name only when it is
 * whole and durable; so a crash leaves the one before it.
 *
 * <p>One received whose log is not that of this node bears the ending {@value #ALONE} until that log is gone: after a crash in between the
 * rest of it would look sound.
 */
final class SnapshotFiles implements AutoCloseable {
    static final String ALONE = ".alone";
    private static final String PREFIX = "snapshot-";
    private static final String UNFINISHED = ".tmp";
    /** "LHSC": with the configuration. */
    private static final int MAGIC = 0x4C485343;
    /** "LHSN": without, of a cluster whose members had never changed. */
    private static final int FIRST_MAGIC = 0x4C48534E;

    private final DataDirectory directory;
    private final Path incomingFile;
    private FileChannel incoming;
    private FileChannel latestFile;
    private Snapshot latest = Snapshot.NONE;
    private volatile int installed;

    /** Writes a state machine. */
    @FunctionalInterface
    interface Content {
        void write(DataOutputStream out) throws IOException;
    }

    SnapshotFiles(DataDirectory directory) {
        this.directory = directory;
        this.incomingFile = directory.path().resolve(PREFIX + "received" + UNFINISHED);
    }

    static String name(long lastIncludedIndex) {
        return PREFIX + String.format("%019d", lastIncludedIndex);
    }

    private Path file(Snapshot snapshot) {
        return directory.path().resolve(name(snapshot.lastIncludedIndex()));
    }

    /** Where {@link #write} puts a snapshot. The next start removes the file. */
    Path unfinished(long lastIncludedIndex) {
        return directory.path().resolve(name(lastIncludedIndex) + UNFINISHED);
    }

    /** The latest, {@link Snapshot#NONE} when there is none. */
    Snapshot latest() {
        return latest;
    }

    /**
     * Finds the latest at start and removes what a crash left of others.
     *
     * @return whether the log beside it is to be removed
     * @throws CannotStart when it is damaged
     */
    boolean recover() throws IOException {
        List<Path> whole = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(directory.path(), PREFIX + "*")) {
            for (Path file : found) {
                if (file.getFileName().toString().endsWith(UNFINISHED)) {
                    Files.delete(file);
                } else {
                    whole.add(file);
                }
            }
        }
        whole.sort(null);
        if (whole.isEmpty()) {
            return false;
        }
        Path last = whole.remove(whole.size() - 1);
        SnapshotReader.check(last);
        boolean alone = last.getFileName().toString().endsWith(ALONE);
        latest = header(last);
        if (!alone) {
            latestFile = FileChannel.open(last, StandardOpenOption.READ);
        }
        for (Path older : whole) {
            Files.delete(older);
        }
        return alone;
    }

    private static Snapshot header(Path file) throws IOException {
        try (DataInputStream in = new DataInputStream(new SnapshotReader(file))) {
            return header(file, in);
        }
    }

    static Snapshot header(Path file, DataInputStream in) throws IOException {
        int magic = in.readInt();
        if (magic != MAGIC && magic != FIRST_MAGIC) {
            throw FileStorage.corrupt(file, 0, "the file is not in a snapshot format that this version supports");
        }
        return new Snapshot(in.readLong(), in.readLong(), Files.size(file),
                magic == MAGIC ? KeyValueMachine.readBytes(in) : Bytes.EMPTY);
    }

    /** The log is gone that was not this snapshot's. */
    void logIsGone() throws IOException {
        Path file = file(latest);
        Files.move(file.resolveSibling(file.getFileName() + ALONE), file, StandardCopyOption.ATOMIC_MOVE);
        directory.syncEntries();
        latestFile = FileChannel.open(file, StandardOpenOption.READ);
    }

    /**
     * Writes a snapshot, by any thread; it is durable on return, but not in use before {@link #use}.
     *
     * @param lastIncludedTerm of the entry at {@code lastIncludedIndex}
     * @param configuration see {@link Snapshot}
     */
    Snapshot write(long lastIncludedIndex, long lastIncludedTerm, Bytes configuration, Content content)
            throws IOException {
        Path unfinished = unfinished(lastIncludedIndex);
        try (SnapshotWriter blocks = new SnapshotWriter(directory.disk(), FileChannel.open(unfinished,
                StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.READ,
                StandardOpenOption.TRUNCATE_EXISTING))) {
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(blocks));
            out.writeInt(MAGIC);
            out.writeLong(lastIncludedIndex);
            out.writeLong(lastIncludedTerm);
            out.writeInt(configuration.length());
            out.write(configuration.array());
            content.write(out);
            out.flush();
            return new Snapshot(lastIncludedIndex, lastIncludedTerm, blocks.finish(), configuration);
        }
    }

    /** Puts a snapshot that {@link #write} wrote in the place of the latest; false, and it is removed, when a later one has come since. */
    boolean use(Snapshot snapshot) throws IOException {
        Path unfinished = unfinished(snapshot.lastIncludedIndex());
        if (snapshot.lastIncludedIndex() <= latest.lastIncludedIndex()) {
            Files.deleteIfExists(unfinished);
            return false;
        }
        Files.move(unfinished, file(snapshot), StandardCopyOption.ATOMIC_MOVE);
        directory.syncEntries();
        replaceLatest(snapshot);
        latestFile = FileChannel.open(file(snapshot), StandardOpenOption.READ);
        return true;
    }

    private void replaceLatest(Snapshot snapshot) throws IOException {
        if (latestFile != null) {
            Files.delete(file(latest));
            discard(latestFile);
            latestFile = null;
        }
        latest = snapshot;
    }

    /** Closes a deleted file in the background: the close frees its blocks, which can outlast an election timeout. */
    static void discard(FileChannel deleted) {
        ForkJoinPool.commonPool().execute(() -> {
            try {
                deleted.close();
            } catch (IOException ignored) {
                // nobody needs the file's content any more
            }
        });
    }

    /** Stores a part of a leader's snapshot; the last makes the whole durable under its name, with {@link #ALONE} if so. */
    void receive(SnapshotChunk part, boolean alone) throws IOException {
        if (part.offset() == 0) {
            closeIncoming();
            incoming = FileChannel.open(incomingFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
                    StandardOpenOption.READ, StandardOpenOption.TRUNCATE_EXISTING);
        }
        directory.disk().write(incoming, ByteBuffer.wrap(part.data().array()), part.offset());
        if (part.isLast()) {
            directory.disk().force(incoming, true);
            closeIncoming();
            Path file = file(part.snapshot());
            Files.move(incomingFile, alone ? file.resolveSibling(file.getFileName() + ALONE) : file,
                    StandardCopyOption.ATOMIC_MOVE);
            directory.syncEntries();
            replaceLatest(part.snapshot());
            installed++;
            if (!alone) {
                latestFile = FileChannel.open(file, StandardOpenOption.READ);
            }
        } else if ((part.offset() + part.data().length()) % SnapshotWriter.SYNC_BYTES == 0) {
            // A single sync at the end would stall the event loop for the whole file.
            directory.disk().force(incoming, false);
        }
    }

    /** The number of snapshots received from leaders since the start. */
    int installed() {
        return installed;
    }

    private void closeIncoming() throws IOException {
        if (incoming != null) {
            incoming.close();
            incoming = null;
        }
    }

    /**
     * Up to {@code most} bytes of the latest snapshot, as it is sent to others. They are checked before.
     *
     * @param offset a multiple of a block's size, as {@code most} is
     * @throws CannotStart when they are damaged
     */
    Bytes read(long offset, int most) throws IOException {
        byte[] bytes = new byte[(int) Math.min(most, latest.size() - offset)];
        ByteBuffer into = ByteBuffer.wrap(bytes);
        while (into.hasRemaining() && latestFile.read(into, offset + into.position()) >= 0) {
            continue;
        }
        int at = 0;
        // the end mark may lie over the end of a part
        while (at + SnapshotWriter.HEADER <= bytes.length) {
            int payload = into.getInt(at);
            int end = at + SnapshotWriter.HEADER + payload;
            if (payload < 0 || end > bytes.length || payload > 0
                    && into.getInt(at + 4) != SnapshotWriter.checksum(bytes, at + SnapshotWriter.HEADER, payload)) {
                throw FileStorage.corrupt(file(latest), offset + at, "the snapshot is corrupt");
            }
            at = end;
        }
        return Bytes.of(bytes);
    }

    /** What {@link Content} wrote into the latest. */
    DataInputStream open() throws IOException {
        DataInputStream in = new DataInputStream(new SnapshotReader(file(latest)));
        header(file(latest), in);
        return in;
    }

    @Override
    public void close() throws IOException {
        closeIncoming();
        if (latestFile != null) {
            latestFile.close();
        }
    }
}
