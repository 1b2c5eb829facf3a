package dev.longhaul.results.figure;

import dev.longhaul.results.measure.Proportion;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.timeline.Cause;
import dev.longhaul.results.timeline.Downtime;
import dev.longhaul.results.timeline.Outage;
import dev.longhaul.results.timeline.SlowPeriod;
import dev.longhaul.results.timeline.Timeline;
import dev.longhaul.results.timeline.Timelines;
import dev.longhaul.results.timeline.Wait;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * What the timelines of one configuration show beside its downtime figures.
 *
 * @param trials those with a fault or an operator step, including the discarded ones
 */
@API(status = API.Status.INTERNAL)
public record Disruptions(List<Downtime> trials, List<Timeline> timelines) {
    static final Disruptions NONE = new Disruptions(List.of(), List.of());

    public static Disruptions of(Run run, Cell cell) {
        Timelines all = Timelines.of(run);
        return new Disruptions(run.trials().stream().filter(trial -> trial.cell().equals(cell)
                && (Downtime.measures(trial.kind()) || trial.kind() == TrialKind.RECOVERY)).map(all::of).toList(),
                all.of(cell));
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
