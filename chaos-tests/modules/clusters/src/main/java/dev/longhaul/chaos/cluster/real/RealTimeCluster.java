package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.client.ClientSessions;
import dev.longhaul.chaos.client.CpuTicks;
import dev.longhaul.chaos.client.HostLoad;
import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.client.LoadSite.ClientSite;
import dev.longhaul.chaos.client.OpenLoopLoad;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.client.application.ClientHost;
import dev.longhaul.chaos.client.probe.DeclaredKeys;
import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.cluster.Activity;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.Journal;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.cluster.Withdrawable;
import dev.longhaul.chaos.cluster.Withdrawals;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunEvent.Stall;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What clusters in real time have in common: a clock that is waited for, what is known of the nodes, and clients that reach them by addresses. */
public abstract class RealTimeCluster implements Cluster {
    /** The declared keys cover a workload of this many seconds, unless it has fewer keys. */
    private static final int DECLARED_SECONDS = 300;

    private final RealTimeBackend<?> backend;
    private volatile World world;
    private final Streams streams;
    private final String id;
    private final Journal journal;
    private final Activity activity = new Activity();
    private final HarnessWatch watch;
    private final List<Load> loads = new ArrayList<>();
    private final List<Measurement> measured = new ArrayList<>();
    private EventLoop applicationThread;
    private EventLoop probeThread;
    private Probes probes;
    private ClientSessions sessions;
    private boolean settled;
    private boolean closed;

    /**
     * @param id from {@link RealTimeBackend#nextCluster()}
     * @param seen told of each change, under the journal's lock
     */
    protected RealTimeCluster(RealTimeBackend<?> backend, String id, World world, SystemUnderTest system,
            NodeOptions options, Streams streams, RunSink sink, Consumer<ClusterView> seen) {
        this.backend = backend;
        this.id = id;
        this.world = world;
        this.streams = streams;
        journal = new Journal(ClusterView.allDown(world.roles(), system.enough(world)), sink, backend::now,
                seen);
        Journal lines = journal;
        long threshold = lateness(options);
        watch = HarnessWatch.start(threshold / 2, threshold,
                (due, length) -> late(backend, id, lines, due, length, "harness"));
    }

    /** Nanoseconds by which harness or links may be late unnoticed. */
    protected static long lateness(NodeOptions options) {
        return options.smear();
    }

    /**
     * Records that something was late.
     *
     * @param due in {@link System#nanoTime()}
     */
    protected static void late(RealTimeBackend<?> backend, String id, Journal journal, long due, long length,
            String where) {
        journal.publish(new Stall(due - backend.origin(), id, journal.trial(), RunEvent.NO_NODE, length, where));
    }

    protected final Journal journal() {
        return journal;
    }

    protected final void moveTo(World stretched) {
        world = stretched;
    }

    protected final Streams streams() {
        return streams;
    }

    protected abstract Deployment deployment();

    /** Where clients stand, in the order of the world's. */
    protected abstract List<ClientSite> clients();

    /** Where each of them reaches each node. */
    @Override
    public abstract List<List<InetSocketAddress>> addresses();

    @Override
    public final List<Integer> entries(int client, int node) {
        ClientSite site = clients().get(client);
        return site.fixed() ? site.nearest() : List.of(node);
    }

    @Override
    public final Map<String, String> secrets() {
        return deployment().secrets();
    }

    /** How clients reach it. */
    protected Transport.Maker reached(Wires wires) {
        return deployment().clients(wires);
    }

    /** Ends what is left when the clients have gone. */
    protected abstract void closeNodes();

    @Override
    public final long now() {
        return backend.now();
    }

    @Override
    public final void advanceTo(long time) {
        journal.check();
        for (long left = time - now(); left > 0; left = time - now()) {
            // The end of the run's time must not wait for a long hold.
            LockSupport.parkNanos(this, Math.min(left, TimeUnit.SECONDS.toNanos(1)));
            if (time > now()) {
                journal.check();
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new ClusterFailure("interrupted while waiting");
            }
        }
    }

    @Override
    public final boolean await(long deadline, Predicate<ClusterView> goal) {
        return journal.await(deadline, goal);
    }

    @Override
    public final ClusterView view() {
        return journal.view();
    }

    @Override
    public final void compareLeaders() {
        journal.check();
        deployment().compareLeaders();
    }

