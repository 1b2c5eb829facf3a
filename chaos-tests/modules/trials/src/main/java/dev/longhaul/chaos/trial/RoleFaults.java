package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.input.Settings;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.run.FaultStandard;
import dev.longhaul.results.figure.run.LinkStandard;
import dev.longhaul.results.figure.run.RequiredFault;
import dev.longhaul.results.figure.run.RequiredFault.Hit;
import dev.longhaul.results.figure.run.RequiredFault.Scope;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The faults that the {@link FaultStandard} requires of a descriptor, and which of them its failovers cover. */
public final class RoleFaults {
    private final Trials trials;
    private final FaultStandard standard;

    public RoleFaults(Trials trials) {
        this.trials = trials;
        standard = FaultPlan.standard(trials);
    }

    /**
     * Returns the required faults of a descriptor. Those that its failovers should cover come last. A Compose project's
     * own trials cover all but the links.
     */
    List<RequiredFault> all() {
        if (trials.traits().faultsServices()) {
            return standard.links().required();
        }
        if (onlySites()) {
            return standard.siteLosses();
        }
        List<Hit> some = failovers(false);
        List<Hit> all = failovers(true);
        return required().sorted(Comparator.comparing((RequiredFault one) -> one.isCoveredBy(some))
                .thenComparing(one -> one.isCoveredBy(all))).toList();
    }

    private Stream<RequiredFault> required() {
        return Stream.concat(standard.links().required().stream(), standard.faults().stream());
    }

    /** Returns where the role fault with this ordinal needs the leader; empty if it may be anywhere. */
    public Optional<String> leaderRegion(int ordinal) {
        List<RequiredFault> all = all();
        boolean cutsLink = all.get(ordinal % all.size()).scope() == Scope.LINK;
        LinkStandard links = standard.links();
        return cutsLink && links.hasLeader() ? Optional.of(links.home()) : Optional.empty();
    }

    /** The built-in node and a short run need no more than an enforced RTO does. */
    boolean onlySites() {
        return trials.isBuiltInRaft()
                || trials.settings().find(Settings.TRIALS).filter(count -> count < LeaderFault.DEFAULT_TRIALS)
                        .isPresent();
    }

    /** Returns how many role faults a descriptor needs beside its failovers. */
    int count(boolean losesRegions) {
        List<Hit> hits = failovers(losesRegions);
        return (int) required().filter(one -> !one.isCoveredBy(hits)).count();
    }

    /** Returns how many failovers of a kind it takes to hit all that {@link #count} leaves to them. */
    int requiredFailovers(TrialKind kind) {
        if (trials.traits().leaderless()) {
            return trials.world().nodes().size();
        }
        boolean inEachRegion = standard.faults().stream().anyMatch(one -> one.kind() == kind
                && (one.scope() == Scope.REGION || one.scope() == Scope.SINGLE));
        long regions = certainTargets().map(trials.world().nodes()::get).distinct().count();
        return inEachRegion ? (int) Math.max(1, regions) : 1;
    }

    /** Returns the ordinals of the role faults that can replace the failovers in a region. */
    public List<Integer> ordinalsIn(String region) {
        List<RequiredFault> all = all();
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
            for (int node : certainTargets().toList()) {
                List<Integer> region = FaultPlan.nodesBeside(trials.world(), node);
                // Longhaul chooses the leader's region, but not its node there.
                if (!led || wholeRegion || region.size() == 1) {
                    hits.add(Hit.onNodes(kind, wholeRegion ? region : List.of(node), standard.instances(), led));
                }
            }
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
            return Stream.of(trials.traits().processes().home().orElse(0));
        }
        long regions = voters.stream().map(world.nodes()::get).distinct().count();
        return trials.rotatesLeader() && regions <= LeaderFault.DEFAULT_TRIALS ? voters.stream() : Stream.empty();
    }
}
