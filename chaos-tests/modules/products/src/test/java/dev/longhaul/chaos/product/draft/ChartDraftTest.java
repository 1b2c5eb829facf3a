package dev.longhaul.chaos.product.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.container.kubernetes.Release;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drafts the manifests in {@code chart-init}, which need neither Helm nor a container engine. */
class ChartDraftTest {
    @TempDir
    private Path directory;
    private String chart = "chart";
    private Optional<String> service = Optional.empty();
    private Optional<String> product = Optional.empty();
    private ChartDraft draft;
    private String text;

    /** @param edits pairs of a text in the manifests and its replacement */
    private String draft(String name, String... edits) throws IOException {
        String manifests = Files.readString(Path.of("src/test/resources/chart-init", name + ".yaml"));
        for (int index = 0; index < edits.length; index += 2) {
            assertThat(manifests).contains(edits[index]);
            manifests = manifests.replace(edits[index], edits[index + 1]);
        }
        Release release = new Release("test", "default", Optional.empty(), Optional.empty(), List.of(),
                List.of(Files.writeString(directory.resolve("all.yaml"), manifests)));
        draft = new ChartDraft(release, release.render(), chart, service, product);
        text = draft.text("us-eu-ap", Drafts.REGIONS, directory.resolve(Draft.FILE));
        assertThat(Drafts.parse(text).at("/failover").asText()).isEqualTo("70 s");
        assertThat(text + draft.plan() + draft.hazards()).doesNotContain("not-a-real", "{{", "\n@");
        return text.replaceAll("\n *# ", " ");
    }

    /** The TODOs, without those that every unknown product gets. */
    private String doubts() {
        return Draft.gaps(text).stream()
                .filter(gap -> !gap.matches(".*(uncomment one write|add a setup step|category).*"))
                .collect(Collectors.joining("\n"));
    }

    private SystemDescriptor load(String content) throws IOException {
        return SystemFiles.load(Files.writeString(directory.resolve(Draft.FILE), content).toString());
    }

    @Test
    void clientsUseTheLoadBalancerAndAServiceForOnePodIsQuestioned() throws IOException {
        assertThat(draft("pod-services")).contains("connect: store-proxy:7000", "curl -X PUT");
        assertThat(doubts()).isEmpty();

        assertThat(draft("pod-services", "kind: Deployment", "kind: Job")).contains("connect: store-announce-0:7000");
        assertThat(doubts()).contains("clients reach only one pod");
    }

    @Test
    void aRecipeTakesItsPasswordFromASecretAndItsClientFollowsAReplacedImage() throws IOException {
        assertThat(draft("valkey")).contains("PASSWORD: \"${secret.cache.password}\"", "connect: cache:6379",
                "EXEC REDISCLI_AUTH=${secret.cache.password|sh} valkey-cli -e -p 6379 role");
        assertThat(doubts()).contains("also leads to replicas");
        assertThat(load(text + "images: {valkey/valkey: mine}").program().orElseThrow().images())
                .containsExactly("mine");
    }

    @Test
    void aSentinelInTheSamePodKeepsItsOwnPort() throws IOException {
        assertThat(draft("sentinel")).contains("connect: kv-leader:80", "-p 6379 info replication", "kv-2/sentinel]",
                "${secret.login.word|sh} valkey-cli -e -p 26379 info sentinel").doesNotContain("TODO");
        assertThat(load(text).compose().orElseThrow().steps()).hasSize(3);

        draft("sentinel", "%s", "not-a-real-password");
        assertThat(doubts()).contains("replace ${secret.TODO}");
    }

    @Test
    void clientsOfPatroniUseTheServiceOfThePrimary() throws IOException {
        assertThat(draft("patroni")).contains("connect: pg:5432", "at: [pg-0:5432, pg-1:5432, pg-2:5432]",
                "password=${secret.login.PATRONI_SUPERUSER_PASSWORD|url}").doesNotContain("TODO");
        assertThat(load(text).compose().orElseThrow().steps()).hasSize(2);

        draft("patroni", "spec: {ports", "spec: {selector: {app: pg}, ports");
        assertThat(doubts()).contains("also leads to standbys");
    }

    @Test
    void namesAMissingSecretAndAMissingStore() throws IOException {
        draft("missing-prerequisites");
        assertThat(doubts()).contains("store their data in consul");
        assertThat(draft.hazards()).singleElement().asString().contains("Secret safe-license", "--manifests");

        draft("missing-prerequisites", "key: license", "key: license, optional: true");
        assertThat(draft.hazards()).isEmpty();

        draft("backing-store", "//keysafe-db", "//app:x@not-a-real@db.example.com");
        assertThat(doubts()).contains("keysafe refers to db.example.com, which the release lacks");
    }

