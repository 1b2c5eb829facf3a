package dev.longhaul.chaos.plan;

import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.plan.Block.Step;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.trial.DistanceTrials;
import dev.longhaul.chaos.trial.FaultPlan;
import dev.longhaul.chaos.trial.RoleFaults;
import dev.longhaul.chaos.trial.ServiceFaultTrial;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.TrialTypes;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists one configuration's trials, and divides them into {@link Block blocks}. */
final class Blocks {
    /** The limit on one cluster's failovers, so that no single cluster shapes a configuration's figures. */
    private static final int FAILOVERS_PER_CLUSTER = 15;

    private final CellPlan plan;
    private final World topology;
    private final Trials trials;
    private final List<String> regions;
    private final List<Long> schedules;
    private final boolean hitsOnlyLeaders;

    Blocks(CellPlan plan, World topology) {
        this.plan = plan;
        this.topology = topology;
        this.trials = plan.in(topology);
        this.regions = plan.leaderRegions(topology);
        this.schedules = plan.rounds().round(0).stream().map(trials::estimate).toList();
        this.hitsOnlyLeaders = trials.traits().faultsServices() && plan.hitsOnlyLeaders(topology);
    }

    /** Returns all trials as one block, for a simulated cluster. A simulation has no deadline, and so no rounds. */
    Block simulated() {
        return firstBlock(steps(Stage.WRITE_LATENCY), failovers(), afterFailovers());
    }

    private List<Step> afterFailovers() {
        List<Step> steps = new ArrayList<>(
                steps(Stage.ROLE_FAULT, Stage.ASYMMETRIC, Stage.STEADY_STATE, Stage.OPERATION, Stage.SCHEDULE,
                        Stage.RECOVERY, Stage.TOLERANCE, Stage.BURST));
        if (!plan.distances().isEmpty()) {
            // The trials that follow need a new cluster.
            long estimate = DistanceTrials.TYPE.estimate(trials) + trials.opening();
            steps.add(new Step(DistanceTrials.TYPE, 0, "", estimate).withPriority(Priorities.DETAIL));
        }
        return steps;
    }

    /**
     * Returns the blocks for real clusters, which take about equally long. Within each priority, write latency comes
     * first, then the faults, and then the other trials.
     *
     * @param clusters the least number of blocks, if the trials can be divided
     */
    List<Block> real(int clusters) {
        List<Step> left = new ArrayList<>(failovers());
        int limit = clusterLimit();
        int count = isDivisible() ? Math.max(clusters, (left.size() + limit - 1) / limit) : 1;
        Map<Boolean, List<Step>> latency = steps(Stage.WRITE_LATENCY).stream()
                .collect(Collectors.partitioningBy(step -> step.priority() == Priorities.VERDICT));
        left.addAll(latency.get(false));
        left.addAll(afterFailovers());
        left.sort(Comparator.comparingInt(Step::priority));
        List<Block> blocks = new ArrayList<>();
        do {
            List<Step> share = left.subList(0, shareSize(left, count - blocks.size(), limit));
            blocks.add(blocks.isEmpty()
                    ? firstBlock(latency.get(true), share)
                    : new Block(plan, topology, blocks.size(), share));
            share.clear();
        } while (!left.isEmpty());
        return blocks;
    }

    /** Returns how many of the remaining trials the next of several blocks gets. */
    private static int shareSize(List<Step> left, int blocks, int limit) {
        if (blocks <= 1) {
            return left.size();
        }
        long share = left.stream().mapToLong(Step::estimate).sum() / blocks;
        long failovers = left.stream().filter(step -> step.is(Stage.FAILOVER)).count();
        long leastFailovers = failovers - (blocks - 1L) * limit;
        int size = 0;
        int taken = 0;
        long time = 0;
        for (Step step : left) {
            boolean full = step.is(Stage.FAILOVER) && taken == limit;
            boolean needed = size == 0 || taken < leastFailovers;
            if (full || !needed && time + step.estimate() / 2 > share) {
                break;
            }
            size++;
            taken += step.is(Stage.FAILOVER) ? 1 : 0;
            time += step.estimate();
        }
        return size;
    }

