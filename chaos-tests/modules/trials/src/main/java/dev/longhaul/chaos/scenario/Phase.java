package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.scenario.Plan.CellPlan;
import dev.longhaul.chaos.scenario.Plan.WorldPlan;
import dev.longhaul.regions.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The blocks that share one pool of workers, in the order in which they start. Products run first, and built-in nodes
 * after them, because each restart of a built-in node's JVM takes a whole core.
 */
@API(status = API.Status.INTERNAL)
public record Phase(List<Block> blocks) {
    /** Plans assume this many cores, so that the same settings give the same plan on every host. */
    static final int REFERENCE_CORES = 2;
    private static final double CLUSTERS_PER_CORE = 1.5;
    private static final double CORES_PER_DEMANDING_CLUSTER = 1.5;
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

    /** The blocks that pause the others start first, while no long trial is under way. Then the longest ones do. */
    private static Phase real(Plan plan, boolean builtIn) {
        List<Map.Entry<CellPlan, World>> cells = plan.worlds().stream()
                .flatMap(world -> world.cells().stream().map(cell -> Map.entry(cell, world.world())))
                .filter(cell -> cell.getKey().cell().yardstick() == builtIn && !cell.getKey().trials().isEmpty())
                .toList();
        boolean parallel = cells.stream().noneMatch(cell -> isDemanding(cell.getKey(), cell.getValue()));
        return new Phase(cells.stream()
                .flatMap(cell -> new Blocks(cell.getKey(), cell.getValue()).real(parallel).stream())
                .sorted(Comparator.comparingInt(Block::round).thenComparing(block -> block.estimate(true) == 0)
                        .thenComparingLong(block -> -block.estimate(false)))
                .toList());
    }

    /** Returns the only phase of a simulation. Trial names follow its order, which released seeds depend on. */
    public static List<Phase> simulated(Plan plan) {
        List<Block> blocks = new ArrayList<>();
        for (int topology = 0; topology < plan.inTurn().size(); topology++) {
            for (WorldPlan world : plan.inTurn().get(topology)) {
                List<CellPlan> cells = new ArrayList<>(world.cells());
                Collections.rotate(cells, -topology);
                cells.stream().filter(cell -> !cell.trials().isEmpty())
                        .forEach(cell -> blocks.add(new Blocks(cell, world.world()).simulated()));
            }
        }
        return List.of(new Phase(blocks));
    }

    /** Whether a product needs much CPU time, or its figures change if it lacks any. */
    private static boolean isDemanding(CellPlan cell, World topology) {
        Trials trials = cell.in(topology);
        return !cell.cell().yardstick() && (cell.cell().timeouts().least() < MIN_SHARED_TIMEOUT
                || trials.hasMaintenance() || trials.traits().faultsServices()
                || cell.system().running().map(system -> system.descriptor())
                        .filter(system -> system.processes().size() > 1 || system.program().isPresent()).isPresent());
    }

    /** Returns how many clusters run at once on a host with this many cores, unless the user chose the number. */
    public int workers(int cores) {
        double carried = blocks.stream().anyMatch(block -> isDemanding(block.plan(), block.topology()))
                ? cores / CORES_PER_DEMANDING_CLUSTER
                : cores * CLUSTERS_PER_CORE;
        // Loading and moving data takes all cores.
        int usual = blocks.stream().anyMatch(block -> block.plan().fill().isPresent())
                ? 1
                : (int) Math.max(1, Math.min(MAX_CLUSTERS, carried));
        return Math.min(blocks.size(), concurrency().map(Long::intValue).orElse(usual));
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
        PriorityQueue<Long> ends = new PriorityQueue<>(Collections.nCopies(workers, 0L));
        blocks.forEach(block -> ends.add(ends.remove() + block.opening() + block.estimate(false)));
        long searches = blocks.stream().filter(block -> block.round() == 0 && block.estimate(true) > 0)
                .mapToLong(block -> LoadSearch.estimate(block.plan().in(block.topology()))).sum();
        long restarts = blocks.stream().filter(block -> block.plan().cell().yardstick())
                .flatMap(block -> block.steps().stream())
                .filter(step -> step.estimate() > 0 && step.restartsNode())
                .count();
        return Collections.max(ends) + searches + restarts * WARM_UP * (workers - 1) / workers
                + blocks.stream().mapToLong(block -> block.estimate(true)).sum();
    }
}
