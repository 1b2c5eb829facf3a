package dev.longhaul.results.report.run;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.evaluation.Status;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.RecoveryTimes.Stage;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.ServiceFaults;
import dev.longhaul.results.measure.WorldWrites;
import dev.longhaul.results.measure.summary.KeyFigures;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Grid;
import dev.longhaul.results.report.page.ServiceText;
import dev.longhaul.results.report.page.Value;
import dev.longhaul.results.report.page.Words;
import dev.longhaul.results.report.recovery.RecoveryText;
import dev.longhaul.results.report.size.DataSizeSection;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The table of headline figures: one row for each topology, or for each product. */
final class CostTable {
    /** With more rows, each figure gets only its n, so that the table still fits the first screen. */
    private static final int DETAILED_ROWS = 4;

    private record Column(Value head, Function<KeyFigures, Optional<Value>> value) {}

    private final Facts facts;
    private final List<CellResult> rows;
    private final boolean detailed;

    CostTable(Facts facts, List<CellResult> rows) {
        this.facts = facts;
        this.rows = rows;
        detailed = rows.size() <= DETAILED_ROWS;
    }

    /** Builds the table, without the columns that have no figure in any row. */
    Grid grid(String corner, Function<CellResult, Value> label) {
        List<Column> columns = columns().stream().filter(column -> rows.stream()
                .anyMatch(row -> column.value().apply(facts.figures(row.cell())).isPresent())).toList();
        Grid grid = new Grid(Stream.concat(Stream.of(Value.of(corner)), columns.stream().map(Column::head)).toList());
        for (CellResult row : columns.isEmpty() ? List.<CellResult>of() : rows) {
            grid.row(Stream.concat(Stream.of(label.apply(row)), columns.stream().map(column -> column.value()
                    .apply(facts.figures(row.cell())).orElseGet(() -> Value.missing("Not measured")))).toList());
        }
        return detailed ? grid.bars() : grid.bars().compact();
    }

    private List<Column> columns() {
        TrialKind fault = Stream.of(TrialKind.KILL, TrialKind.CUT_OFF, TrialKind.REGION_LOSS)
                .filter(kind -> rows.stream().anyMatch(row -> !facts.figures(row.cell()).writeDowntime(kind).isEmpty()))
                .findFirst().orElse(TrialKind.KILL);
        boolean partial = rows.stream().anyMatch(row -> facts.world(row.cell().world())
                .filter(topology -> !WorldWrites.leadersMissing(topology, row.writes()).isEmpty()).isPresent());
        List<Column> columns = new ArrayList<>();
        if (!facts.nobodyLeads()) {
            columns.add(new Column(Value.of("Time to leader").note("kill or partition"), this::timeToLeader));
        }
        columns.add(new Column(Value.of("Write downtime").note("after " + Words.kind(fault, facts.header())),
                figures -> median(figures, figures.writeDowntime(fault), true,
                        "write-downtime-" + fault.name().toLowerCase(Locale.ROOT))
                        .map(value -> figures.result().project().isPresent()
                                ? value.note("worst trial of any service").link("faults")
                                : value.link("downtime"))));
        for (Stage stage : Stage.values()) {
            String shared = RecoveryText.sharedFault(rows.stream().map(row -> facts.figures(row.cell())).toList(),
                    stage);
            columns.add(new Column(Value.of(RecoveryText.name(stage)).note(RecoveryText.mark(facts.header()))
                    .note(shared), figures -> recovery(figures, stage, shared.isEmpty())));
        }
        columns.add(new Column(Value.of("Catch-up").note("of a follower"),
                figures -> figures.transfers().stream().filter(one -> one.kind() == TrialKind.CATCH_UP).findFirst()
                        .flatMap(one -> median(figures, one.times(), true, "catch-up"))
                        .map(value -> value.link(DataSizeSection.ID))));
        columns.add(new Column(Value.of("Write latency").note(partial ? "slowest region measured" : "slowest region")
                .note(WorldWrites.leadersDiffer(rows) ? Words.LEADERS_DIFFER : ""),
                figures -> writeLatency(figures).or(() -> writeLatencyWithOtherTimeouts(figures.result().cell()))));
        if (!facts.products()) {
            columns.add(new Column(Value.of("Spurious elections"), this::spuriousElections));
        }
        if (!facts.nobodyLeads()) {
            columns.add(new Column(Value.of("Split-brain"), this::splitBrain));
        }
        if (facts.products()) {
            columns.add(new Column(Value.of("Lost writes"), this::lostWrites));
        }
        return columns;
    }

