package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.Traits;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.run.FaultStandard;
import dev.longhaul.results.figure.run.LinkStandard;
import dev.longhaul.results.figure.run.RequiredFault;
import dev.longhaul.results.figure.run.RequiredFault.Hit;
import dev.longhaul.results.figure.run.RequiredFault.Scope;
import dev.longhaul.results.figure.run.TestedFault;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Turns the {@link FaultStandard} into the targets of a product's trials. A trial's ordinal selects its target. */
public final class FaultPlan {
    private final Trials trials;
    private final FaultStandard standard;

    public FaultPlan(Trials trials) {
        this.trials = trials;
        standard = standard(trials);
    }

    static FaultStandard standard(Trials trials) {
        World world = trials.world();
        Traits.Processes known = trials.traits().processes();
        List<ServiceInstance> instances = known.instances().isEmpty()
                ? ServiceInstance.of(world.nodes(), List.of(), List.of())
                : known.instances();
        FaultStandard byRole = FaultStandard.of(instances, world.clients(), known.roles(),
                world.nodesWith(NodeRole.NON_VOTER), world.nodesWith(NodeRole.WITNESS));
        return known.roles().isEmpty() ? byRole.withoutRoles() : byRole;
    }

    /** Returns what the trials of a kind hit in turn. */
    List<RequiredFault> targets(TrialKind kind) {
        if (kind == TrialKind.ROLE_FAULT) {
            return new RoleFaults(trials).all();
        }
        List<RequiredFault> targets = new ArrayList<>(kind == TrialKind.REGION_LOSS ? ofRegions() : ofServices(kind));
        boolean hasLeader = standard.roles().stream().anyMatch(FaultStandard.Role::leads);
        boolean lacksLeader = hasLeader && targets.stream().noneMatch(FaultPlan::isOnLeader);
        // Within one run, the first trial of a kind takes the leader's target. A shard may not have that target.
        if (targets.isEmpty() || lacksLeader && trials.settings().has(Settings.SHARD)) {
            targets.add(new RequiredFault(kind, Scope.LEADER, List.of()));
        }
        return targets;
    }

    private List<RequiredFault> ofRegions() {
        return standard.regions().stream()
                .map(region -> new RequiredFault(TrialKind.REGION_LOSS, Scope.REGION, standard.in(region))).toList();
    }

    /** With few services, it takes fewer trials to hit each of them than each role. */
    private List<RequiredFault> ofServices(TrialKind kind) {
        TrialKind required = kind == TrialKind.CUT_OFF ? kind : TrialKind.KILL;
        List<RequiredFault> byRole = standard.faults().stream().filter(one -> one.kind() == required).toList();
        List<RequiredFault> each = standard.withoutRoles().faults().stream().filter(one -> one.kind() == required)
                .sorted(Comparator.comparing(one -> one.scope() != Scope.SINGLE || !byRole.contains(one))).toList();
        return byRole.size() <= each.size() ? byRole : each;
    }

    /** Returns what the trial with this ordinal must hit. */
    public RequiredFault target(TrialKind kind, int ordinal) {
        List<RequiredFault> targets = targets(kind);
        return targets.get(Math.max(0, ordinal) % targets.size());
    }

    /**
     * Returns whether a failover or a role fault injects a fault that an earlier run had.
     *
     * @param leaderSite where the trial needs the leader; empty if the plan does not choose
     */
    public boolean injects(TestedFault fault, TrialKind kind, int ordinal, String leaderSite) {
        if (kind == TrialKind.ROLE_FAULT || trials.traits().faultsServices() && ordinal != TrialType.ON_LEADER) {
            return covers(target(kind, ordinal), fault);
        }
        if (kind != fault.kind()) {
            return false;
        }
        boolean leaderless = trials.traits().leaderless() && ordinal != TrialType.ON_LEADER;
        List<String> sites = trials.world().nodes();
        int node = leaderless ? ordinal % sites.size() : trials.traits().processes().home().orElse(0);
        return switch (fault.target()) {
            case LINK -> false;
            case LEADER -> !leaderless;
            case PROCESS -> leaderless && fault.processes(standard).contains(standard.instances().get(node));
            case SITE -> kind == TrialKind.REGION_LOSS
                    && fault.names().contains(leaderSite.isEmpty() ? sites.get(node) : leaderSite);
        };
    }

    private boolean covers(RequiredFault planned, TestedFault fault) {
        return planned.kind() == fault.kind() && switch (planned.scope()) {
            case LINK -> fault.equals(TestedFault.ofLink(planned.link()));
            case REGION -> fault.target() == TestedFault.Target.SITE && fault.names().contains(planned.region());
            case LEADER -> fault.target() == TestedFault.Target.LEADER;
            case SINGLE, ROLE, FOLLOWER -> !Collections.disjoint(planned.members(), fault.processes(standard));
        };
    }

