package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.downtime.Requests;
import dev.longhaul.results.figure.run.FaultRow.Leadership;
import dev.longhaul.results.figure.run.FaultRow.Target;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.figure.trial.ClusterRun;
import dev.longhaul.results.figure.trial.LeaderClaims;
import dev.longhaul.results.figure.trial.TrialMeasures;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.answer.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Takes the trials of one configuration, and makes one {@link FaultRow} row for each fault trial. Its
 * {@link Failovers}, {@link Targets} and {@link Coverage} share these rows.
 */
final class FaultRowCollector {
    private final RunHeader header;
    private final WorldRecord topology;
    /** By node ID. */
    private final List<Target> nodes;
    private final List<TrialKind> required;
    /** Whether Longhaul sees no leader to aim at, and so hits each target in turn. */
    private final boolean inTurn;
    private final Optional<Coverage.Builder> coverage;

    /** The trials arrive cluster by cluster, and not in order of time. */
    private final Map<Long, List<FaultRow>> failoversByStart = new TreeMap<>();
    private final List<FaultRow> targetTrials = new ArrayList<>();
    private final Set<TrialKind> tried = new HashSet<>();
    private final Map<String, Sample> readLatency = new TreeMap<>();
    private boolean localReads;
    private boolean leaderSeen;

    /** @throws IllegalArgumentException if only some nodes of the topology have a service name */
    FaultRowCollector(RunHeader header, WorldRecord topology, Cell cell) {
        this.header = header;
        this.topology = topology;
        nodes = nodes(header.services(cell), topology, cell);
        required = header.has(cell, SystemTrait.SERVICE_FAULTS) ? Targets.KINDS : List.of();
        inTurn = header.leaderless(cell);
        boolean losesSites = header.cells().stream()
                .anyMatch(planned -> planned.cell().equals(cell) && planned.trials().containsKey(TrialKind.ROLE_FAULT));
        coverage = cell.yardstick() && !losesSites
                ? Optional.empty()
                : Optional.of(new Coverage.Builder(header, topology, cell, !required.isEmpty()));
    }

    private static List<Target> nodes(List<String> services, WorldRecord topology, Cell cell) {
        List<String> regions = topology.nodes();
        if (!services.isEmpty() && services.size() != regions.size()) {
            throw new IllegalArgumentException("run.json lists " + services.size() + " services for " + cell.system()
                    + ", but its topology " + topology.name() + " has " + regions.size() + " nodes");
        }
        List<Target> nodes = new ArrayList<>();
        for (int node = 0; node < regions.size(); node++) {
            String name = services.isEmpty() ? "node " + node : services.get(node);
            nodes.add(new Target(name, regions.get(node), false));
        }
        return nodes;
    }

    /** @param violations includes stale local reads */
    void accept(ClusterRun cluster, TrialResult result, List<Violation> violations) {
        TrialRecord trial = result.trial();
        Optional<Span> window = measuredWindow(result);
        if (trial.cause().starved()) {
            coverage.ifPresent(covered -> coverDespiteHost(covered, cluster, result));
        }
        if (trial.kind() == TrialKind.ROLE_FAULT && window.isPresent()) {
            acceptRoleFault(cluster, result, violations);
            return;
        }
        Leadership leadership = Leadership.NOT_POLLED;
        if (inTurn) {
            LeaderClaims claims = cluster.claims;
            leaderSeen |= !claims.isEmpty();
            noteRequests(cluster, trial, window);
            if (result.fault().isPresent()) {
                tried.add(trial.kind());
            }
            if (isTargetTrial(result)) {
                leadership = leadership(claims, result, window.orElseThrow());
            }
        }
        if (trial.valid() && trial.kind().takesTheLeader() && result.fault().isPresent()) {
            FaultRowMeasures measures = new FaultRowMeasures(header, cluster, result, violations);
            acceptFailover(result, measures.row(trial.kind(), target(result), leadership));
        }
    }

    /** Such a trial gets no row, because its figures may be too long. */
    private void coverDespiteHost(Coverage.Builder covered, ClusterRun cluster, TrialResult result) {
        TrialRecord trial = result.trial();
        Optional<Span> window = TrialMeasures.afterFault(trial, result.fault());
        long rto = header.objectives().getOrDefault("rto", Downtime.DEFAULT_RTO);
        if (window.isEmpty() || !cluster.downtime(trial).meetsDespiteHost(rto)) {
            return;
        }
        FaultRecord fault = result.fault().orElseThrow();
        if (trial.kind() == TrialKind.ROLE_FAULT && !LinkCut.sites(fault).isEmpty()) {
            covered.coverLink(LinkCut.sites(fault), leaderSite(cluster, result));
        } else if (trial.kind() == TrialKind.ROLE_FAULT) {
            covered.coverRoleFault(fault);
        } else if (Targets.KINDS.contains(trial.kind())) {
            covered.acceptFailover(trial.kind(), fault,
                    !inTurn || !leadership(cluster.claims, result, window.get()).timeToLeader().isEmpty());
        }
    }

