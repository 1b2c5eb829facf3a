package dev.longhaul.results.record;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A summary of an application's requests, of one disturbance or of a load check. {@code t} is when the measurement
 * began. All other times are durations in nanoseconds, and rates are requests per second of all regions together.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({@JsonSubTypes.Type(value = Measurement.Latency.class, name = "latency"),
        @JsonSubTypes.Type(value = Measurement.LoadStep.class, name = "load_step"),
        @JsonSubTypes.Type(value = Measurement.Expiry.class, name = "expiry"),
        @JsonSubTypes.Type(value = Measurement.Impact.class, name = "impact"),
        @JsonSubTypes.Type(value = Measurement.Outage.class, name = "outage"),
        @JsonSubTypes.Type(value = Measurement.Injection.class, name = "injection"),
        @JsonSubTypes.Type(value = Measurement.SustainedLoad.class, name = "sustained_load"),
        @JsonSubTypes.Type(value = Measurement.Burst.class, name = "burst"),
        @JsonSubTypes.Type(value = Measurement.Distance.class, name = "distance"),
        @JsonSubTypes.Type(value = Measurement.SimulatedDistance.class, name = "simulated_distance"),
        @JsonSubTypes.Type(value = Measurement.TrialStart.class, name = "trial_start"),
        @JsonSubTypes.Type(value = Measurement.TrialCost.class, name = "trial_cost")})
public sealed interface Measurement extends RunLine {

    /** The name of the load that has all operations of the mix. */
    String MIX = "mix";
    /** In place of an HTTP status: a refusal in another protocol. */
    String REFUSED = "refused";
    /** In place of an HTTP status: a timeout, a broken connection or another protocol's error. */
    String NO_STATUS = "none";

    /**
     * From now on, the cluster's sites are at another distance. It never returns to its own topology.
     *
     * @param rtt the longest RTT between two sites
     * @param ownRtt the same of the configuration's own topology
     */
    record Distance(long t, String cluster, String trial, Cell cell, long rtt, long ownRtt) implements Measurement {}

    /** @param totals of the built-in node with the configuration's timers; they include the distance */
    record SimulatedDistance(long t, String cluster, String trial, Cell cell, SimulatedCell totals)
            implements
                Measurement {}

    /** Says what a trial was, in case it never ends. A simulation writes no such line. */
    record TrialStart(long t, String cluster, String trial, Cell cell, TrialKind kind,
            List<String> suites) implements Measurement {}

    /**
     * What a trial cost the host.
     *
     * @param cpu the CPU time of the cluster's containers, plus its share of the harness and the container engine
     * @param length the time in which it was used
     */
    record TrialCost(long t, String cluster, String trial, long cpu, long length) implements Measurement {}

    /** The percentiles are those of the successful requests, from their intended send time. */
    record Requests(long succeeded, long failed, long p50, long p99) {

        public long total() {
            return succeeded + failed;
        }
    }

    /**
     * One operation from one region.
     *
     * @param leader the leader's region; empty if none is known
     * @param leaderRtt between the client and the leader
     * @param quorumRtt between the leader and its nearest quorum; 0 if unknown
     */
    record Latency(long t, String cluster, String trial, String operation, String client, Mode mode,
            String leader, long leaderRtt, long quorumRtt, Requests requests) implements Measurement {

        /** How the requests were sent. */
        public enum Mode {
            /** From all regions at a low rate. */
            LIGHT_LOAD,
            /** The same, with a connection for each request. */
            NEW_CONNECTION,
            /** One at a time from the fastest region, so that no commit waits for another. */
            ALONE
        }
    }

    /**
     * One step of a search for the highest rate.
     *
     * @param load an operation, or {@link #MIX}
     * @param hostCpu the busy share of the host's CPUs in the busiest second; -1 if unknown
     * @param statuses the failed requests by their status
     */
    record LoadStep(long t, String cluster, String trial, String load, long rate, long length, Requests requests,
            long p99Limit, double errorLimit, double hostCpu, Result result,
            Map<String, Long> statuses) implements Measurement {

        /** Above this share, requests mostly wait for a core. */
        public static final double SATURATED = 0.8;

        /** Whether the rate was sustained, and if not, why. */
        public enum Result {
            PASSED,
            ERRORS,
            LATENCY,
            /** Latency kept rising, so a longer step would have exceeded the limit. */
            BACKLOG,
            /** Longhaul's client did not send the requests on time. */
            CLIENT
        }

        public boolean passed() {
            return result == Result.PASSED;
        }
    }

    /**
     * The life of leases that were not renewed.
     *
     * @param ttl as requested
     * @param alive the greatest age at which a lease was still valid
     * @param expired the least age at which one was not; 0 if none expired
     */
    record Expiry(long t, String cluster, String trial, long ttl, long alive, long expired) implements Measurement {}

    /** A period, which is a lower bound if it was still {@code open} when the trial ended. */
    record Period(long nanos, boolean open) {}

    /** A time in which no request of the application succeeded. A later line with the same {@code t} updates it. */
    record Outage(long t, String cluster, String trial, Period unserved) implements Measurement {

        public long end() {
            return t + unserved.nanos;
        }
    }

    /**
     * A burst of reads.
     *
     * @param clients the most reads that were open at once
     * @param served the reads that succeeded
     * @param recovery from the end of the burst until every region could write and read again
     */
    record Burst(long t, String cluster, String trial, int clients, long served,
            Period recovery) implements Measurement {}

    /** The leases of one region. {@code minimumTtl} would have kept all of them alive. */
    record Leases(long ttl, int checked, int expired, Period minimumTtl) {}

