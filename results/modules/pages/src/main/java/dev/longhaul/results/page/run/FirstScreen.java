package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.Documented;
import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.ApplicationSection;
import dev.longhaul.results.page.section.ApplicationText;
import dev.longhaul.results.page.section.KernelAdvice;
import dev.longhaul.results.page.section.ProcedureText;
import dev.longhaul.results.page.section.ToleranceText;
import dev.longhaul.results.page.section.VendorQuestions;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.LayoutCards;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.RunNotes;
import dev.longhaul.results.page.text.TimelineText;
import dev.longhaul.results.verdict.Contest;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The whole answer on one screen or printed page, for a reader who has never seen Longhaul. */
record FirstScreen(Facts facts, List<Product> products) {
    private static final int MOST_QUESTIONS = 4;
    /** With more products, only the table of differences has room for their confidence intervals. */
    private static final int MOST_WITH_EVIDENCE = 6;

    /** @param more the number of products that only the sections show */
    void write(Document page, int more, List<Documented> documented) {
        Section top = page.top();
        if (new ApplicationText(facts).isWholeRun()) {
            RunNotes.addWarnings(top, facts);
            new ApplicationSection(facts).summarize(top);
            return;
        }
        RunNotes.addDoubts(top, facts,
                products.stream().flatMap(one -> new TimelineText(facts, one.cell()).deadPod().stream()).toList());
        Caveats caveats = new Caveats(facts, products);
        top.statements(caveats.all());
        LayoutCards cards = new LayoutCards(facts);
        products.forEach(product -> cards.add(product.cell(), product.name(), product.best()));
        top.cards(!cards.isEmpty(), cards::html).grid(new CandidateTable(facts, products).grid());
        ObjectiveText.addTo(top, facts, facts.featured().stream().map(CellResult::cell).toList(), RecordPage.ID);
        Map<String, List<Prose>> lists = new LinkedHashMap<>();
        lists.put(products.stream().anyMatch(Product::best) ? "Why not the others" : "Reasons", products.stream()
                .flatMap(product -> reason(product).map(text -> line(product, "verdicts", text)).stream()).toList());
        lists.put("Ask the vendor", questions());
        top.lists(lists);
        RunNotes.addOrigins(top, facts);

        new ApplicationSection(facts).summarize(top);
        new ProcedureText(facts).summarize(top, false);
        new KernelAdvice(facts).findings().forEach(top::text);
        String hidden = more == 0 ? "" : "Products not shown here: " + more + " (see Verdicts). ";
        String method = caveats.method();
        top.note((method + " " + Terms.key(page.firstScreen() + " " + method) + " " + hidden + (documented.isEmpty()
                ? ""
                : "The sections below also quote documentation for "
                        + Words.count(documented.size(), "unmeasured product.", "unmeasured products.")))
                .strip());
    }

    private Prose line(Product product, String link, String text) {
        return products.size() == 1 ? Prose.of(text) : new Prose().figure(product.name() + ":", link).text(" " + text);
    }

    private Optional<String> reason(Product product) {
        if (!product.assessment().passes()) {
            return Optional.of(Reasons.of(product).get(0));
        }
        if (ScenarioFigures.onlySchedules(facts.analysis.figures())) {
            return product.assessment().evaluation().result(Criterion.RTO).filter(CriterionResult::met).map(
                    rto -> "Reads and writes: " + ObjectiveText.evidence(facts.header(), product.cell(), rto) + ".");
        }
        Optional<String> unproven = new ToleranceText(facts).whyUnproven(product.assessment());
        if (unproven.isPresent()) {
            return unproven;
        }
        return products.stream().filter(winner -> winner.best() && !product.best() && winner.competesWith(product))
                .findFirst().flatMap(winner -> product.contest().orElseThrow().basis() == Contest.Basis.YEARLY_DOWNTIME
                        ? Optional.of("Expected write downtime is "
                                + Numbers.duration(product.assessment().yearlyDowntime()) + " a year, against "
                                + Numbers.duration(winner.assessment().yearlyDowntime()) + ".")
                        : Differences.lag(winner, product, products.size() <= MOST_WITH_EVIDENCE));
    }

    /** Each product gets its gravest question before any gets a second. */
    private List<Prose> questions() {
        List<List<String>> all = products.stream().map(one -> VendorQuestions.of(facts, one.cell())).toList();
        Map<String, Product> chosen = new LinkedHashMap<>();
        for (int rank = 0; rank < MOST_QUESTIONS; rank++) {
            for (int product = 0; product < products.size(); product++) {
                if (rank < all.get(product).size()) {
                    chosen.putIfAbsent(all.get(product).get(rank), products.get(product));
                }
            }
        }
        return chosen.entrySet().stream().limit(MOST_QUESTIONS)
                .sorted(Comparator.comparingInt(one -> products.indexOf(one.getValue())))
                .map(one -> line(one.getValue(), RecordPage.ID, one.getKey())).toList();
    }
}
