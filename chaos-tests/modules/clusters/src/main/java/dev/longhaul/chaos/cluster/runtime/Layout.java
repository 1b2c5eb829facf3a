package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.Companion;
import dev.longhaul.chaos.cluster.CutLinks;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.cluster.SystemUnderTest.Port;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.fault.Which;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.ServiceInstance;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/** Where all processes of a cluster stand, by number: its nodes as its world has them, and behind them, counted on, what its system has beside them. */
public final class Layout {
    private final World world;
    private final World whole;
    private final List<Port> nodePorts;
    private final List<Companion> companions;
    private final List<ServiceInstance> instances;

    public Layout(World world, SystemUnderTest system) {
        this.world = world;
        nodePorts = system.ports();
        companions = system.beside(world);
        instances = system.instances(world);
        whole = companions.isEmpty() ? world : world.with(companions.stream().map(Companion::region).toList());
    }

    /** The nodes and the clients. */
    public World world() {
        return world;
    }

    /** The same with all other processes as further nodes. */
    public World whole() {
        return whole;
    }

    /** What stands beside the nodes; the first has the number after that of the last node. */
    public List<Companion> companions() {
        return companions;
    }

    /** All processes, by number. */
    public List<ServiceInstance> instances() {
        return instances;
    }

    /** How many processes there are. */
    public int size() {
        return whole.nodes().size();
    }

    public boolean isNode(int process) {
        return process < world.nodes().size();
    }

    /** Which of the companions one is; the number of a node is none. */
    public Companion companion(int process) {
        return companions.get(process - world.nodes().size());
    }

    public List<Port> ports(int process) {
        return isNode(process) ? nodePorts : companion(process).ports();
    }

    /** The ports that the link's sender dials at its receiver; of most pairs with a companion there are none. */
    public List<Port> dialled(LinkId link) {
        int from = link.from().index();
        return ports(link.to().index()).stream()
                .filter(port -> isNode(from) ? port.forPeers() : port.kinds().contains(companion(from).kind()))
                .toList();
    }

    /**
     * The companions on the same side of a cut around these nodes: a region is inside as soon as all its nodes are, and a node that is cut off from
     * others of its region is cut off from what is beside them.
     */
    public List<Integer> with(Collection<Integer> nodes) {
        return IntStream.range(world.nodes().size(), size())
                .filter(process -> isInside(companion(process).region(), nodes))
                .boxed().toList();
    }

    /** The companions that a fault hits when it is aimed at these nodes. */
    public List<Integer> hitBy(Fault fault, Collection<Integer> nodes) {
        IntStream all = IntStream.range(world.nodes().size(), size());
        if (fault.target() instanceof Target.Service service) {
            return all.filter(process -> instances.get(process).isSelectedBy(service.name())).boxed().toList();
        }
        Which which = CutLinks.which(fault);
        if (which == null || !which.leadsOut()) {
            return List.of();
        }
        return fault.target() instanceof Target.Region region
                ? all.filter(process -> companion(process).region().equals(region.name())).boxed().toList()
                : with(nodes);
    }

    private boolean isInside(String region, Collection<Integer> nodes) {
        List<Integer> there = IntStream.range(0, world.nodes().size())
                .filter(node -> world.nodes().get(node).equals(region)).boxed().toList();
        return !there.isEmpty() && nodes.containsAll(there);
    }
}
