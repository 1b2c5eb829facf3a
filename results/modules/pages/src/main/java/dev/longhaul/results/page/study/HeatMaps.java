package dev.longhaul.results.page.study;

import dev.longhaul.results.figure.SweepFigures;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.chart.HeatMap;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.verdict.Evaluation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The heat maps for one protection setting. Columns are election timeouts; rows are topologies or faults. */
final class HeatMaps {
    /** Maps with at most this many columns fit side by side. */
    private static final int NARROW_COLUMNS = 4;

    private record Row(String label, Column column, String topology) {}

    private final Sweep sweep;
    private final String protection;

    HeatMaps(Sweep sweep, String protection) {
        this.sweep = sweep;
        this.protection = protection;
    }

    /** Returns one map for each fault or, if that takes fewer maps, one for each topology. */
    List<Picture> of(Metric metric) {
        List<Column> faults = sweep.columns().stream().filter(column -> column.metric() == metric).toList();
        List<String> topologies = sweep.topologies();
        if (faults.size() <= topologies.size()) {
            return faults.stream().flatMap(fault -> map(fault.id().replace('_', '-'), fault.title(), "Topology",
                    topologies.stream().map(topology -> new Row(topology, fault, topology)).toList()).stream())
                    .toList();
        }
        return topologies.stream().flatMap(topology -> map(
                Facts.slug(metric.file() + (topologies.size() == 1 ? "" : " " + topology)),
                metric.title() + " in " + topology, "Fault",
                faults.stream().map(fault -> new Row(fault.fault(), fault, topology)).toList()).stream()).toList();
    }

    private Optional<Picture> map(String file, String name, String rowKind, List<Row> rows) {
        Metric metric = rows.get(0).column().metric();
        Table data = new Table(rowKind, "Election timeout (ms)", name + ", with 95% CI", "n");
        List<List<HeatMap.Field>> fields = new ArrayList<>();
        boolean any = false;
        for (Row row : rows) {
            List<HeatMap.Field> line = new ArrayList<>();
            for (Timeouts timeouts : sweep.timeouts()) {
                Optional<SweepFigures> figures = sweep.at(row.topology(), timeouts, protection);
                Estimate estimate = figures.map(row.column().estimate()).orElse(Estimate.NONE);
                String symbol = figures.map(SweepFigures::result).map(Evaluation::ofTotals).map(Evaluation::status)
                        .filter(status -> status.rejects() && estimate.measured()).map(status -> status.symbol() + " ")
                        .orElse("");
                line.add(new HeatMap.Field(estimate.value(), symbol + metric.value(estimate),
                        metric.interval(estimate)));
                data.row(row.label(), timeouts.label(), metric.cell(estimate),
                        Table.Cell.of(Numbers.count(estimate.n()), estimate.n()));
                any |= estimate.measured();
            }
            fields.add(line);
        }
        if (!any) {
            return Optional.empty();
        }
        boolean usual = protection.equals("all");
        String id = file + (usual ? "" : "-" + Facts.slug(protection));
        String title = name + (usual ? "" : ", protection " + protection);
        String description = "The heat map has one row for each " + rowKind.toLowerCase(Locale.ROOT)
                + " and one column for each election timeout, in ms. Stronger color means a higher value. "
                + "The 95% CI is below each value.";
        return Optional.of(new Picture(id, title, description, HeatMap.draw(id, title, description,
                sweep.timeouts().stream().map(Timeouts::label).toList(), rows.stream().map(Row::label).toList(),
                fields), sweep.timeouts().size() > NARROW_COLUMNS, data));
    }
}
