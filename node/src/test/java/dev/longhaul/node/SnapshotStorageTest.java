package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.HardState;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Recovered;
import dev.longhaul.raft.ServerId;
import dev.longhaul.raft.Snapshot;
import dev.longhaul.raft.SnapshotChunk;
import dev.longhaul.raft.Write;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots beside the log, own ones and a leader's, over crashes at every effect on the disk. */
class SnapshotStorageTest {
    private static final ServerId NODE = new ServerId(1);
    private static final long SMALL_SEGMENTS = 200;
    private static final HardState STATE = new HardState(3, Optional.empty());
    private static final Bytes MEMBERS = Bytes.ofUtf8("0 voter 127.0.0.1:7081\n");

    @TempDir
    private Path temporary;
    private Path data;

    @BeforeEach
    void choose() {
        data = temporary.resolve("data");
    }

    private static Entry entry(long index, long term) {
        return new Entry(index, term, Entry.Kind.COMMAND, Bytes.ofUtf8("command " + index + " of term " + term));
    }

    private static List<Entry> entries(long from, long to, long term) {
        List<Entry> entries = new ArrayList<>();
        for (long index = from; index <= to; index++) {
            entries.add(entry(index, term));
        }
        return entries;
    }

    private static Write append(List<Entry> entries) {
        return new Write(1, Optional.of(STATE), OptionalLong.empty(), entries);
    }

    private FileStorage open(Disk disk) throws IOException {
        return FileStorage.open(data, NODE, SMALL_SEGMENTS, disk).storage();
    }

    private static byte[] content(int size) {
        byte[] content = new byte[size];
        new Random(size).nextBytes(content);
        return content;
    }

    private static Snapshot take(FileStorage storage, long index, long term, byte[] content) throws IOException {
        return storage.snapshots().write(index, term, MEMBERS, out -> out.write(content));
    }

    private Recovered recover() throws IOException {
        FileStorage.Opened opened = FileStorage.open(data, NODE, SMALL_SEGMENTS);
        opened.storage().close();
        return opened.recovered();
    }

