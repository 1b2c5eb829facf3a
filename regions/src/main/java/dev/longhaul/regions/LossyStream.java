package dev.longhaul.regions;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;
import org.apiguardian.api.API;

/**
 * One direction of a TCP connection that loses packets. The simulation and the embedded proxy both use this model.
 *
 * <p>
 * Each packet is lost independently. TCP retransmits a lost packet, so no message is dropped: the message is held until
 * the retransmission that gets through is sent, and later messages wait behind it. The caller adds the link's delay
 * afterwards. The class has no clock, and all times are nanoseconds.
 *
 * @param <T> a message, or a chunk of bytes
 */
@API(status = API.Status.INTERNAL)
public final class LossyStream<T> {
    /** The TCP payload of an Ethernet frame. */
    private static final int PACKET_BYTES = 1448;
    /** Linux's retransmission timeout on a steady link is the RTT plus this time (TCP_RTO_MIN). */
    private static final long TIMEOUT_MARGIN = 200_000_000;
    /** TCP_RTO_MAX. */
    private static final long LONGEST_TIMEOUT = 120_000_000_000L;
    /** The default of tcp_retries2. Linux would then close the connection; the model delivers the packet. */
    private static final int MOST_RETRANSMISSIONS = 15;

    private final DoubleSupplier random;
    private final ArrayDeque<Held<T>> queue = new ArrayDeque<>();
    /** The messages with a lost packet that no later packet has revealed to the receiver yet. */
    private final List<Held<T>> unnoticed = new ArrayList<>();
    private double share;
    private long roundTrip;
    private long passing = Long.MAX_VALUE;

    private static final class Held<T> {
        private final T message;
        private final long sent;
        /** The wait for packets that were lost once. Fast retransmit can shorten it. */
        private long single;
        /** The wait for packets whose retransmission was lost too. */
        private long repeated;

        Held(T message, long sent) {
            this.message = message;
            this.sent = sent;
        }
    }

    /** @param random uniform in [0, 1) */
    public LossyStream(DoubleSupplier random) {
        this.random = random;
    }

    /**
     * Sets the share of packets that are lost, from 0 to below 1. A lower share makes all held messages due, so that
     * a fault ends when it is healed.
     */
    public void set(double newShare, long newRoundTrip) {
        if (newShare < share) {
            for (Held<T> held : queue) {
                held.single = 0;
                held.repeated = 0;
            }
        }
        share = newShare;
        roundTrip = newRoundTrip;
        passing = drawPassing();
    }

    /** Sends a message. Returns false if it leaves at once; otherwise {@link #poll} returns it later. */
    public boolean hold(T message, long bytes, long now) {
        long packets = Math.max(1, (bytes + PACKET_BYTES - 1) / PACKET_BYTES);
        if (queue.isEmpty() && packets <= passing) {
            passing -= packets;
            return false;
        }
        Held<T> held = new Held<>(message, now);
        queue.add(held);
        for (long packet = 0; packet < packets; packet++) {
            if (passing > 0) {
                passing--;
                retransmitFast(now);
            } else {
                lose(held);
                passing = drawPassing();
            }
        }
        return true;
    }

    /** The acknowledgment of a later packet reveals the gap after one RTT, and RACK waits another quarter of an RTT. */
    private void retransmitFast(long now) {
        for (Held<T> held : unnoticed) {
            held.single = Math.min(held.single, now - held.sent + roundTrip + roundTrip / 4);
        }
        unnoticed.clear();
    }

    private void lose(Held<T> held) {
        long timeout = roundTrip + TIMEOUT_MARGIN;
        long wait = timeout;
        int retransmissions = 1;
        while (retransmissions < MOST_RETRANSMISSIONS && random.getAsDouble() < share) {
            retransmissions++;
            timeout = Math.min(2 * timeout, LONGEST_TIMEOUT);
            wait += timeout;
        }
        if (retransmissions == 1) {
            held.single = wait;
            unnoticed.add(held);
        } else {
            held.repeated = Math.max(held.repeated, wait);
        }
    }

    /** The number of packets before the next lost one has a geometric distribution. */
    private long drawPassing() {
        return share == 0
                ? Long.MAX_VALUE
                : (long) (StrictMath.log1p(-random.getAsDouble()) / StrictMath.log1p(-share));
    }

    /** How many of the next packets are not lost. */
    public long passing() {
        return passing;
    }

    /** Counts packets as sent. The stream must be empty, and the number at most {@link #passing()}. */
    public void skip(long packets) {
        passing -= packets;
    }

    /** How many messages are held. */
    public int size() {
        return queue.size();
    }

    /** When the first held message leaves. A later {@link #hold} or {@link #set} can make that time earlier. */
    public long due() {
        Held<T> first = queue.element();
        return first.sent + Math.max(first.single, first.repeated);
    }

    /** Removes the first held message if it is due, or else returns null. */
    public T poll(long now) {
        return queue.isEmpty() || due() - now > 0 ? null : queue.remove().message;
    }

    /** Removes all held messages, and returns them in order. */
    public List<T> drain() {
        List<T> all = queue.stream().map(held -> held.message).toList();
        queue.clear();
        unnoticed.clear();
        return all;
    }
}
