package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.FigureValue;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats any registered figure for pages and the console. */
public final class FigureText {

    /** Precedes a downtime that was measured with an operator who acts at once. */
    public static final String OPERATOR = "operator + ";
    /** Replaces a median that would pool failovers that end with failovers that never do. */
    public static final String WRITES_STOP = "writes stop";
    /** Marks a split-brain on the console that lasted until the heal. */
    public static final String UNTIL_HEAL_MARK = "^";
    private static final double SMALLEST_EXPECTED = 0.01;
    private static final String UNDECIDED = "undecided";

    private FigureText() {
    }

    /** Returns the scope for a column heading: "after node kill". */
    public static String scope(Figure figure, RunHeader run) {
        return forRun(figure.scope().text(), figure, run);
    }

    /** Returns "Write downtime (after leader kill)". */
    public static String name(Figure figure, RunHeader run) {
        return figure.label() + (figure.scope().text().isEmpty() ? "" : " (" + scope(figure, run) + ")");
    }

    /** Returns the label and the definition, as a sentence. */
    public static String definition(Figure figure, RunHeader run) {
        return figure.label() + ": " + forRun(figure.definition(), figure, run) + ".";
    }

    private static String forRun(String text, Figure figure, RunHeader run) {
        return figure.scope().fault().map(fault -> text.replace(fault.label(), Words.kind(fault, run))).orElse(text);
    }

    /** Returns a measured value alone: "1.62 s", "over 10 s", "none", "3" or "12%". */
    public static String value(Figure figure, FigureValue value) {
        Estimate estimate = figure.estimate(value);
        if (figure == Figures.SPLIT_BRAIN) {
            return value.measured() ? SplitBrainText.longest(value.times()) : value.note();
        }
        if (figure.statistic() == Figure.Statistic.THRESHOLD) {
            return threshold(estimate, Numbers::duration);
        }
        if (figure.statistic() == Figure.Statistic.EXPECTED_COUNT) {
            return estimate.beyond() ? minimum(estimate.low(), FigureText::expected) : expected(estimate.value());
        }
        if (figure.statistic() == Figure.Statistic.EXPECTED_TIME && estimate.beyond()) {
            return minimum(estimate.low(), Numbers::duration);
        }
        return switch (figure.unit()) {
            case NANOSECONDS -> figure.statistic() == Figure.Statistic.MAXIMUM && estimate.value() == 0
                    ? "none"
                    : (estimate.beyond() ? "over " : "") + Numbers.duration(estimate.value());
            case COUNT -> Numbers.count(value.count());
            case SHARE -> Numbers.percent(estimate.value());
            case PER_SECOND -> (estimate.beyond() ? "over " : "") + Numbers.count((long) estimate.value()) + "/s";
        };
    }

    /** Returns the interval of a threshold: "310–380 ms", "over 2 s" or "under 10 ms". */
    public static String threshold(Estimate estimate, DoubleFunction<String> size) {
        if (estimate.beyond()) {
            return "over " + size.apply(estimate.low());
        }
        return estimate.low() == 0 ? "under " + size.apply(estimate.high()) : range(estimate, size);
    }

    /** Returns an interval, with a unit that both ends share only once. */
    public static String range(Estimate estimate, DoubleFunction<String> format) {
        String low = format.apply(estimate.low());
        if (!Double.isFinite(estimate.high())) {
            return "over " + low;
        }
        String high = format.apply(estimate.high());
        String unit = high.replaceFirst("^[\\d.,]+", "");
        return low.equals(high) ? low : low.replaceFirst("^([\\d.,]+)" + Pattern.quote(unit) + "$", "$1") + "–" + high;
    }

    /**
     * Returns "over 1.2" for a rate without an upper limit. Its best estimate may be too high, so only its lower
     * confidence limit is a minimum.
     */
    public static String minimum(double low, DoubleFunction<String> format) {
        return low < SMALLEST_EXPECTED ? UNDECIDED : "over " + format.apply(low);
    }

    /** Returns a predicted count. */
    public static String expected(double count) {
        return count > 0 && count < SMALLEST_EXPECTED ? "under " + SMALLEST_EXPECTED : Numbers.significant(count);
    }

    /** Returns what a value rests on: "n = 9", "of 1,200" or "in 4 d, simulated". */
    public static String basis(Figure figure, FigureValue value) {
        return switch (figure.statistic()) {
            case EXPECTED_COUNT, EXPECTED_TIME -> value.derived().beyond()
                    ? value.derived().low() < SMALLEST_EXPECTED ? "no upper bound" : "lower bound"
                    : "range " + range(value.derived(),
                            figure.unit() == Figure.Unit.NANOSECONDS ? Numbers::duration : FigureText::expected);
            case MEDIAN, RATE, THRESHOLD -> "n = " + Numbers.count(value.total());
            case MAXIMUM -> value.times().longest() == 0 ? "" : "longest";
            case TOTAL, PROPORTION -> "of " + Numbers.count(value.total());
            case EVENTS -> "in " + Numbers.duration(value.total());
        } + (value.simulated() ? ", simulated" : "");
    }

