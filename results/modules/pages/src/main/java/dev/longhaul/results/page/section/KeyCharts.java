package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.FigureValue;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.page.chart.BarChart;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.page.text.SplitBrainText;
import dev.longhaul.results.verdict.Applicability;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The charts directly below the result: election frequency, time to leader and split-brain, for every setting. */
public final class KeyCharts {
    private final Configurations run;

    public KeyCharts(Facts facts) {
        run = new Configurations(facts, true);
    }

    /** Adds the section, with the charts of the figures that the run measured. */
    public void addTo(Document page) {
        List<CellResult> all = run.all().stream().filter(one -> !one.leaderless()
                || Stream.of(Figures.TOLERANCE, Figures.TIME_TO_LEADER).anyMatch(figure -> has(one, figure))).toList();
        // A control is there to show split-brain, and has few other trials.
        List<CellResult> settings = all.stream()
                .filter(one -> !isControl(one) || has(one, Figures.TOLERANCE) || has(one, Figures.SPURIOUS_ELECTIONS))
                .toList();
        List<CellResult> exposed = settings.stream().filter(one -> all.stream().anyMatch(
                other -> other.cell().world().equals(one.cell().world()) && has(other, Figures.EXPECTED_ELECTIONS)))
                .toList();
        // Every trial is watched for two leaders, but "none" says little unless a leader was replaced.
        boolean failovers = all.stream().map(run::figures).anyMatch(set -> !set.timeToLeader().isEmpty()
                || set.twoLeaders().tested() > 0 || set.twoLeaders().sameTerm() > 0);
        Section section = page.section("charts", "Key charts");
        bars(Figures.EXPECTED_ELECTIONS, exposed, "Elections a month", "elections a month (whisker: range)",
                "Each bar is the number of spurious elections that the topology’s disturbances would cause.")
                .ifPresent(section::chart);
        new ElectionCharts(run).of(settings.stream().filter(one -> !exposed.contains(one)).toList())
                .ifPresent(section::chart);
        section.charts(Stream.of(
                bars(Figures.TIME_TO_LEADER, all, "Median time to leader", "seconds (whisker: 95% CI)",
                        "Each bar is the median time to leader of one configuration. A whisker shows the 95% "
                                + "confidence interval (CI), which needs at least six trials."),
                bars(Figures.SPLIT_BRAIN, failovers ? all : List.of(), "Longest split-brain",
                        "seconds with two leaders", "Each bar is the longest time for which an old leader served "
                                + "requests after a new leader was elected."))
                .flatMap(Optional::stream).toList());
        if (all.stream().anyMatch(one -> !gap(one, Figures.TIME_TO_LEADER).isEmpty())) {
            section.note("† Not measured with the leader in every region. The chart’s data names the missing ones.");
        }
    }

    private boolean isControl(CellResult one) {
        return new Applicability(run.facts().header()).isAddedControl(one.cell());
    }

    private String gap(CellResult one, Figure figure) {
        return isControl(one) ? "" : run.figures(one).coverage(figure).gap();
    }

    private boolean has(CellResult one, Figure figure) {
        return run.figures(one).get(figure).measured();
    }

    private Optional<Picture> bars(Figure figure, List<CellResult> rows, String title, String axis,
            String description) {
        if (rows.stream().noneMatch(one -> has(one, figure))) {
            return Optional.empty();
        }
        List<BarChart.Bar> bars = new ArrayList<>();
        Table data = new Table("Configuration", figure.label(), "Verdict");
        for (CellResult one : rows) {
            FigureSet figures = run.figures(one);
            Estimate estimate = figure.estimate(figures.get(figure));
            double unit = !has(one, figure) || figures.coverage(figure).stall().isPresent()
                    ? Double.NaN
                    : figure.unit() == Figure.Unit.NANOSECONDS ? Tables.SECOND : 1;
            double whisker = estimate.beyond() || !(estimate.high() > 0) ? Double.NaN : unit;
            String gap = gap(one, figure);
            String text = text(figure, figures);
            // Several regions' names would not fit beside the bar.
            String label = figures.coverage(figure).stalled().size() > 1 ? FigureText.WRITES_STOP : text;
            bars.add(new BarChart.Bar(run.name(one.cell()), run.color(one), estimate.value() / unit,
                    estimate.low() / whisker, estimate.high() / whisker, Double.NaN,
                    (label + (gap.isEmpty() ? "" : " †") + " " + run.rejection(one)).strip()));
            data.row(run.name(one.cell()), Table.Cell.of(text + (gap.isEmpty() ? "" : ", " + gap),
                    Double.isNaN(unit) ? -1 : estimate.value()), run.facts().status(one).text());
        }
        String id = figure == Figures.SPLIT_BRAIN ? "longest-split-brain" : figure.key();
        return Optional.of(new Picture(id, title, description, BarChart.draw(id, title, description, axis, bars),
                false, data).orSentence(bars));
    }

    private String text(Figure figure, FigureSet figures) {
        FigureValue value = figures.get(figure);
        if (figure == Figures.SPLIT_BRAIN && figures.twoLeaders().sameTerm() > 0) {
            return "two leaders in one term";
        }
        if (!value.measured()) {
            return value.note().equals(Figures.NOT_TESTED)
                    ? value.note()
                    : ElectionCharts.whyMissing(run, figures.result());
        }
        return FigureText.stall(figure, figures).orElseGet(() -> Stream.of(FigureText.value(figure, value),
                figure == Figures.EXPECTED_ELECTIONS ? ElectionCharts.steadyState(figures) : "n = " + value.total(),
                figure == Figures.SPLIT_BRAIN && value.times().isEmpty()
                        ? SplitBrainText.brief(figures.twoLeaders())
                        : "",
                value.simulated() ? "simulated" : "").filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", ")));
    }
}
