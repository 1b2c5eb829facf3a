package dev.longhaul.regions;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ObjLongConsumer;

/**
 * Decides when Linux transmits and retransmits the bytes of a TCP connection: the retransmission timeout (RFC 6298),
 * RACK and tail loss probes (RFC 8985), proportional rate reduction (RFC 6937) and CUBIC's Reno-friendly window (RFC
 * 9438). Every constant is Linux's default. All times are nanoseconds.
 */
final class TcpSender {
    /** The TCP payload of an Ethernet frame. */
    private static final int PACKET_BYTES = 1448;
    /** TCP_RTO_MIN, which Linux adds to the RTT. */
    private static final long TIMEOUT_MARGIN = 200_000_000;
    /** TCP_RTO_MAX. */
    private static final long LONGEST_TIMEOUT = 120_000_000_000L;
    /** TCP_TIMEOUT_MIN_US. */
    private static final long TIMER_SLACK = 2_000_000;
    private static final int INITIAL_WINDOW = 10;
    private static final int REORDERING = 3;
    /** CUBIC keeps this share of its window after a loss, and then adds {@link #GROWTH} packets per RTT. */
    private static final double BETA = 0.7;
    private static final double GROWTH = 3 * (1 - BETA) / (1 + BETA);
    /** Slow start is not modeled before the first loss, just as it is not on a link without loss. */
    private static final int UNLIMITED = Integer.MAX_VALUE;

    private final long roundTrip;
    private final ObjLongConsumer<Segment> path;
    /** In the order of the stream. */
    private final ArrayDeque<Segment> unacknowledged = new ArrayDeque<>();
    /** In the order of transmission. The congestion window limits their number. */
    private final Set<Segment> inFlight = new LinkedHashSet<>();
    private final TreeSet<Segment> lost = new TreeSet<>(Comparator.comparingLong(segment -> segment.number));
    private long unsent;
    private long segments;
    private long transmissions;
    /** The latest transmission that is known to have arrived. RACK takes earlier ones for lost. */
    private long latestArrived;

    private State state = State.OPEN;
    /** Recovery ends when all segments below this number are acknowledged. */
    private long recoveryEnd;
    private int window = UNLIMITED;
    private int threshold = UNLIMITED;
    private double credit;
    private boolean windowWasFull;
    /** The segment of the last tail loss probe, until it is acknowledged. */
    private Segment probe;

    private Timer timer = Timer.TIMEOUT;
    private long deadline;
    private long smoothedRtt;
    private long deviation;
    private long timeout;

    private enum State {
        OPEN,
        FAST_RECOVERY,
        TIMED_OUT
    }

    private enum Timer {
        REORDERING,
        PROBE,
        TIMEOUT
    }

    /** The payload of one packet. */
    static final class Segment {
        final long number;
        int bytes;
        int transmissions;
        /** Only the receiver reads and sets this field. */
        boolean received;
        private boolean reported;
        private long lastTransmission;
        private long sent;

        private Segment(long number, int bytes) {
            this.number = number;
            this.bytes = bytes;
        }
    }

    /** @param path takes each packet, with the time of its transmission */
    TcpSender(long roundTrip, ObjLongConsumer<Segment> path) {
        this.roundTrip = roundTrip;
        this.path = path;
        smoothedRtt = roundTrip;
        measure(roundTrip);
    }

    void write(long bytes, long now) {
        unsent += bytes;
        fillWindow(now);
    }

    /** Whether everything is acknowledged, so that no timer runs. */
    boolean isIdle() {
        return unacknowledged.isEmpty();
    }

    /** Counts packets that were each acknowledged after one RTT. */
    void skip(long packets) {
        for (long i = 0; i < packets && measure(roundTrip); i++) {
            // the estimate has not settled yet
        }
    }

    /** When to call {@link #expire}, unless the sender is idle. */
    long deadline() {
        return deadline;
    }

    private void fillWindow(long now) {
        while (inFlight.size() < window && !lost.isEmpty()) {
            Segment segment = lost.pollFirst();
            transmit(segment, now);
            if (segment == unacknowledged.peek() && timer != Timer.REORDERING) {
                arm(Timer.TIMEOUT, now + timeout);
            }
        }
        while (inFlight.size() < window && unsent > 0) {
            boolean restartTimer = isIdle() || timer == Timer.PROBE;
            transmit(nextSegment(), now);
            if (restartTimer) {
                arm(Timer.TIMEOUT, now + Math.max(0, unacknowledged.peek().sent + timeout - now));
            }
            armProbe(now);
        }
        windowWasFull |= inFlight.size() >= window;
    }

    /** Messages that had to wait share a packet. */
    private Segment nextSegment() {
        Segment segment = new Segment(segments++, (int) Math.min(unsent, PACKET_BYTES));
        unsent -= segment.bytes;
        unacknowledged.add(segment);
        return segment;
    }

    private void transmit(Segment segment, long now) {
        segment.transmissions++;
        segment.lastTransmission = ++transmissions;
        segment.sent = now;
        inFlight.remove(segment);
        inFlight.add(segment);
        path.accept(segment, now);
    }

    private void arm(Timer next, long time) {
        timer = next;
        deadline = time;
    }

    /** A probe comes two RTTs after the last packet. A single packet also waits for a delayed acknowledgment. */
    private void armProbe(long now) {
        if (state == State.OPEN && timer == Timer.TIMEOUT && inFlight.size() == unacknowledged.size()) {
            long wait = 2 * smoothedRtt + (unacknowledged.size() == 1 ? TIMEOUT_MARGIN : TIMER_SLACK);
            arm(Timer.PROBE, now + Math.min(wait, deadline - now));
        }
    }

