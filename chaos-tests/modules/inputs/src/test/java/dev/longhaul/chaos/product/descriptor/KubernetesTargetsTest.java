package dev.longhaul.chaos.product.descriptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.input.schedule.ProcedureCheck;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.cluster.SystemInputs;
import dev.longhaul.chaos.product.descriptor.ComposeFile.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a file and its operator steps can name on Kubernetes, before a cluster runs. */
class KubernetesTargetsTest {
    private static final String MANIFESTS = """
            {kind: Service, metadata: {name: keysafe}, spec: {selector: {app: keysafe}, ports: [{port: 8080}]}}
            ---
            kind: Deployment
            metadata: {name: keysafe}
            spec:
              replicas: 3
              template:
                spec:
                  volumes: [{configMap: {name: extras, optional: true}}]
                  containers:
                    - {name: nginx, image: nginx, securityContext: {capabilities: {add: [SYS_NICE, SYS_TIME]}}}
                    - name: main
                      image: example/keysafe:1
                      env: [{name: LICENSE, valueFrom: {secretKeyRef: {name: safe-license, key: license}}}]
            """;
    private static final String FILE = """
            kubernetes: {manifests: keysafe.yaml}
            regions: {us-east-1: [worker-1], eu-west-1: [worker-2], ap-northeast-1: [worker-3]}
            clients: {connect: "keysafe:8080", headers: {Authorization: "Bearer ${secret.admin.token}"}}
            setup:
              - {any: keysafe/main, ask: EXEC keysafectl account create test, keep: {admin.token: body}}
            write: {ask: "PUT /secrets/${key}", body: "${value}"}
            read: {ask: "GET /secrets/${key}"}
            """;

    @TempDir
    private Path directory;

    private DescribedSystem load(String text) throws IOException {
        Files.writeString(directory.resolve("keysafe.yaml"), MANIFESTS);
        return DescribedSystem.load(Files.writeString(directory.resolve("longhaul.yaml"), text).toString());
    }

    private ComposeFile read(String text) throws IOException {
        return load(text).descriptor().compose().orElseThrow();
    }

    @Test
    void aStepCanNameADeploymentAndAContainer() throws IOException {
        assertThat(read(FILE).steps()).containsExactly(List.of(new Endpoint(-1, "client", "keysafe", "main")));
        assertThatThrownBy(() -> read(FILE.replace("/main", "/mian")))
                .hasMessageContainingAll("longhaul.yaml:5", "valid here: nginx, main");
    }

    @Test
    void aSecretThatNoReleaseHasGetsAWarning() throws IOException {
        assertThat(read(FILE).warnings()).singleElement().asString().contains("A pod needs the Secret safe-license");
        ComposeFile late = read(FILE.replace("secret.admin.token", "secret.safe-keys.root-token"));
        assertThat(late.values()).containsOnlyKeys("safe-keys.root-token");
        assertThat(late.warnings()).last().asString().contains("${secret.safe-keys.root-token}", "the setup waits");
    }

    @Test
    void theNodesGetOnlyHarmlessCapabilitiesOfThePods() throws IOException {
        assertThat(read(FILE).stack().services().get(0).definition().get("cap_add").toString()).contains("SYS_NICE")
                .doesNotContain("SYS_TIME", "SYS_RESOURCE");
    }

    @Test
    void onlyAnOperatorCanExplainUnknownNames() throws IOException {
        String unknown = FILE.replace("keysafe:", "db:").replace("keysafe/", "db-1/") + "images: {db: mine}\n";
        assertThatThrownBy(() -> read(unknown)).hasMessageContaining("images: nginx");
        Files.writeString(directory.resolve("db.yaml"), "{apiVersion: example.test/v1, kind: Store}");
        DescribedSystem system = load(
                unknown.replace("{manifests: keysafe.yaml}", "[{manifests: keysafe.yaml}, {manifests: db.yaml}]"));
        assertThat(SystemInputs.digests(system.descriptor()).get("the release of db"))
                .containsKeys("manifests", "manifests of release 1");
    }

    @Test
    void aChartKnowsTheKindsOfTheClusterAndMayNeedItToRender() throws IOException {
        Containers.requireHelm();
        Path template = Files.createDirectories(directory.resolve("db/templates")).resolve("all.yaml");
        Files.writeString(directory.resolve("db/Chart.yaml"), "{apiVersion: v2, name: other, version: 1.0.0}");
        Files.writeString(template, """
                {{ range list "policy/v1/PodDisruptionBudget" "example.test/v1/Store" }}
                {{ if not ($.Capabilities.APIVersions.Has .) }}{{ fail . }}{{ end }}
                {{ end }}
                {{ required "needs the operator" (lookup "v1" "Secret" "default" "operator").data }}
                """);
        DescribedSystem system = load(FILE.replace("{manifests: keysafe.yaml}",
                "[{chart: " + Path.of("src/test/resources/kubernetes/operator").toAbsolutePath() + "}, {chart: db}]"));
        assertThat(system.name()).isEqualTo("db");
        assertThat(system.descriptor().packaging().warnings()).last().asString()
                .contains("only in the cluster", "needs the operator");
        assertThatThrownBy(() -> read(FILE.replace("manifests: keysafe.yaml", "chart: db")))
                .hasMessageContainingAll("Helm did not render", "example.test/v1/Store");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {do: helm_upgrade}                         | needs a system with a Helm chart
            {do: clean_restart, target: all, image: a} | Use the step 'helm_upgrade'
            """)
    void aStepThatCannotWorkIsFoundEarly(String step, String message) throws IOException {
        assertThat(ProcedureCheck.warnings(load(FILE + "procedures: {mine: {steps: [" + step + "]}}\n")))
                .singleElement().asString().contains("longhaul.yaml:8", message);
    }
}
