package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.experiment.HostTurns.Turn;
import dev.longhaul.chaos.experiment.TimeBudget.Claim;
import dev.longhaul.chaos.experiment.TimeBudget.Demand;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.Plan.CellPlan;
import dev.longhaul.chaos.scenario.Plan.WorldPlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Decides which configuration gets the next cluster. Each cluster runs on its own thread and takes trials from its
 * configuration's {@link TrialQueue} until its share of the {@link TimeBudget} ends. Only the thread that calls
 * {@link #run} ever waits, and it opens no more clusters than the {@link ClusterLimit} permits.
 *
 * <p>Every configuration gets one cluster first. Free capacity then goes to configurations that have trials left, even
 * if they still have an open cluster. The second open cluster of a product runs its long trials first.
 */
final class Scheduler {
    /** A product gets a new cluster after this many faults, so that no single cluster shapes its figures. */
    static final int FAULTS_PER_CLUSTER = 15;
    /** Paused clusters use CPU time too, and can keep the limit low. They may be the majority for so many ns. */
    private static final long MAX_MOSTLY_PAUSED = 120_000_000_000L;

    private final List<Configuration> configurations;
    private final TimeBudget budget;
    private final ClusterLimit limit;
    private final LongSupplier clock;
    private final TrialLog log;
    /** The open clusters, oldest first. */
    private final List<Slot> open = new CopyOnWriteArrayList<>();
    /** Wakes the scheduler after each trial and after each cluster. */
    private final Semaphore changes = new Semaphore(0);
    private final HostTurns host;
    /** When the limit last let at least half of the open clusters work. */
    private volatile long lastHadRoom;
    private final LatencyTiming latency;

    /** The scheduling state of one queue. */
    private static final class Configuration {
        private final TrialQueue queue;
        private final LeaderlessStreaks streaks = new LeaderlessStreaks();
        private volatile boolean started;
        private volatile boolean opened;
        /** Set when a cluster found no trial to run, so that no further cluster is opened for nothing. */
        private volatile boolean exhausted;
        /** The expected nanoseconds to open a cluster. */
        private volatile long opening;

        Configuration(TrialQueue queue) {
            this.queue = queue;
            this.opening = queue.plan().in(queue.topology()).opening();
        }

        /** A filled store takes too long to load again. */
        boolean isCheapProduct() {
            return !queue.plan().cell().yardstick() && queue.plan().fill().isEmpty();
        }

        Demand demand() {
            Demand trials = queue.demand();
            return new Demand(opening + trials.required(), trials.regular());
        }
    }

    /**
     * Creates a scheduler.
     *
     * @param queues in the order in which their configurations start
     * @param clock nanoseconds since the run's origin
     */
    Scheduler(List<TrialQueue> queues, TimeBudget budget, ClusterLimit limit, LongSupplier clock, TrialLog log) {
        this.configurations = queues.stream().map(Configuration::new).toList();
        this.budget = budget;
        this.limit = limit;
        this.clock = clock;
        this.log = log;
        this.latency = new LatencyTiming(queues, budget, limit.sharesCpus());
        this.host = new HostTurns(limit, clock, changes::release);
    }

    /**
     * Returns the queues of a plan in starting order. On real built-in nodes the longest election timeouts go first,
     * because they best tolerate the load while the JVMs warm up. Controls without protections go last.
     */
    static List<TrialQueue> queues(Plan plan, boolean realTime) {
        List<TrialQueue> queues = new ArrayList<>();
        for (int topology = 0; topology < plan.inTurn().size(); topology++) {
            for (WorldPlan world : plan.inTurn().get(topology)) {
                List<CellPlan> cells = new ArrayList<>(world.cells());
                // Trial names follow this order, and a simulation's seed must reproduce them in every release.
                Collections.rotate(cells, realTime ? 0 : -topology);
                cells.forEach(cell -> queues.add(new TrialQueue(cell, world.world())));
            }
        }
        if (!realTime || !plan.cells().stream().allMatch(cell -> cell.cell().own())) {
            return queues;
        }
        return queues.stream()
                .sorted(Comparator.comparing((TrialQueue queue) -> queue.plan().cell().protection().equals("none"))
                        .thenComparingLong(queue -> -queue.plan().cell().timeouts().least()))
                .toList();
    }

    /**
     * Runs the queues, and reports the trials that did not fit.
     *
     * @param worker opens a cluster for a slot, runs trials on it and closes it
     * @throws InterruptedException after it has interrupted the clusters' threads
     */
    void run(Consumer<Slot> worker) throws InterruptedException {
        try {
            while (true) {
                if (open.size() <= 2 * limit.get()) {
                    lastHadRoom = clock.getAsLong();
                }
                if (latency.becomesDue(clock.getAsLong(),
                        configurations.stream().mapToLong(each -> each.opening).max().orElse(0))) {
                    configurations.forEach(each -> each.exhausted = false);
                }
                boolean idle = open.isEmpty();
                Optional<Configuration> next = open.size() < limit.get() && log.isWritable()
                        ? nextUnstarted().or(this::nextUnfinished)
                        : Optional.empty();
                Optional<Turn> turn = next.flatMap(each -> host.enter(each.queue, each.opening));
                if (turn.isPresent()) {
                    new Slot(next.get(), turn.get(), worker).start();
                } else if (idle) {
                    break;
                } else {
                    changes.tryAcquire(1, TimeUnit.SECONDS);
                    limit.update(host.working());
                }
            }
        } finally {
            open.forEach(slot -> slot.thread.interrupt());
        }
        configurations.forEach(configuration -> log.skip(configuration.queue, Skip.NO_TIME));
    }

    private Optional<Configuration> nextUnstarted() {
        for (Configuration configuration : unstarted()) {
            Optional<Skip> obstacle = obstacle(configuration);
            if (obstacle.isEmpty()) {
                return Optional.of(configuration);
            }
            log.skip(configuration.queue, obstacle.get());
            log.released(configuration.queue);
        }
        return Optional.empty();
    }

    private List<Configuration> unstarted() {
        return configurations.stream().filter(each -> !each.started && !each.queue.pending().isEmpty()).toList();
    }

    /** The first configuration always starts. So does a product, unless it is one of several deployments. */
    private Optional<Skip> obstacle(Configuration configuration) {
        CellPlan plan = configuration.queue.plan();
        long now = clock.getAsLong();
        if (configuration == configurations.get(0)) {
            return Optional.empty();
        }
        if (plan.system().option().isPresent() && !budget.covers(now, plan.least(configuration.queue.topology()))) {
            return Optional.of(Skip.because("the time budget was too short for the first trials"));
        }
        return budget.hardEnd() == Long.MAX_VALUE || budget.covers(now, configuration.opening)
                ? Optional.empty()
                : Optional.of(Skip.NO_TIME);
    }

    /** A product that opens slowly keeps its turn. Otherwise, a quicker one would take all clusters for good. */
    private Optional<Configuration> nextUnfinished() {
        return configurations.stream()
                .filter(each -> gainsFromCluster(each)
                        || each.isCheapProduct() && !each.opened && openClusters(each) > 0)
                .min(Comparator.comparingDouble(this::supply).thenComparingInt(each -> each.queue.finished()))
                .filter(this::gainsFromCluster);
    }

    /** Products get clusters in proportion to their remaining work, so that a slow product gets as many trials. */
    private double supply(Configuration configuration) {
        return (double) openClusters(configuration)
                / (configuration.isCheapProduct() ? Math.max(1, configuration.queue.demand().total()) : 1);
    }

    /** A new cluster needs time for a trial. Beside open ones, it must work for longer than it takes to open. */
    private boolean gainsFromCluster(Configuration configuration) {
        Allowance time = onceOpen(configuration);
        if (configuration.exhausted || !budget.covers(time.now(), 0) || !configuration.queue.hasTrial(time)) {
            return false;
        }
        long others = openClusters(configuration);
        boolean proven = configuration.isCheapProduct() ? configuration.opened : configuration.queue.finished() > 0;
        return others == 0 || proven && configuration.queue.plan().fill().isEmpty()
                && budget.covers(time.now(), configuration.opening)
                && configuration.queue.demand().total() / (others + 1) > configuration.opening;
    }

    /** Returns the time that a new cluster would have. */
    private Allowance onceOpen(Configuration configuration) {
        long ready = clock.getAsLong() + configuration.opening;
        return budget.allowance(new Claim(ready, configuration.demand()), load(), ready)
                .with(latency.of(configuration.queue, open.size()));
    }

    private long openClusters(Configuration configuration) {
        return open.stream().filter(slot -> slot.configuration == configuration).count();
    }

    private TimeBudget.Load load() {
        List<Configuration> unstarted = unstarted();
        long remaining = configurations.stream().mapToLong(each -> each.queue.demand().total()).sum()
                + unstarted.stream().mapToLong(each -> each.opening).sum();
        return new TimeBudget.Load(limit.get(), open.stream().map(slot -> slot.claim).toList(),
                unstarted.stream().map(Configuration::demand).toList(), remaining);
    }

    /** The permission to keep one cluster open. No method of a slot blocks. */
    final class Slot {
        private final Configuration configuration;
        private final boolean forLongTrials;
        private int number;
        private long granted = clock.getAsLong();
        private final Thread thread;
        private volatile Claim claim;
        private volatile boolean leaving;
        private final Turn turn;
        private boolean ranTrial;
        private boolean renewal;

        private Slot(Configuration configuration, Turn turn, Consumer<Slot> worker) {
            this.turn = turn;
            this.configuration = configuration;
            this.number = configuration.queue.nextCluster();
            this.forLongTrials = configuration.isCheapProduct() && openClusters(configuration) > 0
                    && configuration.queue.hasLongTrial(onceOpen(configuration))
                    && open.stream().noneMatch(slot -> slot.configuration == configuration && slot.forLongTrials);
            this.claim = new Claim(granted, configuration.demand());
            this.thread = new Thread(() -> work(worker), "longhaul-" + queue().topology().name());
        }

        private void start() {
            configuration.started = true;
            open.add(this);
            thread.start();
        }

        private void work(Consumer<Slot> worker) {
            try {
                worker.accept(this);
                // A retry counts as unstarted, and a run without a deadline must run every trial.
                if (configuration.started && budget.deadline() != Long.MAX_VALUE) {
                    stopIfOutOfTime();
                }
                if (leave()) {
                    log.released(queue());
                }
            } catch (RuntimeException | Error crash) {
                log.crashed(queue(), crash);
            } finally {
                turn.leave();
                open.remove(this);
                changes.release();
            }
        }

        /** Returns whether this is the configuration's last open cluster. */
        private boolean leave() {
            leaving = true;
            return open.stream().noneMatch(slot -> slot.configuration == configuration && !slot.leaving);
        }

        private void stopIfOutOfTime() {
            configuration.exhausted |= !ranTrial && !forLongTrials;
            if (openClusters(configuration) == 1 && !budget.covers(clock.getAsLong(), configuration.opening)) {
                log.skip(queue(), Skip.NO_TIME);
            }
        }

        TrialQueue queue() {
            return configuration.queue;
        }

        /** Returns whether this cluster runs only long trials now, whose partitions then delay no failover trial. */
        boolean isForLongTrials() {
            return forLongTrials && queue().hasLongTrial(allowance());
        }

        Turn turn() {
            return turn;
        }

        /** Returns whether a cluster should be replaced after this many faults. If so, {@link #renew} is true next. */
        boolean wearsOut(int faults) {
            if (faults >= FAULTS_PER_CLUSTER && configuration.isCheapProduct()) {
                long worthwhile = 2 * configuration.opening;
                Demand demand = queue().demand();
                renewal = demand.regular() / openClusters(configuration) > worthwhile
                        && allowance().fits(Allowance.Priority.REGULAR, worthwhile + demand.required());
            }
            return renewal;
        }

        /** Gives up a cluster that is unfit for another trial. A product then keeps its slot for a new one. */
        void abandonCluster() {
            renewal = configuration.isCheapProduct() && queue().hasTrial(allowance());
        }

        LeaderlessStreaks streaks() {
            return configuration.streaks;
        }

        /** Returns whether the worker should open another cluster in this slot, and numbers that cluster. */
        boolean renew() {
            if (!renewal || Thread.currentThread().isInterrupted()) {
                return false;
            }
            renewal = false;
            turn.expect(configuration.opening);
            number = queue().nextCluster();
            granted = clock.getAsLong();
            return true;
        }

        /** Returns the number of this cluster among those of its configuration, from 1. */
        int number() {
            return number;
        }

        /** Returns when the slot was granted, in nanoseconds since the run's origin. */
        long granted() {
            return granted;
        }

        /** Starts the cluster's share of the budget now, so that a slow start costs all configurations alike. */
        void clusterReady() {
            claim = new Claim(clock.getAsLong(), queue().demand());
            configuration.opened = true;
            // Later clusters of built-in nodes start much faster than the first ones, in warm processes.
            if (!queue().plan().cell().own()) {
                configuration.opening = claim.start() - granted;
            }
        }

        /** Returns the time left for this cluster. After the limit has fallen, the oldest clusters make room. */
        Allowance allowance() {
            Allowance time = budget.allowance(claim, load(), clock.getAsLong())
                    .with(latency.of(configuration.queue, open.size() - 1));
            List<Slot> slots = List.copyOf(open);
            boolean closes = slots.indexOf(this) < slots.size() - limit.withPaused() || isRedundant(slots, time.now());
            return closes ? time.requiredOnly() : time;
        }

        /** Whether the host has long lacked room for this cluster, and an older one can run its trials. */
        private boolean isRedundant(List<Slot> slots, long now) {
            int position = slots.indexOf(this);
            return now - lastHadRoom > MAX_MOSTLY_PAUSED && position >= 2 * limit.get() && slots.stream()
                    .limit(position).anyMatch(older -> older.configuration == configuration && !older.forLongTrials);
        }

        /** See {@link Turn#mustPause}. */
        boolean mustPause() {
            return turn.mustPause(allowance(), isForLongTrials());
        }

        /** Records a trial, and returns whether the host was overloaded although no other cluster is open. */
        boolean trialEnded(long nanos) {
            ranTrial = true;
            boolean overloaded = limit.adapt(queue().plan().cell().timeouts(), nanos, open.size());
            changes.release();
            return overloaded;
        }

        /** Asks for a new cluster in place of this one, which has failed. */
        void retry() {
            configuration.started = false;
        }

        /** See {@link ClusterLimit#hostIsBusy}. */
        boolean hostIsBusy() {
            return limit.hostIsBusy();
        }
    }
}
