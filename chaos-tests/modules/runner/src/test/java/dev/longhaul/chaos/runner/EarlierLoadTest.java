package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.runner.merge.EarlierTrials;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.RunHeader;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EarlierLoadTest {
    @Test
    void addedTrialsKeepTheLoadOfEachEarlierConfiguration() {
        RunConfig config = new RunProperties(Map.of("systems", "etcd,openbao")).decision(1);
        Plan plan = Plan.of(config);
        List<Backlog> backlogs = List.copyOf(new PlanRunner(plan, false, phase -> 1, () -> 0, 0).backlogs());
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS)) {
            RunHeader header = new Header(config, plan, backend, List.of(), "run", Instant.EPOCH).running();
            EarlierTrials earlier = new EarlierTrials(Path.of("earlier"), header, 0, 0, 0, 0,
                    List.of(new SustainedLoad(0, "c2", "", backlogs.get(1).plan().cell(), "", 1, 0.2, List.of())),
                    List.of());
            backlogs.forEach(
                    backlog -> earlier.keepLoad(backlog.plan(), backlog.topology(), header, backlog::settleLoad));
        }

        List<Trials> trials = backlogs.stream().map(backlog -> backlog.load().orElseThrow()).toList();

        assertThat(trials).map(Trials::probeRate).containsExactly(5.0, 1.0);
        assertThat(trials).map(each -> each.workload().rate()).containsExactly(5.0, 0.2);
    }
}
