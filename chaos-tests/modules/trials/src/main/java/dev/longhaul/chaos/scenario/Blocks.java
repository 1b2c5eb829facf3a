package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.scenario.Block.Step;
import dev.longhaul.chaos.scenario.Plan.CellPlan;
import dev.longhaul.chaos.scenario.TrialType.Stage;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists one configuration's trials, and divides them into {@link Block blocks}. */
final class Blocks {
    /** The limit on one cluster's failovers, so that no single cluster shapes a configuration's figures. */
    private static final int FAILOVERS_PER_CLUSTER = 15;
    /** The other trials get a cluster of their own if they take this many nanoseconds. */
    private static final long WORTH_A_CLUSTER = 60 * Trials.SECOND;
    /** A simulation runs its asymmetric partitions after this many failovers of each kind. */
    private static final int BEFORE_ASYMMETRIC = 3;

    private final CellPlan plan;
    private final World topology;
    private final Trials trials;
    private final List<String> regions;
    private final List<Long> schedules;

    Blocks(CellPlan plan, World topology) {
        this.plan = plan;
        this.topology = topology;
        this.trials = plan.in(topology);
        this.regions = plan.leaderRegions(topology);
        this.schedules = plan.rounds().round(0).stream().map(trials::estimate).toList();
    }

    /** Returns one block in the order of all releases, so that a seed reproduces its trials. */
    Block simulated() {
        return firstBlock(failovers(0, BEFORE_ASYMMETRIC), steps(Stage.ASYMMETRIC),
                failovers(BEFORE_ASYMMETRIC, Integer.MAX_VALUE),
                steps(Stage.STEADY_STATE, Stage.OPERATION, Stage.SCHEDULE, Stage.WRITE_LATENCY, Stage.RECOVERY,
                        Stage.TOLERANCE));
    }

    /**
     * Returns the blocks for real clusters. The first one starts with the write latency, and has the trials that run
     * once, unless those are long.
     *
     * @param parallel whether several clusters will run at once
     */
    List<Block> real(boolean parallel) {
        List<Step> once = steps(Stage.ASYMMETRIC, Stage.STEADY_STATE, Stage.OPERATION, Stage.SCHEDULE, Stage.RECOVERY,
                Stage.TOLERANCE);
        int most = TrialTypes.in(Stage.FAILOVER).stream().mapToInt(type -> plan.count(type.kind())).max().orElse(0);
        int size = roundSize(most);
        boolean apart = parallel && most > 0 && !keepsCluster()
                && once.stream().mapToLong(Step::estimate).sum() >= WORTH_A_CLUSTER;
        List<Block> blocks = new ArrayList<>();
        blocks.add(firstBlock(steps(Stage.WRITE_LATENCY), failovers(0, size), apart ? List.of() : once));
        if (apart) {
            blocks.add(new Block(plan, topology, 0, once));
        }
        for (int from = size; from < most; from += size) {
            blocks.add(new Block(plan, topology, from / size, failovers(from, from + size)));
        }
        return blocks;
    }

    @SafeVarargs
    private Block firstBlock(List<Step>... parts) {
        List<Step> all = new ArrayList<>(steps(Stage.START));
        for (List<Step> part : parts) {
            all.addAll(part);
        }
        return new Block(plan, topology, 0, all);
    }

    /** Loading data takes long, and an existing cluster has no substitute. */
    private boolean keepsCluster() {
        return plan.fill().isPresent() || trials.settings().has(Settings.INSTALLATION);
    }

    /** Returns the failovers of each kind in a round: equally many for each region, or at least one for each target. */
    private int roundSize(int most) {
        List<TrialKind> kinds = TrialTypes.in(Stage.FAILOVER).stream().map(TrialType::kind)
                .filter(kind -> plan.count(kind) > 0).toList();
        if (kinds.isEmpty() || keepsCluster()) {
            return Math.max(1, most);
        }
        int unit = trials.traits().faultsServices()
                ? kinds.stream().mapToInt(trials::targets).max().orElseThrow()
                : Math.max(1, regions.size());
        int units = ceiling(most, unit);
        int rounds = ceiling(units, Math.max(1, FAILOVERS_PER_CLUSTER / kinds.size() / unit));
        return unit * ceiling(units, rounds);
    }

    private static int ceiling(int dividend, int divisor) {
        return (dividend + divisor - 1) / divisor;
    }

    /** Returns a range of each kind's failovers, with the kinds in rotation. */
    private List<Step> failovers(int from, int to) {
        return TrialTypes.in(Stage.FAILOVER).stream().flatMap(type -> steps(type, from, to))
                .sorted(Comparator.comparingInt(step -> step.index() - first(step.type()))).toList();
    }

    private List<Step> steps(Stage... stages) {
        return Stream.of(stages).flatMap(stage -> TrialTypes.in(stage).stream())
                .flatMap(type -> steps(type, 0, Integer.MAX_VALUE)).toList();
    }

    private Stream<Step> steps(TrialType type, int from, int to) {
        return IntStream.range(from, Math.min(to, plan.count(type.kind()))).map(position -> first(type) + position)
                .mapToObj(ordinal -> step(type, ordinal));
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
        return new Step(type, ordinal, region, likely ? estimate + trials.watch(type.kind(), ordinal) : 0);
    }
}
