package dev.longhaul.results.measure;

import dev.longhaul.results.measure.ServiceFault.Target;
import dev.longhaul.results.record.TrialKind;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The figures of a Compose project in one topology.
 *
 * @param targets each region, followed by its services
 * @param clients the client regions
 * @param faults in the order of the run
 * @param readLatency by client region, from the write latency trials
 * @param localReads whether the clients' reads were declared local, so that they may be stale
 * @param leaderSeen whether a leader poll ever found a leader; if not, nothing is known about leaders
 */
@API(status = API.Status.INTERNAL)
public record ServiceFaults(List<Target> targets, List<String> clients, List<ServiceFault> faults,
        Map<String, Sample> readLatency, boolean localReads, boolean leaderSeen) {
    /** The faults that hit each target in turn. */
    public static final List<TrialKind> KINDS = List.of(TrialKind.KILL, TrialKind.CUT_OFF, TrialKind.REGION_LOSS);
    /** An outage that outlasted its fault is worse than any that ended. More regions or more time break ties. */
    public static final Comparator<ServiceFault> SEVERITY = Comparator
            .comparingInt((ServiceFault fault) -> fault.stopped().size())
            .thenComparingLong(fault -> fault.writes().longest());

    /**
     * A target whose failure stopped writes until the heal.
     *
     * @param faults the trials that showed it
     * @param causes for a region, its services that are single points of failure for the same clients; otherwise empty
     */
    public record SinglePoint(Target target, List<ServiceFault> faults, List<String> causes) {}

    /** Returns the trials that hit a target. */
    public List<ServiceFault> of(Target target) {
        return faults.stream().filter(fault -> fault.target().equals(target)).toList();
    }

    /** Returns the trials that hit a target with one kind of fault. */
    public List<ServiceFault> of(Target target, TrialKind kind) {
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

    /** Returns how many of the possible pairs of target and kind of fault have a conclusive trial. */
    public Proportion coverage() {
        List<Boolean> tested = targets.stream().flatMap(target -> KINDS.stream().filter(kind -> applies(target, kind))
                .map(kind -> of(target, kind).stream().anyMatch(ServiceFault::conclusive))).toList();
        return Proportion.of(Collections.frequency(tested, true), tested.size());
    }

    /** Returns the trial with the worst write downtime. */
    public Optional<ServiceFault> worst() {
        return worst(faults);
    }

    /** Returns the trial with the worst write downtime among the given ones. */
    public static Optional<ServiceFault> worst(List<ServiceFault> faults) {
        return faults.stream().filter(fault -> !fault.writes().isEmpty()).max(SEVERITY);
    }

    /** The downtime of each trial that hit one target. */
    public record TargetDowntime(String name, Sample times) {}

    /**
     * Returns the target with the highest median downtime after one kind of fault. The leader counts as a target of its
     * own: it moves between trials, so the median of every service could be that of a follower.
     */
    public Optional<TargetDowntime> worstTarget(TrialKind kind, boolean writes) {
        Function<ServiceFault, Sample> downtime = writes ? ServiceFault::writes : ServiceFault::reads;
        List<ServiceFault> onLeader = faults.stream()
                .filter(fault -> fault.kind() == kind && !fault.leadership().timeToLeader().isEmpty()).toList();
        return Stream
                .concat(targets.stream().map(one -> new TargetDowntime(one.name(), pooled(of(one, kind), downtime))),
                        Stream.of(new TargetDowntime("the leader", pooled(onLeader, downtime))))
                .filter(one -> !one.times.isEmpty())
                .max(Comparator.comparingLong(one -> one.times.median().orElseThrow().value()));
    }

    /** Returns one figure of several trials as one sample. */
    public static Sample pooled(List<ServiceFault> faults, Function<ServiceFault, Sample> figure) {
        return faults.stream().map(figure).reduce(Sample.EMPTY, Sample::plus);
    }

    /** Returns the single points of failure: services first, then regions. */
    public List<SinglePoint> singlePoints() {
        return targets.stream().sorted(Comparator.comparing(Target::wholeRegion))
                .filter(target -> !stopped(target).isEmpty()).map(target -> new SinglePoint(target,
                        of(target).stream().filter(ServiceFault::stoppedWrites).toList(), causes(target)))
                .toList();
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
}
