package dev.longhaul.chaos.product.descriptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.product.tuning.PreVote;
import dev.longhaul.chaos.product.tuning.Terms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that show only a part of what a product runs with. A tilde is a line break. */
class PartialConfigurationTest {
    private static final String CRUNCHY = "kind: PostgresCluster~spec:~  postgresVersion: 16~  instances: [{name: a}]~";
    private static final String RAFT = "server: {ha: {enabled: true, raft: {enabled: true}}";

    @TempDir
    private Path folder;

    private ConfigurationFile read(String name, String lines) throws IOException {
        return ConfigurationFile.read(Files.writeString(folder.resolve(name), lines.replace("~", "\n")));
    }

    @ParameterizedTest
    @ValueSource(strings = {RAFT + ", extraArgs: -config=/raft.hcl}",
            "kind: HelmRelease~spec: {valuesFrom: [{name: a}], values: {" + RAFT + "}}}",
            "kind: Application~spec: {sources: [{helm: {valueFiles: [a], valuesObject: {" + RAFT + "}}}}]}",
            "kind: ConfigMap~data:~  a.hcl: |~    storage \"raft\" {}~",
            "[Service]~Environment=ETCD_HEARTBEAT_INTERVAL=50", "ETCD_HEARTBEAT_INTERVAL=50",
            "[Service]~ExecStart=~ExecStart=/bin/etcd --heartbeat-interval=50", "args: [--heartbeat-interval=50]",
            "kind: postgresql~spec: {numberOfInstances: 2}"})
    void aWrapperLeavesAnAbsentSettingAssumed(String text) throws IOException {
        ConfigurationFile file = read("f", text);

        assertThat(file.settings().toString()).contains("is unknown").doesNotContain("not set,");
        assertThat(file.reading().assumption()).get().asString().contains("Longhaul assumes", "--timeouts");
    }

