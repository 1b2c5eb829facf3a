package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.probe.ProbeHistory;
import dev.longhaul.chaos.client.probe.ProbeHistory.Fact;
import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.input.ProbeRate;
import dev.longhaul.chaos.input.TrialOptions;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.downtime.Cause;
import dev.longhaul.results.figure.downtime.LiveProbes;
import dev.longhaul.results.figure.downtime.Outage;
import dev.longhaul.results.figure.downtime.PartialOutage;
import dev.longhaul.results.figure.downtime.SlowPeriod;
import dev.longhaul.results.figure.downtime.Timeline;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Probe;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a cluster under observation outside its faults: before the first one, after each heal, between trials and
 * before it closes. Failback, resync and rollback usually come seconds after a node has rejoined.
 */
public final class HealWatch {
    /** The system property shortens the watch in Longhaul's own integration tests. */
    static final long DEFAULT = Long.getLong("longhaul.watchSeconds", 30) * Trials.SECOND;
    /** The watch after a cluster's last heal, and after a fault that changed nothing. */
    static final long CLOSING = 10 * Trials.SECOND;
    private static final long MAX = TrialOptions.HOUR;
    /** How long an outage or a slow period is followed, unless the RTO needs longer. */
    private static final long PATIENCE = 120 * Trials.SECOND;
    private static final String FAILING = "all requests to succeed again";
    private static final long POLL = Trials.SECOND;
    private static final long ESTIMATE_LIFE = 5 * Trials.SECOND;
    /** This many probes show an error rate of 5% in 99% of cases. */
    private static final int BASELINE = 100;
    /** This many estimate it. */
    private static final int BASELINE_WITH_ERRORS = 400;
    /** Reads are slow if most of those in the window took longer than this. */
    private static final long SLOW_READ = Trials.SECOND;
    private static final long SLOW_READ_WINDOW = 15 * Trials.SECOND;

    private final Cluster cluster;
    private final Probes probes;
    private final ProbeHistory history;
    private Optional<Timeline> latest = Optional.empty();
    private long built;

    private HealWatch(Cluster cluster, Probes probes) {
        this.cluster = cluster;
        this.probes = probes;
        history = probes.history();
    }

    /** Returns the watch of a cluster whose probes are running. */
    static Optional<HealWatch> of(Cluster cluster) {
        return cluster.runningProbes().map(probes -> new HealWatch(cluster, probes));
    }

    /** Stops the probes for something that must be undisturbed, or that is part of no figure. */
    public static void pause(Cluster cluster) {
        of(cluster).ifPresent(watch -> {
            watch.awaitSteady(PATIENCE);
            ProbeWatch.await(cluster, watch.probes.stop());
        });
    }

    /** Watches the aftermath of the cluster's last heal, and stops the probes. */
    public static void close(Cluster cluster) {
        of(cluster).ifPresent(watch -> cluster.advanceTo(Math.max(cluster.now(), watch.history.watchUntil())));
        pause(cluster);
    }

    /**
     * Measures a new cluster's background error rate.
     *
     * @param check runs if some probes have failed
     */
    void measureBaseline(Trials trials, Runnable check) {
        if (!history.has(Fact.BASELINE)) {
            history.note(Fact.BASELINE);
            poll(trials.watch(), () -> baseline().count() >= BASELINE);
            if (baseline().anyMatch(probe -> probe.result() == Probe.Result.FAILED)) {
                check.run();
                poll(PATIENCE / 2, () -> baseline().count() >= BASELINE_WITH_ERRORS);
            }
        }
    }

    private Stream<Probe> baseline() {
        return probes.since(0).stream().filter(probe -> probe.end() != Probes.OPEN)
                .sorted(Comparator.comparingLong(Probe::t)).dropWhile(probe -> probe.result() == Probe.Result.FAILED);
    }

