package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.tool.advice.Outlooks.Outlook;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.tolerance.BreakEven;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.ToleranceText;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;

/** The wording of one product family's tolerances and forecasts. */
record OutlookText(FamilyAdvice advice) {
    private static final String NONE = "-";
    private static final String RECORD = "Shorter timeouts need evidence. To get it, run 'longhaul record' at your"
            + " sites.";

    /** Explains the table once, for all families. */
    static String legend(boolean exposed) {
        return "Tolerance is the length of a silence on all of the leader's links at which elections start."
                + " Downtime is the median time to leader after a kill, plus one write of the farthest client. "
                + (exposed
                        ? "Forecasts are long-run rates, with 95% intervals that take assumed rates as exact."
                        : "The topology lists no disturbances, so the advice cannot say how often they occur. Run"
                                + " 'longhaul record' at your sites to find out.");
    }

    /** The heading, and then one row for each outlook. */
    List<List<String>> table() {
        boolean forecasts = advice.outlooks().stream().anyMatch(one -> known(one).isPresent());
        List<List<String>> rows = new ArrayList<>(List.of(
                List.of("Setting", "Silence tolerance", "Downtime per kill", "Elections a month", "Downtime a year")));
        advice.outlooks().forEach(one -> rows.add(List.of(advice.family().shortLabel(one.choice()),
                one.silence().injections().isEmpty() ? NONE : ToleranceText.interval(one.silence()),
                one.downtime().isEmpty() ? NONE : Words.middle(one.downtime()),
                known(one).map(OutlookText::elections).orElse(NONE),
                known(one).map(OutlookText::downtime).orElse(NONE))));
        return rows.stream().map(row -> forecasts ? row : row.subList(0, 3)).toList();
    }

    /** A lower bound of no elections says nothing. */
    static Optional<Forecast> known(Outlook outlook) {
        return outlook.forecast().filter(one -> !one.isLowerBound() || outlook.electionsPerDay() > 0);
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
        String value = format.apply(estimate.value());
        if (estimate.beyond()) {
            return FigureText.minimum(estimate.low(), format).replace("over ", "at least ");
        }
        String range = FigureText.range(estimate, format);
        return range.equals(value) ? value : value + " (" + range + ")";
    }

    /** What the forecast leaves out, and what no setting can prevent. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        recommended().ifPresent(outlook -> outlook.forecast().ifPresent(forecast -> {
            if (outlook.electionsPerDay() > FamilyAdvice.MOST_PER_DAY) {
                warnings.add("Some disturbances outlast every setting. Expect "
                        + Numbers.significant(outlook.electionsPerDay()) + " failovers per day until they are fixed.");
            }
            if (!forecast.missingFailures().isEmpty()) {
                warnings.add("The forecast leaves out "
                        + Words.list(forecast.missingFailures().stream().map(TrialKind::label).toList())
                        + ", after which this layout may stay down until a repair.");
            }
        }));
        Stream.concat(advice.recommended().stream(), Stream.of(advice.current())).map(advice::outlook)
                .flatMap(one -> one.forecast()
                        .flatMap(forecast -> ToleranceText.reelection(advice.name(one.choice()), forecast)).stream())
                .findFirst().ifPresent(warnings::add);
        return warnings;
    }

    /** What to expect of the recommended setting, beside the current one. */
    Optional<String> forecast() {
        Optional<Forecast> current = known(advice.outlook(advice.current())).filter(any -> !advice.keeps());
        return recommended().flatMap(OutlookText::known).map(forecast -> "Expect " + elections(forecast)
                + " spurious elections a month, and " + downtime(forecast) + " of write downtime a year"
                + (forecast.isBalanced() ? "." : " from disturbances alone.")
                + current.map(old -> " With " + advice.name(advice.current().choice()) + ", it is " + elections(old)
                        + " and " + downtime(old) + ".").orElse(""));
    }

    /** What the evidence cannot show. */
    List<String> limits() {
        List<String> texts = new ArrayList<>();
        List<Outlook> compared = Stream.of(advice.shorter(), Optional.of(advice.current()), advice.recommended())
                .flatMap(Optional::stream).map(advice::outlook).distinct().toList();
        if (compared.stream().anyMatch(one -> one.stallsPerDay() > 0)) {
            texts.add("Disk stalls that outlast the timeout: " + Words.list(compared.stream()
                    .map(one -> (one.stallsPerDay() > 0
                            ? "up to " + Numbers.significant(one.stallsPerDay()) + " a day"
                            : "none") + " at " + Numbers.duration(advice.family().electionTimeout(one.choice())))
                    .toList()) + ".");
        }
        List<String> blind = compared.stream().flatMap(one -> one.forecast().stream())
                .flatMap(one -> one.blindSpots().stream()).distinct().toList();
        if (!blind.isEmpty()) {
            texts.add("The forecast cannot compare these settings, because " + Words.list(blind) + ".");
        }
        return texts;
    }

