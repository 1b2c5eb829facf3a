package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.scenario.Plan;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Divides the time of a run among its clusters. The budget holds no state, so no question to it blocks.
 *
 * @param deadline when the trials should be over, in nanoseconds since the run's origin; {@link Long#MAX_VALUE} if the
 * run has no budget
 * @param hardEnd when unfinished trials are aborted; {@link Long#MAX_VALUE} if they never are
 */
record TimeBudget(long deadline, long hardEnd) {
    /** A trial of the built-in node may overrun the deadline by this many nanoseconds: enough for a late election. */
    private static final long GRACE = 30_000_000_000L;

    /** The estimated nanoseconds of a configuration's required and regular trials. */
    record Demand(long required, long regular) {
        long total() {
            return required + regular;
        }
    }

    /** The demand of a configuration at the instant when its share of the budget started. */
    record Claim(long start, Demand demand) {}

    /**
     * A snapshot of the work that competes for the budget.
     *
     * @param clusters how many clusters may be open at once
     * @param open the claims of the open clusters
     * @param unstarted the demands of the configurations that wait for their first cluster
     * @param remaining the estimated nanoseconds of all required and regular trials that have not started
     */
    record Load(int clusters, List<Claim> open, List<Demand> unstarted, long remaining) {}

    /**
     * Starts a budget. A run of built-in nodes is aborted soon after the deadline, whereas products finish their
     * required trials. Simulated time is free, so there the budget limits only a plan that has no other end.
     *
     * @param nanos the length of the budget, if the run has one
     */
    static TimeBudget start(Backend backend, Plan plan, OptionalLong nanos) {
        if (nanos.isEmpty()) {
            return new TimeBudget(Long.MAX_VALUE, Long.MAX_VALUE);
        }
        long deadline = plan.endless() ? backend.now() + nanos.getAsLong() : backend.deadline(nanos.getAsLong());
        boolean aborts = deadline != Long.MAX_VALUE && plan.cells().stream().allMatch(cell -> cell.cell().own())
                && backend.endAt(deadline + GRACE);
        return new TimeBudget(deadline, aborts ? deadline + GRACE : Long.MAX_VALUE);
    }

    /** Returns a budget that ends {@code nanos} earlier, but that keeps at least half of the remaining time. */
    TimeBudget without(long nanos, long now) {
        return deadline == Long.MAX_VALUE
                ? this
                : new TimeBudget(deadline - Math.min(nanos, Math.max(0, deadline - now) / 2), hardEnd);
    }

    /** Returns whether work that takes {@code nanos} ends before the deadline. */
    boolean covers(long now, long nanos) {
        return nanos <= deadline - now;
    }

    /** Returns the time that the cluster with this claim may still use. */
    Allowance allowance(Claim claim, Load load, long now) {
        if (deadline == Long.MAX_VALUE) {
            return Allowance.unlimited(now);
        }
        double clusterTime = (double) load.clusters() * (deadline - now);
        long spareEnd = (long) Math.min(deadline, now + clusterTime - load.remaining());
        long shareEnd = load.unstarted().isEmpty() ? deadline : shareEnd(claim, load, now, clusterTime);
        return new Allowance(now, shareEnd, spareEnd, hardEnd);
    }

    /** Every configuration gets the time for its required trials, and the same fraction of its regular demand. */
    private long shareEnd(Claim claim, Load load, long now, double clusterTime) {
        List<Demand> demands = Stream.concat(load.open().stream().map(Claim::demand), load.unstarted().stream())
                .toList();
        double available = clusterTime + load.open().stream().mapToDouble(open -> now - open.start()).sum();
        double surplus = available - demands.stream().mapToDouble(Demand::required).sum();
        double fraction = surplus / Math.max(1, demands.stream().mapToDouble(Demand::regular).sum());
        return (long) Math.min(deadline,
                claim.start() + claim.demand().required() + fraction * claim.demand().regular());
    }
}