    private Optional<Value> median(KeyFigures figures, Sample sample, boolean interval, String name) {
        return sample.median()
                .map(median -> detailed && interval
                        ? Value.median(sample)
                        : Value.of(Words.middle(sample)).bar(median.value()).note("n = " + Numbers.count(sample.n())))
                .map(value -> value.figure(name, figures.result().cell()));
    }

    private Optional<Value> timeToLeader(KeyFigures figures) {
        if (figures.result().project().isPresent()) {
            return median(figures, figures.result().project().get().timeToLeader(), true, "time-to-leader")
                    .map(value -> value.link("faults"));
        }
        if (figures.result().leaderless()) {
            return Optional.of(Value.missing(Words.sentence(Words.NO_LEADER)));
        }
        boolean trusted = detailed && figures.result().twin().filter(twin -> !twin.disagrees()).isPresent();
        String tail = figures.simulatedTimeToLeader().p99().filter(any -> trusted)
                .map(p99 -> "simulated p99 " + (p99.beyond() ? "over " : "") + Numbers.duration(p99.value()))
                .orElse("");
        return median(figures, figures.timeToLeader(), true, "time-to-leader")
                .map(value -> value.note(tail).link("failover"));
    }

    private Optional<Value> writeLatency(KeyFigures figures) {
        return median(figures, figures.writeLatency(), false, "write-latency")
                .map(value -> value.link(figures.result().project().isPresent() ? "faults" : "latency"));
    }

    /** Timeouts do not affect write latency, so another setting's figure can fill a gap. */
    private Optional<Value> writeLatencyWithOtherTimeouts(Cell cell) {
        return facts.usual(cell.world()).stream().map(CellResult::cell)
                .filter(other -> other.system().equals(cell.system()))
                .flatMap(other -> writeLatency(facts.figures(other))
                        .map(value -> value.note("with " + other.timeouts().text() + " timeouts")).stream())
                .reduce((shorter, longer) -> longer);
    }

    private Optional<Value> recovery(KeyFigures figures, Stage stage, boolean withFault) {
        return figures.recovery(stage).map(times -> RecoveryText.median(times, stage).link("recovery")
                .note(withFault ? RecoveryText.headlineFault(figures, times) : "")
                .figure("recovery-" + RecoveryText.key(stage), figures.result().cell()));
    }

    private Optional<Value> spuriousElections(KeyFigures figures) {
        return figures.spuriousElections()
                .map(found -> Value.of(Numbers.count(found.rate().events())).link("elections").note(
                        "in " + Numbers.duration(found.rate().nanos()) + (found.simulated() ? ", simulated" : "")));
    }

    private Optional<Value> splitBrain(KeyFigures figures) {
        if (figures.result().project().isPresent()) {
            return figures.result().project().filter(ServiceFaults::leaderSeen).map(
                    project -> Value.of(Words.sentence(ServiceText.splitBrain(project.splitBrain()))).link("faults"));
        }
        if (figures.result().leaderless()) {
            return Optional.of(Value.missing(Words.sentence(Words.NO_LEADER)));
        }
        KeyFigures.TwoLeaders two = figures.twoLeaders();
        if (two.sameTerm() > 0) {
            return Optional.of(Value.of("Two leaders in one term").status(Status.UNSAFE).link("split-brain"));
        }
        return Optional.of(Value.of(two.stale().isEmpty() ? "None" : Words.longest(two.stale()))
                .note(detailed && !two.stale().isEmpty() ? "stale leader, longest" : "")
                .figure("split-brain", figures.result().cell()).link("split-brain")).filter(any -> two.trials() > 0);
    }

    private Optional<Value> lostWrites(KeyFigures figures) {
        KeyFigures.LostWrites writes = figures.lostWrites();
        return Optional.of(Value.of(Numbers.count(writes.lost())).note("of " + Numbers.count(writes.checked()))
                .figure("lost-writes", figures.result().cell()).link("safety")).filter(any -> writes.checked() > 0);
    }
}
