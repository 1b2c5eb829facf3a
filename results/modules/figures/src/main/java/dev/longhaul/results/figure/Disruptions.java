package dev.longhaul.results.figure;

import dev.longhaul.results.figure.cause.Explanations;
import dev.longhaul.results.figure.downtime.Cause;
import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.downtime.FaultFreeFailures;
import dev.longhaul.results.figure.downtime.IncidentalOutage;
import dev.longhaul.results.figure.downtime.Outage;
import dev.longhaul.results.figure.downtime.SearchOutage;
import dev.longhaul.results.figure.downtime.SlowPeriod;
import dev.longhaul.results.figure.downtime.Timeline;
import dev.longhaul.results.figure.downtime.Timelines;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the timelines of one configuration show beside its downtime figures.
 *
 * @param trials those with a fault or an operator step, including the discarded ones
 * @param searches the outages of tolerance searches, the longest excess first
 * @param incidental those of all other trials, the longest first
 * @param exits of nodes, while no fault or operator step could explain them
 * @param unrecovered the valid trials of a product that had still not recovered when the observation ended
 * @param operated the faults after which an operator had to restore the service in at least half of the trials
 */
public record Disruptions(List<Downtime> trials, List<Timeline> timelines, List<SearchOutage> searches,
        List<IncidentalOutage> incidental, List<RunEvent.Exited> exits, List<TrialRecord> unrecovered,
        Set<TrialKind> operated) {
    static final Disruptions NONE = new Disruptions(List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
            Set.of());

    public static Disruptions of(Run run, Cell cell) {
        Timelines all = Timelines.of(run);
        List<TrialRecord> own = run.trials().stream().filter(trial -> trial.cell().equals(cell)).toList();
        return new Disruptions(own.stream().filter(trial -> trial.cause() != TrialCause.NODE_DOWN
                && trial.cause() != TrialCause.OWN_LOAD && hasDowntime(trial)).map(all::of).toList(),
                all.of(cell),
                own.stream().filter(trial -> trial.kind() == TrialKind.TOLERANCE)
                        .flatMap(trial -> all.search(trial).stream())
                        .sorted(Comparator.comparingLong(one -> -one.excess().most())).toList(),
                // In a restore, Longhaul itself keeps the clients away.
                own.stream().filter(trial -> !hasDowntime(trial) && trial.kind() != TrialKind.TOLERANCE
                        && trial.kind() != TrialKind.RESTORE).flatMap(trial -> all.incidental(trial).stream())
                        .sorted(Comparator.comparingLong(one -> -one.length().most())).toList(),
                exits(run, own),
                own.stream().filter(trial -> isUnrecovered(trial, all)).toList(), operated(run, own));
    }

    private static Set<TrialKind> operated(Run run, List<TrialRecord> trials) {
        Set<String> rescued = run.steps().stream()
                .filter(step -> step.needed() && step.purpose() == ManualStep.Purpose.RECOVERY).map(ManualStep::trial)
                .collect(Collectors.toSet());
        Map<TrialKind, Double> shares = trials.stream().filter(TrialRecord::valid).collect(Collectors.groupingBy(
                TrialRecord::kind, Collectors.averagingInt(trial -> rescued.contains(trial.trial()) ? 1 : 0)));
        return shares.keySet().stream().filter(kind -> 2 * shares.get(kind) >= 1).collect(Collectors.toSet());
    }

    private static boolean hasDowntime(TrialRecord trial) {
        return Downtime.measures(trial.kind()) || trial.kind() == TrialKind.RECOVERY;
    }

    private static List<RunEvent.Exited> exits(Run run, List<TrialRecord> trials) {
        return run.events().stream().filter(RunEvent.Exited.class::isInstance).map(RunEvent.Exited.class::cast)
                .filter(exit -> trials.stream()
                        .filter(one -> one.cluster().equals(exit.cluster()) && one.t() <= exit.t())
                        .max(Comparator.comparingLong(TrialRecord::t))
                        .filter(one -> !one.ranProcedure() && !one.kind().movesData()).isPresent())
                .filter(exit -> run.faults().stream().noneMatch(fault -> fault.cluster().equals(exit.cluster())
                        && fault.t() <= exit.t() && (fault.healed() == 0 || exit.t() <= fault.healed())))
                .toList();
    }

    /** A cluster that did not serve in time may have resumed while the probes went on. It then only misses the RTO. */
    private static boolean isUnrecovered(TrialRecord trial, Timelines all) {
        if (!trial.valid() || trial.outcome() != TrialRecord.Outcome.NOT_RECOVERED || trial.cell().own()
                || trial.ranProcedure()) {
            return false;
        }
        if (trial.kind().measuresApplication()) {
            // A single operation that keeps failing may be the descriptor's mistake.
            return all.incidental(trial).filter(outage -> !outage.length().over()).isPresent();
        }
        // Background errors can keep a partial outage open after the service has returned.
        return !hasDowntime(trial) || trial.phases().live() > 0 || all.of(trial).outages().stream()
                .anyMatch(outage -> !outage.length().over() && outage.partial().isEmpty());
    }

    Explanations explained(Run run, Cell cell) {
        return Explanations.of(run, cell, trials, outages(Cause.Type.UNKNOWN, Cause.Type.HOST, Cause.Type.START));
    }

    /** Returns the valid trials that had probes. */
    public Stream<Downtime> probed() {
        return trials.stream().filter(one -> one.trial().valid() && one.probed());
    }

    /** Returns the resolution of the downtimes in nanoseconds, or 0 without probes. */
    public long interval() {
        return probed().mapToLong(Downtime::interval).max().orElse(0);
    }

    /** Returns by how many nanoseconds the two resolutions alone can make equal downtimes differ. */
    public long biasAgainst(Disruptions other) {
        return interval() == 0 || other.interval() == 0 ? 0 : Math.abs(interval() - other.interval());
    }

    /** Returns the outages of all regions that have one of these causes, the longest first. */
    public List<Outage> outages(Cause.Type... causes) {
        return timelines.stream().flatMap(timeline -> timeline.outages().stream())
                .filter(outage -> Stream.of(causes).anyMatch(outage::is))
                .sorted(Comparator.comparingLong(outage -> -outage.length().most())).toList();
    }

    /** Returns the slow periods of connected clients in valid trials, the longest first. */
    public List<SlowPeriod> slowPeriods() {
        return timelines.stream().flatMap(timeline -> timeline.slowPeriods().stream())
                .filter(slow -> slow.cause().planned() || slow.cause().type() == Cause.Type.UNKNOWN)
                .filter(slow -> trial(slow.cause()).stream().allMatch(TrialRecord::valid))
                .sorted(Comparator.comparingLong(slow -> -slow.span().length())).toList();
    }

    public Optional<TrialRecord> trial(Cause cause) {
        return trials.stream().map(Downtime::trial).filter(one -> one.trial().equals(cause.trial())).findFirst();
    }

    /** Returns the longest partial outage of connected clients in each valid trial that had one. */
    public List<Outage> partialOutages() {
        return probed().flatMap(trial -> trial.outages().stream()
                .filter(outage -> outage.partial().isPresent() && !outage.is(Cause.Type.ISOLATION))
                .max(Comparator.comparingLong(outage -> outage.length().most())).stream()).toList();
    }

    /** Returns the most that the write downtime of each discarded trial of a kind can have been. */
    public Sample discarded(TrialKind kind) {
        return trials.stream().filter(one -> !one.trial().valid() && one.trial().kind() == kind)
                .flatMap(one -> one.longest(Downtime.Region::writes).stream()).map(Wait::upperBound)
                .reduce(Sample.EMPTY, Sample::plus);
    }

    public Estimate faultFreeFailures() {
        return FaultFreeFailures.of(timelines, incidental);
    }

    /** Returns the trials whose login probes were not ended by a refused credential. */
    Stream<Downtime> withLogins() {
        return probed().filter(one -> timelines.stream().noneMatch(timeline -> timeline.logins().endedBy(one.trial())));
    }

    FigureValue backgroundErrors() {
        return FigureValue.counted(timelines.stream().mapToLong(one -> one.background().hits()).sum(),
                timelines.stream().mapToLong(one -> one.background().n()).sum());
    }

    /** Returns a figure that not every trial has, and that only probes can show. */
    FigureValue ofProbes(Stream<Sample> times) {
        return FigureValue.of(times.reduce(Sample.EMPTY, Sample::plus), probed().count());
    }

    /** Leaves out local reads, and requests that failed because Longhaul's own client was late. */
    FigureValue failedAfterKill() {
        List<Proportion> failed = trials.stream()
                .filter(one -> one.trial().valid() && one.trial().kind() == TrialKind.KILL)
                .map(kill -> kill.failed(request -> !request.op().equals("stale_get"))).toList();
        return FigureValue.counted(failed.stream().mapToLong(Proportion::hits).sum(),
                failed.stream().mapToLong(Proportion::n).sum());
    }
}
