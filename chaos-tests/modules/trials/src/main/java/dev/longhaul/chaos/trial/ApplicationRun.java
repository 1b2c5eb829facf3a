package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.application.Application;
import dev.longhaul.chaos.client.application.CapacitySearch;
import dev.longhaul.chaos.client.application.ClientHost;
import dev.longhaul.chaos.client.application.LoadWindow;
import dev.longhaul.chaos.client.application.Session;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.input.ApplicationChoices;
import dev.longhaul.chaos.input.ApplicationSettings;
import dev.longhaul.chaos.input.SettingValues;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.Capacity;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Measurement.Latency;
import dev.longhaul.results.record.Measurement.LoadStep;
import dev.longhaul.results.record.Measurement.Requests;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Drives an application's clients from a trial's thread. The methods may throw {@link Session.Unusable}. */
final class ApplicationRun implements AutoCloseable {

    /** The requests per second of each region while latency is measured. */
    static final double LIGHT_RATE = 10;
    /** A p99 needs this many requests. */
    static final int MIN_REQUESTS = 100;
    private static final int SINGLE_REQUESTS = 21;
    private static final long MAX_STRETCHED_STEP = 15 * Trials.SECOND;
    /** Under a light load, only a timeout ends the measurement early. */
    private static final LoadWindow.Limits NO_LIMITS = new LoadWindow.Limits(10 * Trials.SECOND, 1);
    /** The confirmation of a capacity lasts as long as this many steps. */
    private static final int CONFIRMATION_STEPS = 3;
    private static final long POLL = 20_000_000;
    /** Longer than any task. It keeps a bug from hanging the run. */
    private static final long MAX_WAIT = 1800 * Trials.SECOND;

    final Application application;
    final ClientHost host;
    final Session session;
    /** The TTL that leases really get; 0 if no operation renews one. */
    final long grantedTtl;
    private final Cluster cluster;
    private final SettingValues settings;
    private final long recoveryWait;

    /** Sets the operations up, and sends each of them once. */
    ApplicationRun(Cluster cluster, Trials trials, Collection<String> operations) {
        this.cluster = cluster;
        settings = trials.settings();
        recoveryWait = trials.recoveryWait();
        application = settings.get(ApplicationChoices.APPLICATION);
        List<String> needed = application.withSources(operations);
        host = cluster.clientHost(needed, ApplicationChoices.cap(settings))
                .orElseThrow(() -> new Session.Unusable(Reason.own("an application needs real nodes")));
        session = new Session(host, application, ApplicationChoices.cap(settings));
        try {
            needed.stream().filter(name -> !application.isWatch(name)).forEach(name -> await(session.prime(name)));
            grantedTtl = application.renewal().filter(needed::contains).isPresent() ? measureTtl() : 0;
        } catch (RuntimeException unusable) {
            session.close();
            throw unusable;
        }
    }

    /** Returns the weights of a load, which is an operation or the mix. */
    static Map<String, Double> mix(Application application, String load) {
        return load.equals(Measurement.MIX) ? application.mix() : Map.of(load, 1.0);
    }

    void measureLatency(String operation, boolean newConnections) {
        int regions = cluster.world().clients().size();
        double rate = Math.min(LIGHT_RATE, (double) ApplicationChoices.cap(settings) / regions);
        long length = Math.round(MIN_REQUESTS * Trials.SECOND / rate);
        long begun = cluster.now();
        int leader = cluster.view().leader();
        List<Requests> requests = application.isWatch(operation)
                ? await(session.watch(length / MIN_REQUESTS, length + Trials.SECOND))
                : await(session.load(new LoadWindow.Plan(mix(application, operation), rate * regions, length, NO_LIMITS,
                        newConnections))).byRegion();
        Latency.Mode mode = newConnections ? Latency.Mode.NEW_CONNECTION : Latency.Mode.LIGHT_LOAD;
        IntStream.range(0, regions)
                .forEach(client -> record(begun, leader, operation, client, mode, requests.get(client)));
        if (!newConnections && !application.isWatch(operation)) {
            IntStream.range(0, regions).boxed().filter(client -> requests.get(client).succeeded() > 0)
                    .min(Comparator.comparingLong(client -> requests.get(client).p50()))
                    .ifPresent(fastest -> record(cluster.now(), leader, operation, fastest, Latency.Mode.ALONE,
                            await(session.oneByOne(fastest, operation, SINGLE_REQUESTS))));
        }
    }

