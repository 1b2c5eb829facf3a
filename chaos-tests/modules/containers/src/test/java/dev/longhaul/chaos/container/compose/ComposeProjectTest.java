package dev.longhaul.chaos.container.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.container.NetworkPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ComposeProjectTest {
    @TempDir
    private Path folder;

    @Test
    void theCopiesOfAGlobalServiceHaveOwnVolumesAndServeTheirRegionFirst() {
        ComposeProject single = Projects.of("""
                name: shop
                services:
                  app: {volumes: [{type: volume, source: certs, target: /certs}]}
                  lb:
                    deploy: {mode: global}
                    volumes: [{type: volume, source: state, target: /s}, {type: volume, source: certs, target: /c}]
                """);
        ComposeProject project = single.withCopies(single.named("lb").get(0), 2);
        ComposeStack stack = Projects.stack(project, List.of(), 1, 0, 1);

        assertThat(stack.names()).containsExactly("app", "lb-1", "lb-2");
        assertThat(new IsolatedModel(stack, new Mounts(stack)).pod(0, Map.of()).neighbors().hosts())
                .containsEntry("lb", List.of(2, 1)).doesNotContainKey("lb-1");
        assertThat(new Mounts(stack).shared().get(1)).containsExactly("/c");
        assertThat(stack.warnings()).isEmpty();
        assertThat(Projects.stack(single, List.of(), 0, 1).warnings()).singleElement().asString()
                .contains("lb runs on every machine", "lb-1");
    }

    @Test
    void replicasBecomeServicesThatKeepTheirCommonName() {
        ComposeProject project = Projects.of("""
                name: shop
                services:
                  db: {deploy: {replicas: 2}, hostname: h, networks: {back: {aliases: [sql], ipv4_address: 10.0.0.5}}}
                  off: {scale: 0}
                  web: {links: ["db:database"], container_name: front}
                networks: {back: {name: lan, ipam: {config: [{subnet: "fd00::/64"}, {subnet: 10.0.0.0/24}]}}}
                """);
        ComposeStack stack = Projects.stack(project, List.of(), 0, 1, 2);
        IsolatedModel model = new IsolatedModel(stack, new Mounts(stack));

        assertThat(stack.names()).containsExactly("db-1", "db-2", "web");
        assertThat(model.pod(1, Map.of()).networks().get("back").aliases()).containsExactlyInAnyOrder("db", "db-2",
                "tasks.db", "shop-db-2", "h", "sql", "database", "db.lan", "db-2.lan", "tasks.db.lan", "shop-db-2.lan",
                "h.lan", "sql.lan", "database.lan");
        assertThat(model.pod(2, Map.of()).networks().get("default").aliases()).contains("front", "web.shop_default");
        assertThat(stack.warnings()).singleElement().asString().contains("one cluster at a time");
        assertThat(model.networks()).containsExactly(
                new NetworkPlan("back", Optional.of("10.0.0.0/24"), Optional.empty()),
                new NetworkPlan("default", Optional.empty(), Optional.empty()));
    }

    @Test
    void tooManyReplicasAreRefused() {
        assertThatThrownBy(() -> Projects.of("services: {db: {scale: 2000000000}}"))
                .hasMessageContaining("more than 50 containers");
    }

    @Test
    void secretsComeFromEnvFilesSecretFilesAndTellingNames() throws IOException {
        Path file = Files.writeString(folder.resolve("key"), "from-a-file\n");
        ComposeProject project = Projects.of("""
                services:
                  a: {environment: {FILED: pa$$word, PLAIN: visible, API_TOKEN: inline, ID: one, ON: "true"}}
                  b: {environment: {ID: two}}
                secrets: {key: {file: "%s"}, other: {environment: OTHER}}
                """.formatted(file), "services: {a: {environment: {PLAIN: x, API_TOKEN: x, ID: x}}}",
                Map.of("OTHER", "from-a-variable", "DB_PASS", "from-dot-env", "TAG", "latest"));

        assertThat(project.secrets()).containsExactlyInAnyOrder("pa$word", "inline", "from-a-file", "from-a-variable",
                "from-dot-env");
        assertThat(project.values()).containsEntry("FILED", "pa$word").containsEntry("key", "from-a-file")
                .containsEntry("b.ID", "two").doesNotContainKey("ID");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{}|1|0|false", "{restart: always}|0|9|true",
            "{restart: on-failure}|0|0|false",
            "{restart: 'on-failure:2'}|1|1|true", "{restart: 'on-failure:2'}|1|2|false",
            "{deploy: {restart_policy: {condition: none}}}|1|0|false", "{deploy: {restart_policy: {}}}|0|0|true"})
    void theRestartPolicyDecidesAboutCrashes(String definition, int exitCode, int restarts, boolean again) {
        assertThat(Projects.service(definition).restartsAfter(exitCode, restarts)).isEqualTo(again);
    }

    @Test
    void aBuildGetsATagOfOursAlsoWhereOthersNameItsImage() {
        ComposeProject project = Projects.of("services: {a: {image: mine, build: {context: /x}}, b: {image: mine},"
                + " c: {image: other}}");

        List<String> images = project.services().stream().map(one -> ComposeStack.imageOf(project, one)).toList();

        assertThat(images.get(0)).startsWith("longhaul/compose:").isEqualTo(images.get(1));
        assertThat(images.get(2)).isEqualTo("other");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{privileged: true}", "{pid: host}", "{cap_add: [CAP_NET_ADMIN]}", "{devices: [x]}",
            "{use_api_socket: true}", "{post_start: [{privileged: true}]}", "{volumes: [{type: bind, source: /}]}",
            "{volumes: [{type: bind, source: /var/run/docker.sock, read_only: true}]}",
            "{pre_start: [{privileged: true}]}", "{pre_stop: [{privileged: true}]}", "{new_key: false}",
            "{pre_start: [{cap_add: [ALL]}]}", "{build: {entitlements: [security.insecure]}}",
            "{security_opt: [systempaths=unconfined]}", "{networks: {back: {new_key: 1}}}",
            "{volumes: [{type: bind, source: /home/../var/run}]}"})
    void accessToTheHostIsAPrivilege(String definition) {
        assertThat(Hazards.privileges(Projects.service(definition))).hasSize(1);
    }

    @Test
    void ordinaryKeysAreNoHazard() {
        ComposeService service = Projects.service("{cap_add: [IPC_LOCK], network_mode: bridge, x-a: 1,"
                + " volumes: [{type: bind, source: /etc/hostname}, {type: volume, source: run}]}");

        assertThat(Hazards.privileges(service)).isEmpty();
        assertThat(Hazards.refusal(service)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{network_mode: host}", "{network_mode: 'container:x'}", "{ipc: 'service:x'}",
            "{volumes_from: ['container:x']}", "{provider: {}}"})
    void whatLeavesTheProjectIsRefused(String definition) {
        assertThat(Hazards.refusal(Projects.service(definition))).isPresent();
    }

    @Test
    void writableAndMissingSourcesAreCopiedOnceWithAllBelowThem() throws IOException {
        Path real = folder.toRealPath();
        Files.createDirectories(real.resolve("certs/ca"));
        Files.createDirectories(real.resolve("conf"));
        Mounts mounts = new Mounts(Projects.stack(Projects.of("""
                services:
                  a: {volumes: [{type: bind, source: DIR/certs/ca}, {type: bind, source: DIR/conf, read_only: true}]}
                  b: {volumes: [{type: bind, source: DIR/certs}, {type: bind, source: DIR/new, read_only: true}]}
                  c: {volumes: [{type: bind, source: DIR/certs/ca, read_only: true}]}
                """.replace("DIR", real.toString())), List.of(), 0, 0, 0));

        assertThat(mounts.copied()).containsExactly(real.resolve("certs"), real.resolve("new"));
        assertThat(mounts.sourcesInCopy()).containsExactly("0/ca", "0", "1");
    }

    @Test
    void storageIsSharedOnlyAcrossRegionsAndWithAWriter() {
        ComposeProject project = Projects.of("""
                services:
                  a: {volumes: [{type: volume, source: v, target: /v}, {type: volume, target: /o}]}
                  b: {volumes: [{type: volume, source: v, target: /w, read_only: true}, {type: volume, target: /o}]}
                """);

        assertThat(new Mounts(Projects.stack(project, List.of(), 0, 1)).shared()).isEqualTo(Map.of(0, List.of("/v")));
        assertThat(new Mounts(Projects.stack(project, List.of(), 0, 0)).shared()).isEmpty();
        assertThat(new Mounts(Projects.stack(project, List.of("/v"), 0, 1)).shared()).isEmpty();
    }

    @ParameterizedTest
    @CsvFileSource(resources = "/compose/keys.csv")
    void everyKeyOfTheSpecificationHasOneTreatment(String section, String keys) {
        assertThat(Stream.of(ComposeKeys.values()).flatMap(kind -> kind.keys(section).stream()))
                .containsExactlyInAnyOrder(keys.split(" "));
    }

    @Test
    void anUnknownKeyOutsideTheServicesIsAPrivilegeAndIsNotDroppedSilently() {
        ComposeStack stack = Projects.stack(Projects.of("{services: {a: {}}, volumes: {v: {new: 1}}}"), List.of(), 0);

        assertThat(stack.privileges()).containsExactly("all services (the unknown key volumes.new)");
        assertThat(stack.warnings()).singleElement().asString().contains("ignores", "volumes.new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyCopiesAreRelabeled(boolean selinux) {
        ComposeProject project = Projects.of("""
                services:
                  a:
                    volumes_from: ["b:ro,z", "c:Z"]
                    volumes:
                      - {type: bind, source: "%s", read_only: true, bind: {selinux: Z}}
                      - {type: bind, source: /run/example, bind: {selinux: z}}
                """.formatted(folder));
        ObjectNode service = project.services().get(0).definition().deepCopy();

        new Mounts(Projects.stack(project, List.of(), 0), selinux).rewrite(service, "/copies");

        assertThat(service.at("/volumes/0/source").asText()).isEqualTo(selinux ? "/copies/0" : folder.toString());
        assertThat(service.at("/volumes/0/bind/selinux").asText()).isEqualTo(selinux ? "z" : "");
        assertThat(service.at("/volumes/1/bind")).isEmpty();
        assertThat(service.get("volumes_from")).isEqualTo(Projects.tree("['b:ro', c]"));
    }

    @Test
    void aBuildKeepsItsPlatform() {
        ComposeProject project = Projects.of("services: {a: {build: {tags: [mine]}, platform: linux/386, user: me},"
                + " b: {build: {tags: [mine]}}}");

        assertThat(project.services()).map(one -> ComposeStack.imageOf(project, one)).doesNotHaveDuplicates();
        assertThat(ComposeStack.buildOnly(project.services().get(0)))
                .isEqualTo(Projects.tree("{build: {}, platform: linux/386}"));
    }

    @Test
    void theValuesOfDotEnvAreSecretsWhereTheyReachAService() throws IOException {
        Files.writeString(folder.resolve(".env"), "SHARE=5be1c07d94\nexport WORD='open sesame'\nTAG=bookworm\n");
        JsonNode model = Projects.tree("""
                services:
                  app: {image: "debian:bookworm", environment: {A: x-5be1c07d94, B: shell}, command: [open sesame]}
                """);
        assertThat(new ComposeProject(new ComposeProject.Source(List.of(folder.resolve("compose.yaml")), Map.of(),
                List.of()), model, model,
                Map.of("SHARE", "5be1c07d94", "WORD", "open sesame", "TAG", "bookworm", "OTHER", "shell")).secrets())
                .containsExactlyInAnyOrder("5be1c07d94", "open sesame");
    }
}
