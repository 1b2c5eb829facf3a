package dev.longhaul.chaos.container.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cli.Main;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.cluster.JavaProgram;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.Host;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs Longhaul on the etcd chart as a user does, whose own kubeconfig names a server that must get no connection. */
final class ChartSession implements AutoCloseable {
    static final Path RESOURCES = Path.of("src/test/resources/kubernetes").toAbsolutePath();
    /** What the kubelet and kube-proxy would change for the whole host. */
    private static final List<String> SYSCTLS = List.of("vm/overcommit_memory", "vm/panic_on_oom", "kernel/panic",
            "kernel/panic_on_oops", "kernel/keys/root_maxkeys", "kernel/keys/root_maxbytes",
            "net/netfilter/nf_conntrack_max");

    private final Path directory;
    private final ServerSocketChannel usersCluster;
    private final String server;
    private final String kubeconfig;
    private final List<Optional<String>> sysctls = sysctls();
    private final List<Process> started = new ArrayList<>();

    ChartSession(Path directory) throws IOException {
        Containers.system("etcd");
        Containers.requireCompose();
        Containers.requireHelm();
        Containers.requireImage(Engine.find(), Kubernetes.NODE_IMAGES,
                "no node image; chaos-tests/images/build kubernetes makes one");
        this.directory = directory;
        usersCluster = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
        usersCluster.configureBlocking(false);
        server = "http://127.0.0.1:" + usersCluster.socket().getLocalPort();
        kubeconfig = "current-context: a\ncontexts: [{name: a, context: {cluster: a}}]\n"
                + "clusters: [{name: a, cluster: {server: '" + server + "'}}]\n";
        Files.writeString(directory.resolve("kubeconfig"), kubeconfig);
    }

    private static List<Optional<String>> sysctls() {
        return SYSCTLS.stream().map(name -> Host.readProc("sys/" + name)).toList();
    }

    /** Drafts {@code longhaul.yaml}, which then ends with the key {@code images}, and edits it. */
    void init(String topology, UnaryOperator<String> edit) throws IOException, InterruptedException {
        run(0, "init", "--chart", RESOURCES.resolve("etcd").toString(), "--regions", topology);
        Path file = directory.resolve("longhaul.yaml");
        Files.writeString(file, edit.apply(Files.readString(file) + "images:\n  quay.io/coreos/etcd: "
                + Containers.system("etcd").images().get(0) + "\n"));
    }

    Process start(String... arguments) throws IOException {
        ProcessBuilder builder = JavaProgram.of(Main.class, arguments).directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().putAll(Map.of("XDG_RUNTIME_DIR", directory.toString(), "HELM_KUBEAPISERVER", server,
                "KUBECONFIG", directory.resolve("kubeconfig").toString()));
        started.add(builder.start());
        return started.get(started.size() - 1);
    }

    String run(int exitCode, String... arguments) throws IOException, InterruptedException {
        Process process = start(arguments);
        String output = process.inputReader().lines().peek(System.out::println).collect(Collectors.joining("\n"));
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output.replaceAll("\\s+", " ");
    }

    /** The text of all files in the run directories whose names end like this. */
    String results(String ending) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(directory.resolve("results"))) {
            for (Path file : files.filter(Files::isRegularFile).filter(one -> one.toString().endsWith(ending))
                    .toList()) {
                text.append(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            }
        }
        return text.toString();
    }

    @Override
    public void close() throws IOException {
        // The cleanup needs the working directory, which JUnit deletes next.
        started.forEach(Process::destroy);
        started.forEach(process -> process.onExit().join());
        try (usersCluster) {
            assertThat(usersCluster.accept()).as("a connection to the user's cluster").isNull();
        }
        assertThat(directory.resolve("kubeconfig")).hasContent(kubeconfig);
        assertThat(sysctls()).isEqualTo(sysctls);
    }
}
