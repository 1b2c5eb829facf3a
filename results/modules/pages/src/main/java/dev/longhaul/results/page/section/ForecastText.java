package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.figure.tolerance.ObservedRate;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.record.Builds;
import dev.longhaul.results.record.ExposureRecord.Observed;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Assessment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The limits of a run's forecasts, and how they compare with the elections of the user's own cluster. */
record ForecastText(Facts facts, Function<Assessment, String> name) {
    /** A pinned leader deserves a mention from this multiple of the forecast. */
    private static final double MUCH_WORSE = 2;

    /** Configurations with the same blind spots share a sentence. */
    Stream<String> limits() {
        List<Assessment> all = facts.evaluation().assessments().stream()
                .filter(one -> one.figures().forecast().isPresent()).toList();
        Stream<String> bounds = all.stream().filter(one -> forecast(one).isLowerBound())
                .collect(Collectors.groupingBy(one -> forecast(one).blindSpots(), LinkedHashMap::new,
                        Collectors.mapping(name, Collectors.toList())))
                .entrySet().stream()
                .map(same -> "The forecast" + forRows(same.getValue(), all) + " is only a lower bound, because "
                        + Words.list(same.getKey()) + ".");
        Stream<String> remedies = all.stream().map(ForecastText::forecast).filter(Forecast::isLowerBound)
                .map(one -> one.blindSpots().size() > one.missingTolerances().size()
                        ? "Measure your sites with 'longhaul record', which sees disturbances from about 0.1 s."
                        : "Repeat the ElectionFrequency suite on real nodes to measure the rest.");
        return Stream.of(bounds, remedies, all.stream().map(ForecastText::forecast).flatMap(ForecastText::omissions),
                overestimates(all)).flatMap(Function.identity()).distinct();
    }

    private static String forRows(List<String> names, List<Assessment> all) {
        return names.size() == all.size() ? "" : " for " + Words.list(names.stream().distinct().toList());
    }

    private Stream<String> overestimates(List<Assessment> all) {
        List<Assessment> high = all.stream().filter(one -> forecast(one).elections(Forecast.YEAR).value() > 0).toList();
        Map<String, List<String>> rows = new LinkedHashMap<>();
        high.forEach(one -> forecast(one).overestimates()
                .forEach(why -> rows.computeIfAbsent(why, any -> new ArrayList<>()).add(name.apply(one))));
        Stream<String> remedies = high.stream().filter(one -> forecast(one).lacksRecordedWinners()
                && Builds.of(facts.header().of(one.cell())).contains(Builds.EARLIER))
                .map(one -> new ChoiceNames(facts.header()).system(one.cell())
                        + " was measured by an older release. Repeat its ElectionFrequency suite.");
        return Stream.concat(rows.entrySet().stream().map(same -> "The listed disturbances may cause fewer elections"
                + forRows(same.getValue(), all) + ", because " + same.getKey() + "."), remedies);
    }

    private static Forecast forecast(Assessment one) {
        return one.figures().forecast().orElseThrow();
    }

    private static Stream<String> omissions(Forecast forecast) {
        List<String> texts = new ArrayList<>();
        if (!forecast.missingFailures().isEmpty()) {
            texts.add("The forecast leaves out "
                    + Words.list(forecast.missingFailures().stream().map(TrialKind::label).toList())
                    + ", which this run did not measure.");
        }
        if (!forecast.hasFailureRates()) {
            texts.add("The topology has no 'failures' key, so the forecast does not decide the recommendation.");
        }

        return texts.stream();
    }

    /** Returns the advice to move the leader, for the first configuration that needs it. */
    Optional<String> reelection() {
        return facts.evaluation().assessments().stream().flatMap(one -> one.figures().forecast()
                .flatMap(forecast -> ToleranceText.reelection(name.apply(one), forecast)).stream()).findFirst();
    }

    static Optional<String> pinned(String name, Assessment one) {
        return one.figures().forecast()
                .filter(forecast -> forecast.pinned().getValue() > MUCH_WORSE
                        * forecast.elections(Forecast.MONTH).value())
                .map(forecast -> {
                    String site = forecast.pinned().getKey();
                    return "If the leader starts at " + site + ", " + name + " has "
                            + range(forecast.count(Forecast.MONTH, site)) + " spurious elections in the first month"
                            + " (95% prediction interval). If you keep moving the leader back to " + site + ", it has "
                            + FigureText.expected(forecast.pinned().getValue()) + " a month.";
                });
    }

    private static String range(Interval count) {
        return Numbers.count((long) count.low())
                + (count.low() == count.high() ? "" : " to " + Numbers.count((long) count.high()));
    }

    /** Returns one paragraph for each count of the user's own elections. */
    Stream<String> observed() {
        return facts.header().worlds().stream().flatMap(topology -> topology.observed().stream()).distinct()
                .map(this::observed);
    }

    private String observed(Observed count) {
        List<ObservedRate> rates = facts.evaluation().assessments().stream()
                .flatMap(one -> ObservedRate.of(facts.header(), one.cell()).stream())
                .filter(rate -> rate.count().equals(count)).toList();
        String had = ToleranceText.observed(count, count.timeouts() + " timeouts");
        if (rates.isEmpty()) {
            return had + " That count is not used: name one of this run's systems in 'observed.system', and test those"
                    + " timeouts or write them as a range.";
        }
        return had + bound(rates, 1, "an upper")
                + bound(rates, -1, "a lower") + with(rates, 0).flatMap(one -> one.figures().forecast().stream())
                        .findFirst().map(forecast -> check(forecast.count(count.period()), count)).orElse("");
    }

    private Stream<Assessment> with(List<ObservedRate> rates, int order) {
        return rates.stream().filter(rate -> rate.order() == order).map(ObservedRate::cell)
                .map(facts.evaluation()::assessment);
    }

    private String bound(List<ObservedRate> rates, int order, String kind) {
        List<String> names = with(rates, order).map(name).distinct().toList();
        return names.isEmpty() ? "" : " That is " + kind + " bound for " + Words.list(names) + ".";
    }

    private static String check(Interval predicted, Observed count) {
        String unlessLow = count.elections() < predicted.low() ? "is too high." : "agrees.";
        return " The forecast for that period, " + range(predicted) + ", "
                + (count.elections() > predicted.high() ? "is too low." : unlessLow);
    }
}
