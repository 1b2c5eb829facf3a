package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.CoverageText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.LinkText;
import dev.longhaul.results.page.text.RunNotes;
import dev.longhaul.results.page.text.VerdictWords;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.CriterionResult.Silence;
import dev.longhaul.results.verdict.Ranking;
import dev.longhaul.results.verdict.Status;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The first table of a run. The console and all pages print this one object. */
public final class SummaryTable {
    /** The reasons for good verdicts would not fit beside more rows. */
    private static final int EXPLAINED_ROWS = 12;

    /** A column beside the names and the verdicts. */
    record Column(Value head, Function<Product, Value> cell) {}

    private final Facts facts;
    private final Map<String, List<Product>> byTopology = new LinkedHashMap<>();
    private final List<Product> rows;

    private SummaryTable(Facts facts) {
        this.facts = facts;
        if (facts.products()) {
            for (Ranking ranking : facts.evaluation().rankings()) {
                Stream<Assessment> ranked = Stream.concat(ranking.products().stream(), ranking.references().stream());
                byTopology.put(ranking.topology(), ranked.map(one -> product(one.cell())).toList());
            }
        } else {
            facts.worlds().forEach(topology -> byTopology.put(topology,
                    facts.cells(topology).stream().map(one -> product(one.cell())).toList()));
        }
        byTopology.values().removeIf(List::isEmpty);
        rows = byTopology.values().stream().flatMap(List::stream).toList();
    }

    /** Returns a row for each configuration. */
    public static Grid of(Facts facts) {
        return new SummaryTable(facts).grid();
    }

    /** Returns whether the columns are those of a choice between products, and not those of their figures. */
    public static boolean showsOutages(Facts facts) {
        boolean judgedByService = facts.products() || ScenarioFigures.onlySchedules(facts.analysis.figures());
        return judgedByService && facts.evaluation().assessments().stream()
                .flatMap(one -> one.confidence().outages().stream())
                .anyMatch(outage -> Downtime.measures(outage.kind()));
    }

    /** Returns what a reader must know to read the table, or nothing. */
    public static String legend(Facts facts) {
        return (figuresLegend(facts) + stoppedLegend(facts)).strip();
    }

    private static String stoppedLegend(Facts facts) {
        List<Cell> stopped = facts.featured().stream().map(CellResult::cell).filter(facts.evaluation()::wasStopped)
                .toList();
        if (stopped.isEmpty()) {
            return "";
        }
        boolean mayBeWorse = stopped.stream().anyMatch(cell -> CoverageText.mayBeWorse(facts, cell));
        return " Stopped: testing ended after the candidate was ruled out"
                + (mayBeWorse ? ", and further faults could show worse. " : ". ") + CoverageText.TEST_FULLY;
    }

    private static String figuresLegend(Facts facts) {
        if (!showsOutages(facts)) {
            return FigureColumns.legend(facts);
        }
        boolean timed = facts.featured().stream().anyMatch(one -> !one.writes().isEmpty());
        boolean ranked = facts.evaluation().assessments().stream().anyMatch(one -> !one.rankedDowntime().isEmpty());
        boolean probesOnly = facts.featured().stream()
                .anyMatch(one -> LinkText.differsFromWorkload(one.targets().covered()));
        // The column's heading says as much, so a committee needs this only before an exception.
        String scope = "The worst outage covers all tested requests and faults.";
        return (facts.isForCommittee() && !probesOnly ? "" : scope)
                + (probesOnly ? " While a link is cut, it covers only the probes." : "")
                + (ranked ? " Typical downtime is the median of a candidate’s slowest kinds of failover." : "")
                + (timed ? " Latency is for the slowest measured pair of client site and leader site." : "");
    }

    /** Returns the silence that a setting tolerates, if the table shows that in place of a count of zero elections. */
    public static Optional<Silence> toleratedSilence(Facts facts, FigureSet row) {
        if (!facts.comparesTimeouts() || !row.get(Figures.SPURIOUS_ELECTIONS).measured()) {
            return Optional.empty();
        }
        return facts.evaluation(row.result()).result(Criterion.SPURIOUS_ELECTIONS).flatMap(CriterionResult::tolerated)
                .filter(silence -> silence.nanos() > 0);
    }

    private Product product(Cell cell) {
        return new Product(facts, facts.evaluation().assessment(cell), facts.text(cell));
    }

    private Grid grid() {
        List<Column> columns = showsOutages(facts)
                ? new CandidateColumns(facts, rows).all()
                : new FigureColumns(facts, rows).all();
        Value corner = Value.of(facts.products() ? "Candidate" : "Election timeouts");
        Grid grid = new Grid(row(corner, columns.stream().map(Column::head), Value.of("Verdict")));
        boolean grouped = !facts.products() || byTopology.size() > 1;
        byTopology.forEach((topology, products) -> {
            if (grouped) {
                grid.group(Value.of(topology).note(facts.world(topology).map(RunNotes::roundTrips).orElse("")));
            }
            products.forEach(product -> grid.row(row(label(product).indent(grouped),
                    columns.stream().map(column -> column.cell.apply(product)), verdict(product))));
        });
        return (showsOutages(facts) ? grid : grid.compact()).styled("summary");
    }

    private static List<Value> row(Value name, Stream<Value> figures, Value verdict) {
        return Stream.of(Stream.of(name), figures, Stream.of(verdict)).flatMap(Function.identity()).toList();
    }

    private Value label(Product product) {
        return product.isReference()
                ? Value.missing(product.name()).note("A reference, not a product")
                : Value.of(product.name()).highlight(isRecommended(product));
    }

    private boolean isRecommended(Product product) {
        return product.best() && (facts.products() || facts.settings().size() > 1);
    }

    private Value verdict(Product product) {
        Status status = product.status();
        Value verdict = Value.of(status.label()).status(status).link(facts.products() ? "candidates" : "verdicts");
        if (facts.comparesTimeouts()) {
            verdict.note(VerdictWords.simulated(product.assessment().evaluation()).strip());
        }
        if (isRecommended(product) && status.passes()) {
            return verdict.note("Recommended");
        }
        if (facts.evaluation().wasStopped(product.cell())) {
            return verdict.note("Ruled out; testing stopped").terse(" (stopped)");
        }
        // Products have a list of reasons below the table.
        boolean explained = facts.comparesTimeouts() && status != Status.CONTROL
                && (rows.size() <= EXPLAINED_ROWS || status.rejects());
        return verdict.note(explained ? Words.sentence(VerdictWords.reason(facts, product.figures().result())) : "");
    }
}
