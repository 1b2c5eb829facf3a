package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.RecoveryRecord;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A cluster that waits for its turn to restart nodes gets the same figures as one that does not. */
class TurnToHealTest {
    private static final long WAIT = 6 * Plant.SECOND;

    private static ProgramRun run(TrialKind kind, Program.Effect effect, long seconds, long wait) {
        return ProgramRun.of(ProgramRun.spec(VirtualCase.Style.LEADER, "three-az", kind, Plant.Symptom.STALL),
                Program.of(new Program.Episode(effect, Program.Anchor.FAULT, 1, 0, seconds * Plant.SECOND)),
                List.of(kind), 5, cluster -> cluster.turnWait = wait, "watch=1s");
    }

    private static long faultLength(ProgramRun run) {
        FaultRecord fault = run.run().faults().getFirst();
        return fault.healBegun() - fault.inEffect();
    }

    private static long recoveryTime(ProgramRun run) {
        RecoveryRecord recovery = run.run().trials().getFirst().recovery().orElseThrow();
        return recovery.redundant() - recovery.from();
    }

    private static List<Long> outages(ProgramRun run) {
        return run.assessment().figures().disruptions().timelines().getFirst().outages().stream()
                .map(outage -> outage.length().most()).toList();
    }

    @Test
    void theWaitIsPartOfNeitherTheDowntimeNorTheRecoveryTime() {
        ProgramRun prompt = run(TrialKind.KILL, Program.Effect.DOWN, 3, 0);
        ProgramRun waiting = run(TrialKind.KILL, Program.Effect.DOWN, 3, WAIT);

        assertThat(faultLength(waiting)).isEqualTo(faultLength(prompt) + WAIT);
        assertThat(recoveryTime(waiting)).isPositive().isEqualTo(recoveryTime(prompt));
        assertThat(outages(waiting)).isNotEmpty().isEqualTo(outages(prompt));
    }

    @ParameterizedTest
    @EnumSource(names = {"DOWN", "READS_DOWN", "SHARD_DOWN"})
    void aFaultThatReachesItsTimeLimitNeverWaits(Program.Effect effect) {
        assertThat(faultLength(run(TrialKind.KILL, effect, 100, WAIT)))
                .isEqualTo(faultLength(run(TrialKind.KILL, effect, 100, 0)));
    }
}
