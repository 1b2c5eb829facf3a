package dev.longhaul.chaos.cluster;

/** What TCP's exponential backoff adds to a recovery. All times are in nanoseconds. */
public final class TcpBackoff {
    /** Linux's longest retransmission timeout. */
    private static final long LONGEST = 120_000_000_000L;
    /** Covers the first retransmission timeout, and the kernel's coarse timers. */
    private static final long MARGIN = 2_000_000_000L;
    private static final long POLL = 250_000_000L;
    private static final long MAX_POLL = 1_500_000_000L;
    private static final int WAIT_PER_POLL = 4;

    private TcpBackoff() {
    }

    /** Returns how long after a heal the next retransmission can come. Each wait is as long as all earlier ones. */
    public static long after(long faultLength) {
        return Math.min(faultLength, LONGEST) + MARGIN;
    }

    /** Waits until no connection between nodes is in backoff, or until the deadline. */
    public static void await(Cluster cluster, long deadline) {
        long begun = cluster.now();
        while (cluster.now() < deadline && cluster.retransmits()) {
            // Each poll starts processes in the pods, and walks the kernel's whole table of connections.
            long pause = Math.max(POLL, Math.min(MAX_POLL, (cluster.now() - begun) / WAIT_PER_POLL));
            cluster.advanceTo(Math.min(deadline, cluster.now() + pause));
        }
    }
}
