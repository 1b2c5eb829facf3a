package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.LateLinks;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.cluster.builtin.OwnSystem;
import dev.longhaul.chaos.cluster.network.Capability;
import dev.longhaul.chaos.cluster.network.Network;
import dev.longhaul.chaos.cluster.runtime.NodeRuntime;
import dev.longhaul.regions.DelaySchedule;
import dev.longhaul.regions.Overhead;
import dev.longhaul.results.record.Reason;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Puts worlds on open links, which needs to know what they add themselves. Whatever else the machine does is in that figure, too: where it is too much
 * it is looked at again, a little later. Where the machine is so late that nothing can be measured, the run goes on without the figure, and does not
 * spend its time on it again. No node has been started by then, so that none can be to blame. Of one backend.
 */
final class LinkStart {
    /** Nanoseconds before each further look. */
    private static final long[] PAUSES = {1_000_000_000L, 4_000_000_000L, 10_000_000_000L};
    private static final long TICK = 5_000_000;
    private static final long LATE = 2_000_000;
    /** Late ticks of a machine on which a failure is its own; beside one process that starts there are some, too. */
    private static final int MANY = 100;

    private final Function<HarnessWatch.Listener, Runnable> watch;
    private volatile boolean givenUp;

    LinkStart() {
        this(listener -> HarnessWatch.start(TICK, LATE, listener)::close);
    }

    /** @param watch tells of each tick that comes late, until what it returns is run */
    LinkStart(Function<HarnessWatch.Listener, Runnable> watch) {
        this.watch = watch;
    }

    /** What the links add is measured once on each link server; without links between nodes there is nothing to measure. */
    synchronized void begin(String cluster, int nodes, RealBackend backend, SystemUnderTest system, NodeRuntime runtime,
            EmulatedLinks links, LongConsumer pause) {
        Network network = runtime.network();
        Optional<OwnSystem> gauge = backend.own().onPortsOf(system);
        if (nodes < GaugeNodes.COUNT || gauge.isEmpty() || !network.supports().contains(Capability.DELAY)) {
            links.start(DelaySchedule.DEFAULT_OVERHEAD);
            return;
        }
        // All routers of a run are alike, and each measurement loads the host by starting two JVMs.
        Optional<Overhead> known = links.dropsPackets() && system.rest().isEmpty()
                ? backend.overheads().first()
                : backend.overheads().get(network);
        Overhead added = begin(known, () -> new GaugeNodes(cluster, backend, gauge.get(), runtime, links).measure(),
                links::start, pause);
        if (!added.equals(DelaySchedule.DEFAULT_OVERHEAD)) {
            backend.overheads().put(network, added);
        }
    }

    /**
     * Begins.
     *
     * @param known from an earlier cluster on the same links
     * @param measure what the links add
     * @param begin puts the world on them; refuses one that cannot be had with so much
     * @param pause waits so many nanoseconds
     * @return what the links add; the usual if the machine was too late to measure it, then or before
     * @throws ClusterFailure saying that the machine is busy, if no look is good enough; or if measuring failed for another reason
     */
    Overhead begin(Optional<Overhead> known, Supplier<Overhead> measure, Consumer<Overhead> begin,
            LongConsumer pause) {
        Optional<Overhead> overhead = known;
        for (int look = 0;; look++) {
            try {
                Overhead added = overhead.orElseGet(() -> measured(measure));
                begin.accept(added);
                return added;
            } catch (LateLinks late) {
                if (look == PAUSES.length) {
                    throw new ClusterFailure(Reason.own("the host is too busy to emulate link latency: ")
                            .quoting(late.getMessage()
                                    + ". All " + (look + 1)
                                    + " attempts failed, so no node was started. Run again when the"
                                    + " host is idle."),
                            late);
                }
                pause.accept(PAUSES[look]);
                overhead = Optional.empty();
            }
        }
    }

    private Overhead measured(Supplier<Overhead> measure) {
        if (givenUp) {
            return DelaySchedule.DEFAULT_OVERHEAD;
        }
        AtomicInteger late = new AtomicInteger();
        Runnable watched = watch.apply((due, length) -> late.incrementAndGet());
        try {
            return measure.get();
        } catch (ClusterFailure failed) {
            if (late.get() < MANY) {
                throw failed;
            }
            givenUp = true;
            return DelaySchedule.DEFAULT_OVERHEAD;
        } finally {
            watched.run();
        }
    }
}
