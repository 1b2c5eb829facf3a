package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.run.FaultRow.Target;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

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
 * @param covered the required faults that the trials covered, also for a system without targets
 */
public record Targets(List<Target> targets, List<String> clients, List<FaultRow> faults,
        Map<String, Sample> readLatency, boolean localReads, boolean leaderSeen, List<TrialKind> required,
        Set<TrialKind> tried, Coverage covered) {
    public static final Targets NONE = none(Coverage.NONE);
    /** The faults that hit each target in turn. */
    public static final List<TrialKind> KINDS = List.of(TrialKind.KILL, TrialKind.CUT_OFF, TrialKind.REGION_LOSS);
    /** An outage that outlasted its fault is worse than any that ended. More regions or more time break ties. */
    public static final Comparator<FaultRow> SEVERITY = Comparator
            .comparingInt((FaultRow fault) -> fault.stopped().size())
            .thenComparingLong(fault -> fault.writes().longest());

    /**
     * A target whose failure stopped writes until the heal.
     *
     * @param faults the trials that showed it
     * @param causes for a region, its services that are single points of failure for the same clients; otherwise empty
     */
    public record SinglePoint(Target target, List<FaultRow> faults, List<String> causes) {}

    /** The downtime of each trial that hit one target. */
    public record TargetDowntime(String name, Sample times) {}

    /** Returns the value for a system whose faults are aimed at its leader. */
    static Targets none(Coverage covered) {
        return new Targets(List.of(), List.of(), List.of(), Map.of(), false, false, List.of(), Set.of(), covered);
    }

    /** Regroups the trials that aimed at a role by what they hit. Those of a Compose project are grouped already. */
    public Targets byRole() {
        boolean composeProject = !required.isEmpty();
        if (composeProject) {
            return this;
        }
        FaultStandard standard = covered.standard();
        List<Target> all = new ArrayList<>();
        for (String region : standard.regions()) {
            all.add(Target.ofRegion(region));
            standard.in(region).forEach(service -> all.add(new Target(service.name(), region, false)));
        }
        return new Targets(List.copyOf(all), standard.clients(), covered.roleFaults(), Map.of(), localReads, false,
                required, Set.of(), covered);
    }

    /** Returns the trials that hit a target. */
    public List<FaultRow> of(Target target) {
        return faults.stream().filter(fault -> fault.target().equals(target)).toList();
    }

    /** Returns the trials that hit a target with one kind of fault. */
    public List<FaultRow> of(Target target, TrialKind kind) {
        return of(target).stream().filter(fault -> fault.kind() == kind).toList();
    }

    private List<FaultRow> onLeader(TrialKind kind) {
        return faults.stream().filter(fault -> fault.kind() == kind && fault.hitLeader()).toList();
    }

    /** Returns the services of a region. */
    public List<Target> services(String region) {
        return targets.stream().filter(one -> !one.wholeRegion() && one.region().equals(region)).toList();
    }

    /** Returns whether a fault can tell anything about a target. */
    public boolean applies(Target target, TrialKind kind) {
        if (kind == TrialKind.KILL) {
            return !target.wholeRegion();
        }
        // A fault that isolates every client leaves nobody to serve.
        boolean clientsElsewhere = clients.stream().anyMatch(client -> !client.equals(target.region()));
        if (kind != TrialKind.CUT_OFF) {
            return target.wholeRegion() && clientsElsewhere;
        }
        // Partitioning a region's only service is the same as partitioning the region, and counts for the service.
        if (services(target.region()).size() == 1) {
            return !target.wholeRegion() && clientsElsewhere;
        }
        return !target.wholeRegion() || clientsElsewhere;
    }

    /**
     * Returns how many of the required faults have a conclusive trial. A kind of fault that never hit the leader adds
     * one to the total, unless it is already required on the leader.
     */
    public Proportion coverage() {
        List<RequiredFault> binding = covered.binding() ? covered.required() : List.of();
        int tested = binding.isEmpty() ? 0 : binding.size() - covered.untested().size();
        List<TrialKind> requiredOnLeader = binding.stream().filter(fault -> fault.scope() == RequiredFault.Scope.LEADER)
                .map(RequiredFault::kind).toList();
        long further = missedLeader().stream().filter(kind -> !requiredOnLeader.contains(kind)).count();
        return Proportion.of(tested, binding.size() + further);
    }

    /** Returns the faults that were injected, but never hit the leader in a trial that counts. */
    public List<TrialKind> missedLeader() {
        if (!leaderSeen) {
            return List.of();
        }
        return required.stream().filter(tried::contains).filter(kind -> onLeader(kind).isEmpty()
                && covered.hits().stream().noneMatch(hit -> hit.kind() == kind && hit.onLeader())).toList();
    }

    /** Returns the trial with the worst write downtime. */
    public Optional<FaultRow> worst() {
        return worst(faults);
    }

    /** Returns the trial with the worst write downtime among the given ones. */
    public static Optional<FaultRow> worst(List<FaultRow> faults) {
        return faults.stream().filter(fault -> !fault.writes().isEmpty()).max(SEVERITY);
    }

    /**
     * Returns the target with the highest median downtime after one kind of fault. A trial that hit the leader counts
     * for the leader alone, which moves between trials. A service keeps the trials in which it did not lead.
     */
    public Optional<TargetDowntime> worstTarget(TrialKind kind, boolean writes) {
        Function<FaultRow, Sample> downtime = fault -> fault.downtime(writes);
        List<TargetDowntime> candidates = new ArrayList<>();
        for (Target target : targets) {
            List<FaultRow> notLeading = of(target, kind).stream().filter(fault -> !fault.hitLeader()).toList();
            candidates.add(new TargetDowntime(target.name(), pooled(notLeading, downtime)));
        }
        candidates.add(new TargetDowntime("the leader", pooled(onLeader(kind), downtime)));
        return candidates.stream().filter(candidate -> !candidate.times.isEmpty())
                .max(Comparator.comparingLong(candidate -> candidate.times.median().orElseThrow().value()));
    }

    /** Returns one figure of several trials as one sample. */
    public static Sample pooled(List<FaultRow> faults, Function<FaultRow, Sample> figure) {
        return faults.stream().map(figure).reduce(Sample.EMPTY, Sample::plus);
    }

    /** Returns the trials whose outage lasted until the heal. */
    public List<FaultRow> lasting() {
        return faults.stream().filter(FaultRow::stoppedWrites).toList();
    }

    /** Returns the single points of failure: services first, then regions. */
    public List<SinglePoint> singlePoints() {
        List<SinglePoint> points = new ArrayList<>();
        for (Target target : targets) {
            List<FaultRow> lasting = of(target).stream().filter(FaultRow::stoppedWrites).toList();
            if (!lasting.isEmpty()) {
                points.add(new SinglePoint(target, lasting, causes(target)));
            }
        }
        points.sort(Comparator.comparing(point -> point.target.wholeRegion()));
        return points;
    }

    /** A service that stops only its own region's clients does not explain why the region's loss stops the others. */
    private List<String> causes(Target target) {
        if (!target.wholeRegion()) {
            return List.of();
        }
        Set<String> stoppedByRegion = stoppedClients(target);
        return services(target.region()).stream()
                .filter(service -> stoppedClients(service).containsAll(stoppedByRegion)).map(Target::name).toList();
    }

    private Set<String> stoppedClients(Target target) {
        return of(target).stream().flatMap(fault -> fault.stopped().stream()).collect(Collectors.toSet());
    }

    /**
     * Returns whether the lasting outages follow the leader's role, and no service: the role moved, and of each kind
     * of fault that caused one, exactly the trials that hit the leader did.
     */
    public boolean failsWithLeader() {
        List<FaultRow> lasting = lasting();
        boolean roleMoved = lasting.stream().filter(fault -> !fault.target().wholeRegion())
                .anyMatch(fault -> fault.leadership().timeToLeader().observedCount() > 0);
        boolean onlyOnLeader = lasting.stream().allMatch(FaultRow::hitLeader);
        boolean alwaysOnLeader = lasting.stream().map(FaultRow::kind).allMatch(this::alwaysStopsWritesOnLeader);
        return roleMoved && onlyOnLeader && alwaysOnLeader;
    }

    private boolean alwaysStopsWritesOnLeader(TrialKind kind) {
        return onLeader(kind).stream().filter(FaultRow::conclusive).allMatch(FaultRow::stoppedWrites);
    }

    /** Returns the time to leader of all trials that hit the leader. */
    public Sample timeToLeader() {
        return pooled(faults, fault -> fault.leadership().timeToLeader());
    }
}
