package dev.longhaul.results.figure.tolerance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Measurement.Injection;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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

    /** The first row is from a real run, in which that silence cost a leader with a 50 ms timeout its role. */
    @ParameterizedTest
    @CsvSource({"19, 23, true, true", "19, 5, true, false", "19, 23, false, false", "140, 400, true, false"})
    void aShortSilenceThatAProxyWasSlowToHealIsLeftOut(long millis, long millisToHeal, boolean proxy,
            boolean imprecise) {
        long size = millis * 1_000_000;
        Injection silence = new Injection(1, "c1", "t1", size, DisturbanceKind.SILENCE, size, true, false, 0);
        FaultRecord fault = new FaultRecord(0, "c1", "t1", "cut_off", "node 2", List.of(2), 0, 1, size,
                size + millisToHeal * 1_000_000, "");

        assertEquals(imprecise, Tolerances.isImprecise(silence, List.of(fault), proxy));
    }
}
