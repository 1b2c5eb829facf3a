package dev.longhaul.chaos.simulator;

import dev.longhaul.raft.ReadKind;
import java.util.List;

/**
 * What the nodes of a simulated cluster do beside taking part.
 *
 * @param snapshotAfter so many entries after the last snapshot each takes the next; 0: never
 * @param reads how clients' reads are made sure to be current, in turn
 * @param sessions whether clients ask again for writes that get no answer, which are applied once all the same
 * @param firstMembers so many nodes are members at first, and others may come and go; 0: all are, and stay
 * @param losesDisks whether a member may find its disk empty at a start; none is told whether that is because the cluster is new
 */
public record Behaviour(int snapshotAfter, List<ReadKind> reads, boolean sessions, int firstMembers,
        boolean losesDisks) {
    /** The log is never compacted, and reads go through it. */
    public static final Behaviour PLAIN = new Behaviour(0, List.of(ReadKind.LOG), false, 0);

    /** Each member has its disk for ever, and knows when it begins a new cluster. */
    public Behaviour(int snapshotAfter, List<ReadKind> reads, boolean sessions, int firstMembers) {
        this(snapshotAfter, reads, sessions, firstMembers, false);
    }

    public Behaviour {
        reads = List.copyOf(reads);
        if (snapshotAfter < 0) {
            throw new IllegalArgumentException("the number of entries between snapshots must be 0 (no snapshots) or"
                    + " more, not " + snapshotAfter);
        }
        if (reads.isEmpty()) {
            throw new IllegalArgumentException("at least one kind of read is required");
        }
    }

    /** Whether members come and go. */
    public boolean changes() {
        return firstMembers > 0;
    }

    /** Whether they take snapshots. */
    public boolean snapshots() {
        return snapshotAfter > 0;
    }
}
