package dev.longhaul.chaos.simulator;

import dev.longhaul.raft.ServerId;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.SortedMap;
import java.util.TreeMap;

/** How far a node finds the others: it greets them each second, and of the last echoes of each the quickest counts, as at the real node. */
final class Echoes {
    private static final int KEPT = 8;

    private final SortedMap<ServerId, Deque<Long>> last = new TreeMap<>();

    /** Greets all; who is down or cut off does not answer. */
    void greet(Simulation simulation, int from) {
        for (Host peer : simulation.hosts()) {
            if (peer.id() != from && peer.isUp() && !peer.isPaused()) {
                SimLink there = simulation.network().direct(from, peer.id());
                SimLink back = simulation.network().direct(peer.id(), from);
                if (!there.isCut() && !there.isRefused() && !back.isCut() && !back.isRefused()) {
                    add(new ServerId(peer.id()), there.delay() + back.delay());
                }
            }
        }
    }

    private void add(ServerId peer, long roundTrip) {
        Deque<Long> echoes = last.computeIfAbsent(peer, first -> new ArrayDeque<>());
        if (echoes.size() == KEPT) {
            echoes.removeFirst();
        }
        echoes.addLast(roundTrip);
    }

    SortedMap<ServerId, Long> roundTrips() {
        SortedMap<ServerId, Long> quickest = new TreeMap<>();
        last.forEach((peer, echoes) -> quickest.put(peer, Collections.min(echoes)));
        return quickest;
    }
}
