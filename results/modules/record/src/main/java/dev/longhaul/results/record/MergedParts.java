package dev.longhaul.results.record;

import dev.longhaul.results.record.RunHeader.EarlierRun;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The runs that {@code longhaul merge} combined. Each keeps its own clock. The names of its clusters and trials get a
 * prefix such as {@code h2p5-}, for part 5 on host 2. A further merge puts its prefix before that one.
 */
public final class MergedParts {
    /** The key in {@link RunHeader#machine()} that identifies the host of a shard. */
    public static final String HOST = "host";
    private static final Pattern PREFIX = Pattern.compile("(?:h(\\d+)p\\d+-)+");

    private MergedParts() {
    }

    public static String prefix(int host, int part) {
        return "h" + host + "p" + part + "-";
    }

    /** Returns the number of the host on which a cluster ran, or "" if the cluster was not merged. */
    public static String host(String cluster) {
        Matcher prefix = PREFIX.matcher(cluster);
        return prefix.lookingAt() ? prefix.group(1) : "";
    }

    /** Returns the parts of a run by the number of their host. */
    public static Map<String, List<EarlierRun>> byHost(RunHeader run) {
        return run.earlierRuns().stream().filter(part -> !part.prefix().isEmpty())
                .collect(Collectors.groupingBy(part -> host(part.prefix()), LinkedHashMap::new, Collectors.toList()));
    }

    /** Returns a sentence that names the shards that a merged run lacks, or nothing if it has all. */
    public static Optional<String> missing(RunHeader run) {
        record Plan(long seed, List<String> systems) {}
        Map<Plan, List<Shard>> plans = new LinkedHashMap<>();
        for (Origin part : Origin.all(run)) {
            Shard.parse(part.run().shard()).ifPresent(shard -> plans.computeIfAbsent(
                    new Plan(part.run().seed(), part.systems()), plan -> new ArrayList<>(Shard.all(shard.count())))
                    .remove(shard));
        }
        return plans.entrySet().stream().filter(plan -> !plan.getValue().isEmpty())
                .map(plan -> plan.getValue().stream().map(Shard::toString).collect(Collectors.joining(", "))
                        + (plans.size() > 1 ? " of seed " + plan.getKey().seed() : "")
                        + (run.origins().isEmpty() ? "" : " for " + String.join(", ", plan.getKey().systems())))
                .reduce((first, second) -> first + "; " + second)
                .map(shards -> "Missing shards: " + shards + ". The results are partial.");
    }

    /** Returns whether a merged run lacks a shard, or has a part that did not finish. */
    public static boolean incomplete(RunHeader run) {
        return missing(run).isPresent() || !byHost(run).isEmpty() && run.status().equals("interrupted");
    }
}
