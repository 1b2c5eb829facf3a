package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.engine.EngineSize;
import dev.longhaul.chaos.engine.RemoteEngine;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.workload.CpuTicks;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.TrialKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongFunction;

/** Watches the load of the host from before the first trial to after the last one, and derives the cluster limit. */
final class HostMonitor implements AutoCloseable {
    private static final long SAMPLE = 2_000_000_000L;
    /** A busy host is sampled at most this many more times before the run starts anyway. */
    private static final int MAX_RESAMPLES = 7;
    /** The wait for an idle host takes at most this fraction of the run's length. */
    private static final double MAX_WAIT = 0.1;
    /**
     * The cores that a product's cluster needs, with its clients and proxies. With fewer cores, clusters slow each
     * other's writes severalfold before any link is late enough to show it.
     */
    private static final double CORES_PER_PRODUCT = 1.5;
    /** The bytes for a cluster and its share of the engine itself. An engine's VM may have no swap space. */
    private static final long MEMORY_PER_CLUSTER = 768L << 20;

    /** With more clusters than this, their bursts of work would coincide even if the mean load is low. */
    private static final int MAX_CLUSTERS_PER_CORE = 4;
    /** With more, their timeouts and retries can keep an overload going for minutes. */
    private static final int MAX_TRIALS_PER_CORE = 2;
    /** Each cluster needs a container network, and Docker has addresses for about 30. */
    private static final int MAX_CLUSTERS = 16;
    /** From this RTT on, the milliseconds that clusters cost each other are small beside a write between regions. */
    private static final long FAR = 50_000_000;
    /** Shorter election timeouts could expire while another cluster starts. */
    private static final long MIN_TIMEOUT = 500_000_000;
    private static final Path STAT = Path.of("/proc/stat");

    private final Console console;
    private final Runnable resumeOptimizer;
    private final long created = System.nanoTime();
    private final CpuStarvation starvation = new CpuStarvation(Path.of("/proc"));
    /** Null unless a remote engine is being watched. */
    private EngineLoad engineLoad;
    private boolean active;
    /** Null before {@link #limit} and while the monitor is not active. */
    private LagWatch watch;
    private long waited;
    private Optional<String> loadAtStart = Optional.empty();

    /**
     * Creates a monitor. The time budget counts from now.
     *
     * @param realTime whether the trials run in real time
     * @param ownsJvm whether nothing else runs in this JVM, so that its optimizing compiler may pause
     */
    HostMonitor(boolean realTime, boolean ownsJvm, Console console) {
        this.console = console;
        resumeOptimizer = realTime && ownsJvm ? Optimiser.pause() : () -> {};
        active = realTime;
    }

    /** Returns one cluster per topology, or fewer if the host lacks the cores for that many product clusters. */
    static int defaultConcurrency(Plan plan, int cores) {
        // Loading and moving data takes all cores.
        int topologies = plan.cells().stream().anyMatch(cell -> cell.fill().isPresent()) ? 1 : plan.inTurn().size();
        return plan.cells().stream().allMatch(cell -> cell.cell().yardstick())
                ? topologies
                : (int) Math.max(1, Math.min(topologies, cores / CORES_PER_PRODUCT));
    }

    /** Returns how many clusters run at once by default, on the engine's cores and memory if it is remote. */
    static int defaultConcurrency(Plan plan, Optional<EngineSize> remote) {
        return remote.map(size -> (int) Math.max(1, Math.min(defaultConcurrency(plan, size.cores()),
                Math.min(size.cores() / BackgroundLoad.A_WORLD, (double) size.memory() / MEMORY_PER_CLUSTER))))
                .orElseGet(() -> defaultConcurrency(plan, Runtime.getRuntime().availableProcessors()));
    }

