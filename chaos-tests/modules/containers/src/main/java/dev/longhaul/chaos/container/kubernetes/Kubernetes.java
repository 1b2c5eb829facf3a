package dev.longhaul.chaos.container.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.container.Host;
import dev.longhaul.chaos.container.compose.ComposeProject;
import dev.longhaul.chaos.container.compose.ComposeService;
import dev.longhaul.chaos.container.compose.ComposeStack;
import dev.longhaul.chaos.container.compose.Digest;
import dev.longhaul.chaos.container.compose.Platform;
import dev.longhaul.chaos.container.compose.RunningPlatform;
import dev.longhaul.text.Nearest;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Releases, and the cluster that they need.
 *
 * @param regions the position of each node's region, in the order of the node ids; may lack the control plane
 * @param lateSecrets each {@code SECRET.KEY} that requests use, and that is not predicted
 * @param failover the nanoseconds for which a fault lasts at least
 */
public record Kubernetes(Releases releases, Map<String, Integer> regions, Entries entries,
        PodImages images, List<String> lateSecrets, long failover) implements Platform {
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

    private String capabilities() {
        return Stream.concat(Stream.of(EXTRA_CAPABILITIES), releases.capabilities().stream())
                .collect(Collectors.joining(", "));
    }

    private ObjectNode service(String node) {
        ObjectNode service = Documents.object(NODE, node, NODE_IMAGES.get(0), capabilities());
        service.withObject("/environment").put("NODES", String.join(" ", allNodes()))
                .put("NODE", Integer.toString(allNodes().indexOf(node)))
                .put("ENTRY", node.equals(CONTROL_PLANE) ? API_PORT + "=10.96.0.1:443" : entries.variable());
        SCRIPTS.forEach(name -> service.withArray("configs").addObject().put("source", name).put("target",
                "/longhaul/" + name));
        return service;
    }

    /** Returns a project with one service per node, and with the entries that have been added so far. */
    public ComposeProject project(Path directory) {
        ObjectNode model = Documents.JSON.createObjectNode().put("name", releases.product().name());
        SecureRandom random = new SecureRandom();
        String token = "worker." + HexFormat.of().toHexDigits(random.nextLong());
        for (String node : allNodes()) {
            ObjectNode service = service(node);
            service.withObject("/environment").put("JOIN_TOKEN", token);
            model.withObject("/services").set(node, service);
        }
        List<Path> inputs = releases.all().stream().flatMap(one -> one.inputs().stream()).toList();
        ComposeProject project = new ComposeProject(
                new ComposeProject.Source(inputs, Map.of(), List.of(), directory), model, model, Map.of());
        // These values only stand in until the cluster has the real ones.
        Map<String, String> values = releases.predicted().secretValues();
        lateSecrets.forEach(name -> values.put(name, ""));
        project.replaceValues(values, releases.predicted().secrets());
        // The scripts come last, because the search for passwords would take words of them for secrets.
        SCRIPTS.forEach(
                name -> model.withObject("/configs").putObject(name).put("content",
                        Documents.resource(name).replace("$", "$$")));
        return project;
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
        return "Release " + releases.product().name() + " on the Kubernetes nodes " + String.join(", ", nodes())
                + " (experimental)";
    }

    @Override
    public Map<String, Digest> digests() {
        return releases.digests();
    }

    @Override
    public List<String> charts() {
        return releases.all().stream().filter(one -> one.chart().isPresent()).map(Release::name).toList();
    }

    @Override
    public List<String> privileges() {
        return Stream.concat(Stream.of("the Kubernetes nodes (" + capabilities() + ", no seccomp or AppArmor)"),
                releases.predicted().privileged().stream()).toList();
    }

    @Override
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(releases.warnings());
        lateSecrets.forEach(name -> warnings.add("No release has a Secret for ${secret." + name + "}"
                + Nearest.hint(name, releases.predicted().secretValues().keySet())
                + " (the setup waits until the cluster has one)"));
        if (failover < FAILOVER.toNanos()) {
            warnings.add("With a 'failover' below " + FAILOVER.toSeconds() + " s, a fault may end before Kubernetes"
                    + " reacts to the lost node.");
        }
        return warnings;
    }

    @Override
    public void pull() {
        releases.predicted().images().forEach(images::find);
    }

    @Override
    public RunningPlatform attach(Host host) {
        return new KubernetesCluster(this, host);
    }
}
