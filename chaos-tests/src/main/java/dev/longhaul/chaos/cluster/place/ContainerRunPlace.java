package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.cluster.place.BackendChoice.Containers;
import dev.longhaul.chaos.engine.EngineException;
import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.chaos.engine.Images;
import dev.longhaul.chaos.engine.Launch;
import dev.longhaul.chaos.engine.PodSet;
import dev.longhaul.chaos.engine.PodShape;
import dev.longhaul.chaos.engine.Sweep;
import dev.longhaul.chaos.network.Overheads;
import dev.longhaul.chaos.network.toxiproxy.GatewayNetwork.Gateway;
import dev.longhaul.chaos.network.toxiproxy.ToxiproxyNetwork;
import dev.longhaul.regions.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Nodes as containers, with the real Toxiproxy as the only way between them. */
public final class ContainerRunPlace implements RunPlace {
    /** Those of three nodes and three regions: with so many the usual worlds can have each other's pods, which take seconds to make. */
    private static final int USUAL_CLIENT_LINKS = 9;

    private final Containers containers;
    private final String label;
    private final Janitor janitor;
    private final List<PodSet> idle = new ArrayList<>();
    private final AtomicInteger making = new AtomicInteger();
    private final Overheads overheads = new Overheads();
    private final Set<String> killMethods = new ConcurrentSkipListSet<>();
    private volatile boolean supervised;
    private volatile boolean spares;

    /** @param label all that is made carries it */
    public ContainerRunPlace(Containers containers, String label, Janitor janitor) {
        this.containers = containers;
        this.label = label;
        this.janitor = janitor;
    }

    @Override
    public String name() {
        return "containers";
    }

    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = new TreeMap<>();
        facts.put("engine", containers.engine().name());
        facts.put("kernel", containers.engine().system());
        facts.put("node_image", containers.images().node().text());
        boolean real = containers.betweenOwn().equals(containers.images().toxiproxy());
        facts.put(real ? "toxiproxy_image" : "links_image", containers.betweenOwn().text());
        facts.put("how_nodes_start", "one container per node, on a private network shared only with the proxy"
                + (supervised ? ", with a supervisor shell that restarts the node in the same container" : ""));
        if (!killMethods.isEmpty()) {
            facts.put("how_nodes_are_killed", String.join("; ", killMethods));
        }
        overheads.text().ifPresent(text -> facts.put(Overheads.FACT, text));
        return facts;
    }

    Overheads overheads() {
        return overheads;
    }

    @Override
    public String links(boolean own) {
        return containers.gateway(own).description();
    }

    @Override
    public Images.Image image(List<String> names, String cure) {
        return names.equals(List.of(ImageNames.NODE))
                ? containers.images().node()
                : Images.anyOf(containers.engine(), names, cure);
    }

    /** Records how a node can be killed, for the description of the setup. */
    void started(NodeProcess process, boolean underSupervisor) {
        if (underSupervisor) {
            supervised = true;
        }
        if (process instanceof HelperKilledProcess) {
            killMethods.add("kill(2), sent and timestamped by a helper in the node's PID namespace");
        } else if (process.killsAtOnce()) {
            killMethods.add("kill(2)" + (underSupervisor ? ", leaving the container running" : ""));
        } else {
            killMethods.add("by the container engine, because " + (containers.engine().onThisKernel()
                    ? "this user may not signal the node's processes"
                    : "the node's processes run on another kernel"));
        }
    }

    @Override
    public Launch ownNode() {
        return new Launch(containers.images().node().name(), List.of(), List.of(), Map.of(), Map.of());
    }

    /** Each container has its own, as soon as its node runs. */
    @Override
    public void expectKills() {
        spares = true;
    }

    @Override
    public ClusterPlace clusterPlace(World world, SystemUnderTest system, String cluster, LinkSettings links) {
        Layout layout = new Layout(world, system);
        boolean own = system.rest().isPresent();
        Gateway gateway = containers.gateway(own);
        return new ContainerClusterPlace(layout, shape(layout, gateway), this,
                new ToxiproxyNetwork.Cluster(cluster, layout.whole(), system.answersRideBack()), gateway,
                spares && own);
    }

    private PodShape shape(Layout layout, Gateway gateway) {
        List<List<Integer>> published = IntStream.range(0, layout.size()).mapToObj(layout::ports)
                .map(ports -> IntStream.range(0, ports.size()).filter(port -> ports.get(port).forClients()).boxed()
                        .toList())
                .toList();
        int clientLinks = Math.max(layout.world().clientLinks().size(), spares ? USUAL_CLIENT_LINKS : 0);
        return new PodShape(published, clientLinks, gateway.image().name(), containers.direct());
    }

    /** Pods without nodes, for a cluster: those that another cluster has left, or new ones. */
    PodSet pods(PodShape shape, String cluster) {
        synchronized (idle) {
            for (PodSet pods : idle) {
                if (pods.fits(shape)) {
                    idle.remove(pods);
                    return pods;
                }
            }
        }
        making.incrementAndGet();
        try {
            PodSet pods = new PodSet(containers.engine(), containers.images(), label, cluster, shape);
            pods.open();
            return pods;
        } finally {
            making.decrementAndGet();
        }
    }

    /** Takes back pods without nodes, whose gateway has no links. */
    void leave(PodSet pods) {
        synchronized (idle) {
            idle.add(pods);
        }
    }

    /** The janitor looks again where something may still appear or would not go, or the engine did not answer. */
    @Override
    public void close() {
        try {
            if (Sweep.untilNothing(containers.engine(), label) && making.get() == 0) {
                janitor.swept();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (EngineException silent) {
            // for the janitor
        }
    }
}
