package dev.longhaul.chaos.container.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One small chart from {@code init} to the report. {@link KubernetesAcceptance} has the slow checks. */
@Tag("extended")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KubernetesIT {
    @Test
    void reportsThePlacementAndTheRestartOfAPod(@TempDir Path directory) throws Exception {
        try (ChartSession session = new ChartSession(directory)) {
            session.init("three-az", draft -> draft.replace("failover: 70 s", "failover: 10 s")
                    .replace("[worker-2]", "[control-plane]").replace("[worker-1]", "[worker-1, worker-2]"));
            Files.writeString(directory.resolve("crash.yaml"), """
                    system: longhaul.yaml
                    schedule: [{at: 1s, fault: pod_kill, target: service worker-3, for: 1s}]
                    length: 10s
                    """);
            assertThat(session.run(0, "run", "crash.yaml", "-Dprivileged"))
                    .contains("A quorum of etcd shares one zone");
            assertThat(session.results("report.html")).contains("eu-west-3a has 2 of its 3 pods",
                    "on worker-3 (eu-west-3c)",
                    "DNS are in eu-west-3b", "is ready on worker-3 after restart 1",
                    "Service etcd leads to etcd-0, etcd-1, etcd-2");
            assertThat(session.results("trials.ndjson")).doesNotContain("did not recover");
        }
    }

    @Tag("acceptance")
    @Test
    void measuresTheToleranceOfAChart(@TempDir Path directory) throws Exception {
        try (ChartSession session = new ChartSession(directory)) {
            session.init("three-az", draft -> draft.replace("failover: 70 s", "failover: 10 s"));

            assertThat(session.run(0, "run", "longhaul.yaml", "-Dprivileged", "-Dsuites=ElectionFrequency",
                    "-Dbudget=9m", "-Dverbose")).contains("Elections start at");
            assertThat(session.results("measurements.ndjson")).contains("\"election\":true", "\"election\":false");
        }
    }
}
