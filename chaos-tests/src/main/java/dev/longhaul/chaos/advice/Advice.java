package dev.longhaul.chaos.advice;

import dev.longhaul.chaos.advice.Places.Placed;
import dev.longhaul.chaos.advice.Places.Writes;
import dev.longhaul.chaos.advice.Screening.Checked;
import dev.longhaul.chaos.advice.Screening.Found;
import dev.longhaul.chaos.advice.Screening.Rejected;
import dev.longhaul.regions.World;
import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.measure.Interval;
import dev.longhaul.results.measure.Pauses;
import dev.longhaul.results.measure.Prediction;
import dev.longhaul.results.measure.Quantile;
import dev.longhaul.results.measure.Rate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The answer for one world, line by line, as people read it. */
public final class Advice {
    private static final int MONTH = 30;
    /** As many kills as somebody tries who wants to see whether it is so. */
    private static final int TRIED = 10;

    private final World world;
    private final List<String> lines = new ArrayList<>();

    private Advice(World world) {
        this.world = world;
    }

    /**
     * Finds it.
     *
     * @param seed repeats it
     */
    public static List<String> of(World world, long seed) {
        Advice advice = new Advice(world);
        advice.lines.add(world.name() + ": " + world.nodes().size() + " nodes in " + String.join(", ", world.nodes())
                + "; longest RTT " + Numbers.duration(Places.longest(world)));
        advice.timeouts(seed);
        advice.places();
        return List.copyOf(advice.lines);
    }

    private void add(String... texts) {
        lines.addAll(List.of(texts));
    }

    private void timeouts(long seed) {
        Screening screening = new Screening(world, seed);
        add("", "Recommended timeouts (simulated)",
                "  Each product gets the setting with the lowest p99 time to leader among those that pass four checks:",
                "  - Every leader kill ends in a failover.", "  - No spurious election occurs.",
                "  - The leader survives a " + Numbers.duration(Pauses.USUAL) + " pause.",
                "  - Writes resume no matter which region the failed leader was in.");
        // those that go by the same timers have the same answer
        Map<List<?>, List<TunedProduct>> alike = TunedProduct.all().stream().collect(Collectors.groupingBy(
                product -> product.choices().stream().flatMap(one -> Stream.of(one.timeouts(), one.timer())).toList(),
                java.util.LinkedHashMap::new, Collectors.toList()));
        List<List<TunedProduct>> families = List.copyOf(alike.values());
        List<Found> found = families.parallelStream().map(family -> screening.of(family.get(0))).toList();
        for (int i = 0; i < families.size(); i++) {
            tell(families.get(i), found.get(i));
        }
    }

    private void tell(List<TunedProduct> family, Found found) {
        add("");
        for (TunedProduct product : family) {
            String words = found.choice().map(chosen -> words(product, found.product().choices().indexOf(chosen)))
                    .orElse("no setting passes all four checks. Place the nodes closer together.");
            add("  " + product.name() + ": " + words);
        }
        found.checked().ifPresent(checked -> checked(checked).forEach(line -> add("    " + line)));
        if (!found.rejected().isEmpty()) {
            Rejected next = found.rejected().get(found.rejected().size() - 1);
            add("    Rejected alternative: " + next.choice().words(), "      " + next.why());
        }
    }

    private static String words(TunedProduct product, int choice) {
        return product.choices().get(choice).words();
    }

    private static List<String> checked(Checked checked) {
        return List.of("Time to leader: median " + value(checked.timeToLeader().median()) + ", p99 "
                + value(checked.timeToLeader().p99()) + " (n = " + Numbers.count(checked.timeToLeader().n())
                + " leader kills, separate from those used to choose the setting).",
                "If you kill your cluster's leader " + TRIED + " times, expect a median time to leader of "
                        + between(Prediction.median(checked.timeToLeader(), TRIED)) + " (95% prediction interval).",
                "Spurious elections: " + elections(checked.elections()) + ".",
                "Leader pauses of " + Numbers.duration(Pauses.USUAL) + ": " + checked.paused().hits() + " of "
                        + checked.paused().n() + " triggered an election.");
    }

    private static String between(Interval times) {
        return Double.isInfinite(times.high())
                ? "over " + Numbers.duration(times.low())
                : Numbers.duration(times.low()) + " to " + Numbers.duration(times.high());
    }

    /** What was not seen may still be, as often as the time watched leaves open. */
    private static String elections(Rate needless) {
        return needless.events() == 0
                ? "none in " + Numbers.duration(needless.nanos()) + " of steady state (95% CI: 0 to "
                        + Numbers.significant(MONTH * needless.dailyInterval().high()) + " per month)"
                : Numbers.significant(MONTH * needless.perDay()) + " per month";
    }

    private static String value(Optional<Quantile> quantile) {
        return quantile.map(q -> (q.beyond() ? "over " : "") + Numbers.duration(q.value()))
                .orElse("not measured");
    }

    private void places() {
        List<Writes> leaders = Places.leaders(world);
        add("", "Write latency by leader region, best first (estimated from RTTs; the range covers the client "
                + "regions)");
        leaders.forEach(writes -> add("  " + writes.leader() + ": " + span(writes)));
        add("", "Adding nodes");
        if (world.nodes().size() % 2 == 1) {
            add("  Adding one node does not let the cluster tolerate more node failures, because the quorum also grows "
                    + "by one.");
        } else {
            add("  Adding one node raises the number of node failures that the cluster tolerates from "
                    + (world.nodes().size() / 2 - 1) + " to " + (world.nodes().size() / 2) + ".");
        }
        Places.withTwoMore(world).ifPresent(placed -> placement("Two more nodes", placed));
        Map<String, Placed> less = Places.withOneLess(world);
        if (!less.isEmpty()) {
            add("", "Removing a region (its nodes move to another region)");
            less.forEach((gone, placed) -> placement("Without " + gone, placed));
        }
    }

    private void placement(String change, Placed placed) {
        add("  " + change + ": " + String.join(", ", placed.nodes()),
                "    Write latency with the leader in " + placed.best().leader() + ": " + span(placed.best()) + ".",
                placed.survives()
                        ? "    The cluster survives the loss of any one region."
                        : "    The loss of one region can stop all writes.");
    }

    private static String span(Writes writes) {
        return writes.nearest() == writes.worst()
                ? Numbers.duration(writes.worst())
                : Numbers.duration(writes.nearest()) + " to " + Numbers.duration(writes.worst()) + " (mean "
                        + Numbers.duration(writes.mean()) + ")";
    }
}
