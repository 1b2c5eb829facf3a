package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.product.cluster.Preflight.Needed;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.request.Dialect;
import dev.longhaul.chaos.product.request.Heard;
import java.io.IOException;
import java.time.Duration;

/**
 * Puts a descriptor to the proof at a cluster that runs. Where both contradict each other the descriptor is to blame, and nothing that was read by it
 * counts.
 */
final class DescriptorProof {
    private static final long LEAST_WITHIN = 30_000_000_000L;
    /** Of longest timeouts, for the first leader. */
    private static final int ELECTIONS = 10;

    private static final long STAYS_WRONG = 4_000_000_000L;

    private final DescribedNodes cluster;
    private final Preflight preflight;
    private final Recognition recognition;
    private final boolean isLed;

    DescriptorProof(DescribedNodes cluster, int size) {
        this(cluster, size, STAYS_WRONG);
    }

    /** @param staysWrong nanoseconds for which the cluster has to contradict it, from the first time on */
    DescriptorProof(DescribedNodes cluster, int size, long staysWrong) {
        this.cluster = cluster;
        Blame blame = new Blame(cluster.system(), cluster.setUp::shown, cluster::named);
        boolean installed = cluster instanceof InstalledNodes;
        boolean looked = cluster.stay().isEmpty() && cluster.system().tellsWhoLeads();
        isLed = !cluster.system().roles().leaderless();
        preflight = new Preflight(blame, new Needed(isLed && (installed || looked), isLed && installed), size,
                staysWrong, this::hear);
        recognition = new Recognition(cluster, size, 2 * staysWrong);
    }

    private Heard hear(int node, Call call, Duration within) throws IOException, InterruptedException {
        return new DirectCall(cluster, node, call, within).check(Dialect.kind(call).text());
    }

    /** Before anything is measured. */
    void first() {
        play(() -> {
            long within = Math.max(LEAST_WITHIN,
                    ELECTIONS * cluster.system().timing().map(timing -> timing.usual().max()).orElse(0L));
            preflight.run(within);
            if (isLed && cluster.life(0).isPresent()) {
                recognition.awaitFirst(() -> preflight.leaders(within));
            }
        });
    }

    /** Checks only the clients' requests, on a cluster that has been running for a while. */
    void requests() throws InterruptedException {
        preflight.run(2 * STAYS_WRONG);
    }

    /** When a fault is over: whether a leader that has changed was read as one. A system that has none is no matter of its descriptor. */
    void afterFault() {
        if (!isLed) {
            return;
        }
        play(() -> {
            if (cluster.life(0).isPresent()) {
                recognition.awaitNext(preflight::leaderAfterFault);
            } else {
                preflight.leaderAfterFault();
            }
        });
    }

    private interface Part {
        void play() throws InterruptedException;
    }

    private void play(Part part) {
        try {
            part.play();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SystemFailure("interrupted while looking for the leader of " + cluster.system().name(),
                    interrupted);
        }
    }
}