    @ParameterizedTest
    @ValueSource(strings = {"storage \"raft\" {}", "{\"storage\": {\"raft\": {}}}", "server = true",
            "initial-cluster: a", "loop_wait: 10", "syncLimit=5", "sentinel monitor m h 1 2", CRUNCHY,
            "[Service]~ExecStart=/bin/etcd --listen-peer-urls=a",
            "spec: {containers: [{name: etcd, command: [etcd, --initial-cluster=a]}]}"})
    void theProductsOwnFileOrCommandIsComplete(String text) throws IOException {
        ConfigurationFile file = read("f", text);

        assertThat(file.settings().toString()).contains("is not set").doesNotContain("unknown");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "Environment=ETCD_HEARTBEAT_INTERVAL=250 | heartbeat-interval=250+election-timeout=2500 | false",
            "ETCD_ELECTION_TIMEOUT=400 | heartbeat-interval=50+election-timeout=400 | false",
            "ETCD_ELECTION_TIMEOUT=60000 | heartbeat-interval=100+election-timeout=60000 | true",
            "etcd --heartbeat-interval=250 | heartbeat-interval=250+election-timeout=1000 | true"})
    void onlyKnownValuesKeepAProductFromStarting(String text, String values, boolean refused) throws IOException {
        ConfigurationFile file = read("f", text);

        assertThat(Terms.text(file.reading().values())).isEqualTo(values);
        assertThat(file.isRefused()).isEqualTo(refused);
    }

    @Test
    void theOperatorOverwritesTheLeaseInTheDynamicConfiguration() throws IOException {
        String patroni = "  patroni:~    dynamicConfiguration:~      ttl: 120~      loop_wait: 20~"
                + "      retry_timeout: 40~";
        ConfigurationFile file = read("f", CRUNCHY + patroni);

        assertThat(Terms.text(file.reading().values())).isEqualTo("ttl=30+loop_wait=10+retry_timeout=40");
        assertThat(file.warnings().toString()).contains("f:7: ttl has no effect", "leaderLeaseDurationSeconds",
                "f:8: loop_wait has no effect", "syncPeriodSeconds", "break the rule");
        assertThat(file.fixes()).containsExactly("add under spec.patroni: leaderLeaseDurationSeconds: 90");
        assertThat(read("f", CRUNCHY + patroni + "    leaderLeaseDurationSeconds: 100").reading().values())
                .containsEntry("ttl", 100L);
    }

    @Test
    void anOperatorsAsynchronousCommitIsADifference() throws IOException {
        ConfigurationFile file = read("f", CRUNCHY + "  config: {parameters: {synchronous_commit: 'off'}}");

        assertThat(file.reading().untested()).contains("The test keeps synchronous_commit on.");
        assertThat(file.warnings()).singleElement().asString().contains("can lose acknowledged writes");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "containers: [{image: 'a:5000/etcd:v3.4.15', args: [--initial-cluster=a]}] | TOO_OLD | pre-vote=true",
            "containers: [{image: 'etcd:3.4.13-0', args: [--initial-cluster=a, --pre-vote]}] | ON | pre-vote=true",
            "containers: [{image: 'etcd:v3.3.1', args: [--initial-cluster=a]}] | TOO_OLD | ''",
            "containers: [{image: 'etcd:3.10.0@sha256:ab', args: [--initial-cluster=a]}] | ON | pre-vote=true",
            "containers: [{image: 'etcd:latest', args: [--initial-cluster=a]}] | UNKNOWN | pre-vote=true",
            "etcd --initial-cluster=a --pre-vote=false | DISABLED | pre-vote=true",
            "etcd: {local: {imageTag: 3.4.3-0, extraArgs: {}}} | TOO_OLD | pre-vote=true",
            RAFT + ", image: {tag: 1.9.2}} | TOO_OLD | ''",
            RAFT + ", image: {repository: hashicorp/vault, tag: 1.18.0}} | ON | ''",
            RAFT + "}~injector: {image: {tag: 1.4.0}}~chart: {version: 0.28.0} | UNKNOWN | ''",
            RAFT + ", image: {repository: hashicorp/vault, tag: 2.0.1}} | ON | ''",
            RAFT + ", image: {repository: openbao/openbao, tag: 2.0.1}} | TOO_OLD | ''",
            "global: {name: consul, image: 'hashicorp/consul:1.19.2'} | TOO_OLD | ''",
            "server = true~raft_prevote_disabled = true | DISABLED | raft_prevote_disabled=false"})
    void preVoteFollowsFromTheVersionAndTheSettings(String text, PreVote.State state, String setting)
            throws IOException {
        PreVote preVote = read("f", text).reading().others().preVote().orElseThrow();

        assertThat(preVote.state()).isEqualTo(state);
        assertThat(preVote.setting()).isEqualTo(setting);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "configuration.nix | { config, ... }:~{ services.etcd = { enable = true; a = \"hunter2\"; }; }"
                    + " | --timeouts heartbeat-interval=100+election-timeout=1000",
            "a.nix | { pkgs, ... }:~{ services.etcd.extraConf = { ELECTION_TIMEOUT = \"2500\"; }; }"
                    + " | If it configures etcd",
            "sites.yaml | title: etcd~nodes: [a] | use --regions FILE",
            "site.yml | - hosts: all~  roles: [ansible-vault]~  vars: {vault_raft_performance_multiplier: 2}"
                    + " | --timeouts performance_multiplier=5",
            "hosts | [patroni]~a b=hunter2 | --timeouts ttl=30+loop_wait=10+retry_timeout=10",
            "nats.conf | port: 4222~cluster {~  name: hunter2~  port: 6222~} | 'longhaul run --systems nats'",
            "notes.txt | hunter2 | --timeouts election-timeout=2500"})
    void anotherFormatGetsTheOptionOfItsLikelyProduct(String name, String text, String hint) {
        assertThatThrownBy(() -> read(name, text)).hasMessageContaining("found no settings that it can read")
                .hasMessageContaining(hint).hasMessageNotContaining("invalid").hasMessageNotContaining("hunter2");
    }
}
