package dev.longhaul.results.report.run;

import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.Twin;
import dev.longhaul.results.report.Report;
import dev.longhaul.results.report.decision.DecisionTitle;
import dev.longhaul.results.report.page.ChoiceNames;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Grid;
import dev.longhaul.results.report.page.Prose;
import dev.longhaul.results.report.page.RunNotes;
import dev.longhaul.results.report.page.Section;
import dev.longhaul.results.report.page.ServiceText;
import dev.longhaul.results.report.page.Setting;
import dev.longhaul.results.report.page.Status;
import dev.longhaul.results.report.page.Value;
import dev.longhaul.results.report.page.VerdictWords;
import dev.longhaul.results.report.page.Words;
import dev.longhaul.results.report.recovery.KernelAdvice;
import dev.longhaul.results.report.recovery.RecoveryText;
import dev.longhaul.results.report.section.ServiceSummary;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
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
        if (facts.soleProject().isPresent()) {
            new ServiceSummary(facts, facts.soleProject().get()).addTo(top);
            return;
        }
        if (facts.products() || facts.severalFills()) {
            products(top);
        } else {
            confidence(top);
            costs(top);
            verdicts(top);
        }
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
            Status status = facts.products() ? DecisionTitle.status(facts, result.cell()) : Status.of(result);
            return Value.of(names.of(result.cell())).status(status)
                    .note((only.isEmpty() ? result.cell().world() + " · " : "") + status.label());
        });
        if (!grid.isEmpty()) {
            String roundTrips = roundTrips(only);
            top.heading((rows.size() == 1 || facts.severalFills() ? "Results" : "Systems compared")
                    + (roundTrips.isEmpty() ? "" : " in " + only + " (" + roundTrips + ")"));
            top.grid(grid);
        }
        top.list(facts.projects().stream().map(result -> new Prose().figure(result.cell().world(), "faults")
                .text(": " + ServiceText.headline(result.project().orElseThrow()) + ".")).toList());
        if (facts.products()) {
            top.text(Prose.of("The ").link("decision page", Report.DECISION)
                    .text(" judges each system against the RTO and RPO, for every kind of failure."));
        }
    }

    /** Says how much evidence supports a recommendation that passes in every topology. */
    private void confidence(Section top) {
        if (!statesConfidence()) {
            return;
        }
        IntSummaryStatistics n = failovers();
        boolean simulated = facts.backend().simulated();
        top.text(new Prose().strong("Confidence:").text(" " + (n.getMin() == n.getMax() ? "" : n.getMin() + " to ")
                + Words.count(n.getMax(), simulated ? "simulated failover" : "real failover",
                        simulated ? "simulated failovers" : "real failovers")
                + (n.getCount() > 1 ? " per topology. " : ". ")).figure(confirmation(), "objectives"));
    }

    private String confirmation() {
        if (described().stream().map(Status::of).allMatch(Status.PASS::equals)) {
            return "All objectives are confirmed.";
        }
        List<String> open = described().stream().flatMap(result -> VerdictWords.unconfirmed(result).stream())
                .distinct().toList();
        return open.isEmpty()
                ? "No long simulation confirms the result."
                : "Not yet confirmed: " + Words.list(open) + ".";
    }

    private boolean statesConfidence() {
        return !facts.severalFills() && failovers().getMax() > 0
                && described().stream().map(Status::of).allMatch(Status::passes);
    }

    private IntSummaryStatistics failovers() {
        return described().stream().mapToInt(result -> facts.figures(result.cell()).timeToLeader().n())
                .summaryStatistics();
    }

    private List<CellResult> described() {
        return facts.worlds().stream().flatMap(topology -> described(topology).stream()).toList();
    }

    private void costs(Section top) {
        List<CellResult> rows = described();
        List<String> settings = rows.stream().map(result -> facts.text(result.cell())).distinct().toList();
        Grid grid = new CostTable(facts, rows).grid("Topology",
                result -> Value.of(result.cell().world()).note(roundTrips(result.cell().world()))
                        .note(settings.size() == 1 ? "" : "timeouts " + facts.text(result.cell())));
        if (!grid.isEmpty()) {
            top.heading("Cost of latency" + (settings.size() == 1 ? " with " + settings.get(0) + " timeouts" : ""))
                    .grid(grid);
        }
    }

    /** Returns the recommended configuration, or else the one with the longest timeouts that did not fail. */
    private Optional<CellResult> described(String topology) {
        List<CellResult> tested = facts.usual(topology);
        return facts.recommended(topology)
                .or(() -> tested.stream().filter(result -> !Facts.rejected(result)).reduce((shorter, longer) -> longer))
                .or(() -> tested.stream().reduce((shorter, longer) -> longer));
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
        Status status = Status.of(result);
        boolean recommended = facts.settings().size() > 1 && facts.isRecommended(result.cell());
        return Value.of(status.label() + VerdictWords.simulated(result)).status(status).highlight(recommended)
                .link("verdicts")
                .note(recommended && status.passes()
                        ? "Recommended"
                        : crowded && !Facts.rejected(result) ? "" : Words.sentence(VerdictWords.reason(facts, result)));
    }

    private Prose legend() {
        Prose legend = Prose.of(("Times are medians. CI: 95% confidence interval. " + RecoveryText.caveat(facts))
                .strip());
        List<CellResult> shown = facts.products() ? List.of() : described();
        if (shown.stream().map(Status::of).anyMatch(Status.PROVISIONAL::equals) && !statesConfidence()) {
            legend.text(" A pass is provisional if the run was too short to confirm every objective.");
        }
        if (shown.stream().anyMatch(result -> result.twin().filter(Twin::disagrees).isPresent())) {
            legend.text(" ").figure("The simulation disagrees", "simulation")
                    .text(" with the real trials of some settings. Those settings are judged by real trials only.");
        }
        if (shown.stream().anyMatch(result -> result.quiet().excused())) {
            legend.text(" Elections caused by ").figure("host stalls", "elections").text(" are not counted.");
        }
        return legend;
    }
}
