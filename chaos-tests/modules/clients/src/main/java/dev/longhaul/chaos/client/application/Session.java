package dev.longhaul.chaos.client.application;

import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Measurement.Requests;
import dev.longhaul.results.record.Reason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An application's clients in all regions during one trial. Each method passes its work to the clients' thread. */
public final class Session implements AutoCloseable {

    /** For the requests that prepare a measurement. */
    static final ClientPolicy PATIENT = ClientPolicy.of(TimeUnit.MINUTES.toNanos(1), 15);
    /** A longer timeout would add a request that hangs to the outage. */
    private static final ClientPolicy RECOVERY = ClientPolicy.of(TimeUnit.SECONDS.toNanos(10), 9);
    private static final int MAX_POOL = 32;
    private static final long REFRESH = TimeUnit.SECONDS.toNanos(10);
    private static final long MAX_PAUSE = 100_000_000;
    private static final long CAP_BURST = 200_000_000;

    private final ClientHost host;
    private final Application application;
    private final List<RegionClient> clients = new ArrayList<>();
    private final OutageLog outages;
    private final long capInterval;
    private long nextPermit;

    /** An operation does not work on a healthy cluster, which is no finding about the product. */
    public static final class Unusable extends RuntimeException implements Reason.Source {

        private static final long serialVersionUID = 1;

        private final Reason reason;

        public Unusable(Reason reason) {
            super(reason.text());
            this.reason = reason;
        }

        @Override
        public Reason reason() {
            return reason;
        }
    }

    /** @param cap the most attempts per second of all regions together */
    public Session(ClientHost host, Application application, long cap) {
        this.host = host;
        this.application = application;
        outages = new OutageLog(host);
        capInterval = TimeUnit.SECONDS.toNanos(1) / cap;
        for (int number = 0; number < host.site().clients().size(); number++) {
            Variables variables = new Variables(application, host.keyPrefix() + "app" + number + "-",
                    (int) Math.min(MAX_POOL, cap));
            clients.add(new RegionClient(host, number, application, variables, this::takePermit));
        }
        host.thread().execute(() -> clients.forEach(client -> {
            client.start();
            client.every(REFRESH, () -> refresh(client));
        }));
    }

    /** Replaces one result of each operation, so that no request fails for Longhaul's use of an expired token. */
    private static CompletableFuture<Void> refresh(RegionClient client) {
        return all(client.variables().pooled().stream()
                .map(name -> required(client.request(name, ClientPolicy.ONCE)).thenAccept(client.variables()::share)));
    }

    /** Replaces the results faster, for a system that grants no more than this TTL. */
    public CompletableFuture<Void> refreshWithin(long ttl) {
        return begin(() -> all(clients.stream().map(client -> {
            client.variables().expireAfter(ttl / 4);
            client.every(ttl / 4, () -> refresh(client));
            return refresh(client);
        })));
    }

    private boolean takePermit() {
        long now = host.site().now().getAsLong();
        if (nextPermit > now + CAP_BURST) {
            return false;
        }
        nextPermit = Math.max(nextPermit, now) + capInterval;
        return true;
    }

