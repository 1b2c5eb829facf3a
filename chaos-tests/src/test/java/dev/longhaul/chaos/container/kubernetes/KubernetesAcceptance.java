package dev.longhaul.chaos.container.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.results.verdict.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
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
    private static final String FRESH_PORTS = "$(shuf -n 30 -i 21000-29000)";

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
            controlPlane = container("control-plane");

            checkLinks(session, container("worker-3"));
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

        // As a control, worker-1 gives all clients one address.
        outside("worker-1", "nft flush chain ip node sources;"
                + " echo 120 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent");
        session.run(0, "fault", "partition", "ap-northeast-1");
        String control = unanswered("worker-2", "worker-1", "{20000..20039}");
        String ports = unanswered("worker-1", "worker-2", "{20000..20039}");
        assertThat(connectMillis(tokyo)).isNegative();
        awaitLog("Node worker-3 is NotReady");
        awaitLog("Service etcd leads to etcd-\\d, etcd-\\d\n");
        // kube-proxy needs a moment to remove the pod.
        await().atMost(Duration.ofSeconds(30)).until(() -> (unanswered("worker-2", "worker-1", FRESH_PORTS)
                + unanswered("worker-1", "worker-2", FRESH_PORTS)).isEmpty());
        assertThat(unanswered("worker-2", "worker-1", control)).as("reused ports, in the control").isNotEmpty();
        // One reused port in 4,096 gets its old address.
        assertThat(ports).contains(" ");
        assertThat(unanswered("worker-1", "worker-2", ports)).as("reused ports").doesNotContain(" ");
        session.run(0, "fault", "heal");
        assertThat(connectMillis(tokyo)).isGreaterThan(150);
    }

    /** Connects from each of these ports to the clients' Service, and returns those that timed out. */
    private String unanswered(String from, String entry, String ports) throws IOException {
        String silent = outside(from,
                "for port in " + ports + "; do (curl -so /dev/null -m 4 --local-port $port http://"
                        + entry + ":30000/version; [ $? != 28 ] || echo $port) & done | xargs");
        System.out.println("Unanswered at " + entry + ": " + silent);
        return silent;
    }

    private String outside(String node, String script) throws IOException {
        return docker("exec", container(node), "nsenter", "--net=/run/netns/outer", "bash", "-c", script);
    }

    private String container(String node) throws IOException {
        return docker("ps", "-q", "--filter", runFilter(), "--filter", "name=" + node);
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
    void faultsAndMaintenanceThatLeaveAQuorumAreNoOutageOfTheProduct() throws Exception {
        try (ChartSession session = new ChartSession(directory)) {
            session.init("three-az", draft -> draft.replace("[worker-2]", "[control-plane]")
                    .replace("[worker-1]", "[worker-1, worker-2]")
                    .replace("setup:\n",
                            "setup:\n  - {at: 'etcd:2379', ask: POST /v3/maintenance/defragment, restart: yes}\n"));
            Files.writeString(directory.resolve("next.yaml"), "image: quay.io/coreos/etcd:next\n");
            Files.writeString(directory.resolve("faults.yaml"), """
                    system: longhaul.yaml
                    schedule:
                      - {fault: disk_error, target: service worker-3, for: 8s}
                      - {at: 10s, do: wait, target: all}
                      - {do: helm_upgrade, values: next.yaml, within: 4 min}
                      - {do: clean_restart, target: leader}
                      - {do: run, target: all, run: [/usr/local/bin/etcd, --version], prints: etcd Version}
                      - {do: request, target: leader, ask: POST /v3/maintenance/status,
                         same: [/leader, /header/member_id]}
                      - {fault: partition, target: service worker-1}
                      - {do: wait, for: 95s}
                      - {do: heal}
                      - {do: wait, target: all}
                      - {fault: region_loss, target: region eu-west-3b, for: 20s}
                    """);
            assertThat(session.run(0, "run", "faults.yaml", "-Dprivileged", "-Dobjective.rto=80s"))
                    .contains("RTO 80 s: met");
            assertThat(session.results("trials.ndjson")).contains("\"valid\":true").doesNotContain("did not recover");
            assertThat(session.results("faults.ndjson")).containsPattern("calls? failed, first \\w+ on /data/etcd");
            assertThat(session.results("steps.ndjson")).containsSubsequence("upgrade the release with Helm",
                    "repeat setup step 1 on etcd-2", "repeat setup step 1 on etcd-1", "wait for the rollout",
                    "deleted etcd-");
        }
    }

    /** The steps prove that Helm saw the cluster, and that requests get the Secrets that the pods have. */
    @Test
    void anOperatorCreatesTheProductAndANodeThatExitsIsAFailureOfLonghaul() throws Exception {
        try (ChartSession session = new ChartSession(directory)) {
            Files.writeString(directory.resolve("etcd.yaml"),
                    "{apiVersion: example.test/v1, kind: Store, metadata: {name: db}}");
            Files.writeString(directory.resolve("longhaul.yaml"), """
                    kubernetes: [{chart: %s/operator, namespace: operators}, {manifests: etcd.yaml}]
                    topology: three-az
                    regions: {1: [worker-1], 2: [worker-2]}
                    images: {example.test/etcd: "%s", debian: [debian:bookworm-slim, longhaul/debian:bookworm]}
                    clients: {connect: "db:2379"}
                    setup:
                      - {at: operator, ask: "EXEC test $LOOKUP$drawn = found${secret.operator.drawn} && touch /done"}
                      - {any: db/shell, ask: "EXEC test $token = ${secret.db.token} && touch /done", restart: yes}
                      - {at: "db:2379", ask: GET /health}
                    write: {ask: POST /v3/kv/put, body: '{"key": "${key|base64}", "value": "${value|base64}"}'}
                    read: {ask: POST /v3/kv/range, body: '{"key": "${key|base64}"}', value: /kvs/0/value, coded: base64}
                    """.formatted(ChartSession.RESOURCES, Containers.system("etcd").images().get(0)));
            Process up = up(session);
            assertThat(log).containsSubsequence("Deployment operator (hostPath /usr/bin/kubectl)", "Starting etcd",
                    "Pod db (hostPath /tmp)", "The Service db sets publishNotReadyAddresses", "etcd is up");
            controlPlane = container("control-plane");
            assertThat(kubectl("get", "pods", "--namespace=operators", "--output=name").lines()).hasSize(2)
                    .allMatch(pod -> kubectl("exec", "--namespace=operators", pod, "--", "ls", "/").contains("done"));

            session.run(0, "fault", "clean_restart", "all", "grace=1s");
            awaitLog("Pod " + logged("(db-\\S+) on worker") + " is deleted");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> kubectl("exec", "deployment/db", "--container=shell", "--", "ls", "/")
                            .contains("done"));

            docker("kill", container("worker-2"));
            awaitLog("the node worker-2 exited");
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
