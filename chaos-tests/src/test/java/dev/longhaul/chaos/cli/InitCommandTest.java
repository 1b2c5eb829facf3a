package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.chaos.container.compose.ComposeProject;
import dev.longhaul.chaos.product.draft.Drafts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class InitCommandTest {
    private static final JsonNode MODEL = Drafts
            .parse("{name: p, services: {etcd: {image: etcd, scale: 3}, ui: {image: x, expose: [80]}}}");

    @TempDir
    private Path directory;
    private Path compose;

    @BeforeEach
    void writeComposeFile() throws IOException {
        compose = Files.writeString(directory.resolve("my: compose.yaml"), "theirs");
    }

    /** Returns the error, or an empty text. */
    private String init(String... options) {
        StringBuilder error = new StringBuilder();
        new CommandLine(new InitCommand(source -> new ComposeProject(source, MODEL, MODEL, Map.of())))
                .setExecutionExceptionHandler((failure, line, parsed) -> error.append(ErrorLine.of(failure)).length())
                .execute(Stream.concat(Stream.of(compose.toString()), Stream.of(options)).toArray(String[]::new));
        return error.toString();
    }

    @Test
    void writesBesideTheComposeFileAndOverwritesOnlyWithForce() throws IOException {
        Path file = Files.writeString(directory.resolve("longhaul.yaml"), "mine");

        assertThat(init()).contains("already exists", "--force");
        assertThat(file).hasContent("mine");
        assertThat(init("--force")).isEmpty();
        assertThat(file).content().contains("compose: \"my: compose.yaml\"\ntopology: us-eu-ap\n");
    }

    @Test
    void pathsAreRelativeToTheOutputAndOptionsAreRecorded() throws IOException {
        Path file = directory.resolve("tests/etcd.yaml");

        assertThat(init("--output", file.toString(), "--profile", "ha", "-Dtopology=single-zone")).isEmpty();
        JsonNode written = Drafts.parse(Files.readString(file));
        assertThat(written.get("compose").asText()).isEqualTo("../my: compose.yaml");
        assertThat(written.at("/profiles/0").asText()).isEqualTo("ha");
        assertThat(written.get("topology").asText()).isEqualTo("single-zone");
        assertThat(written.get("regions")).hasSize(1);
    }

    @Test
    void theUserCanChooseTheServiceUnderTest() {
        assertThat(init("--service", "web")).contains("no such server", "etcd-1");
        assertThat(init("--service", "ui")).isEmpty();
        assertThat(directory.resolve("longhaul.yaml")).content().contains("connect: ui:80").doesNotContain("without:");
    }

    @Test
    void badInputIsRefusedBeforeAnythingIsWritten() {
        assertThat(init("--force", "--output", compose.toString())).contains("that is a Compose file");
        assertThat(init("--output", directory.resolve("notes.txt").toString())).contains("ends in .yaml");
        assertThat(init(directory.resolve("missing.yaml").toString())).contains("missing.yaml: no such file");
        assertThat(init("-Dregions=three-az,us-eu-ap")).contains("name one topology");
        assertThat(compose).hasContent("theirs");
        assertThat(directory.toFile().list()).hasSize(1);
    }
}