    private List<String> files(String prefix) throws IOException {
        try (var files = Files.list(data)) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.startsWith(prefix)).sorted()
                    .toList();
        }
    }

    @Test
    void aSnapshotTakesThePlaceOfTheSegmentsThatItStandsFor() throws IOException {
        byte[] content = content(200_000);
        try (FileStorage storage = open(Disk.REAL)) {
            storage.write(append(entries(1, 30, 2)));
            storage.sync();
            long before = storage.bytesAfterSnapshot();
            Snapshot snapshot = take(storage, 20, 2, content);
            assertEquals(Recovered.EMPTY.snapshot(), storage.snapshots().latest(), "not before it is used");
            Input.SnapshotTaken taken = (Input.SnapshotTaken) storage.use(snapshot);
            assertTrue(taken.keepFrom() > 10 && taken.keepFrom() <= 21, taken::toString);
            assertEquals(before * 10 / 30, storage.bytesAfterSnapshot(), 20);
            assertNull(storage.use(take(storage, 20, 2, content)), "there is one as late");
            try (DataInputStream in = storage.snapshots().open()) {
                assertArrayEquals(content, in.readAllBytes());
            }
        }
        Recovered recovered = recover();
        assertEquals(20, recovered.snapshot().lastIncludedIndex());
        assertEquals(MEMBERS, recovered.snapshot().configuration());
        assertEquals(entries(21, 30, 2), recovered.log());
        assertEquals(1, files("snapshot-").size());
        assertTrue(files("log-").get(0).compareTo(LogSegment.name(10)) > 0);
    }

    @Test
    void aSnapshotFromBeforeMembersCouldChangeOpens() throws IOException {
        byte[] content = content(100);
        try (FileStorage storage = open(Disk.REAL)) {
            storage.write(append(entries(1, 5, 2)));
            storage.sync();
            storage.use(take(storage, 5, 2, content));
        }
        Path file = data.resolve(SnapshotFiles.name(5));
        try (SnapshotWriter blocks = new SnapshotWriter(Disk.REAL,
                FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING))) {
            blocks.write(ByteBuffer.allocate(20).putInt(0x4C48534E).putLong(5).putLong(2).array());
            blocks.write(content);
            blocks.finish();
        }
        try (FileStorage storage = open(Disk.REAL); DataInputStream in = storage.snapshots().open()) {
            assertEquals(new Snapshot(5, 2, Files.size(file)), storage.snapshots().latest());
            assertArrayEquals(content, in.readAllBytes());
        }
    }

    @Tag("extended")
    @Test
    void everyFlippedBitAndEveryShorterSnapshotIsRefusedByFileAndOffset() throws IOException {
        try (FileStorage storage = open(Disk.REAL)) {
            storage.write(append(entries(1, 5, 2)));
            storage.sync();
            storage.use(take(storage, 5, 2, content(100)));
        }
        Path file = data.resolve(SnapshotFiles.name(5));
        byte[] whole = Files.readAllBytes(file);
        for (int bit = 0; bit < whole.length * 8; bit++) {
            byte[] flipped = whole.clone();
            flipped[bit / 8] ^= (byte) (1 << bit % 8);
            Files.write(file, flipped);
            String message = assertThrows(CannotStart.class, this::recover).getMessage();
            assertTrue(message.startsWith(file + " at byte "), message);
        }
        for (int length = 0; length < whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertThrows(CannotStart.class, this::recover);
        }
        Files.write(file, whole);
        assertEquals(5, recover().snapshot().lastIncludedIndex());
    }

    @Test
    void aDamagedBlockIsNotSentToOthers() throws IOException {
        try (FileStorage storage = open(Disk.REAL)) {
            storage.write(append(entries(1, 5, 2)));
            storage.sync();
            storage.use(take(storage, 5, 2, content(3 * SnapshotWriter.BLOCK)));
            Path file = data.resolve(SnapshotFiles.name(5));
            byte[] whole = Files.readAllBytes(file);
            whole[SnapshotWriter.BLOCK + 100] ^= 1;
            Files.write(file, whole);
            assertEquals(SnapshotWriter.BLOCK, storage.snapshots().read(0, SnapshotWriter.BLOCK).length());
            String message = assertThrows(CannotStart.class,
                    () -> storage.snapshots().read(SnapshotWriter.BLOCK, 2 * SnapshotWriter.BLOCK)).getMessage();
            assertTrue(message.startsWith(file + " at byte " + SnapshotWriter.BLOCK + ": "), message);
        }
    }

    /** What a leader sends: its file, in parts. */
    private List<Write> parts(long index, long term, int size) throws IOException {
        Path leader = temporary.resolve("leader");
        List<Write> parts = new ArrayList<>();
        try (FileStorage storage = FileStorage.open(leader, NODE, SMALL_SEGMENTS).storage()) {
            Snapshot snapshot = take(storage, index, term, content(size));
            storage.use(snapshot);
            for (long at = 0; at < snapshot.size(); at += SnapshotWriter.BLOCK) {
                SnapshotChunk part = new SnapshotChunk(snapshot, at,
                        storage.snapshots().read(at, SnapshotWriter.BLOCK));
                parts.add(new Write(1, Optional.empty(), OptionalLong.empty(), List.of(), Optional.of(part),
                        OptionalLong.empty()));
            }
        }
        return parts;
    }

    /** Ends all at its {@code last}th effect on the disk, as a crash does. */
    private static final class Crashing implements Disk {
        private int left;

        Crashing(int last) {
            left = last;
        }

        private void effect() {
            if (left-- <= 0) {
                throw new IllegalStateException("crash");
            }
        }

        @Override
        public void force(FileChannel channel, boolean metadata) throws IOException {
            effect();
            channel.force(metadata);
        }

        @Override
        public void write(FileChannel channel, ByteBuffer bytes, long position) throws IOException {
            effect();
            Disk.super.write(channel, bytes, position);
        }
    }

    /** Writes a log of terms 1 and 2, then the leader's snapshot that ends with entry 10 of term 2, and crashes somewhere. */
    private void crashAtEveryEffect(List<Entry> log, List<Entry> kept) throws IOException {
        List<Write> parts = parts(10, 2, 2 * SnapshotWriter.BLOCK);
        boolean whole = false;
        for (int effects = 0; !whole; effects++) {
            data = temporary.resolve("data " + effects);
            try (FileStorage storage = open(Disk.REAL)) {
                storage.write(append(log));
                storage.sync();
            }
            // the first effects are those of opening it
            FileStorage storage = null;
            try {
                storage = open(new Crashing(effects));
                for (Write part : parts) {
                    storage.write(part);
                    storage.sync();
                }
                whole = true;
            } catch (IllegalStateException crash) {
                assertEquals("crash", crash.getMessage());
            } finally {
                if (storage != null) {
                    storage.close();
                }
            }
            if (storage == null) {
                continue;
            }
            Recovered recovered = recover();
            boolean arrived = recovered.snapshot().lastIncludedIndex() == 10;
            assertTrue(arrived || !whole, "all was written");
            assertEquals(arrived ? kept : log, recovered.log(), "crash at effect " + effects);
            assertEquals(recovered, recover(), "it stays so");
        }
    }

    @Test
    void aLeadersSnapshotTakesThePlaceOfAShorterLogOverACrashAtEveryEffect() throws IOException {
        crashAtEveryEffect(entries(1, 8, 1), List.of());
    }

    @Test
    void aLeadersSnapshotTakesThePlaceOfALogThatConflictsOverACrashAtEveryEffect() throws IOException {
        crashAtEveryEffect(entries(1, 25, 1), List.of());
    }

    @Test
    void whatFollowsTheSnapshotsLastEntryStaysOverACrashAtEveryEffect() throws IOException {
        crashAtEveryEffect(entries(1, 25, 2), entries(11, 25, 2));
    }

    @Test
    void aLogThatBeginsBehindTheSnapshotIsRefused() throws IOException {
        try (FileStorage storage = open(Disk.REAL)) {
            storage.write(append(entries(1, 30, 2)));
            storage.sync();
            storage.use(take(storage, 15, 2, content(10)));
        }
        for (String segment : files("log-")) {
            if (segment.compareTo(LogSegment.name(17)) < 0) {
                Files.delete(data.resolve(segment));
            }
        }
        assertTrue(assertThrows(CannotStart.class, this::recover).getMessage()
                .contains("expected a log segment that starts at entry 16."));
    }
}
