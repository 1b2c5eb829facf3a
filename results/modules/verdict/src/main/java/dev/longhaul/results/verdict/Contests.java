package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.run.RunFigures;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Decides what a run recommends. A run compares either products, in a {@link ProductContest} for each group of rivals,
 * or election timeouts of the built-in node, in a {@link TimeoutContest} for each topology.
 */
final class Contests {
    private final RunFigures figures;
    private final RunHeader run;
    private final List<Assessment> all;

    /** @param all the assessment of each configuration, except the controls that Longhaul added for comparison */
    Contests(RunFigures figures, List<Assessment> all) {
        this.figures = figures;
        this.run = figures.run().header();
        this.all = all;
    }

    /** Returns whether a run compares election timeouts of the built-in node, and not products or amounts of data. */
    static boolean comparesTimeouts(RunFigures figures) {
        long fills = figures.cells().stream().map(result -> result.cell().fillLabel()).distinct().count();
        return figures.hasOnlyBuiltInRaft() && fills <= 1 && !ScenarioFigures.onlySchedules(figures);
    }

    List<Contest> decide(List<Ranking> rankings) {
        if (comparesTimeouts(figures)) {
            return run.worlds().stream().map(topology -> new TimeoutContest(topology.name(), all).decide()).toList();
        }
        List<Contest> contests = new ArrayList<>();
        for (Ranking ranking : rankings) {
            Ranking current = ranking.current();
            for (List<Assessment> rivals : groupsOfRivals(current)) {
                contests.add(amongProducts(current.topology(), rivals));
            }
        }
        return List.copyOf(contests);
    }

    /** @param rivals in the order of their ranking */
    Contest amongProducts(String topology, List<Assessment> rivals) {
        ProductContest contest = new ProductContest(rivals, all, ScenarioFigures.onlySchedules(figures));
        return contest.decide(topology, category(rivals.get(0)));
    }

    /** Products are rivals if they do the same job, and were tested under the same conditions. */
    private Collection<List<Assessment>> groupsOfRivals(Ranking ranking) {
        Map<List<Object>, List<Assessment>> groups = new LinkedHashMap<>();
        for (Assessment product : ranking.products()) {
            List<Object> key = List.of(category(product).toLowerCase(Locale.ROOT), Ranking.conditions(product));
            groups.computeIfAbsent(key, any -> new ArrayList<>()).add(product);
        }
        return groups.values();
    }

    private String category(Assessment product) {
        String declared = run.system(product.cell()).map(SystemRecord::category).orElse("");
        if (!declared.isEmpty()) {
            return declared;
        }
        // A product without a category competes only with its own variants, whose names add a "+" and a suffix.
        return Cell.withoutFill(product.cell().system()).replaceFirst("\\+.*", "");
    }
}
