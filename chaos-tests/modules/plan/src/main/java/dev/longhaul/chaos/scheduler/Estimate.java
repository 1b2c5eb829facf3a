package dev.longhaul.chaos.scheduler;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.container.EngineSize;
import dev.longhaul.chaos.input.Mode;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Rank;
import dev.longhaul.chaos.plan.Rank.Tier;
import dev.longhaul.results.figure.statistics.Numbers;
import java.util.List;
import java.util.Optional;

/**
 * How the rest of a run should go if no trial is discarded and no further candidate is ruled out. Times are nanoseconds
 * from now.
 *
 * @param firstRetest until the first fault that the baseline missed has run again; 0 if none is wanted
 * @param siteLosses until each product has had its first site loss; 0 if none is wanted
 * @param verdicts until the trials that the verdicts need have run; those of the products, if there are any
 * @param clusters the most clusters that are open at once
 */
public record Estimate(long firstRetest, long siteLosses, long verdicts, long whole, int clusters) {
    /** A warning assumes this host, so that the same settings give the same warnings everywhere. */
    private static final EngineSize REFERENCE = new EngineSize(2, Long.MAX_VALUE);
    /** The rest of a longer run is extrapolated, so that the estimate of thousands of trials is quick too. */
    private static final int MAX_EVENTS = 2000;

    /** Runs a copy of a scheduler on a virtual clock. */
    public static Estimate of(Scheduler scheduler, long now, long deadline) {
        Scheduler copy = scheduler.copy(deadline);
        Race race = copy.race();
        List<Configuration> products = race.products();
        List<Configuration> judged = products.isEmpty() ? race.configurations() : products;
        VirtualRun run = new VirtualRun(copy, new VirtualRun.Model() {
        }, now);
        long retests = retests(race);
        long firstRetest = 0;
        long siteLosses = 0;
        long verdicts = 0;
        int clusters = 0;
        long work = work(race.configurations(), Tier.REPEAT);
        boolean goesOn = true;
        for (int events = 0; goesOn && events < MAX_EVENTS; events++) {
            boolean lacksSiteLoss = judged.stream().anyMatch(Estimate::lacksSiteLoss);
            boolean lacksVerdict = judged.stream().anyMatch(one -> race.lacks(one, Tier.REQUIRED));
            boolean lacksRetest = retests > 0 && retests(race) == retests;
            goesOn = run.advance();
            firstRetest = lacksRetest ? run.now() - now : firstRetest;
            siteLosses = lacksSiteLoss ? run.now() - now : siteLosses;
            verdicts = lacksVerdict ? run.now() - now : verdicts;
            clusters = Math.max(clusters, race.clusters().size());
        }
        long left = work(race.configurations(), Tier.REPEAT);
        double pace = goesOn ? (double) (run.now() - now) / Math.max(1, work - left) : 0;
        return new Estimate(firstRetest, siteLosses, verdicts + (long) (pace * work(judged, Tier.REQUIRED)),
                Math.min(deadline, run.now() + (long) (pace * left)) - now, clusters);
    }

    private static long retests(Race race) {
        return race.configurations().stream().mapToLong(one -> one.trialsLeft(Tier.RETEST)).sum();
    }

    private static boolean lacksSiteLoss(Configuration configuration) {
        return configuration.agenda().wanted().stream().takeWhile(step -> step.rank().compareTo(Rank.SITE_LOSS) <= 0)
                .anyMatch(step -> step.rank().equals(Rank.SITE_LOSS));
    }

    private static long work(List<Configuration> configurations, Tier last) {
        return configurations.stream().mapToLong(one -> one.timeLeft(last)).sum();
    }

    /** Returns the estimate of a whole plan on real clusters, without a deadline. */
    public static Estimate of(Plan plan, Capacity capacity) {
        return of(new Scheduler(plan, capacity, Long.MAX_VALUE), 0, Long.MAX_VALUE);
    }

    /** Returns the same on two cores. */
    public static Estimate of(Plan plan) {
        return of(plan, Capacity.of(plan, REFERENCE));
    }

    /** Returns a warning if the run is expected to reach its deadline before each configuration has a verdict. */
    public static Optional<String> tooShort(RunConfig config) {
        if (config.budget() == RunConfig.NO_BUDGET || config.backend().equals(Backend.SIMULATED)
                || config.find(Settings.ADD).isPresent()) {
            return Optional.empty();
        }
        Plan plan = Plan.of(config);
        long least = of(plan).verdicts();
        if (least <= config.budget()) {
            return Optional.empty();
        }
        String property = plan.endless() ? "-Dfor" : "-Dbudget";
        return Optional.of("The time (" + Numbers.duration(config.budget()) + ") is too short: a verdict"
                + (plan.cells().size() == 1 ? "" : " on all " + plan.cells().size() + " configurations")
                + " takes about " + Numbers.duration(least) + " on two cores"
                + (config.values().isIn(Mode.DECISION) && plan.cells().size() > 1 ? " if none is ruled out" : "")
                + ". Increase " + property
                + ", or select fewer systems, topologies, timeouts or suites.");
    }
}
