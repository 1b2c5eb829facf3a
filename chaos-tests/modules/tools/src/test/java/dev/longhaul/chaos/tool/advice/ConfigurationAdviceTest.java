package dev.longhaul.chaos.tool.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.regions.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigurationAdviceTest {
    @TempDir
    private Path folder;
    private String exposure = "";

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("own"), text);
    }

    private World world() {
        return Topologies.load(folder, "nodes: [a, b, c]\nroundTrips: {a: {b: 41, c: 48}, b: {c: 44}}\n" + exposure);
    }

    /** The console's text on one line, followed by the page. */
    private String advice(String text) throws IOException {
        AdviceReport report = Reports.of(CurrentSettings.of(Optional.of(ConfigurationFile.read(file(text))), List.of()),
                List.of(world()), " --regions r.yaml", false);
        return Reports.console(report) + Reports.text(report.page());
    }

    @Test
    @Tag("long")
    void theUsersSettingStandsBesideTheDefaultAndTheRecommendation() throws IOException {
        assertThat(advice("api_addr = \"hunter2\"\nstorage \"raft\" {\n  performance_multiplier = 10\n}"))
                .contains("line 3: performance_multiplier = 10 (default: 5)", "Not used: api_addr",
                        "Yours multiplier 10", "Default multiplier 5", "keep your setting (multiplier 10)",
                        "own --regions r.yaml --timeouts performance_multiplier=1", "OpenBao or Vault: multiplier 10")
                // With the default multiplier, a site loss costs under 10 s.
                .containsPattern("(?i)yes [12]\\d(\\.\\d)?\\hs")
                .doesNotContain("hunter2", "own:3:", "in the existing storage", "default timeouts");
    }

    private void stallDisks() throws IOException {
        Files.writeString(folder.resolve("metrics.txt"), """
                etcd_disk_wal_fsync_duration_seconds_bucket{le="0.064"} 9997000
                etcd_disk_wal_fsync_duration_seconds_bucket{le="1.024"} 9997000
                etcd_disk_wal_fsync_duration_seconds_bucket{le="4.096"} 10000000
                etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} 10000000
                """);
        exposure = "disturbances: [{kind: disk_stall, histogram: metrics.txt, period: 20d}]\n"
                + "failures: {leaderKill: 4, source: assumed}";
    }

    @Test
    @Tag("long")
    void timeoutsThatOutlastTheDiskStallsStay() throws IOException {
        stallDisks();
        assertThat(advice("ETCD_HEARTBEAT_INTERVAL=500\nETCD_ELECTION_TIMEOUT=5000"))
                .contains("keep your setting", "150 a day at 1 s and none at 5 s", "longhaul run")
                .doesNotContain("own:2:", "Expect 0", "downtime a year");
    }

    @Test
    @Tag("extended")
    void timeoutsBelowTheDiskStallsAreRaised() throws IOException {
        stallDisks();
        assertThat(advice("ETCD_ELECTION_TIMEOUT=2000")).contains("own:1: ETCD_ELECTION_TIMEOUT=5000");
    }

    @Test
    @Tag("extended")
    void refusedSettingsAreFixedWithoutShorteningThem() throws IOException {
        assertThat(advice("ETCD_HEARTBEAT_INTERVAL=500\nETCD_ELECTION_TIMEOUT=2000"))
                .contains("etcd does not start", "own:2: ETCD_ELECTION_TIMEOUT=5000");
    }

    @ParameterizedTest
    @CsvSource({"Election_Timeout=2500, etcd, 2500", "performance_multiplier=2, openbao, 2000",
            "raft_multiplier=7, consul, 7000", "ttl=60, patroni, 50000", "syncLimit=2, zookeeper, 4000",
            "down-after-milliseconds=9000, valkey, 9000"})
    void aSettingsNameIdentifiesItsProduct(String word, String system, long millis) {
        CurrentSettings settings = CurrentSettings.of(Optional.empty(), List.of(word)).orElseThrow();

        assertThat(settings.command("", List.of())).startsWith("longhaul run --systems " + system + " --timeo");
        assertThat(settings.timeouts().orElseThrow().min()).isEqualTo(millis * 1_000_000);
    }

    @ParameterizedTest
    @CsvSource({"election-timeout=4000, 4000-8000/200", "3000-6000/300, 3000-6000/300", "default, 1000-2000/100"})
    void givenTimeoutsReplaceThoseOfTheFile(String word, String range) throws IOException {
        ConfigurationFile file = ConfigurationFile.read(file("heartbeat-interval: 200\nelection-timeout: 2000"));

        assertThat(CurrentSettings.of(Optional.of(file), List.of(word)).orElseThrow().timeouts().orElseThrow().range()
                .label()).isEqualTo(range);
    }

    @Test
    @Tag("long")
    void theAdviceForConsulNamesOnlyConsul() throws IOException {
        assertThat(advice("server = true")).contains("Consul").doesNotContain("Vault");
    }

    @Test
    void aStandaloneZooKeeperStarts() throws IOException {
        assertThat(advice("tickTime=2000")).contains("runs standalone").doesNotContain("does not start");
    }

    @Test
    void assumedValuesGetNoVerdict() throws IOException {
        assertThat(advice("ZOO_TICK_TIME=900")).contains("Longhaul assumes").doesNotContain("follows the vendor");
    }

    @Test
    void aProductThatCannotBeSimulatedGetsItsRulesAndTheRunCommand() throws IOException {
        assertThat(advice("loop_wait: 10\nttl: 30\nretry_timeout: 30")).contains("loop_wait + 2 * retry_timeout <= ttl",
                "own:2: ttl: 70", "cannot simulate this product",
                "longhaul run " + folder.resolve("own") + " --regions");
    }
}
