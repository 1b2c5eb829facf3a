package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.regions.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the command lines in released/commands/commands.txt, which also says how to add a release. */
@Isolated("captures the console")
class ReleasedCommandsTest {
    private static final Path STORED = Path.of("src/test/resources/released/commands");

    @TempDir
    Path folder;

    static Stream<String> commands() throws IOException {
        return Files.readAllLines(STORED.resolve("commands.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("commands")
    void aReleasedCommandStillWorks(String line) throws IOException {
        copyInputs();
        String[] parts = line.split(" \\| ");
        String console = run(Integer.parseInt(parts[1]), parts[2]);
        for (String expected : List.of(parts).subList(3, parts.length)) {
            if (expected.startsWith("file ")) {
                try (Stream<Path> files = Files.walk(folder)) {
                    assertTrue(files.anyMatch(file -> file.endsWith(expected.substring(5))), expected);
                }
            } else {
                assertThat(console).contains(expected);
            }
        }
    }

    @Test
    void aLossColumnAppliesOrStopsTheRun() {
        assertThatThrownBy(() -> lossy("toxiproxy")).hasMessageContaining("does not support the packet loss");
        assertThat(lossy("longhaul").loss()).hasSize(6);
        assertThat(lossy("packets").loss()).hasSize(6);
    }

    private static World lossy(String links) {
        return new RunProperties(Map.of("cluster", "containers", "links", links, "regions",
                STORED.resolve("lossy.yaml").toString())).run(1).worlds().get(0);
    }

    private void copyInputs() throws IOException {
        try (Stream<Path> files = Files.walk(STORED)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, folder.resolve(STORED.relativize(file)));
            }
        }
    }

    private String run(int exitCode, String command) {
        return Console.run(folder, exitCode, command);
    }
}
