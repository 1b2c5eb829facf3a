package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.tool.advice.Outlooks.Outlook;
import dev.longhaul.chaos.tool.advice.Screening.Result;
import dev.longhaul.chaos.tool.advice.TunedProduct.Choice;
import java.util.List;
import java.util.Optional;

/**
 * The simulated settings of one product family in one topology.
 *
 * @param rtt the longest RTT between two voting nodes, in nanoseconds
 * @param byDefault the result of the default setting
 * @param vendor the result of the setting that the vendor's documentation leads to
 * @param recommended empty if no setting passes
 * @param withoutLoss a setting that fails only because of the topology's packet loss, with its result without that
 *            loss; empty if the current setting is recommended
 * @param outlooks of the settings, shortest first; they include the three above
 * @param byDowntime whether the expected yearly downtime chose the recommended setting
 * @param own the result of the user's setting; empty if it is unknown
 * @param shorter a setting with a faster failover, which the evidence does not justify
 * @param evidence what the observed count and the forecast contribute
 * @param ownName what sentences call the user's setting
 */
record FamilyAdvice(ProductFamily family, long rtt, Result byDefault, Result vendor, Optional<Result> recommended,
        Optional<Result> withoutLoss, List<Outlook> outlooks, boolean byDowntime, Optional<Result> own,
        Optional<Result> shorter, Evidence evidence, String ownName) {
    static final String YOURS = "your setting";
    /** The default of {@code -Dobjective.spuriousPerDay}. */
    static final double MOST_PER_DAY = 1;

    /**
     * @param failsByCount whether the count rules out the current setting
     * @param unexplained whether the count is too high, and no forecast accounts for it
     * @param byFloor whether a forecast that the count refutes set the shortest acceptable timeout
     */
    record Evidence(Optional<ObservedElections> observed, boolean failsByCount, boolean unexplained, boolean byFloor) {}

    FamilyAdvice naming(String name) {
        return new FamilyAdvice(family, rtt, byDefault, vendor, recommended, withoutLoss, outlooks, byDowntime, own,
                shorter, evidence, name);
    }

    Optional<ObservedElections> observed() {
        return evidence.observed();
    }

    boolean hasUnknownCause() {
        return evidence.unexplained();
    }

    Result current() {
        return own.orElse(byDefault);
    }

    /** Whether the advice is to change nothing. */
    boolean keeps() {
        return recommended.filter(result -> result.choice().equals(current().choice())).isPresent();
    }

    String name(Choice choice) {
        if (own.filter(result -> result.choice().equals(choice)).isPresent()) {
            return ownName + " (" + family.shortLabel(choice) + ")";
        }
        return choice.equals(family.defaultChoice())
                ? "the default (" + family.shortLabel(choice) + ")"
                : family.shortLabel(choice);
    }

    Outlook outlook(Result result) {
        return outlooks.stream().filter(one -> one.choice().equals(result.choice())).findFirst().orElseThrow();
    }
}
