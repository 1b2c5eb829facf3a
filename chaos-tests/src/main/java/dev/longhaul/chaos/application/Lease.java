package dev.longhaul.chaos.application;

import dev.longhaul.chaos.workload.Answer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** One lease or token. It counts as expired only if the system says so. */
final class Lease {

    /** After a renewal has failed with all its retries. */
    static final long RENEW_AGAIN = 500_000_000;
    private static final ClientPolicy CHECK = ClientPolicy.DEFAULT.onNewConnections();

    private final RegionClient client;
    private final Map<String, String> values;
    private long renewed;
    /** When the open renewal was due, or 0. */
    private long due;
    private long longestDelay;
    private boolean expired;

    private Lease(Request renewal) {
        client = renewal.client;
        values = renewal.values;
        renewed = renewal.sent();
    }

    /** Takes a lease and renews it at once, because some systems set the TTL only then. */
    static CompletableFuture<Lease> take(RegionClient client, long ttl) {
        String renewal = client.application().renewal().orElseThrow();
        List<String> sources = client.application().declared(renewal).sources();
        Request grant = client.request(sources.get(sources.size() - 1), Session.PATIENT)
                .with(Map.of(Variables.TTL, Long.toString(TimeUnit.NANOSECONDS.toSeconds(ttl))));
        return Session.required(grant)
                .thenCompose(any -> Session.required(client.request(renewal, Session.PATIENT).with(grant.values)))
                .thenApply(Lease::new);
    }

    /** Renews the lease after a delay, and then at an interval, until it expires. */
    void keepAlive(long delay, long interval) {
        client.schedule(delay, () -> {
            due = due == 0 ? client.now() : due;
            renew(client.application().policy()).thenAccept(request -> {
                if (request.answer().ofTheKey()) {
                    longestDelay = delay();
                    due = 0;
                }
                if (!expired) {
                    keepAlive(request.succeeded() ? interval - age() : RENEW_AGAIN, interval);
                }
            });
        });
    }

    CompletableFuture<Request> renew(ClientPolicy policy) {
        CompletableFuture<Request> ended = new CompletableFuture<>();
        client.request(client.application().renewal().orElseThrow(), policy).with(values).start(request -> {
            expired |= request.answer().kind() == Answer.Kind.ABSENT;
            renewed = request.succeeded() ? request.sent() : renewed;
            ended.complete(request);
        });
        return ended;
    }

    /** Asks on a new connection whether the lease is still valid, and returns whether its fate is known. */
    CompletableFuture<Boolean> check() {
        return expired
                ? CompletableFuture.completedFuture(true)
                : renew(CHECK).thenApply(one -> one.answer().ofTheKey());
    }

    long age() {
        return client.now() - renewed;
    }

    /** Returns the longest time that a renewal has taken, with all its attempts. */
    long delay() {
        return Math.max(longestDelay, overdue());
    }

    long overdue() {
        return due == 0 ? 0 : client.now() - due;
    }

    boolean hasExpired() {
        return expired;
    }
}
