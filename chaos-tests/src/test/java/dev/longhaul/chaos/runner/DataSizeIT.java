package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.TransferRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Timeout(300)
class DataSizeIT {

    @Test
    void etcdMovesItsFillInEachOfTheThreeWays(@TempDir Path runs) throws IOException {
        Containers.system("etcd");
        assertEveryKeyComesBack(runs, "etcd", "200x10KB", "three-az");
    }

    static void assertEveryKeyComesBack(Path runs, String system, String fill, String topology) throws IOException {
        RunProperties properties = new RunProperties(Map.of("systems", system, "fill", fill, "regions", topology,
                "suites", "DataSize", "timeouts", "1000-2000", "bandwidth", "50Mbit"));
        Analysis analysis = new Experiment(properties.run(1), System.out).run(runs).analysis();
        long bytes = analysis.run().header().systems().get(0).fill().orElseThrow().bytes();

        assertThat(analysis.safety().violations()).isEmpty();
        assertThat(analysis.run().trials()).extracting(TrialRecord::kind).contains(TrialKind.CATCH_UP,
                TrialKind.REPLACE, TrialKind.RESTORE);
        for (TrialRecord trial : analysis.run().trials()) {
            assertThat(trial.valid() || trial.reason().startsWith(TrialRecord.STARVED)).as(trial.reason()).isTrue();
            TransferRecord transfer = trial.transfer().orElseThrow();
            assertThat(transfer.finished()).as(trial.reason()).isGreaterThan(transfer.from());
            assertThat(transfer.keys().found()).isEqualTo(transfer.keys().expected());
            assertThat(trial.kind() == TrialKind.RESTORE ? transfer.backupBytes() : transfer.bytes())
                    .isGreaterThan(bytes / 2);
            if (trial.kind() == TrialKind.CATCH_UP) {
                assertThat(transfer.snapshots()).isPositive();
                assertThat((transfer.finished() - transfer.from()) / 1e9).as("seconds at the bandwidth")
                        .isGreaterThan(8.0 * transfer.bytes() / transfer.bandwidth());
            }
        }
    }
}
