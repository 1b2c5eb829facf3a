package dev.longhaul.chaos.product.cluster;

import com.fasterxml.jackson.core.JsonPointer;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.results.record.Reason;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Asks a product whether it still counts all its voters, with the setup step that waits for them. */
record VoterCount(DescribedNodes cluster, SetUpStep step, JsonPointer list, int wanted) {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Is empty if the descriptor has no such step, or if its operator's steps may change the membership on purpose. */
    static Optional<VoterCount> of(DescribedNodes cluster) {
        Map<String, String> values = cluster.names.of(0);
        return cluster.system.setUp().stream()
                .filter(step -> cluster.system.steps().isEmpty() && step.onlyWaits()
                        && step.ask().names().allMatch(values::containsKey))
                .flatMap(step -> step.until().sizes().entrySet().stream()
                        .filter(size -> List.of("${voters}", "${nodes}").contains(size.getValue().text()))
                        .map(size -> new VoterCount(cluster, step, size.getKey(),
                                Integer.parseInt(size.getValue().with(values)))))
                .findFirst();
    }

    /** Expects the present count, because an existing cluster may have non-voters, or nodes that are not listed. */
    Optional<VoterCount> asItIs() {
        return count().map(found -> new VoterCount(cluster, step, list, found));
    }

    /** Describes a count that falls short. A product that cannot answer has not said that it lost a voter. */
    Optional<Reason> shortfall() {
        return count().filter(found -> found < wanted)
                .map(found -> Reason.own("the product counted only " + found + " of its " + wanted + " members"));
    }

    private Optional<Integer> count() {
        return ClusterFailure.whileDoing("counting the voters", () -> {
            for (int node = 0; node < cluster.nodes.size(); node++) {
                try {
                    int found = cluster.send(node, cluster.names.request(step.ask(), cluster.names.of(node)), TIMEOUT)
                            .at(list).size();
                    if (found > 0) {
                        return Optional.of(found);
                    }
                } catch (IOException silent) {
                    continue;
                }
            }
            return Optional.empty();
        });
    }
}
