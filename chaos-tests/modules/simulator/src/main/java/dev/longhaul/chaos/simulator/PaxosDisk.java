package dev.longhaul.chaos.simulator;

import dev.longhaul.paxos.Held;
import dev.longhaul.paxos.Recovered;
import dev.longhaul.paxos.Write;
import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.ServerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The disk of a node that runs Paxos: records, of which the last one of a key counts. A power cut keeps what was synced and, of the rest, as many records as it
 * likes from its beginning.
 */
public final class PaxosDisk extends HostDisk {
    private final Durable told;
    private final List<Part> unsynced = new ArrayList<>();
    private final Map<Bytes, Held> held = new LinkedHashMap<>();
    private SortedMap<ServerId, Long> founders = new TreeMap<>();
    private long life;
    private long birth;
    private long written;

    /** One record: the founders, or what is held of a key. */
    private record Part(long sequence, SortedMap<ServerId, Long> founders, Bytes key, Held held) {}

    /** Told of each record that has become durable. */
    interface Durable {
        void stored(Bytes key, Held before, Held held);
    }

    PaxosDisk(DiskModel model, RandomGenerator random, Durable told) {
        super(model, random);
        this.told = told;
    }

    /** What a power cut would surely leave of a key. */
    public Held durable(Bytes key) {
        return held.getOrDefault(key, Held.INITIAL);
    }

    /**
     * A process starts. It writes all anew that it has read, and that this is a new life, before it does anything else.
     *
     * @param births of which the number of an empty disk is drawn
     */
    Recovered begin(RandomGenerator births) {
        synced(Long.MAX_VALUE);
        written = 0;
        life++;
        if (birth == 0) {
            birth = births.nextLong(1, Long.MAX_VALUE);
        }
        return new Recovered(life, birth, founders, new LinkedHashMap<>(held));
    }

    void write(Write write) {
        written++;
        if (!write.founders().isEmpty()) {
            unsynced.add(new Part(written, write.founders(), null, null));
        }
        write.held().forEach((key, now) -> unsynced.add(new Part(written, null, key, now)));
    }

    @Override
    boolean isBlank() {
        return birth == 0;
    }

    @Override
    long lastWrite() {
        return written;
    }

    @Override
    boolean isUnsynced() {
        return !unsynced.isEmpty();
    }

    @Override
    void synced(long sequence) {
        int count = 0;
        while (count < unsynced.size() && unsynced.get(count).sequence() <= sequence) {
            keep(unsynced.get(count++));
        }
        unsynced.subList(0, count).clear();
    }

    private void keep(Part part) {
        if (part.key() == null) {
            founders = part.founders();
        } else {
            Held before = held.put(part.key(), part.held());
            told.stored(part.key(), before == null ? Held.INITIAL : before, part.held());
        }
    }

    /** The operating system still has it, for the next process to read, unless the machine ends before. */
    @Override
    void kill() {
    }

    @Override
    void failed() {
        if (isFull()) {
            unsynced.clear();
        }
        failing(false);
    }

    @Override
    void powerCut() {
        int reached = unsynced.isEmpty() ? 0 : random().nextInt(unsynced.size() + 1);
        unsynced.subList(0, reached).forEach(this::keep);
        unsynced.clear();
    }
}
