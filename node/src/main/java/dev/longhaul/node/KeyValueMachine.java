package dev.longhaul.node;

import dev.longhaul.node.Slots.Slot;
import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Sessions;
import dev.longhaul.raft.Snapshot;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The replicated state machine: keys with values and versions. Deterministic: its state follows from the entries alone. A key's
 * version is the index of the entry that changed it last. Used by one thread. The simulator runs this class too.
 */
public final class KeyValueMachine {
    /** So that all changes are back in place long before the next snapshot, and no entry waits for them. */
    private static final int SETTLED_WITH_EACH = 4;

    private static final int MOST_SESSIONS = 10_000;

    private Slots slots = new Slots();
    private final Sessions<Result> sessions;
    /** The results of the latest batch of entries, which starts at index {@link #firstResult}. */
    private final List<Result> results = new ArrayList<>();
    private long firstResult;
    private long lastApplied;
    private long lastTerm;
    /** The last one applied; empty: none was. */
    private Bytes configuration = Bytes.EMPTY;

    /** All that it holds at one moment; can be written by another thread. */
    public record Frozen(long lastApplied, long lastTerm, Bytes configuration, Map<Bytes, Slot> slots,
            List<Sessions.Saved<Result>> sessions) {
        public void write(DataOutputStream out) throws IOException {
            out.writeInt(slots.size());
            for (Map.Entry<Bytes, Slot> one : slots.entrySet()) {
                out.writeInt(one.getKey().length());
                out.write(one.getKey().array());
                out.writeLong(one.getValue().version());
                out.writeInt(one.getValue().value().length());
                out.write(one.getValue().value().array());
            }
            SavedSessions.write(sessions, out);
        }
    }

    KeyValueMachine() {
        this(MOST_SESSIONS);
    }

    /** @param maxSessions the limit on open sessions, which must be the same on every node */
    public KeyValueMachine(int maxSessions) {
        sessions = new Sessions<>(maxSessions);
    }

    /** Returns a copy of the state, to compare with another machine's. It needs no {@link #thaw}. */
    public Frozen copy() {
        return new Frozen(lastApplied, lastTerm, configuration, slots.copy(), sessions.save());
    }

    /** To be followed by {@link #thaw}. */
    public Frozen freeze() {
        return new Frozen(lastApplied, lastTerm, configuration, slots.freeze(), sessions.save());
    }

    public void thaw() {
        slots.thaw();
    }

    /** Becomes what {@link Frozen#write} wrote for this snapshot. */
    public void restore(Snapshot snapshot, DataInputStream in) throws IOException {
        slots = new Slots();
        for (int left = in.readInt(); left > 0; left--) {
            Bytes key = readBytes(in);
            slots.put(key, new Slot(in.readLong(), readBytes(in)));
        }
        sessions.restore(SavedSessions.read(in));
        lastApplied = snapshot.lastIncludedIndex();
        lastTerm = snapshot.lastIncludedTerm();
        configuration = snapshot.configuration();
    }

    static Bytes readBytes(DataInputStream in) throws IOException {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return Bytes.of(bytes);
    }

    /** Applies a batch of committed entries, and keeps their results until the next batch. */
    public void apply(List<Entry> entries) {
        results.clear();
        firstResult = lastApplied + 1;
        for (int i = 0; i < entries.size(); i++) {
            results.add(apply(entries.get(i)));
        }
    }

    /** Returns the result of an entry of the latest batch. */
    public Result result(long index) {
        return results.get((int) (index - firstResult));
    }

    /** Applies the next entry. A no-op gives {@link Result.Absent}. */
    Result apply(Entry entry) {
        if (entry.index() != lastApplied + 1) {
            throw new IllegalStateException("entry " + entry.index() + " after " + lastApplied);
        }
        lastApplied = entry.index();
        lastTerm = entry.term();
        slots.settle(SETTLED_WITH_EACH);
        if (entry.kind() == Entry.Kind.CONFIGURATION) {
            configuration = entry.command();
        }
        if (entry.kind() != Entry.Kind.COMMAND) {
            return Result.Absent.INSTANCE;
        }
        return change(entry.index(), OperationCodec.decodeCommand(entry.command()));
    }

    public long lastApplied() {
        return lastApplied;
    }

    /** Open sessions with the index of the entry that used each last. */
    Map<Long, Long> sessionsLastUsed() {
        return sessions.lastUsed();
    }

    public Result read(Bytes key) {
        Slot slot = slots.get(key);
        return slot == null ? Result.Absent.INSTANCE : new Result.Value(slot.version(), slot.value());
    }

    private Result change(long index, KeyOperation.Command command) {
        if (command instanceof KeyOperation.Once once) {
            return sessions.apply(index, once.once(), () -> change(index, once.command()), Result.NoSession.INSTANCE);
        }
        if (command instanceof KeyOperation.OpenSession) {
            sessions.open(index);
            return new Result.Written(index);
        }
        if (command instanceof KeyOperation.CloseSession close) {
            return sessions.close(close.session(), close.unusedSince())
                    ? new Result.Written(index)
                    : Result.NoSession.INSTANCE;
        }
        KeyChange change = KeyChange.of(command, slots.get(command.key()), index);
        if (change.isMade() && change.after() == null) {
            slots.remove(command.key());
        } else if (change.isMade()) {
            slots.put(command.key(), change.after());
        }
        return change.result();
    }
}
