package dev.longhaul.chaos.workload;

import dev.longhaul.results.record.Probe;
import dev.longhaul.results.timeline.LiveProbes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/**
 * The probes of one cluster: requests at a fixed rate from every client region, which measure downtime and lost writes
 * whatever the workload does. One thread calls the methods, and the requests run on a thread of their own.
 */
@API(status = API.Status.INTERNAL)
public final class Probes {
    /** Keeps a long run from filling the system. Further probes overwrite a few keys. */
    public static final int MAX_KEYS = 50_000;
    /** The end of a probe that has no answer yet. */
    public static final long OPEN = LiveProbes.OPEN;

    private final Supplier<LoadSite> sites;
    private final Supplier<Transport.Maker> transports;
    private final Executor thread;
    private final Consumer<Probe> sink;
    private final ProbeKeys keys;
    private final List<ProbeClient> clients = new ArrayList<>();
    private final List<ProbeSeries> series = new CopyOnWriteArrayList<>();
    private final ProbeHistory history = new ProbeHistory();
    private LoadSite site;
    private Plan plan;
    private volatile boolean running;
    private BooleanSupplier hostIsBusy = () -> false;
    private boolean canDelete;
    private Optional<ProbeDeletes> deletes = Optional.empty();

    /**
     * What each region sends.
     *
     * @param rate writes per second, and as many reads
     * @param timeout in nanoseconds
     * @param writes false for reads only
     */
    public record Plan(double rate, long timeout, boolean writes) {
        /** Bounds the open requests of a region. */
        private static final int MAX_TIMEOUT_INTERVALS = 100;

        public Plan {
            timeout = Math.min(timeout, Math.round(MAX_TIMEOUT_INTERVALS * 1e9 / rate));
        }

        /** Returns the nanoseconds between two writes of a region. */
        public long interval() {
            return Math.round(1e9 / rate);
        }

        /** Returns the concurrency of each region's read-back. More could overload a system that needs a low rate. */
        int readers(LoadSite site) {
            return (int) Math.min(32, Math.max(site.hasProductLeader() ? 1 : 4, rate * rate));
        }
    }

    /**
     * Creates idle probes.
     *
     * @param transports asked again for each trial, because a system's credentials can change
     * @param thread the thread on which those transports run
     */
    public Probes(Supplier<LoadSite> sites, Supplier<Transport.Maker> transports, Executor thread, String keyPrefix,
            Consumer<Probe> sink) {
        this.sites = sites;
        this.transports = transports;
        this.thread = thread;
        this.sink = sink;
        keys = new ProbeKeys(keyPrefix);
    }

    /** Slows the read-backs down whenever the host is busy. Call this method before the probes start. */
    public Probes yielding(BooleanSupplier busy) {
        hostIsBusy = busy;
        return this;
    }

    /** Adds deletes to probes that write, if the system has that operation. Call this method before they start. */
    public Probes deleting(boolean supported) {
        canDelete = supported;
        return this;
    }

    /** Returns what the cluster's earlier trials have shown. */
    public ProbeHistory history() {
        return history;
    }

    public boolean isRunning() {
        return running;
    }

    public Plan plan() {
        return plan;
    }

    /** Starts probing. The regions take turns within each interval. */
    public void start(Plan wanted) {
        plan = wanted;
        connect();
        running = true;
        thread.execute(() -> clients.forEach(client -> {
            ProbeSeries next = new ProbeSeries(client, site, wanted, keys, sink);
            next.start(wanted.interval() * series.size() / clients.size());
            series.add(next);
        }));
        if (canDelete && wanted.writes()) {
            thread.execute(() -> {
                deletes = Optional.of(new ProbeDeletes(List.copyOf(clients), site, wanted, keys, sink));
                deletes.get().start();
            });
        }
    }

    private void connect() {
        close();
        site = sites.get();
        Transport.Maker maker = transports.get();
        List<ProbeClient> connected = IntStream.range(0, site.clients().size())
                .mapToObj(number -> new ProbeClient(number, site, maker, plan)).toList();
        thread.execute(() -> {
            clients.addAll(connected);
            clients.forEach(ProbeClient::start);
        });
    }

    /** Multiplies the rate of some regions for as long as their probes succeed promptly. */
    public void accelerate(Predicate<String> regions, double factor) {
        series.stream().filter(one -> regions.test(one.region())).forEach(one -> one.accelerate(factor));
    }

    /** Returns the regions with a successful write that was due since a time, or a read if the probes only read. */
    public Set<String> servedSince(long time) {
        return series.stream().filter(region -> region.lastServed() >= time).map(ProbeSeries::region)
                .collect(Collectors.toSet());
    }

    /** Returns the latest probes that were due since a time. One without an answer has failed at {@link #OPEN}. */
    public List<Probe> since(long time) {
        return series.stream().flatMap(region -> region.since(time).stream()).toList();
    }

    /**
     * Stops probing, reads the new writes and a sample of the older ones back, and disconnects.
     *
     * @param patience the nanoseconds without progress after which the read-back gives up
     */
    public CompletableFuture<Void> finish(long patience) {
        return CompletableFuture.supplyAsync(this::drain, thread).thenCompose(Function.identity())
                .thenComposeAsync(drained -> readBack(keys.newAndSample(), patience).thenRun(this::close), thread);
    }

    /** Like {@link #finish}, but the probes go on. */
    public CompletableFuture<Void> verify(long patience) {
        return CompletableFuture.supplyAsync(() -> readBack(keys.newAndSample(), patience), thread)
                .thenCompose(Function.identity());
    }

    /** Stops probing and disconnects when the open probes have ended. */
    public CompletableFuture<Void> stop() {
        running = false;
        return CompletableFuture.supplyAsync(this::drain, thread).thenCompose(Function.identity())
                .thenRunAsync(this::disconnect, thread);
    }

    private CompletableFuture<Void> drain() {
        deletes.ifPresent(ProbeDeletes::stop);
        return CompletableFuture.allOf(series.stream().map(region -> {
            CompletableFuture<Void> drained = new CompletableFuture<>();
            region.stop(() -> drained.complete(null));
            return drained;
        }).toArray(CompletableFuture[]::new));
    }

    /** Reads every write back for the last time, with the patience of {@link #finish}. */
    public CompletableFuture<Void> readAllBack(long patience) {
        if (plan == null) {
            return CompletableFuture.completedFuture(null);
        }
        connect();
        return CompletableFuture.supplyAsync(() -> readBack(keys.all(), patience).thenRun(this::close)
                .thenRun(keys::forget), thread)
                .thenCompose(Function.identity());
    }

    private CompletableFuture<Void> readBack(List<String> wanted, long patience) {
        return new ReadBack(List.copyOf(clients), site, plan, keys, sink, hostIsBusy).start(wanted, patience);
    }

    /** Disconnects. Open requests leave no record. */
    public void close() {
        thread.execute(this::disconnect);
        running = false;
    }

    private void disconnect() {
        history.add(since(0));
        clients.forEach(ProbeClient::close);
        clients.clear();
        series.clear();
    }
}
