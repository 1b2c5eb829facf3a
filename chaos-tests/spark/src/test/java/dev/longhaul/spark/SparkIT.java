package dev.longhaul.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** {@code longhaul.jar} on a standalone cluster of two workers: the figures of one machine, whatever dies meanwhile. */
@Tag("long")
class SparkIT {
    /** Cells that are split, some of which hardly find a leader, and a world whose file no executor sees. */
    private static final String SWEEP = """
            title: On Spark
            worlds: [{nodes: 3, roundTrip: 1 ms}, own.yaml]
            timeouts: [40-80, 150-300, 300-600, 500-1000]
            failovers: {most: 1040}
            quiet: {most: 1 h}
            """;
    private static final String WORLD = """
            title: Two cities
            nodes: [rome, oslo, oslo]
            source: assumed
            roundTrips:
              rome: {oslo: 40}
            local: {roundTrip: 0.5, source: assumed}
            """;
    private static final Pattern PLAYED = Pattern.compile("(?m)^[\\d,]+ seeds from \\d+, [\\d,]+ events");
    private static final int MINUTES = 10;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path folder;

    private static Standalone cluster;
    private static List<String> cells;

    @BeforeAll
    static void measureOnThisMachine() throws Exception {
        Files.writeString(folder.resolve("sweep.yaml"), SWEEP);
        Files.writeString(folder.resolve("own.yaml"), WORLD);
        LocalRun.of(folder, "sweep", "sweep.yaml", "--out", "local");
        cells = cells("local");
        assertEquals(8, cells.size());
        cluster = new Standalone(folder);
    }

    @AfterAll
    static void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private static List<String> cells(String directory) throws IOException {
        return Files.readAllLines(folder.resolve(directory).resolve("cells.ndjson")).stream().sorted().toList();
    }

    private static int finished(String directory) {
        Path file = folder.resolve(directory).resolve("cells.ndjson");
        try {
            return Files.exists(file) ? Files.readAllLines(file).size() : 0;
        } catch (IOException torn) {
            return 0;
        }
    }

    private static void endsWell(Process driver, String name) throws InterruptedException {
        boolean ended = driver.waitFor(MINUTES, TimeUnit.MINUTES);
        driver.destroyForcibly();
        assertTrue(ended, () -> cluster.told(name));
        assertEquals(0, driver.exitValue(), () -> cluster.told(name));
    }

    private static void assertSame(String directory) throws IOException {
        assertEquals(cells, cells(directory));
        assertEquals(Files.readString(folder.resolve("local/sweep.csv")),
                Files.readString(folder.resolve(directory).resolve("sweep.csv")));
    }

    @Test
    void twoWorkersComeToTheFiguresOfOneMachine() throws Exception {
        endsWell(cluster.submit("two", "sweep", "sweep.yaml", "--out", "two"), "two");
        assertSame("two");
    }

    @Tag("extended")
    @Test
    void aKilledDriverGoesOnAndALostExecutorCostsItsCellsASecondRun() throws Exception {
        Process first = cluster.submit("first", "sweep", "sweep.yaml", "--out", "killed");
        Standalone.await(first, () -> finished("killed") > 0, "the first driver");
        first.destroyForcibly().waitFor();
        int before = finished("killed");
        assertTrue(before < cells.size(), "the driver was through before it was killed");

        Process second = cluster.submit("second", "sweep", "sweep.yaml", "--out", "killed");
        Standalone.await(second, () -> finished("killed") > before, "the second driver");
        cluster.killWorker(1);
        assertTrue(finished("killed") < cells.size(), "the sweep was through before a worker was killed");
        endsWell(second, "second");
        cluster.startWorker();

        assertSame("killed");
        String told = cluster.told("second");
        assertTrue(told.contains(before + " already finished") && told.contains("Lost executor"), told);
    }

    @Tag("extended")
    @Test
    void theFuzzerPlaysTheSameSeeds() throws Exception {
        Process fuzz = cluster.submit("fuzz", "fuzz", "--seeds", "250", "--from", "7");
        String here = played(LocalRun.of(folder, "fuzz", "--seeds", "250", "--from", "7"));
        endsWell(fuzz, "fuzz");
        assertEquals(here, played(cluster.told("fuzz")));
    }

    private static String played(String told) {
        Matcher line = PLAYED.matcher(told);
        assertTrue(line.find(), told);
        return line.group();
    }
}
