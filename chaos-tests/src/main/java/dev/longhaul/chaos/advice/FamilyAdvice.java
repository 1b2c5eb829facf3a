package dev.longhaul.chaos.advice;

import dev.longhaul.chaos.advice.Screening.Result;
import dev.longhaul.chaos.advice.TunedProduct.Choice;
import java.util.ArrayList;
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
 *            loss; empty if the vendor's setting passes
 * @param raised whether outages rule out the vendor's setting
 * @param outages the elections that measured outages trigger at the recommended setting
 */
record FamilyAdvice(ProductFamily family, long rtt, Result byDefault, Result vendor, Optional<Result> recommended,
        Optional<Result> withoutLoss, boolean raised, List<String> outages) {
    /**
     * Recommends the vendor's setting, or else the shortest longer one that passes. Aggressive advice is the passing
     * setting with the lowest p99 time to leader.
     */
    static FamilyAdvice of(ProductFamily family, Screening basic, long rtt, boolean aggressive) {
        List<Choice> candidates = family.candidates(rtt, aggressive);
        Screening screening = basic.withOutages(candidates);
        Optional<Result> recommended = recommend(screening, candidates, aggressive);
        Result vendor = screening.result(family.vendorChoice(rtt));
        List<Choice> fromVendor = candidates.subList(candidates.indexOf(vendor.choice()), candidates.size());
        Optional<Result> withoutLoss = fromVendor.stream().map(screening::result)
                .takeWhile(result -> !result.passes()).flatMap(failed -> screening.withoutLoss(failed).stream())
                .filter(Result::passes).findFirst();
        return new FamilyAdvice(family, rtt, screening.result(family.defaultChoice()), vendor, recommended,
                withoutLoss, screening.outageFailure(vendor.choice()).isPresent(),
                recommended.map(result -> screening.elections(result.choice())).orElse(List.of()));
    }

    private static Optional<Result> recommend(Screening screening, List<Choice> candidates, boolean aggressive) {
        List<Choice> left = new ArrayList<>(candidates);
        while (true) {
            Optional<Result> confirmed = (aggressive
                    ? screening.fastest(left)
                    : left.stream().filter(choice -> screening.result(choice).passes()).findFirst())
                    .map(screening::confirm);
            if (confirmed.isEmpty() || confirmed.get().passes()) {
                return confirmed;
            }
            left.remove(confirmed.get().choice());
        }
    }
}
