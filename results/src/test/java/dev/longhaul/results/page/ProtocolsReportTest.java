package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.Calm;
import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.study.ProtocolsPage;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.TrialKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProtocolsReportTest {
    private static final List<String> REGIONS = List.of("us", "eu", "ap");

    /** A write takes 100, 200 and 300 ms by region with a leader; without one 100 where nobody else writes the key, and 400 where others do. */
    private static Analysis run(boolean own) {
        int free = own ? 100 : 400;
        return run(own, free, free, free);
    }

    private static Analysis run(boolean own, int... leaderless) {
        Drill drill = new Drill().system("led", "Led");
        work(drill.trial(TrialKind.SCHEDULE), own, 100, 200, 300);
        drill.trial(TrialKind.KILL).write("eu", 1100, 3000, Outcome.OK);
        drill.system("free", "Free").leaderless();
        work(drill.trial(TrialKind.SCHEDULE), own, leaderless);
        drill.trial(TrialKind.KILL).write("eu", 1100, 1600, Outcome.OK);
        return Analysis.of(drill.run());
    }

    private static void work(Drill drill, boolean own, int... times) {
        for (int region = 0; region < REGIONS.size(); region++) {
            String client = REGIONS.get(region);
            for (int write = 0; write < 10; write++) {
                long from = 600 + 100L * write;
                drill.write(client, own ? client : "k", from, from + times[region]);
            }
            // too near to the end of the trial to count
            drill.write(client, own ? client : "k", 6000, 9900);
        }
    }

    @Test
    void theTitleNamesTheFasterSystemForEachUseOfKeys(@TempDir Path folder) throws IOException {
        String page = Files.readString(ProtocolsReport.write(run(false), run(true), folder));

        DecisionPageTest.assertHas(DecisionPageTest.firstScreen(page).replaceAll(", CI \\S+ ms", ""),
                "Free writes faster with per-region keys; Led writes faster with shared keys",
                "Led leader in eu 300 ms n = 10 fastest region 100 ms 300 ms n = 10 fastest region 100 ms 2 s n = 2",
                "Free leaderless 400 ms n = 10 fastest region 400 ms 100 ms n = 10 fastest region 100 ms 600 ms n = 2");
        for (String chart : List.of("writes", "reads", "losses")) {
            assertTrue(Files.exists(folder.resolve("pictures/protocols-" + chart + "-wide.svg")), chart);
        }
    }

    @Test
    void theOtherRegionsDecideIfTheSlowestRegionIsTied() {
        assertEquals("Free writes faster with per-region keys; neither system writes faster with shared keys",
                new ProtocolsPage(run(false, 200, 100, 290), run(true, 100, 100, 290)).title());
    }

    @Test
    void calmIsWhatIsFarFromFaultsAndFromTheEnd() {
        Analysis run = run(true);
        Calm calm = Calm.of(run.figures(), run.cells().get(0).cell()).orElseThrow();

        assertTrue(calm.ownKeys());
        assertEquals("eu", calm.leader().orElseThrow());
        assertEquals(List.of(10, 10, 10), calm.regions().stream().map(region -> region.writes().n()).toList());
    }

    @Test
    void runsWithTheWrongKeysAreRefused() {
        DecisionPageTest.assertHas(assertThrows(IllegalArgumentException.class,
                () -> new ProtocolsPage(run(true), run(false))).getMessage(), "first run", "without -Dclient.keys=own");
        DecisionPageTest.assertHas(assertThrows(IllegalArgumentException.class,
                () -> new ProtocolsPage(run(false), run(false))).getMessage(), "second run", "with -Dclient.keys=own");
    }
}
