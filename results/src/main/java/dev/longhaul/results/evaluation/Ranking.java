package dev.longhaul.results.evaluation;

import dev.longhaul.results.measure.MedianDifference;
import dev.longhaul.results.measure.Quantile;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The products of one topology, including deployments that place their own nodes.
 *
 * @param products those that pass come first, by rising write downtime, which is the yearly total if the topology has
 *            an exposure; each fill is ranked by itself, and unproven timeouts follow the others
 * @param references the built-in node, which is shown for comparison and not ranked
 */
@API(status = API.Status.INTERNAL)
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

    private static Assessment fastest(List<Assessment> passing, String group) {
        return passing.stream().filter(one -> conditions(one).equals(group)).findFirst().orElseThrow();
    }

    /** Products are rivals only if their trials had the same network and fill, and are equally current. */
    private static String conditions(Assessment product) {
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

    /** Returns whether the topology's exposure decides the order of the passing products. */
    public boolean byYearlyDowntime() {
        return Assessment.haveForecasts(proven());
    }

    /** Returns the passing products, without those whose short timeouts lack evidence. */
    public List<Assessment> proven() {
        return passing().stream().filter(one -> !one.isUnproven(products)).toList();
    }

    /** Returns the fastest product that passes with each fill, and those that the trials cannot tell from it. */
    public List<Assessment> best() {
        List<Assessment> passing = passing().stream().filter(one -> one.yieldsTo(products).isEmpty()).toList();
        if (byYearlyDowntime()) {
            return passing.stream().filter(one -> one == fastest(passing, conditions(one))).toList();
        }
        return passing.stream()
                .filter(one -> !clearlyShorter(fastest(passing, conditions(one)), one))
                .toList();
    }

    /** Returns the products by the job that they do. One without a category competes only with its own variants. */
    public Map<String, Ranking> byCategory(RunHeader run) {
        Map<String, String> spellings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        return products.stream().collect(Collectors.groupingBy(
                one -> run.system(one.cell()).map(SystemRecord::category).filter(category -> !category.isEmpty())
                        .map(category -> spellings.computeIfAbsent(category, first -> first))
                        .orElse(Cell.withoutFill(one.cell().system()).replaceFirst("\\+.*", "")),
                LinkedHashMap::new,
                Collectors.collectingAndThen(Collectors.toList(), same -> new Ranking(topology, same, List.of()))));
    }

    /** Returns the best products of each category that offers a choice. */
    public List<Assessment> recommended(RunHeader run) {
        return current().byCategory(run).values().stream().filter(Ranking::offersChoice)
                .flatMap(rivals -> rivals.best().stream()).filter(best -> !best.isBelowUntestedBaseline(products))
                .toList();
    }

    /** Returns whether several products have a verdict. One without enough data loses to none. */
    public boolean offersChoice() {
        return products.stream().filter(one -> one.status() != Status.UNKNOWN).count() > 1;
    }

    /** Returns whether election timeouts, and not only the products, may explain a difference in downtime. */
    public static boolean timeoutsDiffer(List<Assessment> products) {
        List<Cell> timed = products.stream().filter(one -> !one.choice().cell().leaderless()).map(Assessment::cell)
                .toList();
        return timed.stream().map(Cell::system).distinct().count() > 1
                && timed.stream().map(cell -> cell.timeouts().min()).distinct().count() > 1;
    }

    private static boolean clearlyShorter(Assessment one, Assessment other) {
        Sample first = one.rankedDowntime();
        Sample second = other.rankedDowntime();
        if (first.isEmpty() || second.isEmpty()) {
            return !first.isEmpty();
        }
        return new MedianDifference(first, second,
                one.figures().disruptions().biasAgainst(other.figures().disruptions())).clear();
    }
}
