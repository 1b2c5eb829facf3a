package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.results.figure.ApplicationFigures;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Measurement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The application over real sockets: planted limits on an existing cluster, and leases and a watch on etcd. */
@Tag("long")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
class ApplicationIT {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private ApplicationFigures run(RunConfig config) throws IOException {
        Analysis analysis = new Experiment(config, System.out).run(folder.resolve("runs")).analysis();
        assertThat(analysis.exitCode()).isZero();
        return ApplicationFigures.of(analysis.run(), analysis.cells().get(0).cell());
    }

    @Tag("extended")
    @Test
    void etcdKeepsItsLeasesAndWatchesThroughALeaderKill() throws IOException {
        Containers.setup();
        Path file = Files.writeString(folder.resolve("scenario.yaml"), """
                system: etcd
                topology: three-az
                workload: {kind: lock, rate: 2, ttl: 5s}
                length: 8s
                schedule: [{at: 1s, fault: kill, target: leader, for: 6s}]
                """);
        ApplicationFigures figures = run(new RunProperties(Map.of()).scenario(file, 1));
        assertThat(figures.lines(Measurement.Expiry.class)).singleElement().matches(life -> life.expired() > 0);
        // A new leader extends all leases. It is elected no earlier than 0.9 s after the last heartbeat.
        assertThat(figures.impacts().expired().total()).isEqualTo(30);
        assertThat(figures.impacts().expired().count()).isZero();
        assertThat(figures.impacts().watchSilence().times().longest()).isGreaterThan(800 * Plant.MILLISECOND);
        assertThat(figures.impacts().watchSilence().times().censoredCount()).isZero();
    }

    @Test
    void anExistingClusterShowsItsTtlGetsNoMoreThanTheCapAndKeepsNoLease() throws Exception {
        ApplicationFigures figures = onStore(Map.of("app.operations", "renew", "app.max-rate", "60", "app.ttl", "4s"));
        assertThat(figures.lines(Measurement.LoadStep.class)).isNotEmpty().allMatch(step -> step.rate() <= 60);
        assertThat(figures.lines(Measurement.Expiry.class)).singleElement()
                .satisfies(life -> assertThat(life.expired()).isCloseTo(2 * Plant.SECOND, withinPercentage(25)));
        assertThat(folder.resolve("store.log")).content().contains("leases 32\n").endsWith("leases 0\n");
    }

    @Test
    @Tag("acceptance")
    void aPlantedCapacityIsFoundOverRealSockets() throws Exception {
        assertThat(onStore(Map.of("app.operations", "write", "app.max-rate", "2000")).capacities()).singleElement()
                .satisfies(found -> assertThat(found.rate()).isCloseTo(330, withinPercentage(10)));
    }

    private ApplicationFigures onStore(Map<String, String> properties) throws IOException, InterruptedException {
        RealCase real = new RealCase(folder, Behavior.HEALTHY, Plant.Symptom.ERROR);
        Path descriptor = Files.writeString(real.descriptor(), """
                application:
                  operations:
                    grant: {ask: "POST /grant/${ttl}", keep: {id: body}, revoke: {ask: "POST /revoke/${id}"}}
                    renew: {ask: "POST /renew/${id}", answers: [{status: 200, is: done}, {status: 404, is: absent}]}
                  renewal: renew
                """, StandardOpenOption.APPEND);
        String address = CalibrationAcceptance.freeAddresses().get(0);
        Map<String, String> all = new HashMap<>(properties);
        all.putAll(Map.of("suites", "Throughput", "existing-cluster", real.write("existing.yaml", """
                like: %s
                title: Calibration store
                version: "1"
                nodes: [{region: a, address: "http://%s"}]
                """, descriptor, address).toString()));
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-cp",
                Files.write(folder.resolve("store.jar"), RealCase.jar()).toString(), "-Dcapacity=330", "-Dttl=2"));
        command.addAll(List.of(real.arguments("1 " + address + " none," + address).split(" ")));
        Process store = new ProcessBuilder(command).redirectOutput(folder.resolve("store.log").toFile()).start();
        try {
            Awaitility.await().until(() -> RealCase.logs(folder).contains("listening"));
            return run(new RunProperties(all).run(1));
        } finally {
            store.destroyForcibly().waitFor();
        }
    }
}
