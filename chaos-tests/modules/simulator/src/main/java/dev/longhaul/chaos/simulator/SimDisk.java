package dev.longhaul.chaos.simulator;

import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.HardState;
import dev.longhaul.raft.Recovered;
import dev.longhaul.raft.Snapshot;
import dev.longhaul.raft.SnapshotChunk;
import dev.longhaul.raft.Write;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/**
 * The disk of a node that runs Raft: what was written and what of it was synced. A crash keeps what was synced and, of the rest, as much as it likes from its
 * beginning, down to part of a write: the node's real storage finds a torn record by its checksum and drops it.
 *
 * <p>When a sync fails, it does as Linux does: what was written stays readable, counts as synced, and no later sync puts it on the platter.
 */
public final class SimDisk extends HostDisk {
    private final int owner;
    private final List<Entry> durable = new ArrayList<>();
    /** All that a process can read: what was written, synced or not. */
    private final List<Entry> log = new ArrayList<>();
    private final List<Write> unsynced = new ArrayList<>();
    /** What was committed so far by anybody: stands in a log, for whoever looks at it here, where a snapshot does. */
    private final List<Entry> history;
    private final ByteArrayOutputStream incoming = new ByteArrayOutputStream();
    /** Snapshots of leaders that have arrived whole, by the write that ended them. */
    private final Map<Long, Stored> arrived = new HashMap<>();
    private Stored snapshot = Stored.NONE;
    private HardState durableState = HardState.INITIAL;
    private HardState hardState = HardState.INITIAL;
    private long lost;
    private long written;

    /** A snapshot and what is in it. */
    record Stored(Snapshot snapshot, Bytes content) {
        static final Stored NONE = new Stored(Snapshot.NONE, Bytes.EMPTY);
    }

    /**
     * @param owner number of the node
     * @param history of the cluster, as it grows
     */
    SimDisk(int owner, DiskModel model, RandomGenerator random, List<Entry> history) {
        super(model, random);
        this.history = history;
        this.owner = owner;
    }

    /** The latest snapshot; {@link Snapshot#NONE} if there is none. */
    public Snapshot snapshot() {
        return snapshot.snapshot();
    }

    /** What is in it. */
    Bytes content() {
        return snapshot.content();
    }

    /** Keeps a snapshot, durable at once, unless there is a later one. */
    void keep(Stored taken) {
        if (taken.snapshot().lastIncludedIndex() > snapshot.snapshot().lastIncludedIndex()) {
            snapshot = taken;
        }
    }

    /** The log as written, synced or not, index 1 first, what snapshots stand for among it. */
    public List<Entry> log() {
        return log;
    }

    /** The log as a power cut would surely leave it. */
    public List<Entry> durableLog() {
        return durable;
    }

    /** So many entries it may have lost, which others count on until it has them again. */
    public long lost() {
        return lost;
    }

    /** Term and vote as written. */
    public HardState hardState() {
        return hardState;
    }

    /** Term and vote as a power cut would surely leave them. */
    public HardState durableState() {
        return durableState;
    }

    @Override
    boolean isBlank() {
        return durable.isEmpty() && durableState.equals(HardState.INITIAL);
    }

    @Override
    long lastWrite() {
        return written;
    }

    @Override
    boolean isUnsynced() {
        return !unsynced.isEmpty();
    }

    void write(Write write) {
        unsynced.add(write);
        written = write.sequence();
        apply(write, log);
        hardState = write.hardState().orElse(hardState);
        if (write.snapshot().isPresent()) {
            receive(write.sequence(), write.snapshot().get());
        }
    }

    private void receive(long sequence, SnapshotChunk part) {
        if (part.offset() == 0) {
            incoming.reset();
        }
        incoming.writeBytes(part.data().array());
        if (part.isLast()) {
            arrived.put(sequence, new Stored(part.snapshot(), Bytes.of(incoming.toByteArray())));
        }
    }

    /** Whether a leader's snapshot is there whole and not yet synced. */
    boolean holdsUnsyncedSnapshot() {
        return !arrived.isEmpty();
    }

    /** What a leader's snapshot says that arrived with this write. */
    Bytes arrived(long sequence) {
        return arrived.get(sequence).content();
    }

    /** Holds this and nothing else, all of it synced. */
    void hold(Recovered state) {
        isWhole();
        unsynced.clear();
        durable.clear();
        durable.addAll(state.log());
        durableState = state.hardState();
        snapshot = Stored.NONE;
        lost = state.votesFrom();
        reread();
    }

    /** See {@link DiskModel#apart}. */
    @Override
    int syncsAtOnce() {
        return model().apart() && votesInLaterTerm() ? 2 : 1;
    }

