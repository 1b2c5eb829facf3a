package dev.longhaul.results.page.study;

import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.FigureValue;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.run.Difference;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.RecoveryText;
import dev.longhaul.results.page.study.Comparison.CellComparison;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One figure of one configuration in two runs.
 *
 * @param key with {@code scope}, identifies the figure in {@code comparison.json}
 * @param interval the 95% interval of second / first; empty if the figure has no statistical test
 */
record Change(Cell cell, String key, String scope, String name, String unit, Side first, Side second,
        Optional<Interval> interval) {
    /** The figure in one run. A lower bound has {@code beyond} set. */
    record Side(double value, boolean beyond, long n, String text) {}

    /** Returns every figure that both runs measured, by configuration. */
    static List<Change> of(Comparison comparison, Facts first, Facts second) {
        List<Change> all = new ArrayList<>();
        for (CellComparison cell : comparison.cells()) {
            if (cell.before().isEmpty() || cell.after().isEmpty()) {
                continue;
            }
            // If every target must be hit, a median of all trials describes none of them.
            List<Change> finer = cell.differences().stream().filter(
                    one -> one.figure() != Difference.Figure.TIME_TO_FIRST_WRITE
                            || cell.before().get().targets().required().isEmpty())
                    .map(one -> of(cell.cell(), one, first, second)).toList();
            List<Change> own = new ArrayList<>();
            Figures.all().stream().filter(figure -> finer.stream().noneMatch(one -> one.key.equals(figure.key())))
                    .forEach(figure -> of(cell.cell(), figure, first, second).ifPresent(own::add));
            own.addAll(finer);
            own.sort(Comparator.comparing(one -> one.interval.isEmpty()));
            all.addAll(own);
        }
        return all;
    }

    /** Recovery is comparable only between partitions of one length, which {@link Comparison} pairs up. */
    private static Optional<Change> of(Cell cell, Figure figure, Facts first, Facts second) {
        FigureValue before = first.figures(cell).get(figure);
        FigureValue after = second.figures(cell).get(figure);
        if (!before.measured() || !after.measured() || figure == Figures.SERVICE_RECOVERY
                || figure == Figures.REDUNDANCY_RECOVERY) {
            return Optional.empty();
        }
        // No downtime means less than the probes can resolve.
        long resolution = Math.max(first.figures(cell).disruptions().interval(),
                second.figures(cell).disruptions().interval());
        boolean median = figure.statistic() == Figure.Statistic.MEDIAN;
        String scope = FigureText.scope(figure, first.header()).replaceFirst("^after ", "");
        return Optional.of(new Change(cell, figure.key(), "",
                (median ? "Median " + figure.label().toLowerCase(Locale.ROOT) : figure.label())
                        + (scope.isEmpty() ? "" : ", " + scope),
                figure.unit().name().toLowerCase(Locale.ROOT), side(figure, before), side(figure, after),
                median
                        ? Optional.of(Difference.medianRatio(before.times().withZerosAs(resolution),
                                after.times().withZerosAs(resolution), first.header().seed()))
                        : Optional.empty()));
    }

    private static Side side(Figure figure, FigureValue value) {
        Estimate estimate = figure.estimate(value);
        return new Side(estimate.value(), estimate.beyond(), estimate.n(), FigureText.value(figure, value)
                + (figure.statistic() == Figure.Statistic.EVENTS ? " " + FigureText.basis(figure, value) : ""));
    }

    private static Change of(Cell cell, Difference one, Facts first, Facts second) {
        String key = one.figure().stage().map(stage -> "recovery-" + RecoveryText.key(stage))
                .orElse(Facts.slug(one.figure().name()));
        return new Change(cell, key, one.about(), name(one), isRate(one) ? "per_hour" : "nanoseconds",
                side(first, cell, one, one.before(), one.nBefore()), side(second, cell, one, one.after(), one.nAfter()),
                Optional.of(one.ratio()));
    }

    private static Side side(Facts run, Cell cell, Difference one, double value, long n) {
        if (isRate(one)) {
            return new Side(value, false, n, Numbers.significant(value) + " per hour");
        }
        Sample times = times(run.figures(cell), one);
        boolean beyond = one.figure() == Difference.Figure.MEAN_TIME_TO_LEADER
                ? times.censoredCount() > 0
                : times.median().filter(Quantile::beyond).isPresent();
        String time = value == 0 ? Words.BEFORE_LAST_UP : (beyond ? "over " : "") + Numbers.duration(value);
        return new Side(value, beyond, n,
                one.figure().stage().isPresent() ? RecoveryText.compared(run.analysis, cell, one) : time);
    }

    /** Returns the times behind a difference if they can be censored, which a {@link Difference} does not record. */
    private static Sample times(FigureSet figures, Difference one) {
        return switch (one.figure()) {
            case TIME_TO_LEADER, MEAN_TIME_TO_LEADER -> figures.timeToLeader(kind(one.about()));
            case TIME_TO_FIRST_WRITE -> figures.result().recovery(kind(one.about())).orElseThrow().firstWrite()
                    .get(one.about().split(", ", 2)[1]);
            default -> one.figure().stage().flatMap(stage -> figures.recoveries().stream()
                    .filter(times -> times.fixedLength() && times.label().equals(one.about())).findFirst()
                    .map(times -> times.observed(stage))).orElse(Sample.EMPTY);
        };
    }

    private static boolean isRate(Difference one) {
        return one.figure() == Difference.Figure.ELECTIONS || one.figure() == Difference.Figure.CAMPAIGNS;
    }

    private static String name(Difference one) {
        return switch (one.figure()) {
            case TIME_TO_LEADER -> "Median time to leader, " + fault(one.about());
            case MEAN_TIME_TO_LEADER -> "Mean time to leader, " + fault(one.about());
            case TIME_TO_FIRST_WRITE -> "Median time to first write, " + fault(one.about());
            case WRITE_LATENCY -> "Median write latency from " + one.about();
            case SERVICE_RECOVERY, REDUNDANCY_RECOVERY -> "Median recovery of "
                    + RecoveryText.key(one.figure().stage().orElseThrow()) + ", " + one.about();
            case ELECTIONS -> "Election frequency";
            case CAMPAIGNS -> "Campaign frequency";
        };
    }

    /** Turns "cut_off, eu-west-1" into "leader partition, eu-west-1". */
    static String fault(String about) {
        return Words.kind(kind(about)) + about.substring(kind(about).name().length());
    }

    private static TrialKind kind(String about) {
        return TrialKind.valueOf(about.split(",")[0].toUpperCase(Locale.ROOT));
    }

    /** Returns second / first, or NaN if the first value is 0, both are lower bounds, or the figure has no test. */
    double ratio() {
        return first.value > 0 && interval.isPresent() && !(first.beyond && second.beyond)
                ? second.value / first.value
                : Double.NaN;
    }

    Optional<Difference.Answer> answer() {
        return interval.map(Difference::answer);
    }

    Optional<Interval> bounds() {
        return interval.filter(Interval::bounded);
    }

    boolean differs() {
        return answer().filter(Difference.Answer.DIFFERENT::equals).isPresent();
    }

    /** Returns how far apart the values are, or 0 if the trials cannot tell them apart. */
    double size() {
        return differs() ? Math.abs(Math.log(second.value / first.value)) : 0;
    }
}