    @Test
    void namesThePrerequisitesOfEveryWorkload() throws IOException {
        assertThat(draft("behind-front")).contains("connect: keysafe-web:80");
        assertThat(doubts()).contains("keysafe-core refers to pg-primary", "needs the node label keysafe-nodes");
        draft("behind-front", "keysafe-nodes: enabled", "kubernetes.io/os: linux");
        assertThat(doubts()).doesNotContain("node label");
    }

    @Test
    void aProductInheritsFromTheDatabaseBehindItsTiers() throws IOException {
        String database = Files.readString(Path.of("src/test/resources/chart-init/patroni.yaml"));
        product = Optional.of("infisical");
        assertThat(draft("behind-front", "pg-primary", "pg", "enabled}", "enabled}\n---\n" + database)).contains(
                "category: secrets manager", "any: [pg-0:5432, pg-1:5432, pg-2:5432]", "connect: keysafe-web:80");
        assertThat(load(text).compose().orElseThrow().leaderAt()).hasSize(3);
    }

    @Test
    void anOperatorIsNotTheSystemToTest() throws IOException {
        assertThat(draft("operator")).contains("the system to test is main").doesNotContain("webhook");
        assertThat(doubts()).contains("an operator creates the pods, Services and Secrets of Cluster main");

        draft("custom-resource");
        assertThat(doubts()).contains("install the operator for Cluster main");

        assertThat(draft("operator", "db.example.com/v1\nkind: Cluster", "v1\nkind: ConfigMap"))
                .contains("TODO: controller seems to be an operator").doesNotContain("webhook");
    }

    @Test
    void readsAConfigurationInASecretAndNoticesASidecarThatInitializes() throws IOException {
        assertThat(draft("self-initializing-vault")).contains("\n  tls: yes");
        assertThat(doubts()).contains("the chart initializes the servers itself");
        assertThat(Drafts.parse(text).toString()).doesNotContain("sys/init");
        assertThat(load(text.replace("secret.token", "secret.safe-keys.root-token")).compose()).isPresent();
    }

    @Test
    void warnsOfOneReplicaAndListsEachMissingValue() throws IOException {
        draft("single-replica");
        assertThat(draft.plan()).asString().contains("StatefulSet safe: 1");
        assertThat(draft.hazards()).singleElement().asString().contains("safe has 1 replica", "high-availability");
        assertThat(doubts()).contains("replace ${secret.TODO}");
    }

    @Test
    void aBackingStoreIsNotTheSystemToTest() throws IOException {
        assertThat(draft("backing-store")).contains("connect: keysafe:8080");
        assertThat(doubts()).isEmpty();
        assertThat(draft.hazards()).singleElement().asString().contains("keysafe-db has 1 replica");

        draft("backing-store", "selector: {app: keysafe}", "selector: {app: other}");
        assertThat(doubts()).contains("keysafe-db is not just the store of keysafe");
    }

    @Test
    void withoutAReferenceTheChartsNameDecidesOrTheDraftAsks() throws IOException {
        String[] edits = {"postgres://keysafe-db:5432/keysafe", "", "replicas: 1", "replicas: 2"};
        assertThat(draft("backing-store", edits)).contains("could also be keysafe.", "--service NAME");

        chart = "keysafe-ha";
        assertThat(draft("backing-store", edits)).contains("connect: keysafe:8080");
        assertThat(doubts()).isEmpty();
    }

    @Test
    void anApiComesBeforeItsWebPagesButTheDraftAsks() throws IOException {
        assertThat(draft("backing-store", "keysafe-db", "keysafe-api", "postgres:15", "example/api"))
                .contains("connect: keysafe-api:5432", "could also be keysafe.");
    }

    @Test
    void theUserCanChooseTheWorkloadAndTheProduct() throws IOException {
        product = Optional.of("consul");
        assertThat(draft("backing-store", "8080", "80, targetPort: 8500")).contains("connect: keysafe:80 ",
                "PUT /v1/kv/", "at: [keysafe:8500]");

        product = Optional.empty();
        service = Optional.of("keysafe-db");
        assertThat(draft("backing-store")).contains("connect: keysafe-db:5432", "jdbc:postgresql");
        assertThatThrownBy(() -> draft("ports")).hasMessageContainingAll("--service keysafe-db", "Choose from broker");
    }

    @Test
    void theNamesOfPortsDecideOrTheDraftAsks() throws IOException {
        assertThat(draft("ports")).contains("connect: broker:443", "\n  tls: yes");
        assertThat(doubts()).isEmpty();

        assertThat(draft("ports", "name: sync", "name: amqp")).contains("TODO: check the port", "broker:8081 (amqp)");
        assertThat(draft("ports", "  ports:", "  clusterIP: None\n  ports:")).contains("TODO: name the Service",
                "remove its clusterIP");
    }
}
