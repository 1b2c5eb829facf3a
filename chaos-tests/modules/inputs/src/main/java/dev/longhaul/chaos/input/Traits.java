package dev.longhaul.chaos.input;

import dev.longhaul.results.record.RoleRecord;
import dev.longhaul.results.record.ServiceInstance;
import java.util.List;
import java.util.OptionalInt;

/**
 * What of a system shapes its trials and what they take.
 *
 * @param readsLocally whether clients can read a node's own state, without the log
 * @param steadiesLate whether a node that has started waits longer than usual for a leader, and says when that is over
 * @param isSetUp whether a new cluster has to be set up before it serves
 * @param isCutByRegion whether the leader is cut off with its whole region
 * @param mayAnswerCutOff whether a leader that is cut off may serve the clients on its side for a while, so that they say nothing of the next one
 * @param timersRunOn whether no heartbeat sets the followers' election timers anew: how long they wait depends on when they last ended
 * @param leaderless whether nobody ever leads: what takes a leader away hits each node in turn
 * @param failover of a Compose project, the nanoseconds that it may need to fail over; 0 for every other system
 */
public record Traits(boolean readsLocally, boolean steadiesLate, boolean isSetUp, boolean isCutByRegion,
        boolean mayAnswerCutOff, boolean timersRunOn, boolean leaderless, long failover, Processes processes) {
    /**
     * What the faults of a planned product can hit.
     *
     * @param home a node of the region in which the system puts its leader before each trial, if it does
     */
    public record Processes(List<ServiceInstance> instances, List<RoleRecord> roles, OptionalInt home) {
        static final Processes UNKNOWN = new Processes(List.of(), List.of(), OptionalInt.empty());

        public boolean placed() {
            return home.isPresent();
        }
    }

    /** Traits outside a plan, in which only the nodes are known. */
    public Traits(boolean readsLocally, boolean steadiesLate, boolean isSetUp, boolean isCutByRegion,
            boolean mayAnswerCutOff, boolean timersRunOn, boolean leaderless, long failover) {
        this(readsLocally, steadiesLate, isSetUp, isCutByRegion, mayAnswerCutOff, timersRunOn, leaderless, failover,
                Processes.UNKNOWN);
    }

    Traits with(Processes known) {
        return new Traits(readsLocally, steadiesLate, isSetUp, isCutByRegion, mayAnswerCutOff, timersRunOn, leaderless,
                failover, known);
    }

    /** Whether each role of service and each region fails in turn, and only clients judge the outcome. */
    public boolean faultsServices() {
        return failover > 0;
    }

    /** One that has a leader. */
    public Traits(boolean readsLocally, boolean steadiesLate, boolean isSetUp, boolean isCutByRegion,
            boolean mayAnswerCutOff, boolean timersRunOn) {
        this(readsLocally, steadiesLate, isSetUp, isCutByRegion, mayAnswerCutOff, timersRunOn, false, 0);
    }

    /** Each heartbeat sets the timers anew. */
    public Traits(boolean readsLocally, boolean steadiesLate, boolean isSetUp, boolean isCutByRegion,
            boolean mayAnswerCutOff) {
        this(readsLocally, steadiesLate, isSetUp, isCutByRegion, mayAnswerCutOff, false);
    }

    /** Those of Longhaul's own node. */
    public static final Traits OWN = new Traits(true, false, false, false, false);
    /** Those of the same with timers as hashicorp/raft has them. */
    public static final Traits OWN_BY_LAST_CONTACT = new Traits(true, false, false, false, false, true);
}
