package dev.longhaul.results.page.run;

import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.LayoutCards;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.ProductTerms;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import dev.longhaul.results.verdict.Ranking;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The question as the user asked it, and the settings that the answer depends on. */
record Assumptions(Candidates candidates) {
    private Facts facts() {
        return candidates.facts();
    }

    /** Adds the layout and the configuration lines of each recommended product. */
    void addSettings(Section section) {
        List<Product> favorites = candidates.favorites().stream().filter(one -> one.assessment().passes()).toList();
        Map<String, Prose> lines = new LinkedHashMap<>();
        for (Product product : favorites) {
            if (favorites.size() == 1) {
                lines.put("Layout", Prose.of(LayoutCards.text(facts(), product.cell()) + "."));
                lines.put("Settings", settings(product).text(unlisted(product)));
            } else {
                lines.put(product.name(), settings(product).text(unlisted(product)));
            }
        }
        section.statements(lines);
    }

    /** A run records only the timeouts and sysctls of a descriptor, which can override other defaults too. */
    private static String unlisted(Product product) {
        RunHeader run = product.facts().header();
        Cell cell = product.cell();
        boolean described = !run.existingCluster(cell) && !run.has(cell, SystemTrait.OWN_TIMEOUTS);
        return described && !run.leaderless(cell) ? ". Other settings may differ from the defaults." : "";
    }

    static Prose settings(Product product) {
        RunHeader run = product.facts().header();
        Cell cell = product.cell();
        ProductTerms terms = new ProductTerms(product.facts(), cell);
        Prose text = new Prose();
        if (run.existingCluster(cell) || run.has(cell, SystemTrait.OWN_TIMEOUTS)) {
            text.text(run.existingCluster(cell) ? "As configured in the cluster" : "As in its deployment files");
        } else if (terms.settings().isPresent()) {
            text.code(terms.settings().get()).text(terms.hasDefaultTimeouts() ? " (the default)" : "");
        } else if (run.leaderless(cell)) {
            text.text("As in its descriptor");
        } else if (terms.hasDefaultTimeouts()) {
            text.text("Default timeouts");
        } else {
            text.text("Election timeouts of " + cell.timeouts().text());
        }
        run.system(cell).ifPresent(system -> system.sysctls()
                .forEach((name, value) -> text.text("; ").code(name + "=" + value)));
        return text;
    }

    /** Returns the sites, the links and the objectives, which include any stated load. */
    Map<String, Prose> question() {
        RunHeader run = facts().header();
        Map<String, Prose> lines = new LinkedHashMap<>();
        List<Ranking> rankings = facts().evaluation().rankings();
        if (rankings.size() == 1 && !facts().backend().existingCluster()) {
            RunHeader.WorldRecord topology = TestRecord.widest(run, rankings.getFirst().topology());
            List<String> links = EvidenceSide.links(run, topology.topology());
            lines.put("Sites", Prose.of("Clients in " + Words.list(topology.clients().stream().distinct().toList())
                    + "." + (links.isEmpty() ? "" : " RTTs: " + String.join("; ", links) + ".")));
        }
        List<String> objectives = candidates.all().stream()
                .flatMap(one -> one.assessment().evaluation().objectives().stream())
                .filter(result -> result.outcome() != Outcome.NOT_APPLICABLE).map(ObjectiveText::label).distinct()
                .toList();
        lines.put("Objectives", Prose.of(objectives.isEmpty() ? "" : String.join("; ", objectives) + "."));
        return lines;
    }
}
