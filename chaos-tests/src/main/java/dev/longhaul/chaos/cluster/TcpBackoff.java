package dev.longhaul.chaos.cluster;

import org.apiguardian.api.API;

/** What TCP's exponential backoff adds to a recovery. All times are in nanoseconds. */
@API(status = API.Status.INTERNAL)
public final class TcpBackoff {
    /** Linux's longest retransmission timeout. */
    private static final long LONGEST = 120_000_000_000L;
    /** Covers the first retransmission timeout, and the kernel's coarse timers. */
    private static final long MARGIN = 2_000_000_000L;
    private static final long POLL = 250_000_000L;

    private TcpBackoff() {
    }

    /** Returns how long after a heal the next retransmission can come. Each wait is as long as all earlier ones. */
    public static long after(long faultLength) {
        return Math.min(faultLength, LONGEST) + MARGIN;
    }

    /** Waits until no connection between nodes is in backoff, or until the deadline. */
    public static void await(Cluster cluster, long deadline) {
        while (cluster.now() < deadline && cluster.retransmits()) {
            cluster.advanceTo(Math.min(deadline, cluster.now() + POLL));
        }
    }
}
