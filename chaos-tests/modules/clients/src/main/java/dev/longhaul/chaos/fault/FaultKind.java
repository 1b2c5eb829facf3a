package dev.longhaul.chaos.fault;

import dev.longhaul.results.record.FaultNature;
import java.util.Locale;
import java.util.Optional;

/** The kinds of {@link Fault}; {@link #text()} is how schedules and the run directory spell them. */
public enum FaultKind {
    /** A process ends without warning (SIGKILL). */
    KILL("the target process is killed without warning (SIGKILL)"),
    /** All processes end without warning. */
    KILL_ALL("all node processes are killed in immediate succession"),
    /** A process that is down starts again with the same data and address. */
    RESTART("the target process is started again if it is down"),
    /** A process stands still (SIGSTOP); its sockets stay. */
    PAUSE("the target process is suspended (SIGSTOP); its sockets stay open"),
    /** All nodes of a region are cut off and end without warning. */
    REGION_LOSS("the target's whole region is partitioned, and then its processes are killed"),
    /** Nodes are cut from all others, both ways. */
    CUT_OFF("network partition: traffic is blocked in both directions between the target and the other nodes, and for"
            + " clients across the partition"),
    /** A node hears no other node but is heard. */
    DEAF("inbound partition: the target can send to the other nodes but receives nothing from them"),
    /** A node is heard by no other node but hears. */
    MUTE("outbound partition: the target receives from the other nodes but cannot send to them"),
    /** A node and one other are cut from each other, both ways; the rest still talks to both. */
    BRIDGE("partial partition: the target and one other node cannot reach each other; the remaining nodes reach both"),
    /** One directed link of a node to another is cut. */
    ONE_LINK("traffic from the target to one other node is blocked in that direction only"),
    /** The others fall in two halves that only one node sees both of: Jepsen's bridge. */
    BRIDGED_HALVES("the other nodes are split into two halves, and only the target reaches both (Jepsen's bridge)"),
    /** Each node sees a majority, and no two the same: Jepsen's majorities-ring. */
    RING("each node reaches a different quorum (Jepsen's majorities-ring; needs at least five nodes)"),
    /** Links are cut and healed in turn. */
    FLAPPING("the target's links are blocked for half of each period and open for the other half"),
    /** Nodes are cut off one by one and healed in another order, over and over. */
    SWIZZLE("nodes are repeatedly partitioned one by one and reconnected in a different order (needs at least five"
            + " nodes)"),
    /** Links are slower by a constant. */
    SLOW("a constant delay is added to the target's links; links 'into' or 'out_of' make the delay asymmetric"),
    /** Links grow slower step by step. */
    GROWING("the delay on the target's links rises in 20 steps and then stays at its maximum"),
    /** Links are slower by an amount that changes from message to message. */
    JITTER("a random delay between zero and twice the spread is added to the target's links"),
    /** The delay of links jumps up and down. */
    ROUTE_FLAP("a delay is added to the target's links for half of each period"),
    /** Packets are lost, as TCP shows it: the stream stands still until the retransmission. */
    LOSS("packet loss: each lost packet stalls its TCP connection until it is retransmitted"),
    /** Links carry only so many bytes a second. */
    BANDWIDTH("the bandwidth of the target's links is limited"),
    /** Connections are closed now and then, and may be dialled anew at once. */
    RESET("connections on the target's links are closed repeatedly, and data in flight is lost"),
    /** Connections are closed and refused. */
    REFUSE("connections on the target's links are closed, and new connections are refused"),
    /** A clock jumps ahead. */
    CLOCK_STEP("the target's monotonic clock jumps forward and keeps that offset"),
    /** A clock goes fast or slow. */
    CLOCK_RATE("the target's monotonic clock runs fast or slow"),
    /** Syncs of a disk take longer. */
    DISK_SLOW("every fsync on the target's disk is delayed"),
    /** No sync of a disk comes back. */
    DISK_STALL("every fsync on the target's disk blocks until the fault is healed"),
    /** A disk takes nothing more. */
    DISK_FULL("the target's disk is full, so every write fails (ENOSPC)"),
    /** A machine loses its power: what was not synced may be torn. */
    POWER_CUT("the target loses power: unsynced data may be lost in whole or in part, which can leave a torn record"),
    /** Links lose several packets in a row. */
    BURST_LOSS("the target's links lose a percentage of their packets, in bursts of a given mean length"),
    /** Links deliver some packets twice. */
    DUPLICATE("a percentage of the packets on the target's links arrives twice"),
    /** Links deliver some packets after later ones. */
    REORDER("a percentage of the packets on the target's links takes twice the link's delay, so later packets overtake"
            + " them"),
    /** Links drop large packets. */
    MTU("the target's links drop packets above a size in bytes, with or without an ICMP error"),
    /** A disk fails. */
    DISK_ERROR("every write and fsync on the target's disk fails (EIO); not for the built-in node"),
    /** The main process of a node's pods ends without warning. */
    POD_KILL("the main process of each pod on the target node is killed (SIGKILL), and Kubernetes restarts it"),
    /** A node's pods are deleted. */
    POD_DELETE("the pods on the target node are deleted with their grace period, and Kubernetes replaces them"),
    /** A node's pods are evicted, and it takes no others. */
    DRAIN("the target node is cordoned until the heal, and its pods are evicted if their disruption budget allows");

    private final String told;

    FaultKind(String told) {
        this.told = told;
    }

    /** The name in lower case with underscores, for example {@code cut_off}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** What it does to a cluster. */
    public FaultNature nature() {
        return FaultNature.valueOf(name());
    }

    /** The links that a plain cut of this kind holds, seen from its target; empty of all other kinds. */
    public Optional<Which> cut() {
        return switch (this) {
            case CUT_OFF -> Optional.of(Which.AROUND);
            case DEAF -> Optional.of(Which.INTO);
            case MUTE -> Optional.of(Which.OUT_OF);
            case BRIDGE -> Optional.of(Which.PAIR);
            case ONE_LINK, BRIDGED_HALVES, RING -> Optional.of(Which.valueOf(name()));
            default -> Optional.empty();
        };
    }

    /** Whether it needs packet links: it acts on single IP packets or on pods. */
    public boolean needsPackets() {
        return this == BURST_LOSS || this == DUPLICATE || this == REORDER || this == MTU || needsPods();
    }

    /** Whether it acts on pods, which only a system on Kubernetes has. */
    public boolean needsPods() {
        return this == POD_KILL || this == POD_DELETE || this == DRAIN;
    }

    /** Whether only a product in containers can have it, and the built-in node cannot. */
    public boolean needsProduct() {
        return this == DISK_ERROR || needsPods();
    }

    /**
     * Whether a product's imitated election timers predict its outcome. They do not where that depends on the product's
     * storage, its use of clocks, the size of its messages or the way it reconnects.
     */
    public boolean isModeledByTimers() {
        return switch (nature().hits()) {
            case DISK, MACHINE, CLOCK -> false;
            default -> this != BANDWIDTH && this != RESET && !needsProduct();
        };
    }

    /** How many nodes a cluster must have for it. */
    public int leastNodes() {
        return switch (this) {
            case RING, SWIZZLE -> 5;
            case BRIDGED_HALVES -> 3;
            default -> 1;
        };
    }

    /** What happens to its target, in half a sentence. */
    public String told() {
        return told;
    }
}
