package dev.longhaul.chaos.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.compose.ComposeProject;
import dev.longhaul.chaos.compose.ComposeService;
import dev.longhaul.chaos.compose.ComposeStack;
import dev.longhaul.chaos.compose.Digest;
import dev.longhaul.chaos.compose.Platform;
import dev.longhaul.chaos.compose.RunningPlatform;
import dev.longhaul.chaos.engine.Engine;
import dev.longhaul.chaos.engine.Host;
import dev.longhaul.chaos.engine.Images;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A release, and the cluster that it needs.
 *
 * @param regions the position of each node's region, in the order of the node ids; may lack the control plane
 * @param images the images that may stand for each image of the release
 * @param failover the nanoseconds for which a fault lasts at least
 */
@API(status = API.Status.INTERNAL)
public record Kubernetes(Release release, Manifests manifests, Map<String, Integer> regions, Entries entries,
        Map<String, List<String>> images, long failover) implements Platform {
    public static final String CONTROL_PLANE = "control-plane";
    public static final String VERSION = "1.34.3";
    /** The official image, and the substitute of {@code chaos-tests/images/build}. */
    public static final List<String> NODE_IMAGES = List.of("kindest/node:v" + VERSION,
            "longhaul/kubernetes:" + VERSION);
    /** Kubernetes notices a lost node after up to 55 s, and its reaction must show before the heal. */
    public static final Duration FAILOVER = Duration.ofSeconds(70);
    static final int API_PORT = 6443;

    private static final String EXTRA_CAPABILITIES = "SYS_ADMIN, NET_ADMIN, SYS_PTRACE, DAC_READ_SEARCH";
    /** The other capabilities are Docker's defaults, which pods expect. */
    private static final String NODE = """
            hostname: '%s'
            image: %s
            entrypoint: [/bin/bash, /longhaul/node.sh]
            cgroup: private
            # A node holds several containers.
            cpu_shares: 4096
            cap_drop: [ALL]
            cap_add: [%s, AUDIT_WRITE, CHOWN, DAC_OVERRIDE, FOWNER, FSETID, KILL, MKNOD, NET_BIND_SERVICE, NET_RAW,
              SETFCAP, SETGID, SETPCAP, SETUID, SYS_CHROOT]
            security_opt: [seccomp=unconfined, apparmor=unconfined]
            sysctls: {net.ipv4.ip_forward: '1'}
            stop_signal: SIGKILL
            tmpfs: ['/run:exec']
            volumes: [{type: volume, target: /var}]
            environment: {NO_PROXY: '*', no_proxy: '*'}
            """;
    private static final List<String> SCRIPTS = List.of("node.sh", "kubelet.sh", "control-plane.sh");

    /** The names of the nodes that have a region, by node id. */
    public List<String> nodes() {
        return List.copyOf(regions.keySet());
    }

    public List<String> workers() {
        return nodes().stream().filter(node -> !node.equals(CONTROL_PLANE)).toList();
    }

    private List<String> allNodes() {
        return Stream.concat(Stream.of(CONTROL_PLANE), workers().stream()).toList();
    }

    private ObjectNode service(String node) {
        ObjectNode service = Documents.object(NODE, node, NODE_IMAGES.get(0), EXTRA_CAPABILITIES);
        service.withObject("/environment").put("NODES", String.join(" ", allNodes()))
                .put("NODE", Integer.toString(allNodes().indexOf(node)))
                .put("VOLUMES", Integer.toString(manifests.claims().size()))
                .put("ENTRIES", node.equals(CONTROL_PLANE) ? API_PORT + "=10.96.0.1:443" : entries.variable());
        SCRIPTS.forEach(name -> service.withArray("configs").addObject().put("source", name).put("target",
                "/longhaul/" + name));
        return service;
    }

    /** Returns a project with one service per node, and with the entries that have been added so far. */
    public ComposeProject project(Path directory) {
        ObjectNode model = Documents.JSON.createObjectNode().put("name", release.name());
        SecureRandom random = new SecureRandom();
        String token = "worker." + HexFormat.of().toHexDigits(random.nextLong());
        for (String node : allNodes()) {
            ObjectNode service = service(node);
            service.withObject("/environment").put("JOIN_TOKEN", token);
            model.withObject("/services").set(node, service);
        }
        ComposeProject project = new ComposeProject(
                new ComposeProject.Source(release.inputs(), Map.of(), List.of(), directory), model, model, Map.of());
        project.replaceValues(manifests.secretValues(), manifests.secrets());
        // The scripts come last, because the search for passwords would take words of them for secrets.
        SCRIPTS.forEach(
                name -> model.withObject("/configs").putObject(name).put("content", script(name).replace("$", "$$")));
        return project;
    }

    private static String script(String name) {
        try (InputStream content = Kubernetes.class.getResourceAsStream(name)) {
            return new String(content.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /** Call this after all entries have been added. */
    public ComposeStack stack(Path directory, String nodeImage) {
        ComposeProject project = project(directory);
        return new ComposeStack(project,
                nodes().stream().map(node -> new ComposeStack.Node(project.named(node).get(0), regions.get(node),
                        node.equals(CONTROL_PLANE) ? List.of(API_PORT) : entries.ports())).toList(),
                hub().isPresent() ? project.named(CONTROL_PLANE) : List.of(),
                allNodes().stream().collect(Collectors.toMap(node -> node, node -> nodeImage)), List.of(),
                Optional.of(this));
    }

    @Override
    public Optional<ComposeStack.Node> hub() {
        return Optional.of(CONTROL_PLANE).filter(node -> !regions.containsKey(node))
                .map(node -> new ComposeStack.Node(new ComposeService(node, node, service(node)), -1,
                        List.of(API_PORT)));
    }

    @Override
    public String summary() {
        return "Release " + release.name() + " on the Kubernetes nodes " + String.join(", ", nodes())
                + " (experimental)";
    }

    /** The sources count, because a chart renders new random passwords and certificates each time. */
    @Override
    public Map<String, String> digests() {
        Map<String, String> parts = new LinkedHashMap<>();
        release.chart().ifPresent(chart -> parts.put("the chart",
                chart.startsWith("/") ? Digest.of(Path.of(chart)) : Digest.of(chart + manifests.chartVersions())));
        parts.put("values", Digest.of(release.values().stream().map(Digest::of).toList().toString()));
        parts.put("manifests", Digest.of(release.manifests().stream().map(Digest::of).toList().toString()));
        return parts;
    }

    @Override
    public List<String> privileges() {
        return Stream.concat(Stream.of("the Kubernetes nodes (" + EXTRA_CAPABILITIES + ", no seccomp or AppArmor)"),
                manifests.privileged().stream()).toList();
    }

    @Override
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (!manifests.privileged().isEmpty()) {
            warnings.add("These pods of " + release.name() + " could take control of their node, and change the host: "
                    + String.join(", ", manifests.privileged()) + ". Disable them if you do not trust them.");
        }
        if (failover < FAILOVER.toNanos()) {
            warnings.add("With a 'failover' below " + FAILOVER.toSeconds() + " s, a fault may end before Kubernetes"
                    + " reacts to the lost node.");
        }
        return warnings;
    }

    @Override
    public void pull() {
        images.keySet().forEach(this::image);
    }

    Images.Image image(String name) {
        return Images.anyOf(Engine.find(), images.get(name),
                "pull the image, replace it under 'images', or disable its pods");
    }

    @Override
    public RunningPlatform attach(Host host) {
        return new KubernetesCluster(this, host);
    }
}
