package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.ComposeStack;
import dev.longhaul.chaos.container.compose.Digest;
import dev.longhaul.chaos.container.compose.Platform;
import dev.longhaul.chaos.container.compose.ProjectDigest;
import dev.longhaul.chaos.container.compose.RunningPlatform;
import dev.longhaul.chaos.container.compose.ServiceRoles;
import dev.longhaul.chaos.product.descriptor.ComposeFile.Endpoint;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.RoleRecord;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a {@code longhaul.yaml} with a {@code compose} key says in addition to an ordinary {@link SystemDescriptor}.
 *
 * @param topology the default of {@code -Dregions}: a name, a list of sites, or an absolute path
 * @param failover nanoseconds that the cluster may need to fail over; each fault lasts at least this long
 * @param endpoints the nodes to which clients connect, by the position of their region; see {@link #ANY_REGION}
 * @param steps where each of the descriptor's setup steps is sent
 * @param leaderAt the services that are asked whether they are the leader
 * @param values the values of the project that requests use as secrets, by name
 * @param images the images that each container may use, by its name
 */
public record ComposeFile(ComposeStack stack, String topology, long failover, Map<Integer, List<Integer>> endpoints,
        List<List<Endpoint>> steps, List<Endpoint> leaderAt, Map<String, String> values,
        Map<String, List<String>> images, List<RoleRecord> serviceRoles) implements Packaging {
    /** The key that marks such a file. */
    public static final String KEY = "compose";
    /** In {@link #endpoints}: the nodes for every region that has no entry, which use the nearest one first. */
    static final int ANY_REGION = -1;
    /** The images in which every server votes. Consul's also runs its client agents, which do not. */
    private static final Pattern CONSENSUS_STORE = Pattern.compile("(.*/)?(etcd|zookeeper)([:@].*)?");

    /**
     * A port of a node, named as for {@link ComposeStack.Node#port}, or of a platform's pod.
     *
     * @param node -1 for a pod until it is known to run
     * @param pod a pod or a workload; empty for a node
     * @param container empty for the pod's first
     */
    public record Endpoint(int node, String port, String pod, String container) {
        public Endpoint(int node, String port) {
            this(node, port, "", "");
        }

        public Endpoint at(RunningPlatform.Pod found) {
            return new Endpoint(found.node(), port, found.name(), container);
        }

        public boolean isPod() {
            return !pod.isEmpty();
        }
    }

    ComposeFile(ComposeStack stack, String topology, long failover, Map<Integer, List<Integer>> endpoints,
            List<List<Endpoint>> steps, List<Endpoint> leaderAt, Map<String, String> values,
            Map<String, List<String>> images) {
        this(stack, topology, failover, endpoints, steps, leaderAt, values, images,
                roles(stack, endpoints, leaderAt, images));
    }

    /**
     * The machines of a platform run different pods, so none stands for another. Nor does a service if Longhaul cannot
     * ask for the leader, because any of them may be that.
     */
    private static List<RoleRecord> roles(ComposeStack stack, Map<Integer, List<Integer>> endpoints,
            List<Endpoint> leaderAt, Map<String, List<String>> images) {
        List<String> names = stack.names();
        if (stack.platform().isPresent() || leaderAt.isEmpty()) {
            return names.stream().map(name -> new RoleRecord(List.of(name), false)).toList();
        }
        List<String> leaders = leaderAt.stream().map(Endpoint::node).map(names::get).toList();
        List<String> entries = endpoints.values().stream().flatMap(List::stream).map(names::get).toList();
        // Services that fail over among themselves, with nothing but proxies beside them, do so by a majority.
        boolean electThemselves = Set.copyOf(leaders).size() >= 3
                && names.stream().allMatch(name -> leaders.contains(name) || entries.contains(name));
        Predicate<String> votes = name -> electThemselves && leaders.contains(name)
                || images.getOrDefault(name, List.of()).stream().anyMatch(CONSENSUS_STORE.asMatchPredicate());
        return ServiceRoles.of(stack.nodes().stream().map(ComposeStack.Node::service).toList(),
                one -> List.of(leaders.contains(one.name()), entries.contains(one.name()), images.get(one.name())))
                .stream().map(role -> new RoleRecord(role, leaders.contains(role.get(0)))
                        .voting(votes.test(role.get(0))))
                .toList();
    }

    /** Whether a YAML document describes a Compose project, or a release on Kubernetes. */
    public static boolean is(Yaml document) {
        return document instanceof Yaml.Mapping mapping
                && (mapping.fields().containsKey(KEY) || mapping.fields().containsKey(KubernetesPlacement.KEY));
    }

    /**
     * Places the services in a topology, which may differ from the file's. Regions correspond by position, and a
     * topology with one region takes all services.
     *
     * @throws IllegalArgumentException if the topology has too few regions
     */
    @Override
    public World place(String name, World other) {
        boolean single = other.nodes().stream().distinct().count() == 1;
        return other.placed(name,
                stack.nodes().stream().map(node -> Integer.toString(single ? 1 : node.region() + 1)).toList());
    }

    /**
     * The nodes to which the clients of a region connect, in the order in which they try them.
     *
     * @param region the region's position among the topology's clients
     * @param nearest all nodes, by their distance from that region
     */
    public List<Integer> endpoints(int region, List<Integer> nearest) {
        return endpoints.getOrDefault(region, nearest.stream()
                .filter(endpoints.getOrDefault(ANY_REGION, allEndpoints())::contains).toList());
    }

    /** The nodes to which any client connects. */
    public List<Integer> allEndpoints() {
        return endpoints.values().stream().flatMap(List::stream).distinct().toList();
    }

    @Override
    public Optional<String> build() {
        try {
            stack.build();
            stack.pull(images);
            return Optional.empty();
        } catch (EngineException failed) {
            return Optional.of("cannot start: " + new Redaction(stack.project().secrets()).apply(failed.getMessage()));
        }
    }

    @Override
    public List<String> services() {
        return stack.names();
    }

    @Override
    public Optional<String> summary() {
        return Optional.of(stack.platform().map(Platform::summary)
                .orElse("Compose project with the services " + String.join(", ", services())));
    }

    @Override
    public Optional<String> defaultTopology() {
        return Optional.of(topology);
    }

    @Override
    public List<Integer> members(int nodes) {
        return leaderAt.isEmpty() || stack.platform().isPresent()
                ? allEndpoints()
                : leaderAt.stream().map(Endpoint::node).distinct().toList();
    }

    @Override
    public void checkStep(Fields step, List<Integer> nodes) {
        stack.platform().ifPresent(any -> refusePodConfiguration(step));
        Stream.of("files", "change").filter(step::has).findFirst().ifPresent(key -> {
            throw step.error(key, "a Compose service does not take this key. To edit a file on a writable mount, use a"
                    + " 'run' step before the stop.");
        });
        if (step.has("arguments") && step.value("arguments") instanceof Yaml.Sequence list && !list.items().isEmpty()) {
            // A target such as 'leader' can mean any member.
            List<Integer> possible = nodes.isEmpty() ? members(0) : nodes;
            List<String> bare = possible.stream().map(services()::get)
                    .filter(name -> !stack.project().named(name).get(0).definition().path("command").isArray())
                    .toList();
            if (bare.size() >= (nodes.isEmpty() ? possible.size() : 1)) {
                throw step.error("arguments", "the service '" + bare.get(0) + "' has no 'command' to append these to."
                        + " Add one to the Compose file, or use 'environment'.");
            }
        }
    }

    @Override
    public boolean sideBySide() {
        return !stack.hasStaticSubnet() && stack.platform().isEmpty();
    }

    @Override
    public List<String> privileges() {
        return stack.privileges();
    }

    @Override
    public List<String> warnings() {
        return stack.warnings();
    }

    @Override
    public List<Path> inputs() {
        return Stream.concat(Stream.of(stack.project().source().directory()), stack.project().source().files().stream())
                .toList();
    }

    @Override
    public Map<String, Map<String, Digest>> digests() {
        return stack.platform().map(platform -> Map.of("the release", platform.digests()))
                .orElseGet(() -> Map.of("the Compose project", ProjectDigest.of(stack.project())));
    }

    @Override
    public Set<String> secrets() {
        return stack.project().secrets();
    }

    /** The values are secrets. */
    @Override
    public String toString() {
        return stack.names().toString();
    }

    /** Kubernetes would undo a change to a single pod. */
    public static void refusePodConfiguration(Fields step) {
        Stream.of("image", "arguments", "environment", "files", "change", "wipe").filter(step::has).findFirst()
                .ifPresent(key -> {
                    throw step.error(key, "a pod does not take this key. Use the step 'helm_upgrade' with 'values'.");
                });
    }
}
