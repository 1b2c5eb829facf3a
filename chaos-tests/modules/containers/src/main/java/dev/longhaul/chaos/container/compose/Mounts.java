package dev.longhaul.chaos.container.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides which of the host's paths a cluster gets as copies, and finds the storage that several regions share. */
public final class Mounts {
    private static final String RELABEL = "selinux";

    private final ComposeStack stack;
    private final List<Path> copied;

    public Mounts(ComposeStack stack) {
        this(stack, false);
    }

    /** @param selinux whether a service can read a mount with {@code :z} or {@code :Z} only after relabeling */
    public Mounts(ComposeStack stack, boolean selinux) {
        this.stack = stack;
        copied = copied(stack.services(), selinux);
    }

    static List<Path> copied(List<ComposeService> services, boolean selinux) {
        // The engine would create a missing source in the user's directory, even for a read-only mount.
        List<Path> written = services.stream().flatMap(service -> service.mounts().stream())
                .filter(mount -> isBind(mount) && !Hazards.reachesHost(mount))
                .filter(mount -> isWritable(mount) || Files.notExists(source(mount))
                        || selinux && mount.path("bind").has(RELABEL))
                .map(Mounts::source).distinct().toList();
        return written.stream()
                .filter(path -> written.stream().noneMatch(other -> !other.equals(path) && path.startsWith(other)))
                .toList();
    }

    static boolean isBind(JsonNode mount) {
        return mount.path("type").asText().equals("bind");
    }

    private static boolean isWritable(JsonNode mount) {
        return !mount.path("read_only").asBoolean();
    }

    static Path source(JsonNode mount) {
        return Hazards.real(Path.of(ComposeService.text(mount.path("source"))).normalize());
    }

    /** The paths to copy. The copy of each is named after its index. */
    public List<Path> copied() {
        return copied;
    }

    /** The sources of all mounts that use a copy, relative to the directory of the copies. */
    public List<String> sourcesInCopy() {
        return stack.services().stream().flatMap(service -> service.mounts().stream()).filter(Mounts::isBind)
                .flatMap(mount -> inCopy(mount).stream()).distinct().toList();
    }

    /** Points a service's bind mounts at their copies, and lets the engine relabel only those. */
    void rewrite(ObjectNode service, String copies) {
        for (JsonNode mount : service.path("volumes")) {
            if (isBind(mount)) {
                Optional<String> copy = inCopy(mount);
                copy.ifPresent(path -> ((ObjectNode) mount).put("source", (copies + "/" + path).replace("$", "$$")));
                if (mount.path("bind") instanceof ObjectNode bind && bind.remove(RELABEL) != null && copy.isPresent()) {
                    // Services share a copy, so its label must not be private.
                    bind.put(RELABEL, "z");
                }
            }
        }
        if (service.path("volumes_from") instanceof ArrayNode sources) {
            IntStream.range(0, sources.size()).forEach(index -> sources.set(index,
                    sources.get(index).asText().replaceAll("[:,][zZ]$|(?<=:)[zZ],", "")));
        }
    }

    /** Returns the place of a bind mount's source among the copies; empty if the mount uses the original. */
    private Optional<String> inCopy(JsonNode mount) {
        Path source = source(mount);
        return IntStream.range(0, copied.size()).filter(index -> source.startsWith(copied.get(index)))
                .mapToObj(index -> Path.of(Integer.toString(index)).resolve(copied.get(index).relativize(source))
                        .toString())
                .findFirst();
    }

    /** The mounts through which a node could pass data to another region: the target paths, by node id. */
    public Map<Integer, List<String>> shared() {
        Map<Integer, List<String>> targets = new TreeMap<>();
        for (int node = 0; node < stack.nodes().size(); node++) {
            ComposeStack.Node writer = stack.nodes().get(node);
            for (JsonNode mount : mountsOf(writer.service())) {
                String target = ComposeService.text(mount.path("target"));
                if (isWritable(mount) && !stack.shared().contains(target)
                        && stack.nodes().stream().filter(other -> other.region() != writer.region())
                                .flatMap(other -> mountsOf(other.service()).stream())
                                .anyMatch(other -> overlap(mount, other))) {
                    targets.computeIfAbsent(node, first -> new ArrayList<>()).add(target);
                }
            }
        }
        return targets;
    }

    /** Includes the mounts of {@code volumes_from}. An anonymous volume is named after its owner, to compare it. */
    private List<JsonNode> mountsOf(ComposeService service) {
        Stream<JsonNode> own = service.mounts().stream().filter(mount -> !Hazards.reachesHost(mount))
                .filter(mount -> !mount.path("type").asText().equals("tmpfs"))
                .map(mount -> mount.has("source")
                        ? mount
                        : mount.<ObjectNode>deepCopy().put("source", service.name() + mount.path("target").asText()));
        return Stream.concat(own, service.texts("volumes_from").stream()
                .flatMap(from -> stack.project().named(from.split(":")[0]).stream().limit(1))
                .flatMap(other -> mountsOf(other).stream())).toList();
    }

    private static boolean overlap(JsonNode one, JsonNode other) {
        if (isBind(one) && isBind(other)) {
            return source(one).startsWith(source(other)) || source(other).startsWith(source(one));
        }
        return one.path("source").equals(other.path("source"))
                && one.at("/volume/subpath").equals(other.at("/volume/subpath"));
    }
}
