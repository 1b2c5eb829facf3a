package dev.longhaul.chaos.container.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.product.draft.Draft;
import dev.longhaul.chaos.product.draft.Drafts;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads files with the real Compose, and plans their runs. No container starts. */
@Tag("parallel")
class ComposeFileIT {
    private static final String FILE = """
            compose: compose.yaml
            regions: {us-east-1: [db-1, proxy], 2: [db-2], ap-northeast-1: [db-3]}
            without: [agent]
            clients: {connect: "proxy:80"}
            write: {ask: "PUT /${key}", body: "${value}"}
            read: {ask: "GET /${key}"}
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void writeProject() throws IOException {
        Containers.requireCompose();
        Files.writeString(folder.resolve("compose.yaml"), """
                name: shop
                services:
                  db: {image: db, scale: 3, depends_on: {certs: {condition: service_completed_successfully}}}
                  certs: {image: certs}
                  proxy: {image: proxy}
                  agent: {image: agent, privileged: true}
                  tap: {image: tap, network_mode: host, profiles: [debug]}
                """);
    }

    private RunConfig read(String text, Map<String, String> properties) throws IOException {
        return new RunProperties(properties).scenario(Files.writeString(folder.resolve("longhaul.yaml"), text), 1);
    }

    @Test
    void eachServiceAndRegionGetsOneTrialOfEachFault() throws IOException {
        RunConfig run = read(FILE, Map.of());
        Plan.WorldPlan plan = Plan.of(run).worlds().get(0);

        assertThat(plan.world().name()).isEqualTo("us-eu-ap/shop");
        assertThat(plan.world().nodes()).containsExactly("us-east-1", "us-east-1", "eu-west-1", "ap-northeast-1");
        assertThat(plan.cells().get(0).trials()).isEqualTo(
                Map.of(TrialKind.KILL, 4, TrialKind.CUT_OFF, 5, TrialKind.REGION_LOSS, 3, TrialKind.WRITES, 1,
                        TrialKind.ROLE_FAULT, 3));
        assertThat(run.budget()).isEqualTo(RunConfig.NO_BUDGET);
        assertThat(run.systems().get(0).compose().orElseThrow().stack().jobs()).hasToString("[certs]");
    }

    @Test
    void theFileOfAReleasedRunStillGivesItsPlan() throws IOException {
        Path stored = Path.of("../results/src/test/resources/stored-runs/compose");
        RunHeader released = RunReader.header(stored);
        RunConfig run = new RunProperties(Map.of()).scenario(stored.resolve("longhaul.yaml"), 1);

        assertThat(Plan.of(run).cells().get(0).cell()).isEqualTo(released.cells().get(0).cell());
        assertThat(run.systems().get(0).services()).isEqualTo(released.systems().get(0).services());
    }

    @Test
    void aWriteAndAReadCanUseDifferentProtocols() throws IOException {
        String text = FILE.replace("GET /", "RUN cli get ").replace("{connect", "{image: db-1, connect");

        assertThat(read(text, Map.of()).others().get(0).descriptor().usesCommands()).isTrue();
    }

    @Test
    void theBarbicanExampleIsWhatInitDrafts() throws IOException {
        Path example = Path.of("compose/barbican/longhaul.yaml").toAbsolutePath();
        ComposeProject project = ComposeProject
                .load(new ComposeProject.Source(List.of(example.resolveSibling("compose.yaml")), Map.of(), List.of()));
        Draft draft = new Draft(project, "us-eu-ap", Drafts.REGIONS, example, List.of(), Optional.empty());

        assertThat(draft.gaps()).isEmpty();
        ObjectNode shipped = (ObjectNode) Drafts.parse(Files.readString(example));
        // Only the user can say which services store the secrets.
        assertThat(Drafts.parse(draft.text())).isEqualTo(shipped.remove(List.of("title", "images", "storesData")));
    }

    @Test
    void theCategoryIsOptional() throws IOException {
        assertThat(read(FILE, Map.of()).others().get(0).descriptor().category()).isEmpty();
        assertThat(read(FILE + "category: shop", Map.of()).others().get(0).descriptor().category()).isEqualTo("shop");
    }

    @Test
    void regionsCorrespondByPositionInOtherTopologies() throws IOException {
        Plan plan = Plan.of(read(FILE, Map.of("regions", "three-az,single-zone")));

        assertThat(plan.worlds().get(0).world().nodes()).containsExactly("eu-west-3a", "eu-west-3a", "eu-west-3b",
                "eu-west-3c");
        assertThat(Set.copyOf(plan.worlds().get(1).world().nodes())).hasSize(1);
    }

    @Test
    void aPrivilegedServiceNeedsTheFlag() throws IOException {
        String text = FILE.replace("without:", "jobs:");

        assertThatThrownBy(() -> read(text, Map.of())).hasMessageContainingAll("agent (privileged)", "-Dprivileged");
        assertThat(read(text, Map.of("privileged", "true")).others()).hasSize(1);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "without: [agent]|without: []|:2:1: regions: the service agent has no region",
            "without: [agent]|without: [agent, db]|db-1 is listed twice",
            "[db-2]|[db-2, certs]|certs is an init container",
            "us-east-1|us-east-2|the topology has no such region",
            "proxy:80|proxi:80|unknown service 'proxi'",
            "proxy:80|proxy|'proxy' is not SERVICE:PORT",
            "${value}|x|the request does not use ${value}",
            "GET /|EXEC cat |EXEC runs inside a service",
            "GET /|SQL select |the key 'jdbc' is missing",
            "without:|`profiles: [debug]\njobs: [tap]\nwithout:`|service tap: it has 'network_mode: host'",
            "without:|`variables: {DOCKER_HOST: x}\nwithout:`|cannot set that variable"})
    void aMistakeIsNamedWithItsPlace(String right, String wrong, String message) {
        assertThatThrownBy(() -> read(FILE.replace(right, wrong), Map.of())).hasMessageContainingAll("longhaul.yaml:",
                message);
    }
}
