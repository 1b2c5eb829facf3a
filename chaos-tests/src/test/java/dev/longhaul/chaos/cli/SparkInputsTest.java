package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SparkInputsTest {
    @TempDir
    private Path folder;

    @Test
    void aDirectoryIsSentWithoutResultsHistoryOrLinkedDirectories() throws IOException {
        for (String name : List.of("project/.env", "project/.git/config", "project/runs/run.json", "other/key")) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), name);
        }
        Path project = folder.resolve("project");
        Files.createSymbolicLink(project.resolve("link"), folder.resolve("other"));
        SparkInputs inputs = new SparkInputs(project.resolve("runs"));
        inputs.add(project);
        Path env = project.resolve(".env");
        assertThat(inputs.files).containsExactly(project, env);
        assertThat(inputs.relative("etcd," + env)).isEqualTo("etcd,./" + Path.of("").toAbsolutePath().relativize(env));
        List<String> before = inputs.checksums();
        Files.writeString(env, "changed");
        assertThat(inputs.checksums()).isNotEqualTo(before);
    }

    /** The repetition shows that an earlier read in this JVM hides no file. */
    @RepeatedTest(2)
    void aDescriptorBringsItsClientProgramAndItsTimingSettings() throws IOException {
        List<Path> read = new ArrayList<>();
        RunConfig config = TextFile.tracking(read::add,
                () -> new RunProperties(Map.of("systems", "clients/zookeeper.yaml")).run(1));
        SparkInputs inputs = new SparkInputs(folder);
        for (Path file : read) {
            inputs.add(file);
        }
        inputs.add(config.others().get(0).descriptor());
        assertThat(inputs.files).map(Path.of("").toAbsolutePath()::relativize).containsExactlyInAnyOrder(
                Path.of("clients/zookeeper.yaml"), Path.of("clients/ZooKeeperClient.java"),
                Path.of("systems/settings/zookeeper.yaml"));
    }
}
