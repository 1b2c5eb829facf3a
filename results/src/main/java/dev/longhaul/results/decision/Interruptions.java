package dev.longhaul.results.decision;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import dev.longhaul.results.decision.Interruption.Clients;
import dev.longhaul.results.measure.RunFigures;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.TrialResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;

/**
 * How long clients of a cell could not write, and not read, after it lost a node or a region: the same question to systems with a leader, which is what
 * they lose, and without one.
 *
 * @param trials in the order of the run
 */
public record Interruptions(List<Interruption> trials) {
    /**
     * The times of one client region, of all trials in which it was hit, or of all others.
     *
     * @param hit whether what was hit stands in the region
     */
    public record OfRegion(boolean hit, Gap gap) {}

    /**
     * What it cost to lose these nodes.
     *
     * @param region where they stand
     * @param gaps one for each region with clients, of all trials in which these nodes were hit
     */
    public record OfNodes(TrialKind fault, List<Integer> nodes, String region, List<Gap> gaps) {}

    /** The nodes whose loss kept clients waiting longest, and the clients that did. */
    public record Worst(OfNodes nodes, Gap gap) {}

    public Interruptions {
        trials = List.copyOf(trials);
    }

    /** Of each cell of a run that lost anything while clients were there. */
    public static Map<Cell, Interruptions> of(RunFigures analysis) {
        Gaps gaps = new Gaps(analysis.run());
        Map<Cell, Interruptions> cells = new LinkedHashMap<>();
        for (CellResult cell : analysis.cells()) {
            Optional<WorldRecord> world = analysis.run().header().worlds().stream()
                    .filter(one -> one.name().equals(cell.cell().world())).findFirst();
            List<TrialResult> own = analysis.trials().stream()
                    .filter(trial -> trial.trial().cell().equals(cell.cell())).toList();
            world.map(place -> gaps.of(place, own)).filter(found -> !found.isEmpty())
                    .ifPresent(found -> cells.put(cell.cell(), new Interruptions(found)));
        }
        return cells;
    }

    /** How many nodes, or groups of them, were hit in this way, one after the other. */
    public int tried(TrialKind fault) {
        return (int) trials.stream().filter(trial -> trial.fault() == fault).map(Interruption::nodes).distinct()
                .count();
    }

    /** Those of the trials in which these nodes were hit in this way. */
    public Interruptions only(OfNodes hit) {
        return new Interruptions(trials.stream()
                .filter(trial -> trial.fault() == hit.fault && trial.nodes().equals(hit.nodes)).toList());
    }

    /** A time for each trial with this fault that tells one: of these clients the region that waited longest. */
    public Sample times(TrialKind fault, Clients clients, boolean writes) {
        return trials.stream().filter(trial -> trial.fault() == fault).map(trial -> trial.longest(clients, writes))
                .reduce(Sample.EMPTY, Sample::plus);
    }

    /** The same of all clients that a majority could serve. */
    public Sample times(TrialKind fault, boolean writes) {
        return trials.stream().filter(trial -> trial.fault() == fault)
                .map(trial -> Outage.longest(trial.gaps().stream().filter(gap -> !gap.apart()).toList(),
                        gap -> Stream.of(Choice.sample(gap, writes))))
                .reduce(Sample.EMPTY, Sample::plus);
    }

    /**
     * Returns the downtime after a fault, one value for each trial: the longest wait in any client region that could
     * reach a quorum. In a leaderless system, only the trials that hit the worst node count.
     */
    public Sample downtime(TrialKind fault, boolean writes, boolean leaderless) {
        return worst(fault, writes).filter(any -> leaderless).map(worst -> only(worst.nodes())).orElse(this)
                .times(fault, writes);
    }

    /** By fault, then whether the region was hit, then its name. */
    public List<OfRegion> regions() {
        Map<List<Object>, OfRegion> regions = new HashMap<>();
        for (Interruption trial : trials) {
            for (Gap gap : trial.gaps()) {
                regions.merge(List.of(gap.fault(), trial.hits(gap), gap.apart(), gap.client()),
                        new OfRegion(trial.hits(gap), gap), (a, b) -> new OfRegion(a.hit, a.gap.plus(b.gap)));
            }
        }
        return regions.values().stream().sorted(Comparator.comparing((OfRegion one) -> one.gap.fault())
                .thenComparing(OfRegion::hit).thenComparing(one -> one.gap.apart())
                .thenComparing(one -> one.gap.client())).toList();
    }

    /** By fault, then in the order of the nodes. */
    public List<OfNodes> nodes() {
        Map<List<Object>, List<Interruption>> same = new LinkedHashMap<>();
        trials.forEach(trial -> same.computeIfAbsent(List.of(trial.fault(), trial.nodes()), key -> new ArrayList<>())
                .add(trial));
        return same.values().stream()
                .map(all -> new OfNodes(all.get(0).fault(), all.get(0).nodes(), all.get(0).region(),
                        Gaps.pooled(all.stream().map(Interruption::gaps).toList())))
                .sorted(Comparator.comparing(OfNodes::fault).thenComparing(one -> one.nodes.toString())).toList();
    }

    /** Returns the nodes whose loss stopped writes for longest, or reads if no client wrote. */
    public Optional<OfNodes> worstNodes(TrialKind fault) {
        return worst(fault, true).or(() -> worst(fault, false)).map(Worst::nodes);
    }

    /** By the medians of those that a majority could serve; empty where none told a time. */
    public Optional<Worst> worst(TrialKind fault, boolean writes) {
        return nodes().stream().filter(one -> one.fault == fault)
                .flatMap(one -> Choice.longest(one.gaps.stream().filter(gap -> !gap.apart()), writes)
                        .map(gap -> new Worst(one, gap)).stream())
                .max(Comparator.comparingLong(
                        worst -> Choice.sample(worst.gap, writes).median().orElseThrow().value()));
    }
}
