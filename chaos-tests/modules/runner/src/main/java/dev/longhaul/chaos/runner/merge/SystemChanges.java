package dev.longhaul.chaos.runner.merge;

import dev.longhaul.chaos.container.compose.Digest;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.results.record.CompanionRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Changes to a system since earlier releases that the digest of its descriptor cannot show. */
final class SystemChanges {
    private static final String POOL = "the connection pool of ";
    private static final String POOL_SETTING = "max_idle_connections";

    private SystemChanges() {
    }

    /** Returns the inputs that mark a run of this system as one with today's settings. */
    static Map<String, Map<String, String>> markers(SystemDescriptor system) {
        return system.nodes().files().values().stream().anyMatch(file -> file.text().contains(POOL_SETTING))
                ? Map.of(POOL + system.name(), Map.of(POOL_SETTING, DigestKey.plain(Digest.of(POOL_SETTING))))
                : Map.of();
    }

    /** Names the first such change between two runs of one system. */
    static Optional<String> difference(RunHeader one, RunHeader other) {
        return one.systems().stream().flatMap(own -> other.systems().stream()
                .filter(system -> system.name().equals(own.name()))
                .flatMap(system -> Stream.concat(lacksPool(one, other, own.name()) || lacksPool(other, one, own.name())
                        ? Stream.of(POOL + own.name())
                        : Stream.empty(), placement(own, system).stream())))
                .findFirst();
    }

    /** Returns whether two records of a system differ. The later one may lack a fact, such as its image. */
    static boolean differ(SystemRecord earlier, SystemRecord later) {
        return placement(earlier, later).isPresent() || SameKind.SYSTEM.stream().map(Map.Entry::getValue)
                .anyMatch(fact -> !"".equals(fact.apply(later)) && !fact.apply(later).equals(fact.apply(earlier)));
    }

    /** The first releases stored no digests, and their descriptors set no pool. */
    private static boolean lacksPool(RunHeader old, RunHeader now, String system) {
        return now.inputs().containsKey(POOL + system) && !old.inputs().containsKey("the descriptor of " + system);
    }

    private static Optional<String> placement(SystemRecord one, SystemRecord other) {
        return movedProcesses(one, other).stream().findFirst()
                .map(topology -> "the supporting processes of " + one.name() + " in " + topology);
    }

    /** Returns the topologies in which two records of a system have other supporting processes, sites or versions. */
    static List<String> movedProcesses(SystemRecord one, SystemRecord other) {
        Map<String, List<CompanionRecord>> others = byTopology(other);
        List<String> moved = new ArrayList<>();
        byTopology(one).forEach((topology, placed) -> {
            if (others.containsKey(topology) && !alike(placed, others.get(topology))) {
                moved.add(topology);
            }
        });
        return moved;
    }

    private static boolean alike(List<CompanionRecord> first, List<CompanionRecord> second) {
        return first.size() == second.size()
                && IntStream.range(0, first.size()).allMatch(index -> alike(first.get(index), second.get(index)));
    }

    /** Older runs have no versions. */
    private static boolean alike(CompanionRecord one, CompanionRecord other) {
        boolean sameVersion = one.version().isEmpty() || other.version().isEmpty()
                || one.version().equals(other.version());
        return sameVersion && one.name().equals(other.name()) && one.region().equals(other.region());
    }

    private static Map<String, List<CompanionRecord>> byTopology(SystemRecord system) {
        return system.companions().stream()
                .collect(Collectors.groupingBy(CompanionRecord::world, TreeMap::new, Collectors.toList()));
    }
}
