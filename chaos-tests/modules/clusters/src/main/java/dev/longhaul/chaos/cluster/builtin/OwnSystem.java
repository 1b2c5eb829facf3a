package dev.longhaul.chaos.cluster.builtin;

import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.FilledHeap;
import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.NodeRest;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.record.FillRecord;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Longhaul's own node.
 *
 * @param start how one is started at this place, but for its arguments
 * @param peer name of the port on which it listens for its peers
 * @param client name of the port of its REST API
 */
public record OwnSystem(Launch start, NodeRest nodes, NodeClocks clocks, String peer,
        String client) implements SystemUnderTest {

    public OwnSystem(Launch start, NodeRest nodes, NodeClocks clocks) {
        this(start, nodes, clocks, "peer", "rest");
    }

    /** Unlike JAVA_TOOL_OPTIONS, this variable overrides the command line, which the node's image fixes. */
    Launch startFor(FillRecord fill) {
        return new Launch(start.image(), start.program(), start.arguments(),
                Map.of("_JAVA_OPTIONS", FilledHeap.flags(fill)),
                start.files(), start.user(), start.capabilities());
    }

    /** The same on two ports of another system; empty if that has no two that will do. */
    public Optional<OwnSystem> onPortsOf(SystemUnderTest other) {
        return other.ports().stream().filter(Port::forPeers).map(Port::name)
                .filter(port -> !port.equals(other.clientPort())).findFirst()
                .map(port -> new OwnSystem(start, nodes, clocks, port, other.clientPort()));
    }

    @Override
    public String name() {
        return "longhaul";
    }

    @Override
    public List<Port> ports() {
        return List.of(new Port(peer, true, false), new Port(client, false, true));
    }

    /** Nodes send one way over each connection; an answer is another message, on the answering node's own. */
    @Override
    public boolean answersRideBack() {
        return false;
    }

    @Override
    public boolean startsTogether() {
        return false;
    }

    /** It plays elections with itself, until its code is compiled. */
    @Override
    public boolean settlingIsWork() {
        return true;
    }

    @Override
    public boolean mayEnd() {
        return false;
    }

    @Override
    public Set<FaultKind> supports() {
        Set<FaultKind> kinds = EnumSet.allOf(FaultKind.class);
        kinds.removeIf(FaultKind::needsProduct);
        return kinds;
    }

    @Override
    public Set<NodeRole> nodeRoles() {
        return EnumSet.allOf(NodeRole.class);
    }

    @Override
    public Optional<NodeRest> rest() {
        return Optional.of(nodes);
    }

    @Override
    public Deployment deploy(Ground ground, NodeOptions options, Streams random) {
        return new OwnDeployment(this, ground, options, random);
    }
}
