package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.junit.Faults;
import dev.longhaul.chaos.junit.Loads;
import dev.longhaul.chaos.junit.LonghaulCluster;
import dev.longhaul.chaos.junit.TestCluster;
import dev.longhaul.chaos.junit.TestRun;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calibrates each way of describing a system, with real servers. {@code .ci/full calibration} runs this class. */
@Tag("acceptance")
@Timeout(value = 3, unit = TimeUnit.MINUTES)
class CalibrationAcceptance {
    /** Annotations need constant paths. */
    private static final String OUTAGE_FILES = "target/calibration-outage";
    private static final String LOSS_FILES = "target/calibration-loss";
    private static final RealCase OUTAGE = new RealCase(Path.of(OUTAGE_FILES), Behavior.DOWN, Plant.Symptom.ERROR);
    private static final RealCase LOSS = new RealCase(Path.of(LOSS_FILES), Behavior.DROPS_LAST_WRITES,
            Plant.Symptom.ERROR);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @ParameterizedTest
    @CsvSource({"HEALTHY, ERROR", "DOWN, STALL"})
    void descriptor(Behavior behavior, Plant.Symptom symptom) throws IOException {
        RealCase real = new RealCase(folder, behavior, symptom);
        real.runAndCheck(RealCase.kills(1, Map.of("systems", real.descriptor().toString(), "regions", "three-az",
                "client.rate", "1")).run(1), TrialKind.KILL);
    }

    /** The store queues up to 3 s of work. While node 0 is down, the stated load and the probes exceed its capacity. */
    @ParameterizedTest
    @CsvSource({"55, NONE, CONFIRMED", "35, QUEUE_GREW, MISSED"})
    @Timeout(value = 6, unit = TimeUnit.MINUTES)
    void aFaultIsRepeatedWithoutTheProbesOwnLoad(int whileDown, TrialCause second, Outcome load) throws IOException {
        Path store = new RealCase(folder, Behavior.HEALTHY, Plant.Symptom.ERROR).descriptor();
        Files.writeString(store, Files.readString(store).replace("-Xmx64m", "-Xmx64m -DwhileDown=" + whileDown));
        RunConfig config = RealCase.kills(1, Map.of("systems", store.toString(), "regions", "three-az",
                "objective.load", "42", "objective.rto", "10s")).run(1);

        Run run = RunReader.read(new Experiment(config, System.out).run(folder.resolve("runs")).directory());

        assertThat(run.trials()).extracting(TrialRecord::cause).containsExactly(TrialCause.OWN_LOAD, second);
        assertThat(Analysis.of(run).evaluation().of(run.trials().getFirst().cell()).result(Criterion.LOAD)).get()
                .extracting(CriterionResult::outcome).isEqualTo(load);
    }

    @ParameterizedTest
    @CsvSource({"NEW_CONNECTIONS_DOWN, ERROR", "DOWN_TWICE, REFUSAL"})
    void compose(Behavior behavior, Plant.Symptom symptom) throws IOException {
        RealCase real = new RealCase(folder, behavior, symptom);
        real.runAndCheck(RealCase.kills(1, Map.of("systems", real.compose().toString())).run(1), TrialKind.KILL);
    }

    @ParameterizedTest
    @CsvSource({"READS_DOWN, SILENCE", "SHARD_DOWN, REFUSAL"})
    void scenario(Behavior behavior, Plant.Symptom symptom) throws IOException {
        RealCase real = new RealCase(folder, behavior, symptom);
        Path file = real.write("scenario.yaml", """
                system: %s
                topology: three-az
                length: 16s
                schedule: [{at: 1s, fault: kill, target: node 0, for: 9s}]
                """, real.descriptor().getFileName());
        real.runAndCheck(new RunProperties(Map.of()).scenario(file, 1), TrialKind.SCHEDULE);
    }

    @ParameterizedTest
    @CsvSource({"DOWN, ERROR", "READS_DOWN, REFUSAL"})
    void existingCluster(Behavior behavior, Plant.Symptom symptom) throws Exception {
        RealCase real = new RealCase(folder, behavior, symptom);
        List<String> nodes = freeAddresses();
        Files.write(folder.resolve("store.jar"), RealCase.jar());
        real.write("start", """
                '%s/bin/java' -cp store.jar %s >"$1-store.log" 2>&1 &
                echo $! >"$1.pid"
                until grep -qs listening "$1-store.log"; do kill -0 $! || exit 1; sleep 0.1; done
                """, System.getProperty("java.home"), real.arguments("${1#n} $2 " + String.join(",", nodes)));
        Path file = real.write("existing.yaml", """
                like: %s
                title: Calibration store
                version: "1"
                nodes:
                  - {region: a, address: "http://%s"}
                  - {region: b, address: "http://%s"}
                  - {region: c, address: "http://%s"}
                faults:
                  kill:
                    begin: kill -9 $(cat n0.pid) && rm n0.pid n0-store.log
                    end: sh start "$LONGHAUL_NODE" "$LONGHAUL_ADDRESS"
                """, real.descriptor(), nodes.get(0), nodes.get(1), nodes.get(2));
        try {
            for (int node : List.of(1, 2, 0)) {
                assertThat(shell("sh start n" + node + " " + nodes.get(node))).isZero();
            }
            real.runAndCheck(RealCase.kills(1, Map.of("installation", file.toString())).decision(1), TrialKind.KILL);
        } finally {
            shell("kill -9 $(cat n?.pid)");
        }
    }

    private int shell(String command) throws IOException, InterruptedException {
        return new ProcessBuilder("sh", "-c", command).directory(folder.toFile()).start().waitFor();
    }

    static List<String> freeAddresses() throws IOException {
        InetAddress host = InetAddress.getByName("127.0.0.1");
        try (ServerSocket a = new ServerSocket(0, 1, host);
                ServerSocket b = new ServerSocket(0, 1, host);
                ServerSocket c = new ServerSocket(0, 1, host)) {
            return Stream.of(a, b, c).map(socket -> "127.0.0.1:" + socket.getLocalPort()).toList();
        }
    }

    @BeforeAll
    static void writeTheJunitProjects() throws IOException {
        OUTAGE.compose();
        LOSS.compose();
    }

    @Test
    @LonghaulCluster(system = OUTAGE_FILES + "/longhaul.yaml", topology = "three-az")
    void junitOutage(TestCluster cluster, Loads loads, Faults faults, TestRun run) throws Exception {
        junit(OUTAGE, cluster, loads, faults, run);
    }

    @Test
    @LonghaulCluster(system = LOSS_FILES + "/longhaul.yaml", topology = "three-az")
    void junitLoss(TestCluster cluster, Loads loads, Faults faults, TestRun run) throws Exception {
        junit(LOSS, cluster, loads, faults, run);
    }

    private static void junit(RealCase real, TestCluster cluster, Loads loads, Faults faults, TestRun run)
            throws IOException, InterruptedException {
        loads.start(Workload.mixed(2, "k-"));
        cluster.advance(Duration.ofSeconds(2));
        faults.kill(cluster.service("canary"));
        cluster.advance(Duration.ofSeconds(6));
        faults.heal();
        Run recorded = run.recorded();
        // A JUnit run keeps no product logs.
        HttpRequest log = HttpRequest.newBuilder(URI.create("http://" + cluster.address("eu-west-3b", 1) + "/"))
                .method("LOG", HttpRequest.BodyPublishers.noBody()).build();
        real.check(recorded, TrialKind.SCHEDULE,
                new Truth(HttpClient.newHttpClient().send(log, HttpResponse.BodyHandlers.ofLines()).body().toList()));
    }
}
