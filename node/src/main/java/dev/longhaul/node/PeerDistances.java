package dev.longhaul.node;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

import dev.longhaul.raft.ServerId;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;

/**
 * Greets every other member each second: that tells it which frames this node understands ({@link Greeting}), and its echo how far it is.
 * Says when the timeouts do not fit that. Used by the network thread; what it has found is read by any.
 */
final class PeerDistances {
    private static final long INTERVAL_MS = 1000;
    /** An echo that comes later than so many greetings is none. */
    private static final int KEPT_ROUNDS = 1024;
    /** Of so many echoes the quickest counts: what made others slower is not the distance. */
    private static final int KEPT = 8;
    /** So often in a row it must be seen: what waited for a partition to heal is no measure. */
    private static final int SURE = 5;

    private final EventLoop eventLoop;
    private final Peers peers;
    private final TimeoutFit.Limit limit;
    private final Remarks remarks;
    private final SortedMap<ServerId, Echoes> echoes = new TreeMap<>();
    private long round;
    private int misfits;
    private Future<?> next;
    private volatile Found found = new Found(Collections.emptySortedMap(), Optional.empty());

    /**
     * What is known now.
     *
     * @param roundTrips of the members that have answered, nanoseconds
     * @param misfit what of the timeouts does not fit them
     */
    record Found(SortedMap<ServerId, Long> roundTrips, Optional<String> misfit) {}

    /** Of one member. */
    private static final class Echoes {
        final long[] sentAt = new long[KEPT_ROUNDS];
        final long[] roundTrips = new long[KEPT];
        int count;

        void add(long roundTrip) {
            roundTrips[count++ % KEPT] = roundTrip;
        }

        long quickest() {
            return Arrays.stream(roundTrips, 0, Math.min(count, KEPT)).min().orElseThrow();
        }
    }

    PeerDistances(EventLoop eventLoop, Peers peers, TimeoutFit.Limit limit, Remarks remarks) {
        this.eventLoop = eventLoop;
        this.peers = peers;
        this.limit = limit;
        this.remarks = remarks;
    }

    void open() {
        next = eventLoop.scheduleWithFixedDelay(this::greetAll, 0, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    void close() {
        if (next != null) {
            next.cancel(false);
        }
    }

    Found found() {
        return found;
    }

    private void greetAll() {
        echoes.keySet().retainAll(peers.traffic().keySet());
        peers.traffic().keySet().forEach(this::greet);
        judge();
    }

    /** To be called too when a member has dialled this node: it may have been started anew, and waits to be told. */
    void greet(ServerId peer) {
        round++;
        echoes.computeIfAbsent(peer, unknown -> new Echoes()).sentAt[(int) (round % KEPT_ROUNDS)] = System.nanoTime();
        peers.send(peer, new Frame.ProbeRequest(Greeting.number(Greeting.OWN, round)));
    }

    void echoed(ServerId peer, long number, long now) {
        int late = (int) (round - Greeting.round(number)) & 0xFFFF;
        if (late < KEPT_ROUNDS) {
            Echoes of = echoes.get(peer);
            if (of != null) {
                of.add(now - of.sentAt[Greeting.round(number) % KEPT_ROUNDS]);
            }
        }
    }

    private void judge() {
        SortedMap<ServerId, Long> roundTrips = new TreeMap<>();
        echoes.forEach((peer, of) -> {
            if (of.count > 0) {
                roundTrips.put(peer, of.quickest());
            }
        });
        List<Long> ascending = new ArrayList<>(roundTrips.values());
        Collections.sort(ascending);
        Optional<String> misfit = TimeoutFit.misfit(echoes.size(), ascending, limit);
        misfits = misfit.isPresent() ? misfits + 1 : 0;
        if (misfits == SURE) {
            remarks.say(misfit.get());
        }
        found = new Found(Collections.unmodifiableSortedMap(roundTrips),
                misfits < SURE ? Optional.empty() : misfit);
    }
}
