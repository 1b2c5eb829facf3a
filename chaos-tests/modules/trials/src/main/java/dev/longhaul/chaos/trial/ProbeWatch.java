package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.client.probe.ProbeHistory.Fact;
import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.results.figure.downtime.LiveProbes;
import dev.longhaul.results.figure.downtime.PartialOutage;
import dev.longhaul.results.figure.downtime.Timeline;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Probe;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a cluster's {@link Probes} during a trial, and waits for what they show. Does nothing until it is started. */
public final class ProbeWatch {
    private static final long POLL = 20_000_000;
    /** The writes per second of all regions together while they confirm a recovery, unless requests are costly. */
    private static final double CONFIRMING_RATE = 30;
    private static final double MIN_ACCELERATED_RATE = 5;
    private static final double MAX_ACCELERATION = 3;
    /** The first fault waits this many cycles for an old secret, and for each kind of probe to succeed. */
    private static final int PREPARATION_CYCLES = 3;
    /** It waits this long for a few dozen old secrets. */
    private static final long FILL_TIME = 12 * Trials.SECOND;
    private static final long MAX_ACCELERATED_TIME = 4 * Trials.SECOND;
    /** A read-back gives up after this long without progress. */
    static final long READ_BACK_PATIENCE = 30 * Trials.SECOND;
    /** Enough to show a loss, where reads are unlikely to work. */
    private static final long BRIEF_PATIENCE = 5 * Trials.SECOND;

    private final Cluster cluster;
    private Optional<Probes> running = Optional.empty();
    private Probes.Plan plan;
    private CompletableFuture<Void> finished;
    /** Set if the probes go on after the trial. */
    private Optional<HealWatch> watch = Optional.empty();
    /** Set until a product's first fault. */
    private Optional<FirstProbes> first = Optional.empty();
    /** The source of the background error rates. */
    private Optional<Timeline> baseline = Optional.empty();
    /** The start of a fault during which writes did not resume. */
    private OptionalLong unresumedSince = OptionalLong.empty();

