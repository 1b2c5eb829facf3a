package dev.longhaul.chaos.product.descriptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.longhaul.chaos.container.compose.Hazards;
import dev.longhaul.chaos.container.kubernetes.Release;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.product.draft.ChartDraft;
import dev.longhaul.chaos.product.draft.Drafts;
import dev.longhaul.regions.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Drafts and reads the file of a release. Plain manifests need neither Helm nor a container engine. */
class KubernetesFileTest {
    private static final String MANIFESTS = """
            {kind: Service, metadata: {name: bao-standby}, spec: {selector: {app: bao, on: b}, ports: [{port: 8200}]}}
            ---
            {kind: Service, metadata: {name: bao-active}, spec: {selector: {app: bao, on: a}, ports: [{port: 8200}]}}
            ---
            {kind: Secret, metadata: {name: login}, stringData: {word: swordfish}}
            ---
            {kind: ConfigMap, metadata: {name: config}, data: {hcl: "listener {}\\nstorage raft {}\\n# seal awskms"}}
            ---
            kind: StatefulSet
            metadata: {name: bao}
            spec:
              replicas: 3
              serviceName: peers
              template:
                metadata: {labels: {app: bao}}
                spec:
                  containers: [{image: "openbao/openbao:2.4.0", volumeMounts: [{name: config}]}]
                  volumes: [{name: config, configMap: {name: config}}, {hostPath: {path: /data}}]
            """;

    private Path file;
    private String draft;

    @BeforeEach
    void draft(@TempDir Path directory) throws IOException {
        file = directory.resolve("longhaul.yaml");
        Release release = new Release("bao", "default", Optional.empty(), Optional.empty(), List.of(),
                List.of(Files.writeString(directory.resolve("bao.yaml"), MANIFESTS)));
        draft = new ChartDraft(release, release.render(), release.name(), Optional.empty(), Optional.empty()).text(
                "us-eu-ap",
                World.load("us-eu-ap").nodes(), file);
    }

    private ComposeFile read(String text) throws IOException {
        return SystemFiles.load(Files.writeString(file, text).toString()).compose().orElseThrow();
    }

    @Test
    void theDraftJoinsAndUnsealsOnePodAfterTheOther() throws IOException {
        assertThat(draft).contains("connect: bao-active:8200", "http://bao-0.peers:8200", "failover: 70 s")
                .doesNotContain("TODO");
        assertThat(read(draft).steps()).map(targets -> targets.get(0).pod())
                .startsWith("bao-0", "bao-0", "bao-1", "bao-1", "bao-1", "bao-2", "bao-2", "bao-2");
    }

    @Test
    void theDraftSendsEachUnsealKeyOnceAndAFileThatRepeatsItGetsAWarning() throws IOException {
        assertThat(SystemFiles.load(Files.writeString(file, draft).toString()).warnings())
                .noneMatch(warning -> warning.contains("unseal"));

        Files.writeString(file, draft.replace("GET /v1/sys/seal-status", "PUT /v1/sys/unseal"));
        assertThat(SystemFiles.load(file.toString()).warnings())
                .anyMatch(warning -> warning.contains("repeats the unseal request"));
    }

    @Test
    void theSchemaAndTheGuideHaveEveryKey() throws IOException {
        JsonNode schema = new ObjectMapper().readTree(Files.readString(Path.of("compose/longhaul.schema.json")));
        assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(schema)
                .validate(Drafts.parse(draft))).isEmpty();
        String guide = Files.readString(Path.of("../docs/guides/kubernetes.md"));
        assertThat(schema.at("/properties/kubernetes/properties").fieldNames()).toIterable()
                .containsExactlyInAnyOrder(KubernetesPlacement.KEYS).allMatch(key -> guide.contains("`" + key + "`"));
    }

    @Test
    void theControlPlaneIsATargetOnlyIfItHasARegion() throws IOException {
        assertThat(read(draft).services()).containsExactly("worker-1", "worker-2", "worker-3");
        assertThat(read(draft).stack().hosts()).hasSize(4);
        ComposeFile placed = read(draft.replace("[worker-1]", "[control-plane, worker-1]"));
        assertThat(placed.stack().hosts()).hasSize(4).isEqualTo(placed.stack().nodes());
        assertThat(placed.allEndpoints()).containsExactly(1, 2, 3);
    }

    @Test
    void aRunNeedsConsentForTheNodesAndListsDangerousPods() throws IOException {
        ComposeFile read = read(draft);
        assertThat(read.stack().services()).allSatisfy(node -> assertThat(Hazards.privileges(node))
                .map(reason -> reason.replace("cap_add: ", ""))
                .containsExactly("SYS_ADMIN", "NET_ADMIN", "SYS_PTRACE", "DAC_READ_SEARCH", "NET_RAW"));
        assertThat(read.warnings()).singleElement().asString().contains("StatefulSet bao (hostPath /data)");
        assertThatThrownBy(() -> new RunProperties(Map.of()).scenario(file, 1))
                .hasMessageContainingAll("-Dprivileged", "SYS_ADMIN", "hostPath /data");
    }

    @Test
    void requestsCanUseSecrets() throws IOException {
        assertThat(read(draft).secrets()).contains("swordfish");
        assertThat(read(draft.replace("secret.token", "secret.login.word")).values())
                .isEqualTo(Map.of("login.word", "swordfish"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            connect: bao-active:8200 | connect: bao:1          | valid here: bao-standby:8200, bao-active:8200
            at: bao-1:8200           | at: bao-7:8200          | valid here: bao-0, bao-1, bao-2
            at: bao-1:8200           | at: bao-1:70000         | Write bao-1:PORT
            [worker-2]               | [worker-1]              | listed twice
            [worker-2]               | [Worker 2]              | invalid name
            [bao.yaml]               | [absent.yaml]           | no such file
            release: bao             | values: bao.yaml        | name a 'chart'
            failover: 70 s           | jobs: [a]               | for Compose projects
            failover: 70 s           | images: {openbao: mine} | images: openbao/openbao:2.4.0
            """)
    void aMistakeNamesItsLineAndTheFix(String right, String wrong, String message) {
        assertThatThrownBy(() -> read(draft.replace(right, wrong))).hasMessageContaining(message)
                .hasMessageFindingMatch("longhaul.yaml:\\d+");
    }
}
