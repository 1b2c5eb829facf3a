package dev.longhaul.chaos.plan;

import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.plan.Block.Step;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Plan.WorldPlan;
import dev.longhaul.chaos.trial.LoadSearch;
import dev.longhaul.chaos.trial.Trials;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The blocks that share one pool of workers, in the order in which they start. Products run first, and built-in nodes
 * after them, because each restart of a built-in node's JVM takes a whole core.
 */
public record Phase(List<Block> blocks) {
    /** Plans assume this many cores, so that the same settings give the same plan on every host. */
    static final int REFERENCE_CORES = 2;
    /** A product's cluster needs about 0.3 cores during a trial. */
    private static final double PRODUCTS_PER_CORE = 2;
    private static final double BUILT_IN_PER_CORE = 1.5;
    private static final double CORES_PER_DEMANDING_CLUSTER = 1.5;
    /** A further cluster must have at least this many nanoseconds of trials. */
    private static final long WORTH_A_CLUSTER = 90 * Trials.SECOND;
    /** A product that takes this long to move its leader leaves the CPUs idle for much of its time. */
    private static final long SLOW_MOVE = 10 * Trials.SECOND;
    /** Each cluster needs a container network, and Docker has addresses for about 30. */
    private static final int MAX_CLUSTERS = 16;
    /** A product's shorter election timeouts could expire while another cluster starts. */
    private static final long MIN_SHARED_TIMEOUT = 500_000_000;
    /** Each restart of a built-in node needs a JVM that warms up for this long, and only one does so at a time. */
    private static final long WARM_UP = 4 * Trials.SECOND;

    /** Returns the phases of a plan for real clusters. */
    public static List<Phase> real(Plan plan) {
        return Stream.of(false, true).map(builtIn -> real(plan, builtIn)).filter(phase -> !phase.blocks.isEmpty())
                .toList();
    }

    private static Phase real(Plan plan, boolean builtIn) {
        return of(plan.worlds().stream().flatMap(world -> world.cells().stream()
                .filter(cell -> cell.cell().yardstick() == builtIn && !cell.trials().isEmpty())
                .map(cell -> new Blocks(cell, world.world()).real(1))).toList());
    }

    /** The blocks that pause the others start first, while no long trial is under way. Then the longest ones do. */
    private static Phase of(List<List<Block>> configurations) {
        return new Phase(configurations.stream().flatMap(List::stream)
                .sorted(Comparator.comparingInt(Block::round).thenComparing(block -> block.estimate(true) == 0)
                        .thenComparingLong(block -> -block.estimate(false)))
                .toList());
    }

    /** Returns the same trials in as many blocks as this many workers can use, by dividing the longest ones. */
    public Phase divided(int workers) {
        List<List<Block>> parts = new ArrayList<>(blocks.stream().filter(block -> block.round() == 0)
                .map(first -> blocks.stream().filter(block -> block.plan() == first.plan()).toList()).toList());
        List<List<Block>> settled = new ArrayList<>();
        for (int count = weight(workers); count < clusters(workers) && !parts.isEmpty();) {
            List<Block> longest = Collections.max(parts, Comparator.comparingLong(Phase::meanLength));
            Block first = longest.get(0);
            List<Block> finer = new Blocks(first.plan(), first.topology()).real(longest.size() + 1);
            parts.remove(longest);
            int weight = weight(first, workers);
            if (finer.size() > longest.size() && count + weight <= clusters(workers)
                    && meanLength(finer) >= Math.max(WORTH_A_CLUSTER, first.opening())) {
                parts.add(finer);
                count += weight * (finer.size() - longest.size());
            } else {
                settled.add(longest);
            }
        }
        settled.addAll(parts);
        return of(settled);
    }

    private static long meanLength(List<Block> blocks) {
        return blocks.stream().mapToLong(block -> block.estimate(false)).sum() / blocks.size();
    }

    /** Returns the only phase of a simulation. */
    public static List<Phase> simulated(Plan plan) {
        List<Block> blocks = new ArrayList<>();
        for (List<WorldPlan> worlds : plan.inTurn()) {
            for (WorldPlan world : worlds) {
                world.cells().stream().filter(cell -> !cell.trials().isEmpty())
                        .forEach(cell -> blocks.add(new Blocks(cell, world.world()).simulated()));
            }
        }
        return List.of(new Phase(blocks));
    }

    /** Returns how many such clusters a core carries. Some products need much CPU time, or suffer without it. */
    private static double clustersPerCore(Block block) {
        CellPlan cell = block.plan();
        if (cell.cell().yardstick()) {
            return BUILT_IN_PER_CORE;
        }
        if (isSensitive(block)) {
            return 1 / CORES_PER_DEMANDING_CLUSTER;
        }
        if (block.trials().traits().faultsServices()) {
            return 1;
        }
        return cell.system().running().map(system -> system.descriptor())
                .filter(system -> system.processes().size() > 1 || system.program().isPresent()).isPresent()
                        ? 1 / CORES_PER_DEMANDING_CLUSTER
                        : PRODUCTS_PER_CORE;
    }

    private static boolean isSensitive(Block block) {
        return block.trials().hasMaintenance() || block.plan().cell().timeouts().least() < MIN_SHARED_TIMEOUT;
    }

    /** A worker has the CPU time of the lightest cluster. If a cluster suffers from neighbors, all get its share. */
    private double workersPerCore() {
        DoubleStream each = blocks.stream().mapToDouble(Phase::clustersPerCore);
        return (blocks.stream().anyMatch(Phase::isSensitive) ? each.min() : each.max()).orElseThrow();
    }

