package dev.longhaul.chaos.client.probe;

import dev.longhaul.results.record.Probe;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The latest probes of one series, for the trial's thread to watch. */
final class RecentProbes {
    private static final int MAX_PROBES = 4000;

    private final NavigableMap<Long, Probe> byTime = new TreeMap<>();

    /** Adds an open probe, or replaces it with its result. */
    synchronized void put(Probe probe) {
        byTime.put(probe.t(), probe);
        if (byTime.size() > MAX_PROBES) {
            byTime.pollFirstEntry();
        }
    }

    synchronized void remove(Probe probe) {
        byTime.remove(probe.t());
    }

    synchronized List<Probe> since(long time) {
        return List.copyOf(byTime.tailMap(time).values());
    }

    /** Returns whether one of the latest two probes has ended with a failure. */
    synchronized boolean latestFailed() {
        return byTime.descendingMap().values().stream().limit(2)
                .anyMatch(probe -> probe.result() == Probe.Result.FAILED && probe.end() != Probes.OPEN);
    }
}
