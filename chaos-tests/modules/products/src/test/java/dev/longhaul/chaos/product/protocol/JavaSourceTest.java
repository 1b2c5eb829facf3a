package dev.longhaul.chaos.product.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.product.descriptor.ClientProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JavaSourceTest {
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    @TempDir
    private Path folder;

    private ClientProgram program(String source) {
        return new ClientProgram(List.of("java", source), Map.of(), Optional.of(folder), "my.yaml:1:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ZooKeeperClient.java", "NatsClient.java", "CassandraClient.java"})
    void aShippedClientIsUnpackedIntoTheCache(String source) throws IOException {
        List<String> command = JavaSource.unpacked(program(source), folder.resolve("cache")).command();

        assertEquals(JAVA.toString(), command.get(0));
        assertTrue(Path.of(command.get(1)).startsWith(folder.resolve("cache")), command.toString());
        assertEquals(Files.readString(Path.of("clients", source)), Files.readString(Path.of(command.get(1))));
    }

    @Test
    void aUsersOwnSourceIsLeftAlone() throws IOException {
        Files.createFile(folder.resolve("NatsClient.java"));

        assertEquals("NatsClient.java", JavaSource.unpacked(program("NatsClient.java"), folder).command().get(1));
        assertEquals(program("Mine.java"), JavaSource.unpacked(program("Mine.java"), folder));
    }

    @Test
    void aJavaWithoutACompilerIsReportedWithTheFix() {
        assertTrue(JavaSource.needsJdk(program("NatsClient.java"), JAVA, false).orElseThrow()
                .contains("Install a JDK 25"));
        assertEquals(Optional.empty(), JavaSource.needsJdk(program("NatsClient.java"), JAVA, true));
        assertEquals(Optional.empty(), JavaSource.needsJdk(program("Compiled"), JAVA, false));
    }
}
