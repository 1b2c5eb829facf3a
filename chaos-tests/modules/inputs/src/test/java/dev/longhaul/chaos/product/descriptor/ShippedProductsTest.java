package dev.longhaul.chaos.product.descriptor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.input.RunProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every shipped product can be chosen by its name, and names the libraries that it needs. */
class ShippedProductsTest {
    @ParameterizedTest
    @ValueSource(strings = {"zookeeper", "nats", "cassandra", "valkey", "galera"})
    void aProductIsChosenByItsName(String name) {
        SystemDescriptor chosen = new RunProperties(Map.of("systems", name)).run(1).systems().get(0).described()
                .orElseThrow().descriptor();

        assertEquals(name, chosen.name());
        assertFalse(chosen.requirements().libraries().named().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"zookeeper", "nats", "cassandra", "valkey"})
    void theJarThePathAndLikeGiveTheSameProduct(String name, @TempDir Path folder) throws IOException {
        Path like = Files.writeString(folder.resolve("mine.yaml"), "like: " + name + "\ntitle: Mine\n");
        List<String> libraries = SystemFiles.load(name).requirements().libraries().named();

        assertEquals(Files.readString(Path.of("clients", name + ".yaml")), SystemFiles.WITH_CLIENTS.packedText(name));
        for (String path : List.of("chaos-tests/clients/" + name + ".yaml", like.toString())) {
            assertEquals(libraries, SystemFiles.load(path).requirements().libraries().named());
        }
    }

    @Test
    void aDriverThatIsAlreadyThereIsNotFetched(@TempDir Path folder) throws IOException {
        String like = "like: galera\ntitle: Mine\nclients: {libraries: ['org.example:driver:1.0'], connect: '%s'}\n";
        Path builtIn = Files.writeString(folder.resolve("a.yaml"), like.formatted("jdbc:postgresql://${address}/kv"));
        Path other = Files.writeString(folder.resolve("b.yaml"), like.formatted("jdbc:example://${address}/kv"));

        assertTrue(SystemFiles.load(builtIn.toString()).toFetch().isEmpty());
        assertEquals(List.of("org.example:driver:1.0"), SystemFiles.load(other.toString()).toFetch());
    }
}
