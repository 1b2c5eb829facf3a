package dev.longhaul.chaos.product.draft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.container.compose.ComposeProject;
import dev.longhaul.chaos.container.kubernetes.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailoverTest {
    private static final String SERVERS = "db: {image: valkey/valkey, scale: 3}, ";
    private static final String RAFT = "listener \"tcp\" {}~storage \"raft\" { performance_multiplier = 10 }";

    @TempDir
    private Path folder;

    /** MOUNT stands for a mount of the file. */
    private ComposeProject project(String services, String file) throws IOException {
        Path mounted = Files.writeString(folder.resolve("own.conf"), file.replace("~", "\n"));
        return Drafts.project(Drafts.parse("{name: p, services: {" + services.replace("MOUNT",
                "volumes: [{type: bind, source: '" + mounted + "', target: /own.conf}]") + "}}"));
    }

    private static String flat(Draft draft) {
        return draft.text().replace("\n# ", " ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "pg: {image: patroni, scale: 3, MOUNT}"
                    + " | scope: a~bootstrap:~  dcs: {ttl: 180, loop_wait: 20}~postgresql: {}"
                    + " | ttl: 180 | 205",
            "pg: {image: spilo, scale: 3, environment: {SPILO_CONFIGURATION: \"bootstrap:\\n  dcs: {ttl: 60}\"}} | ``"
                    + " | ttl: 60 | 75",
            "bao: {image: company/secrets, scale: 3, MOUNT} | " + RAFT + " | OpenBao or Vault (bao-1 | 35",
            "c: {image: consul, scale: 3,"
                    + " environment: {CONSUL_LOCAL_CONFIG: '{\"performance\": {\"raft_multiplier\": 1}}'}}"
                    + " | `` | `\"raft_multiplier\": 1` | 8",
            "e: {image: etcd, scale: 3, command: [etcd, --election-timeout, '50000']}"
                    + " | `` | --election-timeout=50000 | 108",
            "e: {image: etcd, scale: 3, command: [etcd, --config-file=/own.conf, --election-timeout=50000], MOUNT}"
                    + " | election-timeout: 2000 | election-timeout: 2000 | 12",
            "e1: {image: etcd}, e2: {image: etcd, environment: {ETCD_ELECTION_TIMEOUT: '6000'}} | `` | =6000 | 20",
            "c: {image: consul, scale: 3, command: [agent, -bootstrap-expect=3,"
                    + " '-hcl=performance { raft_multiplier = 1 }']} | `` | raft_multiplier = 1 | 8",
            "e: {image: etcd, scale: 3} | `` | the default election timeout | 10",
            "z: {image: zookeeper, scale: 3, environment: {ZOO_TICK_TIME: '9000'}} | `` | ZOO_TICK_TIME=9000 | 23",
            SERVERS + "s: {image: valkey-sentinel, scale: 3, MOUNT} | sentinel down-after-milliseconds main 120000"
                    + " | 120000 | 130",
            SERVERS + "s: {image: valkey-sentinel, scale: 3, environment: {T: '60000'}, MOUNT}"
                    + " | echo \"sentinel down-after-milliseconds m $T\" >> c | 60000 | 70",
            SERVERS + "s: {image: valkey-sentinel, scale: 3, MOUNT} | sentinel down-after-milliseconds main $T"
                    + " | TODO: set 'failover' | 40"})
    void failoverFollowsTheProjectsSettings(String services, String file, String comment, int seconds)
            throws IOException {
        assertThat(flat(Drafts.of(project(services, file)))).contains(comment, "\nfailover: " + seconds + " s");
    }

    @ParameterizedTest
    @CsvSource({"50000, 108", "2000, 70"})
    void aReleaseKeepsTheTimeThatKubernetesNeeds(int timeout, int seconds) throws IOException {
        Path pods = Files.writeString(folder.resolve("etcd.yaml"), """
                kind: StatefulSet
                metadata: {name: etcd}
                spec: {template: {spec: {containers: [{image: etcd, env: [{name: ETCD_ELECTION_TIMEOUT, value: %s}]}]}}}
                """.formatted(timeout));
        Release release = new Release("etcd", "default", Optional.empty(), Optional.empty(), List.of(), List.of(pods));

        assertThat(new ChartDraft(release, release.render(), release.name(), Optional.empty(), Optional.empty())
                .text("us-eu-ap", Drafts.REGIONS, pods))
                .contains("ETCD_ELECTION_TIMEOUT=" + timeout + ".\nfailover: " + seconds + " s");
    }

    @Test
    void theUserCanNameTheProduct() throws IOException {
        ComposeProject project = project("a: {image: company/secrets, scale: 3, ports: [{target: 8200}]}", "");

        assertThat(flat(Drafts.of(project))).contains("--product NAME");
        assertThat(flat(new Draft(project, "us-eu-ap", List.of("a", "b", "c"), Path.of(Draft.FILE), List.of(),
                Optional.of("openbao")))).contains("OpenBao or Vault (a-1, a-2, a-3)", "/v1/sys/init");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "echo 'requirepass '$(cat /run/secrets/watch) >> c | watch",
            "echo \"requirepass $(cat /run/secrets/watch)\" >> c | watch",
            "printf 'port 1\\nrequirepass %s\\n' hunter2 > c | TODO", "echo requirepass hunter2 >> c | TODO",
            "sed -i s/PASS/requirepass\\ hunter2/ c | TODO", "echo 'requirepass' $UNSET >> c | TODO"})
    void theSentinelsPasswordIsFoundOrAskedFor(String script, String secret) throws IOException {
        Draft draft = Drafts.of(project(SERVERS + "s: {image: valkey-sentinel, scale: 3, MOUNT,"
                + " secrets: [{source: other}, {source: watch}]}", script));

        assertThat(draft.text()).contains("SENTINEL_PASSWORD: \"${secret." + secret + "}\"").doesNotContain("hunter2");
    }
}
