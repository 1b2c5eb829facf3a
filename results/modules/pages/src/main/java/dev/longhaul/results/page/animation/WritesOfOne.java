package dev.longhaul.results.page.animation;

import dev.longhaul.results.figure.trial.ServedWindows;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The confirmed writes of a trial in which one node led, or none ever does, by the region of the client. */
final class WritesOfOne {
    private final Scene scene;
    private final Map<String, List<Operation>> served = new TreeMap<>();

    WritesOfOne(Scene scene) {
        this.scene = scene;
        scene.writes.stream().filter(o -> isOfTrial(o) && scene.span.contains(o.t()))
                .forEach(o -> served.computeIfAbsent(o.client(), c -> new ArrayList<>()).add(o));
    }

    private boolean isOfTrial(Operation write) {
        return write.trial().equals(scene.trial.trial()) && write.outcome() == Outcome.OK && write.sent() > 0
                && (scene.leaderless || write.node() == scene.trial.leader());
    }

    Scene scene() {
        return scene;
    }

    List<String> clients() {
        return List.copyOf(served.keySet());
    }

    long median(String client) {
        return ServedWindows.usual(served.get(client));
    }

    String slowest() {
        return served.keySet().stream().max(Comparator.comparingLong(this::median)).orElseThrow();
    }

    String name(int node) {
        return scene.names.node(node);
    }

    /** The one that is most like all. */
    WrittenWay usual(String client) {
        return usual(served.get(client), 1);
    }

    /**
     * The same of those that were the first to write their key.
     *
     * @param rounds how often a majority has to answer the node for it
     */
    WrittenWay first(String client, int rounds) {
        Map<String, Operation> first = new TreeMap<>();
        scene.writes.stream().filter(o -> o.sent() > 0).sorted(Comparator.comparingLong(Operation::sent))
                .forEach(o -> first.putIfAbsent(o.key(), o));
        return usual(first.values().stream().filter(o -> o.client().equals(client) && isOfTrial(o)).toList(), rounds);
    }

    private WrittenWay usual(List<Operation> writes, int rounds) {
        long median = ServedWindows.usual(writes);
        return writes.stream().sorted(Comparator.comparingLong(o -> Math.abs(o.end() - o.sent() - median)))
                .flatMap(o -> way(o, rounds).stream()).findFirst()
                .orElseThrow(() -> new NothingToWatch("Trial " + scene.trial.trial() + " has no write for which the "
                        + "nodes that stored it are known. See results/example/README.md for a run that has one."));
    }

    /** Empty where not one other node must have stored it, but these or those. */
    private Optional<WrittenWay> way(Operation write, int rounds) {
        long came = scene.ways.there(write.client(), write.node());
        long left = write.end() - write.sent() - scene.ways.back(write.client(), write.node());
        List<Integer> stored = scene.certain.stored(write.node(), write.sent() + came,
                write.sent() + came + (left - came) / rounds);
        return stored.size() == 1 ? Optional.of(new WrittenWay(write, came, left, stored.get(0))) : Optional.empty();
    }
}
