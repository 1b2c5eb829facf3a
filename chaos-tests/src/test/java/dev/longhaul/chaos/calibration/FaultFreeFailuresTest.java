package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.calibration.Program.Anchor;
import dev.longhaul.chaos.calibration.Program.Effect;
import dev.longhaul.chaos.calibration.Program.Episode;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Status;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A store that often fails without a fault does not pass, and one that fails rarely or only after a heal does. */
class FaultFreeFailuresTest {
    private static final long SECOND = Plant.SECOND;

    private static ProgramRun run(Program program, Plant.Symptom symptom) {
        return ProgramRun.of(ProgramRun.spec(VirtualCase.Style.LEADER, "three-az", TrialKind.KILL, symptom), program, 6,
                60, "watch=30s");
    }

    private static Program downEvery(long period, long length) {
        return new Program(LongStream.range(0, 1200 / period)
                .mapToObj(number -> new Episode(Effect.DOWN, Anchor.START, 1, (7 + number * period) * SECOND, length))
                .toList(), 0);
    }

    private static double share(ProgramRun run) {
        assertThat(run.assessment().status()).isEqualTo(Status.UNKNOWN);
        assertThat(Report.headline(run.analysis())).contains("of requests failed while no fault was active");
        return run.assessment().evaluation().deciding().orElseThrow().value();
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = {"REFUSAL", "STALL"})
    void aStoreThatIsDownFifteenPercentOfTheTimeDoesNotPass(Plant.Symptom symptom) {
        assertThat(share(run(downEvery(10, 1500 * Plant.MILLISECOND), symptom))).isBetween(0.1, 0.17);
    }

    @Test
    void neitherDoesOneThatRefusesATenthOfAllRequests() {
        assertThat(share(run(new Program(List.of(), 0.1), Plant.Symptom.REFUSAL))).isBetween(0.08, 0.12);
    }

    @Tag("long")
    @Test
    void rareErrorsOneOutageAndOutagesSoonAfterEachHealStillPass() {
        Program afterHeals = new Program(LongStream.of(2, 8, 14)
                .mapToObj(delay -> new Episode(Effect.DOWN, Anchor.HEAL, 0, delay * SECOND, 3 * SECOND)).toList(), 0);

        for (Program program : List.of(new Program(List.of(), 0.04), downEvery(1200, 40 * SECOND), afterHeals)) {
            assertThat(run(program, Plant.Symptom.REFUSAL).assessment().status()).as("%s", program)
                    .isEqualTo(Status.PROVISIONAL);
        }
    }
}
