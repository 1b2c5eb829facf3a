package dev.longhaul.results.report.decision;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.decision.Documented;
import dev.longhaul.results.evaluation.Assessment;
import dev.longhaul.results.evaluation.Confidence;
import dev.longhaul.results.evaluation.Criterion;
import dev.longhaul.results.evaluation.CriterionResult;
import dev.longhaul.results.evaluation.Ranking;
import dev.longhaul.results.evaluation.Status;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.MissRate;
import dev.longhaul.results.measure.summary.ScenarioFigures;
import dev.longhaul.results.record.MergedParts;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.report.application.ApplicationSection;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Grid;
import dev.longhaul.results.report.page.ObjectiveText;
import dev.longhaul.results.report.page.Prose;
import dev.longhaul.results.report.page.RunNotes;
import dev.longhaul.results.report.page.Section;
import dev.longhaul.results.report.page.Value;
import dev.longhaul.results.report.page.Words;
import dev.longhaul.results.report.procedure.ProcedureText;
import dev.longhaul.results.report.recovery.KernelAdvice;
import dev.longhaul.results.report.recovery.RecoveryText;
import dev.longhaul.results.report.tolerance.ToleranceText;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The whole answer in one screen: the objectives, the confidence, the chart, and the products side by side. */
final class FirstScreen {
    /** With more products, the table has a row for each and no notes. */
    private static final int MOST_COLUMNS = 3;
    /** With more products, there is no room for the difference between the two best; its section has it. */
    private static final int MOST_WITH_DIFFERENCE = 6;
    /** A higher bound on the miss rate tells the reader nothing, so only the Limits section gives it. */
    private static final double INFORMATIVE_BOUND = 0.5;
    /** Nine trials without a miss reach this bound. */
    private static final double MODERATE_BOUND = 0.3;
    private static final String UNEQUAL_TIMEOUTS = "Longer election timeouts mean longer downtime. Test others with "
            + "-Dtimeouts.";

    private final Facts facts;
    private final List<Product> products;

    FirstScreen(Facts facts, List<Product> products) {
        this.facts = facts;
        this.products = products;
    }

    /** @param more the number of products that only the sections show */
    void write(Section top, int more, List<Documented> documented) {
        RunNotes.addWarnings(top, facts);
        if (new ApplicationSection(facts).summarize(top)) {
            return;
        }
        ObjectiveText.addTo(top, facts, facts.featured().stream().map(CellResult::cell).toList(), RecordPage.ID);
        top.warning(confidence());
        if (ScenarioFigures.onlySchedules(facts.analysis)) {
            top.list(products.stream().flatMap(product -> product.assessment().evaluation().result(Criterion.RTO)
                    .filter(CriterionResult::met).map(rto -> Prose.of(product.name() + ", reads and writes: "
                            + ObjectiveText.evidence(facts.header(), product.cell(), rto) + "."))
                    .stream()).toList());
        }
        new ProcedureText(facts).summarize(top, false);
        reasons(top);
        DowntimeChart.of(facts, "write-downtime", products).ifPresent(top::chart);
        List<Column> columns = new ArrayList<>();
        Set<String> unmeasured = new LinkedHashSet<>();
        for (Column column : Column.headline(facts)) {
            if (products.stream()
                    .allMatch(product -> column.answer().apply(product).text.equals(Answer.NOT_MEASURED))) {
                unmeasured.add(column.isRecovery() && !columns.contains(Column.RECOVERY)
                        ? "recovery"
                        : column.head(facts).toLowerCase(Locale.ROOT).replace(",", " after a"));
            } else {
                columns.add(column);
            }
        }
        boolean few = products.size() <= MOST_COLUMNS;
        top.grid(few ? productColumns(columns) : productRows(columns));
        top.list(products.stream().filter(product -> few && !product.assessment().passes()).map(
                product -> new Prose().figure(product.name(), "verdicts").text(": " + Reasons.of(product).get(0)))
                .toList());
        top.note(Stream
                .of(few ? "" : legend(columns), RecoveryText.caveat(facts), categories(),
                        Ranking.timeoutsDiffer(products.stream().map(Product::assessment).toList())
                                ? UNEQUAL_TIMEOUTS
                                : "",
                        more == 0 ? "" : "Products not shown here: " + more + " (see Verdicts).",
                        unmeasured.isEmpty() || columns.isEmpty() || ScenarioFigures.onlySchedules(facts.analysis)
                                ? ""
                                : "Not measured: " + String.join(", ", unmeasured) + ".",
                        documented.isEmpty()
                                ? ""
                                : "The sections below also quote documentation for "
                                        + Words.count(documented.size(), "unmeasured product.", "unmeasured products."))
                .filter(note -> !note.isEmpty()).collect(Collectors.joining(" ")));
    }

    private void reasons(Section top) {
        ToleranceText tolerance = new ToleranceText(facts);
        new Differences(facts, products).ofBest()
                .filter(any -> products.size() <= MOST_WITH_DIFFERENCE && !tolerance.isForecast()).ifPresent(top::text);
        tolerance.summary().forEach(top::text);
        new KernelAdvice(facts).findings().forEach(top::text);
    }

