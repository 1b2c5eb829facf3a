package dev.longhaul.reference;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
                        .add(Value.exactly(write.end() - write.t()));
            }
        }
        return pairs.values().stream().map(Values::new).toList();
    }

    private static List<Line> measuredWrites(Cluster cluster) {
        List<Line> writes = new ArrayList<>();
        for (Line trial : cluster.validTrials("writes")) {
            cluster.operations().stream().filter(operation -> operation.writes() && operation.ok())
                    .filter(write -> write.t() >= trial.phase("from") && write.t() < trial.phase("to"))
                    .forEach(writes::add);
        }
        return writes;
    }
}
