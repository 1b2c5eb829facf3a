package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.NodeRest;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.cluster.builtin.NodeClocks;
import dev.longhaul.chaos.cluster.builtin.OwnSystem;
import dev.longhaul.chaos.cluster.network.Capability;
import dev.longhaul.chaos.cluster.network.LoopbackNetwork;
import dev.longhaul.chaos.cluster.network.Overheads;
import dev.longhaul.chaos.cluster.runtime.Janitor;
import dev.longhaul.chaos.cluster.runtime.NodeRuntimes;
import dev.longhaul.chaos.cluster.runtime.Programs;
import dev.longhaul.chaos.cluster.runtime.RunContext;
import dev.longhaul.chaos.cluster.runtime.RunFolder;
import dev.longhaul.chaos.cluster.runtime.RuntimeProvider;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.RemoteEngine;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.BackendDescription;
import dev.longhaul.results.record.ImageRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;

/** Runs clusters of real nodes on one {@link RuntimeProvider}. They share a start gate, a folder and a janitor. */
public final class RealBackend extends RealTimeBackend<RealCluster> {
    private final RuntimeProvider provider;
    private final String reason;
    private final StartGate gate = new StartGate(System::nanoTime);
    private final StartTurns turns;
    private final LinkStart linkStart = new LinkStart();
    private final NodeRest rest = new NodeRest();
    private final NodeClocks clocks = new NodeClocks(Programs.bootId(), rest);
    private final RunFolder folder = RunFolder.create();
    private final Janitor janitor;
    private final Overheads overheads = new Overheads();
    private final String label = UUID.randomUUID().toString();
    private final AtomicInteger opened = new AtomicInteger();
    private volatile Optional<SpareStarter> spares = Optional.empty();
    private boolean closed;
    private volatile boolean late;

    /** Opens the chosen provider, and closes it with the backend. */
    public RealBackend(NodeRuntimes.Choice choice) {
        provider = choice.provider();
        reason = choice.reason();
        janitor = Janitor.start(label, folder.path(), provider.cleanupCommand(label));
        CompletableFuture<Void> warmUp = CompletableFuture.runAsync(LoopbackNetwork::warmUp);
        try {
            provider.open(new RunContext(label, folder, janitor, rest));
            turns = new StartTurns(System::nanoTime,
                    provider.remoteEngine().map(remote -> remote.engine().size().cores())
                            .orElse(Runtime.getRuntime().availableProcessors()));
            // A failed warm-up only makes the first partition slower.
            warmUp.exceptionally(failed -> null).join();
        } catch (RuntimeException | Error e) {
            janitor.close();
            throw e;
        }
    }

    @Override
    public String name() {
        return provider.type().name();
    }

    @Override
    public BackendDescription description() {
        return provider.description();
    }

    @Override
    public String reason() {
        return reason;
    }

    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = new TreeMap<>(provider.facts());
        overheads.text().ifPresent(text -> facts.put(Overheads.FACT, text));
        return notes().with(facts);
    }

    @Override
    public Map<String, String> kernel(String system) {
        return provider.kernel(system);
    }

    @Override
    public Optional<RemoteEngine> remoteEngine() {
        return provider.remoteEngine();
    }

    @Override
    public Predicate<String> foreignContainers() {
        return provider.foreignContainers();
    }

    @Override
    public Function<String, Optional<String>> containerClusters() {
        return provider.containerClusters();
    }

    @Override
    public boolean endAt(long time) {
        CompletableFuture.delayedExecutor(time - now(), TimeUnit.NANOSECONDS, Runnable::run).execute(() -> {
            late = true;
            stillOpen().forEach(RealCluster::end);
        });
        return true;
    }

    @Override
    public void expectKills() {
        spares = spares.or(() -> Optional.of(new SpareStarter(gate)));
        provider.expectKills();
    }

    @Override
    public String links(boolean own) {
        return provider.networkDescription(own);
    }

    @Override
    public Optional<ImageRecord> nodeImage() {
        return provider.nodeImage();
    }

    @Override
    public Images.Image image(List<String> names, String cure) {
        return provider.image(names, cure);
    }

    @Override
    public Set<FaultKind> supports() {
        Set<FaultKind> kinds = Capability.faults(provider.networkCapabilities());
        kinds.retainAll(provider.type().faults());
        return kinds;
    }

    @Override
    public Cluster cluster(World world, NodeOptions options, Streams random, RunSink sink) {
        return cluster(world, own(), options, random, sink);
    }

    /** Longhaul's own node, as it is started here. */
    public OwnSystem own() {
        return new OwnSystem(provider.builtInNode(), rest, clocks);
    }

    @Override
    public Cluster cluster(World world, SystemUnderTest system, NodeOptions options, Streams random, RunSink sink) {
        return RealCluster.open(this, world, system, options, random, sink);
    }

    public RuntimeProvider provider() {
        return provider;
    }

    public Overheads overheads() {
        return overheads;
    }

    LinkStart linkStart() {
        return linkStart;
    }

    StartTurns turns() {
        return turns;
    }

    StartGate gate() {
        return gate;
    }

    /** Whether it keeps spare processes, and has opened its first cluster alone. */
    boolean hasOneCluster() {
        return spares.isPresent() && opened.get() == 1;
    }

    Optional<SpareStarter> spares() {
        return spares;
    }

    public NodeRest rest() {
        return rest;
    }

    public RunFolder folder() {
        return folder;
    }

    /** What all processes and containers of the run carry. */
    public String label() {
        return label;
    }

    public Janitor janitor() {
        return janitor;
    }

    /** @throws ClusterFailure if the run is ending: nothing may be made any more */
    @Override
    protected synchronized void opened(RealCluster cluster) {
        if (closed || late) {
            throw new ClusterFailure("the run is shutting down");
        }
        super.opened(cluster);
        opened.incrementAndGet();
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        try {
            stillOpen().forEach(Cluster::close);
            spares.ifPresent(SpareStarter::close);
            provider.close();
            RunFolder.remove(folder.path());
        } finally {
            janitor.close();
        }
    }
}
