package dev.longhaul.chaos.runner;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Several etcd clusters share the trials of one configuration, and cover every leader region. */
@Tag("extended")
@Timeout(300)
class SharedTrialsIT {
    @Test
    void twoClustersShareTheTrialsAndEveryRegionLosesItsLeader(@TempDir Path runs) throws IOException {
        Containers.system("etcd");
        RunProperties properties = new RunProperties(Map.of("systems", "etcd", "regions", "us-eu-ap", "suites",
                "TimeToLeader,Recovery", "faults", "kill", "partitions", "60s", "trials", "6", "concurrency", "2",
                "twin", "off"));

        Finished finished = new Experiment(properties.run(1), System.out).run(runs);

        assertThat(finished.directory().resolve("record.html")).content().containsPattern("sha256:[0-9a-f]{64}");
        List<TrialRecord> trials = finished.analysis().run().trials().stream().filter(TrialRecord::valid).toList();
        List<TrialRecord> kills = trials.stream().filter(trial -> trial.kind() == TrialKind.KILL).toList();
        assertThat(kills.stream().collect(groupingBy(TrialRecord::leader, counting()))).containsOnlyKeys(0, 1, 2)
                .allSatisfy((leader, count) -> assertThat(count).isGreaterThanOrEqualTo(2));
        assertThat(kills.stream().map(TrialRecord::cluster).distinct()).hasSizeGreaterThan(1);
        assertThat(trials).filteredOn(trial -> trial.kind() == TrialKind.RECOVERY).hasSize(1);
    }
}
