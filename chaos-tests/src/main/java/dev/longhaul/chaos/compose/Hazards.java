package dev.longhaul.chaos.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Finds what keeps a service from being stretched, and what would give it access to the host. */
@API(status = API.Status.INTERNAL)
public final class Hazards {
    /** With these, a service could reach the host, or change its wiring and bypass the links. */
    private static final Pattern CAPABILITY = Pattern.compile("(?i)(CAP_)?(ALL|NET_ADMIN|NET_RAW|SYS_ADMIN|SYS_MODULE"
            + "|SYS_RAWIO|SYS_PTRACE|SYS_TIME|SYS_BOOT|DAC_READ_SEARCH|BPF)");
    private static final Pattern HOST_NAME = Pattern.compile("host\\.(docker|containers)\\.internal|host-gateway");
    private static final List<String> SYSTEM_PATHS = List.of("/dev", "/proc", "/sys", "/run", "/var/run",
            "/var/lib/docker");

    private Hazards() {
    }

    /** Returns why the service cannot run behind emulated links, and what to do; empty if it can. */
    public static Optional<String> refusal(ComposeService service) {
        String mode = service.text("network_mode");
        if (mode.equals("host")) {
            return Optional.of("it has 'network_mode: host', so its traffic would not cross the emulated links");
        }
        if (mode.startsWith("container:") || service.text("pid").startsWith("container:")
                || service.text("ipc").startsWith("container:")
                || service.texts("volumes_from").stream().anyMatch(source -> source.startsWith("container:"))) {
            return Optional.of("it uses a container outside the project, and Longhaul never touches your containers");
        }
        if (service.text("pid").startsWith("service:") || service.text("ipc").startsWith("service:")) {
            return Optional.of("it shares processes or memory with another service, which would bypass the links");
        }
        return Optional.of("it is not a container, because it uses 'provider' or 'models'")
                .filter(text -> service.definition().has("provider") || service.definition().has("models"));
    }

    /** Lists the keys with which the service leaves the confinement of an ordinary container. */
    public static List<String> privileges(ComposeService service) {
        List<String> found = new ArrayList<>();
        JsonNode definition = service.definition();
        if (Stream.concat(Stream.of(definition, definition.path("build")),
                ComposeService.items(definition.path("post_start")).stream())
                .anyMatch(part -> part.path("privileged").asBoolean())) {
            found.add("privileged");
        }
        Stream.of("pid", "ipc", "uts", "cgroup", "userns_mode").filter(key -> service.text(key).equals("host"))
                .forEach(key -> found.add(key + ": host"));
        Stream.of("devices", "device_cgroup_rules", "use_api_socket").filter(definition::has).forEach(found::add);
        service.texts("cap_add").stream().filter(CAPABILITY.asMatchPredicate())
                .forEach(capability -> found.add("cap_add: " + capability));
        service.mounts().stream().filter(Hazards::reachesHost)
                .forEach(mount -> found.add("a mount of " + ComposeService.text(mount.path("source"))));
        return found;
    }

    /** Whether a mount exposes a socket, a device or the kernel. A copy cannot replace such a mount. */
    public static boolean reachesHost(JsonNode mount) {
        if (!mount.path("type").asText().equals("bind")) {
            return false;
        }
        Path written = Path.of(ComposeService.text(mount.path("source"))).normalize();
        return Stream.of(written, real(written)).anyMatch(path -> path.toString().endsWith(".sock")
                || Files.exists(path) && !Files.isDirectory(path) && !Files.isRegularFile(path)
                || !path.startsWith("/run/media") && SYSTEM_PATHS.stream().map(Path::of)
                        .anyMatch(system -> path.startsWith(system) || system.startsWith(path)));
    }

    /** Resolves symbolic links, so that two names of one directory are recognized. */
    static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            return path.getParent() == null ? path : real(path.getParent()).resolve(path.getFileName());
        }
    }

    /** Returns a likely reason why the service does not find its peers. The name alone proves nothing. */
    public static Optional<String> usesHost(ComposeService service) {
        return HOST_NAME.matcher(service.definition().toString()).results().findFirst()
                .map(name -> service.name() + " refers to the host as " + name.group() + ". Services cannot connect "
                        + "to each other through the host's ports, because that would bypass the links. Use service "
                        + "names.");
    }
}