    /** Returns how many of the workers a block's cluster occupies. */
    public int weight(Block block, int workers) {
        long weight = hasChosenWorkers() ? 1 : Math.round(workersPerCore() / clustersPerCore(block));
        return (int) Math.max(1, Math.min(workers, weight));
    }

    private int weight(int workers) {
        return blocks.stream().mapToInt(block -> weight(block, workers)).sum();
    }

    /** Returns the number of workers on a host with this many cores, unless the user chose it. */
    public int workers(int cores) {
        double carried = cores * workersPerCore();
        // Loading and moving data takes all cores.
        int usual = blocks.stream().anyMatch(block -> block.plan().fill().isPresent())
                ? 1
                : (int) Math.max(1, Math.min(MAX_CLUSTERS, carried));
        int wanted = concurrency().map(Long::intValue).orElse(usual);
        return Math.min(divided(wanted).weight(wanted), wanted);
    }

    /** Returns the weight of the open clusters, given the workers. A cluster that moves its leader needs no worker. */
    public int clusters(int workers) {
        boolean oftenIdle = !hasChosenWorkers()
                && blocks.stream().anyMatch(block -> block.trials().move() >= SLOW_MOVE);
        int room = oftenIdle ? Math.max(workers, Math.min(MAX_CLUSTERS, workers + workers / 2)) : workers;
        // Beside a heavy cluster, the start of a further one would cost more trials than it gains.
        boolean hasHeavy = weight(workers) > blocks.size();
        return hasHeavy ? Math.max(workers, Math.min(room, weightOfOneClusterEach(workers))) : room;
    }

    private int weightOfOneClusterEach(int workers) {
        return blocks.stream().filter(block -> block.round() == 0).mapToInt(block -> weight(block, workers)).sum();
    }

    /** Returns whether the settings fix the number of clusters. */
    public boolean hasChosenWorkers() {
        return concurrency().isPresent();
    }

    private Optional<Long> concurrency() {
        return blocks.get(0).plan().settings().find(Settings.CONCURRENCY);
    }

    /** Returns the expected nanoseconds of the phase. */
    public long duration(int workers) {
        List<Trials> configurations = blocks.stream().filter(block -> block.round() == 0)
                .map(Block::trials).toList();
        // The leaders move at the same time, and then the searches take turns.
        long searches = configurations.stream().mapToLong(LoadSearch::estimateMove).max().orElse(0)
                + configurations.stream().mapToLong(LoadSearch::estimate).sum();
        long restarts = blocks.stream().filter(block -> block.plan().cell().yardstick())
                .flatMap(block -> block.steps().stream())
                .filter(step -> step.estimate() > 0 && step.restartsNode())
                .count();
        Phase divided = divided(workers);
        return Math.max(divided.sharedDuration(workers), divided.roundsDuration(workers)) + searches
                + restarts * WARM_UP * (workers - 1) / workers
                + blocks.stream().mapToLong(block -> block.estimate(true)).sum();
    }

    /** Returns the expected nanoseconds of the trials that run side by side. */
    private long sharedDuration(int workers) {
        boolean takeTurns = weightOfOneClusterEach(workers) > clusters(workers);
        PriorityQueue<Long> ends = new PriorityQueue<>(Collections.nCopies(clusters(workers), 0L));
        long oneAtATime = 0;
        for (Block block : blocks) {
            long rounds = block.steps().stream().map(Step::priority).distinct().count();
            long openings = takeTurns && block.isResumable() ? Math.max(1, rounds) : 1;
            long length = openings * block.opening() + block.estimate(false);
            int weight = weight(block, workers);
            long start = LongStream.generate(ends::remove).limit(weight).max().orElseThrow();
            ends.addAll(Collections.nCopies(weight, start + length));
            oneAtATime += takesTurns(block, workers) ? length : 0;
        }
        return Math.max(Collections.max(ends), oneAtATime);
    }

    /** Returns whether a cluster is one of the heaviest, of which no two can work at once. */
    private boolean takesTurns(Block block, int workers) {
        int own = weight(block, workers);
        return own > 1 && own + blocks.stream().filter(other -> other != block)
                .mapToInt(other -> weight(other, workers)).filter(other -> other >= own).min().orElse(own) > workers;
    }

    /** Returns the expected nanoseconds if each round waits for its slowest configuration. Repeats are one round. */
    private long roundsDuration(int workers) {
        long duration = blocks.stream().mapToLong(Block::opening).max().orElse(0);
        for (int round = Priorities.FIRST_RESULT; round <= Priorities.DETAIL + 1; round++) {
            long slowest = 0;
            long work = 0;
            long oneAtATime = 0;
            for (Block first : blocks.stream().filter(block -> block.round() == 0).toList()) {
                List<Block> own = blocks.stream().filter(block -> block.plan() == first.plan()).toList();
                LongSummaryStatistics steps = sharedSteps(own, round);
                slowest = Math.max(slowest, Math.max(steps.getMax(), steps.getSum() / own.size()));
                work += steps.getSum() * weight(first, workers);
                oneAtATime += takesTurns(first, workers) ? steps.getSum() : 0;
            }
            duration += Math.max(Math.max(slowest, oneAtATime), work / workers);
        }
        return duration;
    }

    private static LongSummaryStatistics sharedSteps(List<Block> blocks, int round) {
        return blocks.stream().flatMap(block -> block.steps().stream())
                .filter(step -> !step.runsAlone() && Math.min(step.priority(), Priorities.DETAIL + 1) == round)
                .mapToLong(Step::estimate).summaryStatistics();
    }
}
