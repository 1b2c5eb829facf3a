package dev.longhaul.chaos.junit;

import static dev.longhaul.chaos.fault.Target.LEADER;
import static dev.longhaul.chaos.junit.LonghaulAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.fasterxml.jackson.core.Version;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of a test that does things several times, or is played several times. */
class RoundsTest {
    @TempDir
    private Path runs;

    @LonghaulCluster(topology = "three-az", cluster = "simulated")
    static class Rounds {
        @Test
        void eachIsExamined(TestCluster cluster, Loads loads, Faults faults, TestRun run) {
            loads.start(Workload.writes(20, "a-"));
            int before = 0;
            for (int round = 1; round <= 3; round++) {
                faults.kill(LEADER);
                cluster.awaitLeader();
                faults.heal();
                cluster.advance(Duration.ofSeconds(2));
                assertThat(run).hasNoLostWrites();
                int operations = run.recorded().operations().size();
                assertTrue(operations > before + 50, operations + " operations after " + before);
                before = operations;
            }
            assertThat(run).timeToFirstWrite("eu-west-3a").hasAtLeast(3);
            assertEquals(0, loads.stop().clients().size(), "they rested when they were stopped");
            cluster.advance(Duration.ofSeconds(2));
            assertEquals(before, run.recorded().operations().size());
        }
    }

    @Test
    void clientsGoOnAfterAnAssertionUnlessTheyAreStopped() {
        assertEquals(Optional.empty(), new Kit(Rounds.class, runs).failure());
    }

    @LonghaulCluster(topology = "three-az", cluster = "simulated")
    static class Repeated {
        private static final Set<Long> TIMES = new HashSet<>();

        @RepeatedTest(5)
        void aLostLeaderIsReplaced(TestCluster cluster, Faults faults) {
            Effect kill = faults.kill(LEADER);
            cluster.awaitLeader();
            TIMES.add(cluster.now().toNanos() - kill.inEffect());
        }
    }

    @Test
    void eachRepetitionIsATrialOfItsOwnAndAllComeAgainWithTheSeed() throws IOException {
        new Kit(Repeated.class, runs).with("longhaul.seed", "7").run();
        Set<Long> first = Set.copyOf(Repeated.TIMES);
        assertEquals(5, first.size());
        assertEquals(7, seed("aLostLeaderIsReplaced"));
        long third = seed("aLostLeaderIsReplaced-3");

        Repeated.TIMES.clear();
        new Kit(Repeated.class, runs.resolve("again")).with("longhaul.seed", "7").run();
        assertEquals(first, Repeated.TIMES);

        Repeated.TIMES.clear();
        new Kit(Repeated.class, runs.resolve("third")).with("longhaul.seed", Long.toString(third)).run();
        assertEquals(1, Repeated.TIMES.stream().filter(first::contains).count(), "the third came first");
    }

    private long seed(String test) throws IOException {
        return RunReader.header(runs.resolve(Repeated.class.getName()).resolve(test)).seed();
    }

    @LonghaulCluster(topology = "three-az", cluster = "simulated")
    static class Flaky {
        private static final AtomicBoolean TRIED = new AtomicBoolean();

        @Test
        void flaky(TestCluster cluster) {
            if (!TRIED.getAndSet(true)) {
                fail("the first <time>");
            }
        }
    }

    @Test
    void aSecondTryLeavesTheReportOfTheFirst() throws IOException {
        new Kit(Flaky.class, runs).run();
        new Kit(Flaky.class, runs).run();

        Path tries = runs.resolve(Flaky.class.getName());
        String report = Files.readString(tries.resolve("flaky/report.html"));
        assertTrue(report.contains("<h1>" + Flaky.class.getName() + "#flaky failed</h1>"));
        assertTrue(report.contains("the first &lt;time&gt;") && report.contains(" becomes leader in term "));
        assertTrue(Files.exists(tries.resolve("flaky-2/run.json")));
        assertFalse(Files.exists(tries.resolve("flaky-2/report.html")));
    }

    @LonghaulCluster(topology = "three-az", cluster = "simulated")
    static class Skipped {
        @Test
        void onlyOnFridays(TestCluster cluster) {
            Assumptions.assumeTrue(cluster.now().isNegative(), "no Friday");
        }
    }

    @Test
    void aSkippedTestHasNotFailed() {
        new Kit(Skipped.class, runs).run();

        assertFalse(Files.exists(runs.resolve(Skipped.class.getName()).resolve("onlyOnFridays/report.html")));
    }

    @Test
    void librariesThatCannotReadARunAreNamedWithTheirCure() {
        assertEquals(Optional.empty(), OldLibraries.cure());
        assertEquals(Optional.empty(), OldLibraries.cure(new Version(2, 15, 4, null, null, null), true));
        String old = OldLibraries.cure(new Version(2, 13, 5, null, null, null), false).orElseThrow();
        assertTrue(old.contains("Jackson 2.13.5 and an older SnakeYAML") && old.contains("jackson-bom.version"), old);
    }
}
