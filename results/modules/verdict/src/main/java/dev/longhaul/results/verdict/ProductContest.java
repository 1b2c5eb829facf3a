package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.statistics.MedianDifference;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.verdict.Contest.Basis;
import java.util.List;
import java.util.Optional;

/** Chooses among products that do the same job: the best-ranked one that passes, and those that tie with it. */
final class ProductContest {
    private final List<Assessment> rivals;
    private final List<Assessment> all;
    private final boolean onlySchedules;
    private final List<Assessment> passing;
    /** The passing rivals, except those whose short timeouts lack the evidence to beat a safer setting. */
    private final List<Assessment> proven;
    private final boolean byYearlyDowntime;

    /**
     * @param rivals in the order of their ranking
     * @param all the configurations of the run, among which each rival finds its safer setting
     * @param onlySchedules whether the run has no medians by which to rank
     */
    ProductContest(List<Assessment> rivals, List<Assessment> all, boolean onlySchedules) {
        this.rivals = rivals;
        this.all = all;
        this.onlySchedules = onlySchedules;
        passing = rivals.stream().filter(Assessment::passes).toList();
        proven = passing.stream().filter(one -> one.yieldsTo(all).isEmpty()).toList();
        byYearlyDowntime = Assessment.haveForecasts(passing.stream().filter(one -> !one.isUnproven(all)).toList());
    }

    Contest decide(String topology, String category) {
        List<Assessment> best = proven.stream().filter(this::tiesWithFirst).toList();
        List<Assessment> recommendable = best.stream().filter(one -> !one.isBelowUntestedBaseline(all)).toList();
        long withVerdict = rivals.stream().filter(one -> one.status() != Status.UNKNOWN).count();
        Basis basis;
        if (best.isEmpty()) {
            basis = Basis.NO_CANDIDATE;
        } else if (withVerdict < 2 || onlySchedules) {
            basis = Basis.NO_RIVAL;
        } else if (recommendable.isEmpty()) {
            basis = Basis.UNTESTED_BASELINE;
        } else {
            basis = basisOfRecommendation();
            best = recommendable;
        }
        List<Assessment> unproven = rivals.stream().filter(one -> one.isUnproven(all)).toList();
        return new Contest(topology, category, basis, rivals, best, unproven);
    }

    private Basis basisOfRecommendation() {
        if (byYearlyDowntime) {
            return Basis.YEARLY_DOWNTIME;
        }
        if (proven.size() > 1) {
            return Basis.DOWNTIME;
        }
        return passing.size() > 1 ? Basis.PROVEN_TIMEOUTS : Basis.ONLY_PASSING;
    }

    /** Forecasts have a single winner. Measured downtimes tie unless the trials tell them apart. */
    private boolean tiesWithFirst(Assessment candidate) {
        Assessment first = proven.get(0);
        if (candidate == first) {
            return true;
        }
        return !byYearlyDowntime && !isClearlyShorter(first, candidate);
    }

    private static boolean isClearlyShorter(Assessment one, Assessment other) {
        // The measured downtime lacks the time until an operator acts.
        if (one.needsOperator() != other.needsOperator()) {
            return other.needsOperator();
        }
        Optional<MedianDifference> difference = difference(one, other);
        if (difference.isPresent()) {
            return difference.get().clear();
        }
        // A measured downtime beats an unknown one.
        return !one.rankedDowntime().isEmpty();
    }

    /** Returns by how much one downtime is shorter than another, if both were measured. */
    static Optional<MedianDifference> difference(Assessment shorter, Assessment longer) {
        Sample shorterTimes = shorter.rankedDowntime();
        Sample longerTimes = longer.rankedDowntime();
        if (shorterTimes.isEmpty() || longerTimes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new MedianDifference(shorterTimes, longerTimes,
                shorter.figures().disruptions().biasAgainst(longer.figures().disruptions())));
    }
}
