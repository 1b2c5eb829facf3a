package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.workload.Load;
import dev.longhaul.chaos.workload.Probes;
import dev.longhaul.results.measure.Downtime;
import dev.longhaul.results.measure.PartialOutage;
import dev.longhaul.results.measure.ServiceLog;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Runs a cluster's {@link Probes} during a trial, and waits for what they show. Does nothing until it is started. */
@API(status = API.Status.INTERNAL)
public final class ProbeWatch {
    private static final long POLL = 20_000_000;
    /** With a tenth of the keys down, the chance of this many successes in a row is 1%. */
    private static final int CONFIRMING_PROBES = 44;
    /** The writes per second of all regions together while they confirm a recovery, unless requests are costly. */
    private static final double CONFIRMING_RATE = 30;
    private static final double MIN_ACCELERATED_RATE = 5;
    private static final double MAX_ACCELERATION = 3;
    private static final long MAX_ACCELERATED_TIME = 4 * Trials.SECOND;
    private static final int FAILURES_TO_BE_DOWN = 5;
    /** A read-back gives up after this long without progress. */
    private static final long READ_BACK_PATIENCE = 30 * Trials.SECOND;
    /** Enough to show a loss, where reads are unlikely to work. */
    private static final long BRIEF_PATIENCE = 5 * Trials.SECOND;

    private final Cluster cluster;
    private Optional<Probes> running = Optional.empty();
    private Probes.Plan plan;
    private CompletableFuture<Void> finished;
    /** The start of a fault during which writes did not resume. */
    private OptionalLong unresumedSince = OptionalLong.empty();

