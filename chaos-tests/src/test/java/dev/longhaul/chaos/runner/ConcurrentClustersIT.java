package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.NeedsLinux;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
@Timeout(180)
@NeedsLinux
class ConcurrentClustersIT {
    @TempDir
    private Path runs;

    @Test
    void twoRealClustersRunTheTrialsOfOneConfigurationAtOnce() throws IOException {
        RunConfig config = new RunProperties(Map.of("cluster", "processes", "regions", "three-az", "timeouts",
                "800-1200", "suites", "TimeToLeader", "faults", "cut-off", "trials", "16", "twin", "off", "concurrency",
                "2")).run(1);

        // This constructor ignores the load of the host, so other tests cannot lower the limit.
        Finished finished = new Experiment(config, new PrintStream(OutputStream.nullOutputStream()),
                () -> BackendFactory.open(config.backend(), config.images())).run(runs);

        List<TrialRecord> trials = finished.analysis().run().trials();
        assertThat(finished.exit()).isEqualTo(ExitCode.AS_WANTED);
        assertThat(finished.analysis().cells()).hasSize(1);
        assertThat(trials).anyMatch(one -> trials.stream().anyMatch(other -> !other.cluster().equals(one.cluster())
                && other.t() < one.phases().end() && one.t() < other.phases().end()));
    }
}
