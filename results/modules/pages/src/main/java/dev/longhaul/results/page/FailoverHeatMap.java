package dev.longhaul.results.page;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.chart.HeatMap;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Setting;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import java.util.List;
import java.util.Optional;

/** The median time to leader by topology and setting. No page shows it, but users' own pages link to its file. */
final class FailoverHeatMap {
    private static final String ID = "heat-map";
    private static final String TITLE = "Median time to leader";
    private static final String DESCRIPTION = "The heat map has one row for each topology and one column for each"
            + " setting. Stronger color means a longer time. Rejected configurations have no color.";

    private FailoverHeatMap() {
    }

    /** Empty if the run measured no failover. */
    static Optional<Picture> of(Facts facts) {
        if (facts.analysis.cells().stream().allMatch(one -> facts.figures(one.cell()).timeToLeader().isEmpty())) {
            return Optional.empty();
        }
        List<List<HeatMap.Field>> fields = facts.worlds().stream()
                .map(world -> facts.settings().stream().map(setting -> field(facts, world, setting)).toList()).toList();
        String svg = HeatMap.draw(ID, TITLE, DESCRIPTION, facts.settings().stream().map(Setting::text).toList(),
                facts.worlds(), fields);
        return Optional.of(new Picture(ID, TITLE, DESCRIPTION, svg, false, new Table()));
    }

    private static HeatMap.Field field(Facts facts, String world, Setting setting) {
        return facts.usual(world).stream().filter(one -> Setting.of(one.cell()).equals(setting)).findFirst()
                .map(one -> field(facts, one)).orElse(new HeatMap.Field(Double.NaN, "not measured", ""));
    }

    private static HeatMap.Field field(Facts facts, CellResult one) {
        Sample sample = facts.figures(one.cell()).timeToLeader();
        String median = sample.isEmpty() ? "not measured" : Words.middle(sample);
        return facts.rejected(one)
                ? new HeatMap.Field(Double.NaN, facts.status(one).symbol() + " " + median, facts.status(one).label())
                : new HeatMap.Field(sample.median().map(middle -> (double) middle.value()).orElse(Double.NaN), median,
                        "n = " + sample.n());
    }
}
