package dev.longhaul.chaos.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.RunConfig;
import dev.longhaul.chaos.scenario.RunProperties;
import dev.longhaul.chaos.scenario.Trials;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.RunHeader;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SharedLoadTest {
    @Test
    void addedTrialsKeepTheLoadOfEachEarlierConfiguration() {
        RunConfig config = new RunProperties(Map.of("systems", "etcd,openbao")).decision(1);
        Plan plan = Plan.of(config);
        List<TrialQueue> queues = Scheduler.queues(plan, true);
        try (Backend backend = Backend.open("simulated", ImageNames.DEFAULTS)) {
            RunHeader header = new Header(config, plan, backend, List.of(), "run", Instant.EPOCH).running();
            EarlierTrials earlier = new EarlierTrials(Path.of("earlier"), header, 0, 0, 0, List.of(),
                    List.of(new SustainedLoad(0, "c2", "", queues.get(1).plan().cell(), "", 1, 0.2, List.of())));
            queues.forEach(queue -> earlier.keepLoad(queue, header));
        }

        // A settled load needs no cluster.
        List<Trials> trials = queues.stream().map(queue -> queue.load.await(null, null, null, null).orElseThrow())
                .toList();

        assertThat(trials).map(Trials::probeRate).containsExactly(5.0, 1.0);
        assertThat(trials).map(each -> each.workload().rate()).containsExactly(5.0, 0.2);
    }
}
