package dev.longhaul.results.page.run;

import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SystemRecord;
import java.util.List;
import java.util.Optional;

/** The best of the timeouts that a product was tested with, in the product's own configuration syntax. */
public final class ProductSettings {
    private ProductSettings() {
    }

    /** Returns the advice for each product that ran with several timeouts in this topology. */
    public static List<Prose> of(Facts facts, String world) {
        return facts.header().systems().stream().flatMap(system -> of(facts, world, system).stream()).toList();
    }

    private static Optional<Prose> of(Facts facts, String world, SystemRecord system) {
        long tried = facts.usual(world).stream().filter(cell -> cell.cell().system().equals(system.name())).count();
        if (system.name().equals(Cell.OWN) || tried <= 1) {
            return Optional.empty();
        }
        String settings = " of the " + tried + " timeouts tested for " + new ChoiceNames(facts.header()).of(system)
                + " in " + world;
        return Optional.of(facts.evaluation().bestTimeouts(world, system.name())
                .map(best -> advice(system, settings, best))
                .orElseGet(() -> Prose.of("The trials support none" + settings + ".")));
    }

    private static Prose advice(SystemRecord system, String settings, Cell best) {
        Prose prose = Prose.of("The best" + settings + " is ").strong(best.timeouts().text());
        String syntax = system.settings().getOrDefault(best.timeouts().label(), "");
        if (best.timeouts().equals(system.shipped())) {
            return prose.text(", the vendor default.");
        }
        return syntax.isEmpty() ? prose.text(".") : prose.text(". Set ").code(syntax);
    }
}
