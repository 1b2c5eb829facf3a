package dev.longhaul.reference;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The raw lines of one cluster. Each list but the history is in order of time.
 *
 * @param system the entry in run.json; empty for the built-in Raft node
 * @param history in the order of the file
 */
record Cluster(Line topology, Line system, List<Line> trials, List<Line> faults, List<Line> events,
        List<Line> history, List<Line> probes) {
    static final long SECOND = 1_000_000_000;

    /** Returns the completed operations of the workload. */
    List<Line> operations() {
        return history.stream().filter(line -> !line.is("type", "invoke")).sorted(Comparator.comparingLong(Line::t))
                .toList();
    }

    List<Line> validTrials(String... kinds) {
        return trials.stream().filter(trial -> trial.flag("valid") && trial.is("kind", kinds)).toList();
    }

    /** Returns the first fault of a trial. */
    Optional<Line> fault(Line trial) {
        return faults.stream().filter(fault -> fault.is("trial", trial.text("trial"))).findFirst();
    }

    List<Line> stalls(String... places) {
        return events.stream().filter(event -> event.is("event", "stall") && event.is("where", places)).toList();
    }

    /** Returns by how much a measured RTT of a trial was off, beyond its tolerance. */
    static long linkError(Line trial) {
        return Stream.concat(trial.objects("before").stream(), trial.objects("after").stream())
                .filter(pair -> !pair.flag("ok") && pair.number("measured") >= 0)
                .mapToLong(pair -> Math.abs(pair.number("measured") - pair.number("configured"))).max().orElse(0);
    }

    /** Returns the region of each node. */
    List<String> regions() {
        return topology.texts("nodes");
    }

    /** Returns whether faults hit each target in turn, as they do in a leaderless system or a Compose project. */
    boolean hasTargets() {
        return system.flag("leaderless");
    }

    Line timeouts() {
        return trials.get(0).object("cell").object("timeouts");
    }

    /** Returns whether a fault cuts a region's clients off, because it separates all nodes of that region. */
    boolean isolates(Line fault, String region) {
        if (!fault.is("kind", "cut_off", "region_loss", "partition", "refuse")) {
            return false;
        }
        if (!regions().contains(region)) {
            return fault.is("target", "region " + region);
        }
        for (int node = 0; node < regions().size(); node++) {
            if (regions().get(node).equals(region) && !fault.nodes("nodes").contains(node)) {
                return false;
            }
        }
        return true;
    }
}
