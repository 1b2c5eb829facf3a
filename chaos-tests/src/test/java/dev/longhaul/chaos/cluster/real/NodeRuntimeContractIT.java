package dev.longhaul.chaos.cluster.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.NodeRest;
import dev.longhaul.chaos.cluster.Remains;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.cluster.builtin.NodeClocks;
import dev.longhaul.chaos.cluster.builtin.OwnSystem;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.cluster.runtime.ClusterSpec;
import dev.longhaul.chaos.cluster.runtime.Janitor;
import dev.longhaul.chaos.cluster.runtime.Layout;
import dev.longhaul.chaos.cluster.runtime.NodeProcess;
import dev.longhaul.chaos.cluster.runtime.NodeRuntime;
import dev.longhaul.chaos.cluster.runtime.NodeRuntimes;
import dev.longhaul.chaos.cluster.runtime.Programs;
import dev.longhaul.chaos.cluster.runtime.RunContext;
import dev.longhaul.chaos.cluster.runtime.RunFolder;
import dev.longhaul.chaos.cluster.runtime.RuntimeProvider;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.Host;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.container.Ran;
import dev.longhaul.chaos.container.compose.ComposeStack;
import dev.longhaul.chaos.container.compose.RunningProject;
import dev.longhaul.chaos.container.kubernetes.Kubernetes;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.links.embedded.Settings;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What every {@link NodeRuntime} must do. The cases come from the registry, so a new runtime is tested at once. */
@Tag("extended")
@Timeout(180)
class NodeRuntimeContractIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration BRIEFLY = Duration.ofMillis(300);

    private final NodeRest rest = new NodeRest();
    private final String label = UUID.randomUUID().toString();
    private final AtomicInteger coldStarts = new AtomicInteger();
    @TempDir
    private Path project;
    private String peerPort = "peer";
    private String restPort = "rest";
    private Launch builtInNode;
    private NodeRuntime runtime;
    private Duration startup = PATIENCE;

    static Stream<Arguments> cases() {
        return NodeRuntimes.ALL.stream()
                .flatMap(type -> Stream.of(Arguments.of(type.name(), false), Arguments.of(type.name(), true)));
    }

    @Test
    void everyBackendWithRealNodesIsCovered() {
        assertThat(cases().map(arguments -> arguments.get()[0]).distinct()).containsExactlyElementsOf(
                BackendFactory.names().stream().filter(name -> !Set.of("auto", "simulated").contains(name)).toList());
    }

    @ParameterizedTest(name = "{0}, warm pool: {1}")
    @MethodSource("cases")
    void keepsTheContract(String name, boolean warm) throws Exception {
        check(find(name, ImageNames.DEFAULTS), warm,
                () -> new OwnSystem(builtInNode, rest, new NodeClocks(Programs.bootId(), rest)));
    }

    /** Kubernetes takes minutes, and has its own test below. */
    static Stream<Named<NodeRuntimes.Orchestrator>> orchestrators() {
        return NodeRuntimes.ORCHESTRATORS.stream().filter(one -> !one.name().equals("kubernetes"))
                .map(one -> Named.of(one.name(), one));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("orchestrators")
    void anOrchestratorKeepsTheContract(NodeRuntimes.Orchestrator orchestrator) throws Exception {
        Map<String, Callable<SystemUnderTest>> systems = Map.of("compose", this::composeProject);
        assertThat(systems).as("a system of built-in nodes for each orchestrator").containsKey(orchestrator.name());
        check(find(orchestrator.host().name(), ImageNames.DEFAULTS.with(LinkServer.PACKETS)), false,
                systems.get(orchestrator.name()));
    }

    @Test
    @Tag("acceptance")
    @Timeout(900)
    void kubernetesKeepsTheContract() throws Exception {
        check(find("containers", ImageNames.DEFAULTS.with(LinkServer.PACKETS)), false, this::release);
    }

    /** Each worker leads to its own pod. */
    private SystemUnderTest release() throws IOException {
        Containers.requireCompose();
        Containers.requireImage(Engine.find(), Kubernetes.NODE_IMAGES, "no node image");
        peerPort = "30001";
        restPort = ComposeStack.CLIENT_PORT;
        startup = Duration.ofMinutes(3);
        return DescribedSystem.load(Files.writeString(project.resolve("longhaul.yaml"), """
                kubernetes: {manifests: %s, nodeImage: "%s"}
                images: {node: "%s"}
                regions: {us-east-1: [a, b]}
                clients: {connect: "node:8080"}
                write: {ask: "PUT /kv/${key}", body: "${value}"}
                read: {ask: "GET /kv/${key}"}
                """.formatted(Path.of("src/test/resources/kubernetes/contract.yaml").toAbsolutePath(),
                Images.there(Engine.find(), Kubernetes.NODE_IMAGES).orElseThrow().name(), builtInNode.image()))
                .toString());
    }

    /** On a platform, nothing responds until the system's deployment has installed it. */
    private void install(SystemUnderTest system) {
        if (runtime.project().flatMap(RunningProject::platform).isPresent()) {
            // The workers cannot join before the router has links.
            runtime.network().connect(LinkId.nodes(0, 1), peerPort);
            Deployment deployment = system.deploy(new ClusterGround(2, runtime, null),
                    new NodeOptions(((DescribedSystem) system).usual().orElseThrow(), "all"), new Streams(1));
            deployment.setUp();
            deployment.end();
        }
    }

    private SystemUnderTest composeProject() throws IOException {
        Containers.requireCompose();
        peerPort = "7000";
        restPort = ComposeStack.CLIENT_PORT;
        Files.writeString(project.resolve("compose.yaml"), """
                name: contract
                services:
                  a: &node
                    image: %s
                    command: 0 --peers 0=127.0.0.1:7000 --listen 0.0.0.0:7000 --rest 0.0.0.0:8080 --data-dir /data
                  b: *node
                """.formatted(builtInNode.image()));
        return DescribedSystem.load(Files.writeString(project.resolve("longhaul.yaml"), """
                compose: compose.yaml
                regions: {us-east-1: [a, b]}
                clients: {connect: ["a:8080", "b:8080"]}
                setup: [{at: ["a:7000", "b:7000"], ask: "GET /"}]
                write: {ask: "PUT /kv/${key}", body: "${value}"}
                read: {ask: "GET /kv/${key}"}
                """).toString());
    }

    private void check(RuntimeProvider provider, boolean warm, Callable<SystemUnderTest> system) throws Exception {
        RunFolder folder = RunFolder.create();
        try (Janitor janitor = Janitor.start(label, folder.path(), provider.cleanupCommand(label))) {
            provider.open(new RunContext(label, folder, janitor, rest));
            try (provider; SpareStarter starter = new SpareStarter(new StartGate(System::nanoTime))) {
                builtInNode = provider.builtInNode();
                runCluster(provider, system.call(), Optional.of(starter).filter(present -> warm));
            }
            // Checked before the janitor runs, which would hide a leak.
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(processesOfTheRun()).isEmpty());
            if (!provider.cleanupCommand(label).isEmpty()) {
                assertThat(Remains.inEngine(label)).isEmpty();
            }
        }
    }

    /** Only these two reasons skip a runtime. Any other runtime that is unavailable fails the test. */
    private static RuntimeProvider find(String name, ImageNames images) {
        Assumptions.assumeTrue(!name.equals("processes") || Host.isLinux(), "local processes need Linux");
        if (name.equals("containers")) {
            Containers.setup();
        }
        return NodeRuntimes.choose(name, new NodeRuntimes.Options(images)).provider();
    }

    private void runCluster(RuntimeProvider provider, SystemUnderTest system, Optional<SpareStarter> starter)
            throws Exception {
        starter.ifPresent(present -> provider.expectKills());
        World world = World.load("single-zone");
        if (system instanceof DescribedSystem described) {
            world = described.descriptor().packaging().place(system.name(), world);
        }
        NodeRuntime plain = NodeRuntimes.create(provider,
                new ClusterSpec("c1", new Layout(world, system), system, Settings.defaults(), false));
        Optional<WarmPool> pool = starter.map(present -> new WarmPool(countingStarts(plain), "c1", () -> starter));
        runtime = pool.isPresent() ? pool.get() : plain;
        List<NodeProcess> leftRunning;
        try {
            runtime.prepare();
            assertThat(runtime.logs(0)).isEmpty();
            NodeProcess bystander = launch(1);
            NodeProcess node = launch(0);
            install(system);
            awaitResponse(1, bystander);
            awaitResponse(0, node);
            checkAddresses();
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(runtime.logs(0)).containsIgnoringCase("node 0"));
            checkExec();
            checkPause(node);
            assertThat(request(0, "PUT")).isEqualTo(200);
            assertThat(request(1, "PUT")).isEqualTo(200);

            kill(node);
            node = restart(pool, plain);
            assertThat(request(0, "GET")).as("the key after a restart").isEqualTo(200);

            kill(node);
            leftRunning = List.of(bystander, checkWipe(pool, plain));
        } finally {
            runtime.close();
        }
        await().atMost(PATIENCE).until(() -> leftRunning.stream().noneMatch(NodeProcess::alive));
    }

    private NodeProcess checkWipe(Optional<WarmPool> pool, NodeRuntime plain) throws InterruptedException {
        if (runtime.managesData()) {
            runtime.wipe(0);
            assertThat(shell(1, "ls " + runtime.dataDirectory(1)).printed()).as("another node's data").isNotBlank();
        } else {
            assertThatThrownBy(() -> runtime.wipe(0)).isInstanceOf(ClusterFailure.class);
        }
        NodeProcess node = restart(pool, plain);
        assertThat(request(0, "GET")).as("the key after a wipe").isEqualTo(runtime.managesData() ? 404 : 200);
        return node;
    }

    private NodeRuntime countingStarts(NodeRuntime plain) {
        return (NodeRuntime) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{NodeRuntime.class},
                (self, method, arguments) -> {
                    coldStarts.addAndGet(method.getName().equals("start") ? 1 : 0);
                    return method.invoke(plain, arguments);
                });
    }

    private NodeProcess start(int node) {
        return awaitResponse(node, launch(node));
    }

    /** Starts the node as a cluster of one, so that it accepts writes without its peers. */
    private NodeProcess launch(int node) {
        NodeRuntime.Address peer = runtime.address(node, peerPort);
        NodeProcess process = runtime.start(node, builtInNode.with(List.of("0", "--peers", "0=" + peer.advertised(),
                "--listen", peer.bind(), "--rest", runtime.address(node, restPort).bind(), "--data-dir",
                runtime.dataDirectory(node))));
        // As in a cluster, a thread follows the output. An orchestrator's process finds its container that way.
        new Thread(new FutureTask<>(() -> {
            process.lines(line -> {});
            return null;
        })).start();
        return process;
    }

    private NodeProcess awaitResponse(int node, NodeProcess process) {
        await().atMost(startup).pollInterval(Duration.ofMillis(20)).until(() -> responds(api(node)));
        assertThat(process.alive()).isTrue();
        return process;
    }

    /** Restarts node 0. The pool must use a spare process if the runtime can prepare one. */
    private NodeProcess restart(Optional<WarmPool> pool, NodeRuntime plain) throws InterruptedException {
        if (pool.isEmpty()) {
            return start(0);
        }
        boolean hasSpares = plain.spares().filter(source -> source.canPrepare(0)).isPresent();
        assertThat(pool.get().awaitSpare(0)).isEqualTo(hasSpares);
        int before = coldStarts.get();
        NodeProcess process = start(0);
        assertThat(coldStarts.get() - before).as("cold starts").isEqualTo(hasSpares ? 0 : 1);
        return process;
    }

    private void checkAddresses() throws InterruptedException {
        assertThat(List.of(runtime.address(0, peerPort), runtime.address(0, restPort), runtime.address(1, restPort)))
                .extracting(NodeRuntime.Address::advertised).doesNotHaveDuplicates();
        URI link = URI.create("tcp://" + runtime.network().connect(LinkId.client(0, 0), restPort));
        await().atMost(PATIENCE).until(() -> responds(new InetSocketAddress(link.getHost(), link.getPort())));
        // A Kubernetes node runs commands in its inner network namespace.
        if (runtime.ip(0).isPresent() && runtime.project().flatMap(RunningProject::platform).isEmpty()) {
            assertThat(shell(0, "hostname -I").printed().split("\\s")).contains(runtime.ip(0).get());
        }
    }

    private void checkExec() throws InterruptedException {
        Ran failed = shell(0, "echo out; echo err >&2; exit 3");
        assertThat(failed.status()).hasValue(3);
        assertThat(failed.printed()).contains("out", "err");
        if (runtime.managesData()) {
            assertThat(shell(0, "test -d " + runtime.dataDirectory(0)).good()).as("sees the node's data").isTrue();
        }
        assertThat(shell(0, "yes | head -c 1000000").printed().length()).isBetween(1_000, 100_000);
        assertThat(runtime.exec(0, List.of("no-such-program"), PATIENCE).good()).isFalse();
        assertThat(runtime.exec(0, List.of("sleep", "1000"), BRIEFLY).status()).as("after the timeout").isEmpty();
    }

    private void checkPause(NodeProcess node) {
        assertThat(node.pause()).isTrue();
        assertThat(responds(api(0))).isFalse();
        assertThat(node.alive()).isTrue();
        node.resume();
        await().atMost(PATIENCE).until(() -> responds(api(0)));
    }

    private void kill(NodeProcess node) throws InterruptedException {
        InetSocketAddress before = api(0);
        node.kill();
        NodeProcess.Death death = node.awaitDeath();
        assertThat(death.lastAlive()).isLessThanOrEqualTo(death.dead());
        assertThat(node.alive()).isFalse();
        assertThat(node.end()).isEqualTo("status 137");
        assertThat(api(0)).isEqualTo(before);
        assertThat(responds(before)).isFalse();
    }

    private Ran shell(int node, String script) throws InterruptedException {
        return runtime.exec(node, List.of("sh", "-c", script), PATIENCE);
    }

    private InetSocketAddress api(int node) {
        return runtime.address(node, restPort).direct().orElseThrow();
    }

    private boolean responds(InetSocketAddress address) {
        return rest.status(address, BRIEFLY).isPresent();
    }

    /** Repeats a request for one key until the node leads, and returns the status. */
    private int request(int node, String method) {
        return await().atMost(PATIENCE).until(() -> rest.ask(api(node), method, "/kv/key",
                method.equals("PUT") ? "value" : "", PATIENCE).map(HttpResponse::statusCode).orElse(503),
                status -> status < 500);
    }

    private List<ProcessHandle> processesOfTheRun() {
        return ProcessHandle.allProcesses().filter(process -> Host.readProc(process.pid() + "/environ").orElse("")
                .contains(Engine.RUN + "=" + label)).toList();
    }
}
