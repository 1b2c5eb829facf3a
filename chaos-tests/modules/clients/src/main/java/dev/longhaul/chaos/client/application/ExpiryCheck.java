package dev.longhaul.chaos.client.application;

import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.results.record.Measurement;
import java.util.concurrent.CompletableFuture;

/**
 * Finds the TTL that the system really grants, and so proves that an expiry can be seen. A check renews its lease, so
 * each age has a lease of its own.
 */
final class ExpiryCheck {

    /** The ages rise by this factor, from a tenth of the requested TTL to over twice that TTL. */
    private static final double STEP = 1.07;
    private static final int LEASES = 46;
    private static final long GRANT_INTERVAL = 50_000_000;

    private final LoadSite site;
    private final RegionClient client;
    private final long ttl;
    private final long begun;
    private final CompletableFuture<Measurement.Expiry> result = new CompletableFuture<>();
    private long alive;
    private int checked;

    ExpiryCheck(LoadSite site, RegionClient client, long ttl) {
        this.site = site;
        this.client = client;
        this.ttl = ttl;
        begun = client.now();
    }

    /** @param pause the least time between two grants */
    CompletableFuture<Measurement.Expiry> run(long pause) {
        for (int index = 0; index < LEASES; index++) {
            long age = (long) (ttl / 10.0 * Math.pow(STEP, index));
            later(index * Math.max(pause, GRANT_INTERVAL), () -> Lease.take(client, ttl)
                    .thenAccept(lease -> later(age - lease.age(), () -> check(lease))).exceptionally(failure -> {
                        result.completeExceptionally(failure);
                        return null;
                    }));
        }
        return result;
    }

    private void later(long delay, Runnable action) {
        client.schedule(delay, () -> {
            if (!result.isDone()) {
                action.run();
            }
        });
    }

    private void check(Lease lease) {
        long renewed = client.now() - lease.age();
        lease.renew(ClientPolicy.ONCE).thenAccept(request -> {
            long age = request.sent() - renewed;
            alive = request.succeeded() ? Math.max(alive, age) : alive;
            if (++checked == LEASES || lease.hasExpired()) {
                result.complete(new Measurement.Expiry(begun, site.cluster(), site.trial().get(), ttl, alive,
                        lease.hasExpired() ? age : 0));
            }
        });
    }
}
