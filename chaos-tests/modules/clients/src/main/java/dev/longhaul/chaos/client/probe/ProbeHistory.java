package dev.longhaul.chaos.client.probe;

import dev.longhaul.results.figure.downtime.Cause;
import dev.longhaul.results.figure.downtime.Outage;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Probe;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;

/** What the probes of one cluster carry from trial to trial. */
public final class ProbeHistory {
    private static final int MAX_PROBES = 6000;
    private static final int MAX_FAULTS = 200;
    private static final long NOTABLE_OUTAGE = 1_000_000_000;

    private final Deque<Probe> earlier = new ArrayDeque<>();
    private final Deque<FaultRecord> faults = new ArrayDeque<>();
    private final Set<Fact> facts = EnumSet.noneOf(Fact.class);
    private final NavigableSet<Long> rejoins = new TreeSet<>();
    private final Set<Span> lateOutages = new HashSet<>();
    private final List<Span> crowded = new CopyOnWriteArrayList<>();
    private final Set<String> ignored = new HashSet<>();
    private long watchUntil;

    /** What is known about the cluster. */
    public enum Fact {
        /** The probes have measured the background error rate. */
        BASELINE,
        /** The cluster's first fault has been prepared, and the old secrets chosen. */
        PREPARED,
        /** Latency did not return to normal within the time limit. */
        STAYS_SLOW,
        /** Reads were too slow for the latest read-back to run beside the probes. */
        SLOW_READS,
        /** An outage did not end within the time limit. */
        STAYS_DOWN
    }

    /** Leaves out a trial whose faults are not recorded here. Its failed probes would pass for background errors. */
    public synchronized void ignore(String trial) {
        ignored.add(trial);
    }

    synchronized void add(List<Probe> probes) {
        probes.stream().filter(probe -> probe.end() != Probes.OPEN && !ignored.contains(probe.trial()))
                .sorted(Comparator.comparingLong(Probe::t)).forEach(earlier::add);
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

    /** Records when the cluster had recovered from a heal. */
    public void rejoined(long time) {
        rejoins.add(time);
    }

    /** Records when the CPUs were saturated while other clusters ran. */
    public void crowded(List<Span> periods) {
        crowded.addAll(periods);
    }

    /**
     * Remembers the outages that followed a heal, and returns whether any so far calls for a longer watch. As in the
     * report, an outage is the host's if saturation covers most of it.
     *
     * @param nodes the region of each node
     */
    public boolean hadLateOutage(List<Outage> latest, List<String> nodes) {
        latest.stream().filter(outage -> outage.is(Cause.Type.HEAL) && outage.length().least() >= NOTABLE_OUTAGE
                && !isPartOfRejoin(outage, nodes)).map(Outage::span).forEach(lateOutages::add);
        return lateOutages.stream().anyMatch(span -> 2 * crowded.stream()
                .mapToLong(new Span(span.from() - Wait.IN_FLIGHT, span.to())::overlap).sum() <= span.length());
    }

    /** The connections of an isolated region leave TCP's backoff one by one, and every trial waits for that. */
    private boolean isPartOfRejoin(Outage outage, List<String> nodes) {
        Long rejoined = rejoins.ceiling(outage.cause().t());
        return rejoined != null && outage.span().from() < rejoined && faults.stream()
                .anyMatch(fault -> fault.healBegun() == outage.cause().t() && fault.cutsOff(outage.client(), nodes));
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
