package dev.longhaul.chaos.runner.host;

import com.sun.management.OperatingSystemMXBean;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.container.EngineSize;
import dev.longhaul.chaos.container.RemoteEngine;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.results.record.TrialKind;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Watches the load of the host from before the first trial to after the last one. */
public final class HostMonitor implements AutoCloseable {
    private static final long SAMPLE = 2_000_000_000L;
    /** A busy host is sampled at most this many more times before the run starts anyway. */
    private static final int MAX_RESAMPLES = 7;
    /** The wait for an idle host takes at most this fraction of the run's length. */
    private static final double MAX_WAIT = 0.1;
    /** An idle host delays links by fewer nanoseconds. */
    private static final long MAX_IDLE_LAG = 3_000_000;

    private final Console console;
    private final Runnable resumeOptimizer;
    private final CpuStarvation starvation = new CpuStarvation(Path.of("/proc"));
    /** Null unless a remote engine is being watched. */
    private EngineLoad engineLoad;
    private boolean active;
    private Optional<String> loadAtStart = Optional.empty();

    /**
     * Creates a monitor.
     *
     * @param realTime whether the trials run in real time
     * @param ownsJvm whether nothing else runs in this JVM, so that its optimizing compiler may pause
     */
    public HostMonitor(boolean realTime, boolean ownsJvm, Console console) {
        this.console = console;
        resumeOptimizer = realTime && ownsJvm ? Optimiser.pause() : () -> {};
        active = realTime;
    }

    /** Returns the cores and the memory of this host, or of its control group. */
    public static EngineSize localSize() {
        return new EngineSize(Runtime.getRuntime().availableProcessors(),
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize());
    }

    /**
     * Samples the load, waits briefly if the host is busy, and returns how many clusters it can carry.
     *
     * @param wanted how many clusters would be open on an idle host
     * @param runLength the expected nanoseconds of the run
     */
    public int carries(int wanted, long runLength) {
        if (!active) {
            return wanted;
        }
        try (LagWatch watch = new LagWatch()) {
            watch.awaitFirst();
            int resamples = (int) Math.min(MAX_RESAMPLES, MAX_WAIT * runLength / SAMPLE);
            MachineCheck check = new MachineCheck(() -> BackgroundLoad.during(SAMPLE, watch), resamples, console::line);
            int carried = check.carries(wanted);
            loadAtStart = check.busyLoad();
            return carried;
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return wanted;
        }
    }

    /** Describes the load of other programs if the host was still busy when {@link #carries} returned. */
    public Optional<String> loadAtStart() {
        return loadAtStart;
    }

    /**
     * Starts to watch the CPUs. A remote engine is watched only for products, whose trials probe no links.
     * The result gives a cluster's view of the totals, as they were a number of nanoseconds ago.
     */
    public Function<String, LongFunction<CpuStarvation.Totals>> watchStarvation(Plan plan, Backend backend) {
        Optional<RemoteEngine> remote = backend.remoteEngine();
        if (!active || remote.isPresent()
                && plan.cells().stream().allMatch(cell -> cell.system().traits().showsOverloadAsStalls())) {
            return cluster -> ago -> CpuStarvation.Totals.ZERO;
        }
        if (remote.isEmpty()) {
            starvation.knowing(backend.foreignContainers()).attributing(backend.containerClusters()).start();
            return cluster -> ago -> starvation.totals(System.nanoTime() - ago, cluster);
        }
        EngineLoad load = new EngineLoad(plan.cells().stream()
                .anyMatch(cell -> cell.fill().isPresent() || cell.count(TrialKind.THROUGHPUT) > 0));
        engineLoad = load;
        load.start(remote.get()::startTimer, console::line);
        return cluster -> ago -> load.totals(System.nanoTime() - ago);
    }

    /**
     * Samples link delays for a few seconds, and returns whether they can explain a failed link calibration. Watching
     * them throughout the run would take 0.03 cores.
     */
    public boolean isBusy() {
        if (!active) {
            return false;
        }
        try (LagWatch watch = new LagWatch()) {
            watch.awaitFirst();
            return BackgroundLoad.during(SAMPLE, watch).lag().often() > MAX_IDLE_LAG;
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Stops watching, and lets the optimizing compiler resume. */
    public void stop() {
        starvation.close();
        if (engineLoad != null) {
            engineLoad.close();
            engineLoad = null;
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
