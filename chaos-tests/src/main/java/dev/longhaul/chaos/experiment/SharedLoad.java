package dev.longhaul.chaos.experiment;

import java.util.function.BooleanSupplier;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.experiment.Scheduler.Slot;
import dev.longhaul.chaos.scenario.LoadLevel;
import dev.longhaul.chaos.scenario.LoadSearch;
import dev.longhaul.chaos.scenario.Trials;
import dev.longhaul.chaos.workload.CpuTicks;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The load of all trials of one configuration. The first cluster with its leader in place searches for it. */
final class SharedLoad {
    private static final long POLL = 100_000_000;

    private final Trials planned;
    private final AtomicBoolean searching = new AtomicBoolean();
    private volatile Optional<Trials> settled = Optional.empty();
    private volatile boolean moveFailed;

    SharedLoad(Trials planned) {
        this.planned = planned;
        if (LoadLevel.choices(planned).size() == 1) {
            settled = Optional.of(planned);
        }
    }

    /** Keeps the load of an earlier run, so that the trials can be pooled. Without a search, it was the default. */
    void keep(List<SustainedLoad> earlier) {
        settled = settled.or(() -> Optional.of(earlier.stream().findFirst().map(this::trials).orElse(planned)));
    }

    /** Returns the trials with the load that was found, or with the default load until then. */
    Trials latest() {
        return settled.orElse(planned);
    }

    private Trials trials(SustainedLoad load) {
        return new LoadLevel(load.probeRate(), load.clientRate()).applyTo(planned);
    }

    /**
     * Returns the trials with the right load, or nothing if the search has left this cluster unfit for them.
     *
     * @param restore undoes the move of the leader where that matters, and returns whether it could
     */
    Optional<Trials> await(Cluster cluster, Slot slot, BooleanSupplier restore, Consumer<SustainedLoad> record) {
        if (settled.isPresent()) {
            return settled;
        }
        return search(cluster, slot, record).filter(any -> restore.getAsBoolean());
    }

    private Optional<Trials> search(Cluster cluster, Slot slot, Consumer<SustainedLoad> record) {
        LoadSearch search = new LoadSearch(cluster, planned, slot.turn(), CpuTicks::read);
        while (settled.isEmpty()) {
            if (searching.get() || slot.mustPause()) {
                slot.turn().pause();
                cluster.advanceTo(cluster.now() + POLL);
                continue;
            }
            // A product that a move has damaged once is checked wherever its leader is.
            if (!moveFailed && !search.placeLeader(slot.allowance().shareEnd(), searching::get)) {
                moveFailed = true;
                return Optional.empty();
            }
            if (searching.compareAndSet(false, true)) {
                try {
                    SustainedLoad found = search.run(slot.queue().plan().cell());
                    record.accept(found);
                    settled = Optional.of(trials(found));
                    return settled.filter(any -> found.limit().isEmpty());
                } finally {
                    searching.set(settled.isPresent());
                }
            }
        }
        return settled;
    }
}
