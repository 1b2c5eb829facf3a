package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.RecoveryRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the examples of "Compare kernel settings" in {@code docs/guides/compare-systems.md} on packet links and behind
 * a proxy. Needs containers and an idle host: run it with {@code .ci/full sysctls}.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class PacketRecoveryAcceptance {
    private static final double SECOND = 1e9;
    private static final String TUNED = "tcp_retries2=5";
    private static final Map<String, String> ETCD = Map.of("systems", "etcd", "regions",
            "scenarios/worlds/rtt-18ms.yaml", "suites", "Recovery", "partitions", "30s", "trials", "4");
    private static final Map<String, String> OPENBAO = Map.of("systems", "scenarios/systems/openbao-two-hosts.yaml",
            "regions", "scenarios/worlds/two-regions.yaml", "suites", "TimeToLeader", "faults", "partition", "trials",
            "1", "client.rate", "1", "client.timeout", "5s");

    @TempDir
    private Path runs;

    @Test
    void etcdWaitsForTcpUnlessTcpGivesUpEarly() throws IOException {
        Analysis run = run(ETCD, "packets", "default," + TUNED);

        assertThat(medianRecovery(run, "etcd")).isBetween(15.0, 40.0);
        assertThat(medianRecovery(run, "etcd+" + TUNED)).isLessThan(5);
        assertThat(run.run().header().systems()).extracting(system -> system.kernel().get("tcp_retries2"))
                .containsExactly("15", "5");
    }

    @Test
    void aProxyHidesThatWait() throws IOException {
        assertThat(medianRecovery(run(ETCD, "longhaul", "default"), "etcd")).isLessThan(5);
    }

    @Test
    void openBaoLeavesItsSilentDatabaseOnlyIfTcpGivesUpEarly() throws IOException {
        Analysis run = run(OPENBAO, "packets", "default," + TUNED);

        assertThat(firstWrite(run, "openbao-two-hosts").longest() / SECOND).isGreaterThan(150);
        assertThat(firstWrite(run, "openbao-two-hosts+" + TUNED).longest() / SECOND).isBetween(20.0, 40.0);
    }

    @Test
    void aProxyHidesThatCure() throws IOException {
        Analysis run = run(OPENBAO, "longhaul", TUNED);

        assertThat(firstWrite(run, "openbao-two-hosts+" + TUNED).longest() / SECOND).isGreaterThan(150);
    }

    private Analysis run(Map<String, String> example, String links, String sysctls) throws IOException {
        Containers.system(example.get("systems"));
        Map<String, String> properties = new HashMap<>(example);
        properties.putAll(Map.of("links", links, "sysctls", sysctls, "twin", "off"));
        return new Experiment(new RunProperties(properties).run(1), System.out).run(runs).analysis();
    }

    private static List<TrialResult> trials(Analysis run, String system) {
        List<TrialResult> valid = run.trials().stream()
                .filter(one -> one.trial().valid() && one.trial().cell().system().equals(system)).toList();
        assertThat(valid).as("valid trials of " + system).isNotEmpty();
        return valid;
    }

    /** Returns the seconds from the heal until the returned node served its region. */
    private static double medianRecovery(Analysis run, String system) {
        List<RecoveryRecord> recoveries = trials(run, system).stream().map(one -> one.trial().recovery().orElseThrow())
                .toList();
        assertThat(recoveries).allMatch(one -> one.served() != 0);
        return Sample.of(recoveries.stream().mapToLong(one -> one.served() - one.from())).median().orElseThrow().value()
                / SECOND;
    }

    /** Returns the time to the first write of the clients outside the partition. */
    private static Sample firstWrite(Analysis run, String system) {
        return trials(run, system).stream().flatMap(one -> one.firstWrite().values().stream()).reduce(Sample::plus)
                .orElseThrow();
    }
}
