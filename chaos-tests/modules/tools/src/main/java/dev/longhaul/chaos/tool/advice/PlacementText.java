package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.tool.advice.Places.Placed;
import dev.longhaul.chaos.tool.advice.Places.Writes;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import java.util.ArrayList;
import java.util.List;

/** Says where the leader serves writes fastest, and what other sound layouts would change. All nodes are running. */
record PlacementText(World world) {
    static final String BASIS = "These write latencies are estimates for a healthy cluster: the network round trips "
            + "plus " + Numbers.duration(FailureSimulation.PROCESSING)
            + " of processing. The lowest figure is for the client nearest to the leader, and the highest is for the "
            + "farthest client.";
    /** The search for other layouts grows with the square of the sites. */
    private static final int MOST_NODES = 9;

    List<String> sentences() {
        Layout layout = Layout.of(world);
        List<Writes> leaders = Places.leaders(world);
        List<String> texts = new ArrayList<>();
        leaders.stream().limit(Survival.MOST_SITES).forEach(writes -> texts.add(Words.sentence(latency(writes))));
        int tolerated = layout.votes() - layout.quorum();
        texts.add("The cluster tolerates " + Words.count(tolerated, "failed node", "failed nodes") + ". "
                + (layout.votes() % 2 == 0
                        ? "One voter fewer would tolerate as many, and one more would tolerate " + (tolerated + 1) + "."
                        : "With two more voters, it would tolerate " + (tolerated + 1) + "."));
        if (layout.criticalSites().isEmpty() && !world.hasRoles() && world.nodes().size() <= MOST_NODES) {
            Places.withTwoMore(world).filter(Placed::survives).ifPresent(placed -> texts.add(other(
                    "A larger layout with two more voters", placed)));
            Places.withOneLess(world).values().stream()
                    .filter(placed -> placed.survives() && placed.best().mean() < leaders.get(0).mean())
                    .min((one, other) -> Long.compare(one.best().mean(), other.best().mean()))
                    .ifPresent(placed -> texts.add(other("A faster layout that moves nodes into fewer sites", placed)));
        }
        return texts;
    }

    private static String other(String name, Placed placed) {
        List<String> sites = placed.nodes().stream().distinct()
                .map(site -> placed.nodes().stream().filter(site::equals).count() + " in " + site).toList();
        return name + " (" + String.join(", ", sites) + ") also survives the loss of any one site. Its "
                + latency(placed.best());
    }

    private static String latency(Writes writes) {
        return "write latency with the leader in " + writes.leader() + " is " + withProcessing(writes.nearest())
                + (writes.nearest() == writes.worst()
                        ? ""
                        : " to " + withProcessing(writes.worst()) + " (mean " + withProcessing(writes.mean()) + ")")
                + ".";
    }

    /** Adds the same assumed time as the simulated table, so that the two can be compared. */
    private static String withProcessing(long roundTrips) {
        return Numbers.duration(roundTrips + FailureSimulation.PROCESSING);
    }
}
