package dev.longhaul.chaos.system;

import com.fasterxml.jackson.core.JsonPointer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Asks a product whether it still counts all its voters, with the setup step that first waited for them. */
record VoterCount(DescribedNodes cluster) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Describes a count that falls short. A product that cannot answer has not said that it lost a voter. */
    Optional<String> shortfall() throws InterruptedException {
        // An operator's steps may change the membership on purpose.
        for (SetUpStep step : cluster.system.steps().isEmpty() ? cluster.system.setUp() : List.<SetUpStep>of()) {
            for (Map.Entry<JsonPointer, Template> size : step.until().sizes().entrySet()) {
                if (step.onlyWaits() && List.of("${voters}", "${nodes}").contains(size.getValue().text())) {
                    int wanted = Integer.parseInt(size.getValue().with(cluster.names.of(0)));
                    return count(step, size.getKey()).filter(found -> found < wanted)
                            .map(found -> "the product counted only " + found + " of its " + wanted + " members");
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Integer> count(SetUpStep step, JsonPointer list) throws InterruptedException {
        for (int node = 0; node < cluster.nodes.size(); node++) {
            try {
                int found = cluster.send(node, step.ask().with(cluster.names.of(node)), TIMEOUT).at(list).size();
                if (found > 0) {
                    return Optional.of(found);
                }
            } catch (IOException silent) {
                continue;
            }
        }
        return Optional.empty();
    }
}
