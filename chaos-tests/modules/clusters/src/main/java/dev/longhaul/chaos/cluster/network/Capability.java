package dev.longhaul.chaos.cluster.network;

import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.fault.Trouble;
import dev.longhaul.regions.World;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** A kind of {@link Impairment} that a {@link Network} may support. */
public enum Capability {
    /** Delays traffic, with or without jitter. */
    DELAY,
    /** Blocks a link silently. */
    PARTITION,
    /** Limits the bandwidth of a link. */
    BANDWIDTH,
    /** Closes connections and refuses new ones. */
    REFUSAL,
    /** Loses a percentage of packets. */
    PACKET_LOSS,
    /** Acts on single IP packets: burst loss, duplication, reordering and an MTU. */
    PACKETS;

    /** The fix for a run that lacks {@link #PACKETS}. */
    public static final String USE_PACKETS = "It needs packet links between containers: run it with"
            + " -Dcluster=containers -Dlinks=packets.";

    /** What the network that a value of {@code -Dproxy} selects can do between nodes. */
    public static Set<Capability> of(LinkServer network) {
        return switch (network) {
            case PACKETS -> EnumSet.allOf(Capability.class);
            case LONGHAUL -> EnumSet.complementOf(EnumSet.of(PACKETS));
            // Toxiproxy can crash when a bandwidth limit changes, and hang when the limit is removed. While it dials a
            // dead node, it does not answer a request to refuse connections.
            case TOXIPROXY -> EnumSet.of(DELAY, PARTITION);
            case NONE -> EnumSet.noneOf(Capability.class);
        };
    }

    /** Names the fault for an error message, if it needs more than these capabilities. */
    public static Optional<String> lacking(Set<Capability> capabilities, Fault fault) {
        String name = "the fault '" + fault.kind().text() + "'";
        if (fault instanceof Fault.OnLinks on && on.trouble() instanceof Trouble.PacketLoss) {
            return capabilities.contains(PACKET_LOSS) ? Optional.empty() : Optional.of(name + " with a percentage");
        }
        return permit(capabilities, fault.kind()) ? Optional.empty() : Optional.of(name);
    }

    /** Why a backend or network without {@link #PACKETS} cannot emulate the topology, and the fix. */
    public static Optional<String> refusalWithoutPackets(World topology) {
        return topology.packets().isEmpty()
                ? Optional.empty()
                : Optional.of("topology " + topology.name() + " has the key 'packets', which neither a proxy nor the"
                        + " simulation can emulate. Remove the key, or use 'longhaul run -Dcluster=containers"
                        + " -Dlinks=packets'.");
    }

    /** The kinds of faults that a network with these capabilities permits, including all that affect no link. */
    public static Set<FaultKind> faults(Set<Capability> capabilities) {
        Set<FaultKind> kinds = EnumSet.allOf(FaultKind.class);
        kinds.removeIf(kind -> !permit(capabilities, kind));
        return kinds;
    }

    /** Packet loss without a percentage consists of short partitions. */
    private static boolean permit(Set<Capability> capabilities, FaultKind kind) {
        return switch (kind) {
            case SLOW, GROWING, JITTER, ROUTE_FLAP -> capabilities.contains(DELAY);
            case BANDWIDTH -> capabilities.contains(BANDWIDTH);
            case RESET, REFUSE -> capabilities.contains(REFUSAL);
            case POD_KILL, POD_DELETE, DRAIN -> capabilities.contains(PACKETS);
            default -> !kind.nature().onLinks() || capabilities.contains(kind.needsPackets() ? PACKETS : PARTITION);
        };
    }
}
