package dev.longhaul.chaos.product.descriptor;

import com.sun.net.httpserver.HttpExchange;
import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.ClientSessions;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.container.compose.ComposeProject;
import dev.longhaul.chaos.product.cluster.DescribedNodes;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.cluster.MadeUpStore;
import dev.longhaul.chaos.product.draft.Drafts;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.chaos.product.tuning.ProductSettings;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Probe;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Sends the requests of a Compose project's file to a local server, through the clients' own transport. */
public final class MockedProject implements AutoCloseable {
    static final long TIMEOUT = TimeUnit.SECONDS.toNanos(30);

    public final List<String> requests = new CopyOnWriteArrayList<>();
    final List<String> reasons = new CopyOnWriteArrayList<>();
    public final DescribedNodes cluster;
    private final MadeUpStore server = new MadeUpStore();
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private Optional<ClientSessions> sessions = Optional.empty();

    public MockedProject(ComposeProject project, String text, BiFunction<HttpExchange, String, String> product)
            throws IOException {
        server.answerWith((exchange, body) -> {
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            return product.apply(exchange, body);
        });
        cluster = DescribedSystem.load("etcd")
                .deploy(new ClusterNames(descriptor(project, text), server, "run", Optional.empty()));
    }

    public static ComposeProject of(String image) {
        return Drafts.project(Drafts.parse("{name: p, services: {safe: {image: '" + image + "', scale: 3}}}"));
    }

    public static SystemDescriptor descriptor(ComposeProject project, String text) {
        Fields file = Fields.of("f", "", Yaml.parse("f", text), ComposeReader.KEYS);
        Fields clients = file.fields("clients", ComposeReader.CLIENTS);
        ComposePlacement placement = new ComposePlacement(file, project, World.load("us-eu-ap"));
        Set<String> secrets = new HashSet<>();
        ComposeRequests own = new ComposeRequests(file, clients, placement, secrets,
                placement.connect(clients).get(ComposeFile.ANY_REGION));
        SystemDescriptor base = SystemFiles.load("etcd");
        return new SystemDescriptor("safe", "", "", "", false, base.processes(), Map.of(), Map.of(), Optional.empty(),
                base.ready(), own.steps(), base.roles(), own.operations(), Optional.empty(), Optional.empty(),
                Optional.empty(), Requirements.NONE, List.of(), OptionalLong.empty(), base.spots(), Map.of(),
                Optional.empty(), Procedures.only(() -> DescribedApplication.PLAIN, Map.of(),
                        ClientSetup.read(file, clients, secrets, own.steps())),
                "", ProductSettings.NONE);
    }

    /** Sends each step once. */
    public void setUp(Map<String, String> commandOutputs) throws InterruptedException {
        cluster.setUp.through((node, asked, within) -> asked.method().equals("EXEC")
                ? HttpAnswer.of(200, commandOutputs.get(asked.path()))
                : cluster.send(node, asked, within), ClusterNames::node).run(() -> false);
    }

    public String put(String key, String value) {
        return send(new Call.Put(key, value, TIMEOUT));
    }

    public String get(String key) {
        return send(new Call.Get(key, false, TIMEOUT));
    }

    /** Each call comes from a new client. */
    public String send(Call call) {
        Transport.Maker plain = cluster.clients(new Wires(loop.next(), System::nanoTime, List.of(cluster.nodes)));
        Transport client = sessions.map(all -> all.over(plain)).orElse(plain).of(0, node -> {});
        CompletableFuture<String> outcome = new CompletableFuture<>();
        loop.execute(() -> client.send(0, call, TIMEOUT, into(outcome, reasons::add)));
        return outcome.orTimeout(TIMEOUT, TimeUnit.NANOSECONDS).join();
    }

    /** Makes later calls log in again, as those of a run do. */
    void keepSessions(Consumer<Probe> logins) {
        sessions = Optional.of(new ClientSessions(cluster.login().orElseThrow(),
                new LoadSite("c1", List.of(new LoadSite.ClientSite("us", List.of(0L))), System::nanoTime, () -> "t1",
                        () -> 0, line -> {}, OptionalLong.empty(), true, false, true, false, false, logins)));
    }

    public static Transport.Exchange into(CompletableFuture<String> outcome) {
        return into(outcome, reason -> {});
    }

    private static Transport.Exchange into(CompletableFuture<String> outcome, Consumer<String> reasons) {
        return new Transport.Exchange() {
            @Override
            public void explain(String reason) {
                reasons.accept(reason);
            }

            @Override
            public void answered(Answer answer) {
                outcome.complete((answer.kind() + " " + answer.body()).strip());
            }

            @Override
            public void failed(boolean sent) {
                outcome.complete(sent ? "UNKNOWN" : "not sent");
            }
        };
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        cluster.end();
        server.close();
    }
}
