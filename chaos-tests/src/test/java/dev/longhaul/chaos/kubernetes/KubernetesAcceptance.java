package dev.longhaul.chaos.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longhaul.chaos.engine.Engine;
import dev.longhaul.chaos.experiment.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Isolation, faults, secrets and cleanup of a chart on real Kubernetes. */
@Tag("acceptance")
@Timeout(value = 1200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KubernetesAcceptance {
    private static final String SECRET = "plum-and-quince";

    @TempDir
    private Path directory;
    private final StringBuffer log = new StringBuffer();
    private String controlPlane;

    /** The step proves that the hook has run, and that a request gets the value of a Secret. */
    private static String withToolbox(String draft) {
        return draft.replace("kubernetes:\n", "kubernetes:\n  manifests: " + ChartSession.RESOURCES + "/toolbox.yaml\n")
                .replace("setup:\n", """
                        setup:
                          - at: toolbox-0
                            ask: EXEC test -f /node/prepared -a $WORD = '${secret.toolbox.word}' && touch /tmp/unsealed
                            restart: yes
                        """) + "  debian: [debian:bookworm-slim, longhaul/debian:bookworm]\n";
    }

    @Test
    void podsUseOnlyTheLinksAndNothingSurvivesAKill() throws Exception {
        try (ChartSession session = new ChartSession(directory)) {
            session.init("us-eu-ap", KubernetesAcceptance::withToolbox);
            Process up = up(session);
            assertThat(log).containsSubsequence("StatefulSet toolbox (hostPath /var/toolbox)", "Starting etcd",
                    "toolbox-0 on worker-2 (eu-west-1)", "survive every fault", "etcd is up");
            Path kubeconfig = Path.of(logged("Kubeconfig: (.*)"));
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(kubeconfig))).isEqualTo("rw-------");
            String filter = runFilter();
            controlPlane = docker("ps", "-q", "--filter", filter, "--filter", "name=control-plane");

            checkLinks(session, docker("ps", "-q", "--filter", filter, "--filter", "name=worker-3"));
            checkPodFaults(session);
            assertThat(log).doesNotContain(SECRET);

            String volume = docker("inspect", "--format", "{{range .Mounts}}{{.Name}}{{end}}", controlPlane);
            up.destroyForcibly();
            await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> assertThat(
                    docker("ps", "-aq", "--filter", filter) + docker("network", "ls", "-q", "--filter", filter))
                    .isEmpty());
            assertThat(kubeconfig).doesNotExist();
            assertThat(docker("volume", "ls", "-q")).doesNotContain(volume);
        }
    }

    private void checkLinks(ChartSession session, String worker) throws Exception {
        String tokyo = kubectl("get", "pod", logged("(etcd-\\d) on worker-3"), "--output=jsonpath={.status.podIP}")
                + "/2379";
        // The RTT from Ireland to Tokyo is about 200 ms.
        assertThat(connectMillis(tokyo)).isGreaterThan(150);
        assertThat(connectMillis("198.19.255.1/30000")).as("the node's own container").isNegative();
        String container = docker("inspect", "--format", "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}",
                docker("inspect", "--format", "{{.HostConfig.NetworkMode}}", worker).replace("container:", ""));
        assertThat(container).isNotEmpty();
        assertThat(connectMillis(container + "/30000")).as("outside the tunnel").isNegative();

        session.run(0, "fault", "partition", "ap-northeast-1");
        assertThat(connectMillis(tokyo)).isNegative();
        awaitLog("Node worker-3 is NotReady");
        awaitLog("Service etcd leads to etcd-\\d, etcd-\\d\n");
        session.run(0, "fault", "heal");
        assertThat(connectMillis(tokyo)).isGreaterThan(150);
    }

    private void checkPodFaults(ChartSession session) throws Exception {
        session.run(0, "fault", "pod_kill", "worker-2");
        awaitLog("Pod toolbox-0 is ready on worker-2 after restart 1");
        session.run(0, "fault", "heal");
        await().atMost(Duration.ofMinutes(1)).until(() -> inPod("ls /tmp").contains("unsealed"));

        session.run(0, "fault", "pod_delete", "worker-1");
        awaitLog("Pod " + logged("(etcd-\\d) on worker-1") + " is deleted");
        session.run(0, "fault", "heal");

        session.run(0, "fault", "drain", "worker-3");
        awaitLog("is pending \\(Unschedulable");
        session.run(0, "fault", "heal");
    }

    @Test
    void aPendingPodIsASetupErrorAndLogsHideSecrets() throws Exception {
        try (ChartSession session = new ChartSession(directory)) {
            session.init("us-eu-ap", draft -> withToolbox(draft).replaceAll(".*\\[worker-[13]]\n", ""));
            String output = session.run(2, "run", "longhaul.yaml", "-Dprivileged", "-Dfaults=kill");
            assertThat(output).contains("Kubernetes cannot start the pod etcd-", "anti-affinity");
            assertThat(session.results("trials.ndjson")).doesNotContain("\"valid\":true");
            assertThat(session.results(".log")).contains("toolbox-0: the word is ");
            assertThat(output + session.results("")).doesNotContain(SECRET);
        }
    }

    /** The clients of the first zone still reach the partitioned worker, but must enter at its neighbor. */
    @Test
    void aPartitionedWorkerAndALostControlPlaneAreNoOutageOfTheProduct() throws Exception {
        try (ChartSession session = new ChartSession(directory)) {
            session.init("three-az", draft -> draft.replace("[worker-2]", "[control-plane]")
                    .replace("[worker-1]", "[worker-1, worker-2]"));
            Files.writeString(directory.resolve("faults.yaml"), """
                    system: longhaul.yaml
                    schedule:
                      - {at: 1s, fault: partition, target: service worker-1, for: 95s}
                      - {at: 130s, fault: region_loss, target: region eu-west-3b, for: 20s}
                    length: 160s
                    """);
            assertThat(session.run(0, "run", "faults.yaml", "-Dprivileged", "-Dobjective.rto=80s"))
                    .contains("RTO 80 s: met");
            assertThat(session.results("trials.ndjson")).contains("\"valid\":true").doesNotContain("did not recover");
        }
    }

    @Test
    void aNodeThatExitsIsAFailureOfLonghaul() throws Exception {
        try (ChartSession session = new ChartSession(directory)) {
            session.init("three-az", UnaryOperator.identity());
            Process up = up(session);
            docker("kill", docker("ps", "-q", "--filter", runFilter(), "--filter", "name=worker-3"));
            awaitLog("the node worker-3 exited");
            assertThat(up.waitFor()).isEqualTo(ExitCode.HARNESS_FAILED.code());
        }
    }

    private Process up(ChartSession session) throws IOException {
        Process up = session.start("up", "longhaul.yaml", "-Dprivileged");
        Tool.inBackground(
                () -> up.inputReader().lines().peek(System.out::println).forEach(line -> log.append(line + "\n")));
        await().atMost(Duration.ofMinutes(12)).until(() -> !up.isAlive() || log.indexOf("etcd is up") >= 0);
        return up;
    }

    /** Selects the containers of the cluster whose kubeconfig was logged. */
    private String runFilter() throws IOException {
        String port = Documents.JSON.readTree(Path.of(logged("Kubeconfig: (.*)")).toFile()).findValue("server").asText()
                .replaceAll(".*:", "");
        return docker("ps", "--format", "{{.Ports}} label=" + Engine.LABEL + "={{.Label \"" + Engine.LABEL + "\"}}")
                .lines().filter(line -> line.startsWith("127.0.0.1:" + port + "->")).findFirst().orElseThrow()
                .replaceAll(".* ", "");
    }

    /** Connects from the pod in Ireland to {@code ADDRESS/PORT}; -1 if that fails. */
    private int connectMillis(String target) {
        return Integer.parseInt(inPod("timeout 5 bash -c 'begun=${EPOCHREALTIME/.}; : </dev/tcp/" + target
                + " && echo $(((${EPOCHREALTIME/.} - begun) / 1000))' || echo -1"));
    }

    private String inPod(String script) {
        return kubectl("exec", "toolbox-0", "--", "sh", "-c", script);
    }

    private String kubectl(String... arguments) {
        return docker(Stream.concat(Stream.of("exec", controlPlane, "nsenter", "--net=/run/netns/node", "kubectl",
                "--kubeconfig=" + NodeAccess.KUBECONFIG), Stream.of(arguments)).toArray(String[]::new));
    }

    private static String docker(String... arguments) {
        return Tool.run("", new ProcessBuilder(Stream.concat(Stream.of("docker"), Stream.of(arguments)).toList()))
                .strip();
    }

    private String logged(String pattern) {
        return Pattern.compile(pattern).matcher(log.toString()).results().findFirst().orElseThrow().group(1);
    }

    private void awaitLog(String pattern) {
        await().atMost(Duration.ofMinutes(3)).untilAsserted(() -> assertThat(log.toString()).containsPattern(pattern));
    }
}
