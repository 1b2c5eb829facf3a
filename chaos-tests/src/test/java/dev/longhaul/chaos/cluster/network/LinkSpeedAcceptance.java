package dev.longhaul.chaos.cluster.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.cluster.SharedBackend;
import dev.longhaul.chaos.cluster.real.RealBackend;
import dev.longhaul.chaos.cluster.runtime.ContainerRuntime;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.container.PodSet;
import dev.longhaul.links.packet.RouterClient;
import dev.longhaul.links.packet.RouterReport;
import dev.longhaul.regions.LinkId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.DockerClientFactory;

/**
 * The benchmark of the packet router beside Toxiproxy, each in its container as in a run. The two take turns, so that
 * the host's noise affects both alike. It needs an idle Linux host with a local engine.
 */
@Timeout(900)
class LinkSpeedAcceptance {
    private static final LinkId THERE = LinkId.nodes(0, 1);
    private static final long MILLI = 1_000_000;
    private static final int TURNS = Integer.getInteger("bench.turns", 7);
    private static final double TOLERANCE_MILLIS = 0.2;
    private static final int REQUIRED_RATE = 40_000;
    private static final int RATE_STEP = 20_000;
    /** As in a run with an election timeout of 1 s. */
    private static final long STALL_THRESHOLD = 100 * MILLI;
    private static final long CHECK_MILLIS = 200;

    /** The delay errors in milliseconds, and the CPU time in percent of a core. */
    private record Turn(double p50, double p99, double cpu) {}

    /** Two {@link Meter} nodes, and the process between them. */
    private static final class Bench implements AutoCloseable {
        private final RelayCluster cluster;
        private Network network;
        private PodSet pods;
        private ProcessHandle gateway;

        Bench(LinkServer server) {
            cluster = new RelayCluster((RealBackend) SharedBackend.ofContainers(server));
        }

        void start() throws IOException {
            network = cluster.start(List.of(THERE, THERE.reversed()), Meter.class);
            pods = ((ContainerRuntime) cluster.runtime()).pods();
            gateway = ProcessHandle.of(DockerClientFactory.lazyClient()
                    .inspectContainerCmd(Containers.gateway(pods)).exec().getState().getPidLong()).orElseThrow();
        }

        void delay(int millis) {
            Impairment delay = Impairment.delay(millis * MILLI);
            network.impair(Map.of(THERE, delay, THERE.reversed(), delay));
        }

        Socket command(int node, String command) throws IOException {
            Socket socket = cluster.control(node);
            new DataOutputStream(socket.getOutputStream()).writeUTF(command);
            return socket;
        }

        static String answer(Socket command) throws IOException {
            try (command) {
                return new DataInputStream(command.getInputStream()).readUTF();
            }
        }

        long cpuNanos() {
            return gateway.info().totalCpuDuration().orElseThrow().toNanos();
        }

        long datagrams() throws IOException {
            return Long.parseLong(answer(command(1, "count")));
        }

        Turn turn(int millis) throws IOException {
            delay(millis);
            long cpu = cpuNanos();
            Socket receiving = command(1, "receive");
            answer(command(0, "send " + cluster.address(THERE)));
            String[] times = answer(receiving).split(" ");
            return new Turn(Long.parseLong(times[0]) / 1e6 - millis, Long.parseLong(times[1]) / 1e6 - millis,
                    (cpuNanos() - cpu) / 1e7 * Meter.MESSAGES_PER_SECOND / Meter.MESSAGES);
        }

        @Override
        public void close() {
            cluster.close();
        }
    }

