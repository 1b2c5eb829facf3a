package dev.longhaul.chaos.client.probe;

import dev.longhaul.chaos.client.LoadSite;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** The keys that a cluster stored before its first fault. Used on the probes' thread. */
final class OldSecrets {
    private static final int MAX_CANDIDATES = 96;
    /** Half of this many keys probably reach a given tenth of the shards. */
    private static final int ENOUGH_CANDIDATES = 60;

    /** For each key, oldest first: the clients that have read it. */
    private final Map<String, BitSet> candidates = new LinkedHashMap<>();
    private final List<String> old = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(1);
    private boolean chosen;
    /** How many clients must have read a key. A linearizable read needs no such proof. */
    private int readers;
    private volatile boolean ready;
    private volatile boolean enough;

    void require(LoadSite site) {
        readers = site.local() ? site.clients().size() : 0;
    }

    void acknowledged(String key) {
        if (!chosen && candidates.size() < MAX_CANDIDATES) {
            candidates.put(key, new BitSet());
            ready |= readers == 0;
            enough = candidates.size() >= ENOUGH_CANDIDATES;
        }
    }

    void found(String key, int client) {
        Optional.ofNullable(candidates.get(key)).ifPresent(clients -> {
            clients.set(client);
            ready |= clients.cardinality() >= readers;
        });
    }

    /** Returns whether some key would qualify. Any thread may call this. */
    boolean isReady() {
        return ready;
    }

    /** Any thread may call this. */
    boolean isEnough() {
        return enough;
    }

    /** Takes the older half of the keys. The loss of the latest writes is for the read-back to find. */
    void choose() {
        candidates.entrySet().stream().limit((candidates.size() + 1) / 2)
                .filter(one -> one.getValue().cardinality() >= readers).map(Map.Entry::getKey).forEach(old::add);
        candidates.clear();
        chosen = true;
    }

    /** Returns the oldest key that a client has yet to read before the first fault. */
    Optional<String> candidate(int client) {
        return candidates.entrySet().stream().filter(one -> !one.getValue().get(client)).map(Map.Entry::getKey)
                .findFirst();
    }

    Optional<String> any() {
        return old.isEmpty() ? Optional.empty() : Optional.of(old.get(random.nextInt(old.size())));
    }

    List<String> all() {
        return List.copyOf(old);
    }

    void lost(String key) {
        old.remove(key);
    }
}
