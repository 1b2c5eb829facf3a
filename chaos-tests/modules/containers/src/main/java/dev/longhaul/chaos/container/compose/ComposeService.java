package dev.longhaul.chaos.container.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;

/**
 * One container of a Compose project.
 *
 * @param name the service's name; {@code SERVICE-N} for one of several replicas
 * @param service the name in the Compose file
 * @param definition as Compose has resolved it, with each {@code $} doubled
 */
public record ComposeService(String name, String service, JsonNode definition) {
    /** The value of a text in a resolved model; empty if the text is missing. */
    public static String text(JsonNode value) {
        return value.isValueNode() && !value.isNull() ? value.asText().replace("$$", "$") : "";
    }

    static List<JsonNode> items(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false).toList();
    }

    static Map<String, JsonNode> fields(JsonNode mapping) {
        Map<String, JsonNode> fields = new LinkedHashMap<>();
        mapping.fieldNames().forEachRemaining(key -> fields.put(key, mapping.get(key)));
        return fields;
    }

    /** The value of a key such as {@code hostname}; empty if the service lacks the key. */
    public String text(String key) {
        return text(definition.path(key));
    }

    /** The values of a list such as {@code command}. */
    public List<String> texts(String key) {
        return items(definition.path(key)).stream().map(ComposeService::text).toList();
    }

    /** The entries of a mapping such as {@code environment}, without those that have no value. */
    public Map<String, String> mapping(String key) {
        Map<String, String> values = new LinkedHashMap<>();
        fields(definition.path(key)).forEach((entry, value) -> {
            if (!value.isNull()) {
                values.put(entry, text(value));
            }
        });
        return values;
    }

    /** The entries of {@code volumes}, in Compose's long syntax. */
    List<JsonNode> mounts() {
        return items(definition.path("volumes"));
    }

    /** The services that this one waits for, each with its condition. */
    public Map<String, String> dependencies() {
        Map<String, String> conditions = new LinkedHashMap<>();
        fields(definition.path("depends_on"))
                .forEach((other, how) -> conditions.put(other, text(how.path("condition"))));
        return conditions;
    }

    /** The service whose network namespace this one shares. */
    public Optional<String> sidecarOf() {
        return Optional.of(text("network_mode")).filter(mode -> mode.startsWith("service:"))
                .map(mode -> mode.substring(mode.indexOf(':') + 1));
    }

    /** Whether the service's restart policy starts it again after it has exited by itself. */
    public boolean restartsAfter(long exitCode, int restarts) {
        JsonNode swarm = definition.at("/deploy/restart_policy");
        String[] policy = (swarm.isMissingNode()
                ? text("restart")
                : swarm.path("condition").asText("any") + ":" + swarm.path("max_attempts").asInt()).split(":");
        int limit = policy.length > 1 && policy[1].matches("[1-9]\\d{0,8}")
                ? Integer.parseInt(policy[1])
                : Integer.MAX_VALUE;
        return switch (policy[0]) {
            case "always", "unless-stopped", "any" -> true;
            case "on-failure" -> exitCode != 0 && restarts < limit;
            default -> false;
        };
    }

    /** The definition may contain secrets. */
    @Override
    public String toString() {
        return name;
    }
}
