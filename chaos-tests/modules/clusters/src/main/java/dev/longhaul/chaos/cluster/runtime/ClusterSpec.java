package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.cluster.network.ToxiproxyNetwork;
import dev.longhaul.links.embedded.Settings;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The cluster for which a {@link NodeRuntime} is created.
 *
 * @param name unique within the run, such as {@code c1}
 * @param proxySettings the seed and the stall watch for the packet router, or for a proxy inside the harness
 * @param filled whether the cluster gets a fill. Its built-in nodes then have a heap of their own size, and cannot
 *        share containers with other clusters.
 */
public record ClusterSpec(String name, Layout layout, SystemUnderTest system, Settings proxySettings, boolean filled) {
    boolean hasBuiltInNodes() {
        return system.rest().isPresent();
    }

    /** Returns the sysctls of each process that has any. */
    Map<Integer, Map<String, String>> sysctls() {
        Map<Integer, Map<String, String>> all = new HashMap<>();
        for (int process = 0; process < layout.size(); process++) {
            all.put(process,
                    system.sysctls(layout.isNode(process) ? Optional.empty() : Optional.of(layout.companion(process))));
        }
        all.values().removeIf(Map::isEmpty);
        return all;
    }

    ToxiproxyNetwork.Cluster links() {
        return new ToxiproxyNetwork.Cluster(name, layout.whole(), system.answersRideBack());
    }
}
