package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.input.ObjectiveSettings;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Probe;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a product's fault active while its waits grow. A product can answer again after a failover, and still be too
 * slow for its load until the node returns.
 */
final class QueueWatch {
    /** With a stated load, the waits must stay level for this long, and for this many probe intervals. */
    private static final long LEVEL_TIME = 6 * Trials.SECOND;
    private static final int LEVEL_INTERVALS = 10;
    /** Slow growth needs this long to prove, however short the RTO is. */
    private static final long MIN_PATIENCE = 30 * Trials.SECOND;

    private final Cluster cluster;
    private final Trials trials;
    private final Effect effect;
    private final FaultRecord fault;
    /** Empty for a built-in node or a simulation, whose trials are many and short. */
    private final Optional<Probes> probes;

    QueueWatch(Cluster cluster, Trials trials, Effect effect) {
        this.cluster = cluster;
        this.trials = trials;
        this.effect = effect;
        fault = TrialResult.fault(effect, cluster, "");
        probes = trials.isRealProduct() ? cluster.runningProbes() : Optional.empty();
    }

    /**
     * Waits until the waits are level, or until the RTO has passed. Call it once every region is served again.
     *
     * @return whether a probe of the meantime has failed
     */
    boolean awaitLevel() {
        if (probes.isEmpty()) {
            return false;
        }
        long begun = cluster.now();
        if (trials.settings().has(ObjectiveSettings.LOAD)) {
            cluster.advanceTo(Math.max(cluster.now(), servedSince() + levelTime()));
        }
        long deadline = Math.max(effect.inEffect() + trials.rtoWait(), cluster.now() + MIN_PATIENCE);
        cluster.activity().awaits("the waits of requests to stop growing", deadline);
        while (cluster.now() < deadline && isRising()) {
            cluster.advanceTo(Math.min(deadline, cluster.now() + trials.probeInterval()));
        }
        return cluster.now() > begun && connected().anyMatch(probe -> probe.t() >= begun && hasFailed(probe));
    }

    /** Call it just before the heal. */
    void judge(TrialOutcome outcome) {
        if (!keptGrowing()) {
            return;
        }
        // Nothing that came later excuses a failover that has missed the RTO by itself.
        boolean missedRto = servedSince() - effect.inEffect() > trials.rto();
        boolean doubtful = LoadLevel.lighter(trials).isPresent() || probes.get().isHostBusy();
        if (!doubtful || !missedRto) {
            outcome.queueGrew(doubtful);
        }
    }

    boolean keptGrowing() {
        if (probes.isEmpty()) {
            return false;
        }
        WaitGrowth waits = new WaitGrowth(connected());
        if (endsInFailures()) {
            return waits.hasRisen() || waits.hasRisenTo(probes.orElseThrow().plan().timeout());
        }
        return waits.hasRisen() && isRising();
    }

    private long levelTime() {
        return Math.max(LEVEL_TIME, LEVEL_INTERVALS * trials.probeInterval());
    }

    private boolean isRising() {
        return new WaitGrowth(connected()).isRising(cluster.now() - 2 * levelTime());
    }

    /** The waits stop growing when requests time out. */
    private boolean endsInFailures() {
        long since = cluster.now() - levelTime() - probes.orElseThrow().plan().timeout();
        return connected().anyMatch(probe -> probe.t() >= since && hasFailed(probe));
    }

    private static boolean hasFailed(Probe probe) {
        return probe.result() == Probe.Result.FAILED && probe.end() != Probes.OPEN;
    }

    /** Returns when the last of the regions that have written during the fault did so for the first time. */
    private long servedSince() {
        return connected().filter(probe -> probe.writes() && probe.result() == Probe.Result.OK)
                .collect(Collectors.toMap(Probe::client, Probe::end, Math::min)).values().stream()
                .reduce(effect.inEffect(), Math::max);
    }

    private Stream<Probe> connected() {
        return probes.orElseThrow().since(effect.inEffect()).stream()
                .filter(probe -> !fault.cutsOff(probe.client(), cluster.world().nodes()));
    }
}
