package dev.longhaul.chaos.scheduler;

import dev.longhaul.chaos.scheduler.OpenCluster.State;
import dev.longhaul.chaos.trial.Trials;
import java.util.LinkedHashMap;
import java.util.Map;

/** Drives a {@link Scheduler} on a virtual clock, with clusters that behave as a {@link Model} says. */
public final class VirtualRun {
    /** Each restart of a built-in node needs a JVM that warms up for this long, and only one does so at a time. */
    private static final long WARM_UP = 4 * Trials.SECOND;
    /** A cluster that has outlasted its estimate is expected to need this much longer. */
    private static final long OVERDUE = Trials.SECOND;

    private final Scheduler scheduler;
    private final Race race;
    private final Model model;
    /** When each busy cluster leaves its state. */
    private final Map<OpenCluster, Long> ends = new LinkedHashMap<>();
    private long now;

    /** How clusters behave. By default, each step takes as long as expected, and is valid. */
    public interface Model {
        /** Returns how many nanoseconds a cluster stays in its state. Its opening includes its closing. */
        default long duration(OpenCluster cluster, int openClusters) {
            Configuration configuration = cluster.configuration;
            return switch (cluster.state()) {
                case OPENING -> configuration.opening();
                case PREPARING -> configuration.move(cluster.step());
                case RUNNING -> configuration.length(cluster.step()) + warmUps(cluster, openClusters);
                default -> 0;
            };
        }

        /** Reports the step that a cluster has run. */
        default void finish(Scheduler scheduler, OpenCluster cluster, long now) {
            cluster.configuration.accept(new Result.Done(cluster.step()));
        }
    }

    public VirtualRun(Scheduler scheduler, Model model, long now) {
        this.scheduler = scheduler;
        this.model = model;
        this.now = now;
        race = scheduler.race();
        race.clusters().stream().filter(cluster -> cluster.is(State.ASKING) || cluster.is(State.READY))
                .forEach(OpenCluster::rest);
    }

    private static long warmUps(OpenCluster cluster, int openClusters) {
        boolean waits = cluster.configuration.footprint.warmsUp() && cluster.step().restartsNode()
                && cluster.step().length() > 0;
        return waits ? WARM_UP * (openClusters - 1) : 0;
    }

    public long now() {
        return now;
    }

    /** Runs up to the next event, and returns false if the run is over. */
    public boolean advance() {
        scheduler.decide(now);
        for (OpenCluster cluster : race.clusters()) {
            if (!cluster.is(State.ASKING) && !cluster.is(State.READY) && !ends.containsKey(cluster)) {
                long end = cluster.since + model.duration(cluster, race.clusters().size());
                ends.put(cluster, end < now ? now + OVERDUE : end);
            }
        }
        if (ends.isEmpty() && !race.clusters().isEmpty()) {
            throw new IllegalStateException("all clusters wait for each other");
        }
        ends.entrySet().stream().min(Map.Entry.comparingByValue()).map(Map.Entry::getKey).ifPresent(this::leaveState);
        return !race.clusters().isEmpty() || race.hasWork();
    }

    private void leaveState(OpenCluster cluster) {
        now = ends.remove(cluster);
        switch (cluster.state()) {
            case CLOSING -> scheduler.closed(cluster);
            case PREPARING -> cluster.ready(now);
            case RUNNING -> {
                model.finish(scheduler, cluster, now);
                cluster.ask(now);
            }
            default -> cluster.ask(now);
        }
        cluster.rest();
    }
}
