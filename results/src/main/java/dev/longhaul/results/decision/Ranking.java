package dev.longhaul.results.decision;

import dev.longhaul.results.measure.MedianDifference;
import dev.longhaul.results.measure.Quantile;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.record.RunHeader;
import java.util.Comparator;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The products of one topology, including deployments that place their own nodes.
 *
 * @param products those that pass come first, by rising write downtime; each fill is ranked by itself
 * @param references the built-in node, which is shown for comparison and not ranked
 */
@API(status = API.Status.INTERNAL)
public record Ranking(String topology, List<Assessment> products, List<Assessment> references) {
    private static final Comparator<Assessment> ORDER = Comparator
            .comparing((Assessment one) -> one.passes() ? Assessment.Grade.PASS : one.grade())
            .thenComparingLong(one -> one.rankedDowntime().median().map(Quantile::value).orElse(Long.MAX_VALUE));

    public Ranking {
        products = List.copyOf(products);
        references = List.copyOf(references);
    }

    /** Returns one ranking for each topology of a run. */
    public static List<Ranking> of(RunHeader run, Decision decision) {
        return run.worlds().stream().map(world -> world.name().replaceFirst("/.*", "")).distinct()
                .map(topology -> of(run, decision, topology)).toList();
    }

    /** Returns the ranking of one topology. A run that compares only Raft and Paxos ranks those two. */
    private static Ranking of(RunHeader run, Decision decision, String topology) {
        List<String> fills = decision.in(topology).stream().map(choice -> choice.cell().cell().fillLabel()).toList();
        List<Assessment> all = decision.in(topology).stream()
                .map(choice -> Assessment.of(run, decision.goals(), choice))
                .sorted(Comparator.comparing((Assessment one) -> fills.indexOf(fill(one))).thenComparing(ORDER))
                .toList();
        List<Assessment> builtIn = all.stream().filter(one -> one.choice().cell().cell().yardstick()).toList();
        boolean protocols = builtIn.size() == all.size()
                && all.stream().anyMatch(one -> !one.choice().cell().cell().own());
        return protocols
                ? new Ranking(topology, all, List.of())
                : new Ranking(topology, all.stream().filter(one -> !one.choice().cell().cell().yardstick()).toList(),
                        builtIn);
    }

    private static Assessment fastest(List<Assessment> passing, String fill) {
        return passing.stream().filter(one -> fill(one).equals(fill)).findFirst().orElseThrow();
    }

    private static String fill(Assessment product) {
        return product.choice().cell().cell().fillLabel();
    }

    /** Returns the products that meet the objectives, fastest first. */
    public List<Assessment> passing() {
        return products.stream().filter(Assessment::passes).toList();
    }

    /** Returns the fastest product that passes with each fill, and those that the trials cannot tell from it. */
    public List<Assessment> best() {
        List<Assessment> passing = passing();
        return passing.stream()
                .filter(one -> !clearlyShorter(fastest(passing, fill(one)).rankedDowntime(), one.rankedDowntime()))
                .toList();
    }

    private static boolean clearlyShorter(Sample first, Sample second) {
        if (first.isEmpty() || second.isEmpty()) {
            return !first.isEmpty();
        }
        return new MedianDifference(first, second).clear();
    }
}
