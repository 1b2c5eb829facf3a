package dev.longhaul.results.page.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.record.EngineFacts;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HostLineTest {
    @Test
    void onlyARemoteEngineHasItsOwnSize() {
        Map<String, String> host = Map.of("cores", "10");
        Map<String, String> engine = new HashMap<>(
                Map.of("engine", "Docker 28", EngineFacts.CORES, "2", EngineFacts.MEMORY, "1960 MiB"));
        assertEquals("10 cores, Docker 28", RunNotes.host(host, engine));

        engine.put(EngineFacts.LOCATION, EngineFacts.REMOTE);
        assertEquals("10 cores, Docker 28 in a VM or on another machine (2 cores, 1960 MiB)",
                RunNotes.host(host, engine));
    }
}
