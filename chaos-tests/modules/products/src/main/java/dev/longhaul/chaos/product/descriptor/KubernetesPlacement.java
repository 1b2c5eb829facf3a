package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.ComposeProject;
import dev.longhaul.chaos.container.compose.ComposeService;
import dev.longhaul.chaos.container.compose.ComposeStack;
import dev.longhaul.chaos.container.kubernetes.Entries;
import dev.longhaul.chaos.container.kubernetes.Kubernetes;
import dev.longhaul.chaos.container.kubernetes.PodImages;
import dev.longhaul.chaos.container.kubernetes.Release;
import dev.longhaul.chaos.container.kubernetes.Releases;
import dev.longhaul.chaos.product.descriptor.ComposeFile.Endpoint;
import dev.longhaul.regions.World;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the parts of a file that differ for Kubernetes: the release, the nodes, and Services and pods as targets. */
public final class KubernetesPlacement implements ServicePlacement {
    public static final String KEY = "kubernetes";
    static final String[] KEYS = {"chart", "version", "values", "manifests", "release", "namespace", "nodeImage"};
    private static final List<String> COMPOSE_KEYS = List.of(ComposeFile.KEY, "variables", "profiles", "directory",
            "jobs", "without", "shared");
    private static final String REGIONS = "regions";
    private static final int MAX_NODES = 20;
    private static final int MAX_RELEASES = 20;
    /** A name, a container and a port. */
    private static final Pattern TARGET = Pattern.compile("([a-z0-9][a-z0-9.-]*)(?:/([a-z0-9-]+))?(?::(.*))?");

    private final Fields file;
    private final List<Fields> items;
    private final Path directory;
    private final Kubernetes cluster;

    KubernetesPlacement(Fields file, Path directory, World topology, long failover) {
        this.file = file;
        this.directory = directory;
        items = file.value(KEY) instanceof Yaml.Sequence
                ? file.list(KEY, 1, MAX_RELEASES, List.of(KEYS))
                : List.of(file.fields(KEY, KEYS));
        COMPOSE_KEYS.stream().filter(file::has).findFirst().ifPresent(key -> {
            throw file.error(key, "this key is for Compose projects. Remove it, or remove '" + KEY + "'.");
        });
        Map<String, Integer> regions = regions(topology.nodes().stream().distinct().toList());
        try {
            Releases releases = Releases.render(releases());
            cluster = new Kubernetes(releases, regions, new Entries(), images(releases), lateSecrets(releases),
                    failover);
        } catch (EngineException rejected) {
            throw Forms.rejected(file, KEY, rejected);
        }
        if (cluster.workers().isEmpty() || regions.size() > MAX_NODES) {
            throw file.error(REGIONS,
                    "list 1 to " + MAX_NODES + " workers, such as " + topology.nodes().get(0) + ": [worker-1]");
        }
    }

    private List<Release> releases() {
        Set<String> charts = new HashSet<>();
        return items.stream().map(item -> {
            Release release = new ReleaseForm(item, directory).release();
            if (release.chart().isPresent() && !charts.add(release.name())) {
                throw item.error("chart", "an earlier release is also called " + release.name() + ". Set 'release'.");
            }
            return release;
        }).toList();
    }

    /** A hook, a sidecar or an operator may create a Secret. */
    private List<String> lateSecrets(Releases releases) {
        Set<String> known = new HashSet<>(releases.predicted().secretValues().keySet());
        addKept(file.document(), known);
        return ComposeReader.SECRET.matcher(file.document().toString()).results().map(match -> match.group(1))
                .filter(name -> name.contains(".") && !known.contains(name)).distinct().toList();
    }

    private static void addKept(Yaml part, Set<String> names) {
        if (part instanceof Yaml.Sequence list) {
            list.items().forEach(item -> addKept(item, names));
        } else if (part instanceof Yaml.Mapping mapping) {
            if (mapping.fields().get("keep") instanceof Yaml.Mapping kept) {
                names.addAll(kept.fields().keySet());
            }
            mapping.fields().values().forEach(value -> addKept(value, names));
        }
    }

    private Map<String, Integer> regions(List<String> known) {
        Map<String, Integer> regions = new LinkedHashMap<>();
        Fields byRegion = file.fields(REGIONS);
        byRegion.keys().forEach(region -> ComposePlacement.oneOrMore(byRegion, region).forEach(node -> {
            if (regions.put(ReleaseForm.valid(byRegion, region, node),
                    ComposePlacement.position(byRegion, region, known)) != null) {
                throw byRegion.errorAt(region, node, node + " is listed twice. Remove one of the entries.");
            }
        }));
        return regions;
    }

