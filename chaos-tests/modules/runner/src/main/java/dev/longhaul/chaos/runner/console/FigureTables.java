package dev.longhaul.chaos.runner.console;

import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.run.RecoveryTimes;
import dev.longhaul.results.figure.run.RecoveryTimes.Stage;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.run.SummaryTable;
import dev.longhaul.results.page.section.KernelAdvice;
import dev.longhaul.results.page.section.RecoveryText;
import dev.longhaul.results.page.section.ToleranceSection;
import dev.longhaul.results.page.section.ToleranceText;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.CriterionResult.Silence;
import dev.longhaul.results.verdict.Status;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the {@link FigureSet} of a run for the console, with one row per configuration. It computes no figure. */
final class FigureTables {
    private static final String NONE = "-";

    private record Column(String head, Function<FigureSet, String> value) {}

    private final Facts facts;
    private final boolean verbose;
    private final List<FigureSet> all;

    FigureTables(Facts facts, boolean verbose) {
        this.facts = facts;
        this.verbose = verbose;
        all = facts.analysis.cells().stream().filter(result -> !facts.byTarget().contains(result))
                .map(result -> facts.figures(result.cell())).toList();
    }

    /** Returns whether one table must do: a comparison of timeouts has many rows. */
    boolean brief() {
        return !verbose && facts.comparesTimeouts();
    }

    /** The summary that the pages begin with. */
    String main() {
        Grid summary = SummaryTable.of(facts);
        if (summary.isEmpty()) {
            return "";
        }
        String table = encodable(summary.terminal().replace('–', '-'));
        boolean computed = all.stream().flatMap(row -> tolerated(row).stream())
                .anyMatch(silence -> silence.source().equals(Silence.COMPUTED));
        String notMeasured = computed ? " * Simulated, or computed from the timers." : " * Simulated.";
        String legend = SummaryTable.legend(facts) + (table.contains("*") ? notMeasured : "")
                + (table.contains("^") ? " ^ Until the heal." : "");
        return table + Stream.concat(definitions(), Stream.of(legend.strip())).filter(note -> !note.isEmpty())
                .map(note -> TerminalText.paragraph(note) + System.lineSeparator()).collect(Collectors.joining());
    }

    private Stream<String> definitions() {
        if (!verbose || SummaryTable.showsOutages(facts)) {
            return Stream.empty();
        }
        List<Figure> shown = Figures.columns(all, Figures.SERVICE_RECOVERY, Figures.REDUNDANCY_RECOVERY,
                Figures.CATCH_UP, Figures.TOLERANCE, Figures.EXPECTED_ELECTIONS, Figures.EXPECTED_DOWNTIME,
                Figures.READ_DOWNTIME.getFirst());
        boolean simulatedRates = shown.contains(Figures.SPURIOUS_ELECTIONS) && (facts.backend().simulated()
                || all.stream().anyMatch(row -> row.get(Figures.SPURIOUS_ELECTIONS).simulated()));
        return Stream.concat(shown.stream().map(figure -> FigureText.definition(figure, facts.header())),
                Stream.of(simulatedRates ? Words.SIMULATED_RATES : ""));
    }

    private Optional<Silence> tolerated(FigureSet row) {
        return SummaryTable.toleratedSilence(facts, row);
    }

    /** One table for each Compose project. The other tables leave these out. */
    String projects() {
        return facts.byTarget().stream().map(result -> ServiceTable.of(facts, result))
                .collect(Collectors.joining(System.lineSeparator()));
    }

    /** What the summary of products has no room for: their elections and split-brain. */
    String elections() {
        if (!SummaryTable.showsOutages(facts) || all.isEmpty()) {
            return "";
        }
        List<Column> columns = measured(Stream.of(Figures.TIME_TO_LEADER, Figures.SPURIOUS_ELECTIONS,
                Figures.SPLIT_BRAIN).map(figure -> column(figure.label(), figure)).toList());
        String table = columns.isEmpty() ? "" : table("Elections", columns);
        return table + (table.contains(FigureText.UNTIL_HEAL_MARK) ? "^ Until the heal." + System.lineSeparator() : "");
    }

    /** Write downtime by fault, which is how products are compared; empty for other runs without a region loss. */
    String downtime() {
        List<Column> writes = byFault(Figures.WRITE_DOWNTIME);
        List<Column> reads = byFault(Figures.READ_DOWNTIME);
        boolean wanted = verbose || namesSystems()
                || all.stream().anyMatch(figures -> !figures.writeDowntime(TrialKind.REGION_LOSS).isEmpty());
        String tables = (writes.isEmpty() ? "" : table("Median write downtime", writes))
                + (reads.isEmpty() ? "" : table("Median read downtime", reads));
        return wanted && !tables.isEmpty() ? tables + leaderlessNote() : "";
    }

    private List<Column> byFault(List<Figure> figures) {
        return measured(figures.stream().map(figure -> column(
                Words.sentence(Words.kind(figure.scope().fault().orElseThrow()).replace("leader ", "")), figure))
                .toList());
    }

