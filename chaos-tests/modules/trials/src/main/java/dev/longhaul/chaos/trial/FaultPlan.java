package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.Traits;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.run.FaultStandard;
import dev.longhaul.results.figure.run.RequiredFault;
import dev.longhaul.results.figure.run.RequiredFault.Hit;
import dev.longhaul.results.figure.run.RequiredFault.Scope;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns the {@link FaultStandard} into the targets of a product's trials. A trial's ordinal selects its target. */
public final class FaultPlan {
    private final Trials trials;
    private final FaultStandard standard;

    public FaultPlan(Trials trials) {
        this.trials = trials;
        World world = trials.world();
        Traits.Processes known = trials.traits().processes();
        List<ServiceInstance> instances = known.instances().isEmpty()
                ? ServiceInstance.of(world.nodes(), List.of(), List.of())
                : known.instances();
        FaultStandard byRole = FaultStandard.of(instances, world.clients(), known.roles(),
                world.nodesWith(NodeRole.NON_VOTER), world.nodesWith(NodeRole.WITNESS));
        standard = known.roles().isEmpty() ? byRole.withoutRoles() : byRole;
    }

    /** Returns what the trials of a kind hit in turn. */
    List<RequiredFault> targets(TrialKind kind) {
        if (kind == TrialKind.ROLE_FAULT) {
            return roleFaults();
        }
        List<RequiredFault> targets = new ArrayList<>(kind == TrialKind.REGION_LOSS
                ? standard.regions().stream().map(one -> new RequiredFault(kind, Scope.REGION, standard.in(one)))
                        .toList()
                : ofServices(kind));
        // Within one run, the first trial of a kind takes the leader's target. A shard may not have that target.
        boolean sharded = trials.settings().has(Settings.SHARD) && targets.stream().noneMatch(FaultPlan::isOnLeader)
                && standard.roles().stream().anyMatch(FaultStandard.Role::leads);
        if (sharded || targets.isEmpty()) {
            targets.add(new RequiredFault(kind, Scope.LEADER, List.of()));
        }
        return targets;
    }

    /** With few services, it takes fewer trials to hit each of them than each role. */
    private List<RequiredFault> ofServices(TrialKind kind) {
        TrialKind required = kind == TrialKind.CUT_OFF ? kind : TrialKind.KILL;
        List<RequiredFault> byRole = standard.faults().stream().filter(one -> one.kind() == required).toList();
        List<RequiredFault> each = standard.withoutRoles().faults().stream().filter(one -> one.kind() == required)
                .sorted(Comparator.comparing(one -> one.scope() != Scope.SINGLE || !byRole.contains(one))).toList();
        return byRole.size() <= each.size() ? byRole : each;
    }

    RequiredFault target(TrialKind kind, int ordinal) {
        List<RequiredFault> targets = targets(kind);
        return targets.get(Math.max(0, ordinal) % targets.size());
    }

    static boolean isOnLeader(RequiredFault fault) {
        return fault.scope() == Scope.LEADER;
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
        List<RequiredFault> targets = targets(kind);
        List<Hit> hit = List.of(Hit.onNodes(kind, kind == TrialKind.REGION_LOSS ? nodesBeside(node) : List.of(node),
                standard.instances(), true));
        return targets.stream().filter(one -> one.isCoveredBy(hit))
                .min(Comparator.comparing(one -> !isOnLeader(one))).map(targets::indexOf).orElse(TrialType.ON_LEADER);
    }

    private List<Integer> nodesBeside(int node) {
        List<String> regions = trials.world().nodes();
        return IntStream.range(0, regions.size()).filter(other -> regions.get(other).equals(regions.get(node))).boxed()
                .toList();
    }

    /** Returns the position of a trial in the order of the likeliest findings. */
    public int rank(TrialKind kind, int ordinal) {
        return ordinal / targets(kind).size() * Scope.values().length + target(kind, ordinal).scope().ordinal();
    }

    /** Returns the required faults of a descriptor. Those that its failovers should cover come last. */
    private List<RequiredFault> roleFaults() {
        List<Hit> some = failovers(false);
        List<Hit> all = failovers(true);
        return standard.faults().stream().sorted(Comparator.comparing((RequiredFault one) -> one.isCoveredBy(some))
                .thenComparing(one -> one.isCoveredBy(all))).toList();
    }

    /** Returns how many role faults a descriptor needs beside its failovers. */
    int roleFaultCount(boolean losesRegions) {
        List<Hit> hits = failovers(losesRegions);
        return (int) standard.faults().stream().filter(one -> !one.isCoveredBy(hits)).count();
    }

    /** Returns the ordinals of the role faults that can replace the failovers in a region. */
    public List<Integer> roleFaultsOf(String region) {
        List<RequiredFault> all = roleFaults();
        return all.stream().filter(one -> one.scope() == Scope.REGION && one.region().equals(region))
                .map(all::indexOf).toList();
    }

    /** Returns what a descriptor's failovers are certain to hit. */
    private List<Hit> failovers(boolean losesRegions) {
        boolean led = !trials.traits().leaderless();
        List<Hit> hits = new ArrayList<>();
        for (TrialKind kind : losesRegions ? Targets.KINDS : List.of(TrialKind.KILL, TrialKind.CUT_OFF)) {
            hits.add(new Hit(kind, Optional.empty(), Optional.empty(), led));
            boolean wholeRegion = kind == TrialKind.REGION_LOSS
                    || kind == TrialKind.CUT_OFF && trials.traits().isCutByRegion();
            certainTargets().filter(node -> !led || wholeRegion || nodesBeside(node).size() == 1)
                    .forEach(node -> hits.add(Hit.onNodes(kind, wholeRegion ? nodesBeside(node) : List.of(node),
                            standard.instances(), led)));
        }
        return hits;
    }

    /** Returns nodes in whose regions the failovers take place. Without a leader, they hit each node. */
    private Stream<Integer> certainTargets() {
        World world = trials.world();
        List<Integer> voters = world.nodesWith(NodeRole.VOTER);
        if (trials.traits().leaderless()) {
            return IntStream.range(0, world.nodes().size()).boxed();
        }
        if (trials.traits().processes().placed() || trials.traits().isCutByRegion()) {
            return Stream.of(0);
        }
        long regions = voters.stream().map(world.nodes()::get).distinct().count();
        return trials.rotatesLeader() && regions <= LeaderFault.DEFAULT_TRIALS ? voters.stream() : Stream.empty();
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
            case REGION -> new Target.Region(fault.region());
            case SINGLE, ROLE -> Target.of(fault.members().get(round % fault.members().size()));
            case FOLLOWER -> Target.of(steadiestFollower(fault.members(), cluster));
            case LEADER -> Target.LEADER;
        };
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