    /** Returns a cell of a grid. A detailed one has the confidence interval. */
    public static Value cell(Figure figure, FigureSet figures, boolean detailed) {
        FigureValue value = figures.get(figure);
        if (sameTerm(figure, figures)) {
            return Value.of("Two leaders in one term").status(Status.UNSAFE);
        }
        if (!value.measured()) {
            return Value.missing(value.note().isEmpty() ? "Not measured" : Words.sentence(value.note()));
        }
        if (figure == Figures.SPLIT_BRAIN) {
            return Value.of(Words.sentence(value(figure, value))).note(SplitBrainText.brief(figures.twoLeaders()))
                    .figure(figure.key(), figures.result().cell());
        }
        Optional<String> stall = figures.coverage(figure).stall();
        if (stall.isPresent()) {
            return Value.of(Words.sentence(WRITES_STOP)).note(stall.get());
        }
        if (!operator(figure, figures).isEmpty()) {
            // A bar would make it look like the fastest failover.
            return Value.of(OPERATOR + value(figure, value)).note(basis(figure, value)).note(value.note())
                    .figure(figure.key(), figures.result().cell());
        }
        boolean median = figure.statistic() == Figure.Statistic.MEDIAN;
        Value cell = median && detailed && figure != Figures.WRITE_LATENCY
                ? Value.median(value.times())
                : Value.of(value(figure, value).replace("none", "None")).note(basis(figure, value))
                        .bar(median ? figure.estimate(value).value() : Double.NaN);
        return cell.note(value.note()).figure(figure.key(), figures.result().cell());
    }

    /** Returns a cell of a console table. An asterisk marks a simulated value. */
    public static String terminal(Figure figure, FigureSet figures) {
        FigureValue value = figures.get(figure);
        if (sameTerm(figure, figures)) {
            return "same term";
        }
        if (!value.measured()) {
            return value.note().equals(Figures.NOT_TESTED) ? Figures.NOT_TESTED : "-";
        }
        if (figure == Figures.SPLIT_BRAIN && value.times().censoredCount() > 0) {
            return ">" + Numbers.duration(value.times().longest()) + UNTIL_HEAL_MARK;
        }
        if (figures.coverage(figure).stall().isPresent()) {
            return WRITES_STOP;
        }
        return (operator(figure, figures) + value(figure, value).replace("over ", ">") + switch (figure.statistic()) {
            case EXPECTED_COUNT, EXPECTED_TIME -> (" (" + basis(figure, value).replaceAll("^range |, simulated", "")
                    + ")").replace(" (" + value(figure, value) + ")", "");
            case MEDIAN, THRESHOLD -> " n=" + value.total();
            case TOTAL -> "/" + Numbers.count(value.total());
            case EVENTS -> " in " + Numbers.duration(value.total());
            case MAXIMUM, PROPORTION, RATE -> "";
        } + (value.simulated() ? "*" : "")).replace('–', '-');
    }

    /** Returns {@link #OPERATOR} for a write downtime that an operator had to end, and otherwise nothing. */
    public static String operator(Figure figure, FigureSet figures) {
        return Figures.WRITE_DOWNTIME.contains(figure)
                && figures.disruptions().operated().contains(figure.scope().fault().orElseThrow()) ? OPERATOR : "";
    }

    /** Returns "writes stop while us-east-1 is down", if that replaces the figure. */
    public static Optional<String> stall(Figure figure, FigureSet figures) {
        return figures.coverage(figure).stall().map(when -> WRITES_STOP + " " + when);
    }

    /** Returns the sentences that name the leader regions which the rows of a summary table lack. */
    public static List<String> gaps(RunHeader run, List<FigureSet> rows) {
        Map<String, List<String>> affected = new LinkedHashMap<>();
        for (FigureSet row : rows) {
            Figures.columns(List.of(row)).stream()
                    .collect(Collectors.groupingBy(figure -> row.coverage(figure).gap(), LinkedHashMap::new,
                            Collectors.mapping(one -> one.label().toLowerCase(Locale.ROOT), Collectors.toList())))
                    .forEach((gap, names) -> affected.computeIfAbsent(
                            gap.isEmpty() ? "" : Words.list(names) + (names.size() == 1 ? " was " : " were ") + gap,
                            any -> new ArrayList<>()).add(new ChoiceNames(run).label(row.result().cell())));
        }
        affected.remove("");
        return affected.entrySet().stream().map(one -> (one.getValue().size() == rows.size()
                ? Words.sentence(one.getKey())
                : "In " + Words.list(one.getValue()) + ", " + one.getKey()) + ".").toList();
    }

    /** Two leaders in one term are a safety violation, whose duration does not matter. */
    private static boolean sameTerm(Figure figure, FigureSet figures) {
        return figure == Figures.SPLIT_BRAIN && figures.twoLeaders().sameTerm() > 0;
    }
}
