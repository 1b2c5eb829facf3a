package dev.longhaul.chaos.container.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what keeps a service from being stretched, and what would give it access to the host. */
public final class Hazards {
    /** With these, a service could reach the host, or change its wiring and bypass the links. */
    private static final Pattern CAPABILITY = Pattern.compile("(?i)(CAP_)?(ALL|NET_ADMIN|NET_RAW|SYS_ADMIN|SYS_MODULE"
            + "|SYS_RAWIO|SYS_PTRACE|SYS_TIME|SYS_BOOT|DAC_READ_SEARCH|BPF|MAC_ADMIN|MAC_OVERRIDE|AUDIT_CONTROL)");
    private static final Pattern HOST_NAME = Pattern.compile("host\\.(docker|containers)\\.internal|host-gateway");
    private static final List<String> SYSTEM_PATHS = List.of("/dev", "/proc", "/sys", "/run", "/var/run",
            "/var/lib/docker");
    private static final String UNKNOWN_KEY = "the unknown key ";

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
        return ComposeKeys.REFUSED.in(service).stream().findFirst()
                .map(key -> "it is not a container, because it uses '" + key + "'");
    }

    /** Lists the keys with which the service leaves the confinement of an ordinary container. */
    public static List<String> privileges(ComposeService service) {
        List<String> found = new ArrayList<>(ComposeKeys.PRIVILEGED.in(service));
        ComposeKeys.UNKNOWN.in(service).forEach(key -> found.add(UNKNOWN_KEY + key));
        if (service.definition().at("/build/entitlements").toString().matches(".*(security\\.insecure|device).*")) {
            found.add("build.entitlements");
        }
        Stream.of("pid", "ipc", "uts", "cgroup", "userns_mode").filter(key -> service.text(key).equals("host"))
                .forEach(key -> found.add(key + ": host"));
        service.texts("security_opt").stream().filter(option -> option.matches("(systempaths|unmask)[=:].*"))
                .forEach(option -> found.add("security_opt: " + option));
        service.texts("cap_add").stream().filter(CAPABILITY.asMatchPredicate())
                .forEach(capability -> found.add("cap_add: " + capability));
        service.mounts().stream().filter(Hazards::reachesHost)
                .forEach(mount -> found.add("a mount of " + ComposeService.text(mount.path("source"))));
        return found;
    }

    /** Names each of the services that needs {@code -Dprivileged} if they run together, with the reason. */
    public static List<String> privileges(ComposeProject project, List<ComposeService> services) {
        List<String> found = new ArrayList<>();
        ComposeKeys.UNKNOWN.in(project).forEach(key -> found.add("all services (" + UNKNOWN_KEY + key + ")"));
        List<Path> copied = Mounts.copied(services, false);
        Map<Path, Optional<Path>> searched = new HashMap<>();
        for (ComposeService service : services) {
            // The copy of a socket leads nowhere.
            Stream<Path> originals = service.mounts().stream().filter(one -> Mounts.isBind(one) && !reachesHost(one))
                    .map(Mounts::source).filter(source -> copied.stream().noneMatch(source::startsWith));
            Stream<String> special = Stream.concat(originals, mountedFiles(project, service))
                    .flatMap(path -> searched.computeIfAbsent(path, Hazards::specialFile).stream())
                    .map(file -> "a mount of " + file);
            Stream.concat(privileges(service).stream(), special)
                    .forEach(reason -> found.add(service.service() + " (" + reason + ")"));
        }
        return found.stream().distinct().toList();
    }

    /** Compose turns the {@code file} of a secret or config into a bind mount. */
    private static Stream<Path> mountedFiles(ComposeProject project, ComposeService service) {
        return Stream.of("secrets", "configs")
                .flatMap(kind -> service.definition().path(kind).findValuesAsText("source").stream()
                        .map(name -> project.model().path(kind).path(name).path("file")))
                .filter(JsonNode::isTextual).map(file -> real(Path.of(ComposeService.text(file))))
                .filter(file -> !file.equals(Path.of("/dev/null")));
    }

    /** Finds a socket, pipe or device at or below a path. A read-only mount does not prevent its use. */
    private static Optional<Path> specialFile(Path path) {
        if (Files.isSymbolicLink(path) || Files.isRegularFile(path) || !Files.exists(path)) {
            return Optional.empty();
        }
        if (reachesHost(path)) {
            return Optional.of(path);
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.flatMap(entry -> specialFile(entry).stream()).findFirst();
        } catch (IOException | UncheckedIOException unreadable) {
            return Optional.empty();
        }
    }

    /** Names the keys that have no effect, and those that weaken the isolation without exposing the host. */
    public static List<String> warnings(ComposeProject project, List<ComposeService> services) {
        List<String> ignored = new ArrayList<>(ComposeKeys.IGNORED.in(project));
        ignored.addAll(ComposeKeys.UNKNOWN.in(project).stream()
                .filter(key -> !key.matches("(configs|secrets)\\..*")).toList());
        ignored.addAll(byKey(services, service -> ComposeKeys.UNKNOWN.in(service).stream()
                .filter(key -> key.matches("(networks|deploy)\\.(?!resources).*"))));
        ignored.addAll(byKey(services, service -> Stream.concat(ComposeKeys.IGNORED.in(service).stream(),
                Stream.of("network_mode: none").filter(key -> service.text("network_mode").equals("none")))));
        ignored.addAll(byKey(services, service -> Stream.of("deploy.mode")
                .filter(key -> service.definition().at("/deploy/mode").asText().endsWith("-job"))));
        List<String> doubtful = byKey(services, service -> Stream.concat(ComposeKeys.DOUBTFUL.in(service).stream(),
                service.texts("security_opt").stream().filter(option -> !option.startsWith("no-new-privileges"))
                        .map(option -> "security_opt")));
        List<String> warnings = new ArrayList<>();
        if (!ignored.isEmpty()) {
            warnings.add("Longhaul ignores these Compose keys of " + project.name() + ": " + String.join(", ", ignored)
                    + ". Check that the cluster does not depend on them.");
        }
        if (!doubtful.isEmpty()) {
            warnings.add("These Compose keys of " + project.name() + " may weaken its isolation from the host: "
                    + String.join(", ", doubtful) + ". List any service that you do not trust under 'without'.");
        }
        return warnings;
    }

    private static List<String> byKey(List<ComposeService> services, Function<ComposeService, Stream<String>> keys) {
        Map<String, Set<String>> users = new TreeMap<>();
        services.forEach(service -> keys.apply(service)
                .forEach(key -> users.computeIfAbsent(key, first -> new TreeSet<>()).add(service.service())));
        return users.keySet().stream().map(key -> key + " (" + String.join(", ", users.get(key)) + ")").toList();
    }

    /** Whether a mount exposes a socket, a device or the kernel. A copy cannot replace such a mount. */
    public static boolean reachesHost(JsonNode mount) {
        return Mounts.isBind(mount) && reachesHost(Path.of(ComposeService.text(mount.path("source"))).normalize());
    }

    private static boolean reachesHost(Path written) {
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

    /** The Dockerfile and the mounted files that do not exist. A directory for data need not exist yet. */
    public static List<Path> missingFiles(ComposeService service) {
        JsonNode build = service.definition().path("build");
        // A context that is not an absolute path is a URL.
        Stream<Path> dockerfile = Stream.of(Path.of(ComposeService.text(build.path("context"))))
                .filter(context -> context.isAbsolute() && !build.has("dockerfile_inline"))
                .map(context -> context.resolve(build.path("dockerfile").asText("Dockerfile")));
        Stream<Path> mounted = service.mounts().stream().filter(mount -> Mounts.isBind(mount) && !reachesHost(mount))
                .filter(mount -> mount.path("read_only").asBoolean()
                        || mount.path("source").asText().matches(".*[^/]\\.\\p{Alpha}+"))
                .map(Mounts::source);
        return Stream.concat(dockerfile, mounted).filter(Files::notExists).toList();
    }

    /** Returns a likely reason why the service does not find its peers. The name alone proves nothing. */
    public static Optional<String> usesHost(ComposeService service) {
        return HOST_NAME.matcher(service.definition().toString()).results().findFirst()
                .map(name -> service.name() + " refers to the host as " + name.group() + ". Services cannot connect "
                        + "to each other through the host's ports, because that would bypass the links. Use service "
                        + "names.");
    }
}
