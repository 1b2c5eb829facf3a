package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import java.util.Comparator;
import java.util.Optional;

/**
 * The longest outage of one trial, as the RTO judges it. Tables, grids and charts all show these.
 *
 * @param trial the trial's ID; empty for an outage outside all faults
 * @param outcome {@code MET}, {@code UNDECIDED} or {@code MISSED}
 * @param time the figure to show, as a sample of at most one
 * @param upper the most that it can have lasted if it ended, in nanoseconds
 * @param discarded whether its trial gives no other figures
 */
public record JudgedOutage(TrialKind kind, String trial, Outcome outcome, Sample time, long upper, boolean discarded,
        Optional<Downtime.Failing> failing) {
    /** A miss is worse than any outage within the RTO, however the two were bounded. */
    public static final Comparator<JudgedOutage> SEVERITY = Comparator.comparing(JudgedOutage::outcome)
            .thenComparingLong(outage -> outage.time().longest());

    /** Returns the requests that waited longest, unless they were writes. */
    public Optional<Downtime.Failing> otherRequests() {
        return failing.filter(requests -> requests.kind() != Probe.Kind.WRITE);
    }
}
