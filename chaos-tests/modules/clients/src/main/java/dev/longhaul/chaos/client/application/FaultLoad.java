package dev.longhaul.chaos.client.application;

import dev.longhaul.chaos.client.CpuTicks;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Measurement.Impact;
import dev.longhaul.results.record.Measurement.LoadStep;
import dev.longhaul.results.record.Measurement.Period;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An application during faults: its mix at a fixed rate, its leases and its watch. Runs on the clients' thread. */
public final class FaultLoad {

    private static final long SECOND = 1_000_000_000;
    private static final int LEASES = 10;
    private static final long WATCH_INTERVAL = SECOND / 2;
    /** The checkers get a sample of the plain reads and writes. It has keys of its own, so its history is complete. */
    private static final int CHECKED_KEYS = 30;
    private static final long CHECKED_INTERVAL = SECOND / 5;
    private static final long MIN_STORM = 10 * SECOND;
    private static final int MAX_SATURATED_SECONDS = 3;

    /**
     * Times are in nanoseconds.
     *
     * @param slow when an open request belongs to the backlog
     * @param ttl what leases ask for
     * @param grantedTtl what they get
     */
    public record Plan(long rate, long slow, long ttl, long grantedTtl) {}

    private record Region(RegionClient client, Disruption requests, List<Lease> leases, Optional<Watcher> watcher) {

        String name() {
            return client.site().region();
        }
    }

    private final ClientHost host;
    private final List<RegionClient> clients;
    private final Plan plan;
    private final Application application;
    private final ClientPolicy policy;
    private final String prefix;
    private final Map<RegionClient, Region> regions = new LinkedHashMap<>();
    private final Map<String, Long> lastChecked = new HashMap<>();
    private Arrivals arrivals;
    private long firstFault;
    private long retriesStopped;
    private CpuTicks cpu;
    private boolean saturated;
    private int saturatedSeconds;

    FaultLoad(ClientHost host, List<RegionClient> clients, Plan plan) {
        this.host = host;
        this.clients = clients;
        this.plan = plan;
        application = clients.get(0).application();
        policy = application.policy();
        prefix = host.keyPrefix() + host.site().trial().get() + "-app-";
    }

    CompletableFuture<FaultLoad> start() {
        for (RegionClient client : clients) {
            regions.put(client,
                    new Region(client, new Disruption(client, (double) plan.rate / clients.size(), plan.slow),
                            new ArrayList<>(),
                            application.watch().map(any -> new Watcher(client, prefix + "watched", WATCH_INTERVAL))));
        }
        arrivals = new Arrivals(clients, application.mix(), plan.rate, policy, this::send);
        cpu = host.cpu().get();
        clients.get(0).every(SECOND, () -> {
            saturated = host.cpuSince(cpu) > LoadStep.SATURATED;
            saturatedSeconds += saturated && firstFault > 0 ? 1 : 0;
            cpu = host.cpu().get();
        });
        return Session.all(regions.values().stream().filter(any -> application.renewal().isPresent())
                .flatMap(region -> IntStream.range(0, LEASES).mapToObj(index -> hold(region, index))))
                .thenApply(any -> this);
    }

    /** The first renewals are spread over one interval, so that a fault meets leases of every age. */
    private CompletableFuture<Void> hold(Region region, int index) {
        return Lease.take(region.client, plan.ttl).thenAccept(lease -> {
            region.leases.add(lease);
            lease.hold(plan.grantedTtl, renewalInterval() * index / LEASES, renewalInterval());
        });
    }

    /** Returns 0 without leases. */
    public long renewalInterval() {
        return application.renewal().isEmpty() ? 0 : (long) (plan.grantedTtl * policy.renewAfter());
    }

    private void send(Request request) {
        if (application.isPlain(request.operation)
                && request.due() - lastChecked.getOrDefault(request.operation, 0L) >= CHECKED_INTERVAL) {
            lastChecked.put(request.operation, request.due());
            request.recordedOn(prefix + request.client.random().nextInt(CHECKED_KEYS));
        }
        regions.get(request.client).requests.send(request);
    }

    /** Returns why a fault now would show nothing about the product. */
    public Optional<String> obstacle() {
        if (clients.stream().anyMatch(RegionClient::isAtLimit)) {
            return Optional.of("the rate cap or the connection limit of Longhaul's client has no room for " + plan.rate
                    + " requests per second beside the leases and the watch. Lower -Dapp.rate");
        }
        if (saturated || !isCalm(any -> true)) {
            return Optional.of("the " + (saturated ? "host" : "cluster") + " could not sustain " + plan.rate
                    + " requests per second without a fault. Lower -Dapp.rate, or give it as a share of capacity");
        }
        if (regions.values().stream().flatMap(region -> region.leases.stream()).anyMatch(Lease::hasExpired)) {
            return Optional.of("a lease expired without a fault. Increase -Dapp.ttl");
        }
        return application.watch().filter(any -> !hasEvents(region -> true))
                .map(watch -> application.declared(watch).place() + ": the watch got no events without a fault");
    }

