package dev.longhaul.results.measure;

import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apiguardian.api.API;

/**
 * One valid trial that hit a service or a region of a Compose project. Times are nanoseconds, and each {@link Sample}
 * has at most one value. Downtime and request counts cover the fault's duration, without the clients that it isolated.
 *
 * @param length how long the fault lasted
 * @param writes the longest {@link Wait} of any client region for a write; censored if it lasted until the heal
 * @param reads the same for a read
 * @param stopped the client regions that could not write from at least one failover estimate before the heal
 * @param clients how many client regions were judged
 * @param conclusive whether the trial shows that writes either stopped or went on
 * @param failed the requests that were refused or got no answer
 * @param recovery from the heal until the regions of the returned services could write
 * @param lostWrites empty if no loss was found, but some writes could not be checked
 * @param partial the failed writes during the write downtime, unless all of them failed
 */
@API(status = API.Status.INTERNAL)
public record ServiceFault(String trial, TrialKind kind, Target target, long length, Sample writes, Sample reads,
        List<String> stopped, int clients, boolean conclusive, Proportion failed, Sample recovery,
        OptionalLong lostWrites,
        long staleReads, Leadership leadership, Optional<Proportion> partial) {
    /**
     * A service, or a region with all its services.
     *
     * @param region the region that the service runs in, or the region itself
     */
    public record Target(String name, String region, boolean wholeRegion) {
        static Target ofRegion(String region) {
            return new Target(region, region, true);
        }
    }

    /**
     * What the leader polls showed.
     *
     * @param leaders the services that claimed leadership when the fault began
     * @param timeToLeader until another service claimed leadership; empty unless the fault hit every leader
     * @param splitBrain the longest time with two claimants, from the fault to the end of the trial
     */
    public record Leadership(List<String> leaders, Sample timeToLeader, long splitBrain) {}

    /** Returns whether the fault stopped writes until it was healed. */
    public boolean stoppedWrites() {
        return !stopped.isEmpty();
    }

    /** Returns whether the fault stopped writes for some client regions, but not for all. */
    public boolean stoppedSome() {
        return stoppedWrites() && stopped.size() < clients;
    }
}
