package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.scheduler.Agenda;
import dev.longhaul.chaos.scheduler.Configuration;
import dev.longhaul.chaos.scheduler.OpenCluster;
import dev.longhaul.chaos.scheduler.OpenCluster.State;
import dev.longhaul.chaos.scheduler.Result;
import dev.longhaul.chaos.scheduler.Skip;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** How a cluster's thread talks to the scheduler. */
final class ScheduledCluster {
    private final Dispatcher dispatcher;
    private final OpenCluster cluster;
    private final Configuration configuration;
    private final CellPlan plan;
    private final World topology;
    private volatile Supplier<String> activity = () -> "the cluster to start";
    private volatile boolean waiting;

    ScheduledCluster(Dispatcher dispatcher, OpenCluster cluster) {
        this.dispatcher = dispatcher;
        this.cluster = cluster;
        configuration = cluster.configuration;
        plan = configuration.plan();
        topology = configuration.topology();
    }

    CellPlan plan() {
        return plan;
    }

    World topology() {
        return topology;
    }

    /** Returns the number of this cluster among those of its configuration, from 1. */
    int number() {
        return cluster.number;
    }

    /** Returns when the cluster began to open, in nanoseconds since the run's origin. */
    long opened() {
        return cluster.opened;
    }

    /**
     * Waits for the next step; empty if the cluster must close.
     *
     * @param pause stops the probes, if the cluster has to wait
     */
    Optional<Step> next(Runnable pause) {
        await(State.ASKING, () -> cluster.ask(now()), pause);
        return read(() -> cluster.state() == State.CLOSING ? Optional.empty() : Optional.of(cluster.step()));
    }

    /** Waits until the step may start. Returns false if the scheduler has taken it back. */
    boolean awaitTurn(Runnable pause) {
        await(State.READY, () -> cluster.ready(now()), pause);
        return read(() -> cluster.state() == State.RUNNING);
    }

    private void await(State state, Runnable enter, Runnable pause) {
        dispatcher.await(enter, () -> false);
        if (read(() -> cluster.state() == state)) {
            pause.run();
            waiting = true;
            dispatcher.await(cluster::rest, () -> cluster.state() == state);
            waiting = false;
        }
    }

    Step step() {
        return read(cluster::step);
    }

    /** Takes an equally urgent step in place of the current one, and returns whether there is one. */
    boolean prefer(Predicate<Step> preferred) {
        return read(() -> dispatcher.scheduler.prefer(cluster, preferred));
    }

    /** Lets other clusters use this one's share until its step starts. Its probes must have stopped. */
    void rest() {
        dispatcher.update(cluster::rest);
    }

    /** Returns the current step, if it has no result, and takes no further one. */
    void leave() {
        dispatcher.update(() -> cluster.leave(now()));
    }

    /** Reports a trial, and returns whether it will be repeated. */
    boolean finish(Result.Trial trial) {
        return read(() -> {
            dispatcher.scheduler.finish(cluster, trial, now());
            dispatcher.count();
            return configuration.agenda().wantsRepeat(trial.step());
        });
    }

    void accept(Result result) {
        synchronized (dispatcher) {
            configuration.accept(result);
        }
    }

    /** Ends the configuration, and skips its other trials. */
    void end(Skip why) {
        accept(new Result.Ended(why));
    }

    /** Reports that the candidate is ruled out, and returns whether that has just stopped it. */
    boolean ruleOut() {
        return read(() -> {
            boolean known = configuration.agenda().isRuledOut();
            configuration.accept(new Result.RuledOut());
            return !known && dispatcher.scheduler.race().hasStopped(configuration);
        });
    }

    void settleLoad(SustainedLoad load) {
        synchronized (dispatcher) {
            configuration.settleLoad(Optional.of(load));
            dispatcher.estimate();
        }
    }

    void used(long cpuNanos, long period) {
        synchronized (dispatcher) {
            configuration.used(cluster.step(), cpuNanos, period);
        }
    }

    /** Returns the configuration's trials, with the load that is settled so far. */
    Trials load() {
        return read(configuration::load);
    }

    Agenda agenda() {
        return read(configuration::agenda);
    }

    boolean sharesHost() {
        return dispatcher.sharesHost(cluster);
    }

    void follow(Cluster running) {
        activity = () -> running.activity().text(running.now());
    }

    /** Returns what the cluster is waiting for; empty while it only waits for its turn. Any thread may ask. */
    Optional<String> activity() {
        return Optional.of(activity.get()).filter(text -> !waiting && !text.isEmpty());
    }

    private long now() {
        return dispatcher.clock.getAsLong();
    }

    private <T> T read(Supplier<T> state) {
        synchronized (dispatcher) {
            return state.get();
        }
    }
}
