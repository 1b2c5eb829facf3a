package dev.longhaul.chaos.client.probe;

import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.client.Login;
import dev.longhaul.chaos.client.RecordedTransport;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.results.figure.downtime.LiveProbes;
import dev.longhaul.results.record.Probe;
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
import java.util.stream.Stream;

/**
 * The probes of one cluster: requests at a fixed rate from every client region, which measure downtime and lost writes
 * whatever the workload does. One thread calls the methods, and the requests run on a thread of their own.
 */
public final class Probes {
    /** Keeps a long run from filling the system. Further probes overwrite a few keys. */
    public static final int MAX_KEYS = 50_000;
    /** The end of a probe that has no answer yet. */
    public static final long OPEN = LiveProbes.OPEN;
    /** The declared keys last for a trial of this many seconds. Later probes overwrite a few keys. */
    private static final int DECLARED_SECONDS = 300;
    /** The probes leave this many declared keys to the workload, the checks and their own overwrites. */
    private static final int SPARE_KEYS = 200;

    private final Supplier<LoadSite> sites;
    private final Supplier<Transport.Maker> transports;
    private final Executor thread;
    private final Consumer<Probe> sink;
    private final ProbeKeys keys;
    private final List<ProbeClient> clients = new ArrayList<>();
    private final List<ProbeSeries> series = new CopyOnWriteArrayList<>();
    private final List<OccasionalProbes> occasional = new CopyOnWriteArrayList<>();
    private final ProbeHistory history = new ProbeHistory();
    private volatile Optional<OldLeaderProbes> atOldLeader = Optional.empty();
    private LoadSite site;
    private Plan plan;
    private volatile boolean running;
    private BooleanSupplier hostIsBusy = () -> false;
    private Runnable loginSetup = () -> {};
    private Requests requests = new Requests(false, Optional.empty(), Optional.empty());

    /** What a system offers or needs besides writes and reads. */
    public record Requests(boolean deletes, Optional<Login> login, Optional<DeclaredKeys> declared) {}

    /**
     * What each region sends.
     *
     * @param rate writes per second, and as many reads
     * @param timeout in nanoseconds
     * @param writes false for reads only
     * @param application whether the probes also read old secrets, update keys and log in
     * @param damage a key that stays unreadable for this many nanoseconds is damaged; 0 if no key is judged so
     */
    public record Plan(double rate, long timeout, boolean writes, boolean application, long damage) {
        /** Bounds the open requests of a region. */
        private static final int MAX_TIMEOUT_INTERVALS = 100;

        public Plan {
            timeout = Math.min(timeout, Math.round(MAX_TIMEOUT_INTERVALS * 1e9 / rate));
            application &= writes;
        }

