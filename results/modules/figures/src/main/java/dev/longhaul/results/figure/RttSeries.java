package dev.longhaul.results.figure;

import dev.longhaul.results.figure.run.LinkTrouble;
import dev.longhaul.results.figure.run.LinkTrouble.What;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The figures of one system and setting over a range of RTTs, and the thresholds at which it begins to fail. The
 * thresholds come from the simulation, because real trials are too short to show rare elections.
 *
 * @param points by rising RTT
 */
public record RttSeries(List<RttFigures> points) {
    /** Write downtime that grows by this factor is worth pointing out. */
    public static final int SLOWDOWN = 3;

    /** A level of packet loss or slow links at one RTT, and the minutes in which it triggered an election. */
    public record Degraded(double rtt, LinkTrouble level, Proportion minutes) {}

    public RttSeries {
        points = points.stream().filter(point -> !point.isEmpty()).sorted(Comparator.comparingDouble(RttFigures::rtt))
                .toList();
    }

    public List<RttFigures> simulated() {
        return points.stream().filter(point -> !point.real()).toList();
    }

    public List<RttFigures> real() {
        return points.stream().filter(RttFigures::real).toList();
    }

    /** Returns the point at an RTT, from real nodes if they measured the figure. */
    public Optional<RttFigures> at(double rtt, Function<RttFigures, Sample> figure) {
        return points.stream().filter(point -> point.rtt() == rtt && !figure.apply(point).isEmpty())
                .max(Comparator.comparing(RttFigures::real));
    }

    /** Returns the shortest simulated RTT that meets a condition. */
    public Optional<RttFigures> first(Predicate<RttFigures> condition) {
        return simulated().stream().filter(condition).findFirst();
    }

    /** Returns the first point whose write downtime is {@link #SLOWDOWN} times that of the shortest RTT. */
    public Optional<RttFigures> slowdown() {
        return first(any -> true).flatMap(shortest -> shortest.downtime().median())
                .flatMap(base -> first(point -> point.downtime().median()
                        .filter(median -> median.beyond() || median.value() >= SLOWDOWN * base.value()).isPresent()));
    }

    /** Returns the stable point with the shortest observation, whose CI covers all stable points. */
    public Optional<RttFigures> weakestEvidence() {
        return simulated().stream().filter(RttFigures::stable)
                .min(Comparator.comparingLong(point -> point.elections().nanos()));
    }

    /** Returns every simulated level of one kind of degradation. */
    public List<Degraded> degraded(What kind) {
        return points.stream().flatMap(point -> point.degraded().entrySet().stream()
                .filter(entry -> entry.getKey().what() == kind)
                .map(entry -> new Degraded(point.rtt(), entry.getKey(), entry.getValue()))).toList();
    }

    /** Returns the mildest level that triggered an election or, if none did, the worst level simulated. */
    public Optional<Degraded> threshold(What kind) {
        Comparator<Degraded> byLevel = Comparator.comparingInt(one -> one.level().percent());
        return degraded(kind).stream().filter(one -> one.minutes().hits() > 0)
                .min(byLevel.thenComparing(one -> -one.minutes().share()))
                .or(() -> degraded(kind).stream().max(byLevel));
    }
}
