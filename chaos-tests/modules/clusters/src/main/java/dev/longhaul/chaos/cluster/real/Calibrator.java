package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.Calibration;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.ClusterView.NodeView;
import dev.longhaul.chaos.cluster.NodeRest;
import dev.longhaul.chaos.cluster.NodeRest.Echoes;
import dev.longhaul.results.record.TrialRecord.PairProbe;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Holds the measured against the configured round trip of each pair: one of the two nodes times echoes over both directed links. All pairs at
 * once, the median of 7 echoes. Pairs outside the tolerance are measured again, up to {@value #ROUNDS} times in all, by the last 9 of 50
 * echoes: a delay may have changed meanwhile, a process that has just started still interprets its code, and a busy machine delays echoes that
 * the link did not. A link that is not as configured fails every round.
 */
final class Calibrator {
    private static final Echoes FIRST = new Echoes(7, 2, 7);
    private static final Echoes AGAIN = new Echoes(50, 1, 9);
    private static final int ROUNDS = 6;
    private static final long PAUSE = 50_000_000;
    private static final long LEAST_TOLERANCE = 1_000_000;
    private static final double RELATIVE_TOLERANCE = 0.02;
    private static final long PATIENCE = 1_000_000_000;

    private final EmulatedLinks links;
    private final Optional<NodeRest> rest;
    private final List<ClusterNode> nodes;

    Calibrator(EmulatedLinks links, Optional<NodeRest> rest, List<ClusterNode> nodes) {
        this.links = links;
        this.rest = rest;
        this.nodes = nodes;
    }

    /** Where nodes time no echoes the links are as they were set and read back. */
    Calibration calibrate(ClusterView view) {
        // A trial ends with a calibration, and must not miss an error of the links in its last moments.
        links.check();
        if (rest.isEmpty()) {
            return new Calibration(List.of(), true, "not measured: this system's nodes cannot measure RTT");
        }
        return links.withoutLoss(() -> measureAll(view));
    }

    private Calibration measureAll(ClusterView view) {
        List<PairProbe> probes = new ArrayList<>();
        for (int a = 0; a < nodes.size(); a++) {
            for (int b = a + 1; b < nodes.size(); b++) {
                probes.add(result(a, b, -1));
            }
        }
        Predicate<PairProbe> pending = pair -> !pair.ok() && obstacle(pair, view).isEmpty();
        for (int round = 0; round < ROUNDS && probes.stream().anyMatch(pending); round++) {
            LockSupport.parkNanos(round * PAUSE);
            Echoes echoes = round == 0 ? FIRST : AGAIN;
            List<CompletableFuture<PairProbe>> running = probes.stream()
                    .map(pair -> pending.test(pair) ? measure(pair, echoes) : CompletableFuture.completedFuture(pair))
                    .toList();
            probes = running.stream().map(CompletableFuture::join).toList();
        }
        return judge(probes, view);
    }

    private CompletableFuture<PairProbe> measure(PairProbe pair, Echoes echoes) {
        long patience = PATIENCE + 4 * links.roundTrip(pair.a(), pair.b());
        return rest.orElseThrow().probe(nodes.get(pair.a()).rest(), pair.b(), echoes, patience)
                .thenApply(measured -> result(pair.a(), pair.b(), measured));
    }

    /** @param measured the RTT in nanoseconds, or -1 if there is none */
    private PairProbe result(int a, int b, long measured) {
        long configured = links.roundTrip(a, b);
        return new PairProbe(a, b, configured, measured, within(configured, measured));
    }

    /** Whether a round trip was measured and is within max(1 ms, 2 %) of what it should be. */
    static boolean within(long configured, long measured) {
        double tolerance = Math.max(LEAST_TOLERANCE, RELATIVE_TOLERANCE * configured);
        return measured >= 0 && Math.abs(measured - configured) <= tolerance;
    }

    /** Why a pair cannot be measured; empty if it can. */
    private String obstacle(PairProbe pair, ClusterView view) {
        for (int id : List.of(pair.a(), pair.b())) {
            NodeView node = view.node(id);
            if (!node.up() || node.paused()) {
                return "node " + id + " is " + (node.up() ? "paused" : "down");
            }
        }
        return links.isPartitioned(pair.a(), pair.b()) ? "a link between the nodes is blocked" : "";
    }

    private Calibration judge(List<PairProbe> probes, ClusterView view) {
        boolean valid = true;
        List<String> remarks = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        for (PairProbe probe : probes) {
            String obstacle = obstacle(probe, view);
            if (!obstacle.isEmpty()) {
                remarks.add(name(probe) + " not measured: " + obstacle);
            } else if (!probe.ok()) {
                valid = false;
                if (probe.measured() < 0) {
                    silent.add(name(probe));
                }
                remarks.add(name(probe) + (probe.measured() < 0
                        ? " did not answer the latency probe"
                        : String.format(java.util.Locale.ROOT, " has an RTT of %.2f ms instead of %.2f ms",
                                probe.measured() / 1e6, probe.configured() / 1e6)));
            }
        }
        return new Calibration(probes, valid, String.join("; ", remarks), String.join(", ", silent));
    }

    private static String name(PairProbe probe) {
        return "node pair " + probe.a() + "-" + probe.b();
    }
}
