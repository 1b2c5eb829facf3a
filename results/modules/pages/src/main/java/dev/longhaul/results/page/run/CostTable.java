package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.RecoveryTimes;
import dev.longhaul.results.figure.run.RecoveryTimes.Stage;
import dev.longhaul.results.figure.run.WorldWrites;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.DataSizeSection;
import dev.longhaul.results.page.section.RecoveryText;
import dev.longhaul.results.page.section.ToleranceSection;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The table of headline figures: one row for each topology, or for each product. */
final class CostTable {
    /** With more rows, each figure gets only its n, so that the table still fits the first screen. */
    private static final int DETAILED_ROWS = 4;
    private static final Map<Figure, Stage> RECOVERY = Map.of(Figures.SERVICE_RECOVERY, Stage.SERVICE,
            Figures.REDUNDANCY_RECOVERY, Stage.REDUNDANCY);
    private static final Map<Figure, String> SECTIONS = Map.of(Figures.TIME_TO_LEADER, "failover",
            Figures.SERVICE_RECOVERY, "recovery", Figures.REDUNDANCY_RECOVERY, "recovery", Figures.CATCH_UP,
            DataSizeSection.ID, Figures.WRITE_LATENCY, "latency", Figures.SPURIOUS_ELECTIONS, "elections",
            Figures.SPLIT_BRAIN, "split-brain", Figures.LOST_WRITES, "safety");

    private final Facts facts;
    private final List<CellResult> rows;
    private final List<FigureSet> figures;
    private final boolean detailed;

    CostTable(Facts facts, List<CellResult> rows) {
        this.facts = facts;
        this.rows = rows;
        figures = rows.stream().map(row -> facts.figures(row.cell())).toList();
        detailed = rows.size() <= DETAILED_ROWS;
    }

    /** Optimistic recovery times help nobody to decide, so they are shown only if the run has recovery trials. */
    static boolean showsRecovery(Facts facts) {
        return !RecoveryTimes.optimistic(facts.header())
                || facts.analysis.cells().stream().anyMatch(one -> one.trials().containsKey(TrialKind.RECOVERY));
    }

    /** Builds the table, without the columns that have no figure in any row. */
    Grid grid(String corner, Function<CellResult, Value> label) {
        List<Figure> columns = Figures
                .columns(Stream.concat(figures.stream(), figures.stream().map(facts::withLatency)).toList(),
                        facts.products() ? Figures.SPURIOUS_ELECTIONS : Figures.LOST_WRITES)
                .stream().filter(figure -> !RECOVERY.containsKey(figure) || showsRecovery(facts)).toList();
        Grid grid = new Grid(Stream.concat(Stream.of(Value.of(corner)), columns.stream().map(this::head)).toList());
        for (FigureSet row : columns.isEmpty() ? List.<FigureSet>of() : figures) {
            grid.row(Stream.concat(Stream.of(label.apply(row.result())), columns.stream()
                    .map(figure -> cell(figure, row).link(row.get(figure).measured() ? section(figure) : "")))
                    .toList());
        }
        return detailed ? grid.bars() : grid.bars().compact();
    }

    private static String section(Figure figure) {
        if (List.of(Figures.TOLERANCE, Figures.EXPECTED_ELECTIONS, Figures.EXPECTED_DOWNTIME).contains(figure)) {
            return ToleranceSection.ID;
        }
        return SECTIONS.getOrDefault(figure,
                Figures.WRITE_DOWNTIME.contains(figure) || Figures.READ_DOWNTIME.contains(figure)
                        ? "downtime"
                        : "figures");
    }

    private Value head(Figure figure) {
        Value head = Value.of(figure.label());
        if (figure == Figures.WRITE_LATENCY) {
            boolean partial = figures.stream()
                    .anyMatch(row -> !facts.withLatency(row).coverage(figure).missing().isEmpty());
            return head.note(figure.scope().text() + (partial ? " measured" : ""))
                    .note(WorldWrites.leadersDiffer(rows) ? Words.LEADERS_DIFFER : "");
        }
        if (figure == Figures.SPURIOUS_ELECTIONS) {
            return head.note("in steady state");
        }
        return RECOVERY.containsKey(figure)
                ? head.note(RecoveryText.mark(facts.header())).note(sharedFault(figure))
                : head.note(Figures.READ_DOWNTIME.contains(figure) ? "" : FigureText.scope(figure, facts.header()));
    }

    private String sharedFault(Figure recovery) {
        return RecoveryText.sharedFault(figures, RECOVERY.get(recovery));
    }

    private Value cell(Figure figure, FigureSet row) {
        if (figure == Figures.LOST_WRITES && !detailed && row.get(figure).measured()) {
            // The safety checks below the table have the caveat.
            return Value.of(FigureText.value(figure, row.get(figure))).note(FigureText.basis(figure, row.get(figure)))
                    .figure(figure.key(), row.result().cell());
        }
        if (Figures.READ_DOWNTIME.contains(figure) && row.get(figure).measured()) {
            // It comes from the same trials as the write downtime beside it, which has the details.
            return Value.of(FigureText.value(figure, row.get(figure))).bar(figure.estimate(row.get(figure)).value())
                    .figure(figure.key(), row.result().cell());
        }
        if (figure == Figures.WRITE_LATENCY && facts.withLatency(row) != row) {
            return FigureText.cell(figure, facts.withLatency(row), detailed)
                    .note("with " + facts.withLatency(row).result().cell().timeouts().text() + " timeouts");
        }
        return Optional.ofNullable(RECOVERY.get(figure)).flatMap(row::recovery)
                .map(times -> RecoveryText.median(times, RECOVERY.get(figure))
                        .note(sharedFault(figure).isEmpty() ? RecoveryText.headlineFault(row, times) : "")
                        .figure(figure.key(), row.result().cell()))
                .orElseGet(() -> FigureText.cell(figure, row, detailed)
                        .note(figure == Figures.TIME_TO_LEADER ? simulatedTail(row) : ""));
    }

    private String simulatedTail(FigureSet row) {
        boolean trusted = detailed && row.result().twin().filter(twin -> !twin.disagrees()).isPresent();
        return row.simulatedTimeToLeader().p99().filter(any -> trusted)
                .map(p99 -> "simulated p99 " + (p99.beyond() ? "over " : "") + Numbers.duration(p99.value()))
                .orElse("");
    }
}
