package dev.longhaul.results.report.decision;

import dev.longhaul.results.evaluation.Assessment;
import dev.longhaul.results.evaluation.Ranking;
import dev.longhaul.results.evaluation.Status;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.Targets;
import dev.longhaul.results.measure.summary.ScenarioFigures;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.report.application.ApplicationText;
import dev.longhaul.results.report.page.ChoiceNames;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.ProductTerms;
import dev.longhaul.results.report.page.ServiceText;
import dev.longhaul.results.report.page.Words;
import dev.longhaul.results.report.recovery.RecoveryText;
import dev.longhaul.results.report.recovery.SlowRecovery;
import dev.longhaul.results.report.size.DataSizeText;
import dev.longhaul.results.report.tolerance.ToleranceText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** The answer of a run with products. Both decision.html and report.html take it from here, so they agree. */
@API(status = API.Status.INTERNAL)
public final class DecisionTitle {
    /** A title names at most this many products. */
    private static final int MOST_NAMES = 3;

    private final Facts facts;
    private final RunHeader run;
    private final ToleranceText tolerance;

    private DecisionTitle(Facts facts) {
        this.facts = facts;
        run = facts.header();
        tolerance = new ToleranceText(facts);
    }

    /** Returns which product to choose and why, in one line. */
    public static String of(Facts facts) {
        if (ScenarioFigures.onlySchedules(facts.analysis)) {
            DecisionTitle title = new DecisionTitle(facts);
            List<Assessment> all = facts.evaluation().assessments();
            List<Assessment> passing = all.stream().filter(Assessment::passes).toList();
            return passing.isEmpty() ? title.none(all) : title.names(passing) + met(passing) + " in this scenario";
        }
        Optional<String> application = new ApplicationText(facts).title();
        if (application.isPresent()) {
            return application.get();
        }
        Optional<Targets> sole = facts.soleByTarget().map(CellResult::targets);
        if (sole.isPresent() && facts.analysis.safety().violations().isEmpty()) {
            return ServiceText.headline(sole.get());
        }
        Optional<String> recovery = RecoveryText.title(facts);
        if (recovery.isPresent() && facts.analysis.safety().violations().isEmpty()) {
            return recovery.get();
        }
        return DataSizeText.title(facts).orElseGet(() -> DataSizeText.append(ranked(facts), facts));
    }

    private static String ranked(Facts facts) {
        DecisionTitle title = new DecisionTitle(facts);
        List<Ranking> rankings = facts.evaluation().rankings().stream().map(Ranking::current).toList();
        return title.advice(rankings) + SlowRecovery.append(
                rankings.size() == 1 ? title.of(rankings.get(0)) : title.of(rankings), facts,
                rankings.stream().flatMap(ranking -> ranking.best().stream()).map(one -> one.choice().cell().cell()))
                + title.singlePoints() + title.otherNetworks(rankings);
    }

    /** A cluster on another network is not ranked, so the rest of the title does not cover it. */
    private String otherNetworks(List<Ranking> ranked) {
        return facts.evaluation().assessments().stream()
                .filter(one -> run.onAnotherNetwork(one.cell()) && !ranked.get(0).products().contains(one))
                .map(one -> ". Not ranked: " + (one.passes()
                        ? name(one) + met(List.of(one))
                        : one.status() == Status.UNKNOWN ? name(one) + " has no verdict" : none(List.of(one))))
                .collect(Collectors.joining());
    }

    /** Returns "Run OpenBao on Raft in three regions. ", if the same products beat their rivals in every topology. */
    private String advice(List<Ranking> rankings) {
        boolean contested = rankings.stream().allMatch(one -> one.byCategory(run).size() == 1
                && !one.passing().isEmpty() && one.offersChoice());
        if (!contested || facts.severalFills() || !agree(rankings)) {
            return "";
        }
        List<Assessment> best = rankings.get(0).best();
        List<String> terms = best.stream().map(one -> new ProductTerms(facts, one.cell()))
                .map(one -> rankings.size() == 1 ? one.deployment() : one.anywhere()).distinct().toList();
        return tolerance.untestedBaseline().map(keep -> keep + ". ")
                .orElse(terms.size() > 2 ? "" : "Run " + String.join(", or ", terms) + ". ");
    }

    private boolean agree(List<Ranking> rankings) {
        return rankings.stream().map(ranking -> ranking.best().stream().map(this::name).toList()).distinct()
                .count() == 1;
    }

    private String singlePoints() {
        Map<Boolean, List<CellResult>> failed = facts.analysis.cells().stream()
                .filter(result -> !result.targets().singlePoints().isEmpty()).collect(Collectors.partitioningBy(
                        one -> one.targets().failsWithLeader() || ServiceText.onlyPartial(one.targets())));
        List<String> names = failed.get(false).stream().map(result -> new ChoiceNames(run).of(result.cell()))
                .distinct().toList();
        return (names.isEmpty()
                ? ""
                : ". " + Words.list(names) + (names.size() == 1 ? " has" : " each have") + " a single point of failure")
                + failed.get(true).stream()
                        .map(one -> ". With " + facts.name(one.cell()) + ", " + ServiceText.singlePoints(one.targets()))
                        .collect(Collectors.joining());
    }

