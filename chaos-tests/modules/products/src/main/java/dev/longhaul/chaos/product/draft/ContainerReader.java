package dev.longhaul.chaos.product.draft;

import static dev.longhaul.chaos.product.draft.ChartObject.items;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the {@link Configuration} of a pod's container, with what it takes from ConfigMaps and Secrets. */
final class ContainerReader {
    private static final String SECRET = "Secret";
    private static final String CONFIG_MAP = "ConfigMap";
    /** The value of a variable that only the running cluster knows. */
    private static final String UNKNOWN = "?";
    private static final Pattern VARIABLE = Pattern.compile("\\$\\((\\w+)\\)");
    private static final int MAX_EXPANSION = 256;

    private final List<ChartObject> objects;
    private final JsonNode pod;
    private final Configuration configuration = new Configuration();
    private final Set<String> mounted = new HashSet<>();

    private ContainerReader(List<ChartObject> objects, ChartObject owner, JsonNode container) {
        this.objects = objects;
        pod = owner.pod().path("spec");
        container.path("envFrom").forEach(this::addVariables);
        container.path("env").forEach(this::addVariable);
        configuration.addCommand(expand(words(container.path("command")) + "\n" + words(container.path("args"))));
    }

    static Configuration read(List<ChartObject> objects, ChartObject owner, JsonNode container) {
        ContainerReader reader = new ContainerReader(objects, owner, container);
        Configuration configuration = reader.configuration;
        // The containers of a pod share their mounts, and their scripts mention each other.
        configuration.addIdentity(container.path("name").asText().replace(owner.name(), ""));
        configuration.addIdentity(configuration.command().strip().lines().reduce("", (earlier, later) -> later));
        container.path("volumeMounts").forEach(reader::addMount);
        configuration.addText(words(container.at("/lifecycle/postStart/exec/command")));
        // Init containers often write the configuration, or wait for a backing store.
        for (JsonNode earlier : reader.pod.path("initContainers")) {
            configuration.addText(new ContainerReader(objects, owner, earlier).configuration.text());
            earlier.path("volumeMounts").forEach(reader::addMount);
        }
        return configuration;
    }

    private static String words(JsonNode list) {
        return items(list).map(JsonNode::asText).collect(Collectors.joining(" "));
    }

    /** Resolves {@code $(NAME)} as Kubernetes does, unless the value is secret or unknown. */
    private String expand(String text) {
        return VARIABLE.matcher(text).replaceAll(match -> {
            String value = configuration.environment().getOrDefault(match.group(1), UNKNOWN);
            return Matcher.quoteReplacement(value.equals(UNKNOWN) || value.length() > MAX_EXPANSION
                    || !configuration.reference(match.group(1)).isEmpty() ? match.group() : value);
        });
    }

    private Map<String, String> data(String kind, String name) {
        return objects.stream().filter(one -> one.is(kind) && one.name().equals(name)).findFirst()
                .map(ChartObject::data).orElse(Map.of());
    }

    private void addVariables(JsonNode source) {
        String prefix = source.path("prefix").asText("");
        String secret = source.at("/secretRef/name").asText();
        data(SECRET, secret).forEach((key, value) -> addSecretVariable(prefix + key, value, secret + "." + key));
        data(CONFIG_MAP, source.at("/configMapRef/name").asText())
                .forEach((key, value) -> configuration.addVariable(prefix + key, value, ""));
    }

    private void addVariable(JsonNode variable) {
        String name = variable.path("name").asText();
        if (!variable.hasNonNull("valueFrom")) {
            configuration.addVariable(name, expand(variable.path("value").asText("")), "");
            return;
        }
        boolean secret = variable.get("valueFrom").has("secretKeyRef");
        JsonNode source = variable.get("valueFrom").path(secret ? "secretKeyRef" : "configMapKeyRef");
        String key = source.path("key").asText();
        String value = data(secret ? SECRET : CONFIG_MAP, source.path("name").asText()).getOrDefault(key,
                source.path("optional").asBoolean() ? "" : UNKNOWN);
        if (secret && !value.isEmpty()) {
            addSecretVariable(name, value, source.path("name").asText() + "." + key);
        } else {
            configuration.addVariable(name, value, "");
        }
    }

    private void addSecretVariable(String name, String value, String reference) {
        configuration.addVariable(name, value, reference);
        configuration.addSecret(reference, name);
    }

    private void addMount(JsonNode mount) {
        if (mounted.add(mount.path("name") + "/" + mount.path("subPath"))) {
            items(pod.path("volumes")).filter(volume -> volume.path("name").equals(mount.path("name")))
                    .flatMap(volume -> Stream.concat(Stream.of(volume), items(volume.at("/projected/sources"))))
                    .forEach(volume -> addFiles(volume, mount));
        }
    }

    private void addFiles(JsonNode volume, JsonNode mount) {
        boolean secret = volume.has("secret");
        JsonNode source = volume.path(secret ? "secret" : "configMap");
        String name = source.path("secretName").asText(source.path("name").asText());
        Map<String, String> data = data(secret ? SECRET : CONFIG_MAP, name);
        Map<String, String> keys = new TreeMap<>();
        source.path("items").forEach(item -> keys.put(item.path("path").asText(), item.path("key").asText()));
        if (keys.isEmpty()) {
            data.keySet().forEach(key -> keys.put(key, key));
        }
        String only = mount.path("subPath").asText("");
        String target = mount.path("mountPath").asText();
        if (keys.isEmpty()) {
            // The release lacks the object, but a variable may name one of its files.
            String directory = target.replaceFirst("/*$", "/");
            configuration.environment().values().stream().filter(value -> value.startsWith(directory))
                    .map(value -> value.substring(directory.length())).forEach(key -> keys.put(key, key));
        }
        Map<String, String> files = new TreeMap<>();
        keys.keySet().stream().filter(path -> only.isEmpty() || only.equals(path)).limit(Configuration.MAX_FILES)
                .forEach(path -> {
                    String content = data.getOrDefault(keys.get(path), "");
                    files.put(path, content);
                    // Configuration files and certificates are no passwords.
                    if (secret && !content.strip().matches("(?s).*\\s.*")) {
                        configuration.addSecret(name + "." + keys.get(path), only.isEmpty() ? path : target);
                    }
                });
        configuration.addDirectory(files, target);
    }
}
