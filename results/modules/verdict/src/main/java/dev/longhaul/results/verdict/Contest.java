package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.statistics.MedianDifference;
import dev.longhaul.results.record.Cell;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The choice among the configurations that a user could run in place of each other. Every page and export takes its
 * recommendation from here.
 *
 * @param category the job that the products do; empty for the timeouts of the built-in node
 * @param candidates all configurations; products are in the order of their ranking
 * @param best the first of them by the basis, and those that the trials cannot tell from it
 * @param unproven the settings that pass, but whose short timeouts lack evidence
 */
public record Contest(String topology, String category, Basis basis, List<Assessment> candidates,
        List<Assessment> best, List<Assessment> unproven) {
    /** What decided. */
    public enum Basis {
        /** The least expected downtime a year, from the topology's exposure. */
        YEARLY_DOWNTIME,
        /** The least {@link Assessment#rankedDowntime()}. */
        DOWNTIME,
        /** No other candidate passes. */
        ONLY_PASSING,
        /** The others that pass rely on timeouts that are too short without evidence from the user's sites. */
        PROVEN_TIMEOUTS,
        /** The built-in node's objectives, then its tolerance of pauses, then its failover speed. */
        TUNING_ORDER,
        /** The best setting is shorter than the current or default one, which has no verdict. */
        UNTESTED_BASELINE,
        /** No other product has a verdict, or a scenario has no medians by which to rank. */
        NO_RIVAL,
        NO_CANDIDATE
    }

    /** Returns the recommended configurations. */
    public List<Assessment> winners() {
        return basis == Basis.UNTESTED_BASELINE || basis == Basis.NO_RIVAL ? List.of() : best;
    }

    public boolean includes(Cell cell) {
        return candidates.stream().anyMatch(one -> one.cell().equals(cell));
    }

    /** Returns the candidates that pass, and whose timeouts need no further evidence. */
    public List<Assessment> proven() {
        return candidates.stream().filter(one -> one.passes() && !isUnproven(one)).toList();
    }

    public boolean isUnproven(Assessment candidate) {
        return unproven.stream().anyMatch(one -> one == candidate);
    }

    /** Returns the other candidates that work, the one whose downtime is closest to that of the best first. */
    public List<Assessment> rivals() {
        return best.stream().limit(1).flatMap(first -> candidates.stream()
                .filter(one -> one != first && (one.passes() || one.status() == Status.FRAGILE)
                        && !one.rankedDowntime().isEmpty())
                .sorted(Comparator.comparingDouble(
                        one -> Math.abs(one.rankedDowntime().mean() - first.rankedDowntime().mean()))))
                .toList();
    }

    /** Returns the fastest unproven setting, if it would have less downtime than the best. */
    public Optional<Assessment> alternative() {
        return rivals().stream().filter(one -> isUnproven(one) && saving(one) > 0)
                .min(Comparator.comparingDouble(one -> one.rankedDowntime().mean()));
    }

    /** Returns whether forecasts compare a candidate with the best. */
    public boolean hasForecasts(Assessment candidate) {
        return Assessment.haveForecasts(List.of(candidate, best.get(0)));
    }

    /** Returns the nanoseconds that a candidate would save: in a year with forecasts, and otherwise in a failover. */
    public double saving(Assessment candidate) {
        if (hasForecasts(candidate)) {
            return best.get(0).yearlyDowntime() - candidate.yearlyDowntime();
        }
        return difference(candidate).map(MedianDifference::value).orElse(0L);
    }

    /** Returns by how much a candidate's failover is shorter than that of the best, if both are known. */
    public Optional<MedianDifference> difference(Assessment candidate) {
        return ProductContest.difference(candidate, best.get(0));
    }

    /** Returns whether every candidate that passes has a comparable forecast. */
    public boolean isForecast() {
        return Assessment.haveForecasts(Stream.concat(best.stream().limit(1), rivals().stream())
                .filter(Assessment::passes).toList());
    }
}