    private void record(long begun, int leader, String operation, int client, Latency.Mode mode, Requests requests) {
        World world = cluster.world();
        // The clients of an existing cluster all run on this host, and its topology has no RTTs.
        boolean led = leader != RunEvent.NO_LEADER && leader == cluster.view().leader() && cluster.faultsAreCheap();
        host.record(new Latency(begun, cluster.id(), host.site().trial().get(), operation,
                cluster.faultsAreCheap() ? world.clients().get(client) : FigureSet.TEST_HOST, mode,
                led ? world.nodes().get(leader) : "", led ? world.roundTrip(LinkId.client(client, leader)) : 0,
                led ? quorumRtt(world, leader) : 0, requests));
    }

    private static long quorumRtt(World world, int leader) {
        return world.votingNodes().stream()
                .mapToLong(peer -> peer == leader ? 0 : world.roundTrip(LinkId.nodes(leader, peer))).sorted()
                .toArray()[world.votingNodes().size() / 2];
    }

    /** Returns the highest sustained rate of a load, and records each step. */
    long measureCapacity(String load) {
        long step = settings.get(ApplicationSettings.STEP);
        return CapacitySearch.run(ApplicationChoices.cap(settings), rate -> step(load, rate, step),
                rate -> step(load, rate, CONFIRMATION_STEPS * step));
    }

    private LoadStep step(String load, long rate, long shortest) {
        Map<String, Double> mix = mix(application, load);
        LoadWindow.Limits limits = new LoadWindow.Limits(settings.get(ApplicationSettings.P99),
                settings.get(ApplicationSettings.ERRORS));
        long length = Math.max(shortest, Math.min(MAX_STRETCHED_STEP, MIN_REQUESTS * Trials.SECOND / rate));
        LoadStep step = await(session.load(new LoadWindow.Plan(mix, rate, length, limits, false))).asStep(load);
        host.record(step);
        session.logOutages();
        if (!step.passed() && !recovers(mix.keySet())) {
            throw new Session.Unusable(
                    Reason.quoted("the cluster did not recover from " + rate + " requests per second of " + load
                            + ", so the search ended early"));
        }
        session.ignoreOutages();
        return step;
    }

    /** Returns whether the cluster serves these operations again in time. */
    boolean recovers(Collection<String> operations) {
        long deadline = cluster.now() + recoveryWait;
        while (!await(session.recover(operations))) {
            if (cluster.now() > deadline) {
                return false;
            }
            cluster.advanceTo(cluster.now() + Trials.SECOND);
        }
        return true;
    }

    /** Returns the capacity for the mix, which is measured once for each cluster. */
    long capacity() {
        List<LoadStep> earlier = measured(LoadStep.class).filter(step -> step.load().equals(Measurement.MIX)).toList();
        long capacity = !earlier.isEmpty() ? Capacity.rate(earlier) : measureCapacity(Measurement.MIX);
        if (capacity == 0) {
            throw new Session.Unusable(
                    Reason.own("no rate met the limits, so there is no capacity to take a share of. Increase"
                            + " -Dapp.p99 or -Dapp.errors"));
        }
        return capacity;
    }

    /** Measures once for each cluster. */
    private long measureTtl() {
        long ttl = settings.get(ApplicationSettings.TTL);
        if (measured(Measurement.Expiry.class).findAny().isEmpty()) {
            host.record(await(session.expiry(ttl)));
        }
        OptionalLong shorter = measured(Measurement.Expiry.class)
                .filter(life -> life.expired() > 0 && life.expired() < ttl * 0.95)
                .mapToLong(life -> Math.max(life.alive(), life.expired() / 2)).findFirst();
        shorter.ifPresent(granted -> await(session.refreshWithin(granted)));
        return shorter.orElse(ttl);
    }

    private <T> Stream<T> measured(Class<T> type) {
        return host.measured().stream().filter(type::isInstance).map(type::cast);
    }

    <T> T await(CompletableFuture<T> task) {
        long deadline = cluster.now() + MAX_WAIT;
        while (!task.isDone()) {
            if (cluster.now() > deadline) {
                throw new ClusterFailure("the application's clients did not finish");
            }
            cluster.advanceTo(cluster.now() + POLL);
        }
        try {
            return task.join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }

    @Override
    public void close() {
        session.close();
    }
}
