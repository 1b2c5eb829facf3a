package dev.longhaul.results.measure;

import dev.longhaul.results.check.ProbeWrites;
import dev.longhaul.results.check.Violation;
import dev.longhaul.results.record.RecoveryRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.timeline.Cause;
import dev.longhaul.results.timeline.Downtime;
import dev.longhaul.results.timeline.Outage;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One valid trial that hit a node, a service or a region. Times are nanoseconds, and each {@link Sample} has at most
 * one value. Request counts cover the fault's duration. Clients that it isolated are excluded.
 *
 * @param length how long the fault lasted
 * @param writes the longest {@link Wait} of any client region for a write; censored if it lasted until the heal
 * @param reads the same for a read
 * @param stopped the client regions that could not write from at least one failover estimate before the heal
 * @param clients how many client regions were judged
 * @param conclusive whether the trial shows that writes either stopped or went on
 * @param failed the requests that were refused or got no answer
 * @param recovery from the heal until the regions of the returned services could write
 * @param lostWrites empty if no loss was found, but some writes could not be checked
 * @param outage the one behind the write downtime
 */
public record TargetTrial(String trial, TrialKind kind, Target target, long length, Sample writes, Sample reads,
        List<String> stopped, int clients, boolean conclusive, Proportion failed, Sample recovery,
        OptionalLong lostWrites,
        long staleReads, Leadership leadership, Optional<Outage> outage) {
    /**
     * A node or a service, or a region with all of them.
     *
     * @param region the region that the service runs in, or the region itself
     */
    public record Target(String name, String region, boolean wholeRegion) {
        static Target ofRegion(String region) {
            return new Target(region, region, true);
        }
    }

    /**
     * What the leader polls showed.
     *
     * @param leaders the services that claimed leadership when the fault began
     * @param timeToLeader until another service claimed leadership; empty unless the fault hit every leader
     * @param splitBrain the longest time with two claimants, from the fault to the end of the trial
     */
    public record Leadership(List<String> leaders, Sample timeToLeader, long splitBrain) {}

    static TargetTrial of(ClusterRun run, TrialResult result, TrialKind kind, Target target, Leadership leadership,
            List<Violation> violations) {
        TrialRecord trial = result.trial();
        Downtime downtime = run.downtime(trial);
        List<Downtime.Region> writers = downtime.regions().stream()
                .filter(region -> region.writes() && !region.downtime().isEmpty()).toList();
        // An outage that began just before the heal, or that Longhaul's own errors may explain, proves nothing.
        List<String> stopped = writers.stream()
                .filter(region -> region.stopped() >= trial.cell().timeouts().min() && ExactTrials.waitedInVain(result))
                .map(Downtime.Region::client).toList();
        long lost = violations.stream().filter(Violation::losesWrite).count();
        ProbeWrites.Tally probes = run.probeWrites().of(trial);
        boolean checked = lost > 0 || (probes.written() > 0
                ? probes.unchecked() == 0
                : downtime.connected().stream().anyMatch(request -> request.op().equals("get") && !request.failed()));

        return new TargetTrial(trial.trial(), kind, target, trial.phases().to() - trial.phases().from(),
                run.sample(trial, downtime, true), run.sample(trial, downtime, false), stopped, writers.size(),
                !writers.isEmpty() && trial.outcome() != TrialRecord.Outcome.CENSORED || !stopped.isEmpty(),
                downtime.failed(any -> true),
                RecoveryTimes.sinceHeal(trial.recovery().stream().toList(), RecoveryRecord::served),
                checked ? OptionalLong.of(lost) : OptionalLong.empty(),
                violations.stream().filter(violation -> violation.age() > 0).count(), leadership,
                downtime.worst(true).flatMap(Downtime.Region::worst));
    }

    /** Returns the failed writes during the write downtime, unless all of them failed. */
    public Optional<Proportion> partial() {
        return outage.flatMap(Outage::partial);
    }

    /** Returns whether the write downtime began after the heal. */
    public boolean afterHeal() {
        return outage.filter(one -> one.is(Cause.Type.HEAL)).isPresent();
    }

    /** Returns whether the fault stopped writes until it was healed. */
    public boolean stoppedWrites() {
        return !stopped.isEmpty();
    }

    /** Returns whether the fault stopped writes for some client regions, but not for all. */
    public boolean stoppedSome() {
        return stoppedWrites() && stopped.size() < clients;
    }
}
