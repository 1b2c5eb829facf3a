package dev.longhaul.chaos.network;

import dev.longhaul.chaos.engine.LinkServer;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.fault.Trouble;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.apiguardian.api.API;

/** A kind of {@link Impairment} that a {@link Network} may support. */
@API(status = API.Status.INTERNAL)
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
    PACKET_LOSS;

    /** What the network that a value of {@code -Dproxy} selects can do between nodes. */
    public static Set<Capability> of(LinkServer network) {
        return switch (network) {
            case LONGHAUL -> EnumSet.allOf(Capability.class);
            // Toxiproxy can crash when a bandwidth limit changes, and hang when the limit is removed. While it dials a
            // dead node, it does not answer a request to refuse connections.
            case TOXIPROXY -> EnumSet.of(DELAY, PARTITION);
            case NONE -> EnumSet.noneOf(Capability.class);
        };
    }

    /** What a fault needs from the network. Empty for a fault that affects no link. */
    public static Optional<Capability> neededBy(Fault fault) {
        return fault instanceof Fault.OnLinks on && on.trouble() instanceof Trouble.PacketLoss
                ? Optional.of(PACKET_LOSS)
                : neededBy(fault.kind());
    }

    /** What every fault of this kind needs. Packet loss without a percentage consists of short partitions. */
    public static Optional<Capability> neededBy(FaultKind kind) {
        return switch (kind) {
            case SLOW, GROWING, JITTER, ROUTE_FLAP -> Optional.of(DELAY);
            case BANDWIDTH -> Optional.of(BANDWIDTH);
            case RESET, REFUSE -> Optional.of(REFUSAL);
            default -> kind.nature().onLinks() ? Optional.of(PARTITION) : Optional.empty();
        };
    }

    /** The kinds of faults that a network with these capabilities permits, including all that affect no link. */
    public static Set<FaultKind> faults(Set<Capability> capabilities) {
        Set<FaultKind> kinds = EnumSet.allOf(FaultKind.class);
        kinds.removeIf(kind -> !neededBy(kind).map(capabilities::contains).orElse(true));
        return kinds;
    }
}