    /** What a shorter setting would save, and what it risks. */
    Optional<String> shorter() {
        return faster().map(result -> {
            Outlook fast = advice.outlook(result);
            Outlook safe = recommended().orElseThrow();
            String saving = "With " + advice.name(fast.choice()) + ", a leader kill would stop writes for "
                    + Words.middle(fast.downtime()) + " instead of " + Words.middle(safe.downtime()) + ". ";
            return saving + result.failure().map(why -> "But that setting fails. " + why)
                    .orElseGet(() -> "But a silence of " + Numbers.duration(fast.silence().threshold())
                            + " would cause an election, instead of " + Numbers.duration(safe.silence().threshold())
                            + ".");
        });
    }

    private Optional<Screening.Result> faster() {
        return advice.shorter().filter(result -> !advice.outlook(result).downtime().isEmpty());
    }

    /** What the shorter setting would save, if only guesses speak for it. */
    Optional<String> assumedSaving() {
        return faster().filter(Screening.Result::passes).map(advice::outlook).flatMap(this::assumedSaving);
    }

    private Optional<String> assumedSaving(Outlook fast) {
        Outlook safe = recommended().orElseThrow();
        if (!fast.canRank() || !safe.canRank() || fast.forecast().orElseThrow().isMeasured()) {
            return Optional.empty();
        }
        double saved = saved(fast, safe);
        if (saved <= 0) {
            return Optional.empty();
        }
        return Optional.of("At the assumed rates, " + advice.name(fast.choice()) + " would save "
                + Numbers.duration(saved) + " a year, but only measurements justify shorter timeouts.");
    }

    private static double saved(Outlook fast, Outlook safe) {
        return safe.forecast().orElseThrow().downtime().value() - fast.forecast().orElseThrow().downtime().value();
    }

    /** How to find out whether the shorter setting is better. */
    Optional<String> nextStep() {
        return faster().filter(Screening.Result::passes).map(result -> nextStep(
                Words.sentence(advice.name(result.choice())), advice.outlook(result), recommended().orElseThrow()));
    }

    private static String nextStep(String name, Outlook fast, Outlook safe) {
        if (fast.canRank() && safe.canRank()) {
            Forecast own = fast.forecast().orElseThrow();
            Forecast rival = safe.forecast().orElseThrow();
            double saved = saved(fast, safe);
            if (saved > 0 && !own.isMeasured()) {
                return RECORD;
            }
            return saved <= 0
                    ? name + " would add " + Numbers.duration(-saved) + " of downtime a year."
                    : name + " may save " + Numbers.duration(saved) + " a year. " + ToleranceText
                            .longer(own, own.recordingToBeat(rival), "confirm that").orElse("That is not certain.");
        }
        if (fast.forecast().filter(one -> !one.missingTolerances().isEmpty()).isPresent()) {
            return name + " needs a test on real nodes, because disk stalls are not simulated.";
        }
        return fast.forecast().filter(one -> one.isMeasured() && !one.isLowerBound() && !one.hasFailureRates())
                .isPresent()
                        ? "Add 'failures' to the topology to choose by total downtime."
                        : RECORD;
    }

    /** The break-even point against a rival, and how long to record. */
    List<String> details() {
        return recommended().stream().flatMap(best -> Stream.concat(
                Stream.concat(advice.shorter().stream(), Stream.of(advice.current())).filter(Screening.Result::passes)
                        .map(advice::outlook).flatMap(rival -> Stream.of(trade(best, rival), trade(rival, best)))
                        .flatMap(Optional::stream).limit(1),
                best.forecast().flatMap(forecast -> ToleranceText.longer(forecast,
                        forecast.recordingToDecide(FamilyAdvice.MOST_PER_DAY),
                        "show whether the recommended setting has under one election a day")).stream()))
                .toList();
    }

    private Optional<String> trade(Outlook faster, Outlook slower) {
        return BreakEven.of(faster.silence(), faster.downtime(), slower.silence(), slower.downtime())
                .map(even -> ToleranceText.trade(Words.sentence(advice.name(faster.choice())),
                        advice.name(slower.choice()), even));
    }
}
