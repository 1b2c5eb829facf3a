package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.NodeRest.Echoes;
import dev.longhaul.chaos.cluster.builtin.OwnSystem;
import dev.longhaul.chaos.cluster.network.Impairment;
import dev.longhaul.chaos.cluster.runtime.NodeProcess;
import dev.longhaul.chaos.cluster.runtime.NodeRuntime;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.links.LinkException;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.Overhead;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Timeouts;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Two built-in nodes that measure a network's overhead by timing echoes to each other. They never start an election,
 * nothing of them is recorded, and they are gone with their data before the cluster's own nodes start.
 */
final class GaugeNodes implements OverheadGauge.Bench {
    /** Fewer nodes have no link between them. */
    static final int COUNT = 2;
    private static final long HOUR = 3_600_000_000_000L;
    private static final NodeOptions NEVER = new NodeOptions(new Timeouts(HOUR, HOUR, HOUR / 10), "all");
    private static final Echoes ECHOES = new Echoes(25, 1, 15);
    private static final long ECHOES_WITHIN = 1_000_000_000;
    private static final long WITHIN = 30_000_000_000L;
    private static final Duration STATUS_WITHIN = Duration.ofSeconds(1);
    private static final long LOOK = 10_000_000;
    private static final long PAUSE = 300_000_000;
    /** Other clusters start no process for so long. */
    private static final long QUIET = 10_000_000_000L;

    private final String cluster;
    private final RealBackend backend;
    private final NodeRuntime runtime;
    private final EmulatedLinks links;
    private final OwnSystem system;
    private final List<NodeProcess> bodies = new ArrayList<>();

    /** @param system the built-in node, on the ports to which the links lead */
    GaugeNodes(String cluster, RealBackend backend, OwnSystem system, NodeRuntime runtime,
            EmulatedLinks links) {
        this.cluster = cluster;
        this.backend = backend;
        this.runtime = runtime;
        this.links = links;
        this.system = system;
    }

    /**
     * Measures links that are connected and have no delay yet.
     *
     * @throws ClusterFailure if the nodes do not start, or the links do not apply their delays
     */
    Overhead measure() {
        try {
            try {
                start();
                backend.gate().quiet(cluster, QUIET);
                return OverheadGauge.measure(this);
            } finally {
                stop();
            }
        } catch (LinkException e) {
            throw new ClusterFailure("cannot set the link delays of cluster " + cluster + ": " + e.getMessage(), e);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ClusterFailure("interrupted while measuring the links of cluster " + cluster, interrupted);
        } finally {
            backend.gate().loud(cluster);
        }
    }

    private void start() throws InterruptedException {
        StartGate.Permit permit = backend.gate().start(cluster);
        try {
            Deployment deployment = system.deploy(new ClusterGround(COUNT, runtime, links), NEVER, new Streams(0));
            for (int node = 0; node < COUNT; node++) {
                bodies.add(runtime.start(node, deployment.launch(node)));
            }
            for (int node = 0; node < COUNT; node++) {
                awaitRehearsed(node);
            }
        } finally {
            permit.close();
        }
    }

    /** One that goes on rehearsing all that time has answered at least. */
    private void awaitRehearsed(int node) throws InterruptedException {
        long begun = System.nanoTime();
        while (!backend.rest().rehearsed(rest(node))) {
            if (!bodies.get(node).alive()) {
                throw failed(node, "exited unexpectedly with " + bodies.get(node).end());
            }
            if (System.nanoTime() - begun > WITHIN) {
                if (backend.rest().status(rest(node), STATUS_WITHIN).isPresent()) {
                    return;
                }
                throw failed(node, "did not respond within 30 s");
            }
            TimeUnit.NANOSECONDS.sleep(LOOK);
        }
    }

    private ClusterFailure failed(int node, String how) {
        return new ClusterFailure(
                Reason.own("node " + node + " of cluster " + cluster + " " + how)
                        .quoting(". Last output: " + runtime.logs(node)));
    }

    @Override
    public void delay(long there, long back) {
        runtime.network().impair(
                Map.of(LinkId.nodes(0, 1), Impairment.delay(there), LinkId.nodes(1, 0), Impairment.delay(back)));
    }

    @Override
    public long roundTrip() {
        return backend.rest().probe(rest(0), 1, ECHOES, ECHOES_WITHIN).join();
    }

    private InetSocketAddress rest(int node) {
        return runtime.address(node, system.clientPort()).direct().orElseThrow();
    }

    @Override
    public void pause() {
        LockSupport.parkNanos(PAUSE);
    }

    private void stop() throws InterruptedException {
        try {
            List<NodeProcess> running = bodies.stream().filter(NodeProcess::alive).toList();
            running.forEach(NodeProcess::kill);
            for (NodeProcess body : running) {
                body.awaitDeath();
            }
        } finally {
            IntStream.range(0, COUNT).forEach(runtime::wipe);
        }
    }
}
