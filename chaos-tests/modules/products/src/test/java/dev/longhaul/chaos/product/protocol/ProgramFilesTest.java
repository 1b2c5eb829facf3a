package dev.longhaul.chaos.product.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.container.ClientLaunch;
import dev.longhaul.chaos.product.descriptor.ClientProgram;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramFilesTest {
    @TempDir
    private Path folder;

    private ClientProgram program(String command, String... copy) {
        return new ClientProgram(List.of(command.split(" ")), Map.of(), Optional.of(folder), "my.yaml:1:1",
                List.of("some/image"), List.of(copy));
    }

    private ProgramFiles files(ClientProgram program, String libraries) {
        return new ProgramFiles(program, libraries, folder.resolve("cache"));
    }

    private String failure(ClientProgram program) {
        return assertThrows(DescriptorFailure.class, () -> files(program, "")).getMessage();
    }

    @Test
    void copiesListedFilesAndLibrariesAndKeepsSecretsInTheEnvironment() throws IOException {
        Path module = Files.createFile(Files.createDirectory(folder.resolve("vendor")).resolve("a.py"));
        Path client = Files.createFile(folder.resolve("client.py"));
        Path jar = Files.createFile(folder.resolve("driver.jar"));
        Files.createFile(folder.resolve("unlisted"));

        ClientLaunch launch = files(program("python3 client.py", "./client.py", "vendor"), jar.toString())
                .launch(Map.of("PASSWORD", "s3cret"));

        assertEquals(Map.of("client.py", client, "vendor/a.py", module, ".longhaul/0-driver.jar", jar), launch.files());
        assertEquals(Map.of("PASSWORD", "s3cret", "CLASSPATH", "/client/.longhaul/0-driver.jar"), launch.environment());
        assertFalse(launch.toString().contains("s3cret"));
    }

    @Test
    void compilesJavaSourceOnTheHostAndQuotesErrors() throws IOException {
        Files.writeString(folder.resolve("Mine.java"), "package my; class Mine {}");
        Files.writeString(folder.resolve("Broken.java"), "class Broken {");

        ClientLaunch launch = files(program("java -Xmx64m Mine.java x"), "").launch(Map.of());

        assertEquals(List.of("java", "-Xmx64m", "my.Mine", "x"), launch.command());
        assertEquals(List.of(".longhaul/0-classes/my/Mine.class"), List.copyOf(launch.files().keySet()));
        assertTrue(failure(program("java Broken.java")).contains("does not compile for Java 17: Broken.java:1:"));
    }

    @Test
    void reportsWhatTheHostLacksBeforeAnythingStarts() {
        assertEquals(Optional.empty(), ProgramFiles.missing(program("only-in-the-image"), false));
        assertTrue(ProgramFiles.missing(program("sh a", "a"), true).orElseThrow().contains("/a does not exist"));
        assertTrue(ProgramFiles.missing(program("java A.java"), false).orElseThrow().contains("Install a JDK"));
    }

    @Test
    void refusesTooMuchData() throws IOException {
        try (RandomAccessFile sparse = new RandomAccessFile(folder.resolve("big").toFile(), "rw")) {
            sparse.setLength(257L << 20);
        }

        assertTrue(failure(program("sh", "big")).contains("exceed 256 MiB"));
    }
}
