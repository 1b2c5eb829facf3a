package dev.longhaul.chaos.workload;

import dev.longhaul.chaos.workload.Mix.Share;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the clients do: each client region runs one open-loop client.
 *
 * @param mix how often they do what
 * @param rate operations a second and client, above 0 to 10000
 * @param keys how many keys they share, 1 to 1000; each written value is one that no other operation writes
 * @param distribution of the operations over the keys
 * @param valueBytes least length of a written value, 0 to 65536
 * @param opTimeout nanoseconds from an operation's intended start until its client gives up
 * @param keyPrefix start of each key; a prefix of its own gives a load keys that nobody wrote before
 */
public record Workload(Mix mix, double rate, int keys, KeyDistribution distribution, int valueBytes, long opTimeout,
        String keyPrefix) {
    private static final long SECOND = 1_000_000_000L;
    private static final int LONGEST_PREFIX = 64;

    /** Workloads by name: each makes each key one kind of object, which a checker knows. */
    public enum Kind {
        /** Writes and reads. */
        MIXED("mixed", Mix.ofPuts(0.5, 0)),
        /** Writes, compare-and-set and reads: a register. */
        REGISTER("register", new Mix(Map.of(Share.GET, 0.4, Share.PUT, 0.3, Share.CAS, 0.3))),
        /** Lists that grow, and reads of them. */
        APPEND("append", new Mix(Map.of(Share.GET, 0.5, Share.APPEND, 0.5))),
        /** Numbers that grow, and reads of them. */
        COUNTER("counter", new Mix(Map.of(Share.GET, 0.5, Share.ADD, 0.5))),
        /** Locks that clients acquire and release, and reads of who holds them. */
        LOCK("lock", new Mix(Map.of(Share.GET, 0.2, Share.LOCK, 0.8))),
        /** Reads alone, but for one write of each key at the start. */
        READ_ONLY("read-only", new Mix(Map.of(Share.GET, 1.0)));

        private final String text;
        private final Mix mix;

        Kind(String text, Mix mix) {
            this.text = text;
            this.mix = mix;
        }

        /** How people spell it. */
        public String text() {
            return text;
        }

        /** How often its clients do what. */
        public Mix mix() {
            return mix;
        }

        /** The names of all. */
        public static List<String> names() {
            return Stream.of(values()).map(Kind::text).toList();
        }

        /** That of one of the {@link #names}. */
        public static Kind of(String name) {
            return values()[names().indexOf(name)];
        }
    }

    public Workload {
        require(rate > 0 && rate <= 10_000, "rate", rate, "greater than 0 and at most 10000 operations per second");
        require(keys >= 1 && keys <= 1000, "keys", keys, "1 to 1000");
        require(valueBytes >= 0 && valueBytes <= 65_536, "valueBytes", valueBytes, "0 to 65536");
        require(opTimeout > 0, "opTimeout", opTimeout, "above 0 ns");
        require(isPrefix(keyPrefix), "keyPrefix", keyPrefix, "at most " + LONGEST_PREFIX
                + " letters, digits, '.', '_' or '-'");
    }

    /**
     * Writes and reads on keys that are all alike.
     *
     * @param puts share of writes, 0 to 1; the rest is reads
     * @param staleReads share of the reads that ask the believed leader for its local state without the log, 0 to 1
     */
    public Workload(double rate, double puts, double staleReads, int keys, int valueBytes, long opTimeout,
            String keyPrefix) {
        this(Mix.ofPuts(puts, staleReads), rate, keys, KeyDistribution.UNIFORM, valueBytes, opTimeout, keyPrefix);
    }

    private static boolean isPrefix(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean letter = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z';
            if (!letter && !(c >= '0' && c <= '9') && "._-".indexOf(c) < 0) {
                return false;
            }
        }
        return text.length() <= LONGEST_PREFIX;
    }

    private static void require(boolean holds, String name, Object value, String range) {
        if (!holds) {
            throw new IllegalArgumentException("workload: " + name + " must be " + range + ", not " + value);
        }
    }

    /** One of the workloads by name, on few keys: what fault trials run. */
    public static Workload of(Kind kind, double rate, String keyPrefix) {
        return new Workload(kind.mix(), rate, 4, KeyDistribution.UNIFORM, 0, 5 * SECOND, keyPrefix);
    }

    /** Half writes, half reads on few keys. */
    public static Workload mixed(double rate, String keyPrefix) {
        return of(Kind.MIXED, rate, keyPrefix);
    }

    /**
     * Writes only, 100 bytes each: what write latency is measured with. On many keys, as products such as OpenBao take one write of a key at a time,
     * and its wait for another is no distance.
     */
    public static Workload writes(double rate, String keyPrefix) {
        return new Workload(rate, 1, 0, 500, 100, 5 * SECOND, keyPrefix);
    }

    /** The same with this share of the reads local to the believed leader. */
    public Workload withStaleReads(double share) {
        return new Workload(mix.withStaleReads(share), rate, keys, distribution, valueBytes, opTimeout, keyPrefix);
    }

    /** The same with this time-out in nanoseconds. */
    public Workload withOpTimeout(long nanos) {
        return new Workload(mix, rate, keys, distribution, valueBytes, nanos, keyPrefix);
    }

    /** Returns this workload with another number of requests per second. */
    public Workload withRate(double perSecond) {
        return new Workload(mix, perSecond, keys, distribution, valueBytes, opTimeout, keyPrefix);
    }

    /** Returns this workload with other shares of operations. */
    public Workload withMix(Mix other) {
        return new Workload(other, rate, keys, distribution, valueBytes, opTimeout, keyPrefix);
    }

    /** The same on so many keys. */
    public Workload onKeys(int number) {
        return new Workload(mix, rate, number, distribution, valueBytes, opTimeout, keyPrefix);
    }

    /** The same with its operations spread so over the keys. */
    public Workload spread(KeyDistribution another) {
        return new Workload(mix, rate, keys, another, valueBytes, opTimeout, keyPrefix);
    }

    /** What one of its clients does. */
    public Workload of(int client) {
        return distribution.isOwn() ? withKeyPrefix(keyPrefix + "c" + client + "-") : this;
    }

    /** The same on other keys. */
    public Workload withKeyPrefix(String prefix) {
        return new Workload(mix, rate, keys, distribution, valueBytes, opTimeout, prefix);
    }
}
