package dev.longhaul.results.figure.tolerance;

import dev.longhaul.results.figure.tolerance.Chain.Part;
import dev.longhaul.results.figure.tolerance.Cost.Expected;
import dev.longhaul.results.figure.tolerance.Episode.Hit;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.ExposureRecord.Series;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Follows the leader through an episode, from each site that can have it. */
final class LeaderWalk {
    /** The lengths at which a range is evaluated. */
    private static final int STEPS = 32;
    /** Where the lengths lie within their measured bounds. It is the same for all configurations. */
    private static final Uncertain POSITION = new Uncertain(Double.NaN, share -> share, 1);

    private final List<String> nodes;
    private final List<String> sites;
    private final List<Series> series;
    /** By series, and then by the leader's site. */
    private final List<List<Optional<Effect>>> effects;

    /** @param winners the chance of each site to get a leader that moves */
    private record Effect(Cost cost, boolean blocking, boolean stalls, double[] winners) {}

    /** @param since when its election ends, within the episode */
    private record Leader(int site, long since) {}

    LeaderWalk(Effects layout, List<Series> series, List<Tolerance> tolerances) {
        this.series = series;
        nodes = layout.leaderSites();
        sites = nodes.stream().distinct().toList();
        Map<DisturbanceKind, Cost> costs = tolerances.stream().collect(Collectors.toMap(Tolerance::kind, Cost::new));
        effects = series.stream().map(one -> sites.stream().map(site -> layout.of(one, site).map(costs::get)
                .map(cost -> new Effect(cost, layout.blocksQuorum(one), layout.stallsClients(one, site),
                        winners(site, layout.excluded(one, site)))))
                .toList()).toList();
    }

    /** Every other node outside the excluded sites is equally likely to win. */
    private double[] winners(String leader, List<String> excluded) {
        List<String> others = new ArrayList<>(nodes);
        others.remove(leader);
        others.removeAll(excluded);
        List<String> candidates = others.isEmpty() ? List.of(leader) : others;
        return sites.stream().mapToDouble(site -> (double) Collections.frequency(candidates, site) / candidates.size())
                .toArray();
    }

    List<String> sites() {
        return sites;
    }

    /** Returns the moves of one real failure. */
    Chain failure() {
        Chain chain = new Chain(sites.size());
        for (int from = 0; from < sites.size(); from++) {
            double[] winners = winners(sites.get(from), List.of());
            for (int to = 0; to < winners.length; to++) {
                chain.addMove(from, to, winners[to]);
            }
        }
        return chain;
    }

    boolean isRelevant(Hit hit) {
        return effects.get(hit.series()).stream().flatMap(Optional::stream)
                .anyMatch(effect -> !effect.cost.isHarmless(hit.longest()));
    }

    /** Returns the costs and the moves of one episode. */
    Chain through(List<Hit> hits, int variant) {
        List<List<Expected>> results = hits.stream().map(hit -> expected(hit, variant)).toList();
        Chain chain = new Chain(sites.size());
        for (int start = 0; start < sites.size(); start++) {
            Map<Leader, Double> leaders = Map.of(new Leader(start, 0), 1.0);
            for (int at = 0; at < hits.size(); at++) {
                leaders = step(leaders, hits.get(at), results.get(at), chain, start);
            }
            double elections = chain.get(start, Part.ELECTIONS);
            chain.add(start, Part.SQUARES, elections * Math.max(1, elections));
            for (Map.Entry<Leader, Double> end : leaders.entrySet()) {
                chain.addMove(start, end.getKey().site, end.getValue());
                chain.add(start, Part.EVICTIONS, end.getKey().site == start ? 0 : end.getValue());
            }
        }
        return chain;
    }

    /** Returns what a disturbance does to a leader at each site. */
    private List<Expected> expected(Hit hit, int variant) {
        double[] lengths = lengths(hit, variant);
        return effects.get(hit.series()).stream().map(known -> known.map(effect -> {
            Expected mean = Expected.NOTHING;
            for (double length : lengths) {
                mean = mean.plus(effect.cost.of(length, effect.blocking, variant), 1.0 / lengths.length);
            }
            return mean;
        }).orElse(Expected.NOTHING)).toList();
    }

    /**
     * Adds the costs of one disturbance to a row of the chain, and returns the chance of each leader after it. Within
     * an election, a disturbance can only prolong it.
     */
    private Map<Leader, Double> step(Map<Leader, Double> leaders, Hit hit, List<Expected> results, Chain chain,
            int row) {
        Map<Leader, Double> after = new LinkedHashMap<>();
        leaders.forEach((leader, chance) -> {
            Expected one = results.get(leader.site);
            Optional<Effect> effect = effects.get(hit.series()).get(leader.site);
            long rest = Math.max(0, leader.since - hit.start());
            if (effect.filter(Effect::stalls).isPresent()) {
                chain.add(row, Part.TOLERATED, chance * Math.max(0, one.tolerated() - (1 - one.elections()) * rest));
            }
            after.merge(new Leader(leader.site, hit.start() + rest), chance * Math.max(0, 1 - one.elections()),
                    Double::sum);
            if (one.elections() > 0 && rest > 0) {
                // The timers of a pending election keep running, so it is late only while the disturbance lasts.
                long late = Math.max(0, (long) Math.min(hit.longest(), one.duration() / one.elections()) - rest);
                chain.add(row, Part.FALSE_ALARMS, chance * one.elections() * late);
                after.merge(new Leader(leader.site, leader.since + late), chance * one.elections(), Double::sum);
            } else if (one.elections() > 0) {
                chain.add(row, Part.ELECTIONS, chance * one.elections());
                chain.add(row, Part.FALSE_ALARMS, chance * one.falseAlarm());
                long since = hit.start() + (long) (one.duration() / one.elections());
                for (int site = 0; site < sites.size(); site++) {
                    double wins = one.moves() * effect.orElseThrow().winners[site]
                            + (site == leader.site ? one.elections() - one.moves() : 0);
                    after.merge(new Leader(site, since), chance * wins, Double::sum);
                }
            }
        });
        after.values().removeIf(chance -> chance <= 0);
        return after;
    }

    /** Assumed lengths are spread evenly. Measured ones may all lie at one end, and an open range has a long tail. */
    private double[] lengths(Hit hit, int variant) {
        boolean open = hit.longest() == Long.MAX_VALUE;
        double width = open ? hit.shortest() : hit.longest() - hit.shortest();
        if (variant != Uncertain.BEST && series.get(hit.series()).measured()) {
            double position = POSITION.get(variant);
            return new double[]{hit.shortest() + width * (open ? position / (1 - position) : position)};
        }
        return IntStream.range(0, width == 0 ? 1 : STEPS)
                .mapToDouble(step -> hit.shortest() + width * (step + 0.5) / STEPS).toArray();
    }
}
