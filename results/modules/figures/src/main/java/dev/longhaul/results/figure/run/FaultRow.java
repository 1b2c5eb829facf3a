package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.downtime.Cause;
import dev.longhaul.results.figure.downtime.Outage;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.StaleLeaders;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The row of one valid trial that hit a node, a service or a region. {@link Failovers} and {@link Targets} group these
 * rows for all outputs. Times are nanoseconds, and each {@link Sample} has at most one value. Request counts cover the
 * fault's duration, and exclude the clients that it isolated.
 *
 * @param nodes the IDs of the nodes that the fault hit
 * @param length how long the fault lasted
 * @param waits of each client region, by name
 * @param returns after a region loss, how long the clients of the lost region waited from the start of the heal
 * @param writes the longest wait of any connected region for a write; censored if that of any such region is
 * @param reads the same for a read
 * @param stopped the client regions that could not write at the heal, and for at least the minimum timeout before it
 * @param clients how many client regions were judged
 * @param conclusive whether the trial shows that writes either stopped or went on
 * @param failed the requests that were refused or got no answer
 * @param recovery from the heal until the regions of the returned services could write
 * @param proxied whether the links hid TCP's back-off
 * @param lostWrites empty if no loss was found, but some writes could not be checked
 * @param outage the one behind the write downtime
 */
public record FaultRow(String trial, TrialKind kind, Target target, List<Integer> nodes, long length,
        List<RegionWait> waits, List<RegionWait> returns, Sample writes, Sample reads, List<String> stopped,
        int clients, boolean conclusive, Proportion failed, Sample recovery, boolean proxied, OptionalLong lostWrites,
        long staleReads,
        Leadership leadership, Optional<Outage> outage) {
    /**
     * A node or a service, a region with all of them, or a link.
     *
     * @param region the region that the service runs in, or the region itself
     */
    public record Target(String name, String region, boolean wholeRegion) {
        /** For a fault whose record names no node. */
        static final Target UNKNOWN = new Target("", "", false);

        static Target ofRegion(String region) {
            return new Target(region, region, true);
        }

        /** A link is in no region. */
        public static Target ofLink(List<String> sites) {
            return new Target("the link " + String.join("–", sites), "", false);
        }

        public boolean isLink() {
            return region.isEmpty() && !name.isEmpty();
        }
    }

    /**
     * What the leader polls showed.
     *
     * @param leaders the services that claimed leadership when the fault began
     * @param timeToLeader until another service claimed leadership; empty unless the fault hit every leader
     */
    public record Leadership(List<String> leaders, Sample timeToLeader, StaleLeaders staleLeaders) {
        static final Leadership NOT_POLLED = new Leadership(List.of(), Sample.EMPTY, StaleLeaders.NONE);
    }

    /** Client regions, by where the target is. */
    public enum Clients {
        /** The regions in which nothing was hit. */
        OTHERS,
        /** The target's own region. */
        HIT
    }

    /** Returns the region of the target; empty if it is unknown. */
    public String region() {
        return target.region();
    }

    /** Returns the recovery time as figures show it. Behind a proxy, it is a lower bound. */
    public Sample recoveryTime() {
        return proxied ? recovery.asLowerBounds() : recovery;
    }

    /** Returns the downtime as figures show it. It is a lower bound if Longhaul was too late to see all of it. */
    public Sample downtime(boolean ofWrites) {
        Sample longest = longestWait(ofWrites);
        boolean late = connected().stream()
                .anyMatch(wait -> wait.lateTrials() > 0
                        || wait.late() > 0 && wait.times(ofWrites).longest() + wait.late() > longest.longest());
        return late ? longest.asLowerBounds() : longest;
    }

    /** Returns the waits of the regions that the fault did not isolate. */
    public List<RegionWait> connected() {
        return waits.stream().filter(wait -> !wait.isolated()).toList();
    }

    /** Returns the longest wait of a connected region for a write or a read. It is censored only if that wait is. */
    public Sample longestWait() {
        return longestMeasured(connected().stream().flatMap(wait -> Stream.of(wait.writes(), wait.reads())));
    }

    /** Returns the same for writes alone, or for reads alone. One region's unfinished wait makes it a lower bound. */
    public Sample longestWait(boolean ofWrites) {
        Sample ofAll = ofWrites ? writes : reads;
        if (ofAll.censoredCount() > 0) {
            return ofAll;
        }
        return longestMeasured(connected().stream().map(wait -> wait.times(ofWrites)));
    }

    /** Returns the same for some of the connected regions. */
    Sample longestWait(Clients chosen, boolean ofWrites) {
        Stream<RegionWait> ofChosen = connected().stream().filter(wait -> clientsOf(wait) == chosen);
        return longest(ofChosen.map(wait -> wait.times(ofWrites)));
    }

    Clients clientsOf(RegionWait wait) {
        return wait.client().equals(region()) ? Clients.HIT : Clients.OTHERS;
    }

    private static Sample longestMeasured(Stream<Sample> waits) {
        return longest(waits.filter(wait -> !wait.isEmpty()));
    }

    private static Sample longest(Stream<Sample> waits) {
        return waits.max(Comparator.comparingLong(Sample::longest)).orElse(Sample.EMPTY);
    }

    /** Returns whether the leader polls showed that the fault hit every leader. */
    boolean hitLeader() {
        return !leadership.timeToLeader().isEmpty();
    }

    /** Returns the share of writes that failed in a partial outage; empty for a total outage, or for none. */
    public Optional<Proportion> partial() {
        return outage.flatMap(Outage::partial);
    }

    /** Returns whether the write downtime began after the heal. */
    public boolean afterHeal() {
        return outage.filter(one -> one.is(Cause.Type.HEAL)).isPresent();
    }

    /** Returns whether the fault stopped writes until it was healed. */
    public boolean stoppedWrites() {
        return !stopped.isEmpty();
    }

    /** Returns whether the fault stopped writes for some client regions, but not for all. */
    public boolean stoppedSome() {
        return stoppedWrites() && stopped.size() < clients;
    }
}
