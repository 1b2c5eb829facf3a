package dev.longhaul.chaos.workload;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Names the probe keys of one cluster, and remembers the acknowledged ones. Used on the probes' thread. */
final class ProbeKeys {
    private static final int LETTERS = 26;
    private static final int SAMPLE = 8;

    private final String prefix;
    private final Set<String> unverified = new LinkedHashSet<>();
    private final Set<String> found = new LinkedHashSet<>();
    private final Set<String> missing = new LinkedHashSet<>();
    private int series;
    private int taken;

    ProbeKeys(String prefix) {
        this.prefix = prefix;
    }

    String nextSeries(String purpose) {
        return purpose + "-" + series++;
    }

    /** Keys differ at both ends, so that they spread over shards by range, by hash and by suffix. */
    String key(String name, long number) {
        SplittableRandom random = new SplittableRandom((long) name.hashCode() << Integer.SIZE | number);
        return prefix + (char) ('a' + random.nextInt(LETTERS)) + (char) ('a' + random.nextInt(LETTERS)) + "-" + name
                + "-" + number;
    }

    /** Counts a new key, unless the cluster has reached its limit. */
    boolean take() {
        taken = Math.min(taken, Probes.MAX_KEYS) + 1;
        return taken <= Probes.MAX_KEYS;
    }

    void acknowledged(String key) {
        unverified.add(key);
    }

    /** Returns whether a key was acknowledged, and has had no read-back yet. */
    boolean isNew(String key) {
        return unverified.contains(key);
    }

    void verified(String key, boolean present) {
        unverified.remove(key);
        (present ? missing : found).remove(key);
        (present ? found : missing).add(key);
    }

    /** Returns the keys that their latest read-back found. */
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
