package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.chaos.tool.advice.SettingFigures.Bound;
import dev.longhaul.chaos.tool.advice.SettingFigures.Figure;
import dev.longhaul.chaos.tool.advice.SettingFigures.Kind;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.figure.tolerance.ObservedRate;
import dev.longhaul.results.page.section.ToleranceText;
import dev.longhaul.results.record.ExposureRecord.Observed;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The topology's count of the elections in the user's own cluster.
 *
 * @param settings those that the cluster had
 */
record ObservedElections(Observed count, CurrentSettings settings) {
    static final String UNKNOWN_CAUSE = "Their cause is unknown, so longer timeouts may not help.";
    static final String FIND_CAUSE = "To find the cause, run 'longhaul record' at your sites. Count again after any"
            + " change.";

    /**
     * Returns empty unless the count is certainly of one of these systems.
     *
     * @param usersProduct whether the user's settings are of one of them
     */
    static Optional<ObservedElections> of(Observed count, List<String> systems, boolean usersProduct) {
        String name = count.system().toLowerCase(Locale.ROOT).split("[-+]", 2)[0].replaceAll("sentinel|redis",
                "valkey");
        if (!systems.contains(name) && !(name.isEmpty() && (usersProduct || Terms.is(count.timeouts())))) {
            return Optional.empty();
        }
        return systems.stream().flatMap(system -> settings(system, count.timeouts()).stream()).findFirst()
                .map(found -> new ObservedElections(count, found));
    }

    private static Optional<CurrentSettings> settings(String system, String word) {
        try {
            return Optional.of(CurrentSettings.of(system, word)).filter(found -> found.timeouts().isPresent());
        } catch (IllegalArgumentException ofAnotherProduct) {
            return Optional.empty();
        }
    }

    TunedProduct.Choice choice(ProductFamily family) {
        return family.choice(settings.timeouts().orElseThrow().range());
    }

    Estimate monthly() {
        return ObservedRate.elections(count, Forecast.MONTH);
    }

    /** The estimate decides, and not its interval, because a doubt favors the longer timeouts. */
    boolean isTooHigh() {
        return ObservedRate.elections(count, Forecast.DAY).value() > FamilyAdvice.MOST_PER_DAY;
    }

    /** @param order the sign of a setting's timeout minus that of the count */
    Figure figure(int order) {
        return order == 0
                ? Figure.of(Kind.ELECTIONS_PER_MONTH, monthly())
                : Figure.of(Kind.ELECTIONS_PER_MONTH, order < 0 ? Bound.AT_LEAST : Bound.AT_MOST,
                        order < 0 ? monthly().low() : monthly().high());
    }

    String text(String setting) {
        return ToleranceText.observed(count, setting) + (isTooHigh() ? " That is over the limit of one a day." : "");
    }

    /** What the count says about shorter timeouts. */
    String lowerBound() {
        double rate = monthly().value();
        return rate == 0
                ? "That shows nothing about shorter timeouts."
                : "Shorter timeouts have at least " + Numbers.significant(rate < 10 ? rate : Math.floor(rate))
                        + " elections a month, and perhaps many more.";
    }
}
