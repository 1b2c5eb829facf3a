package dev.longhaul.raft;

import java.util.List;
import java.util.Optional;

/**
 * What storage found at start: the durable state of an earlier life, or {@link #EMPTY}.
 *
 * @param snapshot the latest; the state machine is to begin with what it says
 * @param log all durable entries after it, in order and without a gap
 * @param votesFrom how far the log must go before the server votes or stands; see {@link #joining}, {@link #UNSURE} and {@link #FOLLOWS}
 */
public record Recovered(HardState hardState, Snapshot snapshot, List<Entry> log, long votesFrom) {
    /** In the place of {@link #votesFrom}: it is not known whether the server has lost anything. */
    static final long UNSURE = Long.MAX_VALUE;
    /** Likewise: it has lost its data, and gets the log, but has not heard yet how far that must go. */
    static final long FOLLOWS = UNSURE - 1;

    /** Of a server of a cluster that is known to be new. */
    public static final Recovered EMPTY = new Recovered(HardState.INITIAL, List.of());

    /** Without a snapshot; the log begins with index 1. */
    public Recovered(HardState hardState, List<Entry> log) {
        this(hardState, Snapshot.NONE, log, 0);
    }

    /**
     * Of a first member that starts without data: the cluster may be new, or this server may have lost what it had promised. It finds that out by
     * itself.
     */
    public static Recovered unsure() {
        return new Recovered(HardState.INITIAL, Snapshot.NONE, List.of(), UNSURE);
    }

    /** Whether nothing was ever written. */
    public boolean isEmpty() {
        return hardState.equals(HardState.INITIAL) && snapshot.equals(Snapshot.NONE) && log.isEmpty();
    }

    /**
     * The same, of a server that began without data in a cluster that had some. It may have been a member before, and have lost what it had promised: so it
     * hears no leader of a term before that in which it was let in, and votes only when it has all that was committed then.
     *
     * @param term of the cluster when it was let in
     * @param committed index of the last entry that was committed then
     */
    public Recovered joining(long term, long committed) {
        HardState state = hardState.currentTerm() < term
                ? new HardState(term, Optional.empty())
                : hardState;
        return new Recovered(state, snapshot, log, committed);
    }
}
