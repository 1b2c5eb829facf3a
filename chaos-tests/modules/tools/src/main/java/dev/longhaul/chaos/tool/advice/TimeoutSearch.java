package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.tool.advice.Outlooks.Outlook;
import dev.longhaul.chaos.tool.advice.Screening.Result;
import dev.longhaul.chaos.tool.advice.TunedProduct.Choice;
import dev.longhaul.results.figure.statistics.Numbers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Chooses one product family's setting. Failovers alone always favor short timeouts, whose price depends on the user's
 * sites. So a setting below the current one or the default needs a forecast from measurements that beats them.
 */
final class TimeoutSearch {
    /** A forecast is expensive, so the settings above the default that get one are this far apart. */
    private static final double SPACING = 1.3;

    private final ProductFamily family;
    private final Screening screening;
    private final Outlooks outlooks;
    private final long rtt;
    private final boolean aggressive;
    private final Optional<Choice> own;
    private final Optional<ObservedElections> observed;
    /** The setting with which the cluster had its observed elections. */
    private final Optional<Choice> counted;
    private final Choice current;
    private final Choice vendor;
    private final List<Choice> candidates;
    /** What a refuted forecast would recommend. A higher count must not lead to anything shorter. */
    private final Optional<Choice> floor;

    /** @param aggressive whether shorter timeouts need no evidence */
    TimeoutSearch(ProductFamily family, Screening screening, long rtt, boolean aggressive, Optional<Choice> own) {
        this(family, screening, rtt, aggressive, own, true);
    }

    private TimeoutSearch(ProductFamily family, Screening screening, long rtt, boolean aggressive, Optional<Choice> own,
            boolean mayRefute) {
        this.family = family;
        this.screening = screening;
        this.rtt = rtt;
        this.aggressive = aggressive;
        Outlooks listed = screening.outlooks();
        observed = listed.observed().flatMap(count -> ObservedElections.of(count, family.systems(), own.isPresent()));
        counted = observed.map(count -> count.choice(family));
        this.own = own.or(() -> counted);
        boolean refuted = mayRefute && listed.hasDisturbances() && observed.map(ObservedElections::count)
                .filter(count -> listed.of(counted.orElseThrow()).forecast()
                        .filter(forecast -> forecast.count(count.period()).high() < count.elections()).isPresent())
                .isPresent();
        outlooks = refuted ? listed.refuted() : listed;
        floor = refuted
                ? new TimeoutSearch(family, screening, rtt, aggressive, own, false).run().recommended()
                        .map(Result::choice)
                : Optional.empty();
        current = this.own.orElse(family.defaultChoice());
        vendor = family.vendorChoice(rtt);
        List<Choice> offered = new ArrayList<>();
        long shortest = 0;
        for (Choice choice : family.candidates(rtt, aggressive)) {
            if (!outlooks.hasDisturbances() || family.electionTimeout(choice) > shortest || choice.equals(vendor)
                    || !isShorter(family.defaultChoice(), choice)) {
                offered.add(choice);
                shortest = (long) (SPACING * family.electionTimeout(choice));
            }
        }
        candidates = sorted(Stream.of(Stream.of(current, family.defaultChoice()), counted.stream(), offered.stream())
                .flatMap(Function.identity()));
    }

    private List<Choice> sorted(Stream<Choice> choices) {
        return choices.distinct().sorted(Comparator.comparingLong(family::electionTimeout)).toList();
    }

    FamilyAdvice run() {
        List<Outlook> all = outlooks.hasDisturbances()
                ? candidates.parallelStream().map(outlooks::of).toList()
                : List.of();
        List<Choice> ranked = all.stream().filter(Outlook::canRank).filter(any -> outlooks.of(current).canRank())
                .sorted(Comparator.comparingDouble(one -> one.forecast().orElseThrow().downtime().value()))
                .map(Outlook::choice).toList();
        List<Choice> eligible = Stream.concat(ranked.stream(), candidates.stream().filter(this::suitsRtt)).distinct()
                .filter(choice -> excess(choice).isEmpty()).toList();
        List<Choice> justified = eligible.stream().filter(this::isJustified).toList();
        Optional<Result> recommended = firstToPass(justified.stream().filter(choice -> floor
                .filter(least -> family.electionTimeout(choice) < family.electionTimeout(least)).isEmpty()).toList(),
                aggressive && ranked.isEmpty());
        Optional<Result> shorter = recommended.flatMap(best -> Stream
                .concat(eligible.stream().takeWhile(choice -> !choice.equals(best.choice())), Stream.of(vendor))
                .filter(choice -> isShorter(choice, best.choice()) && !isJustified(choice))
                .min(Comparator.comparing(choice -> ranked.isEmpty() && !choice.equals(vendor))))
                .map(this::result);
        Optional<Result> withoutLoss = Stream.of(current, vendor).map(screening::result).filter(one -> !one.passes())
                .filter(any -> recommended.filter(best -> best.choice().equals(current)).isEmpty())
                .flatMap(failed -> screening.withoutLoss(failed).stream()).filter(Result::passes).findFirst();
        List<Choice> shown = sorted(Stream.of(all.stream().map(Outlook::choice),
                Stream.of(current, family.defaultChoice(), vendor), recommended.map(Result::choice).stream(),
                shorter.map(Result::choice).stream()).flatMap(Function.identity()));
        return new FamilyAdvice(family, rtt, result(family.defaultChoice()), result(vendor), recommended, withoutLoss,
                shown.stream().map(outlooks::of).toList(),
                recommended.map(Result::choice).filter(ranked::contains).isPresent(), own.map(this::result), shorter,
                evidence(recommended.filter(best -> !best.choice().equals(justified.get(0))).isPresent()),
                FamilyAdvice.YOURS);
    }

