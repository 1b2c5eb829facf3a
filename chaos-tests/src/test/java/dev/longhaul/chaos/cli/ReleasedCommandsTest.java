package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.scenario.RunProperties;
import dev.longhaul.regions.World;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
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
    void aChangedTableDoesNotResumeAStoredSweep() throws IOException {
        copyInputs();
        Path table = folder.resolve("lossy.csv");
        Files.writeString(table, Files.readString(table).replace("24.5", "25.5"));
        assertThat(run(2, "sweep @/lossy-sweep.yaml --out @/3f0dd075-lossy")).contains("a different sweep");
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
        // A digest covers the paths of tables, so it is stored as the text that the release hashed.
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path hashed : files.filter(file -> file.endsWith("hashed.txt")).toList()) {
                Path header = hashed.resolveSibling("sweep.json");
                Files.writeString(header, Files.readString(header).replace("DIGEST",
                        sha256(Files.readString(hashed).replace("@/", folder + "/"))));
            }
        }
    }

    private static String sha256(String text) {
        return HexFormat.of().formatHex(assertDoesNotThrow(() -> MessageDigest.getInstance("SHA-256"))
                .digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    private String run(int exitCode, String command) {
        return Console.run(folder, exitCode, command);
    }
}