    public ProbeWatch(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Reads all probe writes of a cluster back for the last time. */
    public static void readAllBack(Cluster cluster) {
        boolean serves = Service.of(cluster).isThere(cluster.view(), Optional.empty(), cluster.now());
        cluster.probes().ifPresent(probes -> await(cluster, probes.readAllBack(patience(serves))));
    }

    private static long patience(boolean serves) {
        return serves ? READ_BACK_PATIENCE : BRIEF_PATIENCE;
    }

    private static void await(Cluster cluster, CompletableFuture<Void> task) {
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
            running.ifPresent(probes -> probes.start(wanted));
        }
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
    boolean awaitResumed(Effect effect, boolean mayBePartial, long deadline) {
        if (running.isEmpty()) {
            return true;
        }
        List<FaultRecord> fault = List.of(TrialResult.fault(effect, cluster, ""));
        long regions = cluster.world().clients().stream().filter(region -> connected(region, fault)).distinct().count();
        Predicate<Boolean> served = writes -> regions(effect.inEffect(), fault, writes).stream()
                .filter(probes -> served(probes, fault)).count() == regions;
        BooleanSupplier resumed = () -> regions == 0 || kinds().allMatch(writes -> served.test(writes)
                && (!mayBePartial || confirmed(regions(effect.inEffect(), fault, writes))));
        poll(deadline, () -> kinds().allMatch(served));
        if (mayBePartial && plan.rate() >= MIN_ACCELERATED_RATE) {
            // A longer partition costs twice, because TCP then backs off for longer.
            running.get().accelerate(region -> connected(region, fault),
                    Math.max(1, Math.min(MAX_ACCELERATION, CONFIRMING_RATE / (plan.rate() * regions))));
            poll(Math.min(deadline, cluster.now() + MAX_ACCELERATED_TIME), resumed);
            running.get().accelerate(region -> true, 1);
        }
        poll(deadline, resumed);
        // At a low rate, the time limit can come before the probes have shown either answer.
        poll(cluster.now() + overtime(),
                () -> resumed.getAsBoolean() || regions(effect.inEffect(), fault, plan.writes())
                        .stream().anyMatch(probes -> isDown(probes, fault)));
        awaitCertainty(effect.inEffect(), List.of(effect));
        boolean back = served.test(plan.writes());
        unresumedSince = back ? OptionalLong.empty() : OptionalLong.of(effect.inEffect());
        return back;
    }

    /** After the heal of a fault during which writes did not resume: returns the partial outages since its start. */
    List<PartialOutage> lingering(List<Effect> effects) {
        if (unresumedSince.isEmpty()) {
            return List.of();
        }
        awaitCertainty(unresumedSince.getAsLong(), effects);
        return regions(unresumedSince.getAsLong(), List.of(), plan.writes()).stream()
                .flatMap(probes -> PartialOutage.find(answered(probes), List.of(), Probes.OPEN).stream()).toList();
    }

    /** If a partial outage may just have ended, waits until it has either shown itself again or proved to be over. */
    void awaitCertainty(long since, List<Effect> effects) {
        if (running.isEmpty()) {
            return;
        }
        List<FaultRecord> faults = effects.stream().map(effect -> TrialResult.fault(effect, cluster, "")).toList();
        long now = cluster.now();
        poll(now + overtime(),
                () -> kinds().allMatch(writes -> regions(since, faults, writes).stream()
                        .flatMap(probes -> openOutages(answered(probes), faults)).mapToLong(PartialOutage::to).max()
                        .orElse(now) >= now));
    }

    private static Stream<PartialOutage> openOutages(List<Operation> probes, List<FaultRecord> faults) {
        return PartialOutage.find(probes, ServiceLog.changes(faults), Probes.OPEN).stream()
                .filter(outage -> !outage.over());
    }

    private long overtime() {
        return PartialOutage.MAX_GAP * plan.interval() + plan.timeout();
    }

    private static boolean isDown(List<Operation> probes, List<FaultRecord> faults) {
        List<Operation> known = answered(probes);
        return known.stream().skip(Math.max(0, known.size() - FAILURES_TO_BE_DOWN)).allMatch(Operation::failed)
                || openOutages(known, faults).findAny().isPresent();
    }

    private Stream<Boolean> kinds() {
        return Stream.of(plan.writes(), false).distinct();
    }

    private Stream<Operation> probes(long since, List<FaultRecord> faults) {
        Set<String> connected = cluster.world().clients().stream().filter(region -> connected(region, faults))
                .collect(Collectors.toSet());
        return running.orElseThrow().since(since).stream().filter(probe -> connected.contains(probe.client()))
                .map(Probe::request);
    }

    private boolean connected(String region, List<FaultRecord> faults) {
        return faults.stream()
                .noneMatch(fault -> fault.activeAt(cluster.now()) && fault.cutsOff(region, cluster.world().nodes()));
    }

    private Collection<List<Operation>> regions(long since, List<FaultRecord> faults, boolean writes) {
        return Downtime.byClient(probes(since, faults).filter(probe -> probe.writes() == writes)).values();
    }

    /** Cuts the probes at the first one that is open after a success. Earlier open ones hang at a failed node. */
    private static List<Operation> answered(List<Operation> probes) {
        int end = (int) probes.stream().takeWhile(Operation::failed).count();
        while (end < probes.size() && probes.get(end).end() != Probes.OPEN) {
            end++;
        }
        return probes.subList(0, end);
    }

    private static boolean served(List<Operation> probes, List<FaultRecord> faults) {
        List<Operation> known = answered(probes);
        // If a probe has been open for much longer than the last success took, a new outage may have begun.
        Operation last = known.get(known.size() - 1);
        boolean hangs = known.size() < probes.size() && probes.get(probes.size() - 1).t()
                - probes.get(known.size()).t() > Trials.SECOND + 2 * (last.end() - last.t());
        return !last.failed() && !hangs && openOutages(known, faults).findAny().isEmpty();
    }

    /** Returns whether enough probes of all regions together have succeeded since the last failure. */
    private static boolean confirmed(Collection<List<Operation>> regions) {
        List<List<Operation>> known = regions.stream().map(ProbeWatch::answered).toList();
        long lastFailure = known.stream().flatMap(List::stream).filter(Operation::failed).mapToLong(Operation::t).max()
                .orElse(0);
        long knownUntil = known.stream().mapToLong(probes -> probes.get(probes.size() - 1).t()).min().orElse(0);
        // A lone failure between successes suggests a partial outage.
        boolean suspect = known.stream().anyMatch(probes -> IntStream.range(1, probes.size() - 1).anyMatch(
                at -> probes.get(at).failed() && !probes.get(at - 1).failed() && !probes.get(at + 1).failed()));
        return known.stream().flatMap(List::stream).filter(probe -> probe.t() > lastFailure && probe.t() <= knownUntil)
                .count() >= (suspect ? PartialOutage.MAX_GAP : CONFIRMING_PROBES);
    }

    private void poll(long deadline, BooleanSupplier goal) {
        while (cluster.now() < deadline && !goal.getAsBoolean()) {
            cluster.advanceTo(Math.min(deadline, cluster.now() + plan.interval() / 2));
        }
    }

    boolean isRunning() {
        return running.isPresent();
    }

    /**
     * Stops the probes and begins to read their writes back.
     *
     * @param serves whether the cluster is expected to answer
     */
    void beginFinish(boolean serves) {
        if (finished == null) {
            running.ifPresent(probes -> finished = probes.finish(patience(serves)));
        }
    }

    /** Like {@link #beginFinish}, and waits for the read-back. */
    public void finish(boolean serves) {
        beginFinish(serves);
        running.ifPresent(probes -> await(cluster, finished));
        running = Optional.empty();
    }
}
