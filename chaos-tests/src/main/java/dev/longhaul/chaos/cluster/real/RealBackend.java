package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.NodeRest;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.cluster.own.NodeClocks;
import dev.longhaul.chaos.cluster.own.OwnSystem;
import dev.longhaul.chaos.cluster.place.BackendChoice;
import dev.longhaul.chaos.cluster.place.ContainerRunPlace;
import dev.longhaul.chaos.cluster.place.Janitor;
import dev.longhaul.chaos.cluster.place.NodeClasses;
import dev.longhaul.chaos.cluster.place.ProcessRunPlace;
import dev.longhaul.chaos.cluster.place.Programs;
import dev.longhaul.chaos.cluster.place.RunFolder;
import dev.longhaul.chaos.cluster.place.RunPlace;
import dev.longhaul.chaos.cluster.place.Spawner;
import dev.longhaul.chaos.engine.Images;
import dev.longhaul.chaos.engine.LinkServer;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.network.Capability;
import dev.longhaul.chaos.network.toxiproxy.LoopbackNetwork;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Where clusters in real time live: beside origin and names they share the gate through which processes start, a folder and the janitor. */
public final class RealBackend extends RealTimeBackend<RealCluster> {
    private final String reason;
    /** The network between built-in nodes. */
    private final LinkServer proxy;
    private final StartGate gate = new StartGate(System::nanoTime);
    private final LinkStart linkStart = new LinkStart();
    private final NodeRest rest = new NodeRest();
    private final NodeClocks clocks = new NodeClocks(Programs.bootId(), rest);
    private final RunFolder folder = RunFolder.create();
    private final Janitor janitor;
    private final RunPlace place;
    private final Spares spares = new Spares(gate);
    private final String label = UUID.randomUUID().toString();
    private final AtomicInteger opened = new AtomicInteger();
    private boolean closed;
    private volatile boolean late;

    public RealBackend(BackendChoice choice) {
        this(choice, List.of());
    }

    /** @param before folders of classes that processes take before the node's own */
    public RealBackend(BackendChoice choice, List<Path> before) {
        this(choice, before, true);
    }

    /** @param own whether there will be nodes of Longhaul's own */
    public RealBackend(BackendChoice choice, List<Path> before, boolean own) {
        reason = choice.reason();
        janitor = Janitor.start(label, folder.path(), choice.sweep(label));
        proxy = choice.containers().map(containers -> containers.gateway(true).server()).orElse(LinkServer.LONGHAUL);
        Thread warmUp = new Thread(LoopbackNetwork::warmUp, "longhaul-warm-up");
        warmUp.setDaemon(true);
        warmUp.start();
        try {
            Spawner spawner = new Spawner(label, janitor);
            place = choice.containers().isPresent()
                    ? new ContainerRunPlace(choice.containers().get(), label, janitor)
                    : new ProcessRunPlace(folder, spawner, rest, NodeClasses.ofHarness().behind(before), own);
            warmUp.join();
        } catch (RuntimeException e) {
            janitor.close();
            throw e;
        } catch (InterruptedException interrupted) {
            janitor.close();
            Thread.currentThread().interrupt();
            throw new ClusterFailure("interrupted while opening the backend", interrupted);
        }
    }

    @Override
    public String name() {
        return place.name();
    }

    @Override
    public String reason() {
        return reason;
    }

    @Override
    public Map<String, String> facts() {
        return notes().with(place.facts());
    }

    @Override
    public boolean endAt(long time) {
        Thread ending = new Thread(() -> {
            for (long left = time - now(); left > 0; left = time - now()) {
                LockSupport.parkNanos(this, left);
            }
            late = true;
            stillOpen().forEach(RealCluster::end);
        }, "longhaul-end");
        ending.setDaemon(true);
        ending.start();
        return true;
    }

    @Override
    public void expectKills() {
        spares.begin();
        place.expectKills();
    }

    @Override
    public String links(boolean own) {
        return place.links(own);
    }

    @Override
    public Images.Image image(List<String> names, String cure) {
        return place.image(names, cure);
    }

    @Override
    public Set<FaultKind> supports() {
        return Capability.faults(Capability.of(proxy));
    }

    @Override
    public Cluster cluster(World world, NodeOptions options, Streams random, RunSink sink) {
        return cluster(world, own(), options, random, sink);
    }

    /** Longhaul's own node, as it is started here. */
    public OwnSystem own() {
        return new OwnSystem(place.ownNode(), rest, clocks);
    }

    @Override
    public Cluster cluster(World world, SystemUnderTest system, NodeOptions options, Streams random, RunSink sink) {
        return RealCluster.open(this, world, system, options, random, sink);
    }

    public RunPlace place() {
        return place;
    }

    LinkStart linkStart() {
        return linkStart;
    }

    StartGate gate() {
        return gate;
    }

    /** Whether it keeps spare processes, and has opened its first cluster alone. */
    boolean hasOneCluster() {
        return spares.areWanted() && opened.get() == 1;
    }

    Spares spares() {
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
            spares.close();
            place.close();
            RunFolder.remove(folder.path());
        } finally {
            janitor.close();
        }
    }
}
