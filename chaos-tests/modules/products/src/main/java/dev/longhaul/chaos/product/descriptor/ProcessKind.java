package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.cluster.SystemUnderTest.Port;
import dev.longhaul.chaos.container.ImageNames;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One kind of processes of a system.
 *
 * @param images names under which its image is sought, the official one first
 * @param build what {@code chaos-tests/images/build} makes where no registry answers
 * @param count how many; empty: one in each of its places
 * @param regions where they are, by name or by number among those of the world; empty: in the nodes' places, in their order
 * @param command the whole command: an image's own entry point does not matter
 * @param files texts that are in the container before its first start, by path
 * @param environment variables of the process
 * @param ready stands in a line that it prints when it can be used; empty: as soon as it prints any
 * @param user who runs it in its container; empty: the image's user
 * @param capabilities Linux capabilities to add to the engine's defaults, without the prefix {@code CAP_}
 * @param sysctls the settings of its network namespace, by short name
 * @param healthy a command that succeeds while the process is fit for the next fault; empty if there is none
 * @param quorum whether its instances need a majority, as the members of etcd do
 * @param storesData whether the file says that they keep the system's data on disk
 */
public record ProcessKind(String name, List<String> images, Optional<String> build, Optional<Integer> count,
        List<String> regions, List<Port> ports, List<Template> command, Map<String, Template> files,
        Map<String, Template> environment, Optional<Pattern> ready, Optional<String> user, List<String> capabilities,
        Map<String, String> sysctls, List<Template> healthy, boolean quorum, boolean storesData) {
    /** The version at the start of an image's tag, as in {@code etcd:v3.6.17} and {@code postgres:15-bookworm}. */
    private static final Pattern TAGGED = Pattern.compile("([^@]+:v?)(\\d+(?:\\.\\d+)*)([^/@:]*)");

    public ProcessKind {
        sysctls = Map.copyOf(sysctls);
    }

    /** Runs as the image's user, with the engine's default capabilities. */
    public ProcessKind(String name, List<String> images, Optional<String> build, Optional<Integer> count,
            List<String> regions, List<Port> ports, List<Template> command, Map<String, Template> files,
            Map<String, Template> environment, Optional<Pattern> ready) {
        this(name, images, build, count, regions, ports, command, files, environment, ready, Optional.empty(),
                List.of(),
                Map.of(), List.of(), false, false);
    }

    /** Returns this process type with further sysctls, which take precedence over its own. */
    ProcessKind withSysctls(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(sysctls);
        all.putAll(more);
        return new ProcessKind(name, images, build, count, regions, ports, command, files, environment, ready, user,
                capabilities, all, healthy, quorum, storesData);
    }

    /** Whether it is the built-in node: its command has arguments alone, and it needs no container. */
    public boolean isBuiltIn() {
        return images.equals(List.of(ImageNames.NODE));
    }

    /** Whether the descriptor leaves the number and the regions of the instances to the topology. */
    public boolean followsNodes() {
        return count.isEmpty() && regions.isEmpty();
    }

    /** The port that clients use. */
    public String clientPort() {
        return ports.stream().filter(Port::forClients).findFirst().orElseThrow().name();
    }

    ProcessKind withFilesChanged(Map<String, String> changes) {
        Map<String, Template> changed = new LinkedHashMap<>(files);
        changes.forEach((from, to) -> changed
                .replaceAll((path, file) -> Template.of(file.text().replace(from, to), file.names().toList())));
        return new ProcessKind(name, images, build, count, regions, ports, command, changed, environment, ready, user,
                capabilities, sysctls, healthy, quorum, storesData);
    }

    /** Returns the version in the tags of its images; empty if they have none. */
    public String version() {
        return images.stream().map(TAGGED::matcher).filter(Matcher::matches).map(tag -> tag.group(2)).findFirst()
                .orElse("");
    }

    /** Returns the names of its images in another version. An image without a version in its tag has no such name. */
    List<String> images(String version) {
        return images.stream().map(TAGGED::matcher).filter(Matcher::matches)
                .map(tag -> tag.group(1) + version + tag.group(3)).toList();
    }

    ProcessKind withImages(List<String> others) {
        return new ProcessKind(name, others, Optional.empty(), count, regions, ports, command, files,
                environment, ready, user, capabilities, sysctls, healthy, quorum, storesData);
    }
}
