package dev.longhaul.chaos.experiment;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.evaluation.Status;
import dev.longhaul.results.measure.Rate;
import dev.longhaul.results.measure.RecoveryTimes;
import dev.longhaul.results.measure.RecoveryTimes.Stage;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.summary.KeyFigures;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Prose;
import dev.longhaul.results.report.page.TerminalText;
import dev.longhaul.results.report.page.Words;
import dev.longhaul.results.report.recovery.KernelAdvice;
import dev.longhaul.results.report.recovery.RecoveryText;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the {@link KeyFigures} of a run for the console, with one row per configuration. It computes no figure. */
final class FigureTables {
    private static final String NONE = "-";

    /** @param note explains the column below the table; may be empty */
    private record Column(String head, String note, Function<KeyFigures, String> value) {}

    private static final List<Column> FIGURES = List.of(
            new Column("Time to\nleader", "Time to leader: median time until a quorum follows a new leader, over all "
                    + "leader kills and leader partitions.",
                    figures -> median(figures.timeToLeader())),
            new Column("Write\ndowntime", "Write downtime: median time for which clients cannot write after a leader "
                    + "kill.",
                    figures -> median(figures.writeDowntime(TrialKind.KILL))),
            new Column("Write\nlatency",
                    "Write latency: median time that a write takes, for the client region and leader region where "
                            + "writes are slowest.",
                    figures -> median(figures.writeLatency())),
            new Column("Spurious\nelections", "", FigureTables::spurious),
            new Column("Split-\nbrain", "Split-brain: longest time for which an old leader kept its role after a new "
                    + "leader was elected.",
                    FigureTables::twoLeaders),
            new Column("Lost\nwrites", "", FigureTables::lostWrites));

    private final Facts facts;
    private final List<KeyFigures> all;
    private final List<Column> main;

    FigureTables(Facts facts) {
        this.facts = facts;
        all = facts.analysis.cells().stream().filter(result -> result.project().isEmpty())
                .map(result -> facts.figures(result.cell())).toList();
        Column verdict = new Column("Verdict", "", figures -> verdict(facts.status(figures.result())));
        main = Stream.concat(FIGURES.stream(), Stream.of(verdict)).toList();
    }

    /** The headline figures and the verdicts. */
    String main() {
        if (all.isEmpty() && !facts.projects().isEmpty()) {
            return "";
        }
        boolean simulated = all.stream().anyMatch(figures -> spurious(figures).endsWith("*"));
        return table("Configuration\n(timeouts in ms)", main)
                + Stream.concat(measured(main).stream().map(Column::note), Stream.of(simulated ? "* Simulated." : ""))
                        .filter(note -> !note.isEmpty()).map(note -> note + System.lineSeparator())
                        .collect(Collectors.joining());
    }

    /** One table for each Compose project. The other tables leave these out. */
    String projects() {
        return facts.projects().stream().map(result -> ServiceTable.of(facts, result))
                .collect(Collectors.joining(System.lineSeparator()));
    }

    /** Write downtime by fault, which is how products are compared; empty for other runs without a region loss. */
    String downtime() {
        List<Column> columns = Stream.of(TrialKind.KILL, TrialKind.CUT_OFF, TrialKind.REGION_LOSS)
                .map(fault -> new Column(Words.sentence(Words.kind(fault).replace("leader ", "")), "",
                        figures -> median(figures.writeDowntime(fault))))
                .toList();
        boolean wanted = all.stream().anyMatch(
                figures -> !figures.result().cell().system().equals(Cell.OWN)
                        || !figures.writeDowntime(TrialKind.REGION_LOSS).isEmpty());
        return wanted && !measured(columns).isEmpty() ? table("Median write downtime", columns) + leaderlessNote() : "";
    }

    /** Recovery by partition length, or else the headline of each product and recommended setting; then any advice. */
    String recovery() {
        List<List<String>> rows = new ArrayList<>();
        for (KeyFigures figures : all) {
            Cell cell = figures.result().cell();
            Optional<RecoveryTimes> headline = figures.recovery(Stage.SERVICE)
                    .filter(any -> facts.products() || facts.isRecommended(cell));
            figures.recoveries().stream().filter(times -> times.fixedLength() || headline.equals(Optional.of(times)))
                    .forEach(times -> rows.add(List.of("  " + cell.world() + " " + name(cell),
                            RecoveryText.fault(times, figures.result().leaderless()), median(times.service()),
                            median(times.redundancy()) + (times.caughtUp() ? "" : "*"))));
        }
        Stream<String> notes = rows.isEmpty()
                ? Stream.empty()
                : Stream.of(RecoveryText.DEFINITION, RecoveryText.caveat(facts),
                        rows.stream().anyMatch(row -> row.get(3).endsWith("*")) ? "* Catch-up not checked." : "");
        rows.add(0, List.of(RecoveryText.marked("Median recovery", facts.header()), "Fault", "Service", "Redundancy"));
        return (rows.size() == 1 ? "" : TerminalText.table(rows, TerminalText.WIDTH))
                + Stream.concat(notes.filter(note -> !note.isEmpty()).map(TerminalText::paragraph), kernelAdvice())
                        .map(note -> note + System.lineSeparator()).collect(Collectors.joining());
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
        for (KeyFigures figures : all) {
            Cell cell = figures.result().cell();
            if (!cell.world().equals(topology)) {
                topology = cell.world();
                rows.add(row(topology, columns, column -> ""));
            }
            rows.add(row("  " + name(cell), columns, column -> column.value.apply(figures)));
        }
        return TerminalText.table(rows, TerminalText.WIDTH);
    }

    private static List<String> row(String first, List<Column> columns, Function<Column, String> text) {
        return Stream.concat(Stream.of(first), columns.stream().map(text)).toList();
    }

    private String name(Cell cell) {
        boolean products = all.stream().anyMatch(figures -> !figures.result().cell().system().equals(Cell.OWN));
        return (products ? cell.system() + " " : "") + cell.timeouts().label() + switch (cell.protection()) {
            case "all" -> "";
            case "none" -> " unprotected";
            default -> " " + cell.protection();
        };
    }

    static String median(Sample sample) {
        return sample.isEmpty() ? NONE : Words.middle(sample).replace("over ", ">") + " n=" + sample.n();
    }

    private static String spurious(KeyFigures figures) {
        return figures.spuriousElections().map(elections -> {
            Rate rate = elections.rate();
            return Numbers.count(rate.events()) + " in " + Numbers.duration(rate.nanos())
                    + (elections.simulated() ? "*" : "");
        }).orElse(NONE);
    }

    private static String twoLeaders(KeyFigures figures) {
        KeyFigures.TwoLeaders two = figures.twoLeaders();
        if (two.sameTerm() > 0) {
            return "same term";
        }
        if (two.trials() == 0 || figures.result().leaderless()) {
            return NONE;
        }
        return two.stale().isEmpty() ? "none" : Words.longest(two.stale()).replace("over ", ">");
    }

    private static String lostWrites(KeyFigures figures) {
        KeyFigures.LostWrites writes = figures.lostWrites();
        return writes.checked() == 0 && writes.lost() == 0 ? NONE : writes.lost() + "/" + writes.checked();
    }

    /** An output that cannot encode the symbol would print "?", which is the symbol of another verdict. */
    static String verdict(Status status) {
        Charset output = Charset.forName(System.getProperty("stdout.encoding", Charset.defaultCharset().name()));
        return output.newEncoder().canEncode(Status.PASS.symbol()) ? status.text() : status.label();
    }
}
