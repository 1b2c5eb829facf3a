package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.OutputLimit;
import dev.longhaul.chaos.cluster.SystemUnderTest.Port;
import dev.longhaul.chaos.cluster.network.LoopbackNetwork;
import dev.longhaul.chaos.cluster.network.Network;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.container.Ran;
import dev.longhaul.links.LinkException;
import dev.longhaul.links.embedded.EmbeddedToxiproxy;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A cluster of child processes that listen on loopback. Its proxy runs inside the harness. */
public final class ProcessRuntime implements NodeRuntime {
    private static final int LOG_LINES = 12;
    private static final int MAX_EXEC_OUTPUT = 10_000;

    private final ClusterSpec cluster;
    private final Path folder;
    private final Spawner spawner;
    private final Launch builtInNode;
    private final SpareSource spares;
    private final Set<Process> running = ConcurrentHashMap.newKeySet();
    private final List<Integer> reservedPorts = new ArrayList<>();
    /** For each node, the numbers of its ports by name. */
    private final List<Map<String, Integer>> ports = new ArrayList<>();
    private Network network;
    private OutputLimit logLimit;

    ProcessRuntime(ClusterSpec cluster, Path folder, Spawner spawner, Launch builtInNode, SpareProcesses spares) {
        this.cluster = cluster;
        this.folder = folder;
        this.spawner = spawner;
        this.builtInNode = builtInNode;
        this.spares = spares.forCluster(this::log, this::adopt);
    }

    @Override
    public void prepare() {
        int size = cluster.layout().size();
        for (int node = 0; node < size; node++) {
            ports.add(cluster.layout().ports(node).stream().collect(Collectors.toMap(Port::name, port -> takePort())));
        }
        logLimit = OutputLimit.watch(IntStream.range(0, size).mapToObj(this::log).toList());
        network = new LoopbackNetwork(EmbeddedToxiproxy.start(cluster.proxySettings()), cluster.links(),
                (node, port) -> ports.get(node).get(port), this::takePort);
    }

    private int takePort() {
        int port = Ports.take();
        reservedPorts.add(port);
        return port;
    }

    @Override
    public Network network() {
        return network;
    }

    @Override
    public Address address(int node, String port) {
        int number = ports.get(node).get(port);
        String text = "127.0.0.1:" + number;
        return new Address(text, text, Optional.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), number)));
    }

    @Override
    public String dataDirectory(int node) {
        return folder.resolve("node-" + node).toString();
    }

    private Path log(int node) {
        return folder.resolve("node-" + node + ".log");
    }

    /** A launch without a program starts the built-in node. */
    @Override
    public NodeProcess start(int node, Launch launch) {
        if (!launch.image().isEmpty()) {
            throw new ClusterFailure("the image " + launch.image() + " needs the 'containers' backend and cannot run as"
                    + " a local process");
        }
        List<String> program = launch.program().isEmpty() ? builtInNode.program() : launch.program();
        Launch actual = new Launch("", program, launch.arguments(), launch.environment(), Map.of());
        return ChildProcess.start(log(node), () -> adopt(spawner.start(actual, log(node))));
    }

    private Process adopt(Process process) {
        running.removeIf(earlier -> !earlier.isAlive());
        running.add(process);
        return process;
    }

    /** The command goes through the shell's {@code exec}, so that a missing program yields status 127. */
    @Override
    public Ran exec(int node, List<String> command, Duration timeout) throws InterruptedException {
        Launch launch = new Launch("", List.of("sh", "-c", "exec \"$@\" </dev/null", "sh"), command, Map.of(),
                Map.of());
        Process process = spawner.start(launch, Redirect.PIPE, Redirect.PIPE);
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Thread reader = new Thread(() -> drain(process.getInputStream(), output), "longhaul-exec");
        reader.setDaemon(true);
        reader.start();
        try {
            long deadline = System.nanoTime() + timeout.toNanos();
            boolean exited = process.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS);
            TimeUnit.NANOSECONDS.timedJoin(reader, deadline - System.nanoTime());
            return new Ran(exited ? OptionalLong.of(process.exitValue()) : OptionalLong.empty(),
                    output.toString(StandardCharsets.UTF_8));
        } finally {
            kill(process);
        }
    }

    /** Keeps the beginning of a command's output, and reads the rest so that the command does not block. */
    private static void drain(InputStream input, ByteArrayOutputStream output) {
        try {
            for (int next = input.read(); next >= 0; next = input.read()) {
                if (output.size() < MAX_EXEC_OUTPUT) {
                    output.write(next);
                }
            }
        } catch (IOException killed) {
            // The output ends here.
        }
    }

    private static void kill(Process process) {
        List<ProcessHandle> descendants = process.isAlive() ? process.descendants().toList() : List.of();
        process.destroyForcibly().onExit().join();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    @Override
    public String logs(int node) {
        try {
            return OutputLimit.lastLines(log(node), LOG_LINES);
        } catch (IOException e) {
            return "(cannot read the output: " + e.getMessage() + ")";
        }
    }

    @Override
    public void wipe(int node) {
        RunFolder.remove(Path.of(dataDirectory(node)));
    }

    @Override
    public Optional<SpareSource> spares() {
        return cluster.hasBuiltInNodes() ? Optional.of(spares) : Optional.empty();
    }

    @Override
    public void close() {
        running.forEach(ProcessRuntime::kill);
        try {
            Optional.ofNullable(network).ifPresent(Network::close);
        } catch (LinkException endedWithItsServer) {
            // The proxy server is gone, and so is every proxy on it.
        }
        Optional.ofNullable(logLimit).ifPresent(OutputLimit::close);
        reservedPorts.forEach(Ports::release);
        reservedPorts.clear();
        RunFolder.remove(folder);
    }
}
