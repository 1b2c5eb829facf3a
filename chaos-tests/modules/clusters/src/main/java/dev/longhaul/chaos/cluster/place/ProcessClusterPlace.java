package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.cluster.SystemUnderTest.Port;
import dev.longhaul.chaos.network.Overheads;
import dev.longhaul.chaos.runtime.NodeRuntime;
import dev.longhaul.chaos.runtime.ProcessRuntime;
import java.util.List;
import java.util.stream.IntStream;

/** @deprecated use {@link ProcessRuntime} */
@Deprecated
public final class ProcessClusterPlace extends ClusterPlaceFacade {
    ProcessClusterPlace(NodeRuntime runtime, Layout layout, Overheads overheads) {
        super(runtime, layout, overheads);
    }

    /** The ports on which the nodes listen for their peers. */
    public List<Integer> peerPorts() {
        return layout.ports(0).stream().filter(Port::forPeers)
                .flatMap(port -> IntStream.range(0, layout.world().nodes().size())
                        .mapToObj(node -> reached(node, port.name()).getPort()))
                .toList();
    }

    @Override
    public boolean sparesAreForAll() {
        return true;
    }
}
