package dev.longhaul.chaos.workload;

import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Probe;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apiguardian.api.API;

/** What the probes of one cluster carry from trial to trial. */
@API(status = API.Status.INTERNAL)
public final class ProbeHistory {
    private static final int MAX_PROBES = 6000;
    private static final int MAX_FAULTS = 200;

    private final Deque<Probe> earlier = new ArrayDeque<>();
    private final Deque<FaultRecord> faults = new ArrayDeque<>();
    private final Set<Fact> facts = EnumSet.noneOf(Fact.class);
    private long watchUntil;

    /** What is known about the cluster. */
    public enum Fact {
        /** The probes have measured the background error rate. */
        BASELINE,
        /** An outage began after a heal. */
        LATE_OUTAGE,
        /** Latency did not return to normal within the time limit. */
        STAYS_SLOW,
        /** An outage did not end within the time limit. */
        STAYS_DOWN
    }

    synchronized void add(List<Probe> probes) {
        probes.stream().filter(probe -> probe.end() != Probes.OPEN).sorted(Comparator.comparingLong(Probe::t))
                .forEach(earlier::add);
        while (earlier.size() > MAX_PROBES) {
            earlier.removeFirst();
        }
    }

    /** Returns the latest probes from before the clients last reconnected. */
    public synchronized List<Probe> earlier() {
        return List.copyOf(earlier);
    }

    public void add(FaultRecord healed) {
        faults.add(healed);
        if (faults.size() > MAX_FAULTS) {
            faults.removeFirst();
        }
    }

    public List<FaultRecord> faults() {
        return List.copyOf(faults);
    }

    public boolean has(Fact fact) {
        return facts.contains(fact);
    }

    public void note(Fact fact) {
        facts.add(fact);
    }

    public void forget(Fact fact) {
        facts.remove(fact);
    }

    /** Returns the earliest time at which the cluster may close. */
    public long watchUntil() {
        return watchUntil;
    }

    public void watchUntil(long time) {
        watchUntil = time;
    }
}