    @Test
    void theRouterIsAsPreciseAsToxiproxyNeedsLessCpuAndCarriesItsPacketRate() throws IOException {
        SoftAssertions targets = new SoftAssertions();
        ScheduledExecutorService checks = Executors.newSingleThreadScheduledExecutor();
        try (Bench router = new Bench(LinkServer.PACKETS); Bench toxiproxy = new Bench(LinkServer.TOXIPROXY)) {
            router.start();
            toxiproxy.start();
            router.pods.router().watch(STALL_THRESHOLD);
            checks.scheduleWithFixedDelay(router.network::check, 0, CHECK_MILLIS, TimeUnit.MILLISECONDS);
            System.out.println("| Delay | Link | Error, p50 | Error, p99 | CPU time |\n" + "| --- ".repeat(5) + "|");
            compare(10, router, toxiproxy, targets);
            compare(75, router, toxiproxy, targets);
            checks.shutdown();
            System.out.println("\n| Packets a second | Lost | More than 10 ms late | CPU time |\n"
                    + "| --- ".repeat(4) + "|");
            int rate = REQUIRED_RATE;
            while (carries(router, rate)) {
                rate += RATE_STEP;
            }
            targets.assertThat(rate).as("the first packet rate that failed").isGreaterThan(REQUIRED_RATE);
        } finally {
            checks.shutdown();
        }
        targets.assertAll();
    }

    private static void compare(int millis, Bench router, Bench toxiproxy, SoftAssertions targets) throws IOException {
        List<Turn> routerTurns = new ArrayList<>();
        List<Turn> proxyTurns = new ArrayList<>();
        for (int turn = 0; turn < TURNS; turn++) {
            routerTurns.add(router.turn(millis));
            proxyTurns.add(toxiproxy.turn(millis));
        }
        Turn ours = summarize(millis, "Packet router", routerTurns);
        Turn theirs = summarize(millis, "Toxiproxy", proxyTurns);
        targets.assertThat(ours.p50()).as("p50 at %d ms", millis).isBetween(0.0, theirs.p50() + TOLERANCE_MILLIS);
        targets.assertThat(ours.p99()).as("p99 at %d ms", millis).isBetween(0.0, theirs.p99() + TOLERANCE_MILLIS);
        targets.assertThat(ours.cpu()).as("CPU time at %d ms", millis).isLessThan(theirs.cpu());
    }

    /** The kernel counts CPU time in steps of 10 ms, so the mean is more precise than the median. */
    private static Turn summarize(int millis, String name, List<Turn> turns) {
        Turn summary = new Turn(median(turns, Turn::p50), median(turns, Turn::p99),
                turns.stream().mapToDouble(Turn::cpu).average().orElseThrow());
        System.out.printf(Locale.ROOT, "| %d ms | %s | %.2f ms | %.2f ms | %.1f%% |%n", millis, name, summary.p50(),
                summary.p99(), summary.cpu());
        return summary;
    }

    private static double median(List<Turn> turns, ToDoubleFunction<Turn> figure) {
        return turns.stream().mapToDouble(figure).sorted().toArray()[turns.size() / 2];
    }

    /** Prints a row, and returns whether the sender has achieved this rate and the router has lost nothing. */
    private static boolean carries(Bench bench, int rate) throws IOException {
        RouterClient router = bench.pods.router();
        bench.delay(10);
        router.watch(10 * MILLI);
        long before = bench.datagrams();
        long cpu = bench.cpuNanos();
        Socket flood = bench.command(0, "flood " + bench.cluster.address(THERE) + " " + rate);
        long sent = Long.parseLong(Bench.answer(flood));
        RouterReport report = router.report();
        await("every packet is delivered or reported as dropped").atMost(Duration.ofSeconds(10))
                .untilAsserted(() -> assertThat(bench.datagrams() - before + report.droppedPackets()).isEqualTo(sent));
        System.out.printf(Locale.ROOT, "| %,d | %,d | %,d | %.0f%% |%n", sent / Meter.FLOOD_SECONDS,
                report.droppedPackets(), report.latePackets(), (bench.cpuNanos() - cpu) / 1e7 / Meter.FLOOD_SECONDS);
        return report.droppedPackets() == 0 && sent > 0.99 * rate * Meter.FLOOD_SECONDS;
    }
}
