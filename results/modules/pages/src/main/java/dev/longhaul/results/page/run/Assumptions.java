package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.DistancePoint;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ClientText;
import dev.longhaul.results.page.text.CureText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.LayoutCards;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.OperatorText;
import dev.longhaul.results.page.text.ProductTerms;
import dev.longhaul.results.page.text.VendorLimit;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord.Setting;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import dev.longhaul.results.verdict.Ranking;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The question as the user asked it, and the settings that the answer depends on. */
record Assumptions(Candidates candidates) {
    private Facts facts() {
        return candidates.facts();
    }

    /** Adds what each recommended product needs, so that production gets what the trials measured. */
    void addConditions(Section section) {
        List<Product> favorites = candidates.favorites().stream().filter(one -> one.assessment().passes()).toList();
        Map<String, Prose> lines = new LinkedHashMap<>();
        for (Product product : favorites) {
            if (favorites.size() == 1) {
                lines.put("Layout", Prose.of(LayoutCards.text(facts(), product.cell()) + "."));
                lines.put("Settings", settings(product).text(others(product)));
            } else {
                lines.put(product.name(), settings(product).text(others(product)));
            }
        }
        lines.put("Applications", Prose.of(clients(favorites)));
        lines.put("Timeouts", ofEach(favorites, one -> CureText.advice(facts(), one.cell())));
        lines.put("Operators", ofEach(favorites, one -> new OperatorText(one.figures()).describe(one::after)));
        lines.put("Vendor’s limit", ofEach(favorites, one -> VendorLimit.exceeded(facts(), one.cell())));
        section.statements(lines);
    }

    /** The clients of a recommended product are a condition. Those of its rivals show that the terms were equal. */
    private String clients(List<Product> favorites) {
        String all = ClientText.sentence(facts());
        if (favorites.isEmpty() || all.isEmpty()) {
            return all;
        }
        String own = ClientText.sentence(facts(), favorites.stream().map(one -> one.figures().result()).toList());
        boolean hasRivals = candidates.all().size() > favorites.size();
        return own + (hasRivals && own.equals(all) ? " All candidates had such clients." : "");
    }

    /** States a condition once, and names the products unless all have it. */
    private static Prose ofEach(List<Product> products, Function<Product, Optional<String>> condition) {
        Map<String, List<String>> names = new LinkedHashMap<>();
        products.forEach(product -> condition.apply(product)
                .ifPresent(text -> names.computeIfAbsent(text, _ -> new ArrayList<>()).add(product.name())));
        List<String> sentences = new ArrayList<>();
        names.forEach(
                (text, some) -> sentences.add(some.size() == products.size() ? text : Words.list(some) + ": " + text));
        return Prose.of(String.join(" ", sentences));
    }

    /** Older runs stored only the timeouts and sysctls of a descriptor, which can override other defaults too. */
    private static String others(Product product) {
        RunHeader run = product.facts().header();
        Cell cell = product.cell();
        if (!run.settings(cell).isEmpty()) {
            return run.settings(cell).stream().anyMatch(Assumptions::isCondition)
                    ? " (changed from the defaults)."
                    : ".";
        }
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
        } else if (!run.settings(cell).isEmpty()) {
            text.add(nonDefault(run.settings(cell)));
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

    private static boolean isCondition(Setting setting) {
        return !setting.isDefault() && setting.source() != Setting.Source.TESTBED;
    }

    /** Lists the settings by process. */
    private static Prose nonDefault(List<Setting> all) {
        List<Setting> shown = all.stream().filter(Assumptions::isCondition).toList();
        if (shown.isEmpty()) {
            return Prose.of("The vendor’s defaults");
        }
        Map<String, List<Setting>> byProcess = shown.stream()
                .collect(Collectors.groupingBy(Setting::process, LinkedHashMap::new, Collectors.toList()));
        boolean severalProcesses = all.stream().map(Setting::process).distinct().count() > 1;
        Prose text = new Prose();
        byProcess.forEach((process, settings) -> {
            text.text((text.plain().isEmpty() ? "" : "; ") + (severalProcesses ? process + ": " : ""));
            for (Setting setting : settings) {
                text.text(setting == settings.getFirst() ? "" : ", ").code(setting.name() + " = " + setting.value());
            }
        });
        return text;
    }

    /** Returns the sites and the objectives, which include any stated load. The last side has each link. */
    Map<String, Prose> question() {
        RunHeader run = facts().header();
        Map<String, Prose> lines = new LinkedHashMap<>();
        List<Ranking> rankings = facts().evaluation().rankings();
        if (rankings.size() == 1 && !facts().backend().existingCluster()) {
            RunHeader.WorldRecord topology = TestRecord.widest(run, rankings.getFirst().topology());
            long rtt = DistancePoint.longestRtt(topology);
            lines.put("Sites", Prose.of("Clients in " + Words.list(topology.clients().stream().distinct().toList())
                    + (rtt == 0 ? "." : "; RTTs up to " + Numbers.duration(rtt) + ".")));
        }
        List<String> objectives = candidates.all().stream()
                .flatMap(one -> one.assessment().evaluation().objectives().stream())
                .filter(result -> result.outcome() != Outcome.NOT_APPLICABLE).map(ObjectiveText::label).distinct()
                .toList();
        lines.put("Objectives", Prose.of(objectives.isEmpty() ? "" : String.join("; ", objectives) + "."));
        return lines;
    }
}
