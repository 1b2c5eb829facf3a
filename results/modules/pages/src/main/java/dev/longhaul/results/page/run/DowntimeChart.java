package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.chart.DotChart;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.verdict.Goals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The write downtime of each trial, beside the RTO. */
final class DowntimeChart {
    private static final double SECOND = 1e9;

    private DowntimeChart() {
    }

    /** Returns the chart, or nothing if no trial measured a write downtime. */
    static Optional<Picture> of(Facts facts, List<Product> products) {
        List<DotChart.Row> rows = new ArrayList<>();
        Table data = new Table("Product", "Fault", "Write downtime");
        for (Product product : products) {
            List<DotChart.Dot> dots = new ArrayList<>();
            for (FaultRow trial : product.figures().failovers().trials()) {
                Sample time = trial.longestWait(true);
                if (!time.isEmpty() && Failovers.FAULTS.contains(trial.kind())) {
                    dots.add(new DotChart.Dot(Failovers.FAULTS.indexOf(trial.kind()), time.longest() / SECOND,
                            time.censoredCount() > 0));
                    data.row(product.name(), Words.kind(trial.kind(), facts.header(), product.cell()),
                            Table.Cell.of(Words.longest(time), time.longest()));
                }
            }
            rows.add(new DotChart.Row(product.name() + (product.assessment().needsOperator() ? " (+ operator)" : ""),
                    facts.color(product.cell()), dots));
        }
        if (data.rows().isEmpty()) {
            return Optional.empty();
        }
        long rto = Goals.of(facts.header().objectives()).service();
        String id = "write-downtime";
        String title = "Write downtime, one mark per trial";
        String description = "Each row is a product. Each mark is the write downtime after one fault: the time during "
                + "which clients could not write. The dashed line is the RTO.";
        String svg = DotChart.draw(id, title, description, "seconds",
                Failovers.FAULTS.stream().map(fault -> Words.sentence(Words.kind(fault, facts.header())))
                        .toList(),
                new DotChart.Limit("RTO " + Numbers.duration(rto), rto / SECOND), rows);
        return Optional.of(new Picture(id, title, description, svg, true, data));
    }
}
