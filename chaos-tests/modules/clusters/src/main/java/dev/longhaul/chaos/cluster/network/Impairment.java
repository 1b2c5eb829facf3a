package dev.longhaul.chaos.cluster.network;

import dev.longhaul.regions.PacketEffects;

/**
 * Everything that a {@link Network} does to the traffic on one directed link.
 *
 * @param delay the one-way delay in nanoseconds
 * @param jitter the half-width of a uniform variation of the delay, in nanoseconds
 * @param bandwidth the limit in units of 1,000 bytes per second, which a proxy applies to each connection; 0 means none
 * @param loss the share of packets that are lost, from 0 to below 1
 * @param packets needs {@link Capability#PACKETS}
 */
public record Impairment(State state, long delay, long jitter, long bandwidth, double loss, PacketEffects packets) {
    /** Traffic passes unchanged. */
    public static final Impairment NONE = delay(0);
    /** No traffic passes. */
    public static final Impairment PARTITION = new Impairment(State.PARTITIONED, 0, 0, 0, 0);

    /** Without effects on single packets. */
    public Impairment(State state, long delay, long jitter, long bandwidth, double loss) {
        this(state, delay, jitter, bandwidth, loss, PacketEffects.NONE);
    }

    /** Whether a link carries traffic. */
    public enum State {
        /** Traffic passes. */
        OPEN,
        /** Nothing arrives, and neither end is notified. Connections that survive continue afterwards. */
        PARTITIONED,
        /** The sender's connections are closed, and its new connections are refused. */
        REFUSING
    }

    /** A constant delay in nanoseconds, and nothing else. */
    public static Impairment delay(long nanos) {
        return new Impairment(State.OPEN, nanos, 0, 0, 0);
    }
}
