package dev.longhaul.chaos.product.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.container.compose.Digest;
import dev.longhaul.chaos.product.descriptor.ClientProgram;
import dev.longhaul.chaos.product.descriptor.KubernetesPlacement;
import dev.longhaul.chaos.product.descriptor.Libraries;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.tuning.SettingPlace;
import dev.longhaul.chaos.product.tuning.StatedSetting;
import dev.longhaul.text.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The files that define a system, and their digests. */
public final class SystemInputs {
    /** These keys only label a system, or lead to something that has its own digest or record. */
    private static final Set<String> NEUTRAL = Set.of("name", "title", "licence", "category", "tried", "compose",
            "directory", "variables", "profiles", "topology", "storesData", SettingPlace.KEY, StatedSetting.KEY);
    private static final String PROCESSES = "processes";
    private static final String START_SCRIPT = "/start.sh";
    private static final Set<String> RELEASE_FILES = Set.of("chart", "values", "manifests");

    private SystemInputs() {
    }

    /** Returns the digests of the parts of each input, by the input's name. */
    public static Map<String, Map<String, Digest>> digests(SystemDescriptor system) {
        Map<String, Map<String, Digest>> inputs = new LinkedHashMap<>();
        Map<String, Digest> keys = new LinkedHashMap<>();
        ((Yaml.Mapping) system.spots().document()).fields().forEach((key, value) -> {
            if (!NEUTRAL.contains(key)) {
                Yaml part = key.equals(KubernetesPlacement.KEY) ? withoutFiles(value) : withoutQuorum(key, value);
                keys.put(key, Digest.of(part).orReleased(Digest.of(asReleased(Digest.json(part)))));
            }
        });
        system.settings().written()
                .forEach(choice -> keys.put(choice.setting().key(), Digest.of(choice.setting().value())));
        inputs.put("the descriptor of " + system.name(), keys);
        system.packaging().digests().forEach((kind, parts) -> inputs.put(kind + " of " + system.name(), parts));
        Map<String, Digest> files = new TreeMap<>();
        clientFiles(system)
                .forEach(file -> files.merge(file.getFileName().toString(), Digest.of(file), Digest::concat));
        if (!files.isEmpty()) {
            inputs.put("the client of " + system.name(), files);
        }
        return inputs;
    }

    /** Returns the digests of an existing cluster's descriptor, addresses and fault commands. */
    public static Map<String, Map<String, Digest>> digests(InstalledSystem cluster) {
        Map<String, Map<String, Digest>> inputs = digests(cluster.described().descriptor());
        inputs.put("the cluster file of " + cluster.name(), cluster.digests());
        return inputs;
    }

    /** Undoes what shipped descriptors, and those derived from them, have gained since runs first stored digests. */
    private static JsonNode asReleased(JsonNode part) {
        if (part.at("/operations/delete/ask").asText().matches("DELETE /v1/.+/data/.+")) {
            ((ObjectNode) part.get("operations")).remove("delete");
        }
        for (JsonNode process : part) {
            if (process.path("files") instanceof ObjectNode files && files.has(START_SCRIPT)) {
                files.put(START_SCRIPT, files.get(START_SCRIPT).asText().replace(" \"$@\"", ""));
            }
        }
        if (part.at("/direct").asText().equals("X-Vault-No-Request-Forwarding")) {
            ((ObjectNode) part).remove("direct");
        }
        if (part.at("/log/lines") instanceof ArrayNode lines && lines.at("/3/text").asText().contains("<prevote>")) {
            lines.remove(3);
        }
        return part;
    }

    /** Whether a system is a shipped one, or a copy of one, whose inputs are therefore public. */
    public static boolean isShipped(SystemDescriptor system, Map<String, Map<String, Digest>> inputs) {
        List<Map<String, Digest>> own = List.copyOf(inputs.values());
        return SystemFiles.names().stream().filter(system.name()::startsWith)
                .anyMatch(name -> List.copyOf(digests(SystemFiles.load(name)).values()).equals(own));
    }

    /** A run records the places that {@code quorum} gives, and {@code storesData} is only a label. */
    private static Yaml withoutQuorum(String key, Yaml value) {
        if (!key.equals(PROCESSES) || !(value instanceof Yaml.Mapping processes)) {
            return value;
        }
        Map<String, Yaml> kinds = new LinkedHashMap<>(processes.fields());
        kinds.replaceAll((name, kind) -> without(kind, Set.of("quorum", "storesData")));
        return new Yaml.Mapping(kinds, processes.keyPlaces(), processes.place());
    }

    private static Yaml withoutFiles(Yaml release) {
        if (release instanceof Yaml.Sequence list) {
            return new Yaml.Sequence(list.items().stream().map(SystemInputs::withoutFiles).toList(), list.place());
        }
        return without(release, RELEASE_FILES);
    }

    private static Yaml without(Yaml value, Set<String> keys) {
        Yaml.Mapping mapping = (Yaml.Mapping) value;
        Map<String, Yaml> fields = new LinkedHashMap<>(mapping.fields());
        fields.keySet().removeAll(keys);
        return new Yaml.Mapping(fields, mapping.keyPlaces(), mapping.place());
    }

    /** Returns the programs and libraries beside a descriptor. A descriptor that is only in the jar has none. */
    public static List<Path> clientFiles(SystemDescriptor system) {
        Libraries libraries = system.requirements().libraries();
        return libraries.folder().or(() -> system.program().flatMap(ClientProgram::folder)).stream()
                .flatMap(folder -> Stream.concat(
                        Stream.concat(libraries.named().stream(),
                                system.program().stream().flatMap(one -> one.command().stream()))
                                .filter(word -> word.matches("[^/\\s][^\\n\\x00]{0,250}")).map(folder::resolve)
                                .filter(Files::isRegularFile),
                        Stream.concat(libraries.vendored().stream(),
                                system.program().stream().flatMap(one -> one.copy().stream())).map(folder::resolve)
                                .filter(Files::exists)))
                .toList();
    }
}
