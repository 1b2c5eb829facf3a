package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.results.figure.trial.Served;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.safety.answer.CheckResult.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Public incidents, in virtual time: each shows what was reported, and no longer does with its cure. */
@Tag("long")
class IncidentsTest {
    private static final double SECOND = 1e9;

    @TempDir
    private Path runs;

    private PlayedScenario played(String name, Map<String, String> properties) throws IOException {
        Map<String, String> all = new HashMap<>(properties);
        all.put("cluster", "simulated");
        PlayedScenario played = PlayedScenario.played(name, runs, all);
        assertEquals(Answer.OK, played.answer(), played.told());
        return played;
    }

    /** Where the next leader is, is chance: the first seed with which one was in the far site, and another after it in the near one. */
    private PlayedScenario withALeaderFarAway(Map<String, String> properties) throws IOException {
        for (int seed = 1; seed <= 20; seed++) {
            Map<String, String> all = new HashMap<>(properties);
            all.put("seed", Integer.toString(seed));
            PlayedScenario played = played("far-leader", all);
            int far = farAway(played);
            if (far > 0 && far < played.served().size() - 1) {
                return played;
            }
        }
        throw new AssertionError("in 20 runs no leader was in the far site");
    }

    private static int farAway(PlayedScenario played) {
        return played.served().stream().map(Served::region).toList().indexOf("dc-2");
    }

    @Test
    void writesTakeTwoRoundTripsMoreWhenTheLeaderHasMovedToTheFarSite() throws IOException {
        PlayedScenario played = withALeaderFarAway(Map.of());

        for (Served part : played.served()) {
            assertEquals(part.region().equals("dc-1") ? 1 : 41, PlayedScenario.median(part), 0.5, played.told());
        }
    }

    @Test
    void theOutageOfARestartBelongsToTheFaultAndNotToItsHeal() throws IOException {
        String told = played("far-leader", Map.of()).told();

        assertTrue(told.contains("Longest write downtime 1.") && !told.contains("outage after a heal"), told);
    }

    @Test
    void aPreferredLeaderTakesItsPlaceBackFromTheFarSite() throws IOException {
        PlayedScenario played = withALeaderFarAway(Map.of("node.preferred-leaders", "0,1,2"));

        Served next = played.served().get(farAway(played) + 1);
        assertEquals("dc-1", next.region(), played.told());
        // the leader makes way: nobody has to find out that it is gone
        assertTrue(next.without() < 0.3 * SECOND, played.told());
    }

    @Test
    void theSlowestMemberDecidesWhenThereIsANewLeader() throws IOException {
        PlayedScenario mixed = played("mixed-timeouts", Map.of());
        PlayedScenario alike = played("mixed-timeouts", Map.of("timeouts", "1000-2000/100"));

        // it hears its leader up to half a second before the end, and then promises its vote to nobody for 5 s
        assertTrue(mixed.served().get(1).without() > 4.4 * SECOND, mixed.told());
        assertTrue(alike.served().get(1).without() < 4.4 * SECOND, alike.told());
    }

    @Test
    void whereHeartbeatsDecideSilenceCostsNoMoreThanADeathThatIsTold() throws IOException {
        PlayedScenario played = played("silent-death", Map.of());

        assertEquals(List.of("region_loss", "kill"), played.run().faults().stream().map(FaultRecord::kind).toList());
        assertEquals(3, played.served().size(), played.told());
        for (Served part : played.served().subList(1, 3)) {
            // the longest timeout, and as much again for a vote that was split
            assertTrue(part.without() > 0.8 * SECOND && part.without() < 3.8 * SECOND, played.told());
        }
    }

    @Test
    void everyScenarioCanBeReadWithWhatItNamesAndHasAPlaceOnThePage() throws IOException {
        String page = Files.readString(Path.of("../docs/guides/incidents.md"));
        try (Stream<Path> files = Files.list(Path.of("scenarios"))) {
            List<Path> scenarios = files.filter(file -> file.toString().endsWith(".yaml")).toList();
            assertEquals(13, scenarios.size());
            for (Path file : scenarios) {
                assertEquals(1, new RunProperties(Map.of()).scenario(file, 1).schedules().size(), file::toString);
                assertTrue(page.contains("`" + file.getFileName().toString().replace(".yaml", "") + "`"),
                        file::toString);
            }
        }
    }
}