    /**
     * Watches a cluster that has recovered, and for as long as requests fail or are slow.
     *
     * @param planned the watch of this trial; after an outage that followed a heal, every trial gets the full one
     * @param harmless whether the fault has proved harmless so far, so that a brief watch is enough
     * @return false if requests fail in the end, although they succeeded before the fault
     */
    boolean afterHeal(Trials trials, long rejoined, long planned, BooleanSupplier harmless) {
        history.rejoined(rejoined);
        cluster.activity().awaits("the end of the watch for late outages", rejoined + planned);
        cluster.advanceTo(Math.max(cluster.now(), rejoined + Math.min(planned, CLOSING)));
        if (!harmless.getAsBoolean() || hadLateOutage()) {
            cluster.advanceTo(
                    Math.max(cluster.now(), rejoined + (planned > 0 || !hadLateOutage() ? planned : trials.watch())));
        }
        boolean wasDown = history.has(Fact.STAYS_DOWN);
        long deadline = cluster.now() + Math.max(PATIENCE, trials.rtoWait());
        cluster.activity().awaits(FAILING, deadline);
        if (!wasDown && poll(deadline - cluster.now(), () -> isSteady() || missesOldSecrets(trials))
                && missesOldSecrets(trials)) {
            ProbeWatch.await(cluster, probes.verifyOldSecrets(ProbeWatch.READ_BACK_PATIENCE));
            deadline = cluster.now() + PATIENCE;
        }
        boolean steady = awaitSteady(deadline - cluster.now());
        // Under a leader in another region, the latency may never return to what it was.
        long patience = leaderMoved() && !trials.limitsDegradedLatency()
                ? rejoined + trials.watch() - cluster.now()
                : PATIENCE;
        cluster.activity().awaits("latency to return to normal", cluster.now() + patience);
        if (steady && !history.has(Fact.STAYS_SLOW)
                && !poll(patience, 3 * POLL, () -> timeline().slowPeriods().stream().allMatch(this::hasEnded))) {
            history.note(Fact.STAYS_SLOW);
        }
        history.watchUntil(steady ? rejoined + Math.min(trials.watch(), hadLateOutage() ? MAX : CLOSING) : 0);
        return steady || wasDown;
    }

    /** Returns whether a leader is known to have kept its term since the latest fault, and no request has failed. */
    boolean sawNoFailover(long since) {
        List<Integer> leaders = cluster.aimedAt().leaders();
        return !leaders.isEmpty() && leaders.equals(cluster.view().leaders())
                && leaders.stream().allMatch(id -> cluster.aimedAt().node(id).term() == cluster.view().node(id).term())
                && timeline().outages().stream()
                        .allMatch(outage -> outage.span().to() < since || outage.is(Cause.Type.ISOLATION));
    }

    private boolean leaderMoved() {
        List<String> regions = cluster.world().nodes();
        return cluster.view().leaders().stream().anyMatch(now -> cluster.aimedAt().leaders().stream()
                .anyMatch(before -> !regions.get(now).equals(regions.get(before))));
    }

    /** Old secrets that are gone for longer than the RTO may be lost, and no wait would bring them back. */
    private boolean missesOldSecrets(Trials trials) {
        return open(timeline(), List.of()).anyMatch(outage -> outage.kind() == Probe.Kind.OLD_READ
                && List.of(Probe.NOT_FOUND, Probe.WRONG_VALUE).contains(outage.reason())
                && cluster.now() - outage.span().from() > trials.rtoWait());
    }

    /** Returns whether some kind of request still fails without exception, and has missed the RTO. */
    boolean staysDown(Trials trials) {
        return open(timeline(), List.of())
                .anyMatch(one -> one.partial().isEmpty() && one.length().lower() > trials.rtoWait());
    }

    /** Returns whether an outage of these kinds, or else of any, has been watched for {@code length} and goes on. */
    boolean hasLasted(List<FaultRecord> active, long length, Probe.Kind... kinds) {
        Timeline seen = timeline(active);
        return open(seen, active).anyMatch(outage -> (kinds.length == 0 || List.of(kinds).contains(outage.kind()))
                && outage.span().from() + seen.margin(outage) + length <= cluster.now());
    }

    /**
     * Completes the watch if reads are slow or the system gets a low rate, and returns whether it did. The probes
     * must then stop: they could write faster than the read-back reads, and both together could overload the system.
     */
    boolean yieldsToReadBack() {
        List<Probe> reads = probes.since(cluster.now() - SLOW_READ_WINDOW).stream()
                .filter(probe -> !probe.writes() && probe.result() == Probe.Result.OK).toList();
        if (2 * reads.stream().filter(read -> read.end() - read.t() > SLOW_READ).count() > reads.size()) {
            history.note(Fact.SLOW_READS);
        } else {
            history.forget(Fact.SLOW_READS);
            if (probes.plan().rate() >= (probes.plan().damage() > 0 ? ProbeRate.PRODUCT : 1)) {
                return false;
            }
        }
        cluster.advanceTo(Math.max(cluster.now(), history.watchUntil()));
        awaitSteady(PATIENCE);
        return true;
    }

    /** Returns whether reads were slow at the end of a cluster's latest fault trial. */
    public static boolean hadSlowReads(Cluster cluster) {
        return cluster.probes().filter(probes -> probes.history().has(Fact.SLOW_READS)).isPresent();
    }

    private boolean hasEnded(SlowPeriod slow) {
        return slow.over() || slow.span().to() < cluster.now() - probes.plan().timeout() - 2 * probes.plan().interval();
    }

