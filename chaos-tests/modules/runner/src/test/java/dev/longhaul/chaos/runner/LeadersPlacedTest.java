package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.WriteLatency;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes are measured with the leader in each region, whoever would win by himself. */
@Tag("long")
class LeadersPlacedTest {
    private static final String TWO_CENTRES = """
            title: three nodes at home, two away
            nodes: [dc1, dc1, dc1, dc2, dc2]
            clients: [dc1]
            source: assumed
            roundTrips: {dc1: {dc2: 20}}
            local: {roundTrip: 0.3, source: assumed}
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(longs = {1, 7, 23})
    void eachNodeLeadsForAWhileAlsoWhereMostOthersAreNearer(long seed) throws IOException {
        Path world = Files.writeString(folder.resolve("two-dcs.yaml"), TWO_CENTRES);
        RunProperties chosen = new RunProperties(Map.of("cluster", "simulated", "regions", world.toString(), "timeouts",
                "1000-2000/100", "suites", "WriteLatency", "twin", "off"));
        CellResult cell = new Experiment(chosen.run(seed), new PrintStream(OutputStream.nullOutputStream()))
                .run(folder.resolve("runs")).analysis().cells().get(0);
        Set<String> leaders = cell.writes().stream().map(WriteLatency::leader).collect(Collectors.toSet());
        assertEquals(Set.of("dc1", "dc2"), leaders);
        long slowest = cell.writes().stream().flatMap(w -> w.latency().median().stream())
                .mapToLong(median -> median.value() / 1_000_000).max().orElseThrow();
        assertEquals(41, slowest, 1);
    }
}
