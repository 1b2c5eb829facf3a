package dev.longhaul.chaos.client.application;

import dev.longhaul.results.record.Measurement.Period;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Follows the failures, retries and backlog of one region's application. Counting begins with the first fault. */
final class Disruption implements RegionClient.Observer {

    static final long TICK = 250_000_000;
    /** A backlog has cleared when it stays away for this long. */
    private static final long CALM = 2_000_000_000;
    /** A backlog is more than this share of one second's requests. */
    private static final double TOLERANCE = 0.02;

    private final RegionClient client;
    private final double rate;
    private final long slow;
    private final Map<String, OperationGap> gaps = new TreeMap<>();
    private final Set<Request> open = new HashSet<>();
    private final Map<String, Long> rejected = new TreeMap<>();
    private long fault;
    private long requests;
    private long failed;
    private long hung;
    private long retries;
    private boolean limited;
    private int recentFailures;
    private int recentRetries;
    private int recentSuccesses;
    private long backlogBegan;
    private long lastBacklog;
    private long longestBacklog;
    private long stormBegan;
    private long lastStorm;
    private long lastSuccess;

    /** @param slow the nanoseconds after which an open request belongs to the backlog */
    Disruption(RegionClient client, double rate, long slow) {
        this.client = client;
        this.rate = rate;
        this.slow = slow;
        lastBacklog = client.now();
        client.observe(this);
        client.every(TICK, this::tick);
    }

    void faultBegan(long time) {
        backlogBegan = fault == 0 ? time : backlogBegan;
        fault = time;
    }

    /** Starts one of the load's requests. */
    void send(Request request) {
        limited |= fault > 0 && request.age() > slow;
        open.add(request);
        request.start(this::count);
    }

    private void count(Request request) {
        open.remove(request);
        client.variables().share(request);
        recentSuccesses += request.succeeded() ? 1 : 0;
        recentFailures += request.succeeded() ? 0 : 1;
        // Without its retries, the application is no longer the one under test.
        if (fault > 0 && client.allowsRetries(client.application().policy())) {
            limited |= request.wasHeld();
            hung += request.hung() && !request.unsent() ? 1 : 0;
            requests += request.unsent() ? 0 : 1;
            failed += request.unsent() || request.succeeded() ? 0 : 1;
            if (request.isRejected()) {
                rejected.merge(request.status(), 1L, Long::sum);
            }
        }
    }

    @Override
    public void attempted(Request request) {
        gaps.computeIfAbsent(request.operation, any -> new OperationGap(slow)).sent(client.now());
        if (request.isRetry() && open.contains(request)) {
            recentRetries++;
            retries += fault > 0 ? 1 : 0;
        }
    }

    @Override
    public void served(Request request) {
        gaps.computeIfAbsent(request.operation, any -> new OperationGap(slow))
                .served(request.sent(), client.now(), fault);
    }

    private void tick() {
        long now = client.now();
        if (recentFailures + waiting() > TOLERANCE * rate) {
            if (now - lastBacklog > CALM) {
                // A request that hangs shows only when it has become slow.
                backlogBegan = now - fault <= slow + CALM ? fault : now - TICK;
            }
            lastBacklog = now;
            longestBacklog = fault == 0 ? 0 : Math.max(longestBacklog, now - backlogBegan);
        }
        lastSuccess = recentSuccesses > 0 ? now : lastSuccess;
        // Retries against a cluster that serves nothing are an outage, and not yet known to be its cause.
        if (recentRetries > rate * TICK / 2e9 && now - lastSuccess <= CALM) {
            stormBegan = now - lastStorm > 2 * TICK ? now : stormBegan;
            lastStorm = now;
        }
        recentFailures = 0;
        recentRetries = 0;
        recentSuccesses = 0;
        // Between the attempts of a rare operation, only an extra one can show when its outage ends.
        gaps.forEach((operation, gap) -> {
            if (gap.isStuck(now) && now - gap.lastSent() >= TICK) {
                client.request(operation, ClientPolicy.of(slow + CALM, 0)).start(any -> {});
            }
        });
    }

    private long waiting() {
        return open.stream().filter(request -> request.isRetry() || request.age() > slow).count();
    }

    boolean isCalm() {
        return client.now() - lastBacklog > CALM && !retryBudget().open();
    }

    /** Returns whether a request from the time of the fault may still fail. */
    boolean hasStragglers() {
        return open.stream().anyMatch(request -> request.due() <= lastBacklog);
    }

    /** Returns whether requests of the last seconds still need retries. */
    boolean isRetrying() {
        return open.stream().filter(request -> request.isRetry() && client.now() - request.sent() < CALM)
                .count() > TOLERANCE * rate;
    }

    /** Returns for how long after a time the retries added half to the load of a cluster that served requests. */
    long stormAfter(long time) {
        return Math.max(0, lastStorm - Math.max(time, stormBegan));
    }

    Period retryBudget() {
        long now = client.now();
        return new Period(gaps.values().stream().mapToLong(gap -> gap.longest(now, fault)).max().orElse(0),
                gaps.values().stream().anyMatch(gap -> gap.isStuck(now)));
    }

    Period backlog() {
        return new Period(longestBacklog, client.now() - lastBacklog <= CALM);
    }

    long requests() {
        return requests;
    }

    long failed() {
        return failed;
    }

    Map<String, Long> rejected() {
        return new TreeMap<>(rejected);
    }

    long hung() {
        return hung;
    }

    long retries() {
        return retries;
    }

    boolean limited() {
        return limited;
    }
}
