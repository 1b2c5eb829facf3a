package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.verdict.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Successive failovers at low probe rates, in virtual time. */
class SlowProbesTest {
    @TempDir
    private Path folder;

    private Finished run(String rate, String rto) throws IOException {
        RunProperties properties = new RunProperties(Map.of("cluster", "simulated", "systems", "etcd", "regions",
                "three-az", "suites", "TimeToLeader", "faults", "kill,region", "trials", "4", "probe.rate", rate,
                "simulation", "off", "objective.rto", rto, "objective.enforce", "on"));
        return new Experiment(properties.run(2), new PrintStream(OutputStream.nullOutputStream())).run(folder);
    }

    @ParameterizedTest
    @CsvSource({"0.25, 12s", "1, 5s", "2, 4s"})
    void eachFaultFollowsThreeSuccessesAndTheRtoIsMet(String rate, String rto) throws IOException {
        Finished finished = run(rate, rto);
        Run run = RunReader.read(finished.directory());
        List<FaultRecord> firstFaults = run.trials().stream().skip(1).flatMap(
                trial -> run.faults().stream().filter(fault -> fault.trial().equals(trial.trial())).limit(1)).toList();

        assertThat(finished.exit()).isEqualTo(ExitCode.AS_WANTED);
        assertThat(firstFaults).hasSizeGreaterThan(6).allSatisfy(fault -> assertThat(seriesBefore(run, fault))
                .hasSize(6).allSatisfy(series -> assertThat(series.reversed().stream().limit(3).map(Probe::result))
                        .containsExactly(Probe.Result.OK, Probe.Result.OK, Probe.Result.OK)));
    }

    private static Collection<List<Probe>> seriesBefore(Run run, FaultRecord fault) {
        return run.probes().stream().filter(probe -> probe.periodic() && probe.end() <= fault.t())
                .sorted(Comparator.comparingLong(Probe::t))
                .collect(Collectors.groupingBy(probe -> probe.client() + probe.writes())).values();
    }

    @Test
    void aFailoverThatOutlastsTheRtoStillMissesIt() throws IOException {
        assertThat(run("1", "200ms").exit()).isEqualTo(ExitCode.OBJECTIVE_MISSED);
    }
}
