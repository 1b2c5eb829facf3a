package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.results.record.Measurement.Impact;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that use only etcd's leader miss a sick follower, and see a false outage when the leader stops. */
@Tag("acceptance")
@Timeout(400)
class EtcdRoutingAcceptance {
    private static final long MILLI = 1_000_000;

    @TempDir
    private Path folder;

    private Run run(RunConfig config) throws IOException {
        Run run = new Experiment(config, System.out).run(folder).analysis().run();
        assertThat(run.trials()).isNotEmpty().allMatch(TrialRecord::valid);
        return run;
    }

    @Test
    void aSlowFollowerDelaysTheClientsOfItsZone() throws IOException {
        Run run = run(new RunProperties(Map.of("client.rate", "5")).scenario(
                Files.writeString(folder.resolve("slow.yaml"), """
                        system: etcd
                        topology: three-az
                        length: 20s
                        schedule: [{at: 3s, fault: disk_slow, target: follower, delay: 300 ms, for: 12s}]
                        """), 1));

        int follower = run.faults().get(0).nodes().get(0);
        assertThat(run.probes()).filteredOn(probe -> probe.kind() == Probe.Kind.WRITE && probe.node() == follower
                && probe.end() - probe.t() > 300 * MILLI).hasSizeGreaterThan(20);
    }

    /** With a watch open, a stopping leader refuses clients for 7 s before it hands over. */
    @Test
    void otherMembersServeDuringARollingRestart() throws IOException {
        Run run = run(new RunProperties(Map.of("systems", "etcd", "regions", "aws-us-3", "suites", "Maintenance",
                "app.rate", "30")).run(1));

        assertThat(run.measurements().stream().filter(Impact.class::isInstance).map(Impact.class::cast)).hasSize(3)
                .allSatisfy(region -> {
                    assertThat(region.leases().expired()).isZero();
                    assertThat(region.retryBudget().nanos()).isLessThan(3000 * MILLI);
                });
    }
}
