package dev.longhaul.chaos.client.probe;

import dev.longhaul.results.record.Probe;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Names the probe keys of one cluster, and remembers the acknowledged ones. Used on the probes' thread. */
final class ProbeKeys {
    private static final int LETTERS = 26;
    private static final int SAMPLE = 8;

    final OldSecrets old = new OldSecrets();
    final String prefix;
    private final Set<String> unverified = new LinkedHashSet<>();
    private final Set<String> found = new LinkedHashSet<>();
    private final Set<String> missing = new LinkedHashSet<>();
    private final Set<String> deleted = new HashSet<>();
    /** The keys that updates have created. */
    private final Set<String> existing = new HashSet<>();
    private final Set<String> unreadable = new HashSet<>();
    /** The latest key of each node, in the order of their acknowledgments. */
    private final Map<Integer, String> latest = new LinkedHashMap<>();
    private BooleanSupplier hasRoom = () -> true;
    private final Set<List<Object>> served = ConcurrentHashMap.newKeySet();
    private volatile boolean full;
    private volatile boolean refusalRecorded;
    private long updates;
    private int series;
    private int taken;

    ProbeKeys(String prefix) {
        this.prefix = prefix;
    }

    String nextSeries(String purpose) {
        return purpose + "-" + series++;
    }

    /**
     * Keys differ at both ends, so that they spread over shards by range, by hash and by suffix. The last digit is
     * shuffled, because the number also decides whether a probe opens a connection.
     */
    String key(String name, long number) {
        long seed = (long) name.hashCode() << Integer.SIZE;
        List<Integer> digits = new ArrayList<>(List.of(0, 1, 2, 3, 4, 5, 6, 7, 8, 9));
        int decade = digits.size();
        Collections.shuffle(digits, new Random(new SplittableRandom(seed | number / decade).nextLong()));
        SplittableRandom random = new SplittableRandom(seed | number);
        return prefix + (char) ('a' + random.nextInt(LETTERS)) + (char) ('a' + random.nextInt(LETTERS)) + "-" + name
                + "-" + (number - number % decade + digits.get((int) (number % decade)));
    }

    /** Returns one of the keys that a client keeps updating. */
    String updated(int client, int number) {
        return key("updated-" + client, number);
    }

    String nextValue(String key) {
        return key + "." + updates++;
    }

    /** Returns whether a text is the value of some update of a key. */
    static boolean isUpdate(String key, String text) {
        return text.matches(Pattern.quote(key) + "\\.\\d{1,18}");
    }

    void created(String key) {
        existing.add(key);
    }

    boolean exists(String key) {
        return existing.contains(key);
    }

    void limitBy(BooleanSupplier room) {
        hasRoom = room;
    }

    /** Counts a new key, unless the cluster has reached its limit. */
    boolean take() {
        full = taken >= Probes.MAX_KEYS || !hasRoom.getAsBoolean();
        taken += full ? 0 : 1;
        return !full;
    }

    /** Any thread may call this. */
    boolean isFull() {
        return full;
    }

    void served(Probe probe) {
        served.add(List.of(probe.client(), probe.kind()));
    }

    /** Any thread may call this. */
    boolean hasServed(String region, Probe.Kind kind) {
        return served.contains(List.of(region, kind));
    }

    boolean isLoginRefused() {
        return refusalRecorded;
    }

    /** Notes that the login's refusal is being recorded, and returns whether it is the first time. */
    boolean recordRefusal() {
        boolean first = !refusalRecorded;
        refusalRecorded = true;
        return first;
    }

    void acknowledged(String key) {
        unverified.add(key);
    }

    /** Also notes which node acknowledged the write. */
    void acknowledged(String key, int node) {
        acknowledged(key);
        latest.remove(node);
        latest.put(node, key);
    }

    /** Returns the key that any other node has acknowledged last. A partitioned node cannot have heard of it. */
    Optional<String> latestNotAt(int node) {
        return latest.entrySet().stream().filter(entry -> entry.getKey() != node).map(Map.Entry::getValue)
                .reduce((earlier, later) -> later);
    }

    /** The delete of a key was acknowledged, so its read-back must not find it. */
    void deleted(String key) {
        deleted.add(key);
        unverified.add(key);
    }

    boolean isDeleted(String key) {
        return deleted.contains(key);
    }

    boolean hasDeleted() {
        return !deleted.isEmpty();
    }

    /** Returns whether a key was acknowledged, and has had no read-back yet. */
    boolean isNew(String key) {
        return unverified.contains(key);
    }

    boolean wasUnreadable(String key) {
        return unreadable.contains(key);
    }

    void verified(String key, Probe.Result result) {
        boolean present = result == Probe.Result.OK || result == Probe.Result.LAGGED;
        if (result == Probe.Result.UNREADABLE) {
            unreadable.add(key);
        } else {
            unreadable.remove(key);
        }
        if (result == Probe.Result.MISSING || result == Probe.Result.CORRUPTED) {
            old.lost(key);
        }
        unverified.remove(key);
        (present ? missing : found).remove(key);
        (present ? found : missing).add(key);
    }

    /** Returns the keys that were intact at their latest read-back. */
    Set<String> found() {
        return Collections.unmodifiableSet(found);
    }

    /** Returns the keys without a read-back, and a sample of the others from the oldest to the newest. */
    List<String> newAndSample() {
        List<String> older = List.copyOf(found);
        return Stream.concat(unverified.stream(), IntStream.range(0, older.isEmpty() ? 0 : SAMPLE)
                .mapToObj(step -> older.get(step * (older.size() - 1) / (SAMPLE - 1)))).toList();
    }

    List<String> all() {
        return Stream.of(unverified, missing, found).flatMap(Set::stream).toList();
    }

    void forget() {
        Stream.of(unverified, missing, found).forEach(Set::clear);
    }
}
