package dev.longhaul.chaos.cluster;

import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.Timeouts;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of a cluster's nodes. Third-party systems use only the timeouts. A real built-in node receives the
 * configuration as arguments ({@code own.OwnDeployment}), and a simulated one as Raft options
 * ({@code simulated.RaftNodes}).
 *
 * @param fill the data that the cluster will be loaded with, so that quotas and heaps can be sized for it
 * @param shortLog whether catch-up trials are planned, for which the nodes may keep a shorter log than usual
 */
public record NodeOptions(Timeouts timeouts, Protections protections, NodeTuning tuning, Optional<FillRecord> fill,
        boolean shortLog) {
    /** The flag for the timeouts of individual nodes, as a comma-separated list of {@code ID:MIN-MAX/HEARTBEAT}. */
    public static final String NODE_TIMEOUTS = "--node-timeouts";
    private static final long SENSITIVE_UP_TO = 100_000_000L;

    /** Creates the configuration of a cluster without a fill. */
    public NodeOptions(Timeouts timeouts, Protections protections, NodeTuning tuning) {
        this(timeouts, protections, tuning, Optional.empty(), false);
    }

    /** @param protection {@code all}, {@code none}, or a list of prevote, checkquorum and stickiness */
    public NodeOptions(Timeouts timeouts, String protection) {
        this(timeouts, Protections.parse(protection), NodeTuning.NONE);
    }

    /** Returns the configuration of one node, with that node's own timeouts. */
    public NodeOptions of(int node) {
        return new NodeOptions(tuning.nodeTimeouts().getOrDefault(node, timeouts), protections,
                tuning.without(NodeParameter.NodeTimeouts.class::isInstance), fill, shortLog);
    }

    /** Returns the longest delay, in nanoseconds, that is negligible compared with the shortest timeout of any node. */
    public long smear() {
        return tuning.nodeTimeouts().values().stream().mapToLong(Timeouts::smear).reduce(timeouts.smear(), Math::min);
    }

    /** Returns the IDs of the preferred leaders. If there are none, the elected node stays leader. */
    public List<Integer> preferredLeaders() {
        return tuning.preferredLeaders();
    }

    /** Returns a copy with this election timer as its only optional setting. */
    public NodeOptions timedBy(ElectionTimer timer) {
        return new NodeOptions(timeouts, protections, new NodeTuning(List.of(new NodeParameter.Timer(timer))));
    }

    /**
     * Returns whether a process that starts on the host could disturb an election, because no timeout exceeds 100 ms.
     * {@code real.StartGate} then keeps other clusters from starting processes until the failover has ended.
     */
    public boolean sensitive() {
        return timeouts.max() <= SENSITIVE_UP_TO;
    }
}