    @SafeVarargs
    private Block firstBlock(List<Step>... parts) {
        List<Step> all = new ArrayList<>(steps(Stage.START));
        for (List<Step> part : parts) {
            all.addAll(part);
        }
        all.sort(Comparator.comparingInt(Step::priority));
        return new Block(plan, topology, 0, all);
    }

    /** Loading data takes long, and an existing cluster has no substitute. */
    private boolean isDivisible() {
        return !plan.types(Stage.FAILOVER).isEmpty() && plan.fill().isEmpty()
                && !trials.settings().has(Settings.INSTALLATION);
    }

    /** Returns the most failovers of one block. A Compose project's faults differ, so they make no common figure. */
    private int clusterLimit() {
        return Math.max(FAILOVERS_PER_CLUSTER, trials.traits().faultsServices()
                ? plan.types(Stage.FAILOVER).stream().mapToInt(type -> trials.targets(type.kind())).sum()
                : 0);
    }

    /** Returns the failovers, with the kinds in rotation, or the likeliest findings first. */
    private List<Step> failovers() {
        return TrialTypes.in(Stage.FAILOVER).stream().flatMap(this::steps)
                .sorted(Comparator.comparingInt(step -> trials.traits().faultsServices() && !hitsOnlyLeaders
                        ? new FaultPlan(trials).rank(step.type().kind(), step.index())
                        : step.index() - first(step.type())))
                .toList();
    }

    private List<Step> steps(Stage... stages) {
        return Stream.of(stages).flatMap(stage -> TrialTypes.in(stage).stream())
                .flatMap(this::steps).toList();
    }

    /** Returns how many trials of each kind have this priority or a lower one. */
    Map<TrialKind, Integer> counts(int priority) {
        Map<TrialKind, Integer> counts = new EnumMap<>(TrialKind.class);
        steps(Stage.values()).stream().filter(step -> step.priority() <= priority)
                .forEach(step -> counts.merge(step.type().kind(), 1, Integer::sum));
        return counts;
    }

    private Stream<Step> steps(TrialType type) {
        Priorities priorities = new Priorities(plan, topology);
        return IntStream.range(0, plan.count(type.kind())).map(position -> first(type) + position)
                .mapToObj(ordinal -> step(type, ordinal).withPriority(priorities.of(type, ordinal)));
    }

    /** Returns the ordinal of a type's first trial. Other shards or earlier batches have the lower ones. */
    private int first(TrialType type) {
        return plan.share().first().getOrDefault(type.kind(), 0);
    }

    private Step step(TrialType type, int ordinal) {
        if (type.stage() == Stage.WRITE_LATENCY) {
            int leader = plan.share().whole().get(type.kind()) == 1
                    ? TrialType.ON_LEADER
                    : topology.nodesWith(NodeRole.VOTER).get(ordinal);
            return new Step(type, leader, "", type.estimate(trials) + trials.move());
        }
        if (type.stage() == Stage.ROLE_FAULT
                || type.stage() == Stage.FAILOVER && trials.traits().faultsServices() && !hitsOnlyLeaders) {
            String region = type.stage() == Stage.ROLE_FAULT && !trials.traits().faultsServices()
                    ? new RoleFaults(trials).leaderRegion(ordinal).filter(regions::contains).orElse("")
                    : "";
            return new Step(type, ordinal, region, ServiceFaultTrial.estimate(trials, type.kind(), ordinal));
        }
        // The seed decides which regions get the remainder, so that pooled runs are balanced too.
        String region = type.stage() == Stage.FAILOVER && !regions.isEmpty()
                ? regions.get(Math.floorMod(trials.settings().find(Settings.SEED).orElse(0L) % regions.size() + ordinal,
                        regions.size()))
                : "";
        long estimate = switch (type.stage()) {
            case SCHEDULE -> schedules.get(ordinal % schedules.size());
            case RECOVERY -> trials.estimateRecovery(ordinal);
            default -> type.estimate(trials) + (region.isEmpty() ? 0 : trials.move());
        };
        boolean likely = trials.likely(type.kind(), ordinal + 1) > ordinal;
        return new Step(type, ordinal, region, likely
                ? estimate + trials.watch(type.kind(), hitsOnlyLeaders && type.stage() == Stage.FAILOVER ? 0 : ordinal)
                : 0);
    }
}
