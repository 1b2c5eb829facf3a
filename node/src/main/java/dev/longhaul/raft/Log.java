package dev.longhaul.raft;

import java.util.ArrayList;
import java.util.List;

/**
 * The log in memory (Figure 2, "log[]"), durable or not yet. Its terms ascend, so that a conflict is backed up by
 * whole terms (paper, end of section 5.3) with one binary search.
 */
final class Log {
    /** What an entry weighs beside its command, so that empty commands too fill a message at last; in bytes. */
    private static final int ENTRY_OVERHEAD = 32;

    /** Those after {@link #baseIndex}. */
    private final List<Entry> entries = new ArrayList<>();
    /** The last entry that was compacted away, 0 for none: all up to it is in a snapshot. */
    private long baseIndex;
    private long baseTerm;
    /** Where {@link #baseTerm} begins, as far as that is known. */
    private long baseTermBegins;

    Log(Snapshot snapshot, List<Entry> recovered) {
        restart(snapshot);
        long index = baseIndex;
        long term = baseTerm;
        for (Entry entry : recovered) {
            mustFollow(entry, index++, term);
            term = entry.term();
        }
        entries.addAll(recovered);
    }

    /** Index of the last entry; 0 when there is none. */
    long lastIndex() {
        return baseIndex + entries.size();
    }

    /** Term of the last entry; 0 when there is none. */
    long lastTerm() {
        return term(lastIndex());
    }

    /** Index of the last entry that is not there any more, because a snapshot stands for it; 0 when all are. */
    long baseIndex() {
        return baseIndex;
    }

    /** Term of the entry at {@code index}, from {@link #baseIndex} to {@link #lastIndex}; 0 for index 0. */
    long term(long index) {
        if (index == baseIndex) {
            return baseTerm;
        }
        return index == 0 ? 0 : entries.get(at(index)).term();
    }

    private int at(long index) {
        return (int) (index - baseIndex) - 1;
    }

    /** Adds an entry at the end; its index and term must follow from the last one's. */
    void append(Entry entry) {
        mustFollow(entry, lastIndex(), lastTerm());
        entries.add(entry);
    }

    private static void mustFollow(Entry entry, long lastIndex, long lastTerm) {
        if (entry.index() != lastIndex + 1 || entry.term() < Math.max(1, lastTerm)) {
            throw new IllegalArgumentException("entry " + entry.index() + " of term " + entry.term()
                    + " cannot follow entry " + lastIndex + " of term " + lastTerm);
        }
    }

    /** Removes the entry at {@code index} and all after it. */
    void truncateFrom(long index) {
        entries.subList(at(index), entries.size()).clear();
    }

    /** Thesis 5.1: forgets the entries up to {@code index}, which is one of them. */
    void compactTo(long index) {
        baseTermBegins = firstIndexOf(term(index));
        baseTerm = term(index);
        entries.subList(0, at(index) + 1).clear();
        baseIndex = index;
    }

    /** Nothing is left but what {@code snapshot} stands for. */
    void restart(Snapshot snapshot) {
        entries.clear();
        baseIndex = snapshot.lastIncludedIndex();
        baseTerm = snapshot.lastIncludedTerm();
        baseTermBegins = baseIndex;
    }

    /** Whether the entry at {@code index} is here and of this term. */
    boolean has(long index, long term) {
        return index >= baseIndex && index <= lastIndex() && term(index) == term;
    }

    /** Those of {@code consecutive} entries that no snapshot here stands for. */
    List<Entry> notCompacted(List<Entry> consecutive) {
        if (consecutive.isEmpty() || consecutive.get(0).index() > baseIndex) {
            return consecutive;
        }
        long compacted = baseIndex - consecutive.get(0).index() + 1;
        return consecutive.subList((int) Math.min(compacted, consecutive.size()), consecutive.size());
    }

    /** Index of the first entry of {@code term}; 0 when there is none. */
    long firstIndexOf(long term) {
        if (term == baseTerm) {
            return baseTermBegins;
        }
        long first = lastUpTo(term - 1) + 1;
        return has(first, term) ? first : 0;
    }

    /** Index of the last entry of {@code term}; 0 when there is none. */
    long lastIndexOf(long term) {
        long last = lastUpTo(term);
        return has(last, term) ? last : 0;
    }

    /** Index of the last entry of {@code term} or an earlier one; {@link #baseIndex} when there is none. */
    private long lastUpTo(long term) {
        int low = 0;
        int high = entries.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (entries.get(middle).term() <= term) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return baseIndex + low;
    }

    /** Section 5.4.1: whether a log that ends with this term and index is at least as up-to-date as this one. */
    boolean isNoNewerThan(long otherLastTerm, long otherLastIndex) {
        return otherLastTerm != lastTerm() ? otherLastTerm > lastTerm() : otherLastIndex >= lastIndex();
    }

    /** A copy of the entries from {@code first} to {@code last}, both included; empty when {@code last < first}. */
    List<Entry> slice(long first, long last) {
        return last < first ? SmallList.none() : SmallList.of(entries.subList(at(first), at(last) + 1));
    }

    /** A copy of the entries from {@code first} on, as many as weigh at most {@code maxBytes}, but at least one. */
    List<Entry> batch(long first, int maxBytes) {
        long last = first;
        long bytes = weight(first);
        while (last < lastIndex() && bytes + weight(last + 1) <= maxBytes) {
            last++;
            bytes += weight(last);
        }
        return slice(first, last);
    }

    private long weight(long index) {
        return ENTRY_OVERHEAD + (long) entries.get(at(index)).command().length();
    }
}
