package dev.longhaul.chaos.scheduler;

import dev.longhaul.chaos.input.Mode;
import dev.longhaul.chaos.input.SettingValues;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Rank;
import dev.longhaul.chaos.plan.Rank.Tier;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.scheduler.OpenCluster.State;
import dev.longhaul.chaos.trial.TrialType.Stage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Combines the agendas of a run: which candidates have stopped, and which steps are free for a cluster to take. */
public record Race(List<Configuration> configurations, List<OpenCluster> clusters) {

    /**
     * Returns whether a candidate is ruled out while another one in its topology can still win. It still runs, at a
     * lower {@link #rank}. A shard sees too little to tell, and a user who chose the number of trials gets them.
     */
    public boolean hasStopped(Configuration candidate) {
        SettingValues settings = candidate.plan().settings();
        if (!candidate.agenda().isRuledOut() || !candidate.plan().isCandidate() || settings.isIn(Mode.SIMULATED)
                || settings.has(Settings.TRIALS) || settings.has(Settings.SHARD)) {
            return false;
        }
        return configurations.stream().anyMatch(rival -> rival.plan().isCandidate() && rival.agenda().canWin()
                && Plan.chosenName(rival.topology()).equals(Plan.chosenName(candidate.topology())));
    }

    List<Step> wanted(Configuration configuration) {
        return hasStopped(configuration)
                ? configuration.agenda().wantedOnceStopped()
                : configuration.agenda().wanted();
    }

    /** Returns the wanted steps that no cluster has, and that there is time for. */
    Stream<Step> free(Configuration configuration) {
        if (configuration.outOfTime) {
            return Stream.empty();
        }
        // The load check that follows a retest would stop it.
        boolean retesting = configuration.agenda().isRetesting();
        return wanted(configuration).stream()
                .takeWhile(step -> !retesting || step.is(Stage.START) || !step.rank().isAfter(Tier.RETEST))
                .filter(step -> !isTaken(configuration, step));
    }

    /** Returns the step that decides how urgent a configuration is. A cold start belongs to any first cluster. */
    Optional<Step> next(Configuration configuration) {
        return free(configuration).filter(step -> !step.is(Stage.START)).findFirst()
                .or(() -> free(configuration).findFirst());
    }

    boolean isTaken(Configuration configuration, Step step) {
        return clusters.stream()
                .anyMatch(one -> one.configuration == configuration && one.step.equals(Optional.of(step)));
    }

    /** Returns the clusters of a configuration that can still take steps. */
    List<OpenCluster> clustersOf(Configuration configuration) {
        return clusters.stream().filter(one -> one.configuration == configuration && !one.is(State.CLOSING)).toList();
    }

    /** A stopped candidate has its verdict, so the rest of its screening follows the verdicts of the others. */
    Rank rank(Configuration configuration, Step step) {
        if (!step.rank().isAfter(Tier.FIRST_RESULT) || !hasStopped(configuration)) {
            return step.rank();
        }
        return step.rank().isAfter(Tier.SCREENING) ? Rank.LAST : Rank.DETAIL;
    }

    /**
     * Returns the configurations that may have clusters now. The built-in nodes wait for the products, and those wait
     * for the retests, because they begin with steps that need an idle host.
     */
    List<Configuration> current() {
        List<Configuration> retesting = configurations.stream()
                .filter(one -> one.agenda().isRetesting() && !one.outOfTime).toList();
        if (!retesting.isEmpty()) {
            return retesting;
        }
        List<Configuration> products = products();
        if (products.stream().anyMatch(one -> lacks(one, Tier.REPEAT) || hasCluster(one))) {
            return products;
        }
        return configurations.stream().filter(one -> one.footprint.warmsUp()).toList();
    }

    /** Returns the configurations whose restarts need no warm-up. Only the built-in nodes need one. */
    List<Configuration> products() {
        return configurations.stream().filter(one -> !one.footprint.warmsUp()).toList();
    }

    private boolean hasCluster(Configuration configuration) {
        return clusters.stream().anyMatch(one -> one.configuration == configuration);
    }

    /** Returns whether a configuration will still run a step up to a tier, other than on spare capacity. */
    boolean lacks(Configuration configuration, Tier last) {
        Predicate<Step> inTier = step -> !step.rank().isAfter(horizon(configuration, last));
        if (configuration.outOfTime) {
            return clustersOf(configuration).stream().anyMatch(one -> one.step.filter(inTier).isPresent());
        }
        // The steps are sorted by rank, except for a leading cold start.
        return configuration.agenda().wanted().stream().limit(2).anyMatch(inTier);
    }

    /** Returns whether the current configurations lack a step that their verdicts need. */
    boolean awaitsVerdicts() {
        return current().stream().anyMatch(one -> lacks(one, Tier.REQUIRED));
    }

    public boolean awaitsVerdictsOfProducts() {
        return products().stream().anyMatch(one -> lacks(one, Tier.REQUIRED));
    }

    /** Returns whether a configuration has no cluster, and will get none. */
    public boolean isOver(Configuration configuration) {
        return next(configuration).isEmpty() && !hasCluster(configuration);
    }

    /** Returns whether any step will still run, other than on spare capacity. */
    public boolean hasWork() {
        return configurations.stream().anyMatch(one -> lacks(one, Tier.REPEAT));
    }

    /** Returns how many planned trials will still run, other than on spare capacity. */
    public int trialsLeft() {
        return configurations.stream().mapToInt(one -> one.trialsLeft(horizon(one, Tier.REPEAT))).sum();
    }

    /** Returns a configuration's planned trials that will still run, other than on spare capacity. */
    public List<Step> trialsLeft(Configuration configuration) {
        Tier last = horizon(configuration, Tier.REPEAT);
        return configuration.agenda().wanted().stream()
                .filter(step -> step.isCounted() && !step.rank().isAfter(last)).toList();
    }

    /** Returns the planned trials that a configuration has given up since the last call. */
    public Map<Skip, List<Step>> takeSkipped(Configuration configuration) {
        return configuration.takeSkipped(step -> isTaken(configuration, step));
    }

    /** Returns the nanoseconds that one cluster would need for a configuration's steps up to a tier. */
    long work(Configuration configuration, Tier last, long now) {
        Tier horizon = horizon(configuration, last);
        long done = 0;
        for (OpenCluster cluster : clustersOf(configuration)) {
            if (cluster.is(State.RUNNING) && !cluster.step().rank().isAfter(horizon)) {
                done += Math.min(configuration.duration(cluster.step()), cluster.preparation + now - cluster.since);
            }
        }
        return configuration.outOfTime ? 0 : Math.max(0, configuration.timeLeft(horizon) - done);
    }

    /** Returns the same for the clusters that it has. */
    long timeLeft(Configuration configuration, Tier last, long now) {
        return work(configuration, last, now) / Math.max(1, clustersOf(configuration).size());
    }

    /** The inverse of {@link #rank}: returns the last planned tier whose steps now rank up to the given one. */
    private Tier horizon(Configuration configuration, Tier last) {
        if (!hasStopped(configuration)) {
            return last;
        }
        return last.compareTo(Tier.DETAIL) < 0 ? Tier.FIRST_RESULT : Tier.SCREENING;
    }
}
