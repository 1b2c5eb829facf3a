package dev.longhaul.chaos.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.random.Streams;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A deployment's write latency trial takes a full sample. */
class LongWindowTest {
    @Test
    void itLastsForOverAHundredWrites() {
        Plan.WorldPlan plan = Plan.of(new RunProperties(Map.of("deployments", "stretched", "trials", "20",
                "client.rate", "0.1", "latency.rate", "1")).decision(1)).worlds().get(0);
        Trials trials = plan.cells().get(0).in(plan.world());
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS);
                Cluster cluster = Cluster.open(backend, plan.world(), new NodeOptions(trials.timeouts(), "all"),
                        new Streams(1), line -> {})) {
            TrialResult result = new WritesTrial(trials, "t1", 0, Long.MAX_VALUE).run(cluster, new Streams(2));

            assertThat(result.reason()).isEmpty();
            assertThat(result.phases().to() - result.phases().from()).isEqualTo(101 * Trials.SECOND);
        }
    }
}
