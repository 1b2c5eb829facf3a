package dev.longhaul.regions;

import java.io.Serializable;
import java.util.Locale;

/**
 * What a link does to single IP packets. Only packet links can emulate this; proxies and the simulation cannot.
 *
 * @param burst the mean number of packets that the link loses in a row; 0 means that losses are independent
 * @param duplication the share of packets that arrive twice
 * @param reordering the share of packets that are held back, so that later ones overtake them
 * @param mtu the size in bytes of the largest packet that passes unfragmented; 0 means no limit
 * @param icmp whether the sender of a larger packet gets an ICMP error
 */
public record PacketEffects(double burst, double duplication, double reordering, int mtu, boolean icmp)
        implements
            Serializable {
    /** Packets pass unchanged. */
    public static final PacketEffects NONE = new PacketEffects(0, 0, 0, 0, false);
    public static final double SHORTEST_BURST = 1.1;
    public static final double LONGEST_BURST = 1000;
    /** Every IPv4 host accepts packets of this size. */
    public static final int SMALLEST_MTU = 576;
    /** The MTU of a container's interface. */
    public static final int LARGEST_MTU = 1500;

    /** @throws IllegalArgumentException if the length is out of range, or too short to lose this share of packets */
    public static PacketEffects bursts(double length, double loss) {
        if (!(length >= SHORTEST_BURST && length <= LONGEST_BURST)) {
            throw new IllegalArgumentException("the mean burst length must be from " + SHORTEST_BURST + " to "
                    + (int) LONGEST_BURST + " packets, but is " + length + ".");
        }
        if (loss > length / (length + 1)) {
            throw new IllegalArgumentException(String.format(Locale.ROOT, "bursts of this length can lose at most"
                    + " %.1f%% of the packets, because a packet passes between two bursts. Use longer bursts or less"
                    + " loss.", 100 * length / (length + 1)));
        }
        return new PacketEffects(length, 0, 0, 0, false);
    }

    /** @throws IllegalArgumentException unless the share is from 0 to 1 */
    public static PacketEffects duplicating(double share) {
        return new PacketEffects(0, checked(share), 0, 0, false);
    }

    /** @throws IllegalArgumentException unless the share is from 0 to 1 */
    public static PacketEffects reordering(double share) {
        return new PacketEffects(0, 0, checked(share), 0, false);
    }

    /** @throws IllegalArgumentException if the MTU is out of range */
    public static PacketEffects limitedTo(int mtu, boolean icmp) {
        if (mtu < SMALLEST_MTU || mtu > LARGEST_MTU) {
            throw new IllegalArgumentException(
                    "the MTU must be from " + SMALLEST_MTU + " to " + LARGEST_MTU + " bytes, but is " + mtu + ".");
        }
        return new PacketEffects(0, 0, 0, mtu, icmp);
    }

    private static double checked(double share) {
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalArgumentException(
                    "the share of packets must be from 0 to 1, but is " + share + ". Use 0.1 for 10%.");
        }
        return share;
    }

    /** Both at once. The longer bursts and the smaller MTU apply; of two equal MTUs, the silent one. */
    public PacketEffects and(PacketEffects other) {
        PacketEffects narrower = other.mtu == 0 || mtu != 0 && (mtu < other.mtu || mtu == other.mtu && !icmp)
                ? this
                : other;
        return new PacketEffects(Math.max(burst, other.burst), either(duplication, other.duplication),
                either(reordering, other.reordering), narrower.mtu, narrower.icmp);
    }

    private static double either(double one, double other) {
        return Math.min(1, one + other - one * other);
    }

    /** The effects in each direction that affect a round trip as often as these effects in one direction would. */
    public PacketEffects eachWay() {
        return new PacketEffects(burst, World.lossEachWay(duplication), World.lossEachWay(reordering), mtu, icmp);
    }
}
