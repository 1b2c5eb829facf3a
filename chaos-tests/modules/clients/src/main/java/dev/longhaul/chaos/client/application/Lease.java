package dev.longhaul.chaos.client.application;

import dev.longhaul.chaos.client.Answer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * One lease or token. It has expired if the system says so. A held lease has also expired after a TTL without a
 * successful renewal, because a real client then gives up its locks even if the system extends the lease.
 */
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
    /** When the latest successful renewal was answered. */
    private long confirmed;
    private long ttl = Long.MAX_VALUE;
    private boolean givenUp;

    private Lease(Request renewal) {
        client = renewal.client;
        values = renewal.values;
        renewed = renewal.sent();
        confirmed = client.now();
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

    /** Renews the lease after a delay, and then at an interval, until the system reports that it has expired. */
    void hold(long grantedTtl, long delay, long interval) {
        ttl = grantedTtl;
        keepAlive(delay, interval);
    }

    private void keepAlive(long delay, long interval) {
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
            if (request.succeeded()) {
                givenUp = isGivenUp();
                renewed = request.sent();
                confirmed = client.now();
            }
            ended.complete(request);
        });
        return ended;
    }

    /** Asks on a new connection whether the lease is still valid, and returns whether its fate is known. */
    CompletableFuture<Boolean> check() {
        // The check itself may take long, which must not count against the lease.
        givenUp = isGivenUp();
        ttl = Long.MAX_VALUE;
        return hasExpired()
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

    private boolean isGivenUp() {
        return givenUp || client.now() - confirmed > ttl;
    }

    boolean hasExpired() {
        return expired || isGivenUp();
    }
}
