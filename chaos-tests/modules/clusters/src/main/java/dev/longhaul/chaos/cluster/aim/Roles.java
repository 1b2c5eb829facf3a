package dev.longhaul.chaos.cluster.aim;

import dev.longhaul.chaos.cluster.Aim;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.ClusterView.NodeView;
import dev.longhaul.chaos.cluster.CutLinks;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.fault.Which;
import dev.longhaul.chaos.random.Draws;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.ServiceInstance;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Who a target is at the moment of injection. */
public final class Roles {
    private final World world;
    private final List<ServiceInstance> instances;
    private final RandomGenerator random;

    /** @param random draws among nodes wherever a target leaves a choice */
    public Roles(World world, RandomGenerator random) {
        this(world, List.of(), random);
    }

    /** @param instances includes the supporting processes that a fault can target */
    public Roles(World world, List<ServiceInstance> instances, RandomGenerator random) {
        this.world = world;
        this.instances = instances;
        this.random = random;
    }

    /** The nodes that a target is; empty if nobody fills the role, and for clients. */
    List<Integer> resolve(Target target, ClusterView view) {
        int size = view.nodes().size();
        if (target instanceof Target.Node node) {
            return node.id() >= 0 && node.id() < size ? List.of(node.id()) : List.of();
        }
        if (target instanceof Target.All) {
            return view.nodes().stream().map(NodeView::id).toList();
        }
        if (target instanceof Target.Minority) {
            return some((world.votingNodes().size() - 1) / 2);
        }
        if (target instanceof Target.Majority) {
            return some(world.votingNodes().size() / 2 + 1);
        }
        if (target instanceof Target.Region region) {
            return inRegion(region.name());
        }
        if (target instanceof Target.Client || target instanceof Target.Between || target instanceof Target.Service) {
            return List.of();
        }
        if (target instanceof Target.Leader && view.isLeaderless() && view.leaders().isEmpty()) {
            return oneOf(view, -1);
        }
        OptionalInt leader = leader(view);
        if (target instanceof Target.Leader) {
            return leader.isPresent() ? List.of(leader.getAsInt()) : List.of();
        }
        if (target instanceof Target.Follower) {
            return oneOf(view, leader.orElse(-1));
        }
        throw new AssertionError(target);
    }

    private List<Integer> some(int count) {
        return shuffled().stream().limit(count).sorted().toList();
    }

    /** The voting nodes in random order. Faults that are about quorums leave non-voters alone. */
    private List<Integer> shuffled() {
        return Draws.shuffled(world.votingNodes(), random);
    }

    private List<Integer> inRegion(String region) {
        return IntStream.range(0, world.nodes().size()).filter(id -> world.nodes().get(id).equals(region)).boxed()
                .toList();
    }

    /** Whom a fault would hit now. */
    public Aim aim(Fault fault, ClusterView view) {
        return SupportAim.isSupporting(fault.target(), instances)
                ? SupportAim.refusal(fault).map(Aim::nobody).orElse(Aim.at(List.of()))
                : atNodes(fault, view);
    }

    private Aim atNodes(Fault fault, ClusterView view) {
        int size = view.nodes().size();
        int least = fault.kind().leastNodes();
        int voting = world.votingNodes().size();
        if (least > voting) {
            return Aim.nobody("the fault '" + fault.kind().text() + "' needs at least " + least
                    + (world.hasRoles() ? " voting" : "") + " nodes, but the cluster has " + voting);
        }
        if (fault.target() instanceof Target.Between sites) {
            return new SiteAim(world, view).between(fault, sites, world.with(
                    instances.stream().filter(ServiceInstance::isSupporting).map(ServiceInstance::region).toList()));
        }
        if (fault.target() instanceof Target.Client client) {
            List<Integer> clients = IntStream.range(0, world.clients().size())
                    .filter(id -> world.clients().get(id).equals(client.region())).boxed().toList();
            return clients.isEmpty()
                    ? Aim.nobody("the topology has no client in " + client.region())
                    : Aim.atClients(clients);
        }
        Which which = CutLinks.which(fault);
        if (which == Which.RING) {
            return Aim.at(shuffled());
        }
        List<Integer> targets = resolve(fault.target(), view);
        if (targets.isEmpty()) {
            return Aim.nobody("no node matches the target '" + fault.target().text() + "'");
        }
        if (fault instanceof Fault.RegionLoss) {
            List<String> regions = targets.stream().map(world.nodes()::get).toList();
            return Aim.at(IntStream.range(0, size).filter(id -> regions.contains(world.nodes().get(id))).boxed()
                    .toList());
        }
        if (which == Which.PAIR || which == Which.ONE_LINK) {
            return fault.target() instanceof Target.Region region
                    ? new SiteAim(world, view).withOtherSite(region.name(), random)
                            .orElseGet(() -> pair(targets.get(0), view))
                    : pair(targets.get(0), view);
        }
        if (which == Which.BRIDGED_HALVES) {
            return Aim.at(first(targets.subList(0, CutLinks.bridging(fault, world))));
        }
        return Aim.at(targets);
    }

    private Aim pair(int node, ClusterView view) {
        List<Integer> other = oneOf(view, node);
        return other.isEmpty() ? Aim.nobody("no other node is running") : Aim.at(List.of(node, other.get(0)));
    }

    private List<Integer> first(List<Integer> nodes) {
        List<Integer> order = new ArrayList<>(shuffled());
        order.removeAll(nodes);
        order.addAll(0, nodes);
        return order;
    }

    /** Some running node other than {@code than}: a voter if possible, else a witness. Empty if there is none. */
    List<Integer> oneOf(ClusterView view, int than) {
        List<Integer> running = view.nodes()
                .stream()
                .filter(node -> node.up() && !node.paused() && node.id() != than)
                .map(NodeView::id)
                .toList();
        return Stream.of(NodeRole.VOTER, NodeRole.WITNESS, NodeRole.NON_VOTER)
                .map(role -> running.stream().filter(node -> world.roles().get(node) == role).toList())
                .filter(others -> !others.isEmpty()).findFirst()
                .map(others -> List.of(others.get(random.nextInt(others.size())))).orElse(List.of());
    }

    /** The recognised leader, else the node in role Leader of the highest term. */
    private static OptionalInt leader(ClusterView view) {
        OptionalInt recognised = view.recognisedLeader();
        if (recognised.isPresent()) {
            return recognised;
        }
        return view.leaders()
                .stream()
                .max(Comparator.comparingLong(id -> view.node(id).term()))
                .map(OptionalInt::of)
                .orElse(OptionalInt.empty());
    }
}
