package dev.longhaul.results.measure.summary;

import dev.longhaul.results.measure.Downtime;
import dev.longhaul.results.measure.PartialOutage;
import dev.longhaul.results.measure.Proportion;
import dev.longhaul.results.measure.ServiceLog;
import dev.longhaul.results.measure.Span;
import dev.longhaul.results.measure.TrialResult;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The probes of one trial's measurement period, without those of regions while a fault isolated them.
 *
 * @param interval the nanoseconds between two probe writes of a region
 * @param probes in the order in which they were due
 */
@API(status = API.Status.INTERNAL)
public record ProbedTrial(TrialRecord trial, long interval, List<Operation> probes, List<Partial> partial) {
    /** A partial outage of one region's writes or reads. */
    public record Partial(String client, boolean writes, PartialOutage outage) {}

    /** The failed probes that were due in one slice of time. */
    public record Slice(Span span, Proportion writes, Proportion reads) {}

    /** Returns nothing for a trial without probes or without a measurement period. */
    public static Optional<ProbedTrial> of(Run run, TrialResult result, ServiceLog log) {
        TrialRecord trial = result.trial();
        if (!log.probed() || trial.phases().to() <= trial.phases().from()) {
            return Optional.empty();
        }
        List<String> nodes = run.header().worlds().stream().filter(world -> world.name().equals(trial.cell().world()))
                .findFirst().orElseThrow().nodes();
        Downtime period = Downtime.ofSchedule(trial, log);
        List<Operation> probes = new ArrayList<>();
        List<Partial> partial = new ArrayList<>();
        Downtime.byClient(log.requests().stream().filter(period::covers)).forEach((client, own) -> {
            List<FaultRecord> isolating = run.faults().stream()
                    .filter(fault -> fault.trial().equals(trial.trial()) && fault.cutsOff(client, nodes)).toList();
            List<Operation> connected = own.stream().filter(probe -> isolating.stream()
                    .noneMatch(fault -> fault.activeAt(probe.t()) || fault.activeAt(probe.end()))).toList();
            probes.addAll(connected);
            Stream.of(true, false).forEach(writes -> period.partial(ServiceLog.select(connected, writes))
                    .forEach(outage -> partial.add(new Partial(client, writes, outage))));
        });
        probes.sort(Comparator.comparingLong(Operation::t));
        return Optional.of(new ProbedTrial(trial, log.interval(), probes, partial));
    }

    public Optional<PartialOutage> longestPartial() {
        return partial.stream().map(Partial::outage).max(Comparator.comparingLong(one -> one.to() - one.from()));
    }

    /** The failed writes during the partial outages, by whether the probe had to open a connection. */
    public Map<Boolean, Proportion> failedWritesByNewConnection(Run run) {
        return run.probes().stream()
                .filter(probe -> probe.trial().equals(trial.trial()) && probe.writes() && probe.measuresService())
                .filter(probe -> partial.stream().anyMatch(one -> one.writes() && one.client().equals(probe.client())
                        && probe.t() >= one.outage().from() && probe.t() <= one.outage().to()))
                .collect(Collectors.groupingBy(Probe::newConnection, Collectors.collectingAndThen(
                        Collectors.mapping(Probe::request, Collectors.toList()), ProbedTrial::failedShare)));
    }

    public long failed() {
        return probes.stream().filter(Operation::failed).count();
    }

    /** Divides the period into at most {@code count} slices, each of several whole intervals. */
    public List<Slice> slices(int count) {
        long from = trial.phases().from();
        long width = interval * Math.max(4, (trial.phases().to() - from) / (count * interval) + 1);
        return probes.stream()
                .collect(Collectors.groupingBy(probe -> from + (probe.t() - from) / width * width, TreeMap::new,
                        Collectors.partitioningBy(Operation::writes)))
                .entrySet().stream()
                .map(slice -> new Slice(new Span(slice.getKey(), Math.min(trial.phases().to(), slice.getKey() + width)),
                        failedShare(slice.getValue().get(true)), failedShare(slice.getValue().get(false))))
                .toList();
    }

    private static Proportion failedShare(List<Operation> probes) {
        return Proportion.of(probes.stream().filter(Operation::failed).count(), probes.size());
    }
}
