package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.OutageText;
import dev.longhaul.results.record.TrialKind;
import org.junit.jupiter.api.Test;

/** Requests hang during a failover across continents, and then succeed, as etcd's reads do. */
class BriefHangTest {
    private static String longestOutage(long millis) {
        ProgramRun run = ProgramRun.of(
                ProgramRun.spec(VirtualCase.Style.LEADER, "us-eu-ap", TrialKind.CUT_OFF, Plant.Symptom.STALL),
                Program.of(new Program.Episode(Program.Effect.DOWN, Program.Anchor.FAULT, 1, 0,
                        millis * Plant.MILLISECOND)),
                1, 5, "watch=1s");
        return new OutageText(new Facts(run.analysis()), run.assessment().cell()).longest(_ -> true).orElseThrow();
    }

    @Test
    void aHangThatANewRouteCouldExplainSaysWhyItHasNoLowerBound() {
        assertThat(longestOutage(900)).contains("It lasted at most", "no probe failed").doesNotContain("bounds are 0");
    }

    @Test
    void aLongerHangHasBothBounds() {
        assertThat(longestOutage(4000)).containsPattern("Its bounds are [23]\\.\\d+\\hs and 4");
    }
}
