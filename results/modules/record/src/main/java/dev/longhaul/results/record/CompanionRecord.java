package dev.longhaul.results.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.stream.Stream;

/**
 * A process beside a system's nodes, such as a database.
 *
 * @param world the name of the topology in which it has this place
 * @param version the one in its image's tag; empty if the tag has none, and in older runs
 */
public record CompanionRecord(String world, String name, String region,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String version) {
    /** A process of unknown version. */
    public CompanionRecord(String world, String name, String region) {
        this(world, name, region, "");
    }

    /** Returns the companions of a system in one topology. */
    public static List<CompanionRecord> of(SystemRecord system, RunHeader.WorldRecord topology) {
        return system.companions().isEmpty()
                ? ofOlderRun(system, topology).filter(one -> system.image().contains(one.name)).toList()
                : system.companions().stream().filter(one -> one.world.equals(topology.name())).toList();
    }

    /** Covers the systems and deployments that shipped before runs recorded companions. New ones need no entry. */
    private static Stream<CompanionRecord> ofOlderRun(SystemRecord system, RunHeader.WorldRecord topology) {
        Stream<String> nodes = topology.nodes().stream();
        return switch (system.name().replaceFirst("\\+.*", "")) {
            case "patroni", "patroni-strict", "patroni-synchronous" -> placed(topology, nodes, "etcd");
            case "openbao-patroni", "openbao-patroni-strict", "openbao-patroni-synchronous", "patroni-database",
                    "strict-database", "synchronous-database" ->
                placed(topology, nodes, "etcd", "patroni", "haproxy");
            case "openbao-postgres", "one-database" -> placed(topology, nodes.limit(1), "postgres");
            case "openbao-replica", "replica" -> placed(topology, nodes.distinct().limit(2), "postgres");
            default -> Stream.empty();
        };
    }

    private static Stream<CompanionRecord> placed(RunHeader.WorldRecord topology, Stream<String> regions,
            String... names) {
        return regions.flatMap(region -> Stream.of(names)
                .map(name -> new CompanionRecord(topology.name(), name, region)));
    }
}
