package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.ClusterView.NodeView;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.regions.World;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A system without a leader serves if the clients of each region say so; without clients it can be told of a majority of the nodes alone. */
final class ServedRegions implements Service {
    private final World world;

    ServedRegions(World world) {
        this.world = world;
    }

    @Override
    public boolean isThere(ClusterView view, Optional<Load> load, long since) {
        return load.map(clients -> clients.everyClientAcknowledgedSince(since)).orElseGet(() -> isMajorityUp(view));
    }

    private static boolean isMajorityUp(ClusterView view) {
        List<NodeView> voting = view.nodes().stream().filter(node -> view.roles().get(node.id()).votes()).toList();
        return 2 * voting.stream().filter(node -> node.up() && !node.paused()).count() > voting.size();
    }

    /** Clients may be cut off together with the nodes of their region: they cannot be waited for. */
    @Override
    public boolean isBack(ClusterView view, ClusterView before, Optional<Load> load, Effect fault) {
        Set<String> cut = fault.fault().kind().nature().onLinks()
                ? Stream.concat(fault.nodes().stream().map(world.nodes()::get),
                        fault.fault().target() instanceof Target.Region region
                                ? Stream.of(region.name())
                                : Stream.empty())
                        .collect(Collectors.toSet())
                : Set.of();
        return load.map(clients -> clients.everyClientAcknowledgedSince(fault.inEffect(), cut))
                .orElseGet(() -> isMajorityUp(view));
    }

    /** The clients beside a node that was cut off have found another one, too. */
    @Override
    public boolean isSettled(ClusterView view, ClusterView before, Optional<Load> load, Effect fault) {
        return isThere(view, load, fault.inEffect());
    }

    @Override
    public boolean isWhole(ClusterView view) {
        return view.allUp();
    }

    /** There is nobody to be seen. */
    @Override
    public boolean isSeen(ClusterView view) {
        return true;
    }

    @Override
    public String wanting() {
        return "no successful request in some region";
    }
}