        /** A plan that only creates, reads and deletes keys. */
        public Plan(double rate, long timeout, boolean writes) {
            this(rate, timeout, writes, false, 0);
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

    /** Call this method before the probes start. */
    public Probes with(Requests offered) {
        requests = offered;
        offered.declared().ifPresent(declared -> keys.limitBy(() -> declared.left() > SPARE_KEYS));
        return this;
    }

    /** Sets what prepares the application's login. It runs only for probes that may send one. */
    public Probes preparingLogin(Runnable setup) {
        loginSetup = setup;
        return this;
    }

    /** Returns whether clients check other nodes in any outage. A leader's clients do so only without a path to it. */
    public boolean checksNodesInOutages() {
        LoadSite clientSite = sites.get();
        return clientSite.detours() && clientSite.stay().isPresent() && !clientSite.clients().getFirst().fixed();
    }

    public boolean isHostBusy() {
        return hostIsBusy.getAsBoolean();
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
        if (wanted.application() && requests.login().isEmpty()) {
            loginSetup.run();
        }
        requests.declared().ifPresent(declared -> declared.reserve(SPARE_KEYS + DeclaredKeys.BATCH + Math.round(
                DECLARED_SECONDS * sites.get().clients().size() * wanted.rate() * (1 + 1.0 / Probe.CYCLE))));
        connect();
        running = true;
        thread.execute(() -> clients.forEach(client -> {
            long delay = wanted.interval() * series.size() / clients.size();
            keys.old.require(site);
            ProbeSeries next = new ProbeSeries(client, site, wanted, keys, sink);
            next.start(delay);
            OccasionalProbes others = new OccasionalProbes(client, site, wanted, keys, requests, sink);
            others.start(delay + wanted.interval() / 4);
            occasional.add(others);
            series.add(next);
        }));
    }

    /** Returns whether an old secret exists, and each region has tried every kind of probe. */
    public boolean isPrepared() {
        return keys.old.isReady() && occasional.stream().allMatch(OccasionalProbes::isTried);
    }

    /** Returns whether there are enough keys to choose the old secrets from. */
    public boolean hasEnoughKeys() {
        return keys.old.isEnough();
    }

    /** Chooses the old secrets. Call this method once, just before the cluster's first fault. */
    public void chooseOldSecrets() {
        thread.execute(keys.old::choose);
    }

    /** Returns a client's transport that records its requests as checks. */
    public Transport recorded(Transport transport, int client) {
        return new RecordedTransport(transport, sites.get(), client);
    }

    private void connect() {
        close();
        site = sites.get();
        Transport.Maker maker = transports.get();
        List<ProbeClient> connected = IntStream.range(0, site.clients().size())
                .mapToObj(number -> new ProbeClient(number, site, maker, plan, keys.prefix)).toList();
        thread.execute(() -> {
            clients.addAll(connected);
            clients.forEach(ProbeClient::start);
        });
    }

    /** Multiplies the rate of some regions for as long as their probes succeed promptly. */
    public void accelerate(Predicate<String> regions, double factor) {
        series.stream().filter(one -> regions.test(one.region())).forEach(one -> one.accelerate(factor));
    }

    /** Makes a client send further probes to one node, whoever leads, until {@link #leaveOldLeader}. */
    public void stayWithOldLeader(int client, int node) {
        thread.execute(() -> {
            atOldLeader = Optional.of(new OldLeaderProbes(clients.get(client), node, site, plan, keys, sink));
            atOldLeader.get().start();
        });
    }

    /** Returns when that node last served a write or a linearizable read; 0 if it has not. */
    public long lastServedByOldLeader() {
        return atOldLeader.map(OldLeaderProbes::lastServed).orElse(0L);
    }

    public void leaveOldLeader() {
        thread.execute(() -> {
            atOldLeader.ifPresent(OldLeaderProbes::stop);
            atOldLeader = Optional.empty();
        });
    }

    /** Returns the regions with a successful write that was due since a time, or a read if the probes only read. */
    public Set<String> servedSince(long time) {
        return series.stream().filter(region -> region.lastServed() >= time).map(ProbeSeries::region)
                .collect(Collectors.toSet());
    }

    /** Returns the latest writes and reads since a time. One without an answer has failed at {@link #OPEN}. */
    public List<Probe> since(long time) {
        return series.stream().flatMap(region -> region.since(time).stream()).toList();
    }

    /** Returns whether a kind of occasional probe has ever succeeded in a region, and is still being sent. */
    public boolean hasServed(String region, Probe.Kind kind) {
        if (kind == Probe.Kind.LOGIN && !OccasionalProbes.canLogIn(requests.login(), site, keys)) {
            return false;
        }
        return plan.application() && keys.hasServed(region, kind) && (kind != Probe.Kind.DELETE || !keys.isFull());
    }

    /** Like {@link #since}, for the updates, deletes and logins. */
    public List<Probe> occasionalSince(long time) {
        return occasional.stream().flatMap(region -> region.since(time)).toList();
    }

    /** Reads the old secrets back, so that lost ones leave the probes. */
    public CompletableFuture<Void> verifyOldSecrets(long patience) {
        return CompletableFuture.supplyAsync(() -> readBack(keys.old.all(), patience), thread)
                .thenCompose(Function.identity());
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
        Stream<Consumer<Runnable>> all = Stream.concat(series.stream().map(region -> region::stop),
                occasional.stream().map(region -> region::stop));
        return CompletableFuture.allOf(all.map(stop -> {
            CompletableFuture<Void> drained = new CompletableFuture<>();
            stop.accept(() -> drained.complete(null));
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
        history.add(Stream.concat(since(0).stream(), occasionalSince(0).stream()).toList());
        clients.forEach(ProbeClient::close);
        clients.clear();
        series.clear();
        occasional.clear();
    }
}
