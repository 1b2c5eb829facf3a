package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.ComposeCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Which Compose files {@code advise} reads. The product is ZooKeeper, whose advice needs no simulation. */
@Isolated("captures the console")
class AdviseComposeTest {
    private static final String SERVICE = "services: {zk: {image: 'zookeeper:3.9', scale: 3,"
            + " environment: {ZOO_TICK_TIME: '5000'}}}";
    private static final String OVERRIDE = "services: {zk: {environment: {ZOO_TICK_TIME: '%d'}}}";

    @TempDir
    private Path folder;

    @BeforeEach
    void writeProject() throws IOException {
        try {
            ComposeCli.find();
        } catch (EngineException missing) {
            abort(missing.getMessage());
        }
        Files.writeString(folder.resolve("compose.yaml"), SERVICE);
        Files.writeString(folder.resolve("compose.override.yaml"), OVERRIDE.formatted(500));
    }

    private String advise(String files) {
        return Console.run(folder, 0, "advise " + files + " --regions three-az --runs @/out");
    }

    @Test
    void theDefaultFileComesWithItsOverride() {
        assertThat(advise("@/compose.yaml")).contains("Read @/compose.yaml and @/compose.override.yaml",
                "tickTime=500 (service zk)");
    }

    @Test
    void severalFilesAreMergedInTheirOrderWithoutTheOverride() throws IOException {
        Files.writeString(folder.resolve("prod.yaml"), OVERRIDE.formatted(700));
        Files.writeString(folder.resolve("volumes.yaml"), "volumes: {data: {}}");

        assertThat(advise("@/compose.yaml @/prod.yaml @/volumes.yaml")).contains("tickTime=700 ")
                .doesNotContain("compose.override.yaml");
    }

    @Test
    void theEnvFileChoosesTheFiles() throws IOException {
        Files.writeString(folder.resolve(".env"), "COMPOSE_FILE=compose.yaml");

        assertThat(advise("@/compose.yaml")).contains("tickTime=5000 ");
    }

    @Test
    void aFileThatComposeWouldNotChooseStandsAlone() throws IOException {
        Files.writeString(folder.resolve("other.yaml"), SERVICE);

        assertThat(advise("@/other.yaml")).contains("tickTime=5000 ");
    }

    @Test
    void initReadsTheSameFiles() {
        Console.run(folder, 0, "init @/compose.yaml");

        assertThat(folder.resolve("longhaul.yaml")).content().contains("compose.override.yaml");
    }
}
