package dev.longhaul.results.figure.tolerance;

import dev.longhaul.results.figure.tolerance.Chain.Part;
import dev.longhaul.results.figure.tolerance.Episode.Hit;
import dev.longhaul.results.record.ExposureRecord.FailureRate;
import dev.longhaul.results.record.ExposureRecord.Kind;
import dev.longhaul.results.record.ExposureRecord.Series;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;
import java.util.function.UnaryOperator;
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
    /** The sum of the episodes, whatever their order. */
    private final Chain independent;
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
        List<Episode> episodes = Episode.of(series, walk::isRelevant);
        Chronology chronology = new Chronology(episodes.stream().filter(one -> one.start().isPresent()).toList(),
                series);
        List<Chain> plain = chains(episodes, Uncertain.BEST);
        independent = total(episodes, plain);
        // An order that may be an artifact of the sources counts only if it adds elections.
        boolean ordered = chronology.isSimultaneous() || elections(independent) < elections(
                total(episodes, inOrder(episodes, plain, chronology)));
        seen = sum(episodes, chains -> ordered ? inOrder(episodes, chains, chronology) : chains);
    }

    private List<Chain> chains(List<Episode> episodes, int variant) {
        Map<List<Hit>, Chain> known = new HashMap<>();
        return episodes.stream().map(one -> known.computeIfAbsent(one.hits(), hits -> walk.through(hits, variant)))
                .toList();
    }

    /** Scales each timed episode's chain by where the earlier episodes have left the leader. */
    private List<Chain> inOrder(List<Episode> episodes, List<Chain> chains, Chronology chronology) {
        int untimed = (int) episodes.stream().filter(one -> one.start().isEmpty()).count();
        double[][] presence = chronology.presence(chains.subList(untimed, chains.size()),
                total(episodes.subList(0, untimed), chains).add(failure, failures),
                total(episodes, chains).add(failure, failures).stationary());
        return IntStream.range(0, chains.size())
                .mapToObj(at -> at < untimed ? chains.get(at) : chains.get(at).times(presence[at - untimed])).toList();
    }

    private double elections(Chain total) {
        return empty().add(total, 1).add(failure, failures).mean(Part.ELECTIONS);
    }

    private Chain total(List<Episode> episodes, List<Chain> chains) {
        Chain total = empty();
        for (int at = 0; at < episodes.size(); at++) {
            total.add(chains.get(at), perYear(episodes.get(at)) * episodes.get(at).count());
        }
        return total;
    }

    private Sum sum(List<Episode> episodes, UnaryOperator<List<Chain>> order) {
        Sum sum = new Sum(new ArrayList<>(), Stream.generate(this::empty).limit(DRAWS).toList());
        List<DoubleSupplier> weights = episodes.stream().map(this::weight).toList();
        for (int variant = 0; variant <= Uncertain.BEST; variant++) {
            List<Chain> chains = order.apply(chains(episodes, variant));
            sum.variants.add(total(episodes, chains));
            for (int draw = variant; draw < DRAWS && variant != Uncertain.BEST; draw += Uncertain.VARIANTS) {
                for (int at = 0; at < episodes.size(); at++) {
                    sum.draws.get(draw).add(chains.get(at), perYear(episodes.get(at)) * weights.get(at).getAsDouble());
                }
            }
        }
        return sum;
    }

    private DoubleSupplier weight(Episode episode) {
        return source(episode).measured()
                ? GammaDistribution.of(episode.count(), 1)
                        .createSampler(new SplittableRandom(episode.seed())::nextLong)::sample
                : episode::count;
    }

    private double perYear(Episode episode) {
        return Forecast.YEAR / source(episode).period();
    }

    private Series source(Episode episode) {
        return series.get(episode.hits().get(0).series());
    }

    private Chain empty() {
        return new Chain(walk.sites().size());
    }

    private Sum unseen(long length) {
        return unseen.computeIfAbsent(length, any -> sum(IntStream.range(listed, length == 0 ? 0 : series.size())
                .mapToObj(at -> new Episode(List.of(new Hit(at, 0, length, length)), UNSEEN, OptionalLong.empty()))
                .toList(), UnaryOperator.identity()));
    }

    /** Returns the yearly elections of a leader that is back at one site before each episode. */
    double pinned(int site) {
        return independent.get(site, Part.ELECTIONS);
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
