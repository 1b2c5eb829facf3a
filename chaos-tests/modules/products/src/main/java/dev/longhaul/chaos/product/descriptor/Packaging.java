package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.container.compose.Digest;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.RoleRecord;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.text.yaml.Fields;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** What a system's own deployment files decide. The defaults describe a system whose nodes Longhaul launches. */
public interface Packaging {
    Packaging NONE = new Packaging() {
    };

    /** The name of each node's service; empty if the nodes are alike. */
    default List<String> services() {
        return List.of();
    }

    /** The roles of the services; empty if the nodes are alike. */
    default List<RoleRecord> serviceRoles() {
        return List.of();
    }

    default boolean has(SystemTrait trait) {
        return SystemTrait.of(services()).contains(trait);
    }

    /** A line that introduces the system, in place of its version and license. */
    default Optional<String> summary() {
        return Optional.empty();
    }

    /** The default of {@code -Dregions}. */
    default Optional<String> defaultTopology() {
        return Optional.empty();
    }

    /** Whether the files decide how many nodes there are, and in which regions. */
    default boolean placesNodes() {
        return defaultTopology().isPresent();
    }

    /** Returns the topology with the system's nodes in it. */
    default World place(String name, World topology) {
        return topology;
    }

    /** The nanoseconds that a failover may need; 0 if the election timeouts determine that. */
    default long failover() {
        return 0;
    }

    /** Builds and pulls images, and returns why that failed; empty if it did not. */
    default Optional<String> build() {
        return Optional.empty();
    }

    /** The nodes that make up the product, among so many. */
    default List<Integer> members(int nodes) {
        return IntStream.range(0, nodes).boxed().toList();
    }

    /** Refuses the configuration keys of an operator step that these nodes cannot take. */
    default void checkStep(Fields step, List<Integer> nodes) {
    }

    /** Whether several clusters can run at once. */
    default boolean sideBySide() {
        return true;
    }

    /** Names each service that needs {@code -Dprivileged}, with the reason. */
    default List<String> privileges() {
        return List.of();
    }

    default List<String> warnings() {
        return List.of();
    }

    /** The files and directories that another host needs to run the system. */
    default List<Path> inputs() {
        return List.of();
    }

    /** The digests of the parts of those files, under a name such as "the Compose project". */
    default Map<String, Map<String, Digest>> digests() {
        return Map.of();
    }

    /** The secrets that requests use, by name. */
    default Map<String, String> values() {
        return Map.of();
    }

    /** The values that no output may contain. */
    default Set<String> secrets() {
        return Set.of();
    }
}
