package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.container.compose.ComposeProject;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.draft.Drafts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code init} finds the same files as the real Compose. No container starts. */
@Tag("parallel")
class InitFilesIT {
    @TempDir
    private Path folder;

    private ComposeProject init(String... files) {
        Containers.requireCompose();
        Path draft = folder.resolve("tests/draft.yaml");
        assertThat(new CommandLine(new InitCommand()).execute(Stream.concat(Stream.of(files),
                Stream.of("--project-directory=" + folder, "--output=" + draft)).toArray(String[]::new))).isZero();
        return DescribedSystem.load(draft.toString()).compose().orElseThrow().project();
    }

    @Test
    void dotEnvCanNameTheFiles() throws IOException {
        Files.writeString(folder.resolve(".env"), "COMPOSE_PATH_SEPARATOR=|\nexport COMPOSE_FILE='compose.yaml|b.yml'");
        Files.writeString(folder.resolve("compose.yaml"), "services: {etcd1: {image: etcd}}");
        Files.writeString(folder.resolve("b.yml"), "services: {etcd2: {image: etcd}}");

        assertThat(init().services()).hasToString("[etcd1, etcd2]");
    }

    @Test
    void pathsStartInTheProjectDirectoryAndMissingFilesAreNamed() throws IOException {
        Path deploy = Files.createDirectory(folder.resolve("deploy"));
        Files.writeString(folder.resolve("Dockerfile"), "FROM etcd");
        Files.writeString(folder.resolve("a.conf"), "");
        ComposeProject project = init(Files.writeString(deploy.resolve("compose.yaml"),
                "services: {kv: {build: ., volumes: ['./a.conf:/a.conf', './data:/data']}}").toString());

        assertThat(Drafts.of(project).hazards()).isEmpty();
        assertThat(Drafts.of(ComposeProject.load(project.source().in(deploy))).hazards()).hasSize(2).asString()
                .contains("deploy/Dockerfile", "deploy/a.conf", "--project-directory");
    }
}
