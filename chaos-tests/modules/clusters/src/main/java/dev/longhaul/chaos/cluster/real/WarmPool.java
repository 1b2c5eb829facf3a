package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.network.Network;
import dev.longhaul.chaos.cluster.runtime.NodeProcess;
import dev.longhaul.chaos.cluster.runtime.NodeRuntime;
import dev.longhaul.chaos.cluster.runtime.SpareSource;
import dev.longhaul.chaos.container.ClientLaunch;
import dev.longhaul.chaos.container.DiskInjector;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.container.Ran;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Decorates a runtime so that nodes start in processes that have already warmed up. A killed node is then back at once,
 * and a cold JVM affects no trial. If the runtime has no {@link SpareSource}, every call passes through.
 */
final class WarmPool implements NodeRuntime {
    private static final Duration RETIRE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration POLL = Duration.ofMillis(5);

    private final NodeRuntime runtime;
    private final String cluster;
    private final Supplier<Optional<SpareStarter>> starter;
    private final Map<Integer, SpareSource.Spare> reserved = new ConcurrentHashMap<>();

    /** @param starter empty until the run announces enough kills to make spare processes worthwhile */
    WarmPool(NodeRuntime runtime, String cluster, Supplier<Optional<SpareStarter>> starter) {
        this.runtime = runtime;
        this.cluster = cluster;
        this.starter = starter;
    }

    private Optional<SpareSource> source() {
        return runtime.spares().filter(source -> starter.get().isPresent());
    }

    /** Reserves a ready spare for the node's next start, and returns whether the node has one. */
    boolean reserve(int node) {
        return reserved.computeIfAbsent(node, key -> source().flatMap(from -> from.claim(key)).orElse(null)) != null;
    }

    /**
     * Like {@link #reserve}, but waits while a spare is prepared. The wait is no longer than a cold start, which cannot
     * be suspended and would therefore hold up the trials of all other clusters.
     */
    boolean awaitSpare(int node) throws InterruptedException {
        Optional<SpareSource> source = source().filter(from -> from.canPrepare(node));
        boolean mayHelp = source.isPresent();
        // Another node can claim the new spare first.
        while (!reserve(node) && mayHelp) {
            mayHelp = starter.get().orElseThrow().prepareNow(cluster, source.get(), node, () -> reserve(node));
        }
        return reserved.containsKey(node);
    }

    /** Returns whether {@link #awaitSpare} would have to wait. */
    boolean lacksSpare(int node) {
        return !reserved.containsKey(node)
                && source().filter(from -> from.canPrepare(node) && !from.isReady(node)).isPresent();
    }

    /** Starts the node in a spare process if one is reserved or ready, and cold otherwise. */
    @Override
    public NodeProcess start(int node, Launch launch) {
        reserve(node);
        return Optional.ofNullable(reserved.remove(node)).flatMap(spare -> spare.start(launch))
                .orElseGet(() -> runtime.start(node, launch));
    }

    /** Has a spare prepared in the background for the node's next start. */
    void refill(int node) {
        source().ifPresent(from -> starter.get().orElseThrow().prepareLater(from, node));
    }

    /**
     * Keeps the processes of a closing cluster as spares for the next cluster, if the runtime can do that. A process
     * that does not retire in time is killed.
     *
     * @param release detaches the processes from their cluster; called only if they can be kept
     */
    void retire(Supplier<List<NodeProcess>> release) {
        if (source().filter(SpareSource::reusesProcesses).isEmpty()) {
            return;
        }
        List<NodeProcess> processes = release.get();
        List<NodeProcess> retiring = processes.stream().filter(NodeProcess::retire).toList();
        long start = System.nanoTime();
        while (!retiring.stream().allMatch(NodeProcess::rests)
                && System.nanoTime() - start < RETIRE_TIMEOUT.toNanos()) {
            LockSupport.parkNanos(POLL.toNanos());
        }
        processes.stream().filter(process -> !process.rests()).forEach(NodeProcess::kill);
    }

    @Override
    public void prepare() {
        runtime.prepare();
    }

    @Override
    public Network network() {
        return runtime.network();
    }

    @Override
    public Address address(int node, String port) {
        return runtime.address(node, port);
    }

    @Override
    public Optional<String> ip(int node) {
        return runtime.ip(node);
    }

    @Override
    public String dataDirectory(int node) {
        return runtime.dataDirectory(node);
    }

    @Override
    public Ran exec(int node, List<String> command, Duration timeout) throws InterruptedException {
        return runtime.exec(node, command, timeout);
    }

    @Override
    public Process startClient(OptionalInt region, ClientLaunch launch) {
        return runtime.startClient(region, launch);
    }

    @Override
    public DiskInjector diskInjector(int node, BiConsumer<String, String> hits) {
        return runtime.diskInjector(node, hits);
    }

    @Override
    public String logs(int node) {
        return runtime.logs(node);
    }

    @Override
    public boolean managesData() {
        return runtime.managesData();
    }

    @Override
    public void wipe(int node) {
        runtime.wipe(node);
    }

    @Override
    public void close() {
        runtime.close();
    }
}
