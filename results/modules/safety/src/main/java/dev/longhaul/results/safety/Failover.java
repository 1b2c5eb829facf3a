package dev.longhaul.results.safety;

import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.FaultNature.Hits;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.safety.ProbeWrites.Acknowledged;
import dev.longhaul.results.safety.answer.Violation.Ruling;
import java.util.List;
import java.util.function.Predicate;

/** One fault and the probe writes that it lost. Tells whether those were only the latest writes of one primary. */
final class Failover {
    private final FaultRecord fault;
    private final Predicate<String> isolated;
    private final List<Operation> lost;
    private final List<Acknowledged> writes;
    private final List<Operation> failed;
    /** The writes that a read-back found after the fault. */
    private final List<Operation> survivors;
    /** The last moment at which the old primary is known to have had the role. */
    private final long until;

    /**
     * @param isolated whether the fault cut a client region off
     * @param writes the acknowledged probe writes of the cluster
     * @param failed its probe writes that failed
     */
    Failover(FaultRecord fault, Predicate<String> isolated, List<Operation> lost, List<Acknowledged> writes,
            List<Operation> failed) {
        this.fault = fault;
        this.isolated = isolated;
        this.lost = lost;
        this.writes = writes;
        this.failed = failed;
        survivors = writes.stream().filter(one -> one.lastFound() > fault.inEffect()).map(Acknowledged::write).toList();
        until = lost.stream().mapToLong(Operation::end).reduce(fault.t(), Math::max);
    }

    /** Returns whether a fault stops a process or cuts a link. Slow links, disks and clocks excuse no loss. */
    static boolean canFollow(FaultRecord fault) {
        FaultNature nature = fault.nature();
        boolean stopsProcess = nature.hits() == Hits.PROCESS && nature != FaultNature.RESTART;
        return stopsProcess || nature.cuts() || nature.leader() != FaultNature.Leader.MAY_STAY;
    }

    static long healOf(FaultRecord fault) {
        return fault.healBegun() == 0 ? Long.MAX_VALUE : fault.healBegun();
    }

    /** Judges everything but the age of the lost writes. */
    Ruling ruling() {
        if (lost.stream().anyMatch(this::hadRival)) {
            return Ruling.TWO_PRIMARIES;
        }
        if (lost.stream().anyMatch(write -> survivors.contains(write) || isAtSuccessor(write))) {
            return Ruling.NO_FAILOVER;
        }
        long oldest = lost.stream().mapToLong(Operation::end).min().orElse(until);
        if (earlierSurvivors().stream().anyMatch(write -> write.invoked() > oldest)) {
            return Ruling.OLDER_DATA;
        }
        return earlierSurvivors().isEmpty() ? Ruling.UNBOUNDED : Ruling.ALLOWED;
    }

    /** No write crosses a partition, so an earlier acknowledgement on its other side came from another primary. */
    private boolean hadRival(Operation write) {
        boolean side = isolated.test(write.client());
        return write.invoked() < healOf(fault) && writes.stream().map(Acknowledged::write)
                .filter(other -> other.invoked() > fault.inEffect() && other.end() < write.invoked())
                .anyMatch(other -> isolated.test(other.client()) != side);
    }

    /** A client that is served again after its outage has reached the new primary, unless it is cut off. */
    private boolean isAtSuccessor(Operation write) {
        return !isolated.test(write.client()) && failed.stream().anyMatch(earlier -> earlier.t() > fault.inEffect()
                && earlier.t() < write.t() && earlier.client().equals(write.client()));
    }

    private List<Operation> earlierSurvivors() {
        return survivors.stream().filter(write -> write.end() <= until).toList();
    }

    /** Returns the period whose writes this failover may have lost. Its {@link #ruling()} must allow the loss. */
    Rollback rollback(long rpo) {
        long latest = Math.max(until, fault.inEffect());
        long lastKept = earlierSurvivors().stream().mapToLong(Operation::invoked).max().orElseThrow();
        long resumed = survivors.stream().filter(write -> write.invoked() > latest).mapToLong(Operation::end).min()
                .orElse(Long.MAX_VALUE);
        // Between two probes, the workload may still have reached the old primary.
        long stopped = failed.stream().mapToLong(Operation::t).filter(due -> due > latest && due < resumed).min()
                .orElse(latest);
        return new Rollback(Math.max(lastKept, latest - rpo), stopped, Math.min(resumed, healOf(fault)), resumed,
                isolated, !lost.isEmpty());
    }
}
