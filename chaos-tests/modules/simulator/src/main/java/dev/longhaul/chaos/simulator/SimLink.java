package dev.longhaul.chaos.simulator;

import dev.longhaul.raft.Envelope;
import java.util.random.RandomGenerator;

/**
 * One direction between two sites, as a stream with a latency toxic of Toxiproxy has it: in order, each message due a delay after it was
 * sent, and the time of the first one that waits is fixed when it becomes the first. When the delay is set anew, the one that waits leaves at
 * once and the next is timed by the new delay. A cut is a delay of an hour: nothing is lost but by the receiver's end, and by a connection that is
 * closed: what is under way then, and what is sent until it is dialled again.
 */
final class SimLink extends Timer {
    /** The delay of a cut link. */
    static final long CUT = 3_600_000_000_000L;
    /** How long the sender's end waits before it dials again, as the real node's, nanoseconds. */
    static final long REDIAL = 20_000_000;
    private static final int MOST = 1 << 16;
    /** What a request of a client, or an answer, is taken for where a rate is limited, bytes. */
    private static final int CLIENT_BYTES = 256;

    private final EventHeap heap;
    private final Simulation simulation;
    private final RandomGenerator random;
    private final Receiver receiver;
    private long delay;
    private long jitter;
    private boolean cut;
    private boolean refused;
    /** Nothing that is sent before arrives. */
    private long closedUntil;
    /** Bytes a second; 0: no limit. */
    private long rate;
    /** When what was sent has left by the rate. */
    private long busyUntil;
    /** A ring: when each was sent, to which life of the receiver, and what it is. */
    private long[] sentAt = new long[16];
    private int[] lives = new int[16];
    private Object[] messages = new Object[16];
    private int first;
    private int count;
    /** Null until the link first loses packets. */
    private LinkLosses losses;

    /** Who gets what arrives. */
    interface Receiver {
        /** Which life of the receiver takes what is sent now. A receiver that never restarts has one life. */
        default int life() {
            return 0;
        }

        void arrived(Object message);
    }

    SimLink(Simulation simulation, EventHeap heap, RandomGenerator random, Receiver receiver) {
        this.simulation = simulation;
        this.heap = heap;
        this.random = random;
        this.receiver = receiver;
    }

    /** @param spread half-width of the uniform jitter round the delay, nanoseconds */
    void delay(long nanos, long spread) {
        delay = nanos;
        jitter = Math.min(spread, nanos);
        if (!cut) {
            updated();
        }
    }

    long delay() {
        return delay;
    }

    boolean isCut() {
        return cut;
    }

    void cut(boolean now) {
        if (cut != now) {
            cut = now;
            updated();
        }
    }

    /** Closes the connection, with all that is under way, and lets none be had until it may be dialled again. */
    void refuse(boolean now) {
        if (now && !refused) {
            heap.cancel(this);
            while (count > 0) {
                takeFirst();
            }
            if (losses != null) {
                losses.clear();
            }
        }
        if (refused && !now) {
            closedUntil = simulation.now() + REDIAL;
        }
        refused = now;
    }

    boolean isRefused() {
        return refused;
    }

    /**
     * What has not left by the old rate leaves by the new one from now on.
     *
     * @param bytes a second; 0: as many as come
     */
    void rate(long bytes) {
        if (rate == bytes) {
            return;
        }
        rate = bytes;
        busyUntil = simulation.now();
        boolean held = false;
        for (int i = 0; i < count; i++) {
            int at = first + i & messages.length - 1;
            if (sentAt[at] > simulation.now()) {
                sentAt[at] = rate == 0 ? simulation.now() : left(messages[at]);
                held |= i == 0;
            }
        }
        if (held) {
            timeFirst();
        }
    }

    /** What waits leaves at once; what is behind it is timed anew. */
    private void updated() {
        if (count > 0) {
            heap.set(this, simulation.now());
        }
    }

    /**
     * Sets the share of packets that are lost. Loss comes before the delay, so a cut stops retransmissions too.
     *
     * @param returnShare the loss of the opposite direction, which carries the acknowledgments
     * @param roundTrip sets the retransmission timeout, nanoseconds
     * @param connections how many connections the sender can use at once
     */
    void loss(double share, double returnShare, long roundTrip, int connections) {
        if (losses == null) {
            losses = new LinkLosses(simulation, random, connections, this::transmit);
        }
        losses.set(share, returnShare, roundTrip);
    }

    /** See {@link dev.longhaul.regions.LossyStream#passing}. */
    long passing(long from, long spacing) {
        return losses == null ? Long.MAX_VALUE : losses.first().passing(from, spacing);
    }

    /** Counts packets as sent; at most {@link #passing}. */
    void skip(long packets) {
        if (losses != null) {
            losses.first().skip(packets);
        }
    }

    private int held() {
        return losses == null ? 0 : losses.held();
    }

    void send(Object message) {
        if (count + held() == MOST || refused || simulation.now() < closedUntil) {
            return;
        }
        if (losses == null || !losses.hold(message, receiver.life(), size(message))) {
            transmit(message, receiver.life());
        }
    }

    private void transmit(Object message, int life) {
        if (count == messages.length) {
            grow();
        }
        int at = first + count++ & messages.length - 1;
        sentAt[at] = rate == 0 ? simulation.now() : left(message);
        lives[at] = life;
        messages[at] = message;
        if (count == 1) {
            timeFirst();
        }
    }

    /** When the last byte of a message has left. */
    private long left(Object message) {
        busyUntil = Math.max(busyUntil, simulation.now()) + size(message) * 1_000_000_000L / rate;
        return busyUntil;
    }

    private static long size(Object message) {
        if (message instanceof Envelope envelope) {
            return FrameSize.of(envelope.message());
        }
        return message instanceof dev.longhaul.paxos.Envelope envelope
                ? PaxosFrameSize.of(envelope.message())
                : CLIENT_BYTES;
    }

    private void timeFirst() {
        heap.set(this, Math.max(sentAt[first] + (cut ? CUT : draw()), simulation.now()));
    }

    /** How long the next message takes. */
    long draw() {
        return jitter > 0 ? delay + random.nextLong(2 * jitter) - jitter : delay;
    }

    long jitter() {
        return jitter;
    }

    /** How long a message takes at most. */
    long longest() {
        return delay + jitter;
    }

    /** Whether nothing is under way, and nothing but delay and jitter will hold up the next {@link #passing} packets. */
    boolean isClear() {
        return count + held() == 0 && !cut && !refused && rate == 0 && simulation.now() >= closedUntil;
    }

    @Override
    void fire() {
        int life = lives[first];
        Object message = takeFirst();
        if (count > 0) {
            timeFirst();
        }
        // a stream ends with the process that it led to
        if (life == receiver.life()) {
            receiver.arrived(message);
        }
    }

    private Object takeFirst() {
        Object message = messages[first];
        messages[first] = null;
        first = first + 1 & messages.length - 1;
        count--;
        return message;
    }

    private void grow() {
        long[] times = new long[2 * count];
        int[] receivers = new int[2 * count];
        Object[] all = new Object[2 * count];
        for (int i = 0; i < count; i++) {
            int at = first + i & messages.length - 1;
            times[i] = sentAt[at];
            receivers[i] = lives[at];
            all[i] = messages[at];
        }
        sentAt = times;
        lives = receivers;
        messages = all;
        first = 0;
    }
}
