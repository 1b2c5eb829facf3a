package dev.longhaul.results.page.study;

import dev.longhaul.results.figure.run.Difference;
import dev.longhaul.results.figure.run.Difference.Answer;
import dev.longhaul.results.figure.statistics.Distance;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.chart.BarChart;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.study.Comparison.CellComparison;
import dev.longhaul.results.page.text.Backends;
import dev.longhaul.results.page.text.CommandText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ImitatedTimers;
import dev.longhaul.results.page.text.LinkNotes;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code comparison.html}: which figures differ between two runs, and which the trials cannot tell apart. */
public final class ComparisonPage {
    private static final int FIRST_SCREEN_ROWS = 8;
    private static final String CHANCE = "CI is the 95% confidence interval. Even equal figures are marked Different "
            + "about 5% of the time.";
    private static final Pattern DRAWN = Pattern.compile("write-downtime-.*|(mean-)?time-to-leader|elections");

    private final Comparison comparison;
    private final List<Change> changes;
    private final Facts first;
    private final Facts second;

    public ComparisonPage(Comparison comparison) {
        this.comparison = comparison;
        first = new Facts(comparison.before());
        second = new Facts(comparison.after());
        changes = Change.of(comparison, first, second);
    }

    /** Returns the text of {@code comparison.json}. */
    public String json() {
        return ComparisonJson.of(comparison, first, second, changes);
    }

    private List<Change> changes(CellComparison cell) {
        return changes.stream().filter(change -> change.cell().equals(cell.cell())).toList();
    }

    /** Returns the answer in one line. */
    public String title() {
        long changed = comparison.cells().stream().filter(this::verdictChanged).count();
        return differences() + (changed == 0 ? "" : ". " + Words.count(changed, "verdict", "verdicts") + " changed");
    }

    private boolean verdictChanged(CellComparison cell) {
        return cell.before().isPresent() && cell.after().isPresent()
                && first.status(cell.before().get()) != second.status(cell.after().get());
    }

    private String differences() {
        String runs = sameBackend()
                ? "the two runs"
                : "the " + first.header().backend() + " and " + second.header().backend() + " runs";
        long different = count(Answer.DIFFERENT);
        if (changes.isEmpty()) {
            return Words.sentence(runs) + " have no measured figure in common";
        }
        if (different > 0) {
            return different + " of "
                    + Words.count(Stream.of(Answer.values()).mapToLong(this::count).sum(), "figure", "figures")
                    + (different == 1 ? " differs" : " differ") + " between " + runs;
        }
        return count(Answer.SAME) == 0 ? "Too few trials to compare " + runs : "No difference found between " + runs;
    }

    /** Returns all figures as a table for the terminal, grouped by configuration. */
    public String text() {
        List<List<String>> rows = new ArrayList<>(List.of(
                List.of("Figure", "First run", "Second run", "Second / first (CI)", "Result")));
        for (CellComparison cell : comparison.cells()) {
            if (!changes(cell).isEmpty()) {
                rows.add(List.of(first.label(cell.cell()), first.status(cell.before().orElseThrow()).label(),
                        second.status(cell.after().orElseThrow()).label(), "", ""));
            }
            changes(cell).forEach(one -> rows.add(List.of("  " + one.name(), brief(one.first()), brief(one.second()),
                    ratio(one).replace('–', '-') + interval(one).map(text -> " (" + text + ")").orElse(""),
                    answer(one))));
        }
        return changes.isEmpty()
                ? ""
                : TerminalText.table(rows, TerminalText.WIDTH).replace('\u00a0', ' ') + CHANCE + System.lineSeparator();
    }

    /** The page spells out a time of 0, which would widen the terminal's columns. */
    private static String brief(Change.Side side) {
        return side.text().replace(Words.BEFORE_LAST_UP, "0") + " n=" + side.n();
    }

