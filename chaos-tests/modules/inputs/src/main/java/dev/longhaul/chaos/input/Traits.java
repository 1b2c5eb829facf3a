package dev.longhaul.chaos.input;

import dev.longhaul.raft.ElectionTimer;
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
public record Traits(Nodes nodes, boolean readsLocally, boolean steadiesLate, boolean isSetUp, boolean isCutByRegion,
        boolean mayAnswerCutOff, boolean timersRunOn, boolean leaderless, long failover, Processes processes) {
    /** What runs, and how Longhaul observes it. */
    public enum Nodes {
        /** The built-in Raft node, real or simulated, also with a product's timers. */
        BUILT_IN_RAFT,
        /** The built-in node behind a descriptor, which is how it runs Paxos. */
        BUILT_IN_DESCRIBED,
        /** Any other described system. */
        PRODUCT
    }

    /**
     * What the faults of a planned product can hit.
     *
     * @param home a node of the region in which the system puts its leader before each trial, if it does
     */
    public record Processes(List<ServiceInstance> instances, List<RoleRecord> roles, OptionalInt home) {
        /** Outside a plan, only the nodes are known. */
        public static final Processes UNKNOWN = new Processes(List.of(), List.of(), OptionalInt.empty());

        public boolean placed() {
            return home.isPresent();
        }
    }

    /** Returns the traits of the built-in Raft node. */
    public static Traits ofBuiltInRaft(ElectionTimer timer) {
        boolean timersRunOn = timer != ElectionTimer.RESET;
        return new Traits(Nodes.BUILT_IN_RAFT, true, false, false, false, false, timersRunOn, false, 0,
                Processes.UNKNOWN);
    }

    Traits with(Processes known) {
        return new Traits(nodes, readsLocally, steadiesLate, isSetUp, isCutByRegion, mayAnswerCutOff, timersRunOn,
                leaderless, failover, known);
    }

    /** Whether each role of service and each region fails in turn, and only clients judge the outcome. */
    public boolean faultsServices() {
        return failover > 0;
    }

    /** Whether the leader moves to a chosen node in about one RTT. Other systems may need several elections. */
    public boolean movesLeaderCheaply() {
        return nodes == Nodes.BUILT_IN_RAFT;
    }

    /** Whether Longhaul knows each node's role from its events, without log patterns or polls. */
    public boolean reportsRoles() {
        return nodes == Nodes.BUILT_IN_RAFT;
    }

    /**
     * Whether the leader's log is known to answer every request. Elsewhere, a load balancer or an asynchronous replica
     * can fail requests long after a failover, or lose writes.
     */
    public boolean servesFromOneLog() {
        return nodes == Nodes.BUILT_IN_RAFT;
    }

    /** Whether an overload shows as reported stalls, so that the host's CPU load does not discard a trial. */
    public boolean showsOverloadAsStalls() {
        return nodes != Nodes.PRODUCT;
    }

    /** Whether each restart of a real node needs a JVM of Longhaul's, whose warm-up takes a whole core. */
    public boolean warmsUpOnRestart() {
        return nodes != Nodes.PRODUCT;
    }
}