    private PodImages images(Releases releases) {
        Map<String, List<String>> images = new LinkedHashMap<>();
        List<String> used = releases.predicted().images();
        Forms.optional(file, "images", file::fields).ifPresent(named -> named.keys().forEach(key -> {
            // An upgrade may use another tag.
            boolean known = used.stream().map(PodImages::repository).anyMatch(PodImages.repository(key)::equals);
            List<String> replacements = ComposePlacement.oneOrMore(named, key);
            if (!known && !releases.mayGrow() || replacements.isEmpty()) {
                throw named.error(key,
                        "name a replacement for one of the release's images: " + String.join(", ", used));
            }
            images.put(key, replacements);
        }));
        return new PodImages(images);
    }

    ComposeProject project() {
        return cluster.project(directory);
    }

    List<String> nodeImages() {
        return items.stream().filter(item -> item.has("nodeImage")).findFirst()
                .map(item -> List.of(item.text("nodeImage"))).orElse(Kubernetes.NODE_IMAGES);
    }

    @Override
    public Map<Integer, List<Integer>> connect(Fields clients) {
        String text = clients.value("connect") instanceof Yaml.Scalar ? clients.text("connect") : "";
        List<String> valid = cluster.releases().predicted().servicePorts();
        String[] parts = text.split(":", 2);
        boolean mayAppear = cluster.releases().mayGrow() && text.matches("[a-z][a-z0-9-]{0,62}:.*") && isPort(parts[1])
                && valid.stream().noneMatch(other -> other.startsWith(parts[0] + ":"));
        if (!valid.contains(text) && !mayAppear) {
            throw clients.error("connect", "name one SERVICE:PORT that has a cluster IP" + (valid.isEmpty()
                    ? ". The release has none, so add a Service under 'manifests'."
                    : Nearest.hint(text, valid) + " (valid here: " + String.join(", ", valid) + ")"));
        }
        cluster.entries().connect(parts[0], Integer.parseInt(parts[1]));
        return Map.of(ComposeFile.ANY_REGION, cluster.workers().stream().map(cluster.nodes()::indexOf).toList());
    }

    private static boolean isPort(String text) {
        return text != null && text.matches("[1-9]\\d{0,4}") && Integer.parseInt(text) <= ComposePlacement.MAX_PORT;
    }

    @Override
    public List<Endpoint> endpoints(Fields fields, String key, boolean needsPort) {
        if (!needsPort && !ComposeRequests.runsInService(fields)) {
            throw fields.error(key, "RUN and PROGRAM reach only the clients' Service. Use EXEC for a pod.");
        }
        List<String> targets = ComposePlacement.oneOrMore(fields, key);
        if (targets.isEmpty()) {
            throw fields.error(key, "name at least one pod");
        }
        return targets.stream().map(text -> endpoint(fields, key, text, needsPort)).toList();
    }

    private Endpoint endpoint(Fields fields, String key, String text, boolean needsPort) {
        Matcher parts = TARGET.matcher(text);
        Map<String, List<String>> known = cluster.releases().targets();
        boolean closed = !cluster.releases().mayGrow();
        String name = text.replaceFirst("[/:].*", "");
        if (!parts.matches() || closed && !known.containsKey(name)) {
            throw fields.errorAt(key, text, "no release has the pod or workload '" + text.replaceFirst(":.*", "") + "'"
                    + Nearest.hint(name, known.keySet()) + " (valid here: " + String.join(", ", known.keySet())
                    + "). A request without '" + key + "' goes to the clients' Service.");
        }
        String container = Objects.requireNonNullElse(parts.group(2), "");
        if (closed && !container.isEmpty() && !known.get(name).contains(container)) {
            throw fields.errorAt(key, text, name + " has no container '" + container + "' (valid here: "
                    + String.join(", ", known.get(name)) + ")");
        }
        if (needsPort && !isPort(parts.group(3))) {
            throw fields.errorAt(key, text, "the port is missing or invalid. Write " + name + ":PORT.");
        }
        if (isPort(parts.group(3))) {
            cluster.entries().reserve(text);
        }
        return new Endpoint(-1, isPort(parts.group(3)) ? parts.group(3) : ComposeStack.CLIENT_PORT, name, container);
    }

    @Override
    public ComposeStack stack(Function<ComposeService, String> image) {
        return cluster.stack(directory, nodeImages().get(0));
    }
}
