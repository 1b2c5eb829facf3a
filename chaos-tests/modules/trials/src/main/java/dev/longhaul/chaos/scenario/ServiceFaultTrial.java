package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.TrialKind;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Fails one service or one region of a Compose project, whose internals Longhaul cannot see. The fault lasts at least
 * as long as a failover may take, because an outage can begin late, for example when a primary demotes itself.
 *
 * @param index the ordinal of this trial, which selects the target; or
 *            {@link TrialType#ON_LEADER}
 */
record ServiceFaultTrial(TrialKind kind, Function<Target, Fault> fault, Trials trials, String name, int index)
        implements
            Trial {
    /** Returns what the trials of a kind hit in turn. A region with one service needs no partition of its own. */
    static List<Target> targets(TrialKind kind, World world) {
        List<String> regions = world.nodes().stream().distinct().toList();
        Stream<Target> services = IntStream.range(0, world.nodes().size()).mapToObj(Target::node);
        return switch (kind) {
            case REGION_LOSS -> regions.stream().<Target>map(Target.Region::new).toList();
            case CUT_OFF -> Stream.concat(services, regions.stream()
                    .filter(region -> regions.size() > 1 && Collections.frequency(world.nodes(), region) > 1)
                    .map(Target.Region::new)).toList();
            default -> services.toList();
        };
    }

    /** The fault, the restart, and the rest and read-back after it. */
    static long estimate(Trials trials) {
        return Trials.OVERHEAD + 3 * trials.traits().failover();
    }

    @Override
    public TrialResult run(Cluster cluster, Streams random) {
        TrialSteps steps = TrialSteps.start(cluster, trials, trials.watch(kind, index));
        steps.watchBrieflyIfHarmless();
        try {
            if (steps.warmForFaults(trials.workload().withKeyPrefix(name + "-"))) {
                steps.inject(fault.apply(target(cluster)))
                        .ifPresent(before -> hold(cluster, steps));
                steps.end();
                if (steps.heal()) {
                    steps.faults().attend(ManualStep.Purpose.RETURN);
                    steps.live();
                    steps.rest();
                }
            } else {
                steps.outcome().abandonCluster("no fault was injected, so the trial is repeated on a new cluster");
            }
            return steps.finish();
        } finally {
            steps.stopClients();
        }
    }

    static Target target(TrialKind kind, World world, int node) {
        return kind == TrialKind.REGION_LOSS ? new Target.Region(world.nodes().get(node)) : Target.node(node);
    }

    private Target target(Cluster cluster) {
        List<Target> targets = targets(kind, cluster.world());
        return cluster.view().leaders().stream().filter(any -> index == TrialType.ON_LEADER).findFirst()
                .map(leader -> target(kind, cluster.world(), leader))
                .orElse(targets.get(Math.max(0, index) % targets.size()));
    }

    private void hold(Cluster cluster, TrialSteps steps) {
        long begun = steps.windowBegin();
        long held = begun + trials.traits().failover();
        cluster.advanceTo(held);
        Set<String> cutOff = cutOffClients(cluster.world(), steps.injected());
        long deadline = begun + trials.faultLimit();
        Predicate<ClusterView> served = view -> steps.clients().everyClientAcknowledgedSince(held, cutOff);
        if (!cluster.await(deadline, served) && !cluster.await(steps.extend(deadline), served)) {
            steps.censored();
        } else if (!steps.probesResume(deadline)) {
            steps.outcome().censored("some writes still failed when the fault reached its time limit");
        }
    }

    /** A region's clients are cut off with its services only if the fault isolates all of those. */
    private static Set<String> cutOffClients(World world, Effect effect) {
        return world.nodes().stream().filter(region -> effect.fault().kind().nature()
                .cutsOffClients(effect.nodes().size())
                && IntStream.range(0, world.nodes().size()).filter(node -> world.nodes().get(node).equals(region))
                        .allMatch(effect.nodes()::contains))
                .collect(Collectors.toSet());
    }
}