    private String of(Ranking ranking) {
        List<Assessment> passing = ranking.passing();
        List<Assessment> best = ranking.best();
        if (passing.isEmpty()) {
            return none(ranking.products());
        }
        String passed = names(passing) + met(passing);
        Assessment first = best.get(0);
        Optional<String> undecided = tolerance.undecided();
        if (undecided.isPresent()) {
            return undecided.get() + ". " + passed
                    + (ranking.byCategory(run).size() > 1 ? bestByCategory(ranking) : "");
        }
        if (ranking.byYearlyDowntime()) {
            return "For " + tolerance.name(first) + ", "
                    + tolerance.yearly(ranking.proven()) + ". " + (passing.size() > 2 ? passed : "Both" + met(passing));
        }
        if (passing.size() > 1 && (best.size() == 1 || ranking.byCategory(run).size() > 1)) {
            return "Write downtime is " + downtimes(first, " and ", passing.get(1))
                    + timeouts(passing.subList(0, 2)) + ". " + (passing.size() > 2 ? passed : "Both" + met(passing))
                    + (ranking.byCategory(run).size() > 1 ? bestByCategory(ranking) : "");
        }
        if (best.size() > 1) {
            return passed
                    + (passing.size() > best.size()
                            ? "; " + fastest(best)
                            : " with no clear difference in write downtime")
                    + ": " + downtimes(first, ", ", best.get(1)) + timeouts(passing);
        }
        boolean only = ranking.products().size() > 1 && unknown(ranking.products()) == 0;
        return (only ? "Only " : "") + passed + ": write downtime is " + downtime(first)
                + (only && Ranking.timeoutsDiffer(ranking.products())
                        ? ". The products’ election timeouts differ"
                        : "");
    }

    private String bestByCategory(Ranking ranking) {
        return ranking.byCategory(run).entrySet().stream().filter(rivals -> rivals.getValue().offersChoice()
                && rivals.getValue().best().size() == 1)
                .map(rivals -> ". Best " + rivals.getKey() + ": " + names(rivals.getValue().best()))
                .collect(Collectors.joining());
    }

    /** Between settings of one product, different timeouts are the point and no objection. */
    private String timeouts(List<Assessment> compared) {
        return Ranking.timeoutsDiffer(compared) && !compared.stream().map(Assessment::cell)
                .allMatch(new ProductTerms(facts, compared.get(0).cell())::isSameProduct)
                        ? ", but their election timeouts differ"
                        : "";
    }

    private String of(List<Ranking> rankings) {
        List<Assessment> best = rankings.stream().flatMap(ranking -> ranking.best().stream()).toList();
        if (best.isEmpty()) {
            return none(rankings.stream().flatMap(ranking -> ranking.products().stream()).toList());
        }
        String timeouts = timeouts(rankings.stream().flatMap(ranking -> ranking.passing().stream()).toList());
        Optional<String> undecided = tolerance.undecided();
        if (agree(rankings) && undecided.isPresent()) {
            return undecided.get();
        }
        if (agree(rankings)) {
            List<Assessment> same = rankings.get(0).best();
            boolean rivals = rankings.stream().anyMatch(ranking -> ranking.passing().size() > same.size());
            String met = met(rankings.stream().flatMap(ranking -> ranking.passing().stream()).toList());
            return (rivals ? "Of the products that" + met + ", " + fastest(same) : names(same) + met) + " in "
                    + (rankings.size() == 2 ? "both" : "all " + rankings.size()) + " topologies"
                    + (rivals ? timeouts : "");
        }
        return (undecided.isPresent() ? "The best choice" : "The product with the least write downtime")
                + " depends on the topology: "
                + rankings.stream().map(ranking -> {
                    String none = unknown(ranking.products()) > 0 ? "not enough data" : "none";
                    return (ranking.best().isEmpty() ? none : names(ranking.best())) + " in " + ranking.topology();
                }).collect(Collectors.joining("; ")) + timeouts;
    }

    private String none(List<Assessment> products) {
        if (unknown(products) == products.size()) {
            return "Not enough data to recommend a product";
        }
        if (products.size() > 1) {
            return "No " + (unknown(products) > 0 ? "measured " : "") + "product met all objectives";
        }
        return name(products.get(0)) + switch (products.get(0).status()) {
            case UNSAFE -> " failed a safety check";
            case FAIL -> " does not work in this topology";
            default -> " missed an objective";
        };
    }

    private static long unknown(List<Assessment> products) {
        return products.stream().filter(product -> product.status() == Status.UNKNOWN).count();
    }

    /** Returns " provisionally met the objectives", which claims no more than the trials showed. */
    private static String met(List<Assessment> products) {
        boolean provisional = products.stream().anyMatch(product -> product.status() == Status.PROVISIONAL);
        return (provisional ? " provisionally met " : " met ")
                + (products.stream().allMatch(Assessment::complete) ? "the objectives" : "the tested objectives");
    }

    private String fastest(List<Assessment> best) {
        return names(best) + (best.size() > MOST_NAMES ? " tied for" : " had") + " the least write downtime";
    }

    private String names(List<Assessment> products) {
        return products.size() > MOST_NAMES
                ? products.size() + " products"
                : Words.list(products.stream().map(this::name).toList());
    }

    private String name(Assessment product) {
        return new ChoiceNames(run).of(product.choice().cell().cell());
    }

    private String downtime(Assessment product) {
        return Answer.typical(product.rankedDowntime()) + " after a "
                + Words.kind(product.rankedFault(), run, product.choice().cell().cell());
    }

    /** Naming two different faults would read as an unfair comparison. */
    private String downtimes(Assessment first, String separator, Assessment second) {
        String others = " for " + name(first) + separator + Answer.typical(second.rankedDowntime()) + " for "
                + name(second);
        return first.rankedFault() == second.rankedFault()
                ? downtime(first) + others
                : Answer.typical(first.rankedDowntime()) + others + ", each after its worst fault";
    }
}