    /** Recovery by partition length, or else the headline of each product and recommended setting; then any advice. */
    String recovery() {
        List<List<String>> rows = new ArrayList<>();
        for (FigureSet figures : all) {
            Cell cell = figures.result().cell();
            Optional<RecoveryTimes> headline = figures.recovery(Stage.SERVICE)
                    .filter(any -> facts.products() || facts.hasBestTimeouts(cell))
                    .filter(any -> !brief() || !RecoveryTimes.optimistic(facts.header()));
            figures.recoveries().stream().filter(times -> times.fixedLength() || headline.equals(Optional.of(times)))
                    .forEach(times -> rows.add(List.of("  " + new ChoiceNames(facts.header()).label(cell),
                            RecoveryText.fault(times, figures.result().leaderless()), median(times, Stage.SERVICE),
                            median(times, Stage.REDUNDANCY) + (times.caughtUp() ? "" : "*"))));
        }
        Stream<String> notes = rows.isEmpty()
                ? Stream.empty()
                : Stream.of(verbose ? RecoveryText.DEFINITION : "", RecoveryText.caveat(facts),
                        rows.stream().anyMatch(row -> row.get(3).endsWith("*")) ? "* Catch-up not checked." : "");
        rows.add(0, List.of(RecoveryText.marked("Median recovery", facts.header()), "Fault", "Service", "Redundancy"));
        return (rows.size() == 1 ? "" : TerminalText.table(rows, TerminalText.WIDTH))
                + Stream.concat(notes.filter(note -> !note.isEmpty()).map(TerminalText::paragraph), kernelAdvice())
                        .map(note -> note + System.lineSeparator()).collect(Collectors.joining());
    }

    /** The tolerances, the forecasts, and what they mean for the recommendation. */
    String tolerance() {
        boolean inMainTable = brief() && all.stream().anyMatch(row -> tolerated(row).isPresent()) && all.stream()
                .flatMap(row -> row.tolerances().reported().stream())
                .allMatch(one -> one.kind() == DisturbanceKind.SILENCE)
                && all.stream().allMatch(row -> row.forecast().isEmpty());
        List<List<String>> rows = inMainTable ? List.of() : new ToleranceSection(facts).rows();
        Stream<String> legend = rows.stream().flatMap(List::stream).filter(cell -> cell.endsWith("*")).limit(1)
                .map(any -> "* Simulated.");
        return (rows.isEmpty() ? "" : TerminalText.table(rows, TerminalText.WIDTH))
                + Stream.concat(legend, new ToleranceText(facts).summary().stream())
                        .map(line -> TerminalText.paragraph(line) + System.lineSeparator())
                        .collect(Collectors.joining());
    }

    /** Catch-ups, node replacements and restores. */
    String dataSize() {
        return DataSizeTable.of(facts);
    }

    /** A command stays on one line, so that it can be copied. */
    private Stream<String> kernelAdvice() {
        KernelAdvice advice = new KernelAdvice(facts);
        return Stream.concat(advice.findings().stream().map(Prose::plain).map(TerminalText::paragraph),
                advice.hints().stream().map(hint -> TerminalText.paragraph(hint.text().plain())
                        + hint.command().map(command -> System.lineSeparator() + "    " + command).orElse("")));
    }

    private String leaderlessNote() {
        return all.stream().anyMatch(figures -> figures.result().leaderless())
                ? "For a leaderless system, write downtime counts only the trials of the worst node."
                        + System.lineSeparator()
                : "";
    }

    private List<Column> measured(List<Column> columns) {
        return columns.stream()
                .filter(column -> all.stream().anyMatch(figures -> !column.value.apply(figures).equals(NONE))).toList();
    }

    private String table(String corner, List<Column> candidates) {
        List<Column> columns = measured(candidates);
        List<List<String>> rows = new ArrayList<>(List.of(row(corner, columns, Column::head)));
        String topology = null;
        for (FigureSet figures : all) {
            Cell cell = figures.result().cell();
            if (facts.header().topologies().size() > 1 && !ChoiceNames.topology(cell).equals(topology)) {
                topology = ChoiceNames.topology(cell);
                rows.add(row(topology, columns, column -> ""));
            }
            rows.add(row("  " + facts.text(cell), columns, column -> column.value.apply(figures)));
        }
        return TerminalText.table(rows, TerminalText.WIDTH);
    }

    private static List<String> row(String first, List<Column> columns, Function<Column, String> text) {
        return Stream.concat(Stream.of(first), columns.stream().map(text)).toList();
    }

    private boolean namesSystems() {
        return all.stream().anyMatch(row -> !EarlierVariant.base(row.result().cell().system()).equals(Cell.OWN));
    }

    private static String median(RecoveryTimes times, Stage stage) {
        return median(times.times(stage));
    }

    static String median(Sample sample) {
        return sample.isEmpty() ? NONE : Words.middle(sample).replace("over ", ">") + " n=" + sample.n();
    }

    private Column column(String head, Figure figure) {
        return new Column(head, figures -> FigureText.terminal(figure, figures));
    }

    /** An output that cannot encode a verdict's symbol would print "?", which is the symbol of another verdict. */
    private static String encodable(String table) {
        Charset output = Charset.forName(System.getProperty("stdout.encoding", Charset.defaultCharset().name()));
        return output.newEncoder().canEncode(Status.PASS.symbol()) ? table : table.replaceAll("[✓○△✕‼◇] ", "");
    }
}
