package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.application.Application;
import dev.longhaul.chaos.client.application.FaultLoad;
import dev.longhaul.chaos.client.application.Session;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.input.ApplicationChoices;
import dev.longhaul.chaos.input.ApplicationSettings;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.SettingValues;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs the application's load during a trial with faults. Does nothing unless the run has a rate for it. */
final class ApplicationWatch {

    private static final long POLL = Trials.SECOND / 4;
    /** How long a backlog may take to clear, beyond the timeout of its requests. */
    private static final long PATIENCE = 20 * Trials.SECOND;
    private static final long WATCH_PATIENCE = 3 * Trials.SECOND;

    private final Cluster cluster;
    private final Trials trials;
    private final List<FaultRecord> faults = new ArrayList<>();
    private ApplicationRun run;
    private FaultLoad load;

    ApplicationWatch(Cluster cluster, Trials trials) {
        this.cluster = cluster;
        this.trials = trials;
    }

    boolean isWanted() {
        return trials.clients() == Clients.WORKING && trials.settings().find(ApplicationSettings.RATE).isPresent();
    }

    /** Starts the load, and returns why the trial cannot go on. */
    Optional<Reason> start() {
        SettingValues settings = trials.settings();
        Application application = settings.get(ApplicationChoices.APPLICATION);
        ApplicationSettings.Rate rate = settings.get(ApplicationSettings.RATE);
        try {
            run = new ApplicationRun(cluster, trials, Stream.of(application.mix().keySet().stream(),
                    application.renewal().stream(), application.watch().stream()).flatMap(names -> names).toList());
            load = run.await(run.session.faultLoad(new FaultLoad.Plan(
                    rate.share() == 0 ? rate.perSecond() : Math.max(1, Math.round(rate.share() * run.capacity())),
                    Math.max(Trials.SECOND, settings.get(ApplicationSettings.P99)),
                    settings.get(ApplicationSettings.TTL), run.grantedTtl)));
        } catch (Session.Unusable unusable) {
            return Optional.of(unusable.reason());
        }
        cluster.advanceTo(cluster.now() + load.renewalInterval());
        return await(PATIENCE, () -> load.obstacle().isEmpty())
                ? Optional.empty()
                : run.await(run.session.call(load::obstacle)).map(Reason::quoted);
    }

    void faultBegan(Effect effect) {
        if (load != null) {
            faults.add(TrialResult.fault(effect, cluster, ""));
            run.host.thread().execute(() -> load.faultBegan(effect.inEffect()));
        }
    }

    /** Holds the fault until its requests are decided, because a heal would rescue those that hang. */
    void awaitCalm() {
        if (!faults.isEmpty()) {
            await(run.application.policy().timeout() + PATIENCE, () -> load.isCalm(this::awaited));
            await(WATCH_PATIENCE, () -> load.hasEvents(this::awaited));
        }
    }

    /** Lets the backlog clear, and records what the application saw. {@code healed} is 0 if the heal failed. */
    void finish(long healed) {
        if (!faults.isEmpty()) {
            if (healed > 0 && !await(PATIENCE, () -> load.isCalm(this::awaited))) {
                run.host.thread().execute(() -> load.stopRetrying(this::awaited));
            }
            awaitCalm();
            run.await(run.session.begin(() -> load.finish(this::connected, healed))).forEach(run.host::record);
        }
        if (run != null) {
            run.close();
        }
    }

    /** A schedule may isolate every region in turn. */
    private boolean awaited(String region) {
        return connected(region) || cluster.world().clients().stream().noneMatch(this::connected);
    }

    private boolean connected(String region) {
        return faults.stream().noneMatch(fault -> fault.cutsOff(region, cluster.world().nodes()));
    }

    private boolean await(long nanos, Supplier<Boolean> goal) {
        long deadline = cluster.now() + nanos;
        while (!run.await(run.session.call(goal))) {
            if (cluster.now() >= deadline) {
                return false;
            }
            cluster.advanceTo(cluster.now() + POLL);
        }
        return true;
    }
}
