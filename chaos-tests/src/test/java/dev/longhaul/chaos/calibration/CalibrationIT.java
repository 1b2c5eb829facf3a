package dev.longhaul.chaos.calibration;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.results.record.TrialKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The smoke test of the calibration in containers. {@link CalibrationAcceptance} has the other cases. */
@Tag("long")
@Timeout(value = 3, unit = TimeUnit.MINUTES)
class CalibrationIT {
    @Test
    void aComposeProjectsLostWritesAndItsOutageAfterTheHealAreMeasured(@TempDir Path folder) throws IOException {
        Containers.setup();
        Containers.requireCompose();
        RealCase real = new RealCase(folder, Behavior.DROPS_LAST_WRITES, Plant.Symptom.ERROR).withResync();
        real.runAndCheck(RealCase.kills(1, Map.of("systems", real.compose().toString(), "watch", "6s")).run(1),
                TrialKind.KILL);
    }
}
