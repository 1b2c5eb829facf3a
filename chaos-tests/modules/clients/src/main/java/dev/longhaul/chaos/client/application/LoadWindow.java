package dev.longhaul.chaos.client.application;

import dev.longhaul.chaos.client.CpuTicks;
import dev.longhaul.results.record.Measurement.LoadStep;
import dev.longhaul.results.record.Measurement.Requests;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A load at one rate, without retries: a warm-up that opens the connections, and then the measurement. */
public final class LoadWindow {

    private static final long WARM_UP = 1_000_000_000;
    private static final long CPU_INTERVAL = 1_000_000_000;
    private static final long MIN_TIMEOUT = 5_000_000_000L;
    /** Beyond a system's capacity by this share, its latency rises by this share of the elapsed time. */
    private static final double MAX_GROWTH = 0.03;
    /** A request that is issued later than this shows that the client has fallen behind. */
    private static final long LATE = 50_000_000;
    private static final int SPARE_REQUESTS = 10;

    /** The limits within which a rate counts as sustained: nanoseconds, and a share of the requests. */
    public record Limits(long p99, double errors) {}

    /** The load, with its measured length in nanoseconds. */
    public record Plan(Map<String, Double> mix, double rate, long length, Limits limits, boolean newConnections) {}

    private final ClientHost host;
    private final Plan plan;
    private final CompletableFuture<LoadWindow> done = new CompletableFuture<>();
    private final Map<RegionClient, Tally> regions = new LinkedHashMap<>();
    private final Tally measured = new Tally();
    private final Tally withWarmUp = new Tally();
    private final List<Tally> thirds = List.of(new Tally(), new Tally(), new Tally());
    private final Arrivals arrivals;
    private final long from;
    private CpuTicks ticks;
    private long sampled;
    private double cpu = -1;
    private long issued;
    private long late;
    private int open;
    private boolean stopped;
    private boolean aborted;

    LoadWindow(ClientHost host, List<RegionClient> clients, Plan plan) {
        this.host = host;
        this.plan = plan;
        clients.forEach(client -> regions.put(client, new Tally()));
        ticks = host.cpu().get();
        sampled = clients.get(0).now();
        from = sampled + WARM_UP;
        ClientPolicy once = ClientPolicy.of(Math.max(MIN_TIMEOUT, 3 * plan.limits.p99), 0);
        arrivals = new Arrivals(clients, plan.mix, plan.rate, plan.newConnections ? once.onNewConnections() : once,
                this::send);
    }

    CompletableFuture<LoadWindow> done() {
        return done;
    }

    private void send(Request request) {
        // A third of the open requests have then exceeded the limit, and more would only prolong the overload.
        aborted = open > 1.5 * plan.rate * plan.limits.p99 / 1e9 + SPARE_REQUESTS
                || request.age() > Math.max(WARM_UP, plan.limits.p99);
        if (aborted || request.due() >= from + plan.length) {
            arrivals.stop();
            stopped = true;
            sampleCpu(request.client.now(), CPU_INTERVAL / 2);
            completeIfDrained();
            return;
        }
        sampleCpu(request.client.now(), CPU_INTERVAL);
        boolean behind = request.age() > Math.min(LATE, plan.limits.p99 / 2);
        issued++;
        open++;
        request.start(ended -> count(ended, behind));
    }

    /** A saturation that begins late in a step can fail it, and would vanish in the step's average. */
    private void sampleCpu(long now, long interval) {
        if (now - sampled >= interval || stopped && cpu < 0) {
            cpu = Math.max(cpu, host.cpuSince(ticks));
            ticks = host.cpu().get();
            sampled = now;
        }
    }

    private void count(Request request, boolean behind) {
        open--;
        late += behind || request.wasHeld() ? 1 : 0;
        request.client.variables().share(request);
        withWarmUp.add(request);
        if (request.due() >= from) {
            measured.add(request);
            regions.get(request.client).add(request);
            thirds.get((int) (3 * (request.due() - from) / plan.length)).add(request);
        }
        completeIfDrained();
    }

    private void completeIfDrained() {
        if (stopped && open == 0) {
            done.complete(this);
        }
    }

    /** Returns the requests of each client region. */
    public List<Requests> byRegion() {
        return regions.values().stream().map(Tally::summary).toList();
    }

    /** Returns this window as a step of a capacity search. */
    public LoadStep asStep(String load) {
        Requests requests = (aborted ? withWarmUp : measured).summary();
        LoadStep.Result result = result(requests);
        boolean ours = result != LoadStep.Result.PASSED && late > issued / 100;
        return new LoadStep(from, host.site().cluster(), host.site().trial().get(), load, Math.round(plan.rate),
                plan.length, requests, plan.limits.p99, plan.limits.errors, cpu,
                ours ? LoadStep.Result.CLIENT : result, (aborted ? withWarmUp : measured).failures());
    }

    private LoadStep.Result result(Requests requests) {
        long unsent = issued - withWarmUp.summary().total();
        if (requests.succeeded() == 0 || requests.failed() + unsent > plan.limits.errors * requests.total()) {
            return LoadStep.Result.ERRORS;
        }
        if (aborted || requests.p99() > plan.limits.p99) {
            return LoadStep.Result.LATENCY;
        }
        return thirds.get(2).mean() - thirds.get(0).mean() > MAX_GROWTH * plan.length * 2 / 3
                ? LoadStep.Result.BACKLOG
                : LoadStep.Result.PASSED;
    }
}
