package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Twin;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Setting;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.KernelAdvice;
import dev.longhaul.results.page.section.RecoveryText;
import dev.longhaul.results.page.section.ServiceSummary;
import dev.longhaul.results.page.section.ToleranceText;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.page.text.RunNotes;
import dev.longhaul.results.page.text.ServiceText;
import dev.longhaul.results.page.text.VerdictWords;
import dev.longhaul.results.verdict.Status;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The first screen of a run that compares timeouts or products. */
final class Summary {
    /** With more configurations, a tile gives its reason only if the verdict is bad, to fit the first screen. */
    private static final int EXPLAINED_TILES = 12;

    private final Facts facts;

    Summary(Facts facts) {
        this.facts = facts;
    }

    void addTo(Section top) {
        ObjectiveText.addTo(top, facts, facts.featured().stream().map(CellResult::cell).toList(), "objectives");
        if (facts.soleByTarget().isPresent()) {
            new ServiceSummary(facts, facts.soleByTarget().get()).addTo(top);
            return;
        }
        if (facts.products() || facts.severalFills()) {
            products(top);
        } else {
            costs(top);
            verdicts(top);
        }
        new ToleranceText(facts).summary().forEach(top::text);
        new KernelAdvice(facts).findings().forEach(top::text);
        top.strip(SafetySummary.checks(facts));
        if (!top.isEmpty() && facts.analysis.cells().stream().anyMatch(result -> !result.trials().isEmpty())) {
            top.note(legend());
        }
    }

    private void products(Section top) {
        ChoiceNames names = new ChoiceNames(facts.header());
        List<CellResult> rows = facts.worlds().stream().flatMap(topology -> facts.usual(topology).stream()
                .sorted(Comparator.comparing(result -> result.cell().yardstick()))).toList();
        String only = facts.worlds().size() == 1 ? facts.worlds().get(0) : "";
        Grid grid = new CostTable(facts, rows).grid("System", result -> {
            Status status = facts.status(result);
            return Value.of(names.of(result.cell())).status(status)
                    .note((only.isEmpty() ? result.cell().world() + " · " : "") + status.label());
        });
        if (!grid.isEmpty()) {
            String roundTrips = roundTrips(only);
            top.heading((rows.size() == 1 || facts.severalFills() ? "Results" : "Systems compared")
                    + (roundTrips.isEmpty() ? "" : " in " + only + " (" + roundTrips + ")"));
            top.grid(grid).note(gaps(rows));
        }
        top.list(facts.byTarget().stream().map(result -> new Prose().figure(result.cell().world(), "faults")
                .text(": " + ServiceText.headline(result.targets()) + ".")).toList());
        if (facts.products()) {
            String condition = ProbeText.loadBalancer(facts, rows.stream().map(CellResult::cell).toList());
            top.text(Prose.of((condition + " See also the ").stripLeading()).link("decision page", PageFiles.DECISION)
                    .text("."));
        }
    }

    private void costs(Section top) {
        List<CellResult> rows = facts.featured();
        List<String> settings = rows.stream().map(result -> facts.text(result.cell())).distinct().toList();
        Grid grid = new CostTable(facts, rows).grid("Topology",
                result -> Value.of(result.cell().world()).note(roundTrips(result.cell().world()))
                        .note(settings.size() == 1 ? "" : "timeouts " + facts.text(result.cell())));
        if (!grid.isEmpty()) {
            top.heading("Cost of latency" + (settings.size() == 1 ? " with " + settings.get(0) + " timeouts" : ""))
                    .grid(grid).note(gaps(rows));
        }
    }

    private String gaps(List<CellResult> rows) {
        return String.join(" ",
                FigureText.gaps(facts.header(), rows.stream().map(row -> facts.figures(row.cell())).toList()));
    }

    private String roundTrips(String topology) {
        return facts.world(topology).map(RunNotes::roundTrips).orElse("");
    }

    private void verdicts(Section top) {
        List<Setting> settings = facts.settings();
        if (settings.isEmpty()) {
            return;
        }
        Grid grid = new Grid(Stream.concat(Stream.of(""), settings.stream().map(Setting::text)).map(Value::of).toList())
                .tiles();
        boolean crowded = settings.size() * facts.worlds().size() > EXPLAINED_TILES;
        for (String topology : facts.worlds()) {
            grid.row(Stream.concat(Stream.of(Value.of(topology)),
                    settings.stream().map(setting -> facts.cell(topology, setting, facts.protections().get(0))
                            .map(result -> tile(result, crowded)).orElseGet(() -> Value.missing("Not tested"))))
                    .toList());
        }
        top.heading(settings.size() == 1 ? "Verdict" : "Election timeouts compared").grid(grid);
    }

    private Value tile(CellResult result, boolean crowded) {
        Status status = facts.status(result);
        boolean recommended = facts.settings().size() > 1 && facts.evaluation().isRecommended(result.cell());
        return Value.of(status.label() + VerdictWords.simulated(facts.evaluation(result))).status(status)
                .highlight(recommended)
                .link("verdicts")
                .note(recommended && status.passes()
                        ? "Recommended"
                        : crowded && !facts.rejected(result) ? "" : Words.sentence(VerdictWords.reason(facts, result)));
    }

    private Prose legend() {
        Prose legend = Prose.of(("Times are medians. CI: 95% confidence interval. "
                + (CostTable.showsRecovery(facts) ? RecoveryText.caveat(facts) : ""))
                .strip());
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