    public ProbeWatch(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Reads all probe writes of a cluster back for the last time. */
    public static void readAllBack(Cluster cluster) {
        HealWatch.close(cluster);
        cluster.activity().awaits("the last read-back of all writes");
        boolean serves = Service.of(cluster).isThere(cluster.view(), Optional.empty(), cluster.now());
        cluster.probes().ifPresent(probes -> await(cluster, probes.readAllBack(patience(serves))));
    }

    private static long patience(boolean serves) {
        return serves ? READ_BACK_PATIENCE : BRIEF_PATIENCE;
    }

    static void await(Cluster cluster, CompletableFuture<Void> task) {
        while (!task.isDone()) {
            cluster.advanceTo(cluster.now() + POLL);
        }
        task.join();
    }

    /** Starts the probes, unless their rate is 0. Running probes are replaced only to make them write. */
    public void start(Probes.Plan wanted) {
        if (wanted.rate() > 0 && (running.isEmpty() || wanted.writes() && !plan.writes())) {
            plan = wanted;
            finished = null;
            running = cluster.probes();
            running.ifPresent(probes -> {
                probes.start(wanted);
                cluster.activity().showFailures(
                        () -> FailingRequests.of(probes, wanted, cluster.now(), cluster.world().clients()));
            });
            first = running.filter(probes -> wanted.application() && !probes.history().has(Fact.PREPARED))
                    .map(probes -> new FirstProbes(cluster, probes));
        }
    }

    /** See {@link FirstProbes#require}. Does nothing after the cluster's first fault. */
    void requireService() {
        first.ifPresent(FirstProbes::require);
    }

    /** Keeps the probes running after this trial. Call it just before the first fault. */
    void keepWatching(Trials trials) {
        watch = HealWatch.of(cluster);
        watch.ifPresent(one -> one.measureBaseline(trials, this::requireService));
        if (first.isPresent()) {
            poll(first.get().begun + FILL_TIME, running.orElseThrow()::hasEnoughKeys);
            poll(cluster.now() + PREPARATION_CYCLES * Probe.CYCLE * plan.interval() + plan.timeout(),
                    running.orElseThrow()::isPrepared);
        }
        watch.ifPresent(one -> one.awaitSteady(trials.faultLimit()));
        if (first.isPresent()) {
            running.orElseThrow().chooseOldSecrets();
            running.orElseThrow().history().note(Fact.PREPARED);
            first = Optional.empty();
        }
        baseline = watch.map(HealWatch::timeline);
    }

    Optional<HealWatch> watch() {
        return watch;
    }

    /** Returns until when a fault must last for an outage that began late to miss the RTO. */
    long extend(long deadline, Effect effect, long rtoWait) {
        return watch.stream().flatMapToLong(one -> one.openSince(List.of(TrialResult.fault(effect, cluster, "")))
                .stream()).map(since -> since + rtoWait).reduce(deadline, Math::max);
    }

    /** Returns the load, which counts as served when the probes are. */
    Load beside(Load load) {
        return running.<Load>map(probes -> new ProbedLoad(load, probes, cluster.world().clients())).orElse(load);
    }

    /**
     * Waits until probes keep succeeding although a fault lasts. Regions that the fault isolates are excluded.
     *
     * @param mayBePartial whether the system may serve only some keys or connections
     * @return whether writes have resumed
     */
    boolean awaitResumed(Effect effect, boolean mayBePartial, long deadline, long rtoWait) {
        if (running.isEmpty()) {
            return true;
        }
        List<FaultRecord> fault = List.of(TrialResult.fault(effect, cluster, ""));
        long regions = cluster.world().clients().stream().filter(region -> connected(region, fault)).distinct().count();
        Function<Boolean, LiveProbes> seen = writes -> live(effect.inEffect(), fault, writes);
        Predicate<Boolean> served = writes -> seen.apply(writes).served() == regions;
        BooleanSupplier resumed = () -> regions == 0 || kinds().map(seen)
                .allMatch(live -> live.served() == regions && (!mayBePartial || live.confirmed()))
                && unserved(effect.inEffect(), fault).findAny().isEmpty();
        poll(deadline, () -> kinds().allMatch(served));
        if (mayBePartial && plan.rate() >= MIN_ACCELERATED_RATE) {
            // A longer partition costs twice, because TCP then backs off for longer.
            running.get().accelerate(region -> connected(region, fault),
                    Math.max(1, Math.min(MAX_ACCELERATION, CONFIRMING_RATE / (plan.rate() * regions))));
            poll(Math.min(deadline, cluster.now() + MAX_ACCELERATED_TIME), resumed);
            running.get().accelerate(region -> true, 1);
        }
        poll(deadline, resumed);
        if (!resumed.getAsBoolean()) {
            poll(extend(deadline, effect, rtoWait), resumed);
        }
        // At a low rate, the time limit can come before the probes have shown either answer.
        poll(cluster.now() + overtime(),
                () -> resumed.getAsBoolean() || kinds().map(seen).anyMatch(LiveProbes::isDown)
                        || watch.filter(one -> one.hasLasted(fault, rtoWait)).isPresent());
        awaitCertainty(effect.inEffect(), List.of(effect));
        boolean back = served.test(plan.writes())
                && watch.filter(one -> one.hasLasted(fault, rtoWait, Probe.Kind.UPDATE,
                        Probe.Kind.DELETE)).isEmpty();
        unresumedSince = back ? OptionalLong.empty() : OptionalLong.of(effect.inEffect());
        return back;
    }

    /** After the heal of a fault during which writes did not resume, waits for the end of a partial outage. */
    void awaitLingering(List<Effect> effects) {
        unresumedSince.ifPresent(since -> awaitCertainty(since, effects));
    }

    /** If a partial outage may just have ended, waits until it has either shown itself again or proved to be over. */
    void awaitCertainty(long since, List<Effect> effects) {
        if (running.isEmpty()) {
            return;
        }
        List<FaultRecord> faults = effects.stream().map(effect -> TrialResult.fault(effect, cluster, "")).toList();
        long now = cluster.now();
        poll(now + overtime(),
                () -> kinds().allMatch(writes -> live(since, faults, writes).lastOpenFailure()
                        .orElse(now) >= now));
    }

    private long overtime() {
        return PartialOutage.MAX_GAP * plan.interval() + plan.timeout();
    }

    private Stream<Boolean> kinds() {
        return Stream.of(plan.writes(), false).distinct();
    }

    private LiveProbes live(long since, List<FaultRecord> faults, boolean writes) {
        Set<String> connected = cluster.world().clients().stream().filter(region -> connected(region, faults))
                .collect(Collectors.toSet());
        return new LiveProbes(running.orElseThrow().since(since).stream()
                .filter(probe -> probe.writes() == writes && connected.contains(probe.client())), faults, baseline);
    }

    /** Returns the kinds of occasional probe that worked before a fault, but have not succeeded everywhere since. */
    private Stream<Probe.Kind> unserved(long since, List<FaultRecord> faults) {
        List<Probe> seen = running.orElseThrow().occasionalSince(since);
        return Stream.of(Probe.Kind.values()).filter(Probe.Kind::occasional).filter(kind -> {
            Set<String> regions = cluster.world().clients().stream().filter(region -> connected(region, faults)
                    && running.orElseThrow().hasServed(region, kind)).collect(Collectors.toSet());
            return new LiveProbes(seen.stream().filter(one -> one.kind() == kind && regions.contains(one.client())),
                    faults, baseline).served() < regions.size();
        });
    }

    private boolean connected(String region, List<FaultRecord> faults) {
        return faults.stream()
                .noneMatch(fault -> fault.activeAt(cluster.now()) && fault.cutsOff(region, cluster.world().nodes()));
    }

    private void poll(long deadline, BooleanSupplier goal) {
        while (cluster.now() < deadline && !goal.getAsBoolean()) {
            cluster.advanceTo(Math.min(deadline, cluster.now() + plan.interval() / 2));
        }
    }

    boolean isRunning() {
        return running.isPresent();
    }

    /** Stops the probes of a weak system and reads their writes back, so that no final read causes downtime. */
    void readBackAloneIfWeak() {
        if (watch.filter(HealWatch::yieldsToReadBack).isPresent()) {
            running.ifPresent(probes -> {
                finished = probes.finish(patience(true));
                await(cluster, finished);
            });
        }
    }

    /**
     * Begins to read the probe writes back, and stops the probes unless they keep watching.
     *
     * @param serves whether the cluster is expected to answer
     */
    void beginFinish(boolean serves) {
        if (finished == null) {
            running.ifPresent(probes -> finished = serves && watch.isPresent()
                    ? probes.verify(patience(true))
                    : probes.finish(patience(serves)));
        }
    }

    /** Like {@link #beginFinish}, and waits for the read-back. */
    public void finish(boolean serves) {
        beginFinish(serves);
        running.ifPresent(probes -> await(cluster, finished));
        running = Optional.empty();
    }
}
