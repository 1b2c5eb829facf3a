package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.product.cluster.SystemInputs;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.descriptor.NodeTiming;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.results.record.SystemRecord.Setting;
import dev.longhaul.results.record.SystemRecord.Setting.Source;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingChoicesTest {
    private static final String PATRONI = """
            scope: vault
            bootstrap:
              dcs:
                ttl: 20
                loop_wait: 4
                retry_timeout: 8
                synchronous_mode: quorum
                postgresql:
                  parameters: {wal_sender_timeout: 5s, shared_buffers: 64GB, archive_command: hunter2}
            """;

    @TempDir
    private Path folder;

    private SystemChoice candidate(String keys) {
        Path study = folder.resolve("study.yaml");
        Fields all = Fields.of(study.toString(), "candidates", Yaml.parse("study.yaml", "A: " + keys), List.of());
        return Candidate.read(study, all, "A", "a").system();
    }

    private static SystemDescriptor descriptor(SystemChoice system) {
        return system.described().orElseThrow().descriptor();
    }

    private static List<Setting> listed(SystemChoice system) {
        return NodeTiming.listed(descriptor(system), system.timeouts().getFirst());
    }

    private static Map<String, String> changed(SystemChoice system) {
        return listed(system).stream().filter(setting -> !setting.isDefault())
                .collect(Collectors.toMap(Setting::key, Setting::value));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"wal_sender_timeout: 5s | postgresql.wal_sender_timeout | 5s",
            "postgresql: {parameters: {wal_sender_timeout: 5s}} | postgresql.wal_sender_timeout | 5s",
            "postgresql.use_slots: off | patroni.use_slots | false",
            "postgresql.log_lock_waits: on | postgresql.log_lock_waits | on",
            "synchronous_mode: Quorum | patroni.synchronous_mode | quorum",
            "synchronous_commit: false | postgresql.synchronous_commit | off",
            "timeout check: 1s | haproxy.timeout check | 1s", "--election-timeout: 2000 | etcd.election-timeout | 2000",
            "storage.postgresql.max_parallel: 9 | openbao.max_parallel | 9", "patroni.ttl: 60 | patroni.ttl | 60",
            "failsafe_mode: yes | patroni.failsafe_mode | true"})
    void aNameFindsItsProcess(String entry, String key, String value) {
        SystemChoice system = candidate("{system: openbao-patroni, settings: {" + entry + "}}");

        assertThat(listed(system)).filteredOn(setting -> setting.source() == Source.STUDY)
                .extracting(setting -> setting.key() + "=" + setting.value()).containsExactly(key + "=" + value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
            "openbao-patroni | wal_sender_timout: 5s | did you mean 'wal_sender_timeout'?",
            "openbao-patroni | patroni.loop_wiat: 5 | did you mean 'loop_wait'?",
            "openbao | storage.raft.trailing_log: 5 | did you mean 'trailing_logs'?",
            "openbao-patroni | log_lock_waits: on | Write PROCESS.log_lock_waits",
            "openbao-patroni | synchronous_mode: quorom | valid values: true, false, quorum",
            "openbao-patroni | ttl: 30s | whole number", "openbao-patroni | ttl: 5 | A valid setting is",
            "openbao-patroni | inter: 2s backup | HAProxy takes one word",
            "openbao-patroni | postgresql.ssl_passphrase: hunter2-of-ours | looks like a secret",
            "openbao | api_addr: elsewhere | depends on the descriptor's own value",
            "openbao | log_level: warn | depends on the descriptor's own value",
            "openbao | storage.raft: x | depends on the descriptor's own value",
            "openbao | storage.consul.session_ttl: 5s | has no block storage.consul",
            "etcd | data-dir: /x | depends on the descriptor's own value", "etcd | pre-vote: [a] | one value",
            "etcd | pre-vote: true, etcd.pre-vote: false | the same setting",
            "etcd | 'a=b --c': d | not the name of a setting", "galera | wsrep_sync_wait: 0 | 'configuration'"})
    void aWrongEntryIsRefusedAtItsPlace(String system, String entry, String message) {
        assertThatThrownBy(() -> candidate("{system: " + system + ", settings: {" + entry + "}}"))
                .hasMessageContaining("study.yaml:1:").hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void aNameOfTwoProcessesAsksForOne() throws IOException {
        Files.writeString(folder.resolve("two.yaml"), """
                like: openbao-patroni
                title: Two
                configuration: {etcd: {names: {retries: {default: 1}}}}
                """);

        assertThatThrownBy(() -> candidate("{system: two.yaml, settings: {retries: 2}}"))
                .hasMessageContaining("Write etcd.retries or haproxy.retries.");
    }

    @Test
    void timingSettingsBecomeTimeoutsAndAreSetOnce() {
        assertThat(candidate("{system: openbao, settings: {performance_multiplier: 1}}").timeouts())
                .isEqualTo(candidate("{system: openbao, timeouts: performance_multiplier=1}").timeouts());
        assertThat(candidate("{system: zookeeper, settings: {syncLimit: 2}}").timeouts().getFirst().min())
                .isEqualTo(4_000_000_000L);
        assertThat(listed(candidate("{system: openbao, timeouts: 1000-2000}")))
                .contains(new Setting("openbao", "performance_multiplier", "1", "5", "", Source.TIMEOUTS));
        assertThatThrownBy(
                () -> candidate("{system: openbao, timeouts: 1000-2000, settings: {performance_multiplier: 2}}"))
                .hasMessageContaining("is set twice");
    }

    @Test
    void theShippedOpenBaoListsItsSafetySetting() {
        assertThat(listed(candidate("openbao"))).filteredOn(one -> !one.isDefault() && one.source() != Source.TESTBED)
                .singleElement().returns("disable_standby_reads", Setting::name).returns("true", Setting::value)
                .returns("false", Setting::vendorDefault).matches(one -> one.reason().contains("revoked tokens"));
    }

    @Test
    void eachShippedValueHasAReason() {
        for (String name : SystemFiles.names()) {
            assertThat(SystemFiles.load(name).settings().listed()).as(name).noneMatch(one -> one.reason().isEmpty());
        }
    }

    @Test
    void aValueThatADescriptorHasRemovedIsNotListed() throws IOException {
        Files.writeString(folder.resolve("mine.yaml"), """
                like: openbao-patroni
                title: Mine
                change: [{from: 'storage "postgresql"', to: 'storage "cockroachdb"'}]
                """);

        assertThat(changed(candidate("mine.yaml"))).doesNotContainKey("openbao.max_idle_connections");
        assertThat(changed(candidate("openbao-standby-reads"))).doesNotContainKey("openbao.disable_standby_reads");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bao.hcl", "{config: bao.hcl}", "{system: openbao, config: bao.hcl}",
            "{system: openbao-standby-reads, config: bao.hcl}", "{system: stretched-tuned, config: bao.hcl}"})
    void allWaysToNameAFileTestTheSame(String keys) throws IOException {
        Path file = folder.resolve("bao.hcl");
        for (boolean disabled : List.of(false, true)) {
            Files.writeString(file, "storage \"raft\" {\n  path = \"/openbao/data\"\n  trailing_logs = 500\n}\n"
                    + (disabled ? "disable_standby_reads = true\n" : ""));

            SystemChoice system = candidate(keys);

            assertThat(changed(system)).isEqualTo(changed(candidate("bao.hcl")))
                    .containsEntry("openbao.trailing_logs", "500");
            assertThat(changed(system).containsKey("openbao.disable_standby_reads")).isEqualTo(disabled);
            assertThat(descriptor(system).readsLocally()).isEqualTo(!disabled);
            assertThat(system.timeouts()).isEqualTo(candidate("openbao").timeouts());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"patroni.yml", "{system: patroni, config: patroni.yml}",
            "{system: patroni-strict, config: patroni.yml}", "{system: two-region-database, config: patroni.yml}"})
    void aPatroniFileKeepsItsReplicationSettings(String keys) throws IOException {
        Path file = Files.writeString(folder.resolve("patroni.yml"), PATRONI);

        SystemChoice system = candidate(keys);

        assertThat(changed(system)).containsEntry("patroni.synchronous_mode", "quorum")
                .containsEntry("postgresql.wal_sender_timeout", "5s").containsEntry("patroni.ttl", "20")
                .doesNotContainKeys("patroni.synchronous_mode_strict", "postgresql.shared_buffers");
        assertThat(descriptor(system).placement()).isPresent();
        assertThat(ConfigurationFile.read(file).unused())
                .contains("parameters.shared_buffers", "parameters.archive_command").doesNotContain("hunter2");
    }

    @Test
    void aStudyOverridesTheFile() throws IOException {
        Files.writeString(folder.resolve("patroni.yml"), PATRONI);

        SystemChoice system = candidate("{config: patroni.yml, settings: {synchronous_mode: false, ttl: 40}}");

        assertThat(system.timeouts().getFirst().terms()).isEqualTo("ttl=40+loop_wait=4+retry_timeout=8");
        assertThat(descriptor(system).placement()).isEmpty();
        assertThat(listed(system)).contains(
                new Setting("patroni", "synchronous_mode", "false", "false", "", Source.STUDY),
                new Setting("postgresql", "wal_sender_timeout", "5s", "60s", "", Source.CONFIG));
    }

    @Test
    void aFileWithPostgresqlStorageRunsOnADatabase() throws IOException {
        Path file = Files.writeString(folder.resolve("bao.hcl"), """
                storage "postgresql" {
                  connection_url = "postgres://a:hunter2@db/bao"
                  ha_enabled = "true"
                  max_parallel = "32"
                }
                """);

        for (String keys : List.of("bao.hcl", "{system: openbao-postgres, config: bao.hcl}")) {
            assertThat(changed(candidate(keys))).containsEntry("openbao.max_parallel", "32")
                    .doesNotContainKeys("openbao.max_idle_connections", "openbao.disable_standby_reads");
        }
        Files.copy(file, folder.resolve("vault.hcl"));
        assertThat(changed(candidate("vault.hcl"))).containsEntry("vault.max_parallel", "32");
        assertThatThrownBy(() -> candidate("{system: openbao, config: bao.hcl}")).hasMessageContaining("does not run");
        assertThatThrownBy(() -> ConfigurationFile.readTimed(file)).hasMessageContaining("longhaul decision");
    }

    @Test
    void theStoredListReproducesTheConfiguration() throws IOException {
        Files.writeString(folder.resolve("patroni.yml"), PATRONI);
        SystemChoice tested = candidate("{system: openbao-patroni-tuned, config: patroni.yml}");
        String entries = listed(tested).stream().filter(one -> one.source() != Source.TESTBED)
                .map(one -> one.key() + ": '" + one.value() + "'").collect(Collectors.joining(", "));

        SystemChoice again = candidate("{system: openbao-patroni-tuned, settings: {" + entries + "}}");

        assertThat(again.timeouts()).isEqualTo(tested.timeouts());
        assertThat(SystemInputs.digests(descriptor(again))).isEqualTo(SystemInputs.digests(descriptor(tested)));
    }

    @Test
    void oneSettingGivesACandidateAnotherIdentity() {
        List<String> all = List.of("patroni", "{system: patroni, settings: {wal_sender_timeout: 5s}}",
                "{system: patroni, settings: {wal_sender_timeout: 6s}}");

        assertThat(all.stream().map(keys -> SystemInputs.digests(descriptor(candidate(keys))))).doesNotHaveDuplicates();
    }
}
