package dev.longhaul.results.tolerance;

import dev.longhaul.results.record.ExposureRecord.FailureRate;
import dev.longhaul.results.record.ExposureRecord.Kind;
import dev.longhaul.results.record.ExposureRecord.Series;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.tolerance.Episode.Hit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.statistics.distribution.GammaDistribution;

/**
 * The yearly chains that fit an exposure, by the Bayesian bootstrap. Each measured episode gets a random weight, which
 * is the same for all configurations. Each measured place also gets a silence that its source has not yet seen.
 */
final class Bootstrap {
    static final int DRAWS = 10 * Uncertain.VARIANTS;
    /** The mean weight of an unseen silence. */
    private static final double UNSEEN = 1;
    /** Even without failures, restarts move the leader about this often a year. */
    private static final double RESTARTS = 1;

    /** The topology's series, and then an empty one for the unseen silences of each place. */
    private final List<Series> series;
    private final int listed;
    private final LeaderWalk walk;
    private final Chain failure;
    private final double failures;
    private final Sum seen;
    private final Map<Long, Sum> unseen = new ConcurrentHashMap<>();

    /** The sum of some episodes: for each variant with their counts, and for each draw with random weights. */
    private record Sum(List<Chain> variants, List<Chain> draws) {}

    Bootstrap(WorldRecord topology, List<Tolerance> tolerances) {
        series = new ArrayList<>(topology.disturbances());
        listed = series.size();
        topology.disturbances().stream().filter(one -> one.measured() && one.kind() != Kind.LINK_SILENCE)
                .collect(Collectors.toMap(Series::sites, Series::period, Math::min, LinkedHashMap::new))
                .forEach((sites, period) -> series.add(new Series(Kind.SILENCE, sites, List.of(), period, true, "")));
        walk = new LeaderWalk(new Effects(topology), series, tolerances);
        failure = walk.failure();
        failures = Math.max(RESTARTS, topology.failures().stream().mapToDouble(FailureRate::perYear).sum());
        seen = sum(Episode.of(series, walk::isRelevant));
    }

    private Sum sum(List<Episode> all) {
        Sum sum = new Sum(Stream.generate(this::empty).limit(Uncertain.BEST + 1).toList(),
                Stream.generate(this::empty).limit(DRAWS).toList());
        for (Episode episode : all) {
            Series source = series.get(episode.hits().get(0).series());
            double perYear = Forecast.YEAR / source.period();
            DoubleSupplier weight = source.measured()
                    ? GammaDistribution.of(episode.count(), 1)
                            .createSampler(new SplittableRandom(episode.seed())::nextLong)::sample
                    : episode::count;
            for (int variant = 0; variant <= Uncertain.BEST; variant++) {
                Chain one = walk.through(episode.hits(), variant);
                sum.variants.get(variant).add(one, perYear * episode.count());
                for (int draw = variant; draw < DRAWS && variant != Uncertain.BEST; draw += Uncertain.VARIANTS) {
                    sum.draws.get(draw).add(one, perYear * weight.getAsDouble());
                }
            }
        }
        return sum;
    }

    private Chain empty() {
        return new Chain(walk.sites().size());
    }

    private Sum unseen(long length) {
        return unseen.computeIfAbsent(length, any -> sum(IntStream.range(listed, length == 0 ? 0 : series.size())
                .mapToObj(place -> new Episode(List.of(new Hit(place, 0, length, length)), UNSEEN)).toList()));
    }

    /** Half an unseen silence moves the leader at no cost. Otherwise a site that was calm by luck would keep it. */
    Chain best(long unseenLength) {
        return empty().add(seen.variants.get(Uncertain.BEST), 1).add(failure, failures)
                .addMoves(unseen(unseenLength).variants.get(Uncertain.BEST), 0.5 / UNSEEN);
    }

    /**
     * @param unseenLength the length of the unseen silences; 0 for none
     * @param extension by what factor to extend the measurements, at the same rates
     */
    Chain draw(int draw, long unseenLength, double extension) {
        double noise = 1 / Math.sqrt(extension);
        return empty().add(seen.draws.get(draw), noise).add(seen.variants.get(draw % Uncertain.VARIANTS), 1 - noise)
                .add(failure, failures).add(unseen(unseenLength).draws.get(draw), 1 / extension);
    }

    List<String> sites() {
        return walk.sites();
    }

    /** Returns whether measured disturbances count one by one, because their times are unknown. */
    boolean lacksTimes() {
        return IntStream.range(0, listed).filter(at -> series.get(at).measured())
                .anyMatch(at -> series.get(at).bins().stream().anyMatch(bin -> bin.count() > bin.starts().size()
                        && walk.isRelevant(new Hit(at, 0, bin.shortest(), bin.longest()))));
    }
}
