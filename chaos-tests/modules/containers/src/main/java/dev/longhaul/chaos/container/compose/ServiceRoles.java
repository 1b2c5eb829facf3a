package dev.longhaul.chaos.container.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Groups the services of a project whose settings differ in names alone. Any other difference gives a service a role of
 * its own, which costs two trials but hides nothing.
 */
public final class ServiceRoles {
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9](?:[A-Za-z0-9_-]*[A-Za-z0-9])?");
    /** A variable such as {@code ZOO_MY_ID} names a member by a number. */
    private static final Pattern MEMBER_ID = Pattern.compile("(?i)(.*_)?(node|server|my|broker)_?id");

    private ServiceRoles() {
    }

    /**
     * Returns the names of the services of each role, in their order.
     *
     * @param use what else tells services apart, such as whether clients connect to them
     */
    public static List<List<String>> of(List<ComposeService> services, Function<ComposeService, Object> use) {
        List<List<ComposeService>> roles = group(services, use);
        // Two services that refer to services of different roles differ too, so each split can cause another.
        for (int before = 0; roles.size() > before;) {
            before = roles.size();
            Map<String, String> names = names(roles);
            roles = roles.stream().flatMap(role -> group(role, one -> settings(one, names)).stream()).toList();
        }
        return roles.stream().sorted(Comparator.comparingInt(role -> services.indexOf(role.get(0))))
                .map(role -> role.stream().map(ComposeService::name).toList()).toList();
    }

    private static List<List<ComposeService>> group(List<ComposeService> services,
            Function<ComposeService, Object> key) {
        return List.copyOf(
                services.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                        .values());
    }

    /** Maps each name of a service to a placeholder for its role. */
    private static Map<String, String> names(List<List<ComposeService>> roles) {
        Map<String, String> names = new HashMap<>();
        for (int role = 0; role < roles.size(); role++) {
            String placeholder = "<" + role + ">";
            roles.get(role).stream()
                    .flatMap(one -> Stream.of(one.name(), one.service(), one.text("hostname"),
                            one.text("container_name")))
                    .forEach(name -> names.put(name, placeholder));
        }
        return names;
    }

    /** Images and host files keep their names, because other names mean other contents. */
    private static Object settings(ComposeService service, Map<String, String> names) {
        ObjectNode settings = service.definition().deepCopy();
        settings.remove(List.of("hostname", "container_name", "ports", "env_file"));
        settings.path("networks").forEach(network -> {
            if (network instanceof ObjectNode addresses) {
                addresses.remove(List.of("ipv4_address", "ipv6_address"));
            }
        });
        service.mapping("environment").keySet().stream().filter(MEMBER_ID.asMatchPredicate())
                .forEach(key -> settings.withObject("/environment").put(key, ""));
        settings.path("volumes").forEach(mount -> {
            if (mount.path("type").asText().equals("volume")) {
                ((ObjectNode) mount).remove("source");
            }
        });
        List<String> contents = Stream.of("image", "build", "volumes", "configs", "secrets")
                .map(key -> String.valueOf(settings.remove(key))).toList();
        return List.of(contents, withoutNames(settings, names));
    }

    /** The keys of a mapping, such as {@code depends_on}, can be names too, so its entries have no order. */
    private static String withoutNames(JsonNode value, Map<String, String> names) {
        if (value.isObject()) {
            return ComposeService.fields(value).entrySet().stream()
                    .map(field -> withoutNames(field.getKey(), names) + "=" + withoutNames(field.getValue(), names))
                    .sorted().collect(Collectors.joining(",", "{", "}"));
        }
        return value.isArray()
                ? ComposeService.items(value).stream().map(item -> withoutNames(item, names)).toList().toString()
                : withoutNames(value.toString(), names);
    }

    private static String withoutNames(String text, Map<String, String> names) {
        return WORD.matcher(text).replaceAll(word -> names.getOrDefault(word.group(), word.group()));
    }
}
