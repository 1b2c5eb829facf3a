package dev.longhaul.chaos.container.kubernetes;

import static dev.longhaul.chaos.container.kubernetes.Documents.items;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.ServiceContainers;
import dev.longhaul.chaos.container.compose.Platform;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs commands in the containers of one cluster. kubectl runs only there, so it knows no other cluster. */
final class NodeAccess {
    static final String KUBECONFIG = "/etc/kubernetes/admin.conf";
    private static final long RETRY_MILLIS = 2000;

    private final Platform.Host host;
    private final Set<Process> watches = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    NodeAccess(Platform.Host host) {
        this.host = host;
    }

    private ProcessBuilder docker(List<String> first, String... more) {
        ProcessBuilder docker = new ProcessBuilder("docker", "--host=" + Engine.address());
        docker.command().addAll(first);
        docker.command().addAll(List.of(more));
        // The janitor kills every process that has the run's label in its environment.
        docker.environment().put(Engine.RUN, host.label());
        return docker;
    }

    private ProcessBuilder in(String node, String... command) {
        return docker(List.of("exec", "--interactive", host.pods().container(node)), command);
    }

    private ProcessBuilder kubectlCommand(String... arguments) {
        ProcessBuilder kubectl = in(Kubernetes.CONTROL_PLANE, "nsenter", "--net=/run/netns/node", "kubectl",
                "--kubeconfig=" + KUBECONFIG);
        kubectl.command().addAll(List.of(arguments));
        return kubectl;
    }

    String shell(String node, String script) {
        return Tool.run("", in(node, "sh", "-ec", script));
    }

    String kubectl(String input, String... arguments) {
        return Tool.run(input, kubectlCommand(arguments));
    }

    void apply(List<? extends JsonNode> objects) {
        String input = objects.stream().map(JsonNode::toString).collect(Collectors.joining("\n"));
        try {
            kubectl(input, "apply", "--server-side", "--force-conflicts", "--validate=false", "--filename=-");
        } catch (EngineException rejected) {
            if (!rejected.getMessage().contains("duplicate entries")) {
                throw new EngineException("Kubernetes rejected an object: " + rejected.getMessage());
            }
            // Client-side apply accepts a repeated variable, but no large object.
            kubectl(input, "apply", "--validate=false", "--filename=-");
        }
    }

    /** Returns the objects that {@code kubectl get} finds. */
    List<JsonNode> get(String input, String... arguments) {
        String found = kubectl(input, Stream.concat(Stream.of("get", "--ignore-not-found", "--output=json"),
                Stream.of(arguments)).toArray(String[]::new));
        try {
            JsonNode document = Documents.JSON.readTree(found);
            return found.isBlank() || document.has("items")
                    ? items(document.path("items")).toList()
                    : List.of(document);
        } catch (IOException invalid) {
            throw new EngineException("kubectl printed invalid JSON");
        }
    }

    /** Changes the table of {@code node.sh}, which outlives a killed node. */
    void nft(String node, String commands) {
        Tool.run("", in(node, "nsenter", "--net=/run/netns/outer", "nft", commands));
    }

    boolean isClosed() {
        return closed;
    }

    Optional<ServiceContainers.Status> status(String node) {
        return host.pods().containers().status(host.pods().container(node));
    }

    /** Copies an image from the host's engine, because the nodes reach no registry. */
    void load(String node, String id, String name) {
        Tool.run("", docker(List.of("save", id)),
                in(node, "ctr", "--namespace=k8s.io", "images", "import", "--index-name=" + name, "-"));
    }

    /** Passes on a list of the resource and then its events, and starts again whenever the watch ends. */
    void watch(String path, Consumer<JsonNode> events, Runnable interrupted) {
        Tool.inBackground(() -> {
            while (!closed) {
                try {
                    follow(path, events);
                } catch (IOException | EngineException cutOff) {
                    // A fault may have killed the control plane.
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
                if (!closed) {
                    interrupted.run();
                }
            }
        });
    }

    private void follow(String path, Consumer<JsonNode> events) throws IOException {
        JsonNode list = Documents.JSON.readTree(kubectl("", "get", "--raw=" + path, "--request-timeout=1m"));
        events.accept(list);
        Process watch = Tool.start(kubectlCommand("get", "--raw=" + path + "?watch=true&timeoutSeconds=2592000"
                + "&resourceVersion=" + list.at("/metadata/resourceVersion").asText())
                .redirectError(ProcessBuilder.Redirect.DISCARD));
        watches.add(watch);
        try (BufferedReader lines = watch.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null && !closed; line = lines.readLine()) {
                events.accept(Documents.JSON.readTree(line));
            }
        } finally {
            watches.remove(watch);
            watch.destroyForcibly();
        }
    }

    void close() {
        closed = true;
        watches.forEach(Process::destroyForcibly);
    }
}
