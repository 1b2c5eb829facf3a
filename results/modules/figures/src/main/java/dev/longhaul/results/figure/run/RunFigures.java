package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.trial.ClusterRun;
import dev.longhaul.results.figure.trial.TrialMeasures;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.WholeRecord;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The figures of a run. They depend on no objective.
 *
 * @param cells in the order planned, then any others in the order of their trials and twins
 * @param trials every recorded trial in order of time, valid or not
 * @param safety the invariants over the whole run
 * @param links one per world and pair of nodes
 * @param clients what the clients of each cell saw, of those cells that had a cluster, in the order of the cells
 * @param failovers the rows of each cell's failover trials
 */
public record RunFigures(Run run, List<CellResult> cells, List<TrialResult> trials, Safety safety,
        List<LinkCheck> links, List<CellClients> clients, Map<Cell, Failovers> failovers) {
    public RunFigures {
        cells = List.copyOf(cells);
        trials = List.copyOf(trials);
        links = List.copyOf(links);
        clients = List.copyOf(clients);
        failovers = Map.copyOf(failovers);
    }

    /**
     * Measures a run whose invariants were checked before; one that was interrupted too, as far as it went.
     *
     * @throws IllegalArgumentException if the run contradicts itself, such as with a trial in an unknown topology
     */
    public static RunFigures of(Run recorded, Safety safety) {
        Run run = WholeRecord.of(recorded);
        List<Violation> violations = safety.violations();
        List<Violation> seen = new ArrayList<>(violations);
        seen.addAll(safety.allowed());
        seen.addAll(safety.staleLocalReads());
        Map<Cell, CellMeasures> cells = new LinkedHashMap<>();
        RunHeader header = run.header();
        header.cells().forEach(planned -> cells(cells, header, planned.cell()));
        List<TrialResult> trials = new ArrayList<>();
        Map<String, Cell> cellOfCluster = new LinkedHashMap<>();
        Map<Cell, ClientMeasures> clients = new LinkedHashMap<>();
        for (ClusterRun cluster : ClusterRun.of(run)) {
            cellOfCluster.put(cluster.cluster, cluster.cell);
            List<TrialResult> own = new ArrayList<>();
            for (TrialRecord trial : cluster.trials) {
                TrialResult result = TrialMeasures.of(cluster, trial, seen);
                own.add(result);
                cells(cells, header, trial.cell()).accept(cluster, result, seen);
            }
            trials.addAll(own);
            clients.computeIfAbsent(cluster.cell, ClientMeasures::new).accept(cluster, own,
                    seen.stream().filter(v -> v.cluster().equals(cluster.cluster)).toList());
        }
        run.twins().forEach(twin -> cells(cells, header, twin.cell()).accept(twin));
        trials.sort(Comparator.comparingLong(r -> r.trial().t()));
        List<CellResult> results = new ArrayList<>();
        Map<List<String>, WorldWrites> writes = writes(run, cells);
        boolean busy = MachineLoad.of(run).busy();
        cells.forEach((cell, measures) -> results.add(measures.result(
                violations.stream().filter(v -> cell.equals(cellOfCluster.get(v.cluster()))).toList(),
                writes.get(place(cell)), busy)));
        Map<Cell, Failovers> failovers = new HashMap<>();
        cells.forEach((cell, measures) -> failovers.put(cell, measures.failovers()));
        return new RunFigures(run, results, trials, safety, LinkChecks.of(run),
                clients(cells.keySet(), clients, safety, cellOfCluster), failovers);
    }

    /** What a write takes depends on these. */
    private static List<String> place(Cell cell) {
        return List.of(cell.world(), cell.system());
    }

    private static Map<List<String>, WorldWrites> writes(Run run, Map<Cell, CellMeasures> cells) {
        Map<List<String>, List<WriteLatency>> worlds = new LinkedHashMap<>();
        cells.forEach((cell, measures) -> worlds.computeIfAbsent(place(cell), place -> new ArrayList<>())
                .addAll(measures.writes()));
        Map<List<String>, WorldWrites> writes = new LinkedHashMap<>();
        Map<String, Long> syncs = new HashMap<>();
        worlds.forEach((place, all) -> writes.put(place,
                WorldWrites.of(all, syncs.computeIfAbsent(place.get(1), system -> sync(run, system)))));
        return writes;
    }

    /** Median of a system's nodes: what another one's disks take says nothing of its own. */
    private static long sync(Run run, String system) {
        if (run.header().backendDescription().simulated()) {
            return WorldWrites.UNMEASURED;
        }
        List<TrialRecord> trials = run.trials().stream().filter(trial -> trial.cell().system().equals(system)).toList();
        Set<String> clusters = trials.stream().map(TrialRecord::cluster).collect(Collectors.toSet());
        List<Long> syncs = MeasuredSyncs.of(trials,
                run.events().stream().filter(event -> clusters.contains(event.cluster())).toList());
        return syncs.isEmpty() ? WorldWrites.UNMEASURED : syncs.get(syncs.size() / 2);
    }

    private static List<CellClients> clients(Set<Cell> order, Map<Cell, ClientMeasures> measures, Safety safety,
            Map<String, Cell> cellOfCluster) {
        return order.stream().filter(measures::containsKey).map(cell -> measures.get(cell)
                .result(safety.within(at -> cell.equals(cellOfCluster.get(at.cluster()))))).toList();
    }

    /** The same measurements under another header of their run. */
    public RunFigures with(RunHeader header) {
        return new RunFigures(run.withHeader(header), cells, trials, safety, links, clients, failovers);
    }

    /** What the clients of a cell saw, if it had a cluster. */
    public Optional<CellClients> clients(Cell cell) {
        return clients.stream().filter(c -> c.cell().equals(cell)).findFirst();
    }

    /** Returns the failover trials of a configuration. */
    public Failovers failovers(Cell cell) {
        return failovers.getOrDefault(cell, Failovers.NONE);
    }

    /** The result of a cell, if the run has it. */
    public Optional<CellResult> cell(Cell cell) {
        return cells.stream().filter(c -> c.cell().equals(cell)).findFirst();
    }

    /** Returns whether the run tested neither a product nor the Paxos node. */
    public boolean hasOnlyBuiltInRaft() {
        return cells.stream().allMatch(result -> result.cell().own());
    }

    /** Largest error of a node's clock in the run, ns; empty where the nodes' clock is the harness's. */
    public OptionalLong clockError() {
        return ClusterRun.clockError(run.events());
    }

    /** How busy the machine was with something else. */
    public MachineLoad machine() {
        return MachineLoad.of(run);
    }

    private static CellMeasures cells(Map<Cell, CellMeasures> cells, RunHeader header, Cell cell) {
        return cells.computeIfAbsent(cell,
                c -> new CellMeasures(header,
                        header.worlds().stream().filter(w -> w.name().equals(c.world())).findFirst()
                                .orElseThrow(() -> new IllegalArgumentException(
                                        "configuration " + c.label() + " uses a topology that run.json does not list")),
                        c, true));
    }
}