    private FamilyAdvice.Evidence evidence(boolean skipped) {
        return new FamilyAdvice.Evidence(observed, byCount(current).isPresent() && screening.result(current).passes(),
                observed.filter(ObservedElections::isTooHigh).isPresent() && !hasForecast(counted.orElseThrow()),
                skipped && floor.isPresent());
    }

    private boolean hasForecast(Choice choice) {
        return outlooks.hasDisturbances()
                && outlooks.of(choice).forecast().filter(forecast -> !forecast.isLowerBound()).isPresent();
    }

    /** A longer heartbeat interval also lets a follower time out sooner. */
    private boolean isShorter(Choice one, Choice other) {
        return family.electionTimeout(one) < family.electionTimeout(other)
                || one.timeouts().min() < other.timeouts().min();
    }

    private boolean suitsRtt(Choice choice) {
        return !isShorter(choice, vendor) || family.departure(choice, rtt).isEmpty()
                || family.candidates(rtt, aggressive).contains(choice);
    }

    private boolean isJustified(Choice choice) {
        return choice.equals(current) || counted.equals(Optional.of(choice)) && !isShorter(choice, current)
                || Stream.of(current, family.defaultChoice())
                        .filter(baseline -> isShorter(choice, baseline))
                        .allMatch(baseline -> aggressive
                                ? outlooks.stallsPerDay(choice) <= outlooks.stallsPerDay(baseline)
                                : outlooks.hasDisturbances()
                                        && outlooks.of(choice).justifiesReplacing(outlooks.of(baseline)));
    }

    /** For a shorter setting, a count is only a lower bound, which confirms nothing. */
    private Optional<String> byCount(Choice choice) {
        return observed.flatMap(count -> {
            long timeout = family.electionTimeout(counted.orElseThrow());
            long own = family.electionTimeout(choice);
            boolean hasLonger = family.electionTimeout(candidates.get(candidates.size() - 1)) > timeout;
            if (count.isTooHigh() && (own < timeout || own == timeout && hasLonger)) {
                return Optional.of("Your cluster's count shows over one election a day at such a timeout.");
            }
            return Optional.of("Your cluster's count is for " + family.shortLabel(counted.get()) + ". "
                    + count.lowerBound()).filter(any -> own < timeout && !aggressive && !hasForecast(choice));
        });
    }

    private Optional<String> excess(Choice choice) {
        return byCount(choice).or(() -> byDisturbances(choice));
    }

    /** Elections that even the most tolerant setting has, such as those of long outages, count against none. */
    private Optional<String> byDisturbances(Choice choice) {
        if (!outlooks.hasDisturbances()) {
            return Optional.empty();
        }
        Choice longest = candidates.get(candidates.size() - 1);
        double elections = outlooks.of(choice).electionsPerDay();
        if (elections > outlooks.of(longest).electionsPerDay() + FamilyAdvice.MOST_PER_DAY) {
            String rate = Numbers.significant(elections);
            return Optional.of("The topology's disturbances would cause " + rate
                    + (rate.equals("1") ? " election" : " elections") + " per day.");
        }
        return Optional.of("Disk stalls outlast its timeout, and each can cause an election.")
                .filter(any -> family.electsAfterDiskStall()
                        && outlooks.stallsPerDay(choice) > outlooks.stallsPerDay(longest) + FamilyAdvice.MOST_PER_DAY);
    }

    private Result result(Choice choice) {
        return screening.result(choice).orFailing(excess(choice));
    }

    private Optional<Result> firstToPass(List<Choice> choices, boolean fastest) {
        List<Choice> left = new ArrayList<>(choices);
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
}
