package dev.longhaul.results.safety.answer;

import dev.longhaul.results.record.Operation;
import java.util.List;

/**
 * An invariant broken.
 *
 * @param t when the operation or the second leadership began, ns since the run's origin
 * @param end when the operation ended; {@code t} for a leadership
 * @param kind which invariant
 * @param detail for a person: nodes, terms, key, versions
 * @param evidence the operations that contradict each other, the older first, and last the one that {@code t} and {@code end} are of; of a lost
 *            write that itself and the read that misses it. Empty for a leadership
 * @param ruling what the run's RPO makes of it
 */
public record Violation(long t, long end, String cluster, String trial, Kind kind, String detail,
        List<Operation> evidence, Ruling ruling) {
    /** Whether an RPO above 0 allows a violation. The reasons against it come first, the gravest at the top. */
    public enum Ruling {
        /** Both sides of a partition acknowledged writes. */
        TWO_PRIMARIES,
        /** Newer writes survived. */
        OLDER_DATA,
        /** The write was made after the failover, survived it, or was lost without one. */
        NO_FAILOVER,
        /** No older probe write is known to have survived, or the probes had reached their limit of keys. */
        UNBOUNDED,
        BEYOND_RPO,
        /** One of the latest writes before a failover was lost, or a read missed only such writes. */
        ALLOWED,
        /** The RPO is 0, or no allowed loss explains the violation. */
        NONE
    }

    /** What was broken. */
    public enum Kind {
        /** Two nodes were Leader in one term. */
        SAME_TERM_LEADERS,
        /** What the simulator sees of a cluster from inside. */
        BROKEN_INVARIANT,
        /** An acknowledged write is gone. */
        LOST_WRITE,
        /** Keys of a fill were missing or wrong after a catch-up, a node replacement or a restore. */
        LOST_DATA,
        /** A read returned less than a write acknowledged before the read began. */
        STALE_READ,
        /** The same by a read that asked for one node's local state: allowed, and counted. */
        STALE_LOCAL_READ,
        /** No order of a key's operations explains all answers. */
        NOT_LINEARIZABLE,
        /** One change was seen to take effect twice. */
        DUPLICATED_EFFECT,
        /** A process read something older than what it had read before. */
        READ_BACKWARDS,
        /** A process did not read what it had written before. */
        OWN_WRITE_MISSED,
        /** Two held one lock. */
        TWO_HOLDERS,
        /** Reads kept returning a value that nobody had written, in place of an acknowledged one. */
        CORRUPTED_VALUE,
        /** Reads kept finding a key whose delete had been acknowledged. */
        DELETE_UNDONE,
        /** Reads of an acknowledged key kept failing, although newer keys were readable at the same node. */
        UNREADABLE_VALUE,
        /** Two primaries both acknowledged writes, and did not converge after the heal. */
        DIVERGED
    }

    public Violation {
        evidence = List.copyOf(evidence);
    }

    public Violation(long t, long end, String cluster, String trial, Kind kind, String detail,
            List<Operation> evidence) {
        this(t, end, cluster, trial, kind, detail, evidence, Ruling.NONE);
    }

    /** Without operations to show. */
    public Violation(long t, long end, String cluster, String trial, Kind kind, String detail) {
        this(t, end, cluster, trial, kind, detail, List.of());
    }

    /** Of an operation, which ends its evidence. */
    public static Violation of(Kind kind, String detail, Operation... evidence) {
        Operation last = evidence[evidence.length - 1];
        return new Violation(last.invoked(), last.end(), last.cluster(), last.trial(), kind, detail, List.of(evidence));
    }

    public Violation with(Ruling other) {
        return new Violation(t, end, cluster, trial, kind, detail, evidence, other);
    }

    /** Returns whether the RPO allows it. Then it is shown and counted, but is not unsafe. */
    public boolean allowed() {
        return ruling == Ruling.ALLOWED;
    }

    /** Returns whether an acknowledged write was lost, corrupted or left unreadable. */
    public boolean losesWrite() {
        return kind == Kind.LOST_WRITE || kind == Kind.CORRUPTED_VALUE
                || kind == Kind.UNREADABLE_VALUE;
    }

    /** Of a stale read how long before it the write that it does not know was acknowledged, ns; 0 for others. */
    public long age() {
        boolean stale = kind == Kind.STALE_READ || kind == Kind.STALE_LOCAL_READ;
        return stale && evidence.size() == 2 ? evidence.get(1).invoked() - evidence.get(0).end() : 0;
    }
}
