package dev.longhaul.results.record;

import java.util.Objects;
import java.util.Optional;

/**
 * One cell of the comparison: a world, the system that stands in it, its timeout setting, the protections in force.
 *
 * @param world name of the region profile
 * @param system name of what its nodes are: {@link #OWN} or another product
 * @param protection "all", "none", or a list such as "prevote,checkquorum"
 */
public record Cell(String world, String system, Timeouts timeouts, String protection) {
    /** Longhaul's own node. */
    public static final String OWN = "longhaul";
    /** The same without a leader, on Paxos. */
    public static final String OWN_PAXOS = "longhaul-paxos";
    /** Begins the name of the built-in Raft node where it is simulated with a product's timers: "timers-of-etcd". */
    public static final String TIMERS_OF = "timers-of-";

    public Cell {
        Objects.requireNonNull(system, "system");
    }

    /** Of Longhaul's own nodes. */
    public Cell(String world, Timeouts timeouts, String protection) {
        this(world, OWN, timeouts, protection);
    }

    /** Whether its nodes are Longhaul's own, on Raft. */
    public boolean own() {
        return isOwn(system);
    }

    /** See {@link #own()}. */
    public static boolean isOwn(String system) {
        return OWN.equals(system) || timersOf(system).isPresent();
    }

    /** Returns the product whose election timers the built-in node has under this name. The product did not run. */
    public static Optional<String> timersOf(String system) {
        return system.startsWith(TIMERS_OF) ? Optional.of(system.substring(TIMERS_OF.length())) : Optional.empty();
    }

    /** Whether it shows what a protocol can do, and is no product that anybody could choose. */
    public boolean yardstick() {
        return isYardstick(system);
    }

    /** See {@link #yardstick()}. */
    public static boolean isYardstick(String system) {
        return isOwn(system) || OWN_PAXOS.equals(system);
    }

    /** For example "us-eu-ap 150-300", with the system before the timeouts where it is another, and the protection appended where it is not "all". */
    public String label() {
        return world + " " + (OWN.equals(system) ? "" : system + " ") + timeouts.label()
                + ("all".equals(protection) ? "" : " protection=" + protection);
    }
}