    @Override
    public final Load start(Workload workload) {
        journal.check();
        long keys = Math.min(workload.keys(), Math.round(DECLARED_SECONDS * workload.rate()) + 1) * clients().size();
        deployment().declaredKeys().ifPresent(declared -> declared.reserve(keys + DeclaredKeys.BATCH));
        if (workload.mix().loginShare() > 0) {
            deployment().prepareLogin(true);
        }
        Streams draws = streams.named("load " + (loads.size() + 1));
        Load load = OpenLoopLoad.start(backend.mark() + id + "-l" + (loads.size() + 1), site(), addresses(),
                inSession(), workload.withKeyPrefix(backend.mark() + workload.keyPrefix()),
                client -> draws.named("client " + client).generator());
        loads.add(load);
        return load;
    }

    private LoadSite site() {
        return new LoadSite(id, clients(), backend::now, journal::trial, () -> journal.view().leader(),
                journal::publish, deployment().stay(), deployment().answersLate(), deployment().readsLocally(),
                journal.view().isLeaderless(), deployment().takesDetours(), deployment().logsIn(), journal::publish);
    }

    /** Returns how clients reach the nodes, and log in again if they must. */
    private synchronized Function<Wires, Transport.Maker> inSession() {
        if (sessions == null) {
            sessions = deployment().login().map(login -> new ClientSessions(login, site())).orElse(null);
        }
        Optional<ClientSessions> shared = Optional.ofNullable(sessions);
        return wires -> shared.map(all -> all.over(reached(wires))).orElseGet(() -> reached(wires));
    }

    @Override
    public synchronized Optional<Probes> probes() {
        if (probes == null && !closed) {
            probeThread = OpenLoopLoad.thread(id + "-probes").next();
            probes = new Probes(this::site, () -> transports(probeThread), task -> runOn(probeThread, task),
                    backend.mark(), journal::publish)
                    .with(new Probes.Requests(deployment().canDelete(), deployment().login(),
                            deployment().declaredKeys()))
                    .preparingLogin(() -> deployment().prepareLogin(false))
                    .yielding(() -> deployment().answersLate() && HostLoad.isSaturated());
        }
        return Optional.ofNullable(probes);
    }

    @Override
    public synchronized Optional<Probes> runningProbes() {
        return Optional.ofNullable(probes).filter(Probes::isRunning);
    }

    @Override
    public Optional<ClientHost> clientHost(List<String> operations, long rateCap) {
        return ClusterFailure.whileDoing("setting up the application", () -> {
            deployment().prepare(operations, rateCap);
            return applicationThread().map(thread -> new ClientHost(site(), transports(thread),
                    task -> runOn(thread, task), backend.mark(), CpuTicks::read, journal::publish, measured));
        });
    }

    private synchronized Optional<EventLoop> applicationThread() {
        if (applicationThread == null && !closed) {
            applicationThread = OpenLoopLoad.thread(id + "-application").next();
        }
        return Optional.ofNullable(applicationThread);
    }

    private Transport.Maker transports(EventLoop thread) {
        return inSession().apply(
                new Wires(thread, backend::now, addresses(), clients().stream().map(ClientSite::region).toList()));
    }

    private void runOn(EventLoop thread, Runnable task) {
        try {
            thread.execute(task);
        } catch (RejectedExecutionException stopped) {
            journal.fail(new ClusterFailure("the cluster was closed", stopped));
        }
    }

    @Override
    public boolean takeUnsettled() {
        boolean unsettled = !settled && faultsAreCheap();
        settled = true;
        return unsettled;
    }

    @Override
    public final Optional<Withdrawals> withdrawals(String name) {
        journal.check();
        List<Withdrawable> things = deployment().withdrawables();
        return things.isEmpty()
                ? Optional.empty()
                : Optional.of(new Withdrawals(backend.mark() + name, id, world, things, backend::now, journal));
    }

    @Override
    public final Activity activity() {
        return activity;
    }

    @Override
    public final void trial(String name) {
        journal.trial(name);
    }

    @Override
    public final World world() {
        return world;
    }

    @Override
    public final String id() {
        return id;
    }

    @Override
    public Backend backend() {
        return backend;
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        watch.close();
        loads.forEach(Load::close);
        if (probes != null) {
            probes.close();
        }
        Stream.of(probeThread, applicationThread).filter(Objects::nonNull).forEach(
                thread -> thread.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(1, TimeUnit.SECONDS));
        try {
            closeNodes();
        } finally {
            Optional.ofNullable(deployment()).ifPresent(Deployment::end);
            backend.closed(this);
        }
    }
}
