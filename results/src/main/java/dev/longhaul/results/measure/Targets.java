package dev.longhaul.results.measure;

import dev.longhaul.results.check.Violation;
import dev.longhaul.results.measure.TargetTrial.Target;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.timeline.Requests;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The fault trials of one configuration, grouped by what they hit. If Longhaul sees no leader to aim at, it hits each
 * node or service and each region in turn, and the worst of them counts. Otherwise there are no targets.
 *
 * @param targets each region, followed by its nodes or services
 * @param clients the client regions
 * @param faults in the order of the run
 * @param readLatency by client region, from the write latency trials
 * @param localReads whether the clients' reads were declared local, so that they may be stale
 * @param leaderSeen whether a leader poll ever found a leader; if not, nothing is known about leaders
 * @param required the faults that hit the services and regions of a Compose project in turn; empty for other systems
 * @param tried the faults that were injected, including those of discarded trials
 * @param covered also for a system without targets
 */
public record Targets(List<Target> targets, List<String> clients, List<TargetTrial> faults,
        Map<String, Sample> readLatency, boolean localReads, boolean leaderSeen, List<TrialKind> required,
        Set<TrialKind> tried, Coverage covered) {
    public static final Targets NONE = new Targets(List.of(), List.of(), List.of(), Map.of(), false, false, List.of(),
            Set.of(), Coverage.NONE);
    /** The faults that hit each target in turn. */
    public static final List<TrialKind> KINDS = List.of(TrialKind.KILL, TrialKind.CUT_OFF, TrialKind.REGION_LOSS);
    /** An outage that outlasted its fault is worse than any that ended. More regions or more time break ties. */
    public static final Comparator<TargetTrial> SEVERITY = Comparator
            .comparingInt((TargetTrial fault) -> fault.stopped().size())
            .thenComparingLong(fault -> fault.writes().longest());

    /**
     * A target whose failure stopped writes until the heal.
     *
     * @param faults the trials that showed it
     * @param causes for a region, its services that are single points of failure for the same clients; otherwise empty
     */
    public record SinglePoint(Target target, List<TargetTrial> faults, List<String> causes) {}

    /** Returns the trials that hit a target. */
    public List<TargetTrial> of(Target target) {
        return faults.stream().filter(fault -> fault.target().equals(target)).toList();
    }

    /** Returns the trials that hit a target with one kind of fault. */
    public List<TargetTrial> of(Target target, TrialKind kind) {
        return of(target).stream().filter(fault -> fault.kind() == kind).toList();
    }

    /** Returns the services of a region. */
    public List<Target> services(String region) {
        return targets.stream().filter(one -> !one.wholeRegion() && one.region().equals(region)).toList();
    }

    /**
     * Returns whether a fault can tell anything about a target. Partitioning a region with one service is the same as
     * partitioning that service, and a fault that isolates every client leaves nobody to serve.
     */
    public boolean applies(Target target, TrialKind kind) {
        boolean alone = services(target.region()).size() == 1;
        boolean outsiders = clients.stream().anyMatch(client -> !client.equals(target.region()));
        return switch (kind) {
            case KILL -> !target.wholeRegion();
            case CUT_OFF -> target.wholeRegion() ? !alone && outsiders : !alone || outsiders;
            default -> target.wholeRegion() && outsiders;
        };
    }

    /** Returns how many of the binding faults have a conclusive trial. Any fault that missed the leader is one more. */
    public Proportion coverage() {
        List<RequiredFault> all = covered.binding() ? covered.standard().faults() : List.of();
        long further = missedLeader().stream().filter(kind -> all.stream()
                .noneMatch(fault -> fault.kind() == kind && fault.scope() == RequiredFault.Scope.LEADER)).count();
        return Proportion.of(all.isEmpty() ? 0 : all.size() - covered.untested().size(), all.size() + further);
    }

    /** Returns the role faults of a descriptor as the trials of targets. A Compose project has only such trials. */
    public Targets byRole() {
        if (!required.isEmpty()) {
            return this;
        }
        FaultStandard standard = covered.standard();
        return new Targets(
                standard.regions().stream().flatMap(region -> Stream.concat(Stream.of(Target.ofRegion(region)),
                        standard.in(region).stream().map(one -> new Target(one.name(), region, false)))).toList(),
                standard.clients(), covered.roleFaults(), Map.of(), localReads, false, required, Set.of(), covered);
    }

    /** Returns the faults that were injected, but never hit the leader in a valid trial. */
    public List<TrialKind> missedLeader() {
        return required.stream().filter(kind -> leaderSeen && tried.contains(kind) && onLeader(kind).isEmpty())
                .toList();
    }

    private List<TargetTrial> onLeader(TrialKind kind) {
        return faults.stream().filter(fault -> fault.kind() == kind && !fault.leadership().timeToLeader().isEmpty())
                .toList();
    }

    /** Returns the trial with the worst write downtime. */
    public Optional<TargetTrial> worst() {
        return worst(faults);
    }

    /** Returns the trial with the worst write downtime among the given ones. */
    public static Optional<TargetTrial> worst(List<TargetTrial> faults) {
        return faults.stream().filter(fault -> !fault.writes().isEmpty()).max(SEVERITY);
    }

    /** The downtime of each trial that hit one target. */
    public record TargetDowntime(String name, Sample times) {}

    /**
     * Returns the target with the highest median downtime after one kind of fault. A trial that hit the leader counts
     * for the leader alone, which moves between trials. A service keeps the trials in which it did not lead.
     */
    public Optional<TargetDowntime> worstTarget(TrialKind kind, boolean writes) {
        Function<TargetTrial, Sample> downtime = writes ? TargetTrial::writes : TargetTrial::reads;

        return Stream
                .concat(targets.stream()
                        .map(one -> new TargetDowntime(one.name(),
                                pooled(of(one, kind).stream().filter(fault -> !onLeader(kind).contains(fault)).toList(),
                                        downtime))),
                        Stream.of(new TargetDowntime("the leader", pooled(onLeader(kind), downtime))))
                .filter(one -> !one.times.isEmpty())
                .max(Comparator.comparingLong(one -> one.times.median().orElseThrow().value()));
    }

    /** Returns one figure of several trials as one sample. */
    public static Sample pooled(List<TargetTrial> faults, Function<TargetTrial, Sample> figure) {
        return faults.stream().map(figure).reduce(Sample.EMPTY, Sample::plus);
    }

    /** Returns the single points of failure: services first, then regions. */
    public List<SinglePoint> singlePoints() {
        return targets.stream().sorted(Comparator.comparing(Target::wholeRegion))
                .filter(target -> !stopped(target).isEmpty()).map(target -> new SinglePoint(target,
                        of(target).stream().filter(TargetTrial::stoppedWrites).toList(), causes(target)))
                .toList();
    }

    /** Returns the trials whose outage lasted until the heal. */
    public List<TargetTrial> lasting() {
        return faults.stream().filter(TargetTrial::stoppedWrites).toList();
    }

    /**
     * Returns whether the lasting outages follow the leader's role, and no service: the role moved, and of each kind
     * of fault that caused one, exactly the trials that hit the leader did.
     */
    public boolean failsWithLeader() {
        List<TargetTrial> lasting = lasting();
        return lasting.stream().anyMatch(
                one -> !one.target().wholeRegion() && one.leadership().timeToLeader().observedCount() > 0)
                && lasting.stream().allMatch(one -> onLeader(one.kind()).contains(one) && onLeader(one.kind()).stream()
                        .filter(TargetTrial::conclusive).allMatch(TargetTrial::stoppedWrites));
    }

    private Set<String> stopped(Target target) {
        return of(target).stream().flatMap(fault -> fault.stopped().stream()).collect(Collectors.toSet());
    }

    /** A service that stops only its own region's clients does not explain why the region's loss stops the others. */
    private List<String> causes(Target target) {
        return services(target.region()).stream()
                .filter(service -> target.wholeRegion() && stopped(service).containsAll(stopped(target)))
                .map(Target::name).toList();
    }

    /** Returns the time to leader of all trials that hit the leader. */
    public Sample timeToLeader() {
        return pooled(faults, fault -> fault.leadership().timeToLeader());
    }

    /** Returns the longest time with two claimants in any trial, in nanoseconds. */
    public long splitBrain() {
        return faults.stream().mapToLong(fault -> fault.leadership().splitBrain()).max().orElse(0);
    }

    /** Collects the trials of a configuration. */
    static final class Builder {
        private final WorldRecord world;
        private final List<Target> nodes;
        private final List<TrialKind> required;
        private final boolean inTurn;
        private final Optional<Coverage.Builder> coverage;
        private final List<TargetTrial> faults = new ArrayList<>();
        private final Set<TrialKind> tried = new HashSet<>();
        private final Map<String, Sample> readLatency = new TreeMap<>();
        private boolean localReads;
        private boolean leaderSeen;

        /** @throws IllegalArgumentException if only some nodes of the topology have a service name */
        Builder(RunHeader run, WorldRecord world, Cell cell) {
            List<String> names = run.services(cell);
            if (!names.isEmpty() && names.size() != world.nodes().size()) {
                throw new IllegalArgumentException("run.json lists " + names.size() + " services for " + cell.system()
                        + ", but its topology " + world.name() + " has " + world.nodes().size() + " nodes");
            }
            this.world = world;
            nodes = IntStream.range(0, world.nodes().size()).mapToObj(node -> new Target(
                    names.isEmpty() ? "node " + node : names.get(node), world.nodes().get(node), false)).toList();
            required = run.has(cell, SystemTrait.SERVICE_FAULTS) ? KINDS : List.of();
            inTurn = run.leaderless(cell);
            coverage = cell.yardstick() || cell.timersOnly()
                    ? Optional.empty()
                    : Optional.of(new Coverage.Builder(run, world, cell, !required.isEmpty()));
        }

        /** @param violations includes stale local reads */
        void accept(ClusterRun run, TrialResult result, List<Violation> violations) {
            TrialRecord trial = result.trial();
            Optional<Span> window = TrialMeasures.afterFault(trial, result.fault());
            boolean counts = trial.valid() && trial.outcome() != TrialRecord.Outcome.FAILED_TO_START
                    && window.isPresent();
            List<Violation> own = violations.stream().filter(one -> one.trial().equals(trial.trial())).toList();
            if (counts && trial.kind() == TrialKind.ROLE_FAULT) {
                coverage.ifPresent(all -> all.acceptRoleFault(result.fault().orElseThrow(),
                        (kind, target) -> TargetTrial
                                .of(run, result, kind, target, new TargetTrial.Leadership(List.of(), Sample.EMPTY, 0),
                                        own)));
            } else if (inTurn) {
                acceptInTurn(run, result, window.filter(any -> counts), own);
            } else if (counts && KINDS.contains(trial.kind())) {
                coverage.ifPresent(all -> all.acceptFailover(trial.kind(), result.fault().orElseThrow(), true));
            }
        }

        /** @param window empty unless the trial counts */
        private void acceptInTurn(ClusterRun run, TrialResult result, Optional<Span> window,
                List<Violation> violations) {
            TrialRecord trial = result.trial();
            localReads = localReads || run.operations.stream().anyMatch(request -> request.op().equals("stale_get"));
            LeaderClaims claims = new LeaderClaims(run.events);
            leaderSeen |= !claims.isEmpty();
            result.fault().ifPresent(any -> tried.add(trial.kind()));
            if (window.isEmpty()) {
                return;
            }
            if (trial.kind() == TrialKind.WRITES) {
                Requests.byClient(run.operations(window.get()).stream().filter(one -> !one.writes() && !one.failed()))
                        .forEach((client, reads) -> readLatency.merge(client,
                                Sample.of(reads.stream().mapToLong(read -> read.end() - read.t())), Sample::plus));
            } else if (KINDS.contains(trial.kind()) && !result.fault().orElseThrow().nodes().isEmpty()) {
                FaultRecord fault = result.fault().orElseThrow();
                Target first = nodes.get(fault.nodes().get(0));
                boolean region = trial.kind() == TrialKind.REGION_LOSS || fault.nodes().size() > 1;
                TargetTrial measured = TargetTrial.of(run, result, trial.kind(),
                        region ? Target.ofRegion(first.region()) : first,
                        new TargetTrial.Leadership(claims.before(fault).stream().map(node -> nodes.get(node).name())
                                .toList(), claims.timeToLeader(fault, window.get()),
                                claims.splitBrain(new Span(fault.inEffect(), trial.phases().end()))),
                        violations);
                faults.add(measured);
                coverage.filter(any -> measured.conclusive()).ifPresent(all -> all.acceptFailover(trial.kind(), fault,
                        !measured.leadership().timeToLeader().isEmpty()));
            }
        }

        Targets build() {
            Coverage covered = coverage.map(Coverage.Builder::build).orElse(Coverage.NONE);
            if (!inTurn) {
                return new Targets(List.of(), List.of(), List.of(), Map.of(), false, false, List.of(), Set.of(),
                        covered);
            }
            List<Target> targets = world.nodes().stream().distinct().flatMap(region -> Stream.concat(
                    Stream.of(Target.ofRegion(region)), nodes.stream().filter(node -> node.region().equals(region))))
                    .toList();
            return new Targets(targets, world.clients().stream().distinct().toList(), List.copyOf(faults),
                    new TreeMap<>(readLatency), localReads, leaderSeen, required, Set.copyOf(tried), covered);
        }
    }
}
