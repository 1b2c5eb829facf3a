package dev.longhaul.chaos.compose.init;

import dev.longhaul.chaos.engine.EngineException;
import dev.longhaul.chaos.kubernetes.Kubernetes;
import dev.longhaul.chaos.kubernetes.Manifests;
import dev.longhaul.chaos.kubernetes.Release;
import dev.longhaul.chaos.tuning.Source;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Drafts {@code longhaul.yaml} for a Helm chart or for plain manifests, with the recipes of Compose projects. */
@API(status = API.Status.INTERNAL)
public final class ChartDraft {
    /** The other recipes need credentials or commands that only a Compose project reveals. */
    private static final List<String> TEMPLATES = List.of("vault.txt", "etcd.txt");

    private final Release release;
    private final Manifests.Server server;
    private final Recipe recipe;
    private final String connect;

    /**
     * @param chosen the name of the StatefulSet or Deployment to test
     * @throws EngineException if the release has no such server
     */
    public ChartDraft(Release release, Manifests manifests, Optional<String> chosen) {
        this.release = release;
        server = manifests.servers().stream().filter(one -> chosen.orElse(one.name()).equals(one.name()))
                .min(Comparator.comparing(one -> recipe(one) == Recipe.UNKNOWN))
                .orElseThrow(() -> new EngineException("the release has no StatefulSet or Deployment"
                        + chosen.map(name -> " called " + name).orElse("") + ". Check its values"));
        recipe = recipe(server);
        connect = server.servicePorts().stream()
                .min(Comparator.comparing((String port) -> port.matches(".*-(standby|replicas?|read|ui|metrics):.*"))
                        .thenComparing(port -> !port.endsWith(":" + recipe.port())))
                .orElse("SERVICE:PORT");
    }

    private static Recipe recipe(Manifests.Server server) {
        String repository = server.image().replaceAll(".*/|[:@][^/]*$", "");
        return Recipe.ALL.stream().filter(one -> one.template() != null && TEMPLATES.contains(one.template())
                && !server.pods().isEmpty() && Recipe.matches(one.images(), Stream.of(repository)))
                .findFirst().orElse(Recipe.UNKNOWN);
    }

    public List<String> plan() {
        return List.of("  Under test: " + server.name() + " (" + recipe.name() + ")",
                "  Clients connect to: " + connect);
    }

    /** @param file where the text will be written */
    public String text(String topology, List<String> regions, Path file) {
        List<String> lines = new ArrayList<>(
                List.of("# Experimental. Keys: docs/guides/kubernetes.md.", "kubernetes:"));
        release.chart().ifPresent(chart -> lines.add("  chart: " + YamlText.word(chart.startsWith("/")
                ? Draft.relative(Path.of(chart), file).replaceFirst("^(?!\\.\\./)", "./")
                : chart)));
        release.version().ifPresent(version -> lines.add("  version: " + YamlText.word(version)));
        new TreeMap<>(Map.of("values", release.values(), "manifests", release.manifests())).forEach((key, paths) -> {
            if (!paths.isEmpty()) {
                lines.add("  " + key + ": "
                        + YamlText.list(paths.stream().map(path -> Draft.relative(path, file)).toList()));
            }
        });
        lines.addAll(List.of("  release: " + YamlText.word(release.name()), "topology: " + YamlText.word(topology),
                "# The control plane and DNS survive every fault, unless you add control-plane to a region.",
                "regions:"));
        int workers = Math.max(regions.size(), server.pods().size());
        for (int region = 0; region < regions.size(); region++) {
            lines.add("  " + YamlText.word(regions.get(region)) + ": " + YamlText.list(IntStream
                    .iterate(region + 1, number -> number <= workers, number -> number + regions.size())
                    .mapToObj(number -> "worker-" + number).toList()));
        }
        long least = Kubernetes.FAILOVER.toSeconds();
        String failover = "# Each fault lasts at least this long, so that Kubernetes notices a lost node.\n" + Failover
                .of(recipe, new Source(server.name(), server.configuration()), least)
                .orElse("failover: " + least + " s");
        return String.join("\n", lines) + "\n\n" + RecipeTemplate.fill(Recipe.resource(recipe.template()), values())
                .replaceFirst("#.*\nfailover: .*", Matcher.quoteReplacement(failover))
                .replace("[SERVICE:PORT, SERVICE:PORT]", "[POD:PORT, POD:PORT]")
                .replaceFirst("image: .*a service whose image", "image: IMAGE   # for RUN: an image that");
    }

    private Map<String, String> values() {
        Map<String, String> values = new HashMap<>();
        values.put("connect", (server.servicePorts().isEmpty()
                ? "  # TODO: add a Service with a cluster IP under 'manifests'."
                : YamlText.comment("  ", "Guess: one of " + String.join(", ", server.servicePorts()) + "."))
                + "\n  connect: " + YamlText.word(connect));
        recipe.facts().forEach((name, fact) -> {
            if (fact.find() != null && !fact.secret()) {
                Evidence.captures(fact.find(), server.configuration()).findFirst()
                        .ifPresent(text -> values.put(name, text));
            }
        });
        int port = recipe.listeners(server.configuration()).stream()
                .min(Comparator.comparing(one -> one != recipe.port())).orElse(recipe.port());
        List<String> pods = server.pods().stream().map(pod -> pod + ":" + port).toList();
        if (!pods.isEmpty()) {
            values.putAll(Map.of("nodes", YamlText.list(pods), "first", YamlText.word(pods.get(0)), "firstName",
                    server.pods().get(0), "firstAddress", server.pods().get(0) + "." + server.domain() + ":" + port,
                    "count", Integer.toString(pods.size())));
        }
        if (pods.size() > 1) {
            values.putAll(Map.of("others", YamlText.list(pods.subList(1, pods.size())), "replicated", "",
                    "inOrder", String.join(" ", pods.subList(1, pods.size()))));
        }
        return values;
    }
}
