package dev.longhaul.node;

import dev.longhaul.paxos.Held;
import dev.longhaul.paxos.PaxosServer;
import dev.longhaul.paxos.Recovered;
import dev.longhaul.paxos.Write;
import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.HardState;
import dev.longhaul.raft.RandomSource;
import dev.longhaul.raft.ServerId;
import dev.longhaul.raft.Snapshot;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a Paxos core holds, in the files that Raft has, in a folder of its own: each record is an entry, of which the last one of a key counts; the term
 * is the life of the node, which rises with each start. A snapshot has the last record of each key.
 *
 * <p>A record begins with its kind: {@value #MEMBER}, this node's birth (8) and the founders; or {@value #KEY}, a key and what is held of it. Whoever reads a
 * kind that it does not know refuses the file, so that a later version can add some: a list of members that changes, say.
 */
final class PaxosStorage implements AutoCloseable {
    static final String FOLDER = "paxos";
    private static final byte MEMBER = 1;
    private static final byte KEY = 2;

    private final FileStorage files;
    private final long life;
    private long birth;
    private SortedMap<ServerId, Long> founders = new TreeMap<>();
    private final Map<Bytes, Held> found = new LinkedHashMap<>();
    private long lastIndex;
    /** Of the entry there, perhaps of an earlier life. */
    private long lastTerm;
    private long lastWrite;

    private PaxosStorage(FileStorage.Opened opened) throws IOException {
        files = opened.storage();
        life = opened.recovered().hardState().currentTerm() + 1;
        Snapshot snapshot = opened.recovered().snapshot();
        lastIndex = snapshot.lastIncludedIndex();
        lastTerm = snapshot.lastIncludedTerm();
        if (!snapshot.equals(Snapshot.NONE)) {
            try (DataInputStream in = files.snapshots().open()) {
                for (long left = in.readLong(); left > 0; left--) {
                    take(KeyValueMachine.readBytes(in));
                }
            }
        }
        for (Entry entry : opened.recovered().log()) {
            take(entry.command());
            lastIndex = entry.index();
            lastTerm = entry.term();
        }
    }

    /**
     * Begins a life of the node, which is durable on return.
     *
     * @param random of which the number of an empty directory is drawn
     * @throws BadConfig when the directory is not this node's to use
     * @throws CannotStart when what is stored is damaged
     */
    static PaxosStorage open(NodeConfig config, Disk disk, RandomSource random) throws IOException {
        Path folder = config.dataDir().resolve(FOLDER);
        FileStorage.Opened opened = FileStorage.open(folder, config.id(), config.segmentBytes(), disk);
        try {
            PaxosStorage storage = new PaxosStorage(opened);
            storage.begin(random);
            return storage;
        } catch (BadFrame e) {
            opened.storage().close();
            throw FileStorage.corrupt(folder, 0, "a record cannot be read: " + e.getMessage());
        } catch (IOException | RuntimeException e) {
            opened.storage().close();
            throw e;
        }
    }

    /** @throws BadConfig when the directory has the data of a node of the other protocol */
    static void refuseOther(NodeConfig config) {
        boolean hasPaxos = Files.exists(config.dataDir().resolve(FOLDER));
        boolean hasRaft = Files.exists(config.dataDir().resolve(HardStateFile.NAME));
        if (config.isPaxos() ? hasRaft : hasPaxos) {
            throw new BadConfig("--data-dir " + config.dataDir() + ": the directory contains data written"
                    + " with --protocol "
                    + (hasPaxos ? "paxos" : "raft") + ". Use that protocol, or choose another directory.");
        }
    }

    private void begin(RandomSource random) throws IOException {
        List<Bytes> records = new ArrayList<>();
        if (birth == 0) {
            birth = 1 + random.nextLong(Long.MAX_VALUE - 1);
            records.add(member());
        }
        write(Optional.of(new HardState(life, Optional.empty())), records);
        sync();
    }

    private void take(Bytes record) {
        Wire.exactly(Unpooled.wrappedBuffer(record.array()), in -> {
            byte kind = in.readByte();
            if (kind == MEMBER) {
                birth = in.readLong();
                founders = PaxosCodec.readNumbers(in);
            } else if (kind == KEY) {
                found.put(PaxosCodec.readKey(in), PaxosCodec.readHeld(in));
            } else {
                throw new BadFrame("this version does not support record kind " + kind);
            }
            return kind;
        });
    }

    /** What was found at the start, once. */
    Recovered recovered() {
        Map<Bytes, Held> all = new LinkedHashMap<>(found);
        found.clear();
        return new Recovered(life, birth, founders, all);
    }

    /** Not durable before {@link #sync}. */
    void write(Write write) throws IOException {
        List<Bytes> records = new ArrayList<>();
        if (!write.founders().isEmpty()) {
            founders = write.founders();
            records.add(member());
        }
        write.held().forEach((key, held) -> records.add(record(key, held)));
        write(Optional.empty(), records);
    }

    private void write(Optional<HardState> state, List<Bytes> records) throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (Bytes record : records) {
            entries.add(new Entry(++lastIndex, life, Entry.Kind.COMMAND, record));
            lastTerm = life;
        }
        files.write(new dev.longhaul.raft.Write(++lastWrite, state, OptionalLong.empty(), entries));
    }

    private Bytes member() {
        ByteBuf out = Unpooled.buffer();
        PaxosCodec.write(founders, out.writeByte(MEMBER).writeLong(birth));
        return bytes(out);
    }

    private static Bytes record(Bytes key, Held held) {
        ByteBuf out = Unpooled.buffer();
        Wire.writeBytes(key, out.writeByte(KEY));
        PaxosCodec.write(held, out);
        return bytes(out);
    }

    private static Bytes bytes(ByteBuf from) {
        byte[] bytes = new byte[from.readableBytes()];
        from.readBytes(bytes);
        return Bytes.of(bytes);
    }

    /** All that was written is durable on return. */
    void sync() throws IOException {
        files.sync();
    }

    /** Has a snapshot written when there is much behind the last one. */
    void compactIfDue(SnapshotThread snapshots, PaxosServer core) {
        if (snapshots.isDue()) {
            Map<Bytes, Held> all = core.allHeld();
            Bytes member = member();
            snapshots.begin(lastIndex, lastTerm, Bytes.EMPTY, out -> {
                out.writeLong(1L + all.size());
                write(member, out);
                for (Map.Entry<Bytes, Held> one : all.entrySet()) {
                    write(record(one.getKey(), one.getValue()), out);
                }
            });
        }
    }

    private static void write(Bytes record, DataOutputStream out) throws IOException {
        out.writeInt(record.length());
        out.write(record.array());
    }

    FileStorage files() {
        return files;
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
