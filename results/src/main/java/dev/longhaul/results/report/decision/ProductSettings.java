package dev.longhaul.results.report.decision;

import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.report.page.ChoiceNames;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Prose;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * Of the timeouts that a product had in a run, those that were best for it, in its own words. What Longhaul's node did with a setting says nothing of a
 * product, so each is judged by its own trials.
 */
@API(status = API.Status.INTERNAL)
public final class ProductSettings {
    private static final int SEVERAL = 2;

    private ProductSettings() {
    }

    /** A sentence for each product that had several in a world. */
    public static List<Prose> of(Facts facts, String world) {
        return facts.header().systems().stream().flatMap(system -> of(facts, world, system).stream()).toList();
    }

    private static Optional<Prose> of(Facts facts, String world, SystemRecord system) {
        List<CellResult> tried = facts.usual(world).stream()
                .filter(cell -> cell.cell().system().equals(system.name())).toList();
        if (system.name().equals(Cell.OWN) || tried.size() < SEVERAL) {
            return Optional.empty();
        }
        String name = ChoiceNames.of(system);
        return Optional.of(facts.analysis.best(world, system.name())
                .map(best -> advice(system, tried.size(), best))
                .orElseGet(() -> Prose.of("Of the " + tried.size() + " settings of " + name
                        + " none can be recommended by its trials.")));
    }

    private static Prose advice(SystemRecord system, int tried, Cell best) {
        Prose prose = Prose.of("Of the " + tried + " settings of " + ChoiceNames.of(system) + " ")
                .strong(best.timeouts().text()).text(" was best for it: ");
        String words = system.settings().getOrDefault(best.timeouts().label(), "");
        return best.timeouts().equals(system.shipped())
                ? prose.text("it is shipped so, and nothing has to be set.")
                : words.isEmpty()
                        ? prose.text("what sets it is not on record.")
                        : prose.code(words);
    }
}