    /**
     * Takes an acknowledgment.
     *
     * @param arrived the segments that have arrived since the last acknowledgment that got through
     * @param echo the send time that the acknowledgment's timestamp echoes
     */
    void acknowledge(List<Segment> arrived, long echo, long now) {
        int news = 0;
        Segment oldest = null;
        for (Segment segment : arrived) {
            if (!segment.reported) {
                segment.reported = true;
                news++;
                inFlight.remove(segment);
                lost.remove(segment);
                if (now - segment.sent >= roundTrip) {
                    latestArrived = Math.max(latestArrived, segment.lastTransmission);
                }
                oldest = oldest == null && segment.transmissions == 1 ? segment : oldest;
            }
        }
        boolean advanced = unacknowledged.peek().reported;
        // A lost acknowledgment makes the next sample longer, and so raises the timeout.
        if (oldest != null && (!advanced || unacknowledged.peek().transmissions == 1)) {
            measure(now - oldest.sent);
        } else if (advanced) {
            measure(now - echo);
        }
        while (!isIdle() && unacknowledged.peek().reported) {
            unacknowledged.remove();
        }
        if (advanced && probe != null && probe.reported) {
            // A retransmitted probe that arrived only once has repaired a loss.
            if (state == State.OPEN && probe.transmissions > 1 && Collections.frequency(arrived, probe) <= 1) {
                lowerThreshold();
                window = threshold;
            }
            probe = null;
        }
        if (state != State.OPEN && (isIdle() || unacknowledged.peek().number >= recoveryEnd)) {
            window = state == State.FAST_RECOVERY ? threshold : window;
            state = State.OPEN;
        }
        if (advanced) {
            arm(Timer.TIMEOUT, now + timeout);
            armProbe(now);
        }
        int known = lost.size();
        detectLosses(now);
        adjustWindow(news, advanced && lost.size() == known);
        fillWindow(now);
    }

    /** Updates the timeout, which also ends its back-off. Returns whether the estimate changed. */
    private boolean measure(long rtt) {
        long error = rtt - smoothedRtt;
        long change = (Math.abs(error) - deviation) / (error < 0 && -error > deviation ? 32 : 4);
        smoothedRtt += error / 8;
        deviation += change;
        timeout = Math.min(smoothedRtt + Math.max(TIMEOUT_MARGIN, 4 * deviation), LONGEST_TIMEOUT);
        return error / 8 != 0 || change != 0;
    }

    /** RACK: a packet is lost if a later one has arrived, and reordering cannot explain that. */
    private void detectLosses(long now) {
        int reported = unacknowledged.size() - inFlight.size() - lost.size();
        long patience = state == State.OPEN && reported < REORDERING ? roundTrip / 4 : 0;
        for (Iterator<Segment> flight = inFlight.iterator(); flight.hasNext();) {
            Segment segment = flight.next();
            if (segment.lastTransmission > latestArrived) {
                break;
            }
            if (now - segment.sent < roundTrip + patience) {
                arm(Timer.REORDERING, segment.sent + roundTrip + patience + TIMER_SLACK);
                break;
            }
            flight.remove();
            lost.add(segment);
        }
        if (state == State.OPEN && !lost.isEmpty()) {
            lowerThreshold();
            recover(State.FAST_RECOVERY);
            window = inFlight.size() + 1;
        }
    }

    private void lowerThreshold() {
        int used = window == UNLIMITED ? Math.max(INITIAL_WINDOW, unacknowledged.size()) : window;
        threshold = Math.max(2, (int) (BETA * used));
        credit = 0;
    }

    private void recover(State next) {
        state = next;
        recoveryEnd = segments;
        probe = null;
    }

    private void adjustWindow(int arrived, boolean progress) {
        if (state == State.FAST_RECOVERY) {
            int allowed = Math.min(threshold, inFlight.size() + arrived + (progress ? 1 : 0));
            window = lost.contains(unacknowledged.peek()) ? Math.max(allowed, inFlight.size() + 1) : allowed;
        } else if (windowWasFull && window < threshold) {
            window = Math.min(threshold, window + arrived);
        } else if (windowWasFull) {
            credit += GROWTH * arrived / window;
            window += (int) credit;
            credit %= 1;
        }
        windowWasFull &= !isIdle() && unsent > 0;
    }

    /** Acts on the timer, at its {@link #deadline}. */
    void expire() {
        long now = deadline;
        Timer expired = timer;
        arm(Timer.TIMEOUT, now + timeout);
        if (expired == Timer.REORDERING) {
            detectLosses(now);
            fillWindow(now);
        } else if (expired == Timer.TIMEOUT) {
            timeOut(now);
        } else if (probe == null) {
            probe = unsent > 0 ? nextSegment() : unacknowledged.getLast();
            transmit(probe, now);
        }
    }

    /** The window collapses to one packet, so nothing new is sent until a retransmission is acknowledged. */
    private void timeOut(long now) {
        if (state == State.OPEN) {
            lowerThreshold();
        }
        recover(State.TIMED_OUT);
        lost.addAll(inFlight);
        inFlight.clear();
        window = 1;
        timeout = Math.min(2 * timeout, LONGEST_TIMEOUT);
        fillWindow(now);
    }
}
