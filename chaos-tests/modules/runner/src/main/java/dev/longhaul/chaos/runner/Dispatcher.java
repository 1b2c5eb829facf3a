package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.runner.console.Progress;
import dev.longhaul.chaos.scheduler.Configuration;
import dev.longhaul.chaos.scheduler.Estimate;
import dev.longhaul.chaos.scheduler.OpenCluster;
import dev.longhaul.chaos.scheduler.Race;
import dev.longhaul.chaos.scheduler.Result;
import dev.longhaul.chaos.scheduler.Scheduler;
import dev.longhaul.chaos.scheduler.Skip;
import dev.longhaul.results.record.Cell;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Drives the {@link Scheduler} in real time. One loop makes all decisions, and each open cluster has a thread, which
 * reports through its {@link ScheduledCluster}. This object's monitor guards the scheduler.
 */
class Dispatcher {
    /** A new estimate waits for this multiple of the time that the last one took, which limits their CPU time. */
    private static final int ESTIMATE_PAUSE = 100;

    final Scheduler scheduler;
    final LongSupplier clock;
    private final Race race;
    private final Map<OpenCluster, ScheduledCluster> threads = new ConcurrentHashMap<>();
    private final Set<Configuration> ended = new HashSet<>();
    private final long begun = System.nanoTime();
    private boolean changed = true;
    private long decisions;
    private long nextEstimate = System.nanoTime();
    private volatile int finished;
    private volatile int wanted;
    /** When the run should end, by {@link #clock}. */
    private volatile long expectedEnd;

    /** @param clock nanoseconds since the run's origin */
    Dispatcher(Scheduler scheduler, LongSupplier clock) {
        this.scheduler = scheduler;
        this.clock = clock;
        race = scheduler.race();
        count();
    }

    /**
     * Runs until no trial is wanted, or none fits before the deadline.
     *
     * @param worker opens a cluster, runs trials on it and closes it
     * @param atVerdicts runs once the trials that the verdicts need are in, before any other one starts
     * @throws InterruptedException after it has interrupted the clusters' threads
     */
    synchronized void run(TrialLog log, Consumer<ScheduledCluster> worker, Runnable atVerdicts)
            throws InterruptedException {
        ExecutorService pool = Executors
                .newCachedThreadPool(Thread.ofPlatform().daemon().name("longhaul-cluster").factory());
        boolean awaitsVerdicts = race.awaitsVerdictsOfProducts();
        changed = true;
        try {
            do {
                while (!changed) {
                    wait();
                }
                changed = false;
                if (awaitsVerdicts && !race.awaitsVerdictsOfProducts() && log.isWritable()) {
                    awaitsVerdicts = false;
                    atVerdicts.run();
                }
                decide(log);
                race.clusters().stream().filter(cluster -> !threads.containsKey(cluster)).forEach(cluster -> {
                    ScheduledCluster scheduled = new ScheduledCluster(this, cluster);
                    threads.put(cluster, scheduled);
                    pool.execute(() -> serve(cluster, scheduled, worker, log));
                });
            } while (!race.clusters().isEmpty());
        } finally {
            pool.shutdownNow();
        }
    }

    private void decide(TrialLog log) {
        if (!log.isWritable()) {
            scheduler.stop();
        }
        scheduler.decide(clock.getAsLong());
        decisions++;
        notifyAll();
        report(log);
        if (System.nanoTime() - nextEstimate >= 0) {
            estimate();
        }
    }

    private void serve(OpenCluster cluster, ScheduledCluster scheduled, Consumer<ScheduledCluster> worker,
            TrialLog log) {
        try {
            worker.accept(scheduled);
        } catch (RuntimeException | Error crash) {
            log.crashed(scheduled, crash);
        } finally {
            update(() -> {
                scheduler.closed(cluster);
                threads.remove(cluster);
            });
        }
    }

    /** Records the trials that the run leaves out: those of stopped candidates, and those that lacked time. */
    synchronized void skipRest(TrialLog log) {
        Map<Configuration, Skip> reasons = new LinkedHashMap<>();
        race.configurations().stream().filter(one -> !one.isEndless()).forEach(one -> reasons.put(one,
                race.hasStopped(one) && race.trialsLeft(one).isEmpty() ? Skip.RULED_OUT : Skip.NO_TIME));
        reasons.forEach((configuration, why) -> configuration.accept(new Result.Ended(why)));
        report(log);
    }

    private void report(TrialLog log) {
        count();
        for (Configuration configuration : race.configurations()) {
            race.takeSkipped(configuration).forEach((why, steps) -> log.skipped(configuration.plan(), why, steps));
            if (race.isOver(configuration) && ended.add(configuration)) {
                log.ended(configuration.plan().cell(), ended.size(), race.configurations().size());
            }
        }
    }

    /** Updates the progress. Call it with the monitor held. */
    void count() {
        finished = race.configurations().stream().mapToInt(Configuration::finished).sum();
        wanted = race.trialsLeft();
    }

    /** Updates the time left. Call it with the monitor held. */
    void estimate() {
        long start = System.nanoTime();
        long now = clock.getAsLong();
        if (!scheduler.capacity().simulated()) {
            expectedEnd = isEndless()
                    ? scheduler.deadline()
                    : now + Estimate.of(scheduler, now, scheduler.deadline()).whole();
        }
        nextEstimate = System.nanoTime() + ESTIMATE_PAUSE * (System.nanoTime() - start);
    }

    private boolean isEndless() {
        return race.configurations().stream().anyMatch(Configuration::isEndless);
    }

    /** Changes the scheduler's state from a cluster's thread, and wakes the loop. */
    synchronized void update(Runnable change) {
        change.run();
        changed = true;
        notifyAll();
    }

    /** Changes the state, and waits until the loop has decided, and for as long as a condition then holds. */
    synchronized void await(Runnable change, BooleanSupplier waiting) {
        long before = decisions;
        update(change);
        ClusterFailure.whileDoing("waiting for other clusters", () -> {
            while (decisions == before || waiting.getAsBoolean()) {
                wait();
            }
            return true;
        });
    }

    /** Returns whether another cluster of the run is working. */
    synchronized boolean sharesHost(OpenCluster cluster) {
        return race.clusters().stream().anyMatch(other -> other != cluster && !other.isQuiet());
    }

    /** Returns what each working cluster of a product is waiting for. Any thread may ask. */
    List<String> activities(Function<Cell, String> names) {
        return threads.values().stream().filter(one -> !one.plan().system().isBuiltIn())
                .sorted(Comparator.comparingLong(ScheduledCluster::opened))
                .flatMap(one -> one.activity().stream()
                        .map(activity -> names.apply(one.plan().cell()) + ": waiting for " + activity + "."))
                .toList();
    }

    /** Any thread may ask. */
    Progress progress() {
        long elapsed = System.nanoTime() - begun;
        int total = isEndless() ? 0 : finished + wanted;
        if (scheduler.capacity().simulated()) {
            return Progress.byPace("trials", finished, total, elapsed);
        }
        long left = expectedEnd - clock.getAsLong();
        return new Progress("trials", finished, total, elapsed, left > 0 ? left : Progress.UNKNOWN);
    }
}
