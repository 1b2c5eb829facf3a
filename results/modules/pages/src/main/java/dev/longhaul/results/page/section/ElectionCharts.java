package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Twin;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.tolerance.Tolerance;
import dev.longhaul.results.page.chart.ElectionChart;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.RateChart;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The chart of election frequency without an exposure: by the length of a silence, or else in steady state. */
record ElectionCharts(Configurations run) {
    private static final int STEP = 5;

    Optional<Picture> of(List<CellResult> all) {
        if (all.stream().anyMatch(one -> silence(one).isPresent())) {
            return Optional.of(bySilence(all));
        }
        return Optional.of(all).filter(any -> all.stream().map(run::figures)
                .anyMatch(figures -> figures.spuriousElections().isPresent())).map(this::inSteadyState);
    }

    private Optional<Tolerance> silence(CellResult one) {
        return run.figures(one).tolerances().get(DisturbanceKind.SILENCE);
    }

    private Picture bySilence(List<CellResult> all) {
        List<ElectionChart.Curve> curves = new ArrayList<>();
        Table data = new Table("Configuration", "From 5 to 95 elections per 100", "Silences", "Elections");
        for (CellResult one : all) {
            Optional<Tolerance> found = silence(one);
            String steady = steadyState(run.figures(one));
            String text = Stream.of(
                    found.map(ToleranceText::interval).orElseGet(() -> steady.isEmpty() ? whyMissing(run, one) : ""),
                    found.filter(Tolerance::simulated).isPresent() ? "simulated" : "",
                    found.filter(Tolerance::inferred).isPresent() ? "inferred from downtime" : "",
                    steady).filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
            curves.add(new ElectionChart.Curve((run.name(one.cell()) + ": " + text + " " + run.rejection(one)).strip(),
                    run.color(one), run.facts().worlds().indexOf(one.cell().world()),
                    found.map(ElectionCharts::points).orElse(List.of())));
            data.row(run.name(one.cell()), text,
                    found.map(seen -> Tables.count(seen.injections().size())).orElse(Tables.NONE),
                    found.map(seen -> Tables.count(seen.sizes(true).count())).orElse(Tables.NONE));
        }
        String id = "election-frequency";
        String title = "Election frequency";
        String description = "Each line shows how many of 100 silences of the leader cause an election. It is fitted "
                + "to the injected silences. The legend gives the lengths between which it rises from 5 to 95.";
        return new Picture(id, title, description, ElectionChart.draw(id, title, description, curves), true, data);
    }

    /** Without both outcomes there is no fit, and the line is flat. It extends to the side that is certain. */
    private static List<ElectionChart.Point> points(Tolerance tolerance) {
        LongSummaryStatistics tested = tolerance.injections().stream().mapToLong(one -> one.size())
                .summaryStatistics();
        List<ElectionChart.Point> points = new ArrayList<>();
        boolean fitted = tolerance.size(0.5).isPresent();
        boolean tolerated = tolerance.sizes(false).findAny().isPresent();
        points.add(point(fitted ? Math.min(tested.getMin(), tolerance.low()) : tested.getMin() / (tolerated ? 2 : 1),
                tolerated ? 0 : 100));
        if (fitted) {
            points.add(point(tolerance.low(), 0));
            for (int elections = STEP; elections < 100; elections += STEP) {
                points.add(point(tolerance.size(elections / 100.0).orElseThrow(), elections));
            }
            points.add(point(tolerance.high(), 100));
        }
        points.add(point(fitted ? Math.max(tested.getMax(), tolerance.high()) : tested.getMax() * (tolerated ? 1 : 2),
                tolerance.sizes(true).findAny().isPresent() ? 100 : 0));
        return points;
    }

    private static ElectionChart.Point point(long nanos, int elections) {
        return new ElectionChart.Point(nanos / Tables.SECOND, elections);
    }

    /** Returns "2 in 9 s of steady state", or nothing. A daily rate would hide how few elections were observed. */
    static String steadyState(FigureSet figures) {
        return figures.spuriousElections().filter(found -> found.rate().events() > 0)
                .map(found -> Numbers.count(found.rate().events()) + " in " + Numbers.duration(found.rate().nanos())
                        + " of " + (found.simulated() ? "simulated " : "") + "steady state")
                .orElse("");
    }

    /** Returns why a configuration has no figure. */
    static String whyMissing(Configurations run, CellResult one) {
        return Stream.of(Criterion.KEEPS_LEADER, Criterion.ELECTS_LEADER)
                .flatMap(criterion -> run.facts().evaluation(one).result(criterion).stream())
                .anyMatch(CriterionResult::missed) ? "no stable leader" : "not measured";
    }

    private Picture inSteadyState(List<CellResult> all) {
        List<RateChart.Row> rows = new ArrayList<>();
        Table data = new Table("Configuration", "Trials, per day (95% CI)", "Simulated, per day (95% CI)");
        Rate unobserved = Rate.of(0, 0);
        for (CellResult one : all) {
            Rate real = one.quiet().spurious();
            Rate simulated = one.twin().map(Twin::spurious).orElse(unobserved);
            rows.add(new RateChart.Row(run.name(one.cell()), run.color(one), line(real), line(simulated)));
            data.row(run.name(one.cell()), real.events() == 0 ? Tables.NONE : Tables.perDay(real),
                    Tables.perDay(simulated));
        }
        String id = run.facts().twins().isEmpty() ? "quiet-elections" : "simulated-rates";
        String title = "Spurious elections per day in steady state";
        String description = "Each dot is a rate of spurious elections, and the line through it is the exact 95% "
                + "Poisson confidence interval. Gray lines come from the real trials and colored lines from the "
                + "simulation.";
        return new Picture(id, title, description,
                RateChart.draw(id, title, description, "spurious elections per day", rows), true, data);
    }

    /** An upper bound from a few seconds without an election says nothing, so it is not drawn. */
    private static RateChart.Line line(Rate rate) {
        String observed = Numbers.duration(rate.nanos());
        return rate.events() == 0
                ? new RateChart.Line(Double.NaN, Double.NaN, Double.NaN, rate.nanos() == 0 ? "" : "0 in " + observed)
                : new RateChart.Line(rate.perDay(), rate.dailyInterval().low(), rate.dailyInterval().high(),
                        Numbers.count(rate.events()) + " in " + observed);
    }
}
