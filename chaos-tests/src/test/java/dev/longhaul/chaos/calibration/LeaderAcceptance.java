package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Calibrates split-brain and elections with real {@link MiniRaft}s. {@code .ci/full calibration} runs this class. */
@Tag("acceptance")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
class LeaderAcceptance {
    private static final String LINGER = "--linger=4000";
    private static final String LAUNCH = "/bin/sh, -c, 'printenv CLASSES | base64 -d >/tmp/store.jar; exec java -Xmx64m"
            + " -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp /tmp/store.jar " + MiniRaft.class.getName()
            + " \"%s\"', store";
    private static final Map<String, String> PARTITION = Map.of("suites", "TimeToLeader", "faults", "partition",
            "trials", "1", "probe.rate", "5", "client.rate", "2");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final List<MiniRaft> servers = new ArrayList<>();

    @AfterEach
    void stopServers() {
        servers.forEach(MiniRaft::close);
    }

    @Test
    void theGuidesMinimalDescriptorWorksAsPrinted() throws IOException {
        Assessment store = run(Map.of("systems", descriptor("").toString(), "regions", "us-eu-ap", "faults",
                "kill,partition"));
        assertThat(store.evaluation().results()).noneMatch(CriterionResult::missed);
        assertThat(store.figures().twoLeaders().tested()).isEqualTo(1);
        assertThat(store.figures().twoLeaders().served().isEmpty()).isTrue();
    }

    @Test
    void aDescriptorsLeaderServesAfterItsStepDown() throws IOException {
        Path file = descriptor(", " + LINGER);
        Files.writeString(file, Files.readString(file).replace("role: Leader}",
                "role: Leader}, {text: stepped down, role: Follower}"));
        checkSplitBrain(run(Map.of("systems", file.toString(), "regions", "us-eu-ap")), RealCase.logs(folder));
    }

    @Test
    void aComposeProjectsLeaderServesAfterItsStepDown() throws IOException {
        String services = Stream.of("a", "b", "c").map(name -> """
                  %s: {image: jre, environment: {CLASSES: "%s"}, command: [%s, --id=%1$s, --listen=0.0.0.0:80,
                    --api=0.0.0.0:80, "--members=a@a:80,b@b:80,c@c:80", %s]}
                """.formatted(name, classes(), LAUNCH.formatted("$$@"), LINGER)).collect(Collectors.joining());
        Files.writeString(folder.resolve("compose.yaml"), "name: leaders\nservices:\n" + services);
        Path file = Files.writeString(folder.resolve("longhaul.yaml"), """
                compose: compose.yaml
                images: {jre: %s}
                topology: three-az
                regions: {eu-west-3a: [a], eu-west-3b: [b], eu-west-3c: [c]}
                failover: 7 s
                clients: {connect: ["a:80", "b:80", "c:80"]}
                leader: {at: ["a:80", "b:80", "c:80"], ask: GET /leads}
                write: {ask: "PUT /keys/${key}", body: "${value}"}
                read: {ask: "GET /keys/${key}", value: /value}
                """.formatted(RealCase.IMAGES));
        checkSplitBrain(run(Map.of("systems", file.toString(), "trials", "3")), RealCase.logs(folder));
    }

    @Test
    void anExistingClustersLeaderServesAfterItsStepDown() throws IOException {
        checkSplitBrain(run(Map.of("installation", existingCluster(LINGER))), String.join("\n", log));
    }

    @Test
    void anExistingClusterWhoseLeadersHangDoesNotPass() throws IOException {
        Assessment store = run(Map.of("installation", existingCluster("--hang=4000"), "suites", "ElectionFrequency",
                "trials", "2"));
        long elections = log.stream().filter(line -> line.contains("became leader")).count() - 1;
        assertThat(store.figures().result().quiet().spurious().events()).isBetween(elections / 2, elections);
        assertThat(store.evaluation().result(Criterion.SPURIOUS_ELECTIONS).orElseThrow().missed()).isTrue();
    }

    /** The truth runs from the successor's election until the last request that the old leader served alone. */
    private static void checkSplitBrain(Assessment store, String logs) {
        List<String> lines = Pattern.compile("\\{\"time\":\"([^\"]+)\",\"msg\":\"([^\"]+)").matcher(logs).results()
                .map(line -> Instant.parse(line.group(1)).toEpochMilli() + " " + line.group(2)).sorted().toList();
        long elected = 0;
        long truth = 0;
        boolean replaced = false;
        for (String line : lines) {
            long time = Long.parseLong(line.split(" ")[0]);
            replaced = line.contains("became leader") ? elected > 0 : replaced;
            elected = line.contains("became leader") ? time : elected;
            if (line.contains("served alone") && replaced && time - elected < 5000) {
                truth = Math.max(truth, time - elected);
            }
        }
        long reported = store.figures().twoLeaders().served().longest() / Plant.MILLISECOND;
        System.out.println("Split-brain: truth " + truth + " ms, reported " + reported + " ms");
        assertThat(truth).isGreaterThan(1000);
        assertThat(reported).isCloseTo(truth, within(600L));
        assertThat(store.status()).isEqualTo(Status.UNSAFE);
    }

    private Assessment run(Map<String, String> properties) throws IOException {
        Map<String, String> all = new HashMap<>(PARTITION);
        all.putAll(properties);
        Path directory = new Experiment(new RunProperties(all).run(1), System.out).run(folder.resolve("runs"))
                .directory();
        return Analysis.of(RunReader.read(directory)).evaluation().assessments().get(0);
    }

    /** Returns the guide's descriptor, with only the image and the program replaced. */
    private Path descriptor(String plant) throws IOException {
        String printed = Files.readString(Path.of("../docs/guides/add-a-system.md")).split("```")[1]
                .replaceFirst("yaml\n", "").stripIndent();
        return Files.writeString(folder.resolve("my-store.yaml"), printed
                .replace("[\"vendor/store:1.4.2\"]",
                        RealCase.IMAGES + "\n    environment: {CLASSES: \"" + classes() + "\"}")
                .replace("/bin/store", LAUNCH.formatted("$@") + plant));
    }

    private static String classes() {
        try {
            return Base64.getEncoder().encodeToString(RealCase.jar(MiniRaft.class));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Its partition cuts only the links between nodes, so Longhaul still reaches all three. */
    private String existingCluster(String plant) throws IOException {
        List<String> nodes = CalibrationAcceptance.freeAddresses();
        String members = IntStream.range(0, nodes.size()).mapToObj(node -> "n" + node + "@" + nodes.get(node))
                .collect(Collectors.joining(","));
        for (String address : nodes) {
            servers.add(new MiniRaft(log::add, "--id=n" + nodes.indexOf(address), "--listen=" + address,
                    "--api=" + address, "--members=" + members, "--cuts=" + folder, plant));
        }
        return Files.writeString(folder.resolve("existing.yaml"), """
                like: %s
                title: A key-value store
                version: "1"
                nodes:
                  - {region: a, address: "http://%s"}
                  - {region: b, address: "http://%s"}
                  - {region: c, address: "http://%s"}
                faults:
                  partition: {begin: touch $LONGHAUL_NODE, end: rm -f $LONGHAUL_NODE}
                """.formatted(descriptor(""), nodes.get(0), nodes.get(1), nodes.get(2))).toString();
    }
}
