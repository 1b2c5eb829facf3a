package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.run.FailedPart;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.chart.DotChart;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.verdict.Goals;
import dev.longhaul.results.verdict.JudgedOutage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The longest outage of each trial, beside the RTO. */
final class DowntimeChart {
    private static final double SECOND = 1e9;
    /** Fewer points say no more than the table does. */
    private static final int FEWEST_POINTS = 3;
    private static final List<String> KINDS = List.of("Site", "Leader", "Link or other process");

    private DowntimeChart() {
    }

    static Optional<Picture> of(Facts facts, List<Product> products) {
        List<DotChart.Row> rows = new ArrayList<>();
        Table data = new Table("Candidate", "Failure", "Trial", "Longest outage");
        for (Product product : products) {
            Failures failures = new Failures(facts, product.cell());
            List<DotChart.Dot> dots = new ArrayList<>();
            for (JudgedOutage outage : failures.outages()) {
                Sample time = outage.time();
                dots.add(new DotChart.Dot(kind(failures.parts(outage)), time.longest() / SECOND,
                        time.censoredCount() > 0));
                data.row(product.name(), failures.name(outage), outage.trial(),
                        Table.Cell.of(failures.time(outage), time.longest()));
            }
            rows.add(new DotChart.Row(product.name() + (product.assessment().needsOperator() ? " (+ operator)" : ""),
                    facts.color(product.cell()), dots));
        }
        boolean onlyZeros = rows.stream().flatMap(row -> row.dots().stream()).allMatch(dot -> dot.seconds() == 0);
        if (data.rows().size() < FEWEST_POINTS || onlyZeros) {
            return Optional.empty();
        }
        long rto = Goals.of(facts.header().objectives()).service();
        String id = "write-downtime";
        String title = "The longest outage of each trial";
        String description = "Each mark is one trial. The dashed line is the RTO.";
        String svg = DotChart.draw(id, title, description, "seconds", KINDS,
                new DotChart.Limit("RTO " + Numbers.duration(rto), rto / SECOND), rows);
        return Optional.of(new Picture(id, title, description, svg, true, data));
    }

    /** Returns an index of {@link #KINDS}. */
    private static int kind(List<FailedPart> hit) {
        if (hit.contains(FailedPart.LEADER)) {
            return 1;
        }
        return hit.stream().anyMatch(part -> part.kind() == FailedPart.Kind.SITE) ? 0 : 2;
    }
}