    /** Returns the ordinal with which a trial of a role hits the very process that a fault names. */
    public int aimedAt(TestedFault fault, TrialKind kind, int ordinal) {
        boolean hasTarget = kind == TrialKind.ROLE_FAULT || trials.traits().faultsServices();
        if (!hasTarget || ordinal == TrialType.ON_LEADER || target(kind, ordinal).scope() != Scope.ROLE) {
            return ordinal;
        }
        int member = target(kind, ordinal).members().indexOf(fault.processes(standard).getFirst());
        int targets = targets(kind).size();
        return ordinal % targets + Math.max(0, member) * targets;
    }

    static boolean isOnLeader(RequiredFault fault) {
        return fault.scope() == Scope.LEADER;
    }

    /** Returns whether the role fault with this ordinal cuts a link of the site in which a plan expects the leader. */
    public boolean cutsLinkOfLeader(int ordinal) {
        return target(TrialKind.ROLE_FAULT, ordinal).link().contains(standard.links().home());
    }

    /** Returns how many failovers of a kind a verdict needs. */
    public int requiredFailovers(TrialKind kind) {
        return trials.traits().faultsServices() ? targets(kind).size() : new RoleFaults(trials).requiredFailovers(kind);
    }

    /** Returns whether a trial aims at whichever service leads. */
    public boolean followsLeader(TrialKind kind, int ordinal) {
        return ordinal == TrialType.ON_LEADER || isOnLeader(target(kind, ordinal));
    }

    /** Returns whether some trial of a kind aims at whichever service leads. */
    public boolean hasLeaderTrial(TrialKind kind) {
        return targets(kind).stream().anyMatch(FaultPlan::isOnLeader);
    }

    /** Returns the lowest ordinal of a trial that fails this leader, or else {@link TrialType#ON_LEADER}. */
    public int ordinalOfLeader(TrialKind kind, int node) {
        List<Integer> nodes = kind == TrialKind.REGION_LOSS ? nodesBeside(trials.world(), node) : List.of(node);
        List<Hit> hit = List.of(Hit.onNodes(kind, nodes, standard.instances(), true));
        List<RequiredFault> targets = targets(kind);
        List<RequiredFault> covered = targets.stream().filter(one -> one.isCoveredBy(hit)).toList();
        if (covered.isEmpty()) {
            return TrialType.ON_LEADER;
        }
        return targets.indexOf(covered.stream().filter(FaultPlan::isOnLeader).findFirst().orElse(covered.get(0)));
    }

    /** Returns the nodes in a node's region, including itself. */
    static List<Integer> nodesBeside(World world, int node) {
        List<String> regions = world.nodes();
        return IntStream.range(0, regions.size()).filter(other -> regions.get(other).equals(regions.get(node))).boxed()
                .toList();
    }

    /** Returns the position of a trial in the order of the likeliest findings. */
    public int rank(TrialKind kind, int ordinal) {
        return ordinal / targets(kind).size() * Scope.values().length + target(kind, ordinal).scope().ordinal();
    }

    /** Returns what a trial hits in a cluster as it is now. Further rounds take the other processes of a role. */
    Target resolve(TrialKind kind, int ordinal, Cluster cluster) {
        RequiredFault fault = target(kind, ordinal);
        List<Integer> leaders = cluster.view().leaders();
        if (followsLeader(kind, ordinal) && !leaders.isEmpty()) {
            return fault.kind() == TrialKind.REGION_LOSS
                    ? new Target.Region(cluster.world().nodes().get(leaders.get(0)))
                    : Target.node(leaders.get(0));
        }
        int round = Math.max(0, ordinal) / targets(kind).size();
        return switch (fault.scope()) {
            case LINK -> link(fault.link(), leaders.stream().map(cluster.world().nodes()::get).findFirst());
            case REGION -> new Target.Region(fault.region());
            case SINGLE, ROLE -> Target.of(fault.members().get(round % fault.members().size()));
            case FOLLOWER -> Target.of(steadiestFollower(fault.members(), cluster));
            case LEADER -> Target.LEADER;
        };
    }

    /** If only some links are cut, they follow the leader, which may not be where the plan has it. */
    private Target link(List<String> planned, Optional<String> leader) {
        LinkStandard rule = standard.links();
        List<String> link = rule.cutsAll() ? planned : rule.withLeaderIn(leader.orElse(rule.home()), planned);
        return Target.between(link.getFirst(), link.getLast());
    }

    /**
     * Returns the follower that has gone longest without a fault. That is the synchronous standby, if there is one,
     * because a primary replaces a standby that fails, and then keeps the new one.
     */
    private static ServiceInstance steadiestFollower(List<ServiceInstance> members, Cluster cluster) {
        List<FaultRecord> earlier = cluster.runningProbes().map(probes -> probes.history().faults()).orElse(List.of());
        return members.stream().min(Comparator
                .comparing((ServiceInstance one) -> cluster.view().leaders().contains(one.node().orElse(-1)))
                .thenComparingLong(one -> earlier.stream().filter(one::isHitBy).mapToLong(FaultRecord::t).max()
                        .orElse(0)))
                .orElseThrow();
    }
}