    public void faultBegan(long time) {
        if (firstFault == 0) {
            firstFault = time;
            regions.values().forEach(region -> region.watcher.ifPresent(Watcher::reset));
        }
        regions.values().forEach(region -> region.requests.faultBegan(time));
    }

    private Stream<Region> in(Predicate<String> names) {
        return regions.values().stream().filter(region -> names.test(region.name()));
    }

    /** Returns whether some regions have no backlog, and no request or renewal that is still undecided. */
    public boolean isCalm(Predicate<String> names) {
        return in(names).allMatch(region -> region.requests.isCalm() && !region.requests.hasStragglers()
                && region.leases.stream().allMatch(lease -> lease.overdue() <= plan.slow));
    }

    public boolean hasEvents(Predicate<String> names) {
        return in(names).flatMap(region -> region.watcher.stream()).noneMatch(Watcher::isSilent);
    }

    /** Turns the retries off if some regions still need them. A recovery then shows that they were the cause. */
    public void stopRetrying(Predicate<String> names) {
        if (in(names).anyMatch(region -> region.requests.isRetrying())) {
            retriesStopped = clients.get(0).now();
            clients.forEach(RegionClient::stopRetrying);
        }
    }

    /** Ends the load, checks the leases and the sampled keys, and returns what each region saw. */
    public CompletableFuture<List<Impact>> finish(Predicate<String> connected, long healed) {
        arrivals.stop();
        List<CompletableFuture<Impact>> impacts = regions.values().stream()
                .map(region -> impact(region, !connected.test(region.name()), healed)).toList();
        RegionClient reader = in(connected).map(Region::client).findFirst().orElse(clients.get(0));
        Stream<CompletableFuture<?>> reads = IntStream.range(0, lastChecked.isEmpty() ? 0 : CHECKED_KEYS)
                .mapToObj(key -> Session.required(reader.request(Application.GET, ClientPolicy.DEFAULT)
                        .recordedOn(prefix + key)).exceptionally(unread -> null));
        return Session.all(Stream.concat(reads, impacts.stream()))
                .thenApply(any -> impacts.stream().map(CompletableFuture::join).toList());
    }

    private CompletableFuture<Impact> impact(Region region, boolean isolated, long healed) {
        Disruption seen = region.requests;
        // Without the change of policy, these periods would have gone on.
        Period budget = new Period(seen.retryBudget().nanos(), seen.retryBudget().open() || retriesStopped > 0);
        Period backlog = new Period(seen.backlog().nanos(), seen.backlog().open() || retriesStopped > 0);
        int needed = seen.failed() + seen.retries() == 0 ? 0 : policy.backoff().retriesFor(budget.nanos());
        Period silence = region.watcher.map(Watcher::longestSilence).orElse(new Period(0, false));
        long storm = storm(seen, healed);
        return leases(region, budget, needed).thenApply(leases -> new Impact(firstFault, host.site().cluster(),
                host.site().trial().get(), region.name(), isolated, plan.rate, policy.text(), seen.requests(),
                seen.failed(), seen.hung(), seen.retries(), budget, needed, backlog, leases, silence, storm,
                seen.limited() || saturatedSeconds > MAX_SATURATED_SECONDS, seen.rejected()));
    }

    private long storm(Disruption seen, long healed) {
        if (retriesStopped > 0) {
            return seen.isCalm() ? retriesStopped - healed : 0;
        }
        return healed > 0 && seen.stormAfter(healed) >= MIN_STORM ? seen.stormAfter(healed) : 0;
    }

    /** The unluckiest renewal is due when the outage begins, and starts its longest pause just before the end. */
    private CompletableFuture<Measurement.Leases> leases(Region region, Period outage, int retriesNeeded) {
        long pause = Math.max(Lease.RENEW_AGAIN, policy.backoff().pause(retriesNeeded, 1));
        long delay = region.leases.stream().mapToLong(lease -> Math.max(lease.delay(), outage.nanos() + pause)).max()
                .orElse(0);
        Period minimum = new Period((long) Math.ceil(delay / (1 - policy.renewAfter()) / SECOND) * SECOND,
                outage.open() || region.leases.stream().anyMatch(lease -> lease.overdue() > plan.slow));
        List<CompletableFuture<Boolean>> checks = region.leases.stream().map(Lease::check).toList();
        return Session.all(checks.stream()).thenApply(any -> new Measurement.Leases(plan.grantedTtl,
                (int) checks.stream().filter(CompletableFuture::join).count(),
                (int) region.leases.stream().filter(Lease::hasExpired).count(), minimum));
    }
}
