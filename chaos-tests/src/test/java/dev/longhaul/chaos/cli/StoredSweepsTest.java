package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The sweeps of every release open, and no command changes their raw files. */
@Isolated("captures the console")
class StoredSweepsTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");
    private static final Path PLAIN = RELEASED.resolve("commands/8475d4e1-plain");
    private static final List<String> RAW_FILES = List.of("sweep.json", "cells.ndjson");

    @TempDir
    Path folder;

    static List<Path> sweeps() throws IOException {
        try (Stream<Path> files = Files.walk(RELEASED)) {
            return files.filter(file -> file.endsWith("sweep.json")).map(Path::getParent).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("sweeps")
    void reportWritesThePagesFromTheRawFilesAlone(Path stored) throws IOException {
        Path copy = copy(stored);

        assertThat(Console.run(folder, 0, "report @/copy")).contains("sweep: @/copy/sweep.html");

        assertThat(copy.resolve("sweep.html")).isNotEmptyFile();
        assertThat(copy.resolve("sweep.md")).isNotEmptyFile();
        assertThat(Files.readAllLines(copy.resolve("sweep.csv")))
                .hasSize(1 + Files.readAllLines(stored.resolve("cells.ndjson")).size());
        assertSameRawFiles(copy, stored);
    }

    @Test
    void reportOpensASweepThatFinishedNoConfiguration() throws IOException {
        Path copy = copy(PLAIN);
        Files.writeString(copy.resolve("cells.ndjson"), "{\"cell\":");

        Console.run(folder, 0, "report @/copy");

        assertThat(copy.resolve("sweep.html")).isNotEmptyFile();
    }

    @Test
    void reportRefusesTheOptionsOfARun() throws IOException {
        copy(PLAIN);

        assertThat(Console.run(folder, 2, "report @/copy --author Kim")).contains("applies only to runs");
    }

    @Test
    void aSweepWhoseTopologyHasChangedIsLeftAlone() throws IOException {
        Path stored = RELEASED.resolve("commands/d61066d1-plain");
        Path copy = copy(stored);

        assertThat(sweep(2)).contains("a different sweep");

        assertSameRawFiles(copy, stored);
    }

    @Test
    void theResultsOfAnotherSimulatorAreSetAside() throws IOException {
        Path copy = copy(PLAIN);
        Path header = copy.resolve("sweep.json");
        Files.writeString(header, Files.readString(header).replace("unpacked", "another"));

        assertThat(sweep(0)).contains("simulated again");

        assertThat(copy.resolve("earlier-1/cells.ndjson")).hasSameBinaryContentAs(PLAIN.resolve("cells.ndjson"));
        Console.run(folder, 0, "report @/copy/earlier-1");
    }

    private String sweep(int exitCode) {
        return Console.run(folder, exitCode, "sweep " + PLAIN.resolveSibling("plain-sweep.yaml") + " --out @/copy");
    }

    private Path copy(Path stored) throws IOException {
        Path copy = Files.createDirectory(folder.resolve("copy"));
        for (String name : RAW_FILES) {
            Files.copy(stored.resolve(name), copy.resolve(name));
        }
        return copy;
    }

    private static void assertSameRawFiles(Path copy, Path stored) {
        for (String name : RAW_FILES) {
            assertThat(copy.resolve(name)).hasSameBinaryContentAs(stored.resolve(name));
        }
    }
}
