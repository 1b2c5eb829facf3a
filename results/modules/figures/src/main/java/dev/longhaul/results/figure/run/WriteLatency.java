package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.statistics.Sample;
import java.util.OptionalLong;

/**
 * Writes of the clients in one region while the leader was in another, from their intended start.
 *
 * @param client region
 * @param leader region, or {@link #NO_LEADER}
 * @param bound lower bound by the world's round trips: RTT(client, leader) + commit bound, without a leader by the node that is best for the client; empty where a link is not known
 * @param latency in ns; censored for the writes that timed out
 * @param refused writes certainly not done
 * @param unknown writes that may have been done
 * @param moved acknowledged writes during which the leadership changed, in no latency
 */
public record WriteLatency(String client, String leader, OptionalLong bound, Sample latency, long refused,
        long unknown, long moved) {
    /** The nanoseconds that a write may take beyond its links and disk, because processing is independent of distance. */
    public static final double PROCESSING = 2e6;
    /** Stands for the leader's region where nobody ever leads. */
    public static final String NO_LEADER = "";

    /** Whether a leader was there that the writes went through. */
    public boolean led() {
        return !leader.equals(NO_LEADER);
    }
}
