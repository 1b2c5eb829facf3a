package dev.longhaul.chaos.system;

import dev.longhaul.chaos.compose.ComposeProject;
import dev.longhaul.chaos.compose.ComposeService;
import dev.longhaul.chaos.compose.ComposeStack;
import dev.longhaul.chaos.engine.EngineException;
import dev.longhaul.chaos.kubernetes.Entries;
import dev.longhaul.chaos.kubernetes.Kubernetes;
import dev.longhaul.chaos.kubernetes.Manifests;
import dev.longhaul.chaos.kubernetes.Release;
import dev.longhaul.chaos.system.ComposeFile.Endpoint;
import dev.longhaul.regions.Fields;
import dev.longhaul.regions.World;
import dev.longhaul.regions.Yaml;
import dev.longhaul.text.Nearest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads the parts of a file that differ for Kubernetes: the release, the nodes, and Services and pods as targets. */
final class KubernetesPlacement implements ServicePlacement {
    static final String KEY = "kubernetes";
    static final String[] KEYS = {"chart", "version", "values", "manifests", "release", "namespace", "nodeImage"};
    private static final List<String> COMPOSE_KEYS = List.of(ComposeFile.KEY, "variables", "profiles", "directory",
            "jobs", "without", "shared");
    private static final String REGIONS = "regions";
    private static final int MAX_NODES = 20;

    private final Fields file;
    private final Fields own;
    private final Path directory;
    private final Kubernetes cluster;

    KubernetesPlacement(Fields file, Path directory, World topology, long failover) {
        this.file = file;
        this.directory = directory;
        own = file.fields(KEY, KEYS);
        COMPOSE_KEYS.stream().filter(file::has).findFirst().ifPresent(key -> {
            throw file.error(key, "this key is for Compose projects. Remove it, or remove '" + KEY + "'.");
        });
        Map<String, Integer> regions = regions(topology.nodes().stream().distinct().toList());
        Release release = release();
        try {
            Manifests manifests = release.render();
            cluster = new Kubernetes(release, manifests, regions, new Entries(), images(manifests.images()), failover);
        } catch (EngineException rejected) {
            throw Forms.rejected(file, KEY, rejected);
        }
        if (cluster.workers().isEmpty() || regions.size() > MAX_NODES) {
            throw file.error(REGIONS,
                    "list 1 to " + MAX_NODES + " workers, such as " + topology.nodes().get(0) + ": [worker-1]");
        }
    }

    private Release release() {
        Optional<String> chart = Forms.optional(own, "chart", own::text)
                .map(text -> text.matches("[./].*") || Files.exists(directory.resolve(text))
                        ? path("chart", text).toString()
                        : text);
        List<Path> manifests = paths("manifests");
        if (chart.isEmpty() && (manifests.isEmpty() || own.has("values") || own.has("version"))) {
            throw file.error(KEY, "name a 'chart', or 'manifests' without 'values' and 'version'");
        }
        return new Release(name("release", Release.nameOf(chart.orElseGet(() -> manifests.get(0).toString()))),
                name("namespace", "default"), chart, Forms.optional(own, "version", own::text), paths("values"),
                manifests);
    }

    private String name(String key, String usual) {
        return own.has(key) ? valid(own, key, own.text(key)) : usual;
    }

    private static String valid(Fields fields, String key, String name) {
        if (!name.matches(Release.NAME)) {
            throw fields.errorAt(key, name, "invalid name '" + name + "'. Use lower-case letters, digits and hyphens.");
        }
        return name;
    }

    private List<Path> paths(String key) {
        return ComposePlacement.oneOrMore(own, key).stream().map(name -> path(key, name)).toList();
    }

    private Path path(String key, String name) {
        if (!Files.exists(directory.resolve(name))) {
            throw own.errorAt(key, name, "no such file in " + directory);
        }
        return directory.resolve(name).normalize();
    }

    private Map<String, Integer> regions(List<String> known) {
        Map<String, Integer> regions = new LinkedHashMap<>();
        Fields byRegion = file.fields(REGIONS);
        byRegion.keys().forEach(region -> ComposePlacement.oneOrMore(byRegion, region).forEach(node -> {
            if (regions.put(valid(byRegion, region, node),
                    ComposePlacement.position(byRegion, region, known)) != null) {
                throw byRegion.errorAt(region, node, node + " is listed twice. Remove one of the entries.");
            }
        }));
        return regions;
    }

    private Map<String, List<String>> images(List<String> used) {
        Map<String, List<String>> images = new LinkedHashMap<>();
        used.forEach(image -> images.put(image, List.of(image)));
        Forms.optional(file, "images", file::fields).ifPresent(named -> named.keys().forEach(key -> {
            List<String> meant = used.stream().filter(image -> image.matches(Pattern.quote(key) + "([:@][^/]*)?"))
                    .toList();
            List<String> replacements = ComposePlacement.oneOrMore(named, key);
            if (meant.isEmpty() || replacements.isEmpty()) {
                throw named.error(key,
                        "name a replacement for one of the release's images: " + String.join(", ", used));
            }
            meant.forEach(image -> images.put(image, replacements));
        }));
        return images;
    }

    ComposeProject project() {
        return cluster.project(directory);
    }

    List<String> nodeImages() {
        return own.has("nodeImage") ? List.of(own.text("nodeImage")) : Kubernetes.NODE_IMAGES;
    }

    @Override
    public Map<Integer, List<Integer>> connect(Fields clients) {
        String text = clients.value("connect") instanceof Yaml.Scalar ? clients.text("connect") : "";
        List<String> valid = cluster.manifests().servicePorts();
        if (!valid.contains(text)) {
            throw clients.error("connect", "name one SERVICE:PORT that has a cluster IP" + (valid.isEmpty()
                    ? ". The release has none, so add a Service under 'manifests'."
                    : Nearest.hint(text, valid) + " (valid here: " + String.join(", ", valid) + ")"));
        }
        entry(text);
        return Map.of(ComposeFile.ANY_REGION, cluster.workers().stream().map(cluster.nodes()::indexOf).toList());
    }

    private String entry(String target) {
        String[] parts = target.split(":");
        return Integer.toString(cluster.entries().add(parts[0], Integer.parseInt(parts[1])));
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
        String[] parts = text.split(":", 2);
        List<String> pods = cluster.manifests().pods();
        if (!pods.contains(parts[0])) {
            throw fields.errorAt(key, text,
                    "no StatefulSet has the pod '" + parts[0] + "'" + Nearest.hint(parts[0], pods)
                            + " (valid here: " + String.join(", ", pods) + "). A step without '" + key
                            + "' goes to the clients' Service.");
        }
        if (needsPort
                && (!text.matches("[^:]+:[1-9]\\d{0,4}") || Integer.parseInt(parts[1]) > ComposePlacement.MAX_PORT)) {
            throw fields.errorAt(key, text, "the port is missing or invalid. Write " + parts[0] + ":PORT.");
        }
        return new Endpoint(-1, needsPort ? entry(text) : ComposeStack.CLIENT_PORT, parts[0]);
    }

    @Override
    public ComposeStack stack(Function<ComposeService, String> image) {
        return cluster.stack(directory, nodeImages().get(0));
    }
}
