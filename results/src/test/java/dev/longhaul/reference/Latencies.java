package dev.longhaul.reference;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** "Write latency" in methodology.md. */
final class Latencies {
    private Latencies() {
    }

    /** Returns the latencies of each pair of client region and leader region. */
    static List<Values> of(List<Cluster> clusters) {
        Map<List<String>, List<Value>> pairs = new HashMap<>();
        for (Cluster cluster : clusters) {
            Leaders leaders = new Leaders(cluster);
            for (Line write : measuredWrites(cluster)) {
                Leaders.Leader leader = leaders.at(write.t());
                String leaderRegion = "";
                if (!cluster.hasTargets()) {
                    if (leader.node() < 0 || !leader.equals(leaders.at(write.end()))) {
                        continue;
                    }
                    leaderRegion = cluster.regions().get(leader.node());
                }
                // All clients of an existing cluster run on Longhaul's host.
                String client = cluster.trials().get(0).is("backend", "installation") ? "" : write.text("client");
                pairs.computeIfAbsent(List.of(client, leaderRegion), pair -> new ArrayList<>())
                        .add(latency(write));
            }
        }
        return pairs.values().stream().map(Values::new).toList();
    }

    /** A failed write is a lower bound. A figure may leave it out if the error came before the client's timeout. */
    private static Value latency(Line write) {
        long waited = write.end() - write.t();
        return write.ok()
                ? Value.exactly(waited)
                : Value.atLeast(waited).omissibleIf(waited < Cluster.SECOND || write.is("outcome", "refused"));
    }

    private static List<Line> measuredWrites(Cluster cluster) {
        List<Line> writes = new ArrayList<>();
        for (Line trial : cluster.validTrials("writes")) {
            if (10 * Cluster.linkError(trial) > fastestCommit(cluster, trial)) {
                continue;
            }
            cluster.operations().stream().filter(Line::writes)
                    .filter(write -> write.t() >= trial.phase("from") && write.t() < trial.phase("to"))
                    .forEach(writes::add);
        }
        return writes;
    }

    /** Returns the quorum RTT of the trial's leader, or of the best node, and 2 ms for processing. */
    private static long fastestCommit(Cluster cluster, Line trial) {
        List<Integer> nodes = IntStream.range(0, cluster.regions().size()).boxed().toList();
        List<Integer> voters = nodes.stream().filter(id -> !cluster.topology().nodes("non_voters").contains(id))
                .toList();
        long fastest = Long.MAX_VALUE;
        for (int leader : cluster.hasTargets() ? nodes : List.of((int) trial.number("leader"))) {
            long[] rtts = voters.stream().mapToLong(voter -> rtt(cluster, leader, voter)).sorted().toArray();
            fastest = Math.min(fastest, rtts[rtts.length / 2]);
        }
        return fastest + 2_000_000;
    }

    private static long rtt(Cluster cluster, long a, long b) {
        return cluster.topology().objects("links").stream()
                .filter(link -> link.number("from") == a && link.number("to") == b
                        || link.number("from") == b && link.number("to") == a)
                .mapToLong(link -> link.number("delay")).sum();
    }
}
