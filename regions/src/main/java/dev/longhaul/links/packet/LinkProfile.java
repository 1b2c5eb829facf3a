package dev.longhaul.links.packet;

import java.util.List;
import java.util.stream.Collectors;

/**
 * What the router does to the packets on one directed link.
 *
 * @param delay the one-way delay in nanoseconds
 * @param jitter the half-width of a uniform variation of the delay, in nanoseconds; jitter never reorders packets
 * @param rate bytes per second for the whole link; 0 means no limit
 * @param loss the share of packets that are lost
 * @param burst the mean number of packets that are lost in a row; with 1 or less, losses are independent
 * @param duplication the share of packets that arrive twice
 * @param reordering the share of packets that take twice the delay, and at least 1 ms longer, so that others overtake
 * @param mtu the size in bytes above which a packet that must not be fragmented is dropped; 0 means no limit
 * @param reportsMtu whether the sender of such a packet receives an ICMP error
 */
public record LinkProfile(Action action, long delay, long jitter, long rate, double loss, double burst,
        double duplication, double reordering, int mtu, boolean reportsMtu) {
    /** Packets pass unchanged. */
    public static final LinkProfile OPEN = new LinkProfile(Action.FORWARD, 0, 0, 0, 0, 0, 0, 0, 0, false);

    /** About 36 years. Sums of longer times could overflow. */
    private static final long MAX_TIME = 1L << 60;

    /** Whether packets pass. */
    public enum Action {
        /** Packets pass, subject to the other settings. */
        FORWARD,
        /** All packets vanish, including those in flight. */
        DROP,
        /** The sender's TCP connections are reset, and its other packets get an ICMP error. */
        REJECT
    }

    public LinkProfile {
        if (delay < 0 || jitter < 0 || rate < 0 || mtu < 0 || !(burst >= 0)) {
            throw new IllegalArgumentException("delay, jitter, rate, burst and MTU must not be negative");
        }
        if (delay > MAX_TIME || jitter > MAX_TIME) {
            throw new IllegalArgumentException("delay and jitter must not exceed " + MAX_TIME + " ns");
        }
        if (!(isShare(loss) && isShare(duplication) && isShare(reordering))) {
            throw new IllegalArgumentException("loss, duplication and reordering must be between 0 and 1");
        }
    }

    private static boolean isShare(double value) {
        return value >= 0 && value <= 1;
    }

    /** Whether a setting applies to packets as on a wire, so that the kernel must split large TCP segments first. */
    boolean needsWirePackets() {
        return rate > 0 || loss > 0 || duplication > 0 || reordering > 0 || mtu > 0;
    }

    /** The form in which the router's commands carry a profile. It has no blank. */
    public String encode() {
        return List.of(action, delay, jitter, rate, loss, burst, duplication, reordering, mtu, reportsMtu).stream()
                .map(Object::toString).collect(Collectors.joining(","));
    }

    /** The inverse of {@link #encode()}. */
    public static LinkProfile decode(String text) {
        String[] part = text.split(",");
        return new LinkProfile(Action.valueOf(part[0]), Long.parseLong(part[1]), Long.parseLong(part[2]),
                Long.parseLong(part[3]), Double.parseDouble(part[4]), Double.parseDouble(part[5]),
                Double.parseDouble(part[6]), Double.parseDouble(part[7]), Integer.parseInt(part[8]),
                Boolean.parseBoolean(part[9]));
    }
}
