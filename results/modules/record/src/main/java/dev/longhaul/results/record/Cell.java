package dev.longhaul.results.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Objects;

/**
 * One cell of the comparison: a world, the system that stands in it, its timeout setting, the protections in force.
 *
 * @param world name of the region profile
 * @param system name of what its nodes are: {@link #OWN} or another product
 * @param protection "all", "none", or a list such as "prevote,checkquorum"
 * @param timersOf the product whose election timers the built-in Raft node has in a simulation. That product did not
 *            run. Empty if the system ran as itself.
 */
public record Cell(String world, String system, Timeouts timeouts, String protection,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String timersOf) {
    /** Longhaul's own node. */
    public static final String OWN = "longhaul";
    /** The same without a leader, on Paxos. */
    public static final String OWN_PAXOS = "longhaul-paxos";

    public Cell {
        Objects.requireNonNull(system, "system");
        Objects.requireNonNull(timersOf, "timersOf");
    }

    /** Creates the configuration of a system that runs as itself. */
    public Cell(String world, String system, Timeouts timeouts, String protection) {
        this(world, system, timeouts, protection, "");
    }

    /** Of Longhaul's own nodes. */
    public Cell(String world, Timeouts timeouts, String protection) {
        this(world, OWN, timeouts, protection);
    }

    /** Returns whether the built-in Raft node ran, also with a product's timers. The Paxos node does not count. */
    public boolean own() {
        return OWN.equals(withoutFill(system)) || timersOnly();
    }

    /** Returns whether the built-in node ran with the timers of the product {@link #timersOf()}. */
    public boolean timersOnly() {
        return !timersOf.isEmpty();
    }

    /** Returns whether the built-in node ran, on Raft or on Paxos. It is a reference for the products. */
    public boolean yardstick() {
        return isYardstick(system) || timersOnly();
    }

    /** Returns whether this is the name of the built-in node, on Raft or on Paxos. */
    public static boolean isYardstick(String system) {
        return OWN.equals(withoutFill(system)) || OWN_PAXOS.equals(withoutFill(system));
    }

    /** Returns the label of the data that its clusters were loaded with, such as "100MB"; empty if there was none. */
    public String fillLabel() {
        int fill = system.indexOf(FillRecord.SEPARATOR);
        return fill < 0 ? "" : EarlierVariant.base(system).substring(fill + FillRecord.SEPARATOR.length());
    }

    /**
     * Returns the settings in which its trials differ from those of the run that merged them, such as "client.rate=20";
     * usually empty. Configurations that differ in this value are not alternatives.
     */
    public String earlierSettings() {
        return EarlierVariant.settings(system);
    }

    /** Returns this configuration with another name for its system. */
    public Cell withSystem(String name) {
        return new Cell(world, name, timeouts, protection, timersOf);
    }

    /** Returns the name of a system without its fill and its {@link #earlierSettings()}. */
    public static String withoutFill(String system) {
        int fill = system.indexOf(FillRecord.SEPARATOR);
        return fill < 0 ? EarlierVariant.base(system) : system.substring(0, fill);
    }

    /** For example "us-eu-ap 150-300", with the system before the timeouts where it is another, and the protection appended where it is not "all". */
    public String label() {
        String name = EarlierVariant.base(system);
        return world + " " + (OWN.equals(name) ? "" : name + " ") + timeouts.label() + EarlierVariant.note(system)
                + ("all".equals(protection) ? "" : " protection=" + protection);
    }

    /** A sweep's fingerprint hashes this text. If the text changed, sweeps of earlier versions could not be resumed. */
    @Override
    public String toString() {
        return "Cell[world=" + world + ", system=" + system + ", timeouts=" + timeouts + ", protection=" + protection
                + (timersOnly() ? ", timersOf=" + timersOf : "") + "]";
    }
}
