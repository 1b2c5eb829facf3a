package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.SizeChart;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.TrialKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The chart of failover and catch-up against data size. */
final class SizePicture {
    private static final String ID = "data-size-chart";
    private static final String TITLE = "Failover and catch-up by data size";
    private static final String DESCRIPTION = "Each mark is the median time for one system at one size of preloaded "
            + "data. The left panel "
            + "shows write downtime after a leader kill, and the right panel the time that a follower needs to catch "
            + "up. Both axes are logarithmic. Marks for the same data size are moved sideways so that all are visible.";

    private final Facts facts;
    private final List<Cell> cells;
    /** Whether the fills differ only in mounts, leases and the like, which have no size in bytes. */
    private final boolean byObjects;

    private SizePicture(Facts facts, List<Cell> cells) {
        this.facts = facts;
        this.cells = cells;
        byObjects = sizes(cell -> DataSizeText.objects(facts, cell)) > sizes(cell -> DataSizeText.bytes(facts, cell));
    }

    /** Returns the chart, if a system with a fill had a failover or a catch-up. */
    static Optional<Picture> of(Facts facts) {
        List<Cell> measured = DataSizeText.cells(facts).stream().filter(cell -> !DataSizeText.failover(facts, cell)
                .isEmpty() || !DataSizeText.times(facts, cell, TrialKind.CATCH_UP).isEmpty()).toList();
        return measured.isEmpty() ? Optional.empty() : Optional.of(new SizePicture(facts, measured).picture());
    }

    private long sizes(ToLongFunction<Cell> size) {
        return cells.stream().mapToLong(size).filter(value -> value > 0).distinct().count();
    }

    private long size(Cell cell) {
        return byObjects ? DataSizeText.objects(facts, cell) : DataSizeText.bytes(facts, cell);
    }

    private Sample failover(Cell cell) {
        return DataSizeText.failover(facts, cell);
    }

    private Sample catchUp(Cell cell) {
        return DataSizeText.times(facts, cell, TrialKind.CATCH_UP);
    }

    private Picture picture() {
        List<SizeChart.Series> series = cells.stream()
                .collect(Collectors.groupingBy(cell -> DataSizeText.system(facts, cell), LinkedHashMap::new,
                        Collectors.toList()))
                .entrySet().stream().map(system -> new SizeChart.Series(system.getKey(),
                        facts.color(system.getValue().getFirst()),
                        points(system.getValue(), this::failover), points(system.getValue(), this::catchUp)))
                .toList();
        SizeChart.Unit unit = byObjects
                ? new SizeChart.Unit("Mounts, leases and other objects", Numbers::significant)
                : new SizeChart.Unit("Data size", Numbers::bytes);
        return new Picture(ID, TITLE, DESCRIPTION, SizeChart.draw(ID, TITLE, DESCRIPTION, unit, series, limit()), true,
                table()).orSentence(
                        series.stream()
                                .flatMap(one -> Stream.concat(one.failover().stream(), one.catchUp().stream()))
                                .mapToDouble(SizeChart.Point::seconds));
    }

    private List<SizeChart.Point> points(List<Cell> system, Function<Cell, Sample> times) {
        return system.stream().flatMap(cell -> times.apply(cell).median()
                .map(median -> new SizeChart.Point(size(cell), median.value() / 1e9, median.beyond())).stream())
                .toList();
    }

    private Optional<SizeChart.Limit> limit() {
        List<SizeChart.Limit> limits = Transfer.all(facts).stream()
                .filter(one -> one.figures().kind() == TrialKind.CATCH_UP && one.figures().bandwidth() > 0)
                .map(one -> new SizeChart.Limit("Minimum time to send the data at " + one.bandwidth(),
                        8.0 / one.figures().bandwidth()))
                .distinct().toList();
        return limits.stream().findFirst().filter(any -> limits.size() == 1 && !byObjects);
    }

    private Table table() {
        Table table = new Table("Configuration", byObjects ? "Objects" : "Data size",
                "Write downtime after a kill, median (95% CI)", "Kills", "Catch-up, median (95% CI)", "Catch-ups");
        for (Cell cell : cells) {
            long size = size(cell);
            table.row(DataSizeText.configuration(facts, cell),
                    Table.Cell.of(byObjects ? Numbers.count(size) : Numbers.bytes(size), size), median(failover(cell)),
                    Words.n(failover(cell)), median(catchUp(cell)), Words.n(catchUp(cell)));
        }
        return table;
    }

    static Table.Cell median(Sample times) {
        return Table.Cell.of(Words.median(times), times.median().map(median -> median.value()).orElse(-1L));
    }
}