    private boolean votesInLaterTerm() {
        return hardState.currentTerm() > durableState.currentTerm()
                && hardState.votedFor().filter(whom -> whom.value() != owner).isPresent();
    }

    /** Everything written is on the platter. */
    void synced() {
        synced(Long.MAX_VALUE);
    }

    @Override
    void synced(long sequence) {
        int count = 0;
        while (count < unsynced.size() && unsynced.get(count).sequence() <= sequence) {
            apply(unsynced.get(count), durable);
            durableState = unsynced.get(count).hardState().orElse(durableState);
            lost = unsynced.get(count).votesFrom().orElse(lost);
            if (!arrived.isEmpty() && arrived.containsKey(unsynced.get(count).sequence())) {
                snapshot = arrived.remove(unsynced.get(count).sequence());
            }
            count++;
        }
        unsynced.subList(0, count).clear();
    }

    private void apply(Write write, List<Entry> to) {
        if (write.truncateFrom().isPresent()) {
            truncate(to, write.truncateFrom().getAsLong());
        }
        // behind a hole nothing can be read
        if (!write.append().isEmpty() && write.append().get(0).index() <= to.size() + 1) {
            to.addAll(write.append());
        }
        if (write.snapshot().isPresent() && write.snapshot().get().isLast()) {
            Snapshot whole = write.snapshot().get().snapshot();
            int last = (int) whole.lastIncludedIndex();
            if (to.size() < last || to.get(last - 1).term() != whole.lastIncludedTerm()) {
                to.clear();
                to.addAll(history.subList(0, last));
            }
        }
    }

    private static void truncate(List<Entry> entries, long from) {
        entries.subList((int) Math.min(entries.size(), from - 1), entries.size()).clear();
    }

    @Override
    void kill() {
        synced();
        forget();
    }

    @Override
    void failed() {
        List<Write> readable = isFull() ? List.of() : withoutSnapshots();
        int reached = readable.isEmpty() ? 0 : random().nextInt(readable.size() + 1);
        unsynced.clear();
        unsynced.addAll(readable.subList(0, reached));
        synced();
        reread();
        for (Write write : readable.subList(reached, readable.size())) {
            apply(write, log);
            hardState = write.hardState().orElse(hardState);
            lost = write.votesFrom().orElse(lost);
        }
        failing(false);
    }

    /** What was written before a leader's snapshot was whole: that is not taken into use before it is synced. */
    private List<Write> withoutSnapshots() {
        return unsynced.stream().takeWhile(write -> !arrived.containsKey(write.sequence())).toList();
    }

    /** A process that starts writes all anew that it has read, and syncs it. */
    void writeAnew() {
        durable.clear();
        durable.addAll(log);
        durableState = hardState;
    }

    @Override
    void powerCut() {
        int whole = unsynced.isEmpty() ? 0 : random().nextInt(unsynced.size() + 1);
        List<Write> reached = List.copyOf(unsynced.subList(0, whole));
        Optional<Write> torn = whole < unsynced.size() ? Optional.of(unsynced.get(whole)) : Optional.empty();
        unsynced.clear();
        unsynced.addAll(reached);
        torn.ifPresent(write -> {
            arrived.remove(write.sequence());
            unsynced.add(part(write));
        });
        synced();
        reread();
    }

    /** Hard state first, then truncation, then entries one by one: the order in which storage writes them. */
    private Write part(Write write) {
        if (write.votesFrom().isPresent() && random().nextBoolean()) {
            return new Write(write.sequence(), Optional.empty(), OptionalLong.empty(), List.of(), Optional.empty(),
                    random().nextBoolean() ? write.votesFrom() : OptionalLong.empty());
        }
        int steps = random().nextInt(2 + write.append().size());
        boolean truncated = steps > 0;
        List<Entry> entries = truncated ? List.copyOf(write.append().subList(0, steps - 1)) : List.of();
        return new Write(write.sequence(), random().nextBoolean() || truncated ? write.hardState() : Optional.empty(),
                truncated ? write.truncateFrom() : OptionalLong.empty(), entries, Optional.empty(),
                write.votesFrom());
    }

    private void reread() {
        log.clear();
        log.addAll(durable);
        hardState = durableState;
        forget();
    }

    private void forget() {
        written = 0;
        arrived.clear();
    }

    /** What a process finds when it starts. */
    Recovered recovered() {
        int from = (int) snapshot.snapshot().lastIncludedIndex();
        return new Recovered(hardState, snapshot.snapshot(), new ArrayList<>(log.subList(from, log.size())), lost);
    }
}
