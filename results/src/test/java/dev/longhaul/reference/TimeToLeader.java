package dev.longhaul.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** "Time to leader" and "Measurement error" in methodology.md. */
final class TimeToLeader {
    private static final int ROUND_TRIPS_OF_AN_ELECTION = 3;

    private TimeToLeader() {
    }

    static List<Value> of(Cluster cluster, String... kinds) {
        Leaders leaders = new Leaders(cluster);
        List<Value> times = new ArrayList<>();
        for (Line trial : cluster.validTrials(kinds)) {
            Line fault = cluster.fault(trial).orElse(null);
            if (fault == null) {
                continue;
            }
            if (!cluster.hasTargets()) {
                Value time = until(successor(leaders, fault, trial), fault, trial);
                long error = error(cluster, trial, fault, time.low());
                times.add(time.omissibleIf(10 * error > cluster.timeouts().number("min")));
            } else if (leaders.hitsLeader(fault)) {
                times.add(until(claimOutside(leaders, fault), fault, trial));
            }
        }
        return times;
    }

    /** The command of an existing cluster can end the leader's term before the fault is in effect. */
    private static Optional<Long> successor(Leaders leaders, Line fault, Line trial) {
        long since = fault.number(trial.is("backend", "installation") ? "planned" : "in_effect");
        return leaders.successor(since).map(Leaders.Leader::t);
    }

    /** A Compose project shows only who claims to be leader. */
    private static Optional<Long> claimOutside(Leaders leaders, Line fault) {
        return leaders.claims().stream()
                .filter(claims -> claims.t() >= fault.t() && !fault.nodes("nodes").containsAll(claims.nodes()))
                .map(Leaders.Claims::t).findFirst();
    }

    private static Value until(Optional<Long> elected, Line fault, Line trial) {
        long start = fault.number("in_effect");
        long limit = trial.phase("to");
        if (trial.number("cap") > 0) {
            limit = Math.min(limit, start + trial.number("cap"));
        }
        if (elected.isEmpty() || elected.get() > limit) {
            return Value.atLeast(limit - start);
        }
        return Value.exactly(Math.max(0, elected.get() - start));
    }

    /** Returns the most that the three errors can add up to. */
    private static long error(Cluster cluster, Line trial, Line fault, long time) {
        long start = fault.number("in_effect");
        long earliest = start - cluster.timeouts().number("max") - 2 * Cluster.SECOND;
        long stalled = cluster.stalls("wakeup", "step", "links").stream()
                .filter(stall -> stall.t() < start + time && stall.t() + stall.number("length") > earliest)
                .mapToLong(stall -> stall.number("length")).sum();
        return ROUND_TRIPS_OF_AN_ELECTION * Cluster.linkError(trial) + start - fault.t() + stalled;
    }
}
