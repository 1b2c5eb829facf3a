package dev.longhaul.chaos.product.descriptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.product.tuning.Source;
import dev.longhaul.chaos.product.tuning.Tuning;
import dev.longhaul.chaos.product.tuning.TuningForms;
import dev.longhaul.chaos.product.tuning.TuningReading;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every secret and address in these files contains "hunter2". */
class ConfigurationFileTest {
    private static final String PATRONI = "scope: a~restapi: {listen: hunter2}~bootstrap:~  dcs:~";

    @TempDir
    private Path folder;

    private ConfigurationFile read(String name, String lines) throws IOException {
        return ConfigurationFile.read(Files.writeString(folder.resolve(name), lines.replace("~", "\n")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "vault.hcl | storage \"raft\" {~ # performance_multiplier = 2~ performance_multiplier = 10~}"
                    + " | vault | performance_multiplier=10 | 10000-20000/1000",
            "bao.hcl | /* storage \"raft\" { performance_multiplier = 9 } */ k = <<EOF~}{~EOF~"
                    + "storage raft { path = \"//#\", \"performance_multiplier\" = \"2\" }"
                    + " | openbao-standby-reads | performance_multiplier=2 | 2000-4000/200",
            "v.json | {\"storage\": [{\"raft\": {\"performance_multiplier\": 1}}]} | vault | performance_multiplier=1"
                    + " | 1000-2000/100",
            "v.hcl | storage \"s3\" {}~ha_storage \"raft\" { performance_multiplier = 3 }~a = \"{{ GetPrivateIP }}\""
                    + " | vault | performance_multiplier=3 | 3000-6000/300",
            "v.hcl | storage \"raft\" {} | vault | `` | 5000-10000/500",
            "c.hcl | server = true~performance = { raft_multiplier = 1 } | consul | raft_multiplier=1 | 1000-2000/100",
            "e.yml | heartbeat-interval: 150~election-timeout: 950 | etcd"
                    + " | heartbeat-interval=150+election-timeout=950 | 900-1800/150",
            "etcd.env | #ETCD_HEARTBEAT_INTERVAL=5~ETCD_HEARTBEAT_INTERVAL=\"\"~ETCD_ELECTION_TIMEOUT=\"2500\" | etcd"
                    + " | election-timeout=2500 | 2500-5000/100",
            "etcd.service | Environment=T=3000~ExecStart=etcd --name ${N} \\~ --election-timeout ${T} | etcd"
                    + " | election-timeout=3000 | 3000-6000/100",
            "pod.yaml | args:~- --election-timeout~- \"4000\"~env:~- name: ETCD_HEARTBEAT_INTERVAL~  value: \"400\""
                    + " | etcd | heartbeat-interval=400+election-timeout=4000 | 4000-8000/400",
            "p.yml | x: &x {ttl: 90, loop_wait: 5}~" + PATRONI + "    ttl: 60~    <<: *x | patroni"
                    + " | ttl=60+loop_wait=5 | 55000-60000/5000",
            "p.yml | loop_wait: 10~ttl: 40~synchronous_mode: true | patroni-synchronous | ttl=40 | 30000-40000/10000",
            "p.yml | " + PATRONI + "    ttl: 25 | patroni | ttl=25+loop_wait=5 | 20000-25000/5000",
            "zoo.cfg | initLimit=10~syncLimit = 2 | zookeeper | tickTime=3000+syncLimit=2 | 6000-6000",
            "zoo.env | ZOO_TICK_TIME=500 | zookeeper | tickTime=500+initLimit=5+syncLimit=2 | 1000-1000",
            "s.conf | sentinel monitor m hunter2 6379 2\r~SENTINEL down-after-milliseconds m 5000\r~ | valkey"
                    + " | down-after-milliseconds=5000 | 5000-5000/1000"})
    void readsTheSettingsThatTheProductUses(String name, String text, String system, String terms, String range)
            throws IOException {
        ConfigurationFile file = read(name, text);

        assertThat(file.reading().system()).isEqualTo(system);
        assertThat(file.timeouts().terms()).isEqualTo(terms);
        assertThat(file.timeouts().range().label()).isEqualTo(range);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "v.j2 | storage \"raft\" {~ {{ hunter2 }}~} | v.j2:2: this line has an unresolved "
                    + "template",
            "p.yml | loop_wait: 5~synchronous_mode: {{ hunter2 }} | p.yml:2: this line has an "
                    + "unresolved template",
            "pod.yaml | env:~- name: ETCD_ELECTION_TIMEOUT~  valueFrom: {secretKeyRef: {name: "
                    + "hunter2}} | pod.yaml:2: election-timeout has an unresolved variable",
            "v.hcl | storage \"consul\" { address = \"hunter2\" } | a standby waits for session_ttl",
            "v.hcl | storage \"s3\" {}~ha_storage \"etcd\" { address = \"hunter2\" } | a lock in etcd",
            "v.hcl | storage \"postgresql\" { connection_url = \"hunter2\" } | Add ha_enabled",
            "v.yaml | server: {ha: {enabled: false, raft: {config: 'storage raft {}'}}} | start a "
                    + "single server",
            "v.yaml | server: {ha: {enabled: true, raft: {enabled: false, config: 'storage raft "
                    + "{}'}}} | lock in Consul",
            "map.yaml | data:~  v.hcl: >~    storage \"raft\" { hunter2 | map.yaml:2: invalid HCL",
            "v.j2 | a = 1~storage \"{{ hunter2 }}\" {} | v.j2:2: this line has an unresolved template",
            "v.tpl | storage \"raft\" {~~ performance_multiplier = \"${hunter2}\"~} | v.tpl:3: "
                    + "performance_multiplier has an unresolved variable",
            "p.yml | " + PATRONI + "{% if hunter2 %} | p.yml:5: this line has an unresolved template",
            "e.sh | etcd --election-timeout=$hunter2 | e.sh:1: election-timeout has an unresolved variable",
            "e.yml | election-timeout: hunter2 | e.yml:1: election-timeout must be a whole number",
            "e.sh | ETCD_ELECTION_TIMEOUT=2000~etcd --election-timeout=3000 | is 3000 here, but 2000 at",
            "f | loop_wait: 5~---~retry_timeout: 5 | f:1: the file has several configurations, and not all",
            "f | tickTime=2000~server.1=a~server.1=hunter2 | f:1: the file has several configurations, and not all",
            "f | tickTime=900~server.1=a~tickTime=800~server.1=hunter2 | f:1: tickTime has another value in line 3",
            "f | etcd --election-timeout=900 &~etcd --election-timeout=800 | f:1: election-timeout has another value",
            "f | server = false~performance { raft_multiplier = 1 } | configures a client",
            "f | sentinel: {enabled: false, downAfterMilliseconds: 5000} | do not start Sentinel",
            "f | kind: ConfigMap~metadata: {name: a}~data: {ETCD_ELECTION_TIMEOUT: '3000'}~---~"
                    + "spec: {containers: [{name: other}]} | variable in line 3, so it can apply or be unused",
            "f | kind: ConfigMap~metadata: {name: a}~data: {zoo.cfg: tickTime=900}~---~"
                    + "spec: {containers: [{name: zookeeper}]} | file in line 3, so it can apply or be unused",
            "e.sh | etcd --config-file e.yml --election-timeout=3000 | etcd ignores its flags and variables",
            "v.hcl | storage \"raft\" {~ token = \"hunter2~} | v.hcl:2: invalid HCL",
            "v.hcl | storage \"raft\" {~ hunter2 = 1 | v.hcl:2: invalid HCL or JSON: expected a key or '}'",
            "p.yml | " + PATRONI + "    password: \"hunter2\" x | p.yml:5: invalid YAML",
            "p.yml | " + PATRONI + "    ttl: 999999 | Longhaul cannot test ttl=999999",
            "p.yml | " + PATRONI + "    a: &a [*a] | too deeply nested",
            "v.hcl | listener \"tcp\" {}~storage \"consul\" { token = \"hunter2\" } | no storage \"raft\" block",
            "join.sh | curl hunter2/v1/sys/storage/raft/join | found no settings that it can read",
            "nomad.hcl | server { bootstrap_expect = 3 } | found no settings that it can read",
            "map.yaml | data:~  p: >~    ttl: 20 | found no settings that it can read"})
    void anErrorNamesTheLineAndQuotesNothing(String name, String text, String message) {
        assertThatThrownBy(() -> read(name, text)).isInstanceOf(BadFile.class).hasMessageContaining(message)
                .hasMessageNotContaining("hunter2").hasNoCause();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "scope: a~bootstrap: {dcs: {}}~postgresql:~  synchronous_mode: on~  "
                    + "synchronous_mode_strict: on | system: patroni (;Replication is asynchronous;f:4: "
                    + "synchronous_mode has no;f:5: synchronous_mode_strict",
            "bootstrap: {dcs: {ttl: 60}}~bootstrap: {dcs: {}} | ttl is not set;f:1: ttl has no "
                    + "effect",
            "scope: a~postgresql: {} | ttl is unknown;patronictl show-config",
            "EnvironmentFile=hunter2~ExecStart=etcd --listen-client-urls=${A} | election-timeout is"
                    + " unknown;--timeouts",
            "etcd --listen-client-urls=hunter2 $MORE | election-timeout is unknown",
            "args: [--election-timeout=900]~envFrom: [{secretRef: {name: a}}] | heartbeat-interval "
                    + "is unknown",
            "kind: ConfigMap~metadata: {name: a}~data: {t: '900'}~---~envFrom: [{configMapRef: "
                    + "{name: a}}]~env: [{name: ETCD_ELECTION_TIMEOUT, valueFrom: {configMapKeyRef: {name: a,"
                    + " key: t}}}] | line 3: ETCD_ELECTION_TIMEOUT=900;heartbeat-interval is unknown",
            "etcd-arg: [election-timeout=9000] | heartbeat-interval is unknown (assumed: 500)",
            "initial-cluster: a~election_timeout: 2000 | The key is election-timeout",
            "Environment=ETCD_ELECTION_TIMEOUT=900~ExecStart=etcd --election-timeout=900 | f:2: "
                    + "etcd does not start",
            "storage \"raft\" {}~ha_storage \"raft\" {} | does not start with ha_storage",
            "storage \"raft\" { path = \"{{ hunter2 }}\" } // OpenBao | system: vault (",
            "storage \"raft\" {}~disable_standby_reads = true | system: openbao (",
            "server = true~auto_config { a = [\"${f(\"x\",~\"y\")}\"] }~performance { raft_multiplier = 2"
                    + " } | line 4: raft_",
            "ZOO_SERVERS=server.1=hunter2:1:2 | syncLimit is unknown (assumed: 2);official image",
            "spec: {numberOfInstances: 2, synchronous_mode: true} | system: patroni (;synchronous_mode outside",
            "- {op: add, path: /cluster/etcd/extraArgs, value: {election-timeout: 900}} | line 1: election-timeout",
            "include(a.m4)~env:~- name: \"ZOO_TICK_TIME\"~  value: \"900\" | line 3: ZOO_TICK_TIME=900",
            "cluster-init: true | election-timeout is unknown (assumed: 5000)",
            "tickTime=2000~syncLimit=2~tickTime=500 | line 3: tickTime=500;f:1: tickTime has another value in line 3",
            "kind: EtcdCluster~spec: {replicas: 5, options: {election-timeout: '900'}} | line 2: election-timeout",
            "tickTime=2000 | syncLimit is not set, so it is 5",
            "tickTime=2000~server.1=hunter2~server.2=hunter2 | ZooKeeper does not start"})
    void saysWhatItReadAndWhatItAssumes(String text, String expected) throws IOException {
        ConfigurationFile file = read("f", text);

        assertThat(file.settings() + " " + file.warnings()).contains(expected.split(";")).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sentinel monitor ID ID 6379 2~", "etcd --initial-cluster-token ID --election-timeout 900~",
            "---~kind: ConfigMap~data: {ID.cfg: tickTime=900}~",
            "---~kind: ConfigMap~data: {c.json: '{\"server\": true, \"datacenter\": \"ID\"}'}~",
            "---~kind: ZookeeperCluster~metadata: {name: ID}~spec: {config: {tickTime: 900}}~",
            "---~kind: Pod~metadata: {name: ID}~spec: {containers: [{name: etcd, args: [--election-timeout=900]}]}~"})
    void severalClustersWithTheSameTimeoutsGetAWarning(String cluster) throws IOException {
        assertThat(read("f", cluster).remarks()).isEmpty();
        assertThat(read("f", cluster + cluster.replace("ID", "hunter2")).remarks()).singleElement().asString()
                .contains("several configurations").doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{name: etcd} | 1000 | 1",
            "{name: etcd}, {name: other, envFrom: [{configMapRef: {name: a}}]} | 1000 | 1",
            "{name: etcd, envFrom: [{prefix: OLD_, configMapRef: {name: a}}]} | 1000 | 1",
            "{name: etcd, envFrom: [{configMapRef: {name: a}}]} | 3000 | 0",
            "{name: etcd, env: [{name: ETCD_ELECTION_TIMEOUT, valueFrom: {configMapKeyRef: {name: a,"
                    + " key: ETCD_ELECTION_TIMEOUT}}}]} | 3000 | 0"})
    void aConfigMapsVariableNeedsAReference(String containers, long timeout, int warnings) throws IOException {
        ConfigurationFile file = read("f", "kind: ConfigMap~metadata: {name: a}~data: {ETCD_ELECTION_TIMEOUT: '3000'}"
                + "~---~kind: Pod~spec: {containers: [" + containers + "]}");

        assertThat(file.reading().values()).containsEntry("election-timeout", timeout);
        assertThat(file.remarks()).hasSize(warnings);
    }

    @ParameterizedTest
    @CsvSource({"zookeeper, a b, a, 900, 7, ignores it", "zookeeper, a b, b, 700, 3, ignores it"})
    void aConfigMapsFileNeedsAReference(String container, String maps, String mounted, long tickTime, int line,
            String treatment) throws IOException {
        String map = "kind: ConfigMap~metadata: {name: %s}~data: {zoo.cfg: tickTime=%d}~---~";
        ConfigurationFile file = read("f", map.formatted("a", 900) + (maps.contains("b") ? map.formatted("b", 700) : "")
                + "spec: {containers: [{name: " + container + "}], volumes: [{configMap: {name: " + mounted + "}}]}");

        assertThat(file.reading().values()).containsEntry("tickTime", tickTime);
        assertThat(file.remarks()).singleElement().asString().contains("line " + line, treatment);
    }

    @Test
    void aScriptThatWritesOneFileLineByLineHasOneConfiguration() throws IOException {
        assertThat(read("f", "echo tickTime=900 > zoo.cfg~echo syncLimit=3 >> zoo.cfg").remarks()).isEmpty();
    }

    @Test
    void changesAreWrittenInTheWrappersSyntax() throws IOException {
        assertThat(read("f", "etcd: {local: {extraArgs: {heartbeat-interval: '250'}}}").reading()
                .changes(Map.of("election-timeout", 2500L)))
                .containsExactly("add under etcd.local.extraArgs: election-timeout: \"2500\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"yaml | cluster: a~lease: 7", "hcl | cluster = 1~lease = 7",
            "properties | cluster=a~lease 7", "yaml | server --lease 7", "yaml | LEASE=7", "yaml | server -o lease=7"})
    void aDescriptorsOwnDeclarationIsStillRead(String format, String text) {
        Tuning tuning = TuningForms.read(Fields.of("d", "", Yaml.parse("d", """
                {title: A, format: %s, file: ^cluster, flags: true, systems: {a: [b]}, withoutBlock: c,
                 names: {lease: {default: 3, variables: [LEASE]}}, range: {min: lease, max: lease, heartbeat: 1}}
                """.formatted(format)), TuningForms.KEYS));

        assertThat(TuningReading.ofContainer(tuning, List.of(new Source("f", text.replace("~", "\n")))).values())
                .containsEntry("lease", 7L);
    }

    @Test
    void deepNestingIsAnError() {
        assertThatThrownBy(() -> read("v.hcl", "storage \"raft\" {}~a = " + "[".repeat(50_000)))
                .hasMessageContaining("levels of nesting");
    }

    @Test
    void aBrokenRuleIsReportedWithWhatPatroniDoesAndAFix() throws IOException {
        ConfigurationFile file = read("p.yml", PATRONI + "    ttl: 30~    retry_timeout: 30");

        assertThat(file.warnings()).containsExactly("The settings break the rule loop_wait + 2 * retry_timeout <= ttl."
                + " Patroni uses loop_wait=1 and retry_timeout=14 instead. Versions before 3.2.0 keep the values as"
                + " they are.");
        assertThat(file.fixes()).singleElement().asString().endsWith("p.yml:5: ttl: 70");
    }

    @Test
    void aSettingThatStopsEtcdIsRefused() throws IOException {
        ConfigurationFile file = read("e.yml", "heartbeat-interval: 250");

        assertThat(file.isRefused()).isTrue();
        assertThat(file.fixes()).containsExactly("add at the top level: election-timeout: 2500");
    }

    @Test
    void aSettingOutsideItsBlockHasNoEffect() throws IOException {
        ConfigurationFile file = read("v.hcl", "storage \"raft\" {}~performance_multiplier = 1");

        assertThat(file.timeouts().label()).isEqualTo("5000-10000/500");
        assertThat(file.warnings()).singleElement().asString()
                .endsWith("v.hcl:2: performance_multiplier has no effect here. It belongs under storage.raft.");
    }

    @Test
    void otherSettingsAreNamedWithoutValuesOrLabels() throws IOException {
        assertThat(read("v.hcl",
                "listener \"hunter2\" { token = \"hunter2\" }~\"hunter2.example\" = 1~storage \"raft\" {"
                        + " performance_multiplier = 1 retry_join { hunter2 = 1 } }")
                .unused())
                .startsWith("Not used: listener, storage.raft.retry_join.");
        assertThat(read("s.conf", "sentinel monitor hunter2 hunter2 1 2~requirepass hunter2~hunter2").unused())
                .startsWith("Not used: monitor, requirepass.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"systems/openbao.yaml", "systems/etcd.yaml", "compose/patroni/compose.yaml",
            "scenarios/systems/openbao-audit.yaml", "scenarios/far-leader.yaml"})
    void longhaulsOwnFilesAreNoConfiguration(String file) {
        assertThat(ConfigurationFile.find(Path.of(file))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"openbao", "vault", "consul", "etcd", "patroni", "zookeeper", "valkey"})
    void theDefaultsGiveTheShippedTimeouts(String system) {
        SystemDescriptor descriptor = SystemFiles.load(system);
        Timing timing = descriptor.timing().orElseThrow();
        Tuning tuning = timing.settings().orElseThrow().tuning();

        assertThat(tuning.timeouts(tuning.defaults(), List.of())).isEqualTo(timing.usual());
        assertThat(descriptor.warnings()).isEmpty();
    }
}
