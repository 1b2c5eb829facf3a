package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.statistics.MissRate;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.ToleranceText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.LoadText;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.page.text.Untested;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Confidence;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.Ranking;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What qualifies the advice: when it holds, how certain it is, and what was not tested. */
final class Caveats {
    /** A higher bound on the miss rate tells the reader nothing, so only the Limits section gives it. */
    private static final double INFORMATIVE_BOUND = 0.5;
    /** Nine trials without a miss reach this bound. */
    private static final double MODERATE_BOUND = 0.3;

    private final Facts facts;
    private final ToleranceText tolerance;
    private final List<Product> products;
    private final List<Product> favorites;

    Caveats(Candidates candidates) {
        facts = candidates.facts();
        products = candidates.all();
        favorites = candidates.favorites();
        tolerance = new ToleranceText(facts);
    }

    /** Returns what the advice depends on, or nothing. */
    String condition() {
        return sentences(Stream.of(categories(), tolerance.alternative().isPresent() ? "" : timeouts()));
    }

    String untested() {
        return Untested.of(facts, favorites.stream().map(Product::assessment).toList());
    }

    /** Returns the load, and how the clients found a node. */
    String method() {
        return sentences(
                Stream.of(load(), ProbeText.loadBalancer(facts, products.stream().map(Product::cell).toList())));
    }

    private static String sentences(Stream<String> all) {
        return all.filter(text -> !text.isEmpty()).collect(Collectors.joining(" "));
    }

    /** Explains why the fastest product is not recommended over all others. */
    String categories() {
        RunHeader run = facts.header();
        if (!DecisionTitle.hasSeveralCategories(facts)) {
            return "";
        }
        List<String> categories = facts.featured().stream().filter(one -> !run.onAnotherNetwork(one.cell()))
                .map(one -> run.system(one.cell()).map(SystemRecord::category).orElse("")).distinct().toList();
        return categories.contains("")
                ? (products.stream().anyMatch(Product::best) ? "To rank all candidates" : "For a recommendation")
                        + ", give alternatives the same “category” in their YAML files."
                : "These products do different jobs (" + String.join(", ", categories)
                        + "), so none is recommended overall.";
    }

    /** Without a break-even point or a forecast, the price of short timeouts has no figure. */
    private String timeouts() {
        if (tolerance.condition().isPresent()) {
            return "";
        }
        if (tolerance.isForecast()) {
            return "The advice holds at the topology’s rates of failures and disturbances.";
        }
        List<Product> led = products.stream()
                .filter(one -> !one.figures().result().leaderless() && !facts.header().onAnotherNetwork(one.cell()))
                .toList();
        if (led.stream().filter(Product::best).anyMatch(best -> led.stream().anyMatch(
                other -> best.competesWith(other) && best.cell().timeouts().min() < other.cell().timeouts().min()))) {
            return "Brief network silences must be rare at your sites, because shorter timeouts turn more of them into "
                    + "elections.";
        }
        return Ranking.timeoutsDiffer(led.stream().map(Product::assessment).toList())
                ? "Longer election timeouts mean longer downtime."
                : "";
    }

    private String load() {
        if (ScenarioFigures.onlySchedules(facts.analysis.figures())) {
            return "These results apply only to the faults in this run’s schedule.";
        }
        List<String> rates = favorites.stream()
                .flatMapToDouble(one -> new LoadText(facts, one.cell()).requestRate().stream()).sorted()
                .mapToObj(Numbers::rough).distinct().toList();
        return "The figures hold for this " + (facts.backend().existingCluster() ? "cluster" : "layout")
                + (rates.isEmpty()
                        ? "."
                        : ", at about " + rates.get(0) + (rates.size() == 1 ? "" : " to " + rates.get(rates.size() - 1))
                                + " requests a second.");
    }

    Prose certainty() {
        if (ScenarioFigures.onlySchedules(facts.analysis.figures())) {
            return new Prose();
        }
        IntSummaryStatistics n = favorites.stream().flatMapToInt(one -> one.assessment().trials()).summaryStatistics();
        if (n.getCount() == 0) {
            boolean discarded = favorites.stream().anyMatch(one -> !one.assessment().rankedDowntime().isEmpty());
            return new Prose().strong(discarded ? "No failover trial was valid." : "No failover was measured.");
        }
        OptionalDouble missRate = favorites.stream().map(Product::assessment).filter(Assessment::passes)
                .flatMap(product -> product.confidence().claims().stream())
                .filter(claim -> claim.objective() == Criterion.RTO && claim.needsConfidence() && claim.trials() > 0)
                .mapToDouble(Confidence.Claim::upperBound).max();
        // A miss is conclusive after one trial; only a pass needs many.
        Prose text = new Prose().figure((missRate.isEmpty() ? "Based on " : level(missRate.getAsDouble()))
                + (n.getMin() == n.getMax() ? "" : n.getMin() + " to ") + Words.count(n.getMax(), "trial", "trials")
                + (favorites.stream().anyMatch(one -> facts.byTarget().contains(one.figures().result()))
                        ? " per kind of fault, over all targets."
                        : " per kind of failover."),
                "certainty");
        missRate.ifPresent(bound -> text.text(bound < INFORMATIVE_BOUND
                ? " That cannot rule out that up to " + Numbers.percent(bound)
                        + " of failures miss the RTO (95% bound)."
                : " A product that passed might still miss the RTO."));
        // Two favorites that compete are a tie.
        new Differences(facts, favorites).ofBest().filter(any -> favorites.get(0).competesWith(favorites.get(1)))
                .ifPresent(difference -> text.text(" ").add(difference));
        return text;
    }

    /** The bound decides, and not the number of trials, because a trial that ended too early proves nothing. */
    private static String level(double bound) {
        return (bound <= MissRate.TOLERATED ? "High" : bound <= MODERATE_BOUND ? "Moderate" : "Low") + " confidence: ";
    }
}
