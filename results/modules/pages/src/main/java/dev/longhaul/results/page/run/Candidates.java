package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.section.ToleranceText;
import dev.longhaul.results.page.section.VendorQuestions;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Contest;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Ranking;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The products of a run, in the order of their ranking. */
record Candidates(Facts facts, List<Product> all, List<Product> references) {
    /** With more products, only the table of differences has room for their confidence intervals. */
    private static final int MOST_WITH_EVIDENCE = 6;
    private static final int MOST_QUESTIONS = 4;

    static Candidates of(Facts facts) {
        return new Candidates(facts, products(facts, Ranking::products), products(facts, Ranking::references));
    }

    private static List<Product> products(Facts facts, Function<Ranking, List<Assessment>> group) {
        return facts.evaluation().rankings().stream().flatMap(ranking -> group.apply(ranking).stream())
                .map(one -> new Product(facts, one, facts.name(one.cell()))).toList();
    }

    /** Returns the recommended products, or else those that pass, or else all that the study still has. */
    List<Product> favorites() {
        List<Product> unbeaten = all.stream().filter(one -> one.best() || isUnbeaten(one)).toList();
        if (!unbeaten.isEmpty()) {
            return unbeaten;
        }
        List<Product> current = all.stream().filter(one -> !EarlierVariant.isFormerCandidate(one.cell().system()))
                .toList();
        return current.isEmpty() ? all : current;
    }

    private boolean isUnbeaten(Product product) {
        return product.assessment().passes() && product.contest().isPresent()
                && all.stream().noneMatch(other -> other.best() && other.competesWith(product));
    }

    /** Returns the candidate for a contract: the first of the passing favorites, if those are alternatives. */
    Optional<Product> accepted() {
        List<Product> passing = favorites().stream().filter(one -> one.assessment().passes()).toList();
        if (passing.isEmpty() || ScenarioFigures.onlySchedules(facts.analysis.figures())) {
            return Optional.empty();
        }
        Product first = passing.getFirst();
        if (first.best()) {
            return passing.stream().allMatch(first::competesWith) ? Optional.of(first) : Optional.empty();
        }
        boolean hasNoRival = first.contest().map(Contest::basis).equals(Optional.of(Contest.Basis.NO_RIVAL));
        return hasNoRival && passing.size() == 1 ? Optional.of(first) : Optional.empty();
    }

    String reasonsHeading() {
        return all.stream().anyMatch(Product::best) ? "Why not the others" : "Reasons";
    }

    /** Returns why each product is not recommended. */
    List<Prose> reasons() {
        return all.stream().flatMap(product -> reason(product).map(text -> line(product, text)).stream()).toList();
    }

    /** Returns a sentence about a product, after its name unless it is the only one. */
    Prose line(Product product, String text) {
        return all.size() == 1
                ? Prose.of(text)
                : new Prose().figure(product.name() + ":", CandidateSections.ID).text(" " + text);
    }

    Optional<String> reason(Product product) {
        if (!product.assessment().passes()) {
            return Optional.of(Reasons.of(product).getFirst());
        }
        if (ScenarioFigures.onlySchedules(facts.analysis.figures())) {
            return product.assessment().evaluation().result(Criterion.RTO).filter(CriterionResult::met).map(
                    rto -> "Reads and writes: " + ObjectiveText.evidence(facts.header(), product.cell(), rto) + ".");
        }
        Optional<String> unproven = new ToleranceText(facts).whyUnproven(product.assessment());
        if (unproven.isPresent() || product.best()) {
            return unproven;
        }
        return all.stream().filter(winner -> winner.best() && winner.competesWith(product)).findFirst()
                .flatMap(winner -> lag(winner, product));
    }

    private Optional<String> lag(Product winner, Product other) {
        if (other.contest().orElseThrow().basis() == Contest.Basis.YEARLY_DOWNTIME) {
            return Optional.of("Expected write downtime is " + Numbers.duration(other.assessment().yearlyDowntime())
                    + " a year, against " + Numbers.duration(winner.assessment().yearlyDowntime()) + ".");
        }
        return Differences.lag(winner, other, all.size() <= MOST_WITH_EVIDENCE);
    }

    /** Returns questions for the vendors. Each product gets its gravest one before any gets a second. */
    List<Prose> questions() {
        List<List<String>> asked = all.stream().map(one -> VendorQuestions.of(facts, one.cell())).toList();
        Map<String, Product> chosen = new LinkedHashMap<>();
        for (int rank = 0; rank < MOST_QUESTIONS; rank++) {
            for (int product = 0; product < all.size(); product++) {
                if (rank < asked.get(product).size()) {
                    chosen.putIfAbsent(asked.get(product).get(rank), all.get(product));
                }
            }
        }
        return chosen.entrySet().stream().limit(MOST_QUESTIONS)
                .sorted(Comparator.comparingInt(one -> all.indexOf(one.getValue())))
                .map(one -> line(one.getValue(), one.getKey())).toList();
    }
}
