package dev.longhaul.chaos.scheduler;

import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Rank;
import dev.longhaul.chaos.plan.Rank.Tier;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.scheduler.OpenCluster.State;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.Trials;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides what runs now. {@link #decide} is the whole policy, and its driver calls it after each event. Times are
 * nanoseconds since the run's origin. Not thread-safe.
 */
public final class Scheduler {
    /** Clusters rest while their leaders move, so more can be open than can work. These are multiples of the quota. */
    private static final double OPEN_FOR_FIRST_CLUSTERS = 1.5;
    private static final double OPEN_FOR_FURTHER_CLUSTERS = 1.2;
    /** A further cluster must get at least this much work, and more than its opening takes. */
    private static final long WORTH_A_CLUSTER = 60 * Trials.SECOND;

    private final List<Configuration> configurations;
    private final List<OpenCluster> clusters = new ArrayList<>();
    private final Race race;
    private final long deadline;
    private final Capacity capacity;
    private Quota quota;
    private long now;

    /** @param deadline when the time budget or a chaos run ends; {@link Long#MAX_VALUE} for none */
    public Scheduler(Plan plan, Capacity capacity, long deadline) {
        this(configurations(plan), capacity, deadline);
    }

    private Scheduler(List<Configuration> configurations, Capacity capacity, long deadline) {
        this.configurations = configurations;
        this.capacity = capacity;
        this.deadline = deadline;
        quota = new Quota(capacity.quota(), capacity.quota(), Long.MIN_VALUE);
        race = new Race(configurations, clusters);
    }

    private static List<Configuration> configurations(Plan plan) {
        List<Agenda> agendas = plan.inTurn().stream().flatMap(List::stream)
                .flatMap(world -> world.cells().stream().map(cell -> Agenda.of(cell, world.world()))).toList();
        boolean sensitive = agendas.stream().anyMatch(one -> Footprint.isSensitive(one.plan(), one.trials()));
        return agendas.stream().map(one -> new Configuration(one, Footprint.of(one.plan(), one.trials(), sensitive)))
                .toList();
    }

    /** Returns a scheduler in the same state, with another deadline. */
    public Scheduler copy(long otherDeadline) {
        Scheduler copy = new Scheduler(configurations.stream().map(Configuration::copy).toList(), capacity,
                otherDeadline);
        copy.quota = quota;
        clusters.forEach(one -> copy.clusters
                .add(one.copy(copy.configurations.get(configurations.indexOf(one.configuration)))));
        return copy;
    }

    /** Answers the clusters that wait, and opens new ones. The run is over if no cluster is open afterward. */
    public void decide(long time) {
        now = time;
        configurations.stream().filter(this::lacksTime).forEach(one -> one.outOfTime = true);
        inState(State.READY).stream().filter(this::mustReturnStep).forEach(cluster -> cluster.ask(now));
        inState(State.ASKING).forEach(this::assign);
        if (inState(State.RUNNING).stream().noneMatch(OpenCluster::needsIdleHost)) {
            openClusters(one -> race.clustersOf(one).isEmpty());
            startSteps();
            openClusters(one -> !race.clustersOf(one).isEmpty());
        }
    }

    /** A step starts only if it is expected to end by the deadline. A chaos run's first schedule always starts. */
    private boolean lacksTime(Configuration configuration) {
        Optional<Step> next = race.free(configuration).findFirst();
        if (next.isEmpty() || deadline == Long.MAX_VALUE) {
            return false;
        }
        if (configuration.isEndless()) {
            return configuration.clusters == 0
                    ? now >= deadline && !capacity.simulated()
                    : next.get().length() > 0 && now + next.get().length() > configuration.until;
        }
        long opening = race.clustersOf(configuration).isEmpty() ? configuration.opening() : 0;
        return opening + configuration.duration(next.get()) > deadline - now;
    }

    private boolean mustReturnStep(OpenCluster cluster) {
        Configuration configuration = cluster.configuration;
        Step step = cluster.step();
        if (!configuration.isEndless() && configuration.length(step) > deadline - now) {
            configuration.outOfTime = true;
            return true;
        }
        boolean loadCheckIsFree = configuration.loadCheck().filter(check -> !race.isTaken(configuration, check))
                .isPresent();
        return !race.wanted(configuration).contains(step) || loadCheckIsFree && !step.is(Stage.START);
    }

    /** Gives a cluster the most urgent free step of its configuration, lets it wait for the verdicts, or closes it. */
    private void assign(OpenCluster cluster) {
        Configuration configuration = cluster.configuration;
        Optional<Step> urgent = offered(cluster).findFirst();
        if (urgent.isEmpty() || isWornOut(cluster, urgent.get())) {
            cluster.leave(now);
            return;
        }
        Optional<Step> step = offered(cluster).filter(one -> delaysNobody(configuration, one, 0)).findFirst();
        boolean mayClose = step.isEmpty() || cluster.steps > 0;
        boolean hasOthers = race.clustersOf(configuration).size() > 1;
        if (mayClose && (mustYield(configuration, urgent.get(), hasOthers) || hasOthers && isSurplus(cluster))) {
            cluster.leave(now);
        } else if (step.isPresent()) {
            cluster.assign(step.get(), now);
        } else if (race.hasStopped(configuration)) {
            cluster.leave(now);
        }
    }

    /**
     * One cluster of a configuration measures the other distances, and can then do nothing else. The first write
     * latency belongs to the cluster that checks the load, so that each candidate has its leader in the worst region.
     */
    private Stream<Step> offered(OpenCluster cluster) {
        List<OpenCluster> others = race.clustersOf(cluster.configuration).stream().filter(one -> one != cluster)
                .toList();
        boolean distancesTaken = others.stream().anyMatch(other -> other.stretched || other.has(Stage.DISTANCE));
        boolean latencyTaken = others.stream().anyMatch(other -> other.has(Stage.LOAD_CHECK));
        return race.free(cluster.configuration).filter(step -> !(latencyTaken && step.is(Stage.WRITE_LATENCY)))
                .filter(step -> step.is(Stage.DISTANCE) ? !distancesTaken : !cluster.stretched);
    }

    private boolean isWornOut(OpenCluster cluster, Step step) {
        return step.is(Stage.FAILOVER) && !capacity.simulated()
                && cluster.failovers >= cluster.configuration.footprint.maxFailovers();
    }

    /** The last rank always gets only spare capacity. So do details and repeats, until the verdicts. */
    private boolean isSpare(Configuration configuration, Step step) {
        Rank rank = race.rank(configuration, step);
        return rank.equals(Rank.LAST) || rank.isAfter(Tier.REQUIRED) && !capacity.simulated()
                && configuration.footprint.replaceable() && race.awaitsVerdicts();
    }

    /** A step on spare capacity must end before the more urgent ones do. */
    private boolean delaysNobody(Configuration configuration, Step step, long opening) {
        if (!isSpare(configuration, step)) {
            return true;
        }
        Tier awaited = race.awaitsVerdicts() ? Tier.REQUIRED : Tier.REPEAT;
        long spare = race.current().stream().mapToLong(other -> race.timeLeft(other, awaited, now)).max().orElse(0);
        return !step.alone() && !step.is(Stage.DISTANCE) && opening + configuration.duration(step) < spare;
    }

    /** Returns whether a more urgent configuration needs the room of a cluster that would run this step. */
    private boolean mustYield(Configuration configuration, Step step, boolean hasOtherClusters) {
        if (capacity.simulated() || !configuration.footprint.replaceable() || step.is(Stage.START)) {
            return false;
        }
        Rank rank = race.rank(configuration, step);
        for (Configuration other : race.current()) {
            if (other == configuration || !wantsCluster(other) || hasRoom(other, one -> !one.is(State.CLOSING))) {
                continue;
            }
            Rank theirs = nextRank(other);
            boolean hasNone = race.clustersOf(other).isEmpty();
            boolean isAhead = rank.yieldsTo(theirs) && (hasNone || isSpare(configuration, step));
            boolean hasTooMany = hasOtherClusters && !theirs.yieldsTo(rank)
                    && (hasNone || endsLater(other, configuration));
            if (isAhead || hasTooMany) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether one configuration would still end well after another, if that gave up a cluster. */
    private boolean endsLater(Configuration slow, Configuration fast) {
        int clusters = race.clustersOf(fast).size();
        return timeLeft(slow) > 2 * slow.opening() + timeLeft(fast) * clusters / Math.max(1, clusters - 1);
    }

    /** Returns whether higher costs or a lower quota have left more clusters open than can work. */
    private boolean isSurplus(OpenCluster cluster) {
        double others = committed(one -> one != cluster && !one.is(State.CLOSING));
        return others > quota.cores() * OPEN_FOR_FURTHER_CLUSTERS && !cluster.stretched;
    }

    /** Starts the ready steps that fit, by their rank, and then the one whose configuration has the most time left. */
    private void startSteps() {
        List<OpenCluster> ready = new ArrayList<>(inState(State.READY));
        ready.sort(Comparator.comparing(this::rank).thenComparing(cluster -> !cluster.needsIdleHost())
                .thenComparingLong(cluster -> -timeLeft(cluster.configuration)).thenComparingLong(one -> one.since));
        Optional<Rank> blocked = Optional.empty();
        for (OpenCluster cluster : ready) {
            boolean overtakes = blocked.filter(rank(cluster)::yieldsTo).isPresent();
            if (cluster.needsIdleHost() && !awaitsLoadCheck(cluster)) {
                if (blocked.isEmpty() && clusters.stream().allMatch(other -> other == cluster || other.quiet)) {
                    cluster.start(now);
                }
                return;
            } else if (!overtakes && !awaitsWindow(cluster) && !awaitsLoadCheck(cluster)) {
                if (fits(cluster.configuration.cores() - cluster.load())) {
                    cluster.start(now);
                } else {
                    // A step that does not fit blocks only later tiers.
                    blocked = blocked.or(() -> Optional.of(rank(cluster)));
                }
            }
        }
    }

    private boolean awaitsLoadCheck(OpenCluster cluster) {
        return cluster.configuration.loadCheck().isPresent() && !cluster.step().is(Stage.LOAD_CHECK);
    }

    /** Steps that need an idle host share one window, so no later step starts while one of them is on its way. */
    private boolean awaitsWindow(OpenCluster cluster) {
        for (OpenCluster other : clusters) {
            Optional<Step> step = other.is(State.OPENING) ? race.next(other.configuration) : other.step;
            if (step.filter(Step::alone).filter(one -> race.rank(other.configuration, one).compareTo(rank(cluster)) < 0)
                    .isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** A cluster that is larger than the quota works while no other one does. */
    private boolean fits(double moreCores) {
        return clusters.stream().noneMatch(OpenCluster::works)
                || clusters.stream().mapToDouble(OpenCluster::load).sum() + moreCores <= quota.cores();
    }

    /** Opens clusters for the chosen configurations, in the same order as their steps would start. */
    private void openClusters(Predicate<Configuration> chosen) {
        Comparator<Configuration> urgency = capacity.simulated()
                ? Comparator.comparingInt(configurations::indexOf)
                : Comparator.comparing(this::nextRank).thenComparingLong(one -> -timeLeft(one));
        while (clusters.size() < capacity.clusters()) {
            Optional<Configuration> next = race.current().stream().filter(chosen).filter(this::mayOpen).min(urgency);
            if (next.isEmpty()) {
                return;
            }
            Configuration configuration = next.get();
            if (configuration.isEndless() && configuration.clusters == 0) {
                configuration.until = endOfShare(configuration);
            }
            clusters.add(new OpenCluster(configuration, ++configuration.clusters, now));
        }
    }

    private boolean mayOpen(Configuration configuration) {
        if (!wantsCluster(configuration) || !hasRoom(configuration, _ -> true) || !fits(configuration.cores())) {
            return false;
        }
        Step step = race.next(configuration).orElseThrow();
        Rank rank = race.rank(configuration, step);
        boolean first = race.clustersOf(configuration).isEmpty();
        boolean disturbs = clusters.stream().anyMatch(other -> disturbs(other, rank, first, first && step.alone()));
        boolean takesRoom = isSpare(configuration, step)
                && race.current().stream().anyMatch(other -> wantsCluster(other) && rank.yieldsTo(nextRank(other)));
        return !disturbs && !takesRoom && !mustYield(configuration, step, !first);
    }

    /** Returns whether opening a cluster would delay another one's idle window, or overtake its ready step. */
    private boolean disturbs(OpenCluster other, Rank rank, boolean first, boolean joinsWindow) {
        if (other.needsIdleHost()) {
            boolean delaysWindow = other.is(State.READY) || !joinsWindow;
            return delaysWindow && !rank(other).yieldsTo(rank);
        }
        return other.is(State.READY) && (!first || rank.yieldsTo(rank(other)));
    }

    /** A configuration wants a cluster for its next step, and further ones while they save more than they cost. */
    private boolean wantsCluster(Configuration configuration) {
        Optional<Step> next = race.next(configuration);
        if (next.isEmpty() || !delaysNobody(configuration, next.get(), configuration.opening())) {
            return false;
        }
        List<OpenCluster> own = race.clustersOf(configuration);
        if (own.isEmpty()) {
            return true;
        }
        boolean divisible = configuration.footprint.replaceable() && !configuration.isEndless()
                && !configuration.plan().types(Stage.FAILOVER).isEmpty() && !isSpare(configuration, next.get());
        Tier last = next.get().rank().isAfter(Tier.REQUIRED) ? Tier.REPEAT : Tier.REQUIRED;
        // A step that needs an idle host gains nothing from another cluster.
        long available = own.stream().filter(one -> one.step.isEmpty() || one.needsIdleHost()).count();
        long free = race.free(configuration).filter(step -> !step.alone() && !step.is(Stage.DISTANCE))
                .filter(step -> !race.rank(configuration, step).isAfter(last)).limit(available + 1).count();
        long loadCheck = configuration.loadCheck().map(configuration::duration).orElse(0L);
        long share = (race.work(configuration, last, now) - loadCheck) / (own.size() + 1);
        return divisible && free > available && share >= Math.max(WORTH_A_CLUSTER, configuration.opening());
    }

    /** Returns whether a cluster of this configuration may be open beside some of the others. */
    private boolean hasRoom(Configuration configuration, Predicate<OpenCluster> staying) {
        long open = clusters.stream().filter(staying).count();
        double multiple = race.clustersOf(configuration).isEmpty()
                ? OPEN_FOR_FIRST_CLUSTERS
                : OPEN_FOR_FURTHER_CLUSTERS;
        double limit = quota.cores() * (configuration.footprint.reserved() ? 1 : multiple);
        return open == 0 || open < capacity.clusters() && committed(staying) + configuration.cores() <= limit;
    }

    private double committed(Predicate<OpenCluster> chosen) {
        return clusters.stream().filter(chosen).mapToDouble(one -> one.configuration.cores()).sum();
    }

    /** The configurations that follow each other on the host share the rest of a chaos run equally. */
    private long endOfShare(Configuration configuration) {
        int room = capacity.room(configuration.cores());
        long begun = configurations.stream().filter(one -> one.clusters > 0).count();
        long waves = Math.ceilDiv(configurations.size(), room) - begun / room;
        return now + (deadline - now - configuration.opening() * (waves - 1)) / waves;
    }

    private Rank rank(OpenCluster cluster) {
        return race.rank(cluster.configuration, cluster.step());
    }

    private Rank nextRank(Configuration configuration) {
        return race.rank(configuration, race.next(configuration).orElseThrow());
    }

    private long timeLeft(Configuration configuration) {
        return race.timeLeft(configuration, race.lacks(configuration, Tier.REQUIRED) ? Tier.REQUIRED : Tier.REPEAT,
                now);
    }

    private List<OpenCluster> inState(State state) {
        return clusters.stream().filter(cluster -> cluster.is(state)).toList();
    }

    /** Lets a cluster take an equally urgent free step in place of its own. Returns whether there is one. */
    public boolean prefer(OpenCluster cluster, Predicate<Step> preferred) {
        Configuration configuration = cluster.configuration;
        Step own = cluster.step();
        Optional<Step> found = configuration.agenda().alternatives(own).stream().filter(preferred)
                .filter(step -> step.equals(own) || !race.isTaken(configuration, step)).findFirst();
        if (found.isPresent() && !found.get().rank().equals(own.rank())) {
            configuration.accept(new Result.Exchanged(own, found.get()));
        }
        found.ifPresent(step -> cluster.step = Optional.of(step.withRank(own.rank())));
        return found.isPresent();
    }

    /** Takes the result of the trial that a cluster has run. */
    public void finish(OpenCluster cluster, Result.Trial trial, long time) {
        cluster.configuration.took(trial.step(), cluster.preparation + time - cluster.since);
        cluster.configuration.accept(trial);
        quota = quota.after(trial, cluster.since, time);
    }

    public void closed(OpenCluster cluster) {
        clusters.remove(cluster);
    }

    /** Lets the running steps end, and starts no other. */
    public void stop() {
        configurations.forEach(configuration -> configuration.outOfTime = true);
    }

    Quota quota() {
        return quota;
    }

    public Race race() {
        return race;
    }

    public Capacity capacity() {
        return capacity;
    }

    public long deadline() {
        return deadline;
    }
}