    public Document document() {
        Document page = new Document("Longhaul run comparison · first run " + first.header().id() + " · second run "
                + second.header().id(), title());
        ImitatedTimers.addTo(page.top(), first.header(), second.header());
        LinkNotes.difference(first.header(), second.header()).ifPresent(note -> page.top().warning(Prose.of(note)));
        if (!changes.isEmpty()) {
            summary(page.top());
        }
        verdicts(page.section("verdicts", "Verdicts"));
        RecoveryComparison.write(page.section("recovery", "Recovery"), first, second);
        page.section("differences", "Ratios").charts(comparison.cells().stream()
                .filter(cell -> !changes(cell).isEmpty()).map(this::chart).toList());
        Section method = page.section("method", "Method");
        method.details("rules", "When two figures count as different").list(Stream.of(
                "Each ratio has a 95% confidence interval (CI): a bootstrap CI for times, and an exact CI for rates.",
                "Trials that share a real cluster are not independent, so Longhaul widens their CI. If a run started "
                        + "only one cluster, the CI cannot show how much a newly started cluster might differ.",
                "Two figures are marked “Same” if the whole CI of their ratio is between 0.9 and 1.1. They are also "
                        + "marked “Same” if the CI includes 1 and is between 0.8 and 1.2.",
                "Otherwise, two figures are marked “Different” if the CI does not include a ratio of 1.",
                "Figures that are neither “Different” nor “Same” are marked “Too few trials”. "
                        + "A median needs " + Difference.LEAST_FOR_MEDIAN
                        + " trials in each run, and a mean needs " + Difference.LEAST_FOR_MEAN + ".",
                "Counts, shares and maxima are marked “No test”, and are shown for information.",
                "With only a few trials, about 1 in 12 comparisons of equal figures is wrongly marked “Different”.",
                "The Kolmogorov-Smirnov distance compares two whole distributions, on a scale from 0 to 1. The table "
                        + "shows the range of distances that chance alone can explain (95% level). A distance above "
                        + "that range suggests that the distributions differ.")
                .map(Prose::of).toList());
        method.details("runs", "How each run was set up").table("The two runs", setup());
        return page;
    }

    private void summary(Section top) {
        top.strip(Stream.of(Answer.DIFFERENT, Answer.SAME, Answer.NOT_ENOUGH)
                .map(answer -> Value.of(answer(answer) + ": " + Words.count(count(answer), "figure", "figures"))
                        .link("differences"))
                .toList());
        Grid grid = new Grid(List.of(Value.of("Figure"), head("First", first), head("Second", second),
                Value.of("Second ÷ first").link("rules"), Value.of("Result")));
        changes.stream().sorted(Comparator.comparingDouble(Change::size).reversed()
                .thenComparing(one -> one.bounds().isEmpty())).limit(FIRST_SCREEN_ROWS)
                .forEach(one -> grid.row(List.of(
                        Value.of(one.name()).note(first.label(one.cell())).link(id(one.cell())),
                        Value.of(one.first().text()).note("n = " + Numbers.count(one.first().n())),
                        Value.of(one.second().text()).note("n = " + Numbers.count(one.second().n())),
                        Value.of(ratio(one)).note(interval(one).map(text -> "CI " + text).orElse("")),
                        one.differs() ? Value.of(answer(one)) : Value.missing(answer(one)))));
        top.heading(count(Answer.DIFFERENT) > 0 ? "Largest differences" : "Main figures");
        top.grid(grid).note(CHANCE);
    }

    private void verdicts(Section section) {
        Grid grid = new Grid(List.of(Value.of("Configuration"), head("First", first), head("Second", second),
                Value.of("Changed"))).compact();
        for (CellComparison cell : comparison.cells()) {
            Optional<Status> before = cell.before().map(first::status);
            Optional<Status> after = cell.after().map(second::status);
            boolean both = before.isPresent() && after.isPresent();
            grid.row(List.of(Value.of(first.label(cell.cell())), verdict(before), verdict(after),
                    verdictChanged(cell) ? Value.of("Yes") : Value.missing(both ? "No" : "–")));
        }
        section.grid(grid);
    }

    private static Value verdict(Optional<Status> status) {
        return status.map(known -> Value.of(known.label()).status(known)).orElse(Value.missing("Not in this run"));
    }

