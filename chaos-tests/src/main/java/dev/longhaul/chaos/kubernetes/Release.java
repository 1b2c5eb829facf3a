package dev.longhaul.chaos.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.chaos.compose.Secrets;
import dev.longhaul.chaos.compose.YamlLimits;
import dev.longhaul.chaos.engine.EngineException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * What to install. Helm only renders the chart, so it contacts no cluster, and Longhaul installs exactly the objects
 * that it has inspected.
 *
 * @param chart an absolute path, or a reference for Helm
 * @param values later files override earlier ones
 * @param manifests files or directories of plain manifests, which come before the chart's objects
 */
@API(status = API.Status.INTERNAL)
public record Release(String name, String namespace, Optional<String> chart, Optional<String> version,
        List<Path> values, List<Path> manifests) {
    /** The names of releases, namespaces and nodes. */
    public static final String NAME = "[a-z]([a-z0-9-]{0,51}[a-z0-9])?";

    /** The default name of a release: that of its chart, without a version. */
    public static String nameOf(String chart) {
        String name = chart.toLowerCase(Locale.ROOT).replaceAll("/+$", "").replaceAll(".*/", "")
                .replaceAll("(-v?\\d+\\.\\d.*|[:@].*|\\.tgz|\\.ya?ml)$", "").replaceAll("[^a-z0-9]+", "-");
        return name.matches(NAME) && !name.equals("longhaul") ? name : "release";
    }

    /** The local files and directories. */
    public List<Path> inputs() {
        return Stream.of(chart.filter(text -> text.startsWith("/")).map(Path::of).stream(), values.stream(),
                manifests.stream()).flatMap(each -> each).toList();
    }

    /** @throws EngineException if Helm is missing or rejects the chart, or if a file is invalid */
    public Manifests render() {
        List<JsonNode> objects = new ArrayList<>();
        manifests.stream().flatMap(Release::files).forEach(file -> objects.addAll(read(file)));
        Secrets secrets = new Secrets();
        values.forEach(file -> read(file).forEach(document -> collect("", document, secrets)));
        if (chart.isPresent()) {
            try {
                objects.addAll(Documents.parse("Helm's output", Tool.run("", helm(System.getenv()))));
            } catch (EngineException rejected) {
                if (rejected.isMissingProgram()) {
                    throw rejected;
                }
                throw new EngineException("Helm did not render " + chart.get() + ": " + secrets.values().stream()
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .reduce(rejected.getMessage(), (text, secret) -> text.replace(secret, "***"))
                        .replaceAll("\\s*(Use --debug.*|\\n)\\s*", " ").strip());
            }
        }
        return new Manifests(objects, namespace);
    }

    /** An error of Helm may quote a value. */
    private static void collect(String path, JsonNode value, Secrets secrets) {
        secrets.addVariable(path, value.isNull() ? "" : value.asText());
        value.fieldNames().forEachRemaining(key -> collect(path + "_" + key, value.get(key), secrets));
        if (value.isArray()) {
            value.forEach(item -> collect(path, item, secrets));
        }
    }

    ProcessBuilder helm(Map<String, String> environment) {
        List<String> command = new ArrayList<>(List.of("helm", "template", "--namespace=" + namespace,
                "--kube-version=" + Kubernetes.VERSION, "--include-crds", "--skip-tests"));
        version.ifPresent(number -> command.add("--version=" + number));
        // Helm reads this option as CSV.
        values.forEach(file -> command.add("--values=\"" + file.toString().replace("\"", "\"\"") + "\""));
        command.addAll(List.of("--", name, chart.orElseThrow()));
        ProcessBuilder helm = new ProcessBuilder(command);
        helm.environment().putAll(environment);
        helm.environment().keySet().removeIf(variable -> variable.matches("(HELM_)?KUBE.*|HELM_(DEBUG|DRIVER.*)"));
        helm.environment().put("KUBECONFIG", "/dev/null");
        return helm;
    }

    private static Stream<Path> files(Path path) {
        try (Stream<Path> entries = Files.isDirectory(path) ? Files.list(path) : Stream.of(path)) {
            return entries.filter(file -> file.equals(path) || file.toString().matches(".*\\.(ya?ml|json)")).sorted()
                    .toList().stream();
        } catch (IOException unreadable) {
            throw new EngineException("cannot list the directory " + path);
        }
    }

    private static List<JsonNode> read(Path file) {
        return Documents.parse(file.toString(), YamlLimits.read(file));
    }
}
