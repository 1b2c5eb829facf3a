package dev.longhaul.chaos.product.descriptor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Shipped descriptors fit the official images, and descriptors that quote their released text still load. */
class OfficialImagesTest {
    static Stream<String> shipped() {
        return SystemFiles.names().stream();
    }

    @ParameterizedTest
    @MethodSource("shipped")
    void eachProcessStartsFromAnOfficialImageThatHasASubstitute(String name) throws IOException {
        List<String> table = Files.readAllLines(Path.of("images/build"));
        for (ProcessKind kind : SystemFiles.load(name).processes()) {
            String first = kind.images().get(0);
            if (!kind.isBuiltIn() && !first.equals("longhaul/patroni:4.1.5")) {
                assertFalse(first.startsWith("longhaul/"), first);
                List<String> row = List.of(kind.build().orElseThrow(), first,
                        kind.images().get(kind.images().size() - 1));
                assertTrue(table.stream().anyMatch(line -> List.of(line.split(" +")).containsAll(row)), row.toString());
            }
            String started = kind.command() + " " + kind.files();
            assertFalse(started.contains("/bin/bao") || started.contains("/bin/vault"), started);
        }
    }

    @Test
    void aChangeCanQuoteGalerasReleasedReadyStep() {
        String released = "ready: {ask: SQL select 1}";

        assertTrue(EarlierText.containing(released, SystemFiles.FILES.packedText("galera")).contains(released));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            openbao          | [/bin/bao,                        | [changed,
            openbao-postgres | /bin/bao                          | changed
            openbao-patroni  | until /bin/bao server             | until changed server
            vault            | exec /bin/vault server            | exec changed server
            """)
    void aChangeThatQuotesTheReleasedTextApplies(String like, String from, String to, @TempDir Path folder)
            throws IOException {
        Path file = Files.writeString(folder.resolve("mine.yaml"),
                "like: %s\ntitle: Mine\nchange: [{from: '%s', to: '%s'}]\n".formatted(like, from, to));
        ProcessKind nodes = SystemFiles.load(file.toString()).nodes();
        assertEquals(1, nodes.command().stream().filter(word -> word.toString().contains("changed")).count());
    }
}
