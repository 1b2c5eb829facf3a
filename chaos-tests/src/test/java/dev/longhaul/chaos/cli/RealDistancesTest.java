package dev.longhaul.chaos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Suite;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.runner.console.Display;
import dev.longhaul.chaos.tool.distance.DistancePlan;
import dev.longhaul.chaos.tool.distance.SimulatedDistances;
import dev.longhaul.chaos.tool.distance.SimulatedDistances.Effort;
import dev.longhaul.results.page.RoundTripPage;
import dev.longhaul.results.record.store.RunDirectories;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RealDistancesTest {
    private static final Map<String, String> CHOSEN = Map.of("systems", "longhaul", "timeouts", "150-300", "trials",
            "2",
            "distances", "8", "measured", "8,50", "seed", "1");

    @TempDir
    private Path directory;

    /** The same run in virtual time, which takes no time and needs no processes. */
    private DistancePlan plan() throws Exception {
        DistancePlan plan = DistancePlan.of(CHOSEN);
        new SimulatedDistances(plan, new Effort(5, 2000, 1, 2), new PrintStream(new ByteArrayOutputStream()))
                .run(directory, "test", "again");
        Map<String, String> inVirtualTime = new TreeMap<>(plan.given());
        inVirtualTime.put("cluster", "simulated");
        return new DistancePlan(plan.distances(), plan.measured(), plan.systems(), plan.seed(), inVirtualTime,
                plan.topology());
    }

    @Test
    void oneClusterStartsAtTheShortestRttAndMovesToTheOthers() throws Exception {
        DistancePlan plan = plan();

        RunConfig run = plan.realRun(plan.systems().get(0), directory.resolve(SimulatedDistances.WORLDS));

        assertEquals(List.of("8ms"), run.worlds().stream().map(world -> world.name()).toList());
        assertEquals(List.of(50_000_000L), Plan.of(run).cells().getFirst().distances());
        assertEquals(Set.of(Suite.TIME_TO_LEADER, Suite.WRITE_LATENCY, Suite.ELECTION_FREQUENCY), run.suites());
    }

    @Tag("long")
    @Test
    void itsTrialsStandBesideTheSimulatedFigures() throws Exception {
        ByteArrayOutputStream told = new ByteArrayOutputStream();

        int code = RealDistances.run(plan(), directory, new PrintStream(told, true, StandardCharsets.UTF_8),
                new PrintWriter(told, true, StandardCharsets.UTF_8), Display.LOG);

        assertEquals(0, code, told.toString(StandardCharsets.UTF_8));
        String run = new RunDirectories(directory.resolve(RoundTripPage.RUNS)).latest().orElseThrow().getFileName()
                .toString();
        String page = Files.readString(directory.resolve(RoundTripPage.PAGE));
        assertTrue(page.contains("runs/" + run + "/report.html"), page);
        assertTrue(page.matches("(?s).*Write latency from outside the leader’s region \\(real nodes\\)"
                + ".*?<td[^>]*><b>1[\\d.]+\u00a0ms</b>.*"), page);
        assertTrue(
                page.matches(
                        "(?s).*Write downtime after a leader failure \\(real nodes\\).*?</th><td[^>]*><b>\\d+\u00a0ms.*"),
                page);
    }
}
