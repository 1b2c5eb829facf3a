package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.Mode;
import dev.longhaul.chaos.input.SettingValues;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.Traits;
import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.results.figure.tolerance.Effects;
import dev.longhaul.results.figure.tolerance.Tolerance;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.Measurement.Injection;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Searches for the size at which one kind of disturbance starts to cause elections.
 *
 * @param injections the most that the search may use
 * @param limit the nanoseconds after which it starts no further one, once it has made the minimum
 * @param sink takes each result as it comes
 */
public record ToleranceTrial(Trials trials, String name, DisturbanceKind kind, int injections, long limit,
        RunSink sink) implements Trial {
    static final TrialType TYPE = new TrialType(TrialKind.TOLERANCE, Stage.TOLERANCE, Set.of(),
            configuration -> MeasuredDisturbances.of(configuration).size(),
            ToleranceTrial::estimate, ToleranceTrial::create);

    public static final int MAX_INJECTIONS = 24;
    /** Enough to bracket a threshold, and to confirm a simulation. */
    private static final int MIN_INJECTIONS = 4;
    /** These follow the search. They show a forecast what a long disturbance costs, and whether it moves the leader. */
    private static final int LONG_INJECTIONS = 2;
    /** A simulation then goes on until this many elections have moved the leader, for a relative error of about 20%. */
    private static final int ENOUGH_MOVES = 25;
    private static final int MAX_WINNER_INJECTIONS = 150;
    /** The probes would take a shorter wait for latency. */
    private static final long MIN_LINK_SILENCE = 3 * Trials.SECOND;

    private static final long MAX_TIME = 180 * Trials.SECOND;
    /** One search gets at most this part of a time budget. */
    private static final int BUDGET_PARTS = 6;
    private static final long MAX_LENGTH = 120 * Trials.SECOND;
    /** A shorter stall may meet no fsync. */
    private static final long MIN_DISK_STALL = Trials.SECOND / 10;
    private static final long MIN_LENGTH = Trials.SECOND / 100;
    private static final long PERCENT = DisturbanceKind.ALL_PACKETS / 100;

    private static Trial create(TrialType.Request request) {
        Trials trials = request.trials();
        List<DisturbanceKind> kinds = trials.settings().find(Settings.DISTURBANCES).filter(list -> !list.isEmpty())
                .orElse(List.of(DisturbanceKind.SILENCE));
        return new ToleranceTrial(trials, request.name(), kinds.get(request.index() % kinds.size()), injections(trials),
                limit(trials), request.sink());
    }

    private static int injections(Trials trials) {
        SettingValues settings = trials.settings();
        if (settings.isIn(Mode.SIMULATED)) {
            return MAX_INJECTIONS;
        }
        if (trials.isBuiltInRaft() && settings.get(Settings.TWIN) > 0) {
            return MIN_INJECTIONS;
        }
        // Whoever asks for one trial of each fault wants a quick look.
        return settings.find(Settings.TRIALS).filter(any -> settings.get(Settings.SUITES).size() > 1)
                .map(count -> (int) Math.min(MAX_INJECTIONS, MIN_INJECTIONS * Math.max(1, count)))
                .orElse(MAX_INJECTIONS);
    }

    private static long limit(Trials trials) {
        return trials.settings().isIn(Mode.SIMULATED)
                ? Long.MAX_VALUE
                : Math.min(MAX_TIME, trials.settings().find(Settings.BUDGET).orElse(Long.MAX_VALUE) / BUDGET_PARTS);
    }

    /** About half of the disturbances cause an election, and each is followed by a wait. */
    private static long estimate(Trials trials) {
        long first = search(DisturbanceKind.SILENCE, trials).first();
        long each = 2 * first + Math.min(Trials.SECOND, trials.timeouts().max()) + 4 * trials.longestRtt()
                + (trials.isBuiltInRaft() ? 0 : 2 * Trials.SECOND + first);
        return Trials.OVERHEAD + Math.max(MIN_INJECTIONS * each, Math.min(limit(trials), injections(trials) * each));
    }

    /** By twice the maximum timeout, every timer has expired. Stalls and silent followers rarely cause an election. */
    private static ThresholdSearch search(DisturbanceKind kind, Trials trials) {
        Traits traits = trials.traits();
        long usual = traits.faultsServices()
                ? traits.failover() / 4
                : traits.timersRunOn() ? trials.timeouts().min() / 2 : trials.timeouts().least();
        long longest = Math.min(MAX_LENGTH, traits.faultsServices() ? traits.failover() : 2 * trials.timeouts().max());
        long link = Math.max(MIN_LINK_SILENCE, longest);
        return switch (kind) {
            case SILENCE, PAUSE -> new ThresholdSearch(MIN_LENGTH, usual, longest);
            case DISK_STALL -> new ThresholdSearch(Math.min(MIN_DISK_STALL, usual), longest, longest);
            case FOLLOWER_SILENCE -> new ThresholdSearch(MIN_LENGTH, longest, longest);
            case LINK_SILENCE -> new ThresholdSearch(MIN_LENGTH, link, link);
            case LOSS -> new ThresholdSearch(PERCENT / 2, 20 * PERCENT, 80 * PERCENT);
        };
    }

    @Override
    public TrialResult run(Cluster cluster, Streams random) {
        HealWatch.close(cluster);
        TrialSteps steps = TrialSteps.start(cluster, trials);
        try {
            if (steps.warmForDisturbances(trials.workload().withKeyPrefix(name + "-")) && steps.readiness().allVote()) {
                if (trials.clients() == Clients.RESTING) {
                    steps.readiness().stopClients();
                }
                cluster.runningProbes().ifPresent(probes -> probes.history().ignore(name));
                steps.begin();
                search(cluster, steps, random.named("search").generator());
                steps.end();
                if (steps.healing().heal()) {
                    steps.healing().live(Optional.empty());
                }
            }
            return steps.finish().withoutRecovery();
        } finally {
            steps.readiness().stopClients();
        }
    }

    private void search(Cluster cluster, TrialSteps steps, RandomGenerator random) {
        long begun = cluster.now();
        Disturber disturber = new Disturber(cluster, trials, steps, name, random);
        ThresholdSearch search = search(kind, trials);
        List<Injection> seen = new ArrayList<>();
        for (int tries = 0; seen.size() < injections && tries < 2 * injections && disturber.canContinue(); tries++) {
            OptionalLong size = search.next(new Tolerance(kind, seen, false));
            long end = cluster.now() + (cluster.now() - begun) / Math.max(1, tries);
            if (size.isEmpty() || tries >= MIN_INJECTIONS && end - begun > limit) {
                break;
            }
            disturber.inject(kind, size.getAsLong()).ifPresent(one -> {
                seen.add(one);
                sink.accept(one);
            });
        }
        if (kind == DisturbanceKind.LOSS || cluster.world().exposure().disturbances().isEmpty()) {
            return;
        }
        ThresholdSearch limits = search(kind, trials);
        long made = seen.stream().filter(one -> one.disturbance() == kind && limits.isLargest(one.size())).count();
        for (; made < LONG_INJECTIONS && disturber.canContinue(); made++) {
            disturber.inject(kind, limits.largest()).ifPresent(sink::accept);
        }
        if (cluster.backend().description().simulated()) {
            countWinners(disturber, new Tolerance(kind, seen, true), new Effects(WorldRecords.of(cluster.world())));
        }
    }

    /**
     * A leader that wins again stays at its noisy site, so a forecast is inversely proportional to the chance that a
     * brief disturbance moves it. The search's few elections can miss that chance tenfold.
     */
    private void countWinners(Disturber disturber, Tolerance found, Effects exposure) {
        if (found.high() == Tolerance.UNKNOWN || found.low() > exposure.longest(kind)) {
            return;
        }
        long moves = found.injections().stream().filter(one -> one.winner() == Injection.Winner.OTHER).count();
        for (int made = 0; made < MAX_WINNER_INJECTIONS && moves < ENOUGH_MOVES && disturber.canContinue(); made++) {
            Optional<Injection> result = disturber.inject(kind, found.high());
            result.ifPresent(sink::accept);
            moves += result.filter(one -> one.winner() == Injection.Winner.OTHER).isPresent() ? 1 : 0;
        }
    }
}
