package dev.longhaul.results.page.text;

import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.RunHeader;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells the reader that a run simulated only the timers of a product, and did not run the product. */
public final class ImitatedTimers {
    private ImitatedTimers() {
    }

    /** Returns the notice for the first screen; empty if none of the runs imitated a product. */
    public static Optional<String> notice(RunHeader... runs) {
        return meaning(runs).map(text -> text + " To test a product itself, use -Dcluster=containers.");
    }

    /** Returns the notice without its advice. */
    static Optional<String> meaning(RunHeader... runs) {
        List<String> products = Stream.of(runs).flatMap(run -> run.imitatedProducts().values().stream())
                .distinct().toList();
        if (products.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("The simulation runs Longhaul's built-in Raft node with the election timers of "
                + Words.list(products) + ". The simulated figures and safety results describe the built-in node, and"
                + " are not measurements of " + (products.size() == 1 ? products.get(0) : "those products") + ".");
    }

    /** Returns one line for each imitated configuration, with the product's own setting. */
    public static List<String> settings(RunHeader run) {
        return run.systems().stream().filter(system -> run.imitatedProducts().containsKey(system.name()))
                .flatMap(system -> system.settings().entrySet().stream().map(setting -> system.name() + " "
                        + setting.getKey() + (setting.getKey().contains("=") ? "" : " ms") + " imitates "
                        + setting.getValue()).sorted())
                .toList();
    }

    /** Adds the notice to the first screen of a page, if it applies. */
    public static void addTo(Section top, RunHeader... runs) {
        notice(runs).ifPresent(notice -> top.warning(Prose.of(notice)));
    }
}
