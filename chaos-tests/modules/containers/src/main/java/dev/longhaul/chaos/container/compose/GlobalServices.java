package dev.longhaul.chaos.container.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The services with {@code deploy.mode: global}, of which a stack runs one copy on every machine. */
public final class GlobalServices {
    /** Any other constraint may pin the service to one machine. */
    private static final Pattern BROAD_CONSTRAINT = Pattern
            .compile("\\s*node\\.(role|platform\\.\\w+)\\s*[=!]=.*|.*!=.*");

    private GlobalServices() {
    }

    public static boolean isGlobal(ComposeService service) {
        return service.definition().at("/deploy/mode").asText().equals("global");
    }

    /** Whether this is one of several copies of a global service. */
    static boolean isCopy(ComposeService service) {
        return isGlobal(service) && !service.name().equals(service.service());
    }

    /** Returns why a global service cannot have copies, or nothing if it can. */
    public static Optional<String> obstacle(ComposeProject project, ComposeService service) {
        if (!service.definition().path("networks").findValues("ipv4_address").isEmpty()) {
            return Optional.of("it has a static address");
        }
        String copy = Pattern.quote(service.service()) + "-\\d+";
        return project.services().stream()
                .filter(other -> other.service().matches(copy)
                        || other.sidecarOf().equals(Optional.of(service.service()))
                        || other.texts("volumes_from").stream()
                                .anyMatch(from -> from.split(":")[0].equals(service.service())))
                .findFirst().map(other -> other.service() + (other.service().matches(copy)
                        ? " has the name of a copy"
                        : " shares its network or volumes"));
    }

    /** Whether a placement constraint may keep a global service from some regions. */
    public static boolean isConstrained(ComposeService service) {
        return ComposeService.items(service.definition().at("/deploy/placement/constraints")).stream()
                .anyMatch(constraint -> !BROAD_CONSTRAINT.matcher(constraint.asText()).matches());
    }

    /** Returns the copies of a global service. As on separate machines, each has its own volumes. */
    static List<ComposeService> copies(ComposeProject project, ComposeService service, int count) {
        Set<String> shared = project.services().stream().filter(other -> !other.equals(service))
                .flatMap(other -> other.mounts().stream()).map(mount -> mount.path("source").asText())
                .collect(Collectors.toSet());
        return IntStream.rangeClosed(1, count).mapToObj(number -> {
            JsonNode definition = service.definition().deepCopy();
            for (JsonNode mount : definition.path("volumes")) {
                String volume = mount.path("source").asText();
                if (mount.path("type").asText().equals("volume") && !volume.isEmpty() && !shared.contains(volume)) {
                    ((ObjectNode) mount).put("source", volume + ".copy" + number);
                }
            }
            return new ComposeService(service.service() + "-" + number, service.service(), definition);
        }).toList();
    }
}
