package dev.longhaul.chaos.container.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManifestsTest {
    private static final String RELEASE = """
            kind: Job
            metadata: {name: after, annotations: {helm.sh/hook: "post-install,post-upgrade"}}
            ---
            kind: Pod
            metadata: {name: test, annotations: {helm.sh/hook: test}}
            spec: {hostPID: true, containers: [{image: tester}]}
            ---
            ---
            kind: List
            items:
              - {kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 80}]}}
              - {kind: Service, metadata: {name: primary}, spec: {selector: {app: db, role: a}, ports: [{port: 80}]}}
              - {kind: Service, metadata: {name: other}, spec: {selector: {app: ui}, ports: [{port: 80}]}}
              - {kind: Service, metadata: {name: peers}, spec: {clusterIP: None, ports: [{port: 81}]}}
              - {kind: Secret, metadata: {name: login}, data: {a: c3dvcmRmaXNo}, stringData: {b: 2024-01-02}}
              - {kind: Job, metadata: {name: b, annotations: {helm.sh/hook: pre-install}}}
              - {kind: Job, metadata: {name: a, annotations: {helm.sh/hook: pre-install, helm.sh/hook-weight: "-1"}}}
            ---
            kind: StatefulSet
            metadata: {name: db, labels: &labels {app: db}}
            spec:
              replicas: 2
              volumeClaimTemplates: [{spec: {storageClassName: gp3}}]
              template:
                metadata: {labels: *labels}
                spec:
                  volumes: [{hostPath: {path: /sys}}, {secret: {defaultMode: 0440}}]
                  initContainers: [{image: busybox, securityContext: {privileged: true}}]
                  containers: [{image: "db:1", imagePullPolicy: Always, env: [{name: DB_PASSWORD, value: hunter2}]}]
            """;

    private final Manifests manifests = new Manifests(Documents.parse("f", RELEASE), "prod");

    @Test
    void findsImagesPodsServicesAndHazardsButNotThoseOfTests() {
        assertThat(manifests.images()).containsExactly("db:1", "busybox");
        assertThat(manifests.pods()).containsExactly("db-0", "db-1");
        assertThat(manifests.servicePorts()).containsExactly("db:80", "primary:80", "other:80");
        assertThat(manifests.privileged()).containsExactly("StatefulSet db (privileged, hostPath /sys)");
    }

    @Test
    void findsSecrets() {
        assertThat(manifests.secretValues()).isEqualTo(Map.of("login.a", "swordfish", "login.b", "2024-01-02"));
        assertThat(manifests.secrets()).containsExactlyInAnyOrder("swordfish", "2024-01-02", "hunter2");
        assertThatThrownBy(() -> Documents.parse("f", "a: 1\npassword: hunter2: x"))
                .hasMessage("f: invalid YAML in line 2");
    }

    @Test
    void ordersTheHooksOfPlainManifests() {
        assertThat(Stream.of(false, true).flatMap(after -> Installer.stages(manifests, after).stream()))
                .map(stage -> stage.stream().map(Documents::name).collect(Collectors.joining(" ")))
                .containsExactly("a", "b", "db primary other peers login db", "after");
    }

    @Test
    void readsPlainValuesAsKubernetesDoes() {
        assertThat(Documents.parse("f", "[1001:0, 12:30, 0o400, 0440, n, 'n', !!str y, 2024-01-02]").get(0))
                .hasToString("[\"1001:0\",\"12:30\",256,288,false,\"n\",\"y\",\"2024-01-02\"]");
    }

    @Test
    void refusesAnImageForAnotherCpu() {
        PodImages.requireArchitecture("db:1", "arm64", "arm64");
        assertThatThrownBy(() -> PodImages.requireArchitecture("db:1", "amd64", "arm64"))
                .hasMessageContaining("db:1 is for amd64, but the Kubernetes nodes run on arm64");
    }

    @ParameterizedTest
    @CsvSource({"redis, docker.io/library/redis:latest", "docker.io/redis:7, docker.io/library/redis:7",
            "a/b:1@sha256:ff, docker.io/a/b@sha256:ff", "host:5000/b, host:5000/b:latest",
            "host:5000/b@sha256:ff, host:5000/b@sha256:ff"})
    void importsAnImageUnderItsFullName(String image, String imported) {
        assertThat(PodImages.importedName(image)).isEqualTo(imported);
    }

    @ParameterizedTest
    @CsvSource({"./charts/bao/, bao", "/a/my-db-1.2.3.tgz, my-db", "oci://host.example/x/db:1, db",
            "/a/3.yaml, release"})
    void namesAReleaseAfterItsChart(String chart, String name) {
        assertThat(Release.nameOf(chart)).isEqualTo(name);
    }

    @Test
    void helmLearnsOfNoClusterAndTakesNoOptionFromTheChartName() {
        ProcessBuilder helm = new Helm(
                new Release("a", "b", Optional.of("--validate"), Optional.empty(), List.of(), List.of()))
                .command(Map.of("KUBECONFIG", "mine", "HELM_KUBEAPISERVER", "mine", "KUBERNETES_SERVICE_HOST", "mine"),
                        List.of("template"));
        assertThat(helm.environment().values().contains("mine")).isFalse();
        assertThat(helm.environment().get("KUBECONFIG")).isEqualTo("/dev/null");
        assertThat(helm.command()).startsWith("helm", "template").endsWith("--", "a", "--validate");
    }
}
