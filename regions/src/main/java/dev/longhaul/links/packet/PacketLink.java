package dev.longhaul.links.packet;

import java.util.SplittableRandom;

/** The state of one directed link. It decides whether a packet is lost, and when it arrives. Times are nanoseconds. */
final class PacketLink {
    private static final long SECOND = 1_000_000_000;
    private static final long MIN_REORDER_DELAY = 1_000_000;
    /** A link with a rate limit queues packets for this long, but at least {@link #MIN_QUEUE_BYTES}. */
    private static final long QUEUE_TIME = 100_000_000;
    private static final long MIN_QUEUE_BYTES = 32 * 1500;

    private final TcpConnections dialed;
    private final SplittableRandom random;
    private LinkProfile profile = LinkProfile.OPEN;
    private long lastArrival;
    private long busyUntil;
    private boolean inBurst;
    private long deliveredBytes;

    PacketLink(long addresses, SplittableRandom random, long now) {
        dialed = new TcpConnections(addresses);
        this.random = random;
        lastArrival = now;
        busyUntil = now;
    }

    TcpConnections dialed() {
        return dialed;
    }

    LinkProfile profile() {
        return profile;
    }

    /**
     * Replaces the profile, and returns by how much the packets in flight arrive earlier. Without that shift, a shorter
     * delay would have to wait for those packets or reorder them.
     */
    long change(LinkProfile next, long now) {
        long earlier = Math.max(0, profile.delay() - next.delay());
        lastArrival -= earlier;
        if (next.rate() != profile.rate()) {
            busyUntil = now;
        }
        profile = next;
        return earlier;
    }

    /** Bursts follow Gilbert's two-state model, which keeps the overall share of lost packets. */
    boolean losesNext() {
        double loss = profile.loss();
        double burst = Math.max(profile.burst(), loss / (1 - loss));
        if (profile.burst() <= 1 || loss == 0 || loss == 1) {
            return happens(loss);
        }
        inBurst = inBurst ? !happens(1 / burst) : happens(loss / (burst * (1 - loss)));
        return inBurst;
    }

    boolean duplicatesNext() {
        return happens(profile.duplication());
    }

    boolean isQueueFull(long now) {
        return profile.rate() > 0 && busyUntil - now > Math.max(QUEUE_TIME, MIN_QUEUE_BYTES * SECOND / profile.rate());
    }

    /** Queues a packet of this size, and returns the time of its arrival. */
    long send(int size, long now) {
        long sent = now;
        if (profile.rate() > 0) {
            busyUntil = later(now, busyUntil) + size * SECOND / profile.rate();
            sent = busyUntil;
        }
        long jitter = profile.jitter() == 0 ? 0 : random.nextLong(-profile.jitter(), profile.jitter() + 1);
        lastArrival = later(lastArrival, sent + Math.max(0, profile.delay() + jitter));
        return lastArrival + (happens(profile.reordering()) ? Math.max(MIN_REORDER_DELAY, profile.delay()) : 0);
    }

    void countDelivered(Packet packet) {
        deliveredBytes += packet.payload();
    }

    /** The payload delivered so far, including retransmissions. */
    long deliveredBytes() {
        return deliveredBytes;
    }

    private boolean happens(double probability) {
        return probability > 0 && random.nextDouble() < probability;
    }

    private static long later(long one, long other) {
        return one - other > 0 ? one : other;
    }
}