    /** Runs a task on the clients' thread. */
    public <T> CompletableFuture<T> call(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, host.thread());
    }

    /** Starts a longer task on the clients' thread. */
    public <T> CompletableFuture<T> begin(Supplier<CompletableFuture<T>> task) {
        return call(task).thenCompose(Function.identity());
    }

    /** Shows that an operation works from every region, and collects the values that others need from it. */
    public CompletableFuture<Void> prime(String operation) {
        Application.Declared declared = application.declared(operation);
        return begin(() -> all(clients.stream().map(client -> {
            Variables variables = client.variables();
            int keys = application.needsWrites(operation) ? variables.poolSize() : 0;
            return all(IntStream.range(0, keys).mapToObj(key -> required(
                    client.request(Application.WRITE, PATIENT).with(Map.of(Variables.KEY, variables.readKey(key))))))
                    .thenCompose(written -> required(client.request(operation, PATIENT)))
                    .thenCompose(works -> all(IntStream.range(0, declared.keeps().isEmpty() ? 0 : variables.poolSize())
                            .mapToObj(
                                    any -> required(client.request(operation, PATIENT)).thenAccept(variables::share))));
        })));
    }

    /** Returns whether a request can be made to open a connection. */
    public boolean controlsConnections() {
        return clients.get(0).transport().controlsConnections();
    }

    /** Records outages from now on. */
    public void logOutages() {
        host.thread().execute(() -> observe(outages));
    }

    /** Stops recording outages, because a deliberate overload follows. */
    public void ignoreOutages() {
        host.thread().execute(() -> observe(new RegionClient.Observer() {
        }));
    }

    private void observe(RegionClient.Observer observer) {
        outages.reset();
        clients.forEach(client -> client.observe(observer));
    }

    /** Returns whether a recorded outage has not ended yet. */
    public CompletableFuture<Boolean> isDown() {
        return call(outages::isOpen);
    }

    /** Returns whether the cluster serves these operations within a few seconds. */
    public CompletableFuture<Boolean> recover(Collection<String> operations) {
        return begin(() -> all(operations.stream()
                .flatMap(name -> clients.stream().map(client -> required(client.request(name, RECOVERY))))))
                .handle((any, failure) -> failure == null);
    }

    public CompletableFuture<LoadWindow> load(LoadWindow.Plan plan) {
        return begin(() -> new LoadWindow(host, clients, plan).done());
    }

    /** Sends requests from one region, each after the previous one has ended. */
    public CompletableFuture<Requests> oneByOne(int client, String operation, int count) {
        CompletableFuture<Requests> result = new CompletableFuture<>();
        host.thread().execute(() -> sendNext(clients.get(client), operation, count, new Tally(), result));
        return result;
    }

    private void sendNext(RegionClient client, String operation, int left, Tally tally,
            CompletableFuture<Requests> result) {
        if (left == 0) {
            result.complete(tally.summary());
            return;
        }
        client.schedule(capInterval, () -> client.request(operation, ClientPolicy.ONCE).start(ended -> {
            tally.add(ended);
            // The next request must not meet the commit notice of this one.
            client.schedule(Math.min(ended.age(), MAX_PAUSE),
                    () -> sendNext(client, operation, left - 1, tally, result));
        }));
    }

    /** Returns each region's delay from a write to its event. */
    public CompletableFuture<List<Requests>> watch(long interval, long length) {
        return begin(() -> {
            List<Watcher> watchers = clients.stream()
                    .map(client -> new Watcher(client, client.variables().nextValue(), interval)).toList();
            CompletableFuture<List<Requests>> delays = new CompletableFuture<>();
            clients.get(0).schedule(length, () -> delays.complete(watchers.stream().map(Watcher::stop).toList()));
            return delays;
        });
    }

    public CompletableFuture<Measurement.Expiry> expiry(long ttl) {
        // Each lease takes three requests.
        return begin(() -> new ExpiryCheck(host.site(), clients.get(0), ttl).run(4 * capInterval));
    }

    public CompletableFuture<FaultLoad> faultLoad(FaultLoad.Plan plan) {
        return begin(() -> new FaultLoad(host, clients, plan).start());
    }

    /** Starts a request whose failure fails the future with {@link Unusable}. */
    static CompletableFuture<Request> required(Request request) {
        CompletableFuture<Request> result = new CompletableFuture<>();
        request.start(ended -> {
            if (ended.succeeded()) {
                result.complete(ended);
            } else {
                result.completeExceptionally(
                        new Unusable(Reason.own(ended.client.application().declared(ended.operation).place()
                                + ": the operation failed before the measurement").then(body(ended.answer().body()))));
            }
        });
        return result;
    }

    private static Reason body(String body) {
        Reason with = body.isEmpty() ? Reason.NONE : Reason.quoted(" with " + body);
        return body.matches("status \\d+") ? Reason.own(with.text()) : with;
    }

    static CompletableFuture<Void> all(Stream<? extends CompletableFuture<?>> tasks) {
        return CompletableFuture.allOf(tasks.toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public void close() {
        host.thread().execute(() -> clients.forEach(RegionClient::close));
    }
}
