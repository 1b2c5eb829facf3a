package dev.longhaul.regions;

import dev.longhaul.regions.TcpSender.Segment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;

/**
 * One direction of a TCP connection that loses packets. The simulation and the embedded proxy both use this model.
 *
 * <p>
 * Each packet and each acknowledgment is lost independently. This class is the path and the receiver, and
 * {@link TcpSender} decides when to transmit. No message is dropped: a message is held until all its bytes, and all
 * bytes before it, have been sent in packets that get through. The caller adds the link's delay afterwards. The class
 * has no clock, and all times are nanoseconds.
 *
 * @param <T> a message, or a chunk of bytes
 */
public final class LossyStream<T> {
    private final DoubleSupplier random;
    private final Losses packets = new Losses();
    private final Losses acknowledgments = new Losses();
    private final ArrayDeque<Held<T>> queue = new ArrayDeque<>();
    /** What was transmitted and not yet delivered, in the order of the stream. */
    private final ArrayDeque<Segment> undelivered = new ArrayDeque<>();
    /** The acknowledgments under way that will reach the sender. */
    private final ArrayDeque<Acknowledgment> returning = new ArrayDeque<>();
    /** The segments that arrived since the last of these acknowledgments. */
    private List<Segment> unreported = new ArrayList<>();
    private TcpSender sender = new TcpSender(0, this::transmit);
    private long roundTrip;
    private long written;
    private long delivered;
    private Segment lastDelivered;
    private long echo;
    private long lastEvent;

    /** @param end the position in the stream after the message's last byte */
    private record Held<T>(T message, long end) {}

    /** @param echo when the last packet that arrived in order was sent, as TCP's timestamp option reports it */
    private record Acknowledgment(long arrives, List<Segment> segments, long echo) {}

    /** @param random uniform in [0, 1) */
    public LossyStream(DoubleSupplier random) {
        this.random = random;
    }

    /**
     * Sets the shares that are lost, each from 0 to below 1. A lower share makes all held messages due, so that a fault
     * ends when it is healed.
     *
     * @param share of the packets in this direction
     * @param returnShare of the packets in the opposite direction, which carries the acknowledgments
     */
    public void set(double share, double returnShare, long newRoundTrip) {
        boolean restart = share < packets.share || returnShare < acknowledgments.share || newRoundTrip != roundTrip;
        roundTrip = newRoundTrip;
        packets.set(share);
        acknowledgments.set(returnShare);
        if (restart) {
            restart();
        }
    }

    private void restart() {
        sender = new TcpSender(roundTrip, this::transmit);
        undelivered.clear();
        returning.clear();
        unreported.clear();
        delivered = written;
    }

    /** Sends a message. Returns false if it leaves at once; otherwise {@link #poll} returns it later. */
    public boolean hold(T message, long bytes, long now) {
        if (!isLossless()) {
            advance(now);
            written += Math.max(1, bytes);
            sender.write(Math.max(1, bytes), now);
        }
        if (queue.isEmpty() && delivered == written) {
            return false;
        }
        lastEvent = now;
        queue.add(new Held<>(message, written));
        return true;
    }

    private void transmit(Segment segment, long now) {
        if (segment.transmissions == 1) {
            undelivered.add(segment);
        }
        if (packets.losesNext()) {
            return;
        }
        segment.received = true;
        if (segment == undelivered.peek() || segment == lastDelivered) {
            echo = now;
        }
        while (!undelivered.isEmpty() && undelivered.peek().received) {
            lastDelivered = undelivered.remove();
            delivered += lastDelivered.bytes;
        }
        unreported.add(segment);
        if (!acknowledgments.losesNext()) {
            returning.add(new Acknowledgment(now + roundTrip, unreported, echo));
            unreported = new ArrayList<>();
        }
    }

    private boolean isLossless() {
        return packets.share == 0 && acknowledgments.share == 0;
    }

    /** Nobody calls this class while it holds no message, so the sender catches up on its events here. */
    private void advance(long now) {
        while (!sender.isIdle() && nextEvent() - now <= 0) {
            lastEvent = nextEvent();
            if (acknowledgmentIsNext()) {
                Acknowledgment next = returning.remove();
                sender.acknowledge(next.segments(), next.echo(), lastEvent);
            } else {
                sender.expire();
            }
        }
        if (sender.isIdle()) {
            returning.clear();
        }
    }

    private boolean acknowledgmentIsNext() {
        return !returning.isEmpty() && returning.peek().arrives() - sender.deadline() <= 0;
    }

    private long nextEvent() {
        return acknowledgmentIsNext() ? returning.peek().arrives() : sender.deadline();
    }

    /**
     * How many of the next messages leave at once and are acknowledged, if each is one packet.
     *
     * @param now no message is sent before this time
     * @param spacing the least time between two of the messages
     */
    public long passing(long now, long spacing) {
        if (isLossless()) {
            return Long.MAX_VALUE;
        }
        advance(now);
        return sender.isIdle() && spacing > roundTrip ? Math.min(packets.passing, acknowledgments.passing) : 0;
    }

    /** Counts such messages as sent and acknowledged. The number must be at most {@link #passing}. */
    public void skip(long messages) {
        packets.passing -= messages;
        acknowledgments.passing -= messages;
        sender.skip(messages);
    }

    /** How many messages are held. */
    public int size() {
        return queue.size();
    }

    /** When to call {@link #poll} next, while a message is held. {@link #hold} and {@link #set} change that time. */
    public long due() {
        return queue.element().end() <= delivered ? lastEvent : nextEvent();
    }

    /** Removes the first held message if it is due, or else returns null. */
    public T poll(long now) {
        advance(now);
        return queue.isEmpty() || queue.peek().end() > delivered ? null : queue.remove().message();
    }

    /** Removes all held messages, and returns them in order. The stream goes on as a new connection. */
    public List<T> drain() {
        List<T> all = queue.stream().map(Held::message).toList();
        queue.clear();
        restart();
        return all;
    }

    /** Decides which packets of one direction are lost. */
    private final class Losses {
        private double share;
        private long passing = Long.MAX_VALUE;

        void set(double newShare) {
            share = newShare;
            draw();
        }

        boolean losesNext() {
            if (passing-- > 0) {
                return false;
            }
            draw();
            return true;
        }

        /** The number of packets before the next lost one has a geometric distribution. */
        private void draw() {
            passing = share == 0
                    ? Long.MAX_VALUE
                    : (long) (StrictMath.log1p(-random.getAsDouble()) / StrictMath.log1p(-share));
        }
    }
}
