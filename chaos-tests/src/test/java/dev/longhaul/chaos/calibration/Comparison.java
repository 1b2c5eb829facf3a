package dev.longhaul.chaos.calibration;

import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Criterion;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compares what Longhaul reported with what the store logged. */
final class Comparison {
    /** The figures whose error is tabulated. Times are in milliseconds. */
    enum Quantity {
        WRITE_DOWNTIME,
        READ_DOWNTIME,
        STALE_LEADER,
        LOST_WRITES,
        STALE_READS
    }

    private final Map<Quantity, Long> errors = new EnumMap<>(Quantity.class);
    private final List<String> mistakes = new ArrayList<>();

    Comparison(Behavior behavior, Truth truth, Reported reported) {
        require(truth.faults() > 0, "no fault reached the store");
        for (TrialRecord trial : reported.trials()) {
            require(!endless(behavior, reported) || trial.phases().to() - trial.phases().from() >= trial.cap(),
                    "the fault ended before its time limit");
            // Other trials are censored only if they find no leader.
            TrialRecord.Outcome expected = endless(behavior, reported) && reported.compose()
                    ? TrialRecord.Outcome.CENSORED
                    : TrialRecord.Outcome.OK;
            require(trial.valid() && trial.outcome() == expected, "expected a valid trial with outcome " + expected
                    + ", got " + trial.outcome() + " " + trial.reason());
        }
        downtime(Quantity.WRITE_DOWNTIME, behavior, truth, reported);
        downtime(Quantity.READ_DOWNTIME, behavior, truth, reported);
        require(reported.lostWrites().measured(), "no write was checked");
        long lost = reported.lostWrites().count();
        // A loss between two probes is reported as far as the workload's history proves it.
        figure(Quantity.LOST_WRITES, lost,
                truth.lostWrites() > 0 ? truth.lostWrites() : Math.min(lost, truth.dropped()), 0);
        if (behavior == Behavior.STALE_READS || truth.consistent()) {
            // A read that overlaps the write that it missed is legal, and the store cannot see whether it does.
            long count = reported.staleReads();
            figure(Quantity.STALE_READS, count,
                    Math.max(truth.staleReads(reported.latency()), Math.min(count, truth.allStaleReads())), 0);
        }
        require(reported.sameTermLeaders() == truth.sameTermLeaders(), "wrong count of terms with two leaders");
        figure(Quantity.STALE_LEADER, millis(reported.staleLeader().longest()), millis(truth.staleLeader()), 0);
        findings(behavior, truth, reported);
    }

    /** Whether the outage lasts until the heal, so that the trial must hold the fault to its time limit. */
    private static boolean endless(Behavior behavior, Reported reported) {
        return (behavior == Behavior.SHARD_DOWN || behavior == Behavior.SMALL_SHARD_DOWN)
                && reported.trials().get(0).kind() != TrialKind.SCHEDULE;
    }

    private void downtime(Quantity quantity, Behavior behavior, Truth truth, Reported reported) {
        boolean writes = quantity == Quantity.WRITE_DOWNTIME;
        Sample times = reported.downtime(writes);
        if (times.isEmpty()) {
            mistakes.add(quantity + " was not measured");
            return;
        }
        if (behavior == Behavior.SOME_KEYS_DOWN && !writes && reported.failedProbes(false) <= 3) {
            // The reads have hardly met the affected keys, so the outage is below the detection limit.
            return;
        }
        long separate = truth.downtime(writes, 0);
        long merged = truth.downtime(writes, reported.merge());
        long nearest = times.longest() < (separate + merged) / 2 ? separate : merged;
        figure(quantity, millis(times.longest()), millis(nearest), millis(reported.resolution(behavior)));
        boolean resumed = times.censoredCount() == 0;
        require(resumed != endless(behavior, reported),
                quantity + " is reported as " + (resumed ? "ended" : "not ended"));
    }

    private void findings(Behavior behavior, Truth truth, Reported reported) {
        Set<Criterion> required = EnumSet.noneOf(Criterion.class);
        Set<Criterion> allowed = EnumSet.noneOf(Criterion.class);
        long resolution = reported.resolution(behavior);
        // Every planted outage affects reads.
        if (truth.downtime(false, reported.merge()) + resolution > reported.rto()) {
            (truth.downtime(false, 0) - resolution > reported.rto() ? required : allowed).add(Criterion.RTO);
        }
        if (endless(behavior, reported)) {
            (reported.compose() ? required : allowed).add(Criterion.SINGLE_POINTS);
            allowed.addAll(List.of(Criterion.WRITES_RESUME, Criterion.REGIONS_SERVED));
        }
        if (!truth.consistent()) {
            (truth.lostWrites() + truth.staleReads(reported.latency()) > 0 ? required : allowed).add(Criterion.SAFETY);
            if (behavior != Behavior.STALE_READS) {
                (truth.lostWrites() > 0 ? required : allowed).add(Criterion.RPO);
            }
        }
        if (truth.sameTermLeaders() > 0) {
            required.add(Criterion.SAFETY);
        }
        allowed.addAll(required);
        required.forEach(finding -> require(reported.findings().contains(finding), "missing finding " + finding));
        reported.findings().forEach(finding -> require(allowed.contains(finding), "false finding " + finding));
    }

    private void figure(Quantity quantity, long reported, long truth, long tolerance) {
        errors.put(quantity, reported - truth);
        require(Math.abs(reported - truth) <= tolerance,
                quantity + " is " + reported + ", expected " + truth + " +/- " + tolerance);
    }

    private void require(boolean holds, String mistake) {
        if (!holds) {
            mistakes.add(mistake);
        }
    }

    private static long millis(long nanos) {
        return Math.round(nanos / 1e6);
    }

    /** Returns the reported minus the true value of each figure that was measured. */
    Map<Quantity, Long> errors() {
        return errors;
    }

    List<String> mistakes() {
        return mistakes;
    }
}
