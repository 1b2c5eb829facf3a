package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The products of one topology, including deployments that place their own nodes.
 *
 * @param products those that pass come first, by rising write downtime, which is the yearly total if the topology has
 *            an exposure; each fill is ranked by itself, and unproven timeouts follow the others
 * @param references the built-in node, which is shown for comparison and not ranked
 */
public record Ranking(String topology, List<Assessment> products, List<Assessment> references) {
    private static final List<Status> NOT_PASSING = List.of(Status.FRAGILE, Status.CONTROL, Status.UNKNOWN,
            Status.MISSES_OBJECTIVE, Status.FAIL, Status.UNSAFE);

    public Ranking {
        products = List.copyOf(products);
        references = List.copyOf(references);
    }

    /** Returns one ranking for each topology of a run. The first also lists the clusters on other networks. */
    static List<Ranking> of(RunHeader run, List<Assessment> all) {
        List<String> topologies = run.topologies();
        return topologies.stream().map(topology -> of(topology, Stream.concat(
                all.stream().filter(one -> network(one).equals(topology)),
                all.stream().filter(one -> run.onAnotherNetwork(one.cell()) && topology.equals(topologies.get(0))))
                .toList())).toList();
    }

    private static String network(Assessment product) {
        return product.cell().world().replaceFirst("/.*", "");
    }

    /** Returns the ranking of one topology. A run that compares only Raft and Paxos ranks those two. */
    private static Ranking of(String topology, List<Assessment> unranked) {
        List<String> groups = unranked.stream().map(Ranking::conditions).toList();
        Predicate<Assessment> candidate = one -> one.passes() && !one.cell().yardstick()
                && network(one).equals(topology);
        Predicate<Assessment> proven = candidate.and(one -> !one.isUnproven(unranked));
        boolean yearly = Assessment.haveForecasts(unranked.stream().filter(proven).toList());
        List<Assessment> all = unranked.stream()
                .sorted(Comparator.comparing((Assessment one) -> groups.indexOf(conditions(one)))
                        .thenComparing(one -> NOT_PASSING.indexOf(one.status()))
                        .thenComparing(one -> candidate.test(one) && !proven.test(one))
                        .thenComparing(Assessment::needsOperator)
                        .thenComparingDouble(one -> yearly && proven.test(one)
                                ? one.yearlyDowntime()
                                : one.rankedDowntime().median().map(Quantile::value).orElse(Long.MAX_VALUE)))
                .toList();
        List<Assessment> builtIn = all.stream().filter(one -> one.cell().yardstick()).toList();
        boolean protocols = builtIn.size() == all.size()
                && all.stream().anyMatch(one -> !one.cell().own());
        return protocols
                ? new Ranking(topology, all, List.of())
                : new Ranking(topology, all.stream().filter(one -> !one.cell().yardstick()).toList(),
                        builtIn);
    }

    /** Products are rivals only if their trials had the same network and fill, and are equally current. */
    static String conditions(Assessment product) {
        return network(product) + " " + product.cell().fillLabel() + " " + product.cell().earlierSettings();
    }

    /** Returns this ranking without other networks, and trials that a later run repeated with other settings. */
    public Ranking current() {
        List<Assessment> current = products.stream()
                .filter(one -> one.cell().earlierSettings().isEmpty() && network(one).equals(topology)).toList();
        return current.isEmpty() ? this : new Ranking(topology, current, references);
    }

    /** Returns the products that meet the objectives, fastest first. */
    public List<Assessment> passing() {
        return products.stream().filter(Assessment::passes).toList();
    }

    /** Returns whether election timeouts, and not only the products, may explain a difference in downtime. */
    public static boolean timeoutsDiffer(List<Assessment> products) {
        List<Cell> timed = products.stream().filter(one -> !one.figures().result().leaderless()).map(Assessment::cell)
                .toList();
        return timed.stream().map(Cell::system).distinct().count() > 1
                && timed.stream().map(cell -> cell.timeouts().min()).distinct().count() > 1;
    }

}