    private Picture chart(CellComparison cell) {
        Table data = new Table("Figure", "First run", "Second run", "n", "Second ÷ first", "95% CI", "Result");
        List<BarChart.Bar> bars = new ArrayList<>();
        for (Change one : changes(cell)) {
            data.row(one.name(), Table.Cell.of(one.first().text(), one.first().value()),
                    Table.Cell.of(one.second().text(), one.second().value()),
                    Numbers.count(one.first().n()) + " / " + Numbers.count(one.second().n()),
                    Table.Cell.of(ratio(one), one.ratio()), interval(one).orElse("–"), answer(one));
            if (one.answer().isPresent() && DRAWN.matcher(one.key()).matches()) {
                bars.add(new BarChart.Bar(
                        Words.sentence(one.name().replaceFirst(" time to leader|^Median write ", "")),
                        one.differs() ? 1 : 0, one.ratio(), one.bounds().map(Interval::low).orElse(Double.NaN),
                        one.bounds().map(Interval::high).orElse(Double.NaN), 1,
                        one.first().value() == 0 ? "0 in the first run" : answer(one)));
            }
        }
        for (Distance distance : cell.distances()) {
            data.row("Kolmogorov-Smirnov distance of time to leader, " + Change.fault(distance.about()), "–", "–", "–",
                    Table.Cell.of(Numbers.significant(distance.distance()), distance.distance()),
                    "0–" + Numbers.significant(distance.critical()),
                    distance.distance() > distance.critical() ? answer(Answer.DIFFERENT) : "No difference found");
        }
        String id = id(cell.cell());
        String title = first.label(cell.cell());
        String description = "Each bar is the second run’s figure divided by the first run’s, with its 95% confidence "
                + "interval. The dashed mark at 1 means no difference.";
        return new Picture(id, title, description,
                BarChart.draw(id, title, description, "downtime, time to leader: second ÷ first", bars), false, data);
    }

    private Table setup() {
        Table table = new Table("", "First run", "Second run");
        row(table, "Status", run -> run.run().header().status());
        row(table, "Backend", run -> backend(run.run().header()));
        row(table, "Clocks", Backends::clocks);
        row(table, "Backend details", run -> list(run.run().header().backendFacts(), Backends::name));
        row(table, "Versions", run -> list(run.run().header().versions(), Function.identity()));
        row(table, "Host", run -> list(run.run().header().machine(), Function.identity()));
        row(table, "Seed", run -> Long.toString(run.run().header().seed()));
        row(table, "Command", run -> CommandText.shown(run.run().header().command()));
        return table;
    }

    private void row(Table table, String name, Function<Analysis, String> fact) {
        table.row(name, fact.apply(first.analysis), fact.apply(second.analysis));
    }

    private static String backend(RunHeader run) {
        return run.backend() + (run.backendReason().isEmpty() ? "" : " (" + run.backendReason() + ")");
    }

    private static String list(Map<String, String> facts, Function<String, String> name) {
        return new TreeMap<>(facts).entrySet().stream().map(fact -> name.apply(fact.getKey()) + ": " + fact.getValue())
                .collect(Collectors.joining("; "));
    }

    private boolean sameBackend() {
        return first.header().backend().equals(second.header().backend());
    }

    private Value head(String which, Facts run) {
        return Value.of(which + " run").note(sameBackend() ? "" : run.header().backend());
    }

    private long count(Answer answer) {
        return changes.stream().filter(change -> change.answer().equals(Optional.of(answer))).count();
    }

    private String id(Cell cell) {
        return "cell-" + comparison.cells().stream().map(CellComparison::cell).toList().indexOf(cell);
    }

    private static String ratio(Change change) {
        return Double.isNaN(change.ratio()) ? "–" : Numbers.significant(change.ratio());
    }

    private static Optional<String> interval(Change change) {
        return change.bounds().map(one -> Numbers.significant(one.low()) + "–" + Numbers.significant(one.high()));
    }

    private static String answer(Change change) {
        return change.answer().map(ComparisonPage::answer).orElse("No test");
    }

    private static String answer(Answer answer) {
        return switch (answer) {
            case SAME -> "Same";
            case DIFFERENT -> "Different";
            case NOT_ENOUGH -> "Too few trials";
        };
    }
}
