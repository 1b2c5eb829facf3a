package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the write latency of a run that has concurrent clusters with that of a plain socket client. That client
 * writes to the same clusters twice: during Longhaul's measurement, and after all trials and a long warm-up. Needs an
 * idle host: run it with {@code .ci/full latency}.
 */
@Tag("acceptance")
@Timeout(180)
class LatencyBaselineAcceptance {
    private static final long MS = 1_000_000;
    /** Close to the interval of Longhaul's clients, but without a fixed phase to them. */
    private static final long INTERVAL = 47 * MS;

    @TempDir
    private Path runs;
    private final Map<String, Subject> subjects = new ConcurrentHashMap<>();
    private final List<Cluster> finished = new ArrayList<>();
    private int open;

    /** A topology's first measurement. Its client is in the leader's region, where errors weigh most. */
    private record Subject(Cluster cluster, int leader, CompletableFuture<Double> during,
            CompletableFuture<Double> afterwards) {
        String region() {
            return cluster.world().nodes().get(leader);
        }

        InetSocketAddress address() {
            return cluster.addresses().get(cluster.world().clients().indexOf(region())).get(leader);
        }
    }

    private static void assertLatencyWasMeasuredAlone(List<TrialRecord> trials) {
        assertThat(trials).filteredOn(trial -> trial.kind() == TrialKind.WRITES).isNotEmpty()
                .allSatisfy(own -> assertThat(trials).as("trials beside " + own.trial()).noneMatch(
                        other -> other != own && other.t() < own.phases().to()
                                && other.phases().end() > own.phases().from()));
    }

    @Test
    void theMedianIsWithinOneMillisecondOrFivePercentOfAnIndependentClient() throws IOException {
        RunConfig config = new RunProperties(Map.of("cluster", System.getProperty("latency.cluster", "containers"),
                "regions", "single-zone,us-eu-ap", "timeouts", "800-1200", "protection", "all", "suites",
                "TimeToLeader,WriteLatency", "faults", "kill", "trials", "3",
                "twin", "off", "concurrency", "2"))
                .run(1);
        Analysis analysis = new Experiment(config, System.out,
                () -> watched(BackendFactory.open(config.backend(), config.images()))).run(runs).analysis();

        assertThat(analysis.run().header().harnessFailures()).isEmpty();
        assertThat(analysis.cells()).hasSize(2);
        assertLatencyWasMeasuredAlone(analysis.run().trials());
        SoftAssertions.assertSoftly(softly -> analysis.cells().forEach(cell -> {
            Subject subject = subjects.get(cell.cell().world());
            double reported = cell.writes().stream()
                    .filter(route -> route.client().equals(subject.region()) && route.leader().equals(route.client()))
                    .findFirst().orElseThrow(() -> new AssertionError("no write latency: is the host busy?"))
                    .latency().median().orElseThrow().value() / MS;
            double during = subject.during().join();
            double afterwards = subject.afterwards().join();
            System.out.printf("%s: Longhaul %.2f ms, independent client %.2f ms meanwhile and %.2f ms afterwards%n",
                    cell.cell().world(), reported, during, afterwards);
            for (double independent : List.of(during, afterwards)) {
                softly.assertThat(reported).isCloseTo(independent, within(Math.max(1, 0.05 * independent)));
            }
        }));
    }

    private Backend watched(Backend backend) {
        return Proxies.proxy(Backend.class, (proxy, method, arguments) -> {
            if (!method.getName().equals("cluster")) {
                return method.invoke(backend, arguments);
            }
            synchronized (finished) {
                open++;
            }
            return watched((Cluster) method.invoke(backend, arguments));
        });
    }

    private Cluster watched(Cluster cluster) {
        return Proxies.proxy(Cluster.class, (proxy, method, arguments) -> {
            if (method.getName().equals("close")) {
                closeWhenAllHaveFinished(cluster);
                return null;
            }
            if (method.getName().equals("suspendSpares")) {
                Subject subject = new Subject(cluster, cluster.view().leader(), new CompletableFuture<>(),
                        new CompletableFuture<>());
                if (subjects.putIfAbsent(cluster.world().name(), subject) == null) {
                    subject.during().completeAsync(() -> median(subject.address(), INTERVAL, 2000 * MS));
                }
            }
            return method.invoke(cluster, arguments);
        });
    }

    private void closeWhenAllHaveFinished(Cluster closing) {
        synchronized (finished) {
            finished.add(closing);
            if (--open > 0) {
                return;
            }
            subjects.values().stream().filter(subject -> finished.contains(subject.cluster())).forEach(subject -> {
                Cluster cluster = subject.cluster();
                cluster.handOver(subject.leader());
                cluster.await(cluster.now() + 10_000 * MS, view -> view.leader() == subject.leader());
                // A new leader refuses writes until its first commit.
                cluster.advanceTo(cluster.now() + 1000 * MS);
                median(subject.address(), 0, 5000 * MS);
                subject.afterwards().complete(median(subject.address(), INTERVAL, 7000 * MS));
            });
            finished.forEach(Cluster::close);
            finished.clear();
        }
    }

    /** Writes over one connection for {@code length} nanoseconds, and returns the median latency in milliseconds. */
    private static double median(InetSocketAddress node, long interval, long length) {
        byte[] request = "PUT /kv/independent HTTP/1.1\r\nHost: node\r\nContent-Length: 5\r\n\r\nvalue"
                .getBytes(StandardCharsets.US_ASCII);
        List<Long> latencies = new ArrayList<>();
        try (Socket socket = new Socket(node.getAddress(), node.getPort())) {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(10_000);
            BufferedReader in = new BufferedReader(
                    new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            for (long end = System.nanoTime() + length; System.nanoTime() < end;) {
                long sent = System.nanoTime();
                socket.getOutputStream().write(request);
                String status = in.readLine();
                latencies.add(System.nanoTime() - sent);
                assertThat(status).contains(" 200 ");
                skipResponse(in);
                LockSupport.parkNanos(sent + interval - System.nanoTime());
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        latencies.sort(null);
        return (double) latencies.get(latencies.size() / 2) / MS;
    }

    private static void skipResponse(BufferedReader in) throws IOException {
        long body = 0;
        for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
            String[] header = line.split(": *", 2);
            body = header[0].equalsIgnoreCase("content-length") ? Long.parseLong(header[1]) : body;
        }
        assertThat(in.skip(body)).isEqualTo(body);
    }
}
