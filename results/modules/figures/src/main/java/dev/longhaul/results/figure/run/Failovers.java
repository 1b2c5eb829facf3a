package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.run.FaultRow.Clients;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The valid trials in which one configuration lost a node or a region while clients ran. A system with a leader loses
 * the leader, and a leaderless one loses each node in turn.
 *
 * @param trials in order of time
 */
public record Failovers(List<FaultRow> trials) {
    public static final Failovers NONE = new Failovers(List.of());
    /** The main faults, by which products are compared. */
    public static final List<TrialKind> FAULTS = List.of(TrialKind.KILL, TrialKind.REGION_LOSS, TrialKind.CUT_OFF);

    /**
     * The pooled waits of one client region.
     *
     * @param hit whether these are the trials whose target was in the region, or all the others
     */
    public record OfRegion(boolean hit, RegionWait waits) {}

    /**
     * The trials that hit the same nodes with the same fault.
     *
     * @param region where the nodes are
     * @param waits pooled for each client region
     */
    public record OfNodes(TrialKind fault, List<Integer> nodes, String region, List<RegionWait> waits) {}

    /** The nodes whose loss kept clients waiting longest, and the region of those clients. */
    public record Worst(OfNodes nodes, RegionWait slowest) {}

    public Failovers {
        trials = List.copyOf(trials);
    }

    /**
     * Returns the downtime after a fault, one value for each trial: the longest wait in any connected region. In a
     * leaderless system, only the trials that hit the worst node count.
     */
    public Sample downtime(TrialKind fault, boolean writes, boolean leaderless) {
        Optional<Worst> worst = leaderless ? worst(fault, writes) : Optional.empty();
        Failovers counted = worst.isPresent() ? only(worst.get().nodes()) : this;
        return counted.times(fault, writes);
    }

    /** Returns the longest wait of any connected region in each trial of a fault. */
    public Sample times(TrialKind fault, boolean writes) {
        return Targets.pooled(trials(fault), trial -> trial.downtime(writes));
    }

    /** Returns the same for the target's own region, or for the others. */
    public Sample times(TrialKind fault, Clients clients, boolean writes) {
        return Targets.pooled(trials(fault), trial -> trial.longestWait(clients, writes));
    }

    public List<FaultRow> trials(TrialKind fault) {
        return trials.stream().filter(trial -> trial.kind() == fault).toList();
    }

    /** Returns the trials that measured a wait in some connected region. */
    public List<FaultRow> measured() {
        return trials.stream().filter(trial -> !trial.longestWait().isEmpty()).toList();
    }

    /** Returns the same for one fault. */
    public List<FaultRow> measured(TrialKind fault) {
        return new Failovers(trials(fault)).measured();
    }

    /** Returns the trials that hit these nodes with this fault. */
    public Failovers only(OfNodes hit) {
        return new Failovers(trials(hit.fault).stream().filter(trial -> trial.nodes().equals(hit.nodes)).toList());
    }

    /** Returns how many different nodes, or groups of nodes, a fault hit. */
    public int tried(TrialKind fault) {
        return (int) trials(fault).stream().map(FaultRow::nodes).distinct().count();
    }

    /** Returns the waits, pooled for each fault and client region. */
    public List<RegionWait> waits() {
        return RegionWait.pooled(trials.stream().flatMap(trial -> trial.waits().stream()).toList());
    }

    /** Returns the pooled waits of the regions that a fault left connected. */
    public List<RegionWait> connected(TrialKind fault) {
        return RegionWait.pooled(trials(fault).stream().flatMap(trial -> trial.connected().stream()).toList());
    }

    /** Returns how long the clients of each lost region waited from the start of the heal. */
    public List<RegionWait> returns() {
        return RegionWait.pooled(trials.stream().flatMap(trial -> trial.returns().stream()).toList());
    }

    /** Returns the waits by fault. For each fault, those with the target in another region come first. */
    public List<OfRegion> regions() {
        List<OfRegion> regions = new ArrayList<>();
        pooled(Clients.OTHERS).forEach(waits -> regions.add(new OfRegion(false, waits)));
        pooled(Clients.HIT).forEach(waits -> regions.add(new OfRegion(true, waits)));
        regions.sort(Comparator.comparing(region -> region.waits.fault()));
        return regions;
    }

    private List<RegionWait> pooled(Clients clients) {
        List<RegionWait> chosen = new ArrayList<>();
        for (FaultRow trial : trials) {
            trial.waits().stream().filter(wait -> trial.clientsOf(wait) == clients).forEach(chosen::add);
        }
        return RegionWait.pooled(chosen);
    }

    /** Returns the waits by fault, and then by the nodes that it hit. */
    public List<OfNodes> nodes() {
        Map<List<Object>, List<FaultRow>> groups = new LinkedHashMap<>();
        for (FaultRow trial : trials) {
            groups.computeIfAbsent(List.of(trial.kind(), trial.nodes()), key -> new ArrayList<>()).add(trial);
        }
        List<OfNodes> nodes = new ArrayList<>();
        for (List<FaultRow> group : groups.values()) {
            FaultRow first = group.get(0);
            nodes.add(new OfNodes(first.kind(), first.nodes(), first.region(), new Failovers(group).waits()));
        }
        nodes.sort(Comparator.comparing(OfNodes::fault).thenComparing(hit -> hit.nodes.toString()));
        return nodes;
    }

    /** Returns the nodes whose loss stopped writes for longest, or reads if no client wrote. */
    public Optional<OfNodes> worstNodes(TrialKind fault) {
        return worst(fault, true).or(() -> worst(fault, false)).map(Worst::nodes);
    }

    /** Returns the nodes and the connected region with the highest median wait, if any wait was measured. */
    public Optional<Worst> worst(TrialKind fault, boolean writes) {
        List<Worst> candidates = new ArrayList<>();
        for (OfNodes hit : new Failovers(trials(fault)).nodes()) {
            List<RegionWait> connected = hit.waits.stream().filter(wait -> !wait.isolated()).toList();
            RegionWait.slowest(connected, writes).ifPresent(slowest -> candidates.add(new Worst(hit, slowest)));
        }
        return candidates.stream().max(Comparator.comparingLong(candidate -> candidate.slowest.median(writes)));
    }
}
