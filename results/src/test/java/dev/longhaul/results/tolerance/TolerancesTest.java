package dev.longhaul.results.tolerance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TolerancesTest {
    /** The stored run's first configuration has 21 leader silences, of 0.2 to 0.75 s. */
    @ParameterizedTest
    @CsvSource({"0, 21", "40, 21", "200, 0"})
    void aSilenceThatWasSlowToInjectIsLeftOut(long millisToInject, int kept) throws IOException {
        Run stored = RunReader.read(Path.of("src/test/resources/stored-runs/tolerance"));
        Run run = stored.withFaults(stored.faults().stream()
                .map(fault -> new FaultRecord(fault.inEffect() - millisToInject * 1_000_000, fault.cluster(),
                        fault.trial(), fault.kind(), fault.target(), fault.nodes(), fault.planned(), fault.inEffect(),
                        fault.healBegun(), fault.healed(), fault.proof()))
                .toList());

        assertEquals(kept, Tolerances.of(run, run.header().cells().get(0).cell()).get(DisturbanceKind.SILENCE)
                .map(tolerance -> tolerance.injections().size()).orElse(0));
    }
}
