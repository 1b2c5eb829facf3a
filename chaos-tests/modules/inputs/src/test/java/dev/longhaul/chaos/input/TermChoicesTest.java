package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.results.record.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TermChoicesTest {
    private static final String FAST = "like: openbao~change: [{from: 'autopilot_reconcile_interval = \"1s\"',"
            + " to: 'performance_multiplier = 1'}]";

    @TempDir
    private Path folder;

    private static List<SystemChoice> systems(String systems, String timeouts) {
        return new RunProperties(Map.of("systems", systems, "timeouts", timeouts)).run(1).systems();
    }

    private static List<String> labels(List<SystemChoice> systems) {
        return systems.stream().flatMap(system -> system.timeouts().stream()).map(Timeouts::label).toList();
    }

    private Path file(String lines) throws IOException {
        return Files.writeString(folder.resolve("own.yaml"), "title: T\n" + lines.replace("~", "\n"));
    }

    /** The choice succeeds only if the nodes' files and flags, read back, have these values. */
    @ParameterizedTest
    @CsvSource({"vault, performance_multiplier=1, 1000-2000/100", "consul, raft_multiplier=2, 2000-4000/200",
            "etcd, heartbeat-interval=150+election-timeout=900, 900-1800/150", "patroni, ttl=60, 50000-60000/10000",
            "patroni-strict, ttl=120+loop_wait=20+retry_timeout=30, 100000-120000/20000",
            "openbao-patroni, ttl=60, 50000-60000/10000", "zookeeper, tickTime=500+syncLimit=3, 1500-1500/500",
            "valkey, down-after-milliseconds=5000+failover-timeout=20000, 5000-5000/1000"})
    void productsTakeTheirOwnSettings(String system, String terms, String range) {
        Timeouts chosen = systems(system, terms).get(0).timeouts().get(0);

        assertThat(chosen.text()).isEqualTo(terms);
        assertThat(chosen.range().label()).isEqualTo(range);
    }

    @Test
    void eachEntryAppliesToTheSystemsThatHaveIt() {
        assertThat(labels(systems("openbao,etcd", "performance_multiplier=1,performance_multiplier=5")))
                .containsExactly("performance_multiplier=1", "performance_multiplier=5", "1000-2000/100");
        assertThat(labels(new RunProperties(Map.of("options", "patroni-database,stretched-tuned", "timeouts", "ttl=60"))
                .decision(1).systems())).containsExactly("ttl=60", "1000-2000/100");
        assertThat(systems("patroni", "ttl=60,loop_wait=5").get(0).warnings()).singleElement().asString()
                .contains("join them with '+'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"patroni | ttl=20 | A valid setting is ttl=30",
            "patroni | tll=60 | ttl=30+loop_wait=10+retry_timeout=10", "patroni | ttl=60s | Use NAME=NUMBER",
            "patroni | ttl=60+sleep=1 | no timing setting", "longhaul | ttl=60 | Choose a product",
            "etcd | heartbeat-interval=0 | etcd does not start", "consul | raft_multiplier=11 | does not start",
            "galera | 1000-2000 | Longhaul cannot change the timeouts", "etcd | 900/150 | election-timeout=900"})
    void aSettingThatTheProductWouldNotUseIsRefused(String system, String timeouts, String message) {
        assertThatThrownBy(() -> systems(system, timeouts)).isInstanceOf(BadChoice.class).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"40000-60000, ttl=60+loop_wait=20", "ttl=60, ttl=60"})
    void aScenarioSetsPatronisLease(String timeouts, String label) throws IOException {
        Path scenario = file("system: patroni~topology: us-eu-ap~timeouts: " + timeouts
                + "~schedule: [{at: 5s, fault: kill, target: leader, for: 90s}]");

        assertThat(labels(new RunProperties(Map.of()).scenario(scenario, 1).systems())).containsExactly(label);
    }

    @Test
    void aLeaseIsNoRaftTimer() {
        assertThat(systems("patroni", "ttl=60").get(0).hasElectionTimer()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {FAST + " | performance_multiplier=1",
            "like: patroni~change: [{from: 'synchronous_mode: false', to: \"ttl: 120\\n            loop_wait: 20\"}]"
                    + " | ttl=120+loop_wait=20",
            "like: etcd~change: [{from: --logger=zap, to: --election-timeout=5000}] | election-timeout=5000",
            "like: etcd~processes: {etcd: {environment: {ETCD_ELECTION_TIMEOUT: '700'}}} | election-timeout=700",
            "like: zookeeper~change: [{from: syncLimit=5, to: syncLimit=2}] | syncLimit=2"})
    void aChangedDescriptorHasItsOwnTimeouts(String text, String label) throws IOException {
        SystemDescriptor system = SystemFiles.load(file(text).toString());

        assertThat(system.timing().orElseThrow().usual().label()).isEqualTo(label);
        assertThat(system.timing().orElseThrow().shipped().terms()).isEmpty();
        assertThat(system.tried()).isFalse();
    }

    @Test
    void theSimulationImitatesAChangedTimeout() throws IOException {
        SystemChoice system = new RunProperties(Map.of("systems", file(FAST).toString(), "cluster", "simulated")).run(1)
                .systems().get(0);

        assertThat(system.nodeTimeouts(system.timeouts().get(0)).range().label()).isEqualTo("1000-2000/100");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {FAST + " | 5000-10000",
            FAST + " | performance_multiplier=2",
            "like: openbao~change: [{from: '${timeouts}', to: ''}] | 1000-2000",
            "like: zookeeper~change: [{from: syncLimit=5, to: syncLimit=2}] | 1000-1000"})
    void timeoutsThatAChangeWouldOverrideAreRefused(String text, String timeouts) {
        assertThatThrownBy(() -> systems(file(text).toString(), timeouts))
                .hasMessageContaining("overrides this setting");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"2 * (wait + 1) - 6 / 2 | ", "2 * wiat | own.yaml:3", "(wait | expected ')'"})
    void aDescriptorCanDeclareItsOwnSettings(String formula, String error) throws IOException {
        String system = file("like: openbao~timeouts: {settings: {title: P, format: hcl, file: storage, blocks:"
                + " [storage.raft], names: {wait: {default: 5}}, range: {min: '" + formula
                + "', max: 999, heartbeat: 1}}}")
                .toString();

        if (error == null) {
            assertThat(systems(system, "wait=100").get(0).timeouts().get(0).range().label()).isEqualTo("199-999/1");
        } else {
            assertThatThrownBy(() -> systems(system, "wait=100")).hasMessageContaining(error);
        }
    }
}
