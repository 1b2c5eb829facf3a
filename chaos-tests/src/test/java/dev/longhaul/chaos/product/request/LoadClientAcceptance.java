package dev.longhaul.chaos.product.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.chaos.client.CpuTicks;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.client.OpenLoopLoad;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.client.application.Application;
import dev.longhaul.chaos.client.application.ClientHost;
import dev.longhaul.chaos.client.application.LoadWindow;
import dev.longhaul.chaos.client.application.Session;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.SharedBackend;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.host.Optimiser;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Measurement;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Benchmarks the application's HTTP client beside vegeta and wrk. Run it with {@code .ci/full client}. */
@Tag("acceptance")
@Timeout(300)
class LoadClientAcceptance {

    private static final long SECOND = 1_000_000_000;
    private static final int RATE = 10_000;
    private static final int SECONDS = 5;

    @TempDir
    private Path folder;

    @Test
    void requestsPerCpuSecondAgainstATrivialServer() throws Exception {
        // As in a run.
        Optimiser.leaveOut();
        Process server = startServer();
        EventLoop loop = OpenLoopLoad.thread("benchmark").next();
        try {
            int port = Integer.parseInt(server.inputReader().readLine());
            String url = "http://127.0.0.1:" + port + "/v1/kv/data/fast";
            load(host(loop, port, "fast"), RATE);
            for (int round = 0; round < 3; round++) {
                double before = ownCpu();
                assertThat(load(host(loop, port, "fast"), RATE).requests().succeeded()).isGreaterThan(RATE * 4);
                double ours = RATE * (SECONDS + 1) / (ownCpu() - before);
                double vegeta = vegeta(url, RATE, "").get("requests").asDouble() / childCpu();
                double wrk = Double.parseDouble(timed("wrk -t1 -c16 -d" + SECONDS + "s " + url)
                        .replaceFirst("(?s).*\\s(\\d+) requests in.*", "$1")) / childCpu();
                System.out.printf(Locale.ROOT, "Requests per CPU second: Longhaul %.0f, vegeta %.0f (%.2fx), wrk %.0f"
                        + " (%.2fx)%n", ours, vegeta, ours / vegeta, wrk, ours / wrk);
            }
            Measurement.LoadStep distant = load(host(loop, port, "slow"), 5000);
            System.out.println("With 200 ms per request: " + distant);
            assertThat(distant.passed()).isTrue();
        } finally {
            server.destroyForcibly().waitFor();
            loop.shutdownGracefully();
        }
    }

    @Test
    void theMedianOnOpenBaoAgreesWithVegeta() throws Exception {
        DescribedSystem openbao = Containers.system("openbao").withQuietLogs(false);
        try (Cluster cluster = SharedBackend.ofContainers(LinkServer.PACKETS).cluster(World.load("us-eu-ap"), openbao,
                new NodeOptions(openbao.usual().orElseThrow(), "all"), new Streams(1), line -> {})) {
            cluster.await(cluster.now() + 60 * SECOND, view -> view.recognisedLeader().isPresent());
            ClientHost host = cluster.clientHost(List.of(), RATE).orElseThrow();
            load(host, 300);
            List<Measurement.Requests> ours = window(host, 90).byRegion();
            for (int client = 0; client < ours.size(); client++) {
                InetSocketAddress leader = cluster.addresses().get(client).get(cluster.view().leader());
                long theirs = vegeta("http://" + leader.getHostString() + ":" + leader.getPort() + "/v1/kv/data/set-up",
                        90, "X-Vault-Token: " + cluster.secrets().get("token")).at("/latencies/50th").asLong();
                System.out.printf(Locale.ROOT, "Median read from %s: Longhaul %.2f ms, vegeta %.2f ms%n",
                        cluster.world().clients().get(client), ours.get(client).p50() / 1e6, theirs / 1e6);
                assertThat(ours.get(client).p50()).isCloseTo(theirs, within(Math.max(1_000_000, theirs / 10)));
            }
        }
    }

    /** The server prints its port. It delays the keys that contain "slow". */
    private Process startServer() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("server.go"), """
                package main
                import ("fmt"; "net"; "net/http"; "strings"; "time")
                func main() {
                    listener, _ := net.Listen("tcp", "127.0.0.1:0")
                    fmt.Println(listener.Addr().(*net.TCPAddr).Port)
                    http.Serve(listener, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
                        if strings.Contains(r.URL.Path, "slow") { time.Sleep(200 * time.Millisecond) }
                        w.Write([]byte(`{"is_self":true}`))
                    }))
                }
                """);
        timed("go build server.go");
        return new ProcessBuilder(folder.resolve("server").toString()).start();
    }

    /** The requests go through OpenBao's descriptor, as they do in a run. */
    private static ClientHost host(EventLoop loop, int port, String keyPrefix) {
        SystemDescriptor system = SystemFiles.load("openbao");
        List<InetSocketAddress> nodes = List.of(new InetSocketAddress("127.0.0.1", port));
        Dialect dialect = new Dialect(system.operations(), Map.of("secret.token", "none"), ClusterNames::nodeIn);
        LoadSite site = new LoadSite("c1", List.of(new LoadSite.ClientSite("here", List.of(0L))), System::nanoTime,
                () -> "t1", () -> 0, line -> {});
        return new ClientHost(site, new Connectors(new Contact(system, nodes, Map::of, Optional.empty()))
                .clients(new Wires(loop, System::nanoTime, List.of(nodes)), dialect), loop, keyPrefix, CpuTicks::read,
                line -> {}, List.of());
    }

    private static Measurement.LoadStep load(ClientHost host, int rate) {
        return window(host, rate).asStep(Application.READ);
    }

    private static LoadWindow window(ClientHost host, int rate) {
        try (Session session = new Session(host, Application.PLAIN, 10 * RATE)) {
            session.prime(Application.READ).join();
            return session.load(new LoadWindow.Plan(Map.of(Application.READ, 1.0), rate, SECONDS * SECOND,
                    new LoadWindow.Limits(SECOND, 0), false)).join();
        }
    }

    private JsonNode vegeta(String url, int rate, String header) throws IOException, InterruptedException {
        Files.writeString(folder.resolve("targets"), "GET " + url + "\n" + header + "\n");
        JsonNode report = new ObjectMapper()
                .readTree(timed("vegeta attack -targets=targets -output=results -rate=" + rate
                        + " -duration=" + SECONDS + "s; vegeta report -type=json results"));
        assertThat(report.get("success").asDouble()).isEqualTo(1);
        return report;
    }

    /** Returns the output of some commands, and keeps the CPU time of the first. */
    private String timed(String commands) throws IOException, InterruptedException {
        Process shell = new ProcessBuilder("bash", "-ec", "LC_ALL=C TIMEFORMAT='%U %S'; time " + commands)
                .directory(folder.toFile()).redirectError(folder.resolve("cpu").toFile()).start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as(Files.readString(folder.resolve("cpu"))).isZero();
        return output;
    }

    private double childCpu() throws IOException {
        return Stream.of(Files.readString(folder.resolve("cpu")).split(" ")).mapToDouble(Double::parseDouble).sum();
    }

    private static double ownCpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
    }
}
