package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.client.probe.DeclaredKeys;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.product.descriptor.Declaration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** Sends a descriptor's declaration of keys to a running cluster. */
final class KeyDeclarer {
    private KeyDeclarer() {
    }

    /** Returns the keys of one cluster. A batch goes first to the endpoint that has been the fastest. */
    static DeclaredKeys of(Declaration declaration, DescribedNodes cluster) {
        Map<Integer, Long> durations = new HashMap<>();
        // Not from the seed, so that a repeated run on an existing cluster never meets its old keys.
        return new DeclaredKeys("longhaul-" + UUID.randomUUID().toString().substring(0, 8) + "-", batch -> {
            List<Integer> endpoints = cluster.clientEndpoints().stream()
                    .sorted(Comparator.comparingLong(node -> durations.getOrDefault(node, 0L))).toList();
            long begun = System.nanoTime();
            send(declaration, cluster, batch, endpoints);
            durations.put(endpoints.get(0), System.nanoTime() - begun);
        });
    }

    private static void send(Declaration declaration, DescribedNodes cluster, List<String> batch,
            List<Integer> endpoints) {
        String list = batch.stream().map(key -> declaration.each().with(Map.of("key", key)))
                .collect(Collectors.joining(declaration.separator()));
        ClusterFailure.whileDoing("declaring keys", () -> {
            cluster.setUp.ask(declaration.step(), endpoints, node -> {
                Map<String, String> values = new HashMap<>(cluster.names.secrets());
                values.put(Declaration.KEYS, list);
                return values;
            }, "did not accept " + cluster.system.spots().at(Declaration.KEY), () -> true);
            return batch;
        });
    }
}
