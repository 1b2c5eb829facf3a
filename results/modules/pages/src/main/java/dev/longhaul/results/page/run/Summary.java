package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Twin;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.section.KernelAdvice;
import dev.longhaul.results.page.section.RecoveryText;
import dev.longhaul.results.page.section.ServiceSummary;
import dev.longhaul.results.page.section.ToleranceText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.ServiceText;
import dev.longhaul.results.verdict.Status;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The first screen of a run that compares timeouts or products. */
final class Summary {
    private final Facts facts;

    Summary(Facts facts) {
        this.facts = facts;
    }

    void addTo(Section top) {
        ObjectiveText.addTo(top, facts, facts.featured().stream().map(CellResult::cell).toList(), "objectives");
        Grid table = SummaryTable.of(facts);
        top.grid(table).note((SummaryTable.legend(facts) + " " + gaps()).strip());
        if (facts.products()) {
            products(top);
        }
        if (facts.soleByTarget().isPresent()) {
            new ServiceSummary(facts, facts.soleByTarget().get()).addTo(top);
            return;
        }
        new ToleranceText(facts).summary().forEach(top::text);
        new KernelAdvice(facts).findings().forEach(top::text);
        top.strip(SafetySummary.checks(facts));
        if (facts.analysis.cells().stream().anyMatch(result -> !result.trials().isEmpty())) {
            top.note(legend());
        }
    }

    private void products(Section top) {
        Candidates candidates = Candidates.of(facts);
        Map<String, List<Prose>> lists = new LinkedHashMap<>();
        lists.put(candidates.reasonsHeading(), candidates.reasons());
        lists.put("Ask the vendor", candidates.questions());
        top.lists(lists);
        if (facts.soleByTarget().isEmpty()) {
            top.list(facts.byTarget().stream().map(result -> new Prose().figure(facts.name(result.cell()), "faults")
                    .text(": " + ServiceText.headline(result.targets()) + ".")).toList());
            top.text(Prose.of("See also the ").link("decision page", PageFiles.DECISION).text("."));
        }
    }

    private String gaps() {
        List<FigureSet> rows = facts.worlds().stream().flatMap(topology -> facts.usual(topology).stream())
                .map(row -> facts.figures(row.cell())).toList();
        return String.join(" ", FigureText.gaps(facts.header(), rows));
    }

    private Prose legend() {
        Prose legend = Prose.of(((SummaryTable.showsOutages(facts) ? "" : "Times are medians. ")
                + "CI: 95% confidence interval. "
                + (FigureColumns.showsRecovery(facts) ? RecoveryText.caveat(facts) : "")).strip());
        List<CellResult> shown = facts.products() ? List.of() : facts.featured();
        if (shown.stream().map(facts::status).anyMatch(Status.PROVISIONAL::equals)) {
            legend.text(" A pass is provisional until every objective is confirmed.");
        }
        if (shown.stream().anyMatch(result -> result.twin().filter(Twin::disagrees).isPresent())) {
            legend.text(" ").figure("The simulation disagrees", "simulation")
                    .text(" with some settings’ real trials, which prevail.");
        }
        if (shown.stream().anyMatch(result -> result.quiet().excused())) {
            legend.text(" Elections caused by ").figure("host stalls", "elections").text(" are not counted.");
        }
        return legend;
    }
}
