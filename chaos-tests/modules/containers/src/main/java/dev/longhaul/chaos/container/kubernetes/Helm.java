package dev.longhaul.chaos.container.kubernetes;

import static dev.longhaul.chaos.container.kubernetes.Documents.items;
import static dev.longhaul.chaos.container.kubernetes.Documents.kind;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.EngineException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs Helm for one release. It sees no cluster other than Longhaul's own. */
record Helm(Release release) {
    /** Without a cluster, Helm knows only API groups, and a chart that asks for a kind falls back to a removed API. */
    static final List<String> KINDS = Documents.object(Documents.resource("kinds.yaml")).properties().stream()
            .flatMap(group -> items(group.getValue()).map(kind -> group.getKey() + "/" + kind.asText())).toList();
    /**
     * Older versions lack these options. Server-side apply rejects a repeated variable, which charts written for Helm 3
     * may have. A chart may have a namespace that Longhaul has already created.
     */
    private static final List<String> NEWER_OPTIONS = List.of("--server-side=false", "--take-ownership");

    /** @param label the run's label, by which the janitor finds the process */
    record Cluster(Path kubeconfig, String label, BooleanSupplier goesOn) {}

    /** Renders the chart without a cluster, as if the definitions among these objects were installed. */
    List<JsonNode> render(List<JsonNode> earlier) {
        String kinds = Stream.concat(KINDS.stream(), earlier.stream().flatMap(Helm::definedBy))
                .collect(Collectors.joining(","));
        return Documents.parse("Helm's output", run("render", () -> true, command(System.getenv(), List.of("template",
                "--kube-version=" + Kubernetes.VERSION, "--api-versions=" + kinds, "--include-crds", "--skip-tests"))));
    }

    private static Stream<String> definedBy(JsonNode object) {
        return items(object.at("/spec/versions")).filter(any -> kind(object).equals("CustomResourceDefinition"))
                .map(version -> object.at("/spec/group").asText() + "/" + version.path("name").asText())
                .flatMap(group -> Stream.of(group, group + "/" + object.at("/spec/names/kind").asText()));
    }

    /** Returns the objects that the chart has in this cluster, or none if only the real operation can tell. */
    List<JsonNode> preview(Cluster cluster, boolean upgrade) {
        try {
            return Documents.parse("Helm's output", run(cluster, List.of("template", "--dry-run=server", "--skip-tests",
                    "--is-upgrade=" + upgrade)));
        } catch (EngineException rejected) {
            // A dry run cannot install the definitions of the chart's own custom resources.
            return List.of();
        }
    }

    /** Waits for the hooks, but not for the pods, which may need setup steps to become ready. */
    void install(Cluster cluster) {
        run(cluster, List.of("install", "--timeout=9m"));
    }

    void upgrade(Cluster cluster, Duration timeout) {
        run(cluster, List.of("upgrade", "--timeout=" + timeout.toMillis() + "ms"));
    }

    private String run(Cluster cluster, List<String> operation) {
        String help = Tool.run("", isolated(System.getenv(), List.of(operation.get(0), "--help")));
        List<String> words = new ArrayList<>(operation);
        words.add("--disable-openapi-validation");
        NEWER_OPTIONS.stream().filter(option -> help.contains(option.split("=")[0] + " ")).forEach(words::add);
        ProcessBuilder helm = command(System.getenv(), words);
        helm.environment().putAll(Map.of("KUBECONFIG", cluster.kubeconfig().toString(), "KUBECACHEDIR",
                cluster.kubeconfig() + ".cache", Engine.RUN, cluster.label()));
        return run(operation.get(0), cluster.goesOn(), helm);
    }

    private String run(String verb, BooleanSupplier goesOn, ProcessBuilder helm) {
        try {
            return Tool.run("", release.secrets(), goesOn, helm);
        } catch (EngineException rejected) {
            if (rejected.isMissingProgram()) {
                throw rejected;
            }
            throw new EngineException("Helm did not " + verb + " " + release.chart().orElseThrow() + ": "
                    + HelmError.explain(rejected.getMessage(), release.valueDocuments()));
        }
    }

    ProcessBuilder command(Map<String, String> environment, List<String> operation) {
        List<String> command = new ArrayList<>(operation);
        command.add("--namespace=" + release.namespace());
        release.version().ifPresent(number -> command.add("--version=" + number));
        // Helm reads this option as CSV.
        release.values().forEach(file -> command.add("--values=\"" + file.toString().replace("\"", "\"\"") + "\""));
        command.addAll(List.of("--", release.name(), release.chart().orElseThrow()));
        return isolated(environment, command);
    }

    /** Returns a command that knows none of the user's clusters. */
    static ProcessBuilder isolated(Map<String, String> environment, List<String> arguments) {
        ProcessBuilder helm = new ProcessBuilder(Stream.concat(Stream.of("helm"), arguments.stream()).toList());
        helm.environment().putAll(environment);
        helm.environment().keySet().removeIf(variable -> variable.matches("(HELM_)?KUBE.*|HELM_(DEBUG|DRIVER.*)"));
        helm.environment().put("KUBECONFIG", "/dev/null");
        return helm;
    }
}
