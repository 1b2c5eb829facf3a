package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.fault.Effect;
import java.util.List;
import java.util.Optional;

/** Keeps some probes with a partitioned leader until the heal, so that the run shows whether it goes on serving. */
final class OldLeaderWatch {
    /** A stale leader that still serves after this long has shown enough. Its split-brain is then a lower bound. */
    private static final long MAX_WAIT = 10 * Trials.SECOND;
    /** It has stopped once it has served nothing for this many probe intervals, and for a second. */
    private static final int SILENT_INTERVALS = 3;

    private final Cluster cluster;
    private Optional<Probes> probes = Optional.empty();
    private List<Integer> partitioned = List.of();

    OldLeaderWatch(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Starts if a fault has separated a running leader from the other nodes, and probes are running. */
    void faultBegan(Effect fault) {
        Optional<Integer> leader = cluster.aimedAt().leaders().stream().filter(fault.nodes()::contains).findFirst();
        List<String> clients = cluster.world().clients();
        if (leader.isEmpty() || clients.isEmpty() || !fault.fault().kind().nature().partitionsTheLeader()) {
            return;
        }
        int client = Math.max(0, clients.indexOf(cluster.world().nodes().get(leader.get())));
        // The clients of a Compose project know only its endpoints, which may all be on the other side.
        Optional<Integer> entry = cluster.entries(client, leader.get()).stream().filter(fault.nodes()::contains)
                .findFirst();
        if (entry.isPresent()) {
            partitioned = fault.nodes();
            probes = cluster.runningProbes();
            probes.ifPresent(running -> running.stayWithOldLeader(client, entry.get()));
        }
    }

    /** Holds the fault while the old leader serves beside a successor, so that the probes can see that end. */
    void awaitSilence() {
        if (probes.isEmpty() || partitioned.containsAll(cluster.view().leaders())) {
            return;
        }
        long interval = probes.get().plan().interval();
        long silence = Trials.SECOND + SILENT_INTERVALS * interval;
        long deadline = cluster.now() + MAX_WAIT;
        while (cluster.now() < deadline && hasServedWithin(silence)) {
            cluster.advanceTo(cluster.now() + interval);
        }
    }

    private boolean hasServedWithin(long nanos) {
        long served = probes.orElseThrow().lastServedByOldLeader();
        return served > 0 && cluster.now() - served < nanos;
    }

    void stop() {
        probes.ifPresent(Probes::leaveOldLeader);
        probes = Optional.empty();
    }
}
