package dev.longhaul.chaos.advice;

import dev.longhaul.chaos.advice.Outlooks.Outlook;
import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.measure.summary.Estimate;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.report.page.FigureText;
import dev.longhaul.results.report.page.Words;
import dev.longhaul.results.report.tolerance.ToleranceText;
import dev.longhaul.results.tolerance.BreakEven;
import dev.longhaul.results.tolerance.Forecast;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;

/** The wording of one product family's tolerances and forecasts. */
record OutlookText(FamilyAdvice advice) {
    private static final String NONE = "-";

    /** Explains the table once, for all families. */
    static String legend(boolean exposed) {
        return "Tolerance is the length of a silence on all of the leader's links at which elections start."
                + " Downtime is the median time to leader after a kill, plus one write of the farthest client. "
                + (exposed
                        ? "Elections and yearly downtime are forecasts from the topology's exposure, with intervals"
                                + " that cover the best and worst site for the leader."
                        : "The topology lists no disturbances, so the advice cannot say how often they occur. Run"
                                + " 'longhaul record' at your sites to find out.");
    }

    /** The heading, and then one row for each outlook. */
    List<List<String>> table() {
        boolean forecasts = advice.outlooks().stream().anyMatch(one -> one.forecast().isPresent());
        List<List<String>> rows = new ArrayList<>(List.of(
                List.of("Setting", "Tolerance", "Downtime", "Elections a month", "Downtime a year")));
        advice.outlooks().forEach(one -> rows.add(List.of(advice.family().shortLabel(one.choice()),
                one.silence().injections().isEmpty() ? NONE : ToleranceText.interval(one.silence()),
                one.downtime().isEmpty() ? NONE : Words.middle(one.downtime()),
                one.forecast().map(OutlookText::elections).orElse(NONE),
                one.forecast().map(OutlookText::downtime).orElse(NONE))));
        return rows.stream().map(row -> forecasts ? row : row.subList(0, 3)).toList();
    }

    boolean isRecommended(int row) {
        return recommended().filter(one -> one.choice().equals(advice.outlooks().get(row).choice())).isPresent();
    }

    private Optional<Outlook> recommended() {
        return advice.recommended().map(advice::outlook);
    }

    private static String elections(Forecast forecast) {
        return text(forecast.elections(Forecast.MONTH), Numbers::significant);
    }

    private static String downtime(Forecast forecast) {
        return text(forecast.downtime(), Numbers::duration);
    }

    private static String text(Estimate estimate, DoubleFunction<String> format) {
        String value = (estimate.beyond() ? "over " : "") + format.apply(estimate.value());
        return estimate.low() == estimate.high() ? value : value + " (" + FigureText.range(estimate, format) + ")";
    }

    /** What the forecast leaves out, and what no setting can prevent. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        recommended().ifPresent(outlook -> outlook.forecast().ifPresent(forecast -> {
            if (outlook.electionsPerDay() > FamilyAdvice.MOST_PER_DAY) {
                warnings.add("Some disturbances outlast every setting. Expect "
                        + Numbers.significant(outlook.electionsPerDay()) + " failovers per day until they are fixed.");
            }
            if (forecast.missingTolerances().contains(DisturbanceKind.DISK_STALL)) {
                warnings.add("The forecast leaves out the topology's disk stalls, because election timers do not"
                        + " predict their outcome. To count them, test the product with 'longhaul run -Dsystems'.");
            }
            if (!forecast.missingFailures().isEmpty()) {
                warnings.add("The forecast leaves out "
                        + Words.list(forecast.missingFailures().stream().map(TrialKind::label).toList())
                        + ", after which this layout may stay down until a repair.");
            }
        }));
        return warnings;
    }

    /** Why the recommended setting is better than its rivals, or when it stops being so. */
    List<String> consequences() {
        return recommended().map(best -> best.forecast().map(forecast -> forecast(best, forecast))
                .orElseGet(() -> Stream.of(advice.byDefault(), advice.vendor()).filter(Screening.Result::passes)
                        .map(advice::outlook).flatMap(rival -> Stream.of(trade(best, rival), trade(rival, best)))
                        .flatMap(Optional::stream).limit(1).toList()))
                .orElse(List.of());
    }

    private List<String> forecast(Outlook best, Forecast forecast) {
        List<String> texts = new ArrayList<>();
        texts.add("Expect " + elections(forecast) + " spurious elections a month, and " + downtime(forecast)
                + " of write downtime a year" + (advice.byDowntime()
                        ? ", the least of the settings that pass. Real failures cause "
                                + Numbers.duration(forecast.failures()) + " of it."
                        : " from disturbances alone. Add 'failures' to the topology to choose by total downtime."));
        Outlook byDefault = advice.outlook(advice.byDefault());
        if (advice.byDowntime() && !best.choice().equals(byDefault.choice()) && byDefault.isBalanced()
                && advice.byDefault().passes()) {
            ToleranceText.longer(forecast, forecast.recordingToBeat(byDefault.forecast().orElseThrow()),
                    "confirm that this setting beats the default").ifPresent(texts::add);
        }
        ToleranceText.longer(forecast, forecast.recordingToDecide(FamilyAdvice.MOST_PER_DAY),
                "show whether this setting has under one election a day").ifPresent(texts::add);
        return texts;
    }

    private Optional<String> trade(Outlook faster, Outlook slower) {
        return BreakEven.of(faster.silence(), faster.downtime(), slower.silence(), slower.downtime())
                .map(even -> ToleranceText.trade(Words.sentence(name(faster)), name(slower), even));
    }

    private String name(Outlook outlook) {
        return outlook.choice().equals(advice.family().defaultChoice())
                ? "the default"
                : advice.family().shortLabel(outlook.choice());
    }
}
