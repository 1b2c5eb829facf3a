package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpareTest {
    @TempDir
    private Path folder;

    /** The arguments of each node that was started, and "stop" for each that was stopped. */
    private List<String> told(String input) throws IOException {
        List<String> done = new ArrayList<>();
        new Spare(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8))).serve(folder,
                arguments -> done.add(String.join("|", arguments)), () -> {
                    if (done.size() % 2 == 1) {
                        done.add("stop");
                    }
                });
        return done;
    }

    @Test
    void itIsToldItsArgumentsWhenItHasRehearsed() throws IOException {
        assertEquals(List.of("2|--data-dir|/a folder/é"), told("2\n--data-dir\n/a folder/é\n\n"));
        try (var left = Files.list(folder)) {
            assertEquals(List.of(folder.resolve("waiting")), left.toList());
        }
    }

    @Test
    void itIsNobodyWhenWhoeverHadItIsGone() throws IOException {
        assertEquals(List.of(), told("2\n--data-dir\n"));
    }

    @Test
    void aNodeThatIsToldToWaitAgainStopsAndIsTheNext() throws IOException {
        Path again = folder.resolve("again");
        assertEquals(List.of("1", "stop", "2"), told("1\n\n--spare\n" + again + "\n\n2\n\n"));
        assertTrue(Files.exists(again.resolve("waiting")));
    }
}
