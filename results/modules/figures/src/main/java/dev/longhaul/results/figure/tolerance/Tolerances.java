package dev.longhaul.results.figure.tolerance;

import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.BackendDescription;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Measurement.Injection;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunEvent.Stall;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TwinRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tolerances of one configuration.
 *
 * @param real from the trials, without injections that a stall of the host or a slow proxy may have distorted
 * @param simulated from the simulation that follows the trials
 */
public record Tolerances(List<Tolerance> real, List<Tolerance> simulated) {
    public static final Tolerances NONE = new Tolerances(List.of(), List.of());
    /** A stall distorts an injection if it lasts for more than this share of the disturbance. */
    private static final double MAX_STALL = 0.25;
    /** The nanoseconds of a heal beyond these are taken to be its verification, which needs round trips. */
    private static final long LONGEST_HEAL = 50_000_000;

    public static Tolerances of(Run run, Cell cell) {
        Predicate<Cell> related = other -> other.world().equals(cell.world()) && other.system().equals(cell.system());
        List<Injection> all = run.measurements().stream().filter(Injection.class::isInstance)
                .map(Injection.class::cast).toList();
        List<Stall> stalls = all.isEmpty()
                ? List.of()
                : run.events().stream().filter(Stall.class::isInstance).map(Stall.class::cast).toList();
        BackendDescription backend = run.header().of(cell).backendDescription();
        boolean proxy = !backend.simulated() && !backend.packets();
        List<Injection> undistorted = all.stream()
                .filter(one -> !isDistorted(one, stalls) && !isImprecise(one, run.faults(), proxy)).toList();
        return new Tolerances(
                byKind(ofTrials(run, undistorted, cell::equals), ofTrials(run, undistorted, related),
                        backend.simulated()),
                byKind(ofSimulations(run, all, cell::equals), ofSimulations(run, all, related), true));
    }

    private static List<Injection> ofTrials(Run run, List<Injection> all, Predicate<Cell> cells) {
        Set<String> trials = run.trials().stream().filter(one -> cells.test(one.cell())).map(TrialRecord::trial)
                .collect(Collectors.toSet());
        return all.stream().filter(one -> trials.contains(one.trial())).toList();
    }

    private static List<Injection> ofSimulations(Run run, List<Injection> all, Predicate<Cell> cells) {
        Set<String> clusters = run.twins().stream().filter(one -> cells.test(one.cell())).map(TwinRecord::cluster)
                .collect(Collectors.toSet());
        return all.stream().filter(one -> clusters.contains(one.cluster())).toList();
    }

    private static List<Tolerance> byKind(List<Injection> own, List<Injection> related, boolean simulated) {
        return own.stream().collect(Collectors.groupingBy(Injection::disturbance, TreeMap::new, Collectors.toList()))
                .entrySet().stream().map(kind -> new Tolerance(kind.getKey(), kind.getValue(), simulated, related))
                .toList();
    }

    /**
     * Judges the time in which the outcome is decided, because an election takes longer and would meet more stalls. A
     * node reports an injected pause or disk stall as a stall of its own.
     */
    private static boolean isDistorted(Injection injection, List<Stall> stalls) {
        DisturbanceKind kind = injection.disturbance();
        long length = kind == DisturbanceKind.LOSS ? injection.length() : injection.size();
        Span span = new Span(injection.t(), injection.t() + Math.min(injection.length(), 2 * length));
        boolean ofNode = kind == DisturbanceKind.PAUSE || kind == DisturbanceKind.DISK_STALL;
        double limit = MAX_STALL * length;
        return stalls.stream().anyMatch(stall -> stall.cluster().equals(injection.cluster()) && stall.delaysTimers()
                && (stall.node() == RunEvent.NO_NODE || !ofNode)
                && span.overlap(new Span(stall.t(), stall.t() + stall.length())) > limit);
    }

    /** A proxy cuts and heals one link at a time, so a silence is longer than its size if the proxy is slow. */
    static boolean isImprecise(Injection injection, List<FaultRecord> faults, boolean proxy) {
        return injection.disturbance() == DisturbanceKind.SILENCE && faults.stream()
                .anyMatch(fault -> fault.inEffect() == injection.t() && fault.cluster().equals(injection.cluster())
                        && (fault.inEffect() - fault.t() > MAX_STALL * injection.size() || proxy
                                && Math.min(LONGEST_HEAL, fault.healed() - fault.healBegun()) > injection.size() / 2));
    }

    /** Returns the tolerance to report. The simulation has more injections, but real ones must not contradict it. */
    public Optional<Tolerance> get(DisturbanceKind kind) {
        Optional<Tolerance> measured = find(real, kind);
        return find(simulated, kind).filter(one -> measured.stream().allMatch(other -> other.confirms(one)))
                .or(() -> measured);
    }

    /** Returns the tolerance to report for each kind that has one. */
    public List<Tolerance> reported() {
        return Stream.of(DisturbanceKind.values()).flatMap(kind -> get(kind).stream()).toList();
    }

    /** Returns the number of real injections that confirm a reported simulation. */
    public int confirmations(Tolerance reported) {
        return simulated.contains(reported)
                ? find(real, reported.kind()).map(one -> one.injections().size()).orElse(0)
                : 0;
    }

    private static Optional<Tolerance> find(List<Tolerance> all, DisturbanceKind kind) {
        return all.stream().filter(one -> one.kind() == kind).findFirst();
    }
}