    /** Returns the time that a trial measured, unless it was discarded or never began. */
    private static Optional<Span> measuredWindow(TrialResult result) {
        TrialRecord trial = result.trial();
        if (!trial.valid() || trial.outcome() == TrialRecord.Outcome.FAILED_TO_START) {
            return Optional.empty();
        }
        return TrialMeasures.afterFault(trial, result.fault());
    }

    private static boolean isMeasuredMainFault(TrialResult result) {
        return Targets.KINDS.contains(result.trial().kind()) && measuredWindow(result).isPresent();
    }

    /** Returns whether a trial hit one of the targets that take turns. */
    private boolean isTargetTrial(TrialResult result) {
        return inTurn && isMeasuredMainFault(result) && !result.fault().orElseThrow().nodes().isEmpty();
    }

    private void acceptRoleFault(ClusterRun cluster, TrialResult result, List<Violation> violations) {
        if (coverage.isEmpty()) {
            return;
        }
        FaultRowMeasures measures = new FaultRowMeasures(header, cluster, result, violations);
        FaultRecord fault = result.fault().orElseThrow();
        List<String> link = LinkCut.sites(fault);
        if (link.isEmpty()) {
            coverage.get().acceptRoleFault(fault, (kind, target) -> measures.row(kind, target, Leadership.NOT_POLLED));
        } else {
            coverage.get().acceptCut(cluster, fault, leaderSite(cluster, result),
                    measures.row(TrialKind.CUT_OFF, Target.ofLink(link), Leadership.NOT_POLLED));
        }
    }

    /** Returns where the leader was when a trial's fault began. */
    private Optional<String> leaderSite(ClusterRun cluster, TrialResult result) {
        Stream<Integer> leaders = inTurn
                ? cluster.claims.before(result.fault().orElseThrow()).stream()
                : Stream.of(result.trial().leader());
        return leaders.filter(node -> node >= 0).findFirst().map(topology.nodes()::get);
    }

    private void acceptFailover(TrialResult result, FaultRow row) {
        FaultRecord fault = result.fault().orElseThrow();
        boolean hadClients = !row.waits().isEmpty();
        if (hadClients) {
            failoversByStart.computeIfAbsent(result.trial().t(), start -> new ArrayList<>()).add(row);
        }
        if (isTargetTrial(result)) {
            targetTrials.add(row);
            if (row.conclusive()) {
                coverage.ifPresent(covered -> covered.acceptFailover(row.kind(), fault, row.hitLeader()));
            }
        } else if (!inTurn && isMeasuredMainFault(result)) {
            coverage.ifPresent(covered -> covered.acceptFailover(row.kind(), fault, true));
        }
    }

    private Target target(TrialResult result) {
        List<Integer> hit = result.fault().orElseThrow().nodes();
        if (hit.isEmpty()) {
            return Target.UNKNOWN;
        }
        Target first = nodes.get(hit.get(0));
        boolean wholeRegion = result.trial().kind() == TrialKind.REGION_LOSS || hit.size() > 1;
        return wholeRegion ? Target.ofRegion(first.region()) : first;
    }

    private Leadership leadership(LeaderClaims claims, TrialResult result, Span window) {
        FaultRecord fault = result.fault().orElseThrow();
        List<String> leaders = claims.before(fault).stream().map(node -> nodes.get(node).name()).toList();
        return new Leadership(leaders, claims.timeToLeader(fault, window), result.staleLeaders());
    }

    /** Notes whether the clients read locally, and the read latency of a write latency trial. */
    private void noteRequests(ClusterRun cluster, TrialRecord trial, Optional<Span> window) {
        localReads = localReads || cluster.operations.stream().anyMatch(request -> request.op().equals("stale_get"));
        if (trial.kind() != TrialKind.WRITES || window.isEmpty()) {
            return;
        }
        Stream<Operation> servedReads = cluster.operations(window.get()).stream()
                .filter(request -> !request.writes() && !request.failed());
        Requests.byClient(servedReads).forEach((client, reads) -> {
            Sample latencies = Sample.of(reads.stream().mapToLong(read -> read.end() - read.t()));
            readLatency.merge(client, latencies, Sample::plus);
        });
    }

    Failovers failovers() {
        return new Failovers(failoversByStart.values().stream().flatMap(List::stream).toList());
    }

    Targets targets() {
        Coverage covered = coverage.map(Coverage.Builder::build).orElse(Coverage.NONE);
        if (!inTurn) {
            return Targets.none(covered);
        }
        List<Target> targets = new ArrayList<>();
        for (String region : topology.nodes().stream().distinct().toList()) {
            targets.add(Target.ofRegion(region));
            targets.addAll(nodes.stream().filter(node -> node.region().equals(region)).toList());
        }
        List<String> clients = topology.clients().stream().distinct().toList();
        return new Targets(List.copyOf(targets), clients, List.copyOf(targetTrials), new TreeMap<>(readLatency),
                localReads, leaderSeen, required, Set.copyOf(tried), covered);
    }
}
