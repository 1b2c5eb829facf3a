package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.run.FaultRow.Leadership;
import dev.longhaul.results.figure.run.FaultRow.Target;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.figure.trial.ClusterRun;
import dev.longhaul.results.figure.trial.ExactTrials;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.RecoveryRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.ProbeWrites;
import dev.longhaul.results.safety.answer.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;

/** Makes the {@link FaultRow} row of one trial from its {@link Downtime} and its safety checks. */
final class FaultRowMeasures {
    private final RunHeader header;
    private final ClusterRun cluster;
    private final TrialResult result;
    private final TrialRecord trial;
    private final FaultRecord fault;
    private final Downtime downtime;
    private final List<Violation> violations;

    /**
     * @param result a trial with a fault
     * @param allViolations of any trial, including stale local reads
     */
    FaultRowMeasures(RunHeader header, ClusterRun cluster, TrialResult result, List<Violation> allViolations) {
        this.header = header;
        this.cluster = cluster;
        this.result = result;
        trial = result.trial();
        fault = result.fault().orElseThrow();
        downtime = cluster.downtime(trial);
        violations = allViolations.stream().filter(one -> one.trial().equals(trial.trial())).toList();
    }

    /** @param kind that of the trial, except that a role fault counts as a kill, a partition or a region loss */
    FaultRow row(TrialKind kind, Target target, Leadership leadership) {
        List<Downtime.Region> writers = downtime.regions().stream()
                .filter(region -> region.writes() && !region.downtime().isEmpty()).toList();
        List<String> stopped = writers.stream().filter(this::stoppedUntilHeal).map(Downtime.Region::client).toList();
        boolean wentOn = !writers.isEmpty() && trial.outcome() != TrialRecord.Outcome.CENSORED;
        boolean conclusive = wentOn || !stopped.isEmpty();

        long length = trial.phases().to() - trial.phases().from();
        Sample recovery = RecoveryTimes.sinceHeal(trial.recovery().stream().toList(), RecoveryRecord::served);
        long staleReads = violations.stream().filter(violation -> violation.age() > 0).count();
        return new FaultRow(trial.trial(), kind, target, List.copyOf(fault.nodes()), length, waits(kind), returns(),
                longestWait(true), longestWait(false), stopped, writers.size(), conclusive,
                downtime.failed(request -> true), recovery, RecoveryTimes.optimistic(header.of(trial.cell())),
                lostWrites(), staleReads, leadership,
                downtime.worst(true).flatMap(Downtime.Region::worst));
    }

    /** An outage that began just before the heal, or that Longhaul's own errors may explain, proves nothing. */
    private boolean stoppedUntilHeal(Downtime.Region region) {
        return region.stopped() >= trial.cell().timeouts().min() && ExactTrials.waitedInVain(result);
    }

    /** One region's unfinished wait makes the trial's downtime a lower bound. */
    private Sample longestWait(boolean writes) {
        Optional<Wait> longest = downtime.longest(region -> region.writes() == writes && !region.downtime().isEmpty());
        return longest.map(Wait::lowerBound).orElse(Sample.EMPTY).from(trial, header);
    }

    private List<RegionWait> waits(TrialKind kind) {
        List<RegionWait> connected = ofEachRegion(kind, false, Downtime.Region::connected);
        List<RegionWait> isolated = ofEachRegion(kind, true, Downtime.Region::isolated);
        return Stream.concat(connected.stream(), isolated.stream()).sorted(Comparator.comparing(RegionWait::client))
                .toList();
    }

    private List<RegionWait> returns() {
        long heal = fault.healBegun();
        if (trial.kind() != TrialKind.REGION_LOSS || heal <= 0) {
            return List.of();
        }
        Span afterHeal = new Span(heal, Math.max(heal, trial.phases().end()));
        return ofEachRegion(TrialKind.REGION_LOSS, true, region -> waitIfIsolated(region, afterHeal));
    }

    private Optional<Wait> waitIfIsolated(Downtime.Region region, Span period) {
        if (region.isolated().isEmpty()) {
            return Optional.empty();
        }
        return downtime.during(period, region.client(), region.writes());
    }

    /** Joins each region's wait for a write with its wait for a read. A region with neither is left out. */
    private List<RegionWait> ofEachRegion(TrialKind kind, boolean isolated,
            Function<Downtime.Region, Optional<Wait>> waitOf) {
        List<RegionWait> waits = new ArrayList<>();
        for (String client : downtime.regions().stream().map(Downtime.Region::client).distinct().toList()) {
            Optional<Wait> writes = downtime.region(client, true).flatMap(waitOf);
            Optional<Wait> reads = downtime.region(client, false).flatMap(waitOf);
            List<Wait> both = Stream.concat(writes.stream(), reads.stream()).toList();
            if (!both.isEmpty()) {
                long late = both.stream().mapToLong(Wait::late).max().orElseThrow();
                int lateTrials = both.stream().anyMatch(Wait::untold) ? 1 : 0;
                waits.add(new RegionWait(kind, client, isolated, sample(writes), sample(reads), late, lateTrials));
            }
        }
        return List.copyOf(waits);
    }

    private Sample sample(Optional<Wait> wait) {
        return wait.map(Wait::sample).orElse(Sample.EMPTY).from(trial, header);
    }

    private OptionalLong lostWrites() {
        long lost = violations.stream().filter(Violation::losesWrite).count();
        return lost > 0 || writesWereChecked() ? OptionalLong.of(lost) : OptionalLong.empty();
    }

    private boolean writesWereChecked() {
        ProbeWrites.Tally probes = cluster.probeWrites().of(trial);
        if (probes.written() > 0) {
            return probes.unchecked() == 0;
        }
        return downtime.connected().stream().anyMatch(request -> request.op().equals("get") && !request.failed());
    }
}
