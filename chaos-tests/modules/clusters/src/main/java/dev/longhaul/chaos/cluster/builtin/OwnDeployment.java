package dev.longhaul.chaos.cluster.builtin;

import dev.longhaul.chaos.client.OwnDialect;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.cluster.DataStore;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.StoredSecret;
import dev.longhaul.chaos.cluster.Watch;
import dev.longhaul.chaos.cluster.Withdrawable;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.record.Timeouts;
import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One cluster of Longhaul's own nodes. */
record OwnDeployment(OwnSystem system, Ground ground, NodeOptions options, Streams random) implements Deployment {
    private static final long REHEARSED_WITHIN = 10_000_000_000L;
    private static final long REHEARSED_ASKED_MILLIS = 20;
    private static final Duration STATUS_WITHIN = Duration.ofSeconds(1);
    private static final Duration HANDED_OVER_WITHIN = Duration.ofSeconds(10);

    @Override
    public Launch launch(int node) {
        List<String> arguments = new ArrayList<>(List.of(Integer.toString(node), "--peers", peers(node),
                "--protection", options.protections().text(),
                "--follower",
                "redirect", "--fault-injection", "on", "--seed",
                Long.toString(random.named("node " + node).seed() >>> 1), "--listen",
                ground.listen(node, system.peer()), "--rest", ground.listen(node, system.client()), "--data-dir",
                ground.data(node)));
        arguments.addAll(members("--learners", NodeRole.NON_VOTER));
        arguments.addAll(members("--witnesses", NodeRole.WITNESS));
        NodeOptions own = options.of(node);
        arguments.addAll(timeouts(own.timeouts()));
        arguments.addAll(own.tuning().arguments());
        return options.fill().map(system::startFor).orElse(system.start()).with(arguments);
    }

    private List<String> members(String flag, NodeRole role) {
        String ids = ground.nodesWith(role).stream().map(String::valueOf).collect(Collectors.joining(","));
        return ids.isEmpty() ? List.of() : List.of(flag, ids);
    }

    private static List<String> timeouts(Timeouts timeouts) {
        return timeouts.adaptive()
                ? List.of("--election-timeout", Timeouts.ADAPTIVE_TEXT)
                : List.of("--election-timeout", millis(timeouts.min()) + "-" + millis(timeouts.max()), "--heartbeat",
                        millis(timeouts.heartbeat()));
    }

    private String peers(int node) {
        return IntStream.range(0, ground.size())
                .mapToObj(peer -> peer + "=" + ground.dialled(node, peer, system.peer()))
                .collect(Collectors.joining(","));
    }

    private static String millis(long nanos) {
        return BigDecimal.valueOf(nanos, 6).stripTrailingZeros().toPlainString();
    }

    private InetSocketAddress rest(int node) {
        return ground.reached(node, system.client());
    }

    @Override
    public Watch watch(int node) {
        return new OwnWatch(rest(node), system.clocks());
    }

    /** What a node plays after its start takes the processor: no other may start meanwhile, and no fault may count. */
    @Override
    public void settle(int node, Watch.Running life) throws InterruptedException {
        long begun = System.nanoTime();
        while (life.alive() && System.nanoTime() - begun < REHEARSED_WITHIN && !system.nodes().rehearsed(rest(node))) {
            Thread.sleep(REHEARSED_ASKED_MILLIS);
        }
    }

    /** A node reads its whole snapshot before it answers, so it gets another second for each 10 MB of a fill. */
    @Override
    public long startsWithin() {
        return Deployment.super.startsWithin() + options.fill().map(fill -> 100 * fill.bytes()).orElse(0L);
    }

    @Override
    public boolean answers(int node, Duration patience) {
        return system.nodes().status(rest(node), patience).isPresent();
    }

    @Override
    public boolean waitsToVote(int node) {
        return ground.role(node).votes()
                && system.nodes().status(rest(node), STATUS_WITHIN).filter(status -> status.has("waits_for"))
                        .isPresent();
    }

    @Override
    public boolean handOver(int leader, int to) {
        return ok(leader, "POST", "/leader?to=" + to, "", HANDED_OVER_WITHIN).isPresent();
    }

    @Override
    public Optional<DataStore> store() {
        return Optional.of(new OwnStore(system, ground));
    }

    @Override
    public List<Withdrawable> withdrawables() {
        return List.of(new StoredSecret(this::put, this::get, false), new StoredSecret(this::put, this::get, true));
    }

    private boolean put(int node, String key, String value, Duration timeout) {
        return ok(node, "PUT", "/kv/" + key, value, timeout).isPresent();
    }

    private String get(int node, String key, boolean local, Duration timeout) {
        return ok(node, "GET", "/kv/" + key + (local ? "?stale=true" : ""), "", timeout).orElse("");
    }

    /** Sends a request, and returns the body of the response if its status is 200. */
    private Optional<String> ok(int node, String method, String path, String body, Duration timeout) {
        return system.nodes().ask(rest(node), method, path, body, timeout)
                .filter(answer -> answer.statusCode() == 200).map(HttpResponse::body);
    }

    @Override
    public Transport.Maker clients(Wires wires) {
        return wires.http(new OwnDialect());
    }
}