    /** Returns whether the figures of a plan hardly change if its clusters share the CPUs. */
    static boolean toleratesSharing(Plan plan) {
        return plan.cells().stream().anyMatch(cell -> !cell.cell().yardstick())
                && plan.worlds().stream().allMatch(world -> world.cells().stream()
                        .allMatch(cell -> cell.cell().timeouts().least() >= MIN_TIMEOUT && cell.fill().isEmpty()
                                && !cell.in(world.world()).hasMaintenance()
                                && (cell.count(TrialKind.WRITES) == 0 || isFar(world.world()))));
    }

    private static boolean isFar(World topology) {
        return topology.nodeLinks().stream().anyMatch(link -> topology.roundTrip(link) >= FAR);
    }

    /** Returns the further clusters for which the CPUs have room. A remote engine gets none. */
    ExtraClusters extraClusters(Backend backend) {
        int ceiling = Math.min(MAX_CLUSTERS, MAX_CLUSTERS_PER_CORE * Runtime.getRuntime().availableProcessors());
        return watch == null || backend.remoteEngine().isPresent() || !Files.isReadable(STAT)
                ? ExtraClusters.none()
                : new ExtraClusters(ceiling, CpuTicks::read, watch::since, System::nanoTime, console::detail)
                        .withMaxTrials(MAX_TRIALS_PER_CORE * Runtime.getRuntime().availableProcessors());
    }

    /**
     * Samples the load, waits briefly if the host is busy, and returns the limit for the run.
     *
     * @param ceiling how many clusters may be open on an idle host
     * @param runLength the expected nanoseconds of the run
     */
    ClusterLimit limit(int ceiling, long runLength) {
        if (!active) {
            return ClusterLimit.fixed(ceiling);
        }
        long from = System.nanoTime();
        watch = new LagWatch();
        int initial = ceiling;
        try {
            watch.awaitFirst();
            int resamples = (int) Math.min(MAX_RESAMPLES, MAX_WAIT * runLength / SAMPLE);
            MachineCheck check = new MachineCheck(() -> BackgroundLoad.during(SAMPLE, watch), resamples, console::line);
            initial = check.carries(ceiling);
            loadAtStart = check.busyLoad();
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
        waited = System.nanoTime() - from;
        return new ClusterLimit(initial, ceiling, watch::since, System::nanoTime, console::line);
    }

    /** Describes the load of other programs if the host was still busy when {@link #limit} returned. */
    Optional<String> loadAtStart() {
        return loadAtStart;
    }

    /** Starts to watch the CPUs if the plan has products, whose trials do not probe their links. */
    LongFunction<CpuStarvation.Totals> watchStarvation(Plan plan, Backend backend) {
        if (!active || plan.cells().stream().allMatch(cell -> cell.cell().yardstick())) {
            return ago -> CpuStarvation.Totals.ZERO;
        }
        Optional<RemoteEngine> remote = backend.remoteEngine();
        if (remote.isEmpty()) {
            starvation.knowing(backend.foreignContainers()).start();
            return ago -> starvation.totals(System.nanoTime() - ago);
        }
        EngineLoad load = new EngineLoad(plan.cells().stream()
                .anyMatch(cell -> cell.fill().isPresent() || cell.count(TrialKind.THROUGHPUT) > 0));
        engineLoad = load;
        load.start(remote.get()::startTimer, console::line);
        return ago -> load.totals(System.nanoTime() - ago);
    }

    /** Returns the rest of a budget. Preparing the nodes costs at most half of it, and sampling the load is free. */
    long remaining(long budget) {
        return watch == null ? budget : Math.max(budget / 2, budget - (System.nanoTime() - created - waited));
    }

    /** Returns whether the host delays links at this moment. */
    boolean isBusy() {
        return watch != null && watch.since(System.nanoTime() - SAMPLE).often() > BackgroundLoad.LATE;
    }

    /** Stops watching, and lets the optimizing compiler resume. */
    void stop() {
        starvation.close();
        if (engineLoad != null) {
            engineLoad.close();
            engineLoad = null;
        }
        if (watch != null) {
            watch.close();
            watch = null;
        }
        if (active) {
            resumeOptimizer.run();
            active = false;
        }
    }

    @Override
    public void close() {
        stop();
    }
}
