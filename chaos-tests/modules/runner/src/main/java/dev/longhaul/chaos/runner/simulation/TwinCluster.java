package dev.longhaul.chaos.runner.simulation;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.LeaderPlacement;
import dev.longhaul.chaos.trial.Trial;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.run.CellAnalysis;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DelayChange;
import dev.longhaul.results.record.Invocation;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One cluster of a cell, and its lines since its last trial: those of a trial are measured when it has ended, and forgotten. */
final class TwinCluster implements AutoCloseable {
    private final Cell cell;
    private final RunHeader header;
    private final CellAnalysis analysis;
    private final Cluster cluster;
    private final List<RunEvent> events = new ArrayList<>();
    private final List<DelayChange> links = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();

    TwinCluster(Backend backend, World world, Cell cell, Optional<? extends SystemUnderTest> system,
            ElectionTimer timer,
            RunHeader header, CellAnalysis analysis, Streams random) {
        this.cell = cell;
        this.header = header;
        this.analysis = analysis;
        NodeOptions options = new NodeOptions(cell.timeouts(), cell.protection()).timedBy(timer);
        cluster = system.isPresent()
                ? backend.cluster(world, system.get(), options, random, this::accept)
                : Cluster.open(backend, world, options, random, this::accept);
    }

    private void accept(RunLine line) {
        if (line instanceof RunEvent event) {
            events.add(event);
        } else if (line instanceof Operation operation) {
            operations.add(operation);
        } else if (line instanceof DelayChange change) {
            links.add(change);
        } else if (!(line instanceof Invocation)) {
            throw new AssertionError(line);
        }
    }

    /** Waits for the first leader, at most until {@code patience} nanoseconds are over. */
    void awaitLeader(long patience) {
        cluster.await(cluster.now() + patience, view -> view.recognisedLeader().isPresent());
    }

    /** Tries to make a node leader. If the transfer fails, the next trial uses whichever node leads. */
    void moveLeader(Trials trials, int node) {
        LeaderPlacement.betweenTrials(cluster, trials, List.of(node), Long.MAX_VALUE);
    }

    /**
     * Runs a trial and measures it.
     *
     * @param name unique in the cell
     * @param random of this trial alone
     * @param cap see {@link dev.longhaul.chaos.trial.Trials#cap}
     */
    TrialResult run(TrialKind kind, String name, Trial trial, Streams random, long cap) {
        return analysis.accept(record(kind, name, trial, random, cap));
    }

    /** Runs a trial, and returns its lines without measuring them. */
    Run record(TrialKind kind, String name, Trial trial, Streams random, long cap) {
        cluster.trial(name);
        var result = trial.run(cluster, random);
        cluster.trial("");
        TrialRecord record = result.record(cluster, name, cell, kind, List.of(), random.seed(), cap).withoutLinks();
        Run part = Run.ofTrial(header, record, events, result.faults(cluster, name), links, operations);
        events.clear();
        links.clear();
        operations.clear();
        return part;
    }

    @Override
    public void close() {
        cluster.close();
    }
}