    /**
     * What the application in one region saw from a trial's first fault on.
     *
     * @param isolated whether a fault cut this region off
     * @param failed requests that failed despite their retries
     * @param hung those of them whose timeout ran out in one attempt
     * @param retryBudget the longest time for which an operation did not succeed
     * @param retriesNeeded how many retries span that time with the policy's shortest backoff
     * @param backlog the longest time for which requests kept failing, retrying or waiting
     * @param watchSilence the longest time between two events; 0 without a watch
     * @param storm for how long retries kept the cluster overloaded after the heal; 0 if they did not
     * @param limited whether Longhaul's client or the host's CPUs were at their limit
     * @param statuses the failed requests that the client never retries, by their status
     */
    record Impact(long t, String cluster, String trial, String client, boolean isolated, long rate, String policy,
            long requests, long failed, long hung, long retries, Period retryBudget, long retriesNeeded, Period backlog,
            Leases leases, Period watchSilence, long storm, boolean limited,
            Map<String, Long> statuses) implements Measurement {}

    /**
     * One disturbance of a tolerance search. The simulation that follows a run has no trial name.
     *
     * @param length until the cluster had settled again
     * @param size how long the disturbance was in effect, or the loss in parts per million
     * @param inferred whether the leader was not visible, so that only the downtime can show an election
     * @param downtime the longest write downtime of a connected region; -1 without probes
     * @param winner which node was leader afterwards
     */
    record Injection(long t, String cluster, String trial, long length, DisturbanceKind disturbance, long size,
            boolean election, boolean inferred, long downtime, Winner winner) implements Measurement {
        /** Compares the leader after a disturbance with the one before it. */
        public enum Winner {
            SAME,
            OTHER,
            UNKNOWN
        }

        public Injection(long t, String cluster, String trial, long length, DisturbanceKind disturbance, long size,
                boolean election, boolean inferred, long downtime) {
            this(t, cluster, trial, length, disturbance, size, election, inferred, downtime, Winner.UNKNOWN);
        }
    }

    /**
     * The load that a configuration's trials used, as found before them.
     *
     * @param leader the leader's region; empty if none is known
     * @param probeRate of each region, as {@code -Dprobe.rate} counts it
     * @param clientRate of each region
     * @param attempts in the order in which they ran
     * @param stated the attempt at the load of the user's objective, if there was one
     */
    record SustainedLoad(long t, String cluster, String trial, Cell cell, String leader, double probeRate,
            double clientRate, List<Attempt> attempts,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Attempt> stated,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean probesStandIn) implements Measurement {
        private static final double MOSTLY_SERVED = 0.5;

        /**
         * Some seconds at one rate.
         *
         * @param served the requests that succeeded in that time, whenever they were sent
         * @param hostBusy whether the host's CPUs were saturated, so that a failure proves nothing about the product
         * @param lagging the client regions that had too few of their own requests served, or whose waits kept growing
         * @param growth the nanoseconds by which the waits of a lagging region grew; 0 if they stayed level
         * @param clientLimited whether Longhaul's client lacked connections from the start
         */
        public record Attempt(double rate, long sent, long served, boolean hostBusy,
                @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> lagging,
                @JsonInclude(JsonInclude.Include.NON_DEFAULT) long growth,
                @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean clientLimited) {
            private static final double MIN_SERVED = 0.85;
            private static final double NEARLY_ALL = 0.95;
            /** A region's requests that may be under way at the end of an attempt, but not at its start. */
            private static final int IN_FLIGHT = 2;

            /** An attempt that only counted requests. */
            public Attempt(double rate, long sent, long served, boolean hostBusy, List<String> lagging) {
                this(rate, sent, served, hostBusy, lagging, 0, false);
            }

            /** The stricter test, which a stated load must pass. */
            public static boolean servesNearlyAll(long sent, long served) {
                return served + IN_FLIGHT >= NEARLY_ALL * sent;
            }

            /** Returns whether a failure of this attempt may be Longhaul's, or its host's. */
            public boolean doubtful() {
                return hostBusy || clientLimited;
            }

            public static boolean keepsUp(long sent, long served) {
                return served >= MIN_SERVED * sent;
            }

            public boolean sustained() {
                return keepsUp(sent, served) && lagging.isEmpty();
            }

            private double share() {
                return (double) served / Math.max(1, sent);
            }
        }

        /** A search without an attempt at a stated load. */
        public SustainedLoad(long t, String cluster, String trial, Cell cell, String leader, double probeRate,
                double clientRate, List<Attempt> attempts) {
            this(t, cluster, trial, cell, leader, probeRate, clientRate, attempts, List.of(), false);
        }

        /** Returns whether a load check found it. Otherwise it was lowered later, or taken from a baseline. */
        @JsonIgnore
        public boolean isSearch() {
            return !attempts.isEmpty() || !stated.isEmpty();
        }

        /** Returns the attempt that limited the load; empty if the trials had the default load. */
        public Optional<Attempt> limit() {
            return limit(attempts);
        }

        /** If the default load is mostly served and the lowest load fails too, the cause is not an overload. */
        public static Optional<Attempt> limit(List<Attempt> attempts) {
            boolean steadyErrors = !attempts.isEmpty() && attempts.stream().noneMatch(Attempt::sustained)
                    && attempts.get(0).share() >= MOSTLY_SERVED;
            return attempts.stream().skip(Math.max(0, attempts.size() - 1))
                    .filter(last -> !last.sustained() && !steadyErrors).findFirst();
        }
    }
}
