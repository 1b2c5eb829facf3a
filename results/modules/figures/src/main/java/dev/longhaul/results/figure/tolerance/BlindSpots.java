package dev.longhaul.results.figure.tolerance;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.ExposureRecord.Bin;
import dev.longhaul.results.record.ExposureRecord.Kind;
import dev.longhaul.results.record.ExposureRecord.Series;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the causes of elections that a topology's sources or a configuration's searches could not see. */
record BlindSpots(Effects effects, List<Tolerance> tolerances) {
    /** No disturbance is worse than a leader silence of this many times its length. */
    private static final double MARGIN = 2;

    /** Returns one clause for each. */
    List<String> all() {
        return Stream.of(missingTolerances().stream().map(kind -> "the effect of a " + kind.label()
                + " was not measured"), unfinishedSearches(), coarseSources(), unwatchedSites())
                .flatMap(Function.identity()).toList();
    }

    List<DisturbanceKind> missingTolerances() {
        Optional<Cost> silence = find(DisturbanceKind.SILENCE).filter(one -> one.high() != Tolerance.UNKNOWN)
                .map(Cost::new);
        return effects.needed().stream().filter(kind -> find(kind).isEmpty()
                && silence.filter(cost -> cost.isHarmless(MARGIN * longest(kind))).isEmpty()).toList();
    }

    /** A leader may survive any disk stall or silent follower, but not any silence or pause of its own. */
    private Stream<String> unfinishedSearches() {
        return Stream.of(DisturbanceKind.SILENCE, DisturbanceKind.PAUSE).flatMap(kind -> find(kind).stream())
                .filter(one -> one.high() == Tolerance.UNKNOWN && longest(one.kind()) > one.low())
                .map(one -> "no " + one.kind().label() + " of over " + Numbers.duration(one.low()) + " was tested");
    }

    private Stream<String> coarseSources() {
        return series().filter(one -> kinds(one).flatMap(kind -> find(kind)
                .or(() -> find(DisturbanceKind.SILENCE).filter(any -> kind == DisturbanceKind.PAUSE)).stream())
                .anyMatch(found -> found.high() != Tolerance.UNKNOWN && found.low() < resolution(one)))
                .collect(Collectors.toMap(Series::kind, this::resolution, Math::max, TreeMap::new)).entrySet().stream()
                .map(one -> "the topology's sources miss " + one.getKey().label() + "s under "
                        + Numbers.duration(one.getValue()));
    }

    /** A finer source for the same sites fills the gap. */
    private long resolution(Series own) {
        return own.sites().stream().mapToLong(site -> series()
                .filter(other -> other.kind() == own.kind() && other.sites().contains(site))
                .mapToLong(Series::resolution).min().orElseThrow()).max().orElse(0);
    }

    /** Assumed rates state the whole exposure, but a measurement sees only its own kind and place. */
    private Stream<String> unwatchedSites() {
        List<String> sites = effects.leaderSites().stream().distinct().filter(site -> series()
                .noneMatch(one -> one.kind() == Kind.SILENCE && one.sites().contains(site))).toList();
        return sites.isEmpty() || !series().allMatch(Series::measured)
                ? Stream.empty()
                : Stream.of("no source counts the silences of " + String.join(", ", sites));
    }

    /** Returns whether a measurement counts the silences of every site that can have the leader. */
    boolean hasMeasuredSilences() {
        return effects.leaderSites().stream().allMatch(site -> series()
                .anyMatch(one -> one.measured() && one.kind() == Kind.SILENCE && one.sites().contains(site)));
    }

    private long longest(DisturbanceKind kind) {
        return series().filter(one -> kinds(one).anyMatch(kind::equals)).flatMap(one -> one.bins().stream())
                .mapToLong(Bin::longest).max().orElse(0);
    }

    private Stream<DisturbanceKind> kinds(Series series) {
        return effects.leaderSites().stream().flatMap(site -> effects.of(series, site).stream()).distinct();
    }

    private Stream<Series> series() {
        return effects.topology().disturbances().stream();
    }

    Optional<Tolerance> find(DisturbanceKind kind) {
        return tolerances.stream().filter(one -> one.kind() == kind).findFirst();
    }
}
