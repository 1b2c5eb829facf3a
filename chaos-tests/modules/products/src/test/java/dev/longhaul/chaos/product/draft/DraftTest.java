package dev.longhaul.chaos.product.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.text.BadFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class DraftTest {
    @TempDir
    private Path directory;

    private static Draft draft(String services) {
        return Drafts.of(Drafts.project(Drafts.parse("{name: p, services: {" + services + "}}")));
    }

    @ParameterizedTest
    @MethodSource("dev.longhaul.chaos.product.draft.Drafts#names")
    void aDraftFitsItsProjectAndHasNoSecret(String name) {
        Draft draft = Drafts.of(Drafts.project(name));
        JsonNode file = Drafts.parse(draft.text());
        JsonNode has = Drafts.expected(name).get("has");

        has.fieldNames().forEachRemaining(place -> {
            if (has.get(place).isNull()) {
                assertThat(file.at(place).isMissingNode()).as(place).isTrue();
            } else {
                assertThat(file.at(place).toString()).as(place).contains(has.get(place).asText());
            }
        });
        Drafts.expected(name).path("says").forEach(text -> assertThat(draft.text()).contains(text.asText()));
        Drafts.expected(name).path("plan").forEach(text -> assertThat(draft.plan()).asString().contains(text.asText()));
        JsonNode asks = Drafts.expected(name).path("asks");
        asks.forEach(text -> assertThat(draft.gaps()).asString().contains(text.asText()));
        if (asks.isArray() && asks.isEmpty()) {
            assertThat(draft.gaps()).isEmpty();
        }
        assertThat(draft.text() + draft.plan()).doesNotContain("hunter2", "{{", "\n@");
        if (Drafts.expected(name).has("refused")) {
            assertThat(draft.gaps()).isNotEmpty();
        }
    }

    @Test
    void readsTheDockerfileAndOnlyTheMountedFileThatTheCommandNames() throws IOException {
        Files.writeString(directory.resolve("Dockerfile"), "FROM debian\nCMD [\"valkey-server\", \\\n \"/c/b.conf\"]");
        Files.writeString(directory.resolve("a.conf"), "port 7001");
        Files.writeString(directory.resolve("b.conf"), "port 7002");
        String path = YamlText.word(directory.toString());

        assertThat(draft("kv: {build: {context: " + path + "}, volumes: [{type: bind, source: " + path + "}]}").text())
                .contains("connect: kv:7002", "valkey-cli");
    }

    @Test
    void hazardsOfRunningServicesComeWithTheirFix() {
        assertThat(draft("a: {image: x, network_mode: host}, b: {image: x, privileged: true},"
                + " c: {image: x, command: [host.docker.internal]}, d: {image: cadvisor, privileged: true}").hazards())
                .satisfiesExactly(a -> assertThat(a).startsWith("a cannot be stretched").contains("Override"),
                        b -> assertThat(b).startsWith("b has access").contains("-Dprivileged"),
                        c -> assertThat(c).startsWith("c refers to the host").contains("Use service names"));
    }

    @Test
    void aProjectOfDashboardsIsTestedAndAnEmptyOneIsRefused() {
        assertThat(draft("g: {image: grafana, scale: 2}").text()).contains("eu-west-1: [g-2]");
        assertThatThrownBy(() -> draft("")).isInstanceOf(BadFile.class).hasMessageContaining("--profile");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: b", "x\nwithout: [y]", "#1", "*a", "a, b]", "\"\\", "Off", "1e3", ".inf", "~",
            "ä😀\u2028"})
    void usersTextStaysText(String text) {
        JsonNode read = Drafts.parse(YamlText.comment("", text) + "\nkey: [" + YamlText.word(text) + "]");

        assertThat(read).hasSize(1);
        assertThat(read.at("/key/0").textValue()).isEqualTo(text);
    }

    @Test
    void findsTheFilesAsComposeDoes() throws IOException {
        Path below = Files.createDirectory(directory.resolve("below"));
        Path old = Files.createFile(directory.resolve("docker-compose.yml"));
        assertThat(ComposeFiles.find(below, Map.of())).containsExactly(old);

        Path preferred = Files.createFile(directory.resolve("compose.yaml"));
        Path override = Files.createFile(directory.resolve("compose.override.yaml"));
        assertThat(ComposeFiles.find(below, Map.of())).containsExactly(preferred, override);
        assertThat(ComposeFiles.find(below, Map.of("COMPOSE_FILE", "a.yml" + File.pathSeparator + "b.yml")))
                .containsExactly(below.resolve("a.yml"), below.resolve("b.yml"));
    }
}
