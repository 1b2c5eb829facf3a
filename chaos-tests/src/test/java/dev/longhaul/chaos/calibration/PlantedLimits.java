package dev.longhaul.chaos.calibration;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.LongSupplier;

/** The capacity and the leases of a {@link CalibrationStore}. Like the store, it uses only the JDK. */
final class PlantedLimits {

    /** A request that waits longer fails, but has still used its share of the capacity. So retries can pile up. */
    static final long DEADLINE = 3 * Plant.SECOND / 2;

    private final LongSupplier clock;
    private final Map<String, long[]> leases = new HashMap<>();
    private long cost;
    private long costWhileDown;
    private long deadline = DEADLINE;
    private long maxTtl = Long.MAX_VALUE;
    private long busyUntil = Long.MIN_VALUE;
    private long maxBacklog = 2 * DEADLINE;
    private OptionalInt limitedClient = OptionalInt.empty();
    private int granted;
    private double quota;
    private double burst;
    private double tokens;
    private long refilled;
    private boolean extendsLeases;
    private boolean freeMisses;
    private double errorShare;
    private double owedErrors;

    PlantedLimits(LongSupplier clock) {
        this.clock = clock;
    }

    /** Sets the requests per second (0 for no limit), and the longest TTL in seconds. */
    synchronized void plant(long capacity, long ttl) {
        cost = capacity == 0 ? 0 : Plant.SECOND / capacity;
        maxTtl = ttl;
    }

    /** Sets the requests per second while a node is down. */
    synchronized void plantWhileDown(long capacity) {
        costWhileDown = Plant.SECOND / capacity;
    }

    /** From now on, the queue has no limit, and every request is served in its turn. */
    synchronized void plantPatience() {
        deadline = Long.MAX_VALUE;
        maxBacklog = 3600 * Plant.SECOND;
    }

    synchronized long deadline() {
        return deadline;
    }

    /** Sets the nanoseconds of work that can queue up. */
    synchronized void plantBacklog(long max) {
        maxBacklog = max;
    }

    /** Applies the capacity to one client alone, as if each region had its own server. */
    synchronized void limitOnly(int client) {
        limitedClient = OptionalInt.of(client);
    }

    synchronized boolean isLimited(int client) {
        return limitedClient.orElse(client) == client;
    }

    /** Sets a token bucket, which starts full. */
    synchronized void plantQuota(double perSecond, double saved) {
        quota = perSecond;
        burst = saved;
        tokens = saved;
        refilled = clock.getAsLong();
    }

    /** From now on, a read of an absent key uses none of the capacity, as with OpenBao on PostgreSQL. */
    synchronized void plantFreeMisses() {
        freeMisses = true;
    }

    synchronized boolean hasFreeMisses() {
        return freeMisses;
    }

    /** Fails this share of the requests, at any load. */
    synchronized void plantErrors(double share) {
        errorShare = share;
    }

    synchronized boolean failsAnyway() {
        owedErrors += errorShare;
        boolean fails = owedErrors >= 1;
        owedErrors -= fails ? 1 : 0;
        return fails;
    }

    synchronized boolean exceedsQuota() {
        long now = clock.getAsLong();
        tokens = Math.min(burst, tokens + quota * (now - refilled) / Plant.SECOND);
        refilled = now;
        boolean exceeds = quota > 0 && tokens < 1;
        tokens -= exceeds ? 0 : 1;
        return exceeds;
    }

    /** Queues a request, and returns the nanoseconds until its answer. */
    synchronized long enqueue(boolean nodeDown) {
        long now = clock.getAsLong();
        long work = nodeDown ? Math.max(cost, costWhileDown) : cost;
        busyUntil = Math.min(Math.max(busyUntil, now) + work, now + maxBacklog);
        return busyUntil - now;
    }

    synchronized String grant(long ttl) {
        leases.put("lease" + ++granted, new long[]{clock.getAsLong(), Math.min(ttl, maxTtl) * Plant.SECOND});
        return "lease" + granted;
    }

    /** From now on, no lease expires, as with etcd after a failover. */
    synchronized void extendLeases() {
        extendsLeases = true;
    }

    synchronized boolean renew(String lease) {
        if (!leases.containsKey(lease) || hasExpired(leases.get(lease))) {
            return false;
        }
        leases.get(lease)[0] = clock.getAsLong();
        return true;
    }

    synchronized boolean revoke(String lease) {
        return leases.remove(lease) != null;
    }

    /** Returns the leases that were not revoked. */
    synchronized int held() {
        return leases.size();
    }

    private boolean hasExpired(long[] renewedAndTtl) {
        return !extendsLeases && clock.getAsLong() - renewedAndTtl[0] > renewedAndTtl[1];
    }
}
