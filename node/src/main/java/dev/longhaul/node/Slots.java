package dev.longhaul.node;

import dev.longhaul.raft.Bytes;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Keys and what they hold. One thread changes them, while another may read them as they were at one moment: what changes from then on is kept
 * apart, and put back bit by bit when the other is done. So a snapshot costs the event loop next to nothing, however much there is.
 */
public final class Slots {
    /** What a key holds that was removed. */
    private static final Slot GONE = new Slot(0, Bytes.EMPTY);

    private final Map<Bytes, Slot> slots = new HashMap<>();
    /** Linked, because {@link #settle} would otherwise scan all the emptied buckets again for each entry. */
    private final Map<Bytes, Slot> changes = new LinkedHashMap<>();
    private boolean frozen;

    /** @param version index of the entry that wrote the value */
    public record Slot(long version, Bytes value) {}

    /** Null when the key holds nothing. */
    Slot get(Bytes key) {
        Slot changed = changes.isEmpty() ? null : changes.get(key);
        if (changed != null) {
            return changed == GONE ? null : changed;
        }
        return slots.get(key);
    }

    void put(Bytes key, Slot slot) {
        if (frozen) {
            changes.put(key, slot);
        } else {
            changes.remove(key);
            slots.put(key, slot);
        }
    }

    /** What the key held; null when it was nothing. */
    Slot remove(Bytes key) {
        Slot before = get(key);
        if (frozen) {
            changes.put(key, GONE);
        } else {
            changes.remove(key);
            slots.remove(key);
        }
        return before;
    }

    /** All as it is now, for another thread, until {@link #thaw}. */
    Map<Bytes, Slot> freeze() {
        settle(Integer.MAX_VALUE);
        frozen = true;
        return Collections.unmodifiableMap(slots);
    }

    /** Returns the current contents, without disturbing a snapshot that is being written. */
    Map<Bytes, Slot> copy() {
        Map<Bytes, Slot> copy = new HashMap<>(slots);
        copy.putAll(changes);
        copy.values().removeIf(slot -> slot == GONE);
        return copy;
    }

    void thaw() {
        frozen = false;
    }

    /** Puts back up to {@code most} of what changed meanwhile. */
    void settle(int most) {
        if (frozen || changes.isEmpty()) {
            return;
        }
        Iterator<Map.Entry<Bytes, Slot>> all = changes.entrySet().iterator();
        for (int left = most; left > 0 && all.hasNext(); left--) {
            Map.Entry<Bytes, Slot> change = all.next();
            if (change.getValue() == GONE) {
                slots.remove(change.getKey());
            } else {
                slots.put(change.getKey(), change.getValue());
            }
            all.remove();
        }
    }
}
