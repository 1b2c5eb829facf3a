package dev.longhaul.results.tolerance;

import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.ExposureRecord.Series;
import dev.longhaul.results.tolerance.Chain.Part;
import dev.longhaul.results.tolerance.Cost.Expected;
import dev.longhaul.results.tolerance.Episode.Hit;
import java.util.ArrayList;
import java.util.Collections;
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
        Chain chain = new Chain(sites.size());
        for (int start = 0; start < sites.size(); start++) {
            double[] leader = new double[sites.size()];
            leader[start] = 1;
            for (Hit hit : hits) {
                leader = step(leader, hit, variant, chain, start);
            }
            double elections = chain.get(start, Part.ELECTIONS);
            chain.add(start, Part.SQUARES, elections * Math.max(1, elections));
            for (int end = 0; end < leader.length; end++) {
                chain.addMove(start, end, Math.max(0, leader[end]));
            }
        }
        return chain;
    }

    /** Adds the costs of one disturbance to a row of the chain, and returns where the leader then is. */
    private double[] step(double[] leader, Hit hit, int variant, Chain chain, int row) {
        double[] after = leader.clone();
        double[] lengths = lengths(hit, variant);
        for (int site = 0; site < leader.length; site++) {
            if (leader[site] == 0 || effects.get(hit.series()).get(site).isEmpty()) {
                continue;
            }
            Effect effect = effects.get(hit.series()).get(site).orElseThrow();
            double chance = leader[site] / lengths.length;
            double moves = 0;
            for (double length : lengths) {
                Expected one = effect.cost.of(length, effect.blocking, variant);
                chain.add(row, Part.ELECTIONS, chance * one.elections());
                chain.add(row, Part.FALSE_ALARMS, chance * one.falseAlarm());
                chain.add(row, Part.TOLERATED, effect.stalls ? chance * one.tolerated() : 0);
                moves += chance * one.moves();
            }
            after[site] -= moves;
            for (int to = 0; to < after.length; to++) {
                after[to] += moves * effect.winners[to];
            }
        }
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
