package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.FigureValue;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.run.RecoveryTimes;
import dev.longhaul.results.figure.run.RecoveryTimes.Stage;
import dev.longhaul.results.figure.run.WorldWrites;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.DataSizeSection;
import dev.longhaul.results.page.section.RecoveryText;
import dev.longhaul.results.page.section.ToleranceSection;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.SplitBrainText;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.CriterionResult.Silence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The summary's columns for a comparison of timeouts, and for a run without faults: its headline figures. */
final class FigureColumns {
    /** Precedes the silence that a configuration tolerates, in place of a count of zero elections. */
    private static final String FROM = "from ";
    private static final Map<Figure, Stage> RECOVERY = Map.of(Figures.SERVICE_RECOVERY, Stage.SERVICE,
            Figures.REDUNDANCY_RECOVERY, Stage.REDUNDANCY);
    private static final Map<Figure, String> SECTIONS = Map.of(Figures.TIME_TO_LEADER, "failover",
            Figures.FAILOVER_DOWNTIME, "downtime", Figures.SERVICE_RECOVERY, "recovery", Figures.REDUNDANCY_RECOVERY,
            "recovery", Figures.CATCH_UP, DataSizeSection.ID, Figures.WRITE_LATENCY, "latency",
            Figures.SPURIOUS_ELECTIONS, "elections", Figures.SPLIT_BRAIN, "split-brain", Figures.LOST_WRITES, "safety");

    private final Facts facts;
    private final List<Product> rows;
    private final List<FigureSet> figures;

    FigureColumns(Facts facts, List<Product> rows) {
        this.facts = facts;
        this.rows = rows;
        figures = rows.stream().map(Product::figures).toList();
    }

    /** Returns whether the run had trials of recovery. Those of failovers are too short to compare. */
    static boolean showsRecovery(Facts facts) {
        return facts.analysis.cells().stream().anyMatch(one -> one.trials().containsKey(TrialKind.RECOVERY));
    }

    List<SummaryTable.Column> all() {
        List<Figure> shown = new ArrayList<>(Figures.columns(figures));
        boolean failovers = shown.contains(Figures.FAILOVER_DOWNTIME);
        if (!showsRecovery(facts) && (failovers || RecoveryTimes.optimistic(facts.header()))) {
            shown.removeAll(RECOVERY.keySet());
        }
        if (failovers || shown.stream().anyMatch(Figures.WRITE_DOWNTIME::contains)) {
            shown.removeAll(Figures.READ_DOWNTIME);
        }
        if (rows.stream().anyMatch(row -> tolerated(row).isPresent())) {
            shown.remove(Figures.TOLERANCE);
        }
        return shown.stream().map(figure -> new SummaryTable.Column(head(figure), row -> cell(figure, row)
                .link(row.figures().get(figure).measured() ? section(figure) : ""))).toList();
    }

    private Optional<Silence> tolerated(Product row) {
        return SummaryTable.toleratedSilence(facts, row.figures());
    }

    /** Explains the marks in these columns. */
    static String legend(Facts facts) {
        return facts.evaluation().figures().values().stream()
                .anyMatch(row -> SummaryTable.toleratedSilence(facts, row).isPresent())
                        ? "from T: no election in steady state, but a leader silence of over T can cause one."
                        : "";
    }

    private static String section(Figure figure) {
        if (List.of(Figures.TOLERANCE, Figures.EXPECTED_ELECTIONS, Figures.EXPECTED_DOWNTIME).contains(figure)) {
            return ToleranceSection.ID;
        }
        boolean downtime = Figures.WRITE_DOWNTIME.contains(figure) || Figures.READ_DOWNTIME.contains(figure);
        return SECTIONS.getOrDefault(figure, downtime ? "downtime" : "figures");
    }

    private Value head(Figure figure) {
        Value head = Value.of(figure.label());
        if (figure == Figures.WRITE_LATENCY) {
            boolean partial = figures.stream().anyMatch(row -> !row.coverage(figure).missing().isEmpty());
            boolean unlike = WorldWrites.leadersDiffer(figures.stream().map(FigureSet::result).toList());
            return head.note(figure.scope().text() + (partial ? " measured" : ""))
                    .note(unlike && facts.products() ? Words.LEADERS_DIFFER : "");
        }
        if (RECOVERY.containsKey(figure)) {
            return head.note(RecoveryText.mark(facts.header())).note(sharedFault(figure));
        }
        return head.note(FigureText.scope(figure, facts.header()));
    }

    private String sharedFault(Figure recovery) {
        return RecoveryText.sharedFault(figures, RECOVERY.get(recovery));
    }

    private Value cell(Figure figure, Product row) {
        FigureSet set = row.figures();
        FigureValue value = set.get(figure);
        if (figure == Figures.WRITE_LATENCY && !value.measured() && facts.withLatency(set) != set) {
            // Timeouts do not affect it, so one setting's row has it for the whole topology.
            return Value.missing("");
        }
        Optional<Silence> silence = tolerated(row);
        if (figure == Figures.SPURIOUS_ELECTIONS && silence.isPresent()) {
            String source = silence.get().source();
            return Value.of(FROM + ObjectiveText.silence(silence.get().nanos())).note(source)
                    .terse(source.isEmpty() ? "" : "*");
        }
        if (figure == Figures.SPLIT_BRAIN && value.times().censoredCount() > 0 && set.twoLeaders().sameTerm() == 0) {
            return Value.of(Words.longest(value.times())).note(SplitBrainText.UNTIL_HEAL).terse("^")
                    .figure(figure.key(), row.cell());
        }
        Optional<RecoveryTimes> recovery = Optional.ofNullable(RECOVERY.get(figure)).flatMap(set::recovery);
        if (recovery.isPresent()) {
            return RecoveryText.median(recovery.get(), RECOVERY.get(figure))
                    .note(sharedFault(figure).isEmpty() ? RecoveryText.headlineFault(set, recovery.get()) : "")
                    .figure(figure.key(), row.cell());
        }
        return FigureText.cell(figure, set, false).terse(terse(figure, set))
                .note(figure == Figures.TIME_TO_LEADER && row.best() ? simulatedTail(set) : "");
    }

    private static String simulatedTail(FigureSet set) {
        if (set.result().twin().filter(twin -> !twin.disagrees()).isEmpty()) {
            return "";
        }
        return set.simulatedTimeToLeader().p99()
                .map(p99 -> "simulated p99 " + (p99.beyond() ? "over " : "") + Numbers.duration(p99.value()))
                .orElse("");
    }

    private static String terse(Figure figure, FigureSet set) {
        FigureValue value = set.get(figure);
        if (!value.measured() || set.coverage(figure).stall().isPresent()) {
            return "";
        }
        String basis = switch (figure.statistic()) {
            case MEDIAN -> figure == Figures.WRITE_LATENCY ? "" : "n=" + value.total();
            case EVENTS -> "in " + Numbers.duration(value.total());
            default -> "";
        };
        return basis + (value.simulated() ? "*" : "");
    }
}
