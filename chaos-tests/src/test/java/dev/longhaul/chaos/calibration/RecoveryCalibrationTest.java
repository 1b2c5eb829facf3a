package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.RecoveryRecord;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A tenth of the keys keep failing after the heal, while the recovery's first test write succeeds. */
class RecoveryCalibrationTest {
    private static final long SECOND = Plant.SECOND;

    @TempDir
    private Path directory;

    private TrialRecord afterOutageOf(long length) throws IOException {
        new VirtualCase(1, new Plant(Behavior.SOME_KEYS_DOWN, Plant.Symptom.REFUSAL, length, 0, 0),
                VirtualCase.Style.ENDPOINTS, "three-az", TrialKind.KILL, false, Workload.Kind.values()[0], 5)
                .run(directory.resolve("run"), 10);
        return RunReader.read(directory.resolve("run")).trials().get(0);
    }

    @Test
    void serviceRecoversWhenThePartialOutageEnds() throws IOException {
        TrialRecord trial = afterOutageOf(24 * SECOND);
        assertThat(trial.phases().healed() - trial.phases().from()).isLessThan(23 * SECOND);
        assertThat(trial.recovery().orElseThrow().served() - trial.phases().from()).isBetween(23 * SECOND, 25 * SECOND);
    }

    @Tag("long")
    @Test
    void anOutageThatOutlastsTheTrialGivesALowerBound() throws IOException {
        RecoveryRecord recovery = afterOutageOf(600 * SECOND).recovery().orElseThrow();
        assertThat(recovery.served()).isZero();
        assertThat(recovery.until() - recovery.from()).isGreaterThan(2 * SECOND);
    }
}
