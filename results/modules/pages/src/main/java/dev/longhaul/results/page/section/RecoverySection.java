package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.RecoveryTimes;
import dev.longhaul.results.figure.run.RecoveryTimes.Stage;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.RecoveryChart;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The Recovery section of the report and of the decision page: recovery by partition length, and by other faults. */
public record RecoverySection(Facts facts) {
    private static final double SECOND = 1e9;

    /** Returns whether the run measured any recovery. */
    public boolean measured() {
        return cells().anyMatch(cell -> !facts.figures(cell).recoveries().isEmpty());
    }

    /** Adds the charts and tables, if the run measured any recovery, and the kernel settings worth a test. */
    public void write(Section section) {
        if (measured()) {
            addFigures(section);
        }
        new KernelAdvice(facts).addHints(section);
    }

    private void addFigures(Section section) {
        section.warning(Prose.of(RecoveryText.whyOptimistic(facts.header())));
        facts.worlds().forEach(topology -> section.charts(
                Stream.of(Stage.values()).flatMap(stage -> chart(topology, stage)).toList()));
        section.text(RecoveryText.DEFINITION + " “Over” marks a lower bound."
                + catchUp());
        Table lengths = table(cells().toList(), RecoveryTimes::fixedLength, Stage.values());
        section.table("Recovery by partition length", lengths);
        Table others = table(cells().toList(), times -> !times.fixedLength(), Stage.values());
        if (!others.rows().isEmpty()) {
            boolean alone = lengths.rows().isEmpty();
            (alone ? section : section.details("recovery-table", "Recovery after the other faults"))
                    .text("In these trials, Longhaul removed the fault as soon as the cluster had failed over. "
                            + "The fault therefore lasted longer in some trials than in others. Recovery can be much "
                            + "slower after a longer partition."
                            + (alone ? " To test longer partitions, use -Dsuites=Recovery." : ""))
                    .table("Recovery by fault", others);
        }
    }

    private String catchUp() {
        return cells().flatMap(cell -> facts.figures(cell).recoveries().stream()).allMatch(RecoveryTimes::caughtUp)
                ? ""
                : " “Catch-up not checked” means that Longhaul saw the nodes follow the leader, but could not check "
                        + "that they had the latest data. In that case, the real time to recover redundancy may be "
                        + "longer than shown.";
    }

    private Stream<Cell> cells() {
        return facts.worlds().stream().flatMap(topology -> facts.cells(topology).stream()).map(CellResult::cell);
    }

    private Stream<Picture> chart(String topology, Stage stage) {
        List<Cell> cells = facts.cells(topology).stream().map(CellResult::cell).toList();
        List<RecoveryChart.Series> series = cells.stream()
                .map(cell -> new RecoveryChart.Series(RecoveryText.withinTopology(facts, cell), facts.color(cell),
                        facts.figures(cell).recoveries().stream().filter(RecoveryTimes::fixedLength)
                                .map(times -> point(times, stage)).toList()))
                .filter(one -> !one.points().isEmpty()).toList();
        if (series.isEmpty()) {
            return Stream.empty();
        }
        String id = "recovery-" + RecoveryText.key(stage) + "-" + facts.worlds().indexOf(topology);
        String title = RecoveryText.marked(
                RecoveryText.name(stage) + (facts.worlds().size() > 1 ? " in " + topology : ""), facts.header());
        String description = "Each mark is one trial. Each configuration has a line that connects its median recovery "
                + "times at the tested partition lengths. Do not use the line to estimate recovery for other "
                + "partition lengths: TCP doubles its retransmission interval, so recovery time changes in jumps. If "
                + "a trial ended before the cluster recovered, the true median may be higher than shown.";
        return Stream.of(new Picture(id, title, description, RecoveryChart.draw(id, title, description,
                RecoveryText.marked("Time after the heal, s", facts.header()), series), false,
                table(cells, RecoveryTimes::fixedLength, stage))
                .orSentence(series.stream().flatMap(one -> one.points().stream())
                        .flatMap(point -> Stream.concat(point.finished().stream(), point.lowerBounds().stream()))
                        .mapToDouble(Double::doubleValue)));
    }

    private static RecoveryChart.Point point(RecoveryTimes times, Stage stage) {
        return new RecoveryChart.Point(times.length() / SECOND, times.median(stage) / SECOND,
                seconds(times.observed(stage).observed()), seconds(times.observed(stage).censored()));
    }

    private static List<Double> seconds(LongStream nanos) {
        return nanos.mapToObj(time -> time / SECOND).toList();
    }

    private Table table(List<Cell> cells, Predicate<RecoveryTimes> wanted, Stage... stages) {
        List<String> head = new ArrayList<>(List.of("Configuration", "Fault", "n"));
        Stream.of(stages).forEach(stage -> head.addAll(List.of(
                Words.sentence(RecoveryText.key(stage)) + ", median (95% CI)",
                Words.sentence(RecoveryText.key(stage)) + ", longest")));
        head.add("Notes");
        Table table = new Table(head, new ArrayList<>());
        for (Cell cell : cells) {
            facts.figures(cell).recoveries().stream().filter(wanted)
                    .forEach(times -> table.row(row(cell, times, stages).toArray()));
        }
        int last = head.size() - 1;
        return table.rows().stream().anyMatch(row -> !row.get(last).text().isEmpty())
                ? table
                : new Table(head.subList(0, last), table.rows().stream().map(row -> row.subList(0, last)).toList());
    }

    private List<Object> row(Cell cell, RecoveryTimes times, Stage... stages) {
        int n = times.lengths().n();
        List<Object> row = new ArrayList<>(List.of(RecoveryText.configuration(facts, cell),
                Table.Cell.of(RecoveryText.fault(times, facts.header().leaderless(cell)), times.length()),
                Table.Cell.of(Numbers.count(n), n)));
        List<String> notes = new ArrayList<>();
        for (Stage stage : stages) {
            Sample sample = times.times(stage);
            row.add(Table.Cell.of(Words.median(sample), times.median(stage)));
            row.add(Table.Cell.of(Words.longest(sample), sample.longest()));
            int unfinished = times.observed(stage).censoredCount();
            notes.add(unfinished == 0 ? "" : RecoveryText.key(stage) + " timed out in " + unfinished + " of " + n);
            notes.add(RecoveryText.doubt(times, stage));
        }
        row.add(String.join("; ", notes.stream().filter(note -> !note.isEmpty()).toList()));
        return row;
    }
}
