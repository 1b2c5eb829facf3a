package dev.longhaul.results.evaluation;

import dev.longhaul.results.evaluation.Contest.Basis;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.MedianDifference;
import dev.longhaul.results.measure.RunFigures;
import dev.longhaul.results.measure.summary.ScenarioFigures;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what a run recommends. */
final class Contests {
    private final RunFigures analysis;
    private final RunHeader run;
    private final List<Assessment> all;

    /** @param all without the controls that Longhaul added */
    Contests(RunFigures analysis, List<Assessment> all) {
        this.analysis = analysis;
        this.run = analysis.run().header();
        this.all = all;
    }

    /** Returns whether a run compares election timeouts of the built-in node, and not products or fills. */
    static boolean comparesTimeouts(RunFigures analysis) {
        List<Cell> cells = analysis.cells().stream().map(CellResult::cell).toList();
        return cells.stream().allMatch(Cell::own) && cells.stream().map(Cell::fillLabel).distinct().count() < 2
                && !ScenarioFigures.onlySchedules(analysis);
    }

    List<Contest> decide(List<Ranking> rankings) {
        if (comparesTimeouts(analysis)) {
            return run.worlds().stream().map(topology -> amongTimeouts(topology.name())).toList();
        }
        return rankings.stream().map(Ranking::current).flatMap(ranking -> groups(ranking).stream()
                .map(rivals -> amongProducts(ranking.topology(), rivals))).toList();
    }

    private Collection<List<Assessment>> groups(Ranking ranking) {
        return ranking.products().stream().collect(Collectors.groupingBy(
                one -> List.of(category(one).toLowerCase(Locale.ROOT), Ranking.conditions(one)), LinkedHashMap::new,
                Collectors.toList())).values();
    }

    /** A product without a category competes only with its own variants. */
    private String category(Assessment product) {
        return run.system(product.cell()).map(SystemRecord::category).filter(category -> !category.isEmpty())
                .orElse(Cell.withoutFill(product.cell().system()).replaceFirst("\\+.*", ""));
    }

    /** @param rivals in the order of their ranking */
    Contest amongProducts(String topology, List<Assessment> rivals) {
        List<Assessment> proven = rivals.stream().filter(one -> one.passes() && one.yieldsTo(all).isEmpty()).toList();
        boolean yearly = Assessment
                .haveForecasts(rivals.stream().filter(one -> one.passes() && !one.isUnproven(all)).toList());
        List<Assessment> best = proven.stream()
                .filter(one -> one == proven.get(0) || !yearly && !isClearlyShorter(proven.get(0), one)).toList();
        Basis basis;
        if (best.isEmpty()) {
            basis = Basis.NO_CANDIDATE;
        } else if (rivals.stream().filter(one -> one.status() != Status.UNKNOWN).count() < 2
                || ScenarioFigures.onlySchedules(analysis)) {
            basis = Basis.NO_RIVAL;
        } else if (best.stream().allMatch(one -> one.isBelowUntestedBaseline(all))) {
            basis = Basis.UNTESTED_BASELINE;
        } else {
            best = best.stream().filter(one -> !one.isBelowUntestedBaseline(all)).toList();
            basis = yearly ? Basis.YEARLY_DOWNTIME : byFailover(proven, rivals);
        }
        return new Contest(topology, category(rivals.get(0)), basis, rivals, best, unproven(rivals));
    }

    private Basis byFailover(List<Assessment> proven, List<Assessment> rivals) {
        if (proven.size() > 1) {
            return Basis.DOWNTIME;
        }
        return rivals.stream().filter(Assessment::passes).count() > 1 ? Basis.PROVEN_TIMEOUTS : Basis.ONLY_PASSING;
    }

    private List<Assessment> unproven(List<Assessment> candidates) {
        return candidates.stream().filter(one -> one.isUnproven(all)).toList();
    }

    private static boolean isClearlyShorter(Assessment one, Assessment other) {
        if (one.needsOperator() != other.needsOperator()) {
            return other.needsOperator();
        }
        return difference(one, other).map(MedianDifference::clear).orElse(!one.rankedDowntime().isEmpty());
    }

    static Optional<MedianDifference> difference(Assessment shorter, Assessment longer) {
        return Optional.of(new MedianDifference(shorter.rankedDowntime(), longer.rankedDowntime(),
                shorter.figures().disruptions().biasAgainst(longer.figures().disruptions())))
                .filter(both -> !both.shorter().isEmpty() && !both.longer().isEmpty());
    }

    /** Trials that a later run repeated with other settings count only where the later ones gave no verdict. */
    private Contest amongTimeouts(String topology) {
        List<Assessment> settings = all.stream().filter(one -> one.cell().world().equals(topology)).toList();
        Optional<Assessment> best = bestTimeouts(
                settings.stream().filter(one -> one.cell().earlierSettings().isEmpty()).toList())
                .or(() -> bestTimeouts(settings.stream().filter(this::hasNoNewerVerdict).toList()));
        Basis basis = best.map(one -> {
            if (one.isBelowUntestedBaseline(all)) {
                return Basis.UNTESTED_BASELINE;
            }
            if (!unproven(settings).isEmpty()) {
                return Basis.PROVEN_TIMEOUTS;
            }
            return Assessment.haveForecasts(settings.stream().filter(Assessment::passes).toList())
                    ? Basis.YEARLY_DOWNTIME
                    : Basis.TUNING_ORDER;
        }).orElse(Basis.NO_CANDIDATE);
        return new Contest(topology, "", basis, settings, best.stream().toList(), unproven(settings));
    }

    private boolean hasNoNewerVerdict(Assessment earlier) {
        Cell newer = earlier.cell().withSystem(EarlierVariant.base(earlier.cell().system()));
        return all.stream().noneMatch(one -> one.cell().equals(newer) && one.status() != Status.UNKNOWN);
    }

    /** Those that miss no objective come first. */
    private Optional<Assessment> bestTimeouts(List<Assessment> settings) {
        List<Assessment> proven = settings.stream().filter(one -> one.yieldsTo(all).isEmpty()).toList();
        List<Assessment> passing = proven.stream().filter(Assessment::passes).toList();
        if (Assessment.haveForecasts(passing)) {
            return passing.stream().min(Comparator.comparingDouble(Assessment::yearlyDowntime));
        }
        return Stream.<Predicate<Evaluation>>of(one -> one.deciding().isEmpty(),
                one -> one.objectives().stream().noneMatch(RunEvaluation::unmet), one -> true)
                .flatMap(tier -> TimeoutOrder.best(proven.stream().map(Assessment::evaluation).filter(tier).toList())
                        .stream())
                .flatMap(best -> proven.stream().filter(one -> one.evaluation() == best)).findFirst();
    }
}
