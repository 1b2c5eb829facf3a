package dev.longhaul.chaos.advice;

import dev.longhaul.chaos.advice.Outlooks.Outlook;
import dev.longhaul.chaos.advice.Screening.Result;
import dev.longhaul.chaos.advice.TunedProduct.Choice;
import dev.longhaul.results.chart.Numbers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The simulated settings of one product family in one topology.
 *
 * @param rtt the longest RTT between two voting nodes, in nanoseconds
 * @param byDefault the result of the default setting
 * @param vendor the result of the setting that the vendor's documentation leads to
 * @param recommended empty if no setting passes
 * @param withoutLoss a setting that fails only because of the topology's packet loss, with its result without that
 *            loss; empty if the vendor's setting passes
 * @param outlooks of the settings, shortest first; they include the three above
 * @param byDowntime whether the expected yearly downtime chose the recommended setting
 * @param own the result of the user's setting; empty without a configuration file
 */
record FamilyAdvice(ProductFamily family, long rtt, Result byDefault, Result vendor, Optional<Result> recommended,
        Optional<Result> withoutLoss, List<Outlook> outlooks, boolean byDowntime, Optional<Result> own) {
    /** The default of {@code -Dobjective.spuriousPerDay}. */
    static final double MOST_PER_DAY = 1;

    /**
     * Recommends the passing setting with the least expected downtime. If the topology's exposure does not give that,
     * recommends the vendor's setting, or else the shortest longer one that passes. Aggressive advice is then the
     * passing setting with the lowest p99 time to leader.
     */
    static FamilyAdvice of(ProductFamily family, Screening screening, long rtt, boolean aggressive) {
        return of(family, screening, rtt, aggressive, Optional.empty());
    }

    /** Also simulates the user's own setting, which does not change the recommendation. */
    static FamilyAdvice of(ProductFamily family, Screening screening, long rtt, boolean aggressive,
            Optional<Choice> own) {
        List<Choice> candidates = family.candidates(rtt, aggressive);
        Outlooks simulated = screening.outlooks();
        List<Outlook> all = simulated.hasDisturbances() || screening.isThorough()
                ? candidates.parallelStream().map(simulated::of).toList()
                : List.of();
        double unavoidable = all.stream().filter(one -> one.forecast().isPresent())
                .mapToDouble(Outlook::electionsPerDay).min().orElse(0);
        Function<Choice, Optional<String>> excess = choice -> simulated.hasDisturbances()
                ? excess(simulated.of(choice), unavoidable)
                : Optional.empty();

        List<Choice> ranked = Stream.concat(all.stream().map(Outlook::choice), Stream.of(family.defaultChoice()))
                .distinct()
                .map(simulated::of)
                .filter(Outlook::isBalanced)
                .sorted(Comparator.comparingDouble(one -> one.forecast().orElseThrow().downtime().value()))
                .map(Outlook::choice).toList();
        boolean byDowntime = !ranked.isEmpty();
        Optional<Result> recommended = recommend(screening,
                (byDowntime ? ranked : candidates).stream().filter(choice -> excess.apply(choice).isEmpty()).toList(),
                aggressive && !byDowntime);

        Choice vendor = family.vendorChoice(rtt);
        Optional<Result> withoutLoss = candidates.stream().dropWhile(choice -> !choice.equals(vendor))
                .map(screening::result).takeWhile(result -> !result.passes())
                .flatMap(failed -> screening.withoutLoss(failed).stream()).filter(Result::passes).findFirst();
        List<Outlook> outlooks = Stream
                .of(all.stream().map(Outlook::choice), Stream.of(family.defaultChoice(), vendor),
                        recommended.map(Result::choice).stream(), own.stream())
                .flatMap(Function.identity()).distinct().sorted(Comparator.comparingLong(family::electionTimeout))
                .map(simulated::of).toList();
        Function<Choice, Result> result = choice -> screening.result(choice).orFailing(excess.apply(choice));
        return new FamilyAdvice(family, rtt, result.apply(family.defaultChoice()), result.apply(vendor), recommended,
                withoutLoss, outlooks, byDowntime, own.map(result));
    }

    /** Elections that even the most tolerant setting has, such as those of long outages, count against none. */
    private static Optional<String> excess(Outlook outlook, double unavoidable) {
        return Optional.of("The topology's disturbances would cause "
                + Numbers.significant(outlook.electionsPerDay()) + " elections per day.")
                .filter(any -> outlook.electionsPerDay() > unavoidable + MOST_PER_DAY);
    }

    private static Optional<Result> recommend(Screening screening, List<Choice> candidates, boolean fastest) {
        List<Choice> left = new ArrayList<>(candidates);
        while (true) {
            Optional<Result> confirmed = (fastest
                    ? screening.fastest(left)
                    : left.stream().filter(choice -> screening.result(choice).passes()).findFirst())
                    .map(screening::confirm);
            if (confirmed.isEmpty() || confirmed.get().passes()) {
                return confirmed;
            }
            left.remove(confirmed.get().choice());
        }
    }

    Outlook outlook(Result result) {
        return outlooks.stream().filter(one -> one.choice().equals(result.choice())).findFirst().orElseThrow();
    }
}
