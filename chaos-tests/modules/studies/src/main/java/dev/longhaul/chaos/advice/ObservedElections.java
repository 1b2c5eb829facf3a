package dev.longhaul.chaos.advice;

import dev.longhaul.chaos.advice.TunedProduct.Choice;
import dev.longhaul.chaos.tuning.Terms;
import dev.longhaul.results.record.ExposureRecord.Observed;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.report.tolerance.ToleranceText;
import dev.longhaul.results.tolerance.Forecast;
import dev.longhaul.results.tolerance.ObservedRate;
import java.util.Locale;
import java.util.Optional;

/**
 * The topology's count of the elections in the user's own cluster.
 *
 * @param choice the setting that the cluster had
 */
record ObservedElections(Observed count, Choice choice) {
    /**
     * Returns empty unless the count is certainly of this family.
     *
     * @param usersProduct whether the user's settings are of this family
     */
    static Optional<ObservedElections> of(Observed count, ProductFamily family, boolean usersProduct) {
        boolean named = family.systems().contains(count.system().toLowerCase(Locale.ROOT).split("[-+]", 2)[0]);
        if (!named && !(count.system().isEmpty() && (usersProduct || Terms.is(count.timeouts())))) {
            return Optional.empty();
        }
        return family.systems().stream().flatMap(system -> timeouts(system, count.timeouts()).stream()).findFirst()
                .map(found -> new ObservedElections(count, family.choice(found.range())));
    }

    private static Optional<Timeouts> timeouts(String system, String word) {
        try {
            return CurrentSettings.of(system, word).timeouts();
        } catch (IllegalArgumentException ofAnotherProduct) {
            return Optional.empty();
        }
    }

    /** Whether the cluster had more elections than the topology's disturbances explain. */
    boolean refutes(Outlooks outlooks) {
        return outlooks.of(choice).forecast().filter(one -> one.count(count.period()).high() < count.elections())
                .isPresent();
    }

    boolean exceeds(double perDay) {
        return ObservedRate.elections(count, Forecast.DAY).low() > perDay;
    }

    String text(ProductFamily family) {
        return ToleranceText.observed(count, family.shortLabel(choice))
                + " That is an upper bound for longer timeouts, and a lower bound for shorter ones.";
    }
}
