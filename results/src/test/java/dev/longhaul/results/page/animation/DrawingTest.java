package dev.longhaul.results.page.animation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.testdata.GoldenRuns;
import org.junit.jupiter.api.Test;

class DrawingTest {
    @Test
    void aLongNameKeepsItsBeginAndTheNumberOfItsNode() {
        assertEquals("eu-west-3a", Drawing.shortened("eu-west-3a"));
        assertEquals("northameri… node 3", Drawing.shortened("northamerica-northeast1’s node 3"));
    }

    /** Client c sends its first write at 4.6 s, and nobody ever answers it. */
    @Test
    void clientsAreOutOnceNothingIsConfirmedForLongerThanUsual() throws Exception {
        Run golden = RunReader.read(GoldenRuns.directory());
        Scene scene = new Scene(golden, golden.trials().get(1));
        assertEquals(Served.IDLE, Served.at(scene, "c", 4_500_000_000L));
        assertEquals(Served.WELL, Served.at(scene, "c", 4_700_000_000L));
        assertEquals(Served.OUT, Served.at(scene, "c", 5_300_000_000L));
        assertEquals(Served.WELL, Served.at(scene, "a", 4_800_000_000L), "confirmed 10 ms ago");
    }
}
