package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.results.record.RunFormatException;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.safety.history.HistoryFormat;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run directory that lost the end of a file on its way is refused: what is missing would be told as what did not happen. */
class CopiedInPartTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> TOLD_OF_BY_TRIALS = List.of("events.ndjson", "faults.ndjson", "history.ndjson",
            "trials.ndjson");

    @TempDir
    private static Path base;
    private static Path whole;
    @TempDir
    private Path folder;
    private Path copy;

    @BeforeAll
    static void run() throws IOException {
        whole = run("single-zone", "kill,cut-off", "on");
    }

    private static Path run(String world, String faults, String twin) throws IOException {
        return new Experiment(new RunProperties(Map.of("cluster", "simulated", "regions", world, "timeouts", "150-300",
                "protection", "all", "trials", "2", "suites", "TimeToLeader,Safety", "faults", faults, "twin", twin))
                .run(1), new PrintStream(OutputStream.nullOutputStream())).run(base).directory();
    }

    @BeforeEach
    void copied() throws IOException {
        copy(whole);
    }

    private void copy(Path whole) throws IOException {
        copy = Files.createDirectory(folder.resolve(whole.getFileName()));
        try (Stream<Path> files = Files.list(whole)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
    }

    private void header(String field, String value) throws IOException {
        ObjectNode header = (ObjectNode) JSON.readTree(copy.resolve("run.json").toFile());
        if (value.isEmpty()) {
            header.remove(field);
        } else {
            header.put(field, value);
        }
        JSON.writeValue(copy.resolve("run.json").toFile(), header);
    }

    private void assertRefusedWithout(String name, int from) throws IOException {
        byte[] bytes = Files.readAllBytes(whole.resolve(name));
        Files.write(copy.resolve(name), Arrays.copyOf(bytes, from));
        String message = assertThrows(RunFormatException.class, () -> RunReader.read(copy),
                name + " ends at " + from + " of " + bytes.length).getMessage();
        assertTrue(message.contains(name + " is truncated") && message.contains("copied incompletely"), message);
        Files.write(copy.resolve(name), bytes);
    }

    @Test
    void whereverAFileEndsTooEarly() throws IOException {
        for (String name : List.of("events.ndjson", "faults.ndjson", "history.ndjson", "trials.ndjson", "links.ndjson",
                "twins.ndjson")) {
            String text = Files.readString(whole.resolve(name));
            int last = text.lastIndexOf('\n', text.length() - 2) + 1;
            for (int end : new int[]{0, text.indexOf('\n') + 1, text.length() / 2, last, last + 5}) {
                if (end < text.length()) {
                    assertRefusedWithout(name, end);
                }
            }
        }
        assertEquals(List.of(), RunReader.read(copy).remarks());
    }

    @Test
    void alsoItsHistoryAlone() throws IOException {
        HistoryFormat.LONGHAUL.read(copy);
        String text = Files.readString(whole.resolve("history.ndjson"));
        Files.writeString(copy.resolve("history.ndjson"), text.substring(0, text.indexOf('\n', text.length() / 2) + 1));
        String message = assertThrows(IOException.class, () -> HistoryFormat.LONGHAUL.read(copy)).getMessage();
        assertTrue(message.contains("copied incompletely"), message);
    }

    @Test
    void alsoWhereNobodyCountedTheLines() throws IOException {
        header("lines", "");
        RunReader.read(copy);
        for (String name : TOLD_OF_BY_TRIALS) {
            String text = Files.readString(whole.resolve(name));
            for (int end : new int[]{0, text.indexOf('\n', text.length() / 2) + 1, text.length() / 2}) {
                assertRefusedWithout(name, end);
            }
        }
    }

    /** The last thing that its nodes do is to start again. */
    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"region", "power_cut"})
    void alsoWhereNodesThatAFaultEndedNeverComeBack(String fault) throws IOException {
        copy(run("us-eu-ap", fault, "off"));
        header("lines", "");
        RunReader.read(copy);
        Path events = copy.resolve("events.ndjson");
        String text = Files.readString(events);
        Files.writeString(events, text.substring(0, text.lastIndexOf('\n', text.lastIndexOf("\"event\":\"up\"")) + 1));
        String message = assertThrows(RunFormatException.class, () -> RunReader.read(copy)).getMessage();
        assertTrue(message.contains("events.ndjson is truncated"), message);
    }

    @Test
    void ofAKilledRunWhereTrialsAreThereWithoutTheirEvents() throws IOException {
        header("lines", "");
        header("status", "running");
        RunReader.read(copy);
        String text = Files.readString(whole.resolve("events.ndjson"));
        assertRefusedWithout("events.ndjson", text.indexOf('\n', text.length() / 2) + 1);
    }

    @Test
    void aPackedFileWithoutItsEnd() throws IOException {
        Path packed = copy.resolve("events.ndjson.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
            Files.copy(copy.resolve("events.ndjson"), out);
        }
        Files.delete(copy.resolve("events.ndjson"));
        RunReader.read(copy);
        byte[] bytes = Files.readAllBytes(packed);
        for (int end : new int[]{0, 5, bytes.length / 2, bytes.length - 4}) {
            Files.write(packed, Arrays.copyOf(bytes, end));
            String message = assertThrows(RunFormatException.class, () -> RunReader.read(copy)).getMessage();
            assertTrue(message.contains("events.ndjson.gz is a truncated or corrupt gzip file"), message);
        }
    }

    @Test
    void aHeaderWithoutItsEnd() throws IOException {
        String text = Files.readString(copy.resolve("run.json"));
        for (int end : new int[]{0, 100, text.length() - 2}) {
            Files.writeString(copy.resolve("run.json"), text.substring(0, end));
            String message = assertThrows(RunFormatException.class, () -> RunReader.read(copy)).getMessage();
            assertTrue(message.contains("run.json") && message.contains("copied incompletely"), message);
        }
    }
}