    /** Follows the outage of a cluster that has not recovered, for two more watches and until it has missed the RTO. */
    void afterFailedHeal(Trials trials) {
        cluster.activity().awaits(FAILING, cluster.now() + 2 * trials.watch() + trials.rtoWait());
        poll(2 * trials.watch(), this::isSteady);
        poll(trials.rtoWait(), () -> isSteady() || openSince(List.of()).stream()
                .anyMatch(since -> cluster.now() - since > trials.rtoWait()));
        history.note(Fact.STAYS_DOWN);
        history.watchUntil(0);
    }

    private boolean hadLateOutage() {
        return history.hadLateOutage(timeline().outages(), cluster.world().nodes());
    }

    /** Lets any outage end, so that no fault is blamed for it. */
    boolean awaitSteady(long patience) {
        cluster.activity().awaits(FAILING, cluster.now() + patience);
        boolean steady = history.has(Fact.STAYS_DOWN) ? isSteady() : poll(patience, this::isSteady) || awaitProof();
        if (steady) {
            history.forget(Fact.STAYS_DOWN);
        } else {
            history.note(Fact.STAYS_DOWN);
        }
        return steady;
    }

    /** At a low rate, the successes that end a partial outage can outlast a wait. Goes on while no probe fails. */
    private boolean awaitProof() {
        Probes.Plan plan = probes.plan();
        long from = cluster.now() - plan.timeout() - plan.interval();
        poll(PartialOutage.MAX_GAP * plan.interval(), () -> isSteady()
                || since(from).anyMatch(
                        probe -> counts(probe) && probe.result() == Probe.Result.FAILED && probe.end() != Probes.OPEN));
        return isSteady();
    }

    /** Most clusters have no background errors, and a poll need not estimate them again. */
    private boolean isSteady() {
        return isSteady(Optional.empty())
                || isSteady(latest.filter(any -> cluster.now() - built < ESTIMATE_LIFE)
                        .or(() -> Optional.of(timeline())));
    }

    private boolean isSteady(Optional<Timeline> background) {
        long since = cluster.now() - 2L * PartialOutage.MAX_GAP * probes.plan().interval() - probes.plan().timeout();
        // Three successes in a row of each occasional probe would take too long.
        return since(since).filter(this::counts).collect(Collectors.groupingBy(probe -> probe.kind().series()))
                .entrySet().stream().allMatch(series -> {
                    LiveProbes live = new LiveProbes(series.getValue().stream(), history.faults(), background);
                    return series.getKey().occasional() ? live.allServed() : live.isSteady();
                });
    }

    private boolean counts(Probe probe) {
        return probe.periodic() || probes.hasServed(probe.client(), probe.kind());
    }

    /**
     * Returns when the oldest outage began that has not ended, or a later time if its probes prove less. Isolation
     * counts once it has been healed.
     */
    OptionalLong openSince(List<FaultRecord> active) {
        Timeline seen = timeline(active);
        return open(seen, active).mapToLong(outage -> outage.span().from() + seen.margin(outage)).min();
    }

    private static Stream<Outage> open(Timeline seen, List<FaultRecord> active) {
        return seen.outages().stream()
                .filter(outage -> !outage.length().over() && (active.isEmpty() || !outage.is(Cause.Type.ISOLATION)));
    }

    void healed(FaultRecord fault) {
        history.add(fault);
        latest = Optional.empty();
    }

    /** Returns what the report would show if the probes ended now. */
    Timeline timeline() {
        if (latest.isEmpty() || cluster.now() - built > probes.plan().interval()) {
            latest = Optional.of(timeline(List.of()));
            built = cluster.now();
        }
        return latest.get();
    }

    private Timeline timeline(List<FaultRecord> active) {
        World world = cluster.world();
        return Timeline.live(since(0).filter(probe -> probe.end() != Probes.OPEN).toList(),
                Stream.concat(history.faults().stream(), active.stream()).toList(), world.nodes(),
                2 * world.oneWay().values().stream().reduce(0L, Math::max));
    }

    private Stream<Probe> since(long time) {
        return Stream.of(history.earlier(), probes.since(time), probes.occasionalSince(time)).flatMap(List::stream)
                .filter(probe -> probe.t() >= time);
    }

    private boolean poll(long patience, BooleanSupplier goal) {
        return poll(patience, POLL, goal);
    }

    private boolean poll(long patience, long step, BooleanSupplier goal) {
        long begun = cluster.now();
        while (!goal.getAsBoolean()) {
            if (cluster.now() - begun >= patience) {
                return false;
            }
            // Most waits are short.
            cluster.advanceTo(
                    cluster.now() + Math.min(step, Math.max(probes.plan().interval(), cluster.now() - begun)));
        }
        return true;
    }
}