    /** Explains why the fastest product is not recommended over all others. */
    private String categories() {
        RunHeader run = facts.header();
        if (facts.evaluation().rankings().stream().allMatch(ranking -> ranking.byCategory(run).size() < 2)) {
            return "";
        }
        List<String> categories = facts.featured().stream()
                .map(one -> run.system(one.cell()).map(SystemRecord::category).orElse("")).distinct().toList();
        return categories.contains("")
                ? "For a recommendation, give alternatives the same “category” in their YAML files."
                : "These products do different jobs (" + String.join(", ", categories)
                        + "), so none is recommended overall.";
    }

    private Prose confidence() {
        RunHeader run = facts.header();
        IntSummaryStatistics n = products.stream().flatMapToInt(product -> product.assessment().trials())
                .summaryStatistics();
        OptionalDouble missRate = products.stream().map(Product::assessment).filter(Assessment::passes)
                .flatMap(product -> product.confidence().claims().stream())
                .filter(claim -> claim.objective() == Criterion.RTO && claim.needsConfidence() && claim.trials() > 0)
                .mapToDouble(Confidence.Claim::upperBound).max();
        Prose text = new Prose();
        if (ScenarioFigures.onlySchedules(facts.analysis)) {
            text.strong("These results apply only to the faults in this run’s schedule.");
        } else if (n.getCount() == 0) {
            text.strong("No failover was measured.");
        } else {
            // A miss is conclusive after one trial; only a pass needs many.
            String level = missRate.isEmpty() ? "Based on " : level(missRate.getAsDouble()) + " confidence: ";
            text.figure(level + (n.getMin() == n.getMax() ? "" : n.getMin() + " to ")
                    + Words.count(n.getMax(), "trial", "trials") + " per fault.", "limits");
        }
        missRate.ifPresent(bound -> text.text(remainingRisk(bound)));
        // A scenario plans no leader kills, and refuses -Dadd.
        boolean repeatable = n.getCount() > 0
                || run.cells().stream().anyMatch(planned -> planned.trials().containsKey(TrialKind.KILL));
        if (!repeatable || Shard.of(run).isPresent()) {
            return text;
        }
        // Shards and merged runs refuse -Dadd too.
        return MergedParts.byHost(run).isEmpty()
                ? text.text(" To add trials, run ").code(addTrials())
                : text.text(" To add trials, run ").code(run.command().replaceAll(" -Dseed=\\S+", ""))
                        .text(", and merge that run with the original parts.");
    }

    /** The bound decides, and not the number of trials, because a trial that ended too early proves nothing. */
    private static String level(double bound) {
        return bound <= MissRate.TOLERATED ? "High" : bound <= MODERATE_BOUND ? "Moderate" : "Low";
    }

    private static String remainingRisk(double bound) {
        return bound < INFORMATIVE_BOUND
                ? " A product that passed could still miss the RTO in up to " + Numbers.percent(bound)
                        + " of failures (95% confidence)."
                : " A product that passed might still miss the RTO.";
    }

    /** The page may be shared, so it shows no path of this host. The same seed would repeat the same trials. */
    private String addTrials() {
        String usual = "results/runs/" + facts.header().id();
        boolean there = facts.analysis.run().directory().toAbsolutePath().normalize().endsWith(usual);
        return facts.header().command().replaceAll(" -D(seed|add)=.*?(?= -D|$)", "")
                + " -Dadd=" + (there ? usual : "PATH/TO/" + facts.header().id());
    }

    private Grid productColumns(List<Column> columns) {
        Grid grid = new Grid(line(Value.of("Figure").note(medians(columns)), products,
                product -> name(product).note(
                        (product.best() && products.size() > 1 ? "Recommended · " : "") + product.status().label())))
                .compact();
        columns.forEach(column -> grid.row(line(
                head(column).note(column == Column.RECOVERY ? "of the healed node" : ""), products,
                product -> column.answer().apply(product).brief(product.cell()).link(column.section()))));
        if (!facts.nobodyLeads() && !facts.backend().existingCluster()) {
            grid.row(line(Product.timeoutsHead(), products,
                    product -> product.timeouts().brief(product.cell()).link("verdicts")));
        }
        return grid;
    }

    private Grid productRows(List<Column> columns) {
        Grid grid = new Grid(line(Value.of("Product"), columns, this::head)).compact();
        products.forEach(product -> grid.row(line(name(product), columns,
                column -> column.answer().apply(product).terse(product.cell()).link(column.section()))));
        return grid;
    }

    private static Value name(Product product) {
        return Value.of(product.name()).status(product.status()).highlight(product.best()).link("verdicts");
    }

    private Value head(Column column) {
        return column.heading(facts, products);
    }

    private static String medians(List<Column> columns) {
        return "downtime" + (columns.contains(Column.RECOVERY) ? ", recovery" : "") + " and latency are medians";
    }

    private String legend(List<Column> columns) {
        return products.stream().map(Product::status).distinct().sorted().map(Status::text)
                .collect(
                        Collectors.joining(" · ", "",
                                " · – Not measured. " + Words.sentence(medians(columns)) + " for the slowest region."));
    }

    static <T> List<Value> line(Value label, List<T> items, Function<T, Value> value) {
        return Stream.concat(Stream.of(label), items.stream().map(value)).toList();
    }
}
