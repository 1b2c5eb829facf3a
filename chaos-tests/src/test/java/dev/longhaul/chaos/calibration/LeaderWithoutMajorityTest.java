package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.calibration.Program.Anchor;
import dev.longhaul.chaos.calibration.Program.Effect;
import dev.longhaul.chaos.calibration.Program.Episode;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Status;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One of two nodes takes over, although the descriptor says that a leader needs a majority. */
class LeaderWithoutMajorityTest {
    private static ProgramRun run(TrialKind fault, long outage) {
        return ProgramRun.of(ProgramRun.spec(VirtualCase.Style.LEADER, VirtualCase.PAIR, fault, Plant.Symptom.REFUSAL),
                new Program(List.of(new Episode(Effect.DOWN, Anchor.FAULT, 0, 0, outage * Plant.SECOND)), 0), 3, 10,
                "watch=1s");
    }

    @ParameterizedTest
    @EnumSource(names = {"KILL", "CUT_OFF", "REGION_LOSS"})
    void aSuccessorThatServesClientsIsNotBlamed(TrialKind fault) {
        ProgramRun run = run(fault, 2);

        assertThat(run.assessment().status()).isEqualTo(Status.UNKNOWN);
        assertThat(run.run().trials()).hasSize(3).noneMatch(TrialRecord::valid)
                .allMatch(trial -> trial.reason().contains("set 'majority: no'"));
    }

    @ParameterizedTest
    @EnumSource(names = {"KILL", "CUT_OFF", "REGION_LOSS"})
    void aSuccessorThatServesNobodyStillMissesTheRto(TrialKind fault) {
        ProgramRun run = run(fault, 65);

        assertThat(run.assessment().status()).isEqualTo(Status.FAIL);
        assertThat(run.run().trials()).hasSize(3).allMatch(TrialRecord::valid);
    }
}
