package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.ApplicationText;
import dev.longhaul.results.page.section.DataSizeText;
import dev.longhaul.results.page.section.RecoveryText;
import dev.longhaul.results.page.section.SlowRecovery;
import dev.longhaul.results.page.section.ToleranceText;
import dev.longhaul.results.page.section.ViolationText;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ProductTerms;
import dev.longhaul.results.page.text.RpoText;
import dev.longhaul.results.page.text.ServiceText;
import dev.longhaul.results.page.text.VerdictWords;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Contest;
import dev.longhaul.results.verdict.Contest.Basis;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.Ranking;
import dev.longhaul.results.verdict.Status;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The answer of a run with products. Both decision.html and report.html take it from here, so they agree. */
public final class DecisionTitle {
    /** A title names at most this many products. */
    private static final int MOST_NAMES = 3;

    private final Facts facts;
    private final RunHeader run;
    private final ToleranceText tolerance;
    private final List<Contest> contests;

    private DecisionTitle(Facts facts) {
        this.facts = facts;
        run = facts.header();
        tolerance = new ToleranceText(facts);
        contests = facts.evaluation().contests();
    }

    /** Returns which product to choose and why, in one line. */
    public static String of(Facts facts) {
        if (ScenarioFigures.onlySchedules(facts.analysis.figures())) {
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
        if (sole.isPresent() && facts.analysis.safety().violations().isEmpty() && doubt(facts).isEmpty()) {
            return ServiceText.headline(sole.get());
        }
        Optional<String> recovery = RecoveryText.title(facts);
        if (recovery.isPresent() && facts.analysis.safety().violations().isEmpty()) {
            return recovery.get();
        }
        return DataSizeText.title(facts).orElseGet(() -> DataSizeText.append(ranked(facts), facts));
    }

    /** Returns "Run OpenBao on Raft in three regions", if the same products win in every topology. */
    public static Optional<String> advice(Facts facts) {
        return Optional.of(new DecisionTitle(facts)).filter(any -> facts.products()).flatMap(DecisionTitle::advice);
    }

    static boolean hasSeveralCategories(Facts facts) {
        List<Contest> all = facts.evaluation().contests();
        return all.stream().anyMatch(one -> all.stream().anyMatch(other -> one.topology().equals(other.topology())
                && !one.category().equalsIgnoreCase(other.category())));
    }

    private static String ranked(Facts facts) {
        DecisionTitle title = new DecisionTitle(facts);
        List<Ranking> rankings = facts.evaluation().rankings().stream().map(Ranking::current).toList();
        return title.advice().map(advice -> advice + ". ").orElse("") + SlowRecovery.append(
                rankings.size() == 1 ? title.of(rankings.get(0)) : title.of(rankings), facts,
                title.contests.stream().flatMap(contest -> contest.best().stream()).map(Assessment::cell))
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

    private Optional<String> advice() {
        if (contests.size() != facts.evaluation().rankings().size() || facts.severalFills()
                || !agree(contests.stream().map(Contest::best)) || contests.stream().map(Contest::basis)
                        .anyMatch(basis -> basis == Basis.NO_RIVAL || basis == Basis.NO_CANDIDATE)) {
            return Optional.empty();
        }
        List<String> terms = contests.get(0).winners().stream().map(one -> new ProductTerms(facts, one.cell()))
                .map(one -> contests.size() == 1 ? one.deployment() : one.anywhere()).distinct().toList();
        return tolerance.untestedBaseline()
                .or(() -> Optional.of("Run " + String.join(", or ", terms)).filter(any -> terms.size() <= 2));
    }

    private boolean agree(Stream<List<Assessment>> best) {
        return best.map(same -> same.stream().map(this::name).toList()).distinct().count() == 1;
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
        if (passing.isEmpty()) {
            return none(ranking.products());
        }
        if (contests.size() == 1) {
            return reason(contests.get(0));
        }
        return passing.size() == 1
                ? sole(passing.get(0), ranking.products())
                : "Write downtime is " + downtimes(passing.get(0), " and ", passing.get(1))
                        + timeouts(passing.subList(0, 2)) + ". " + (passing.size() > 2 ? names(passing) : "Both")
                        + met(passing) + bestByCategory();
    }

    /** Returns one sentence on why the best is the best. */
    private String reason(Contest contest) {
        List<Assessment> proven = contest.proven();
        String met = met(proven) + (contest.unproven().isEmpty() ? "" : " without relying on short timeouts");
        return switch (contest.basis()) {
            case NO_CANDIDATE -> none(contest.candidates());
            case NO_RIVAL, ONLY_PASSING -> sole(contest.best().get(0), contest.candidates());
            case PROVEN_TIMEOUTS -> only(contest.candidates()) + names(proven) + met;
            case UNTESTED_BASELINE, TUNING_ORDER -> names(proven) + met;
            case YEARLY_DOWNTIME -> {
                Assessment first = contest.best().get(0);
                Assessment next = proven.stream().filter(one -> one != first).findFirst().orElseThrow();
                yield "Of the " + proven.size() + " candidates that" + met + ", " + tolerance.name(first)
                        + " has the least expected write downtime: " + Numbers.about(first.yearlyDowntime())
                        + " a year, against " + Numbers.about(next.yearlyDowntime()) + " for " + tolerance.name(next);
            }
            case DOWNTIME -> byDowntime(contest.best(), proven, met);
        };
    }

    private String byDowntime(List<Assessment> best, List<Assessment> proven, String met) {
        Assessment first = best.get(0);
        if (best.size() == 1) {
            Assessment next = proven.stream().filter(one -> one != first).findFirst().orElseThrow();
            return "Of the " + proven.size() + " candidates that" + met + ", " + name(first)
                    + " has the least write downtime: " + product(first).rankedDowntime() + ", against "
                    + product(next).rankedDowntime() + " for " + name(next) + timeouts(List.of(first, next));
        }
        return names(proven) + met
                + (proven.size() > best.size() ? "; " + fastest(best) : " with no clear difference in write downtime")
                + ": " + downtimes(first, ", ", best.get(1)) + timeouts(proven);
    }

    private String sole(Assessment passing, List<Assessment> all) {
        boolean only = all.size() - unknown(all) > 1;
        return (only ? only(all) : "") + name(passing) + met(List.of(passing)) + ": write downtime is "
                + downtime(passing)
                + (only && Ranking.timeoutsDiffer(all) ? ". The products’ election timeouts differ" : "");
    }

    private static String only(List<Assessment> candidates) {
        return unknown(candidates) == 0 ? "Only " : "Of the candidates with a verdict, only ";
    }

    private String bestByCategory() {
        return contests.stream().filter(contest -> contest.winners().size() == 1 && hasSeveralCategories(facts))
                .map(contest -> ". Best " + contest.category() + ": " + names(contest.winners()))
                .collect(Collectors.joining());
    }

    /** Returns the best of each contest in a topology. */
    private List<Assessment> best(Ranking ranking) {
        return contests.stream().filter(contest -> contest.topology().equals(ranking.topology()))
                .flatMap(contest -> contest.best().stream()).toList();
    }

    /** Between settings of one product, different timeouts are the point and no objection. */
    private String timeouts(List<Assessment> compared) {
        return Ranking.timeoutsDiffer(compared) && !compared.stream().map(Assessment::cell)
                .allMatch(new ProductTerms(facts, compared.get(0).cell())::isSameProduct)
                        ? ", but their election timeouts differ"
                        : "";
    }

    private String of(List<Ranking> rankings) {
        if (rankings.stream().allMatch(ranking -> best(ranking).isEmpty())) {
            return none(rankings.stream().flatMap(ranking -> ranking.products().stream()).toList());
        }
        String timeouts = timeouts(rankings.stream().flatMap(ranking -> ranking.passing().stream()).toList());
        boolean unproven = contests.stream().anyMatch(contest -> !contest.unproven().isEmpty());
        if (agree(rankings.stream().map(this::best))) {
            List<Assessment> same = best(rankings.get(0));
            boolean rivals = contests.stream().anyMatch(contest -> contest.proven().size() > contest.best().size());
            String met = met(rankings.stream().flatMap(ranking -> ranking.passing().stream()).toList())
                    + (unproven ? " without relying on short timeouts" : "");
            return (rivals ? "Of the products that" + met + ", " + fastest(same) : names(same) + met) + " in "
                    + (rankings.size() == 2 ? "both" : "all " + rankings.size()) + " topologies"
                    + (rivals ? timeouts : "");
        }
        return (unproven || hasSeveralCategories(facts)
                ? "The best choice"
                : "The product with the least write downtime")
                + " depends on the topology: "
                + rankings.stream().map(ranking -> {
                    String none = unknown(ranking.products()) > 0 ? "not enough data" : "none";
                    return (best(ranking).isEmpty() ? none : names(best(ranking))) + " in " + ranking.topology();
                }).collect(Collectors.joining("; ")) + timeouts;
    }

    /** Returns why a run's only product has no verdict, if more trials would not give it one. */
    private static Optional<String> doubt(Facts facts) {
        List<Assessment> all = facts.evaluation().assessments().stream().filter(one -> !one.cell().yardstick())
                .toList();
        return all.stream().filter(one -> all.size() == 1).map(Assessment::evaluation).flatMap(one -> one.deciding()
                .filter(why -> why.criterion() == Criterion.TESTED || why.criterion() == Criterion.SERVES)
                .map(why -> VerdictWords.evidence(one, why)).stream()).findFirst();
    }

    private String none(List<Assessment> products) {
        if (unknown(products) == products.size()) {
            return "Not enough data to recommend a product"
                    + doubt(facts).map(why -> ". " + Words.sentence(why)).orElse("");
        }
        if (products.size() > 1) {
            return "No " + (unknown(products) > 0 ? "measured " : "") + "product met all objectives";
        }
        return name(products.get(0)) + switch (products.get(0).status()) {
            case UNSAFE -> " failed a safety check" + violation(products.get(0)).map(why -> ": " + why).orElse("");
            case FAIL -> " failed in this topology";
            default -> " missed an objective";
        };
    }

    private Optional<String> violation(Assessment product) {
        return RpoText.objection(facts, product.cell()).or(() -> facts.analysis.figures().clients(product.cell())
                .stream().flatMap(clients -> clients.safety().violations().stream()).map(Violation::kind)
                .min(ViolationText.BY_SEVERITY).map(kind -> ViolationText.name(kind).toLowerCase(Locale.ROOT)));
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
        return new ChoiceNames(run).of(product.cell());
    }

    private Product product(Assessment assessment) {
        return new Product(facts, assessment, name(assessment));
    }

    private String downtime(Assessment assessment) {
        return product(assessment).rankedDowntime() + " after a " + product(assessment).rankedFaults();
    }

    /** Naming different faults would read as an unfair comparison. */
    private String downtimes(Assessment first, String separator, Assessment second) {
        String others = " for " + name(first) + separator + product(second).rankedDowntime() + " for " + name(second);
        return first.rankedFaults().equals(second.rankedFaults())
                ? downtime(first) + others
                : product(first).rankedDowntime() + others + ", each after its worst faults";
    }
}
