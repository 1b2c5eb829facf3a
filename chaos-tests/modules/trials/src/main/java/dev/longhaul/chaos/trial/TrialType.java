package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.ObjectiveSettings;
import dev.longhaul.chaos.input.Rounds;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.input.TrialChoice;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.product.descriptor.Snapshots;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/**
 * Everything that the planner and the scheduler know about one kind of trial. {@link TrialTypes} lists all types.
 *
 * @param kind the key of these trials in result files
 * @param stage the place of these trials among those of a configuration
 * @param needs what a configuration must have for these trials to run
 * @param count how many trials to plan for a configuration
 * @param duration see {@link #estimate}
 * @param factory see {@link #create}
 */
public record TrialType(TrialKind kind, Stage stage, Set<Need> needs,
        ToIntFunction<Configuration> count, ToLongFunction<Trials> duration, Function<Request, Trial> factory) {

    /** The groups of trials. */
    public enum Stage {
        /** The first election of a new cluster. */
        START,
        /** The {@link LoadSearch}, which is no trial and has no type. */
        LOAD_CHECK,
        /** Leader failures. The types take turns, so that a short run has some trials of each. */
        FAILOVER,
        /** The faults on followers, supporting processes and regions that the failovers leave to be covered. */
        ROLE_FAULT,
        /** One-way and partial partitions. */
        ASYMMETRIC,
        /** One measurement window for each leader. */
        WRITE_LATENCY,
        /** Observation without faults or load. */
        STEADY_STATE,
        /** Any other trial. Each type runs its planned number of trials in order. */
        OPERATION,
        /** Fault schedules, which {@link Rounds} counts. */
        SCHEDULE,
        /** Long partitions. Each has its own length. */
        RECOVERY,
        /** Searches with many brief disturbances. They run last. */
        TOLERANCE,
        /** The burst may hang a cluster, so it follows the other trials of its round. */
        BURST,
        /** The {@link DistanceTrials}, which have no type. Their cluster closes after them. */
        DISTANCE
    }

    /** A precondition of a trial type. {@code Plan} reports the first one that a configuration does not meet. */
    public enum Need {
        SEVERAL_REGIONS,
        CLIENTS,
        LEADER,
        /** Longhaul can observe the first election. */
        COLD_START,
        /** The cluster keeps its quorum without one voter. */
        THREE_VOTERS,
        CATCH_UP_PROCEDURE,
        REPLACE_PROCEDURE,
        RESTORE_PROCEDURE;

        public boolean isMet(Configuration configuration) {
            return switch (this) {
                case SEVERAL_REGIONS -> configuration.world().nodes().stream().distinct().count() > 1;
                case CLIENTS -> !configuration.world().clients().isEmpty();
                case LEADER -> !configuration.system().traits().leaderless();
                case COLD_START -> configuration.system().traits().reportsRoles()
                        && configuration.system().fill().isEmpty();
                case THREE_VOTERS -> configuration.world().votingNodes().size() >= 3
                        && configuration.world().nodesWith(NodeRole.VOTER).size() >= 2;
                case CATCH_UP_PROCEDURE -> has(configuration, Snapshots::catchUp);
                case REPLACE_PROCEDURE -> has(configuration, Snapshots::replace);
                case RESTORE_PROCEDURE -> has(configuration, Snapshots::restore);
            };
        }

        /** The built-in node has every procedure. */
        private static boolean has(Configuration configuration, Function<Snapshots, Optional<?>> procedure) {
            return configuration.system().running()
                    .map(system -> system.descriptor().procedures().snapshots().flatMap(procedure).isPresent())
                    .orElse(true);
        }

        private static Optional<String> undefined(SystemChoice system, String key) {
            return Optional.of("the descriptor of " + system.fill().map(FillRecord::system).orElse(system.name())
                    + " has no procedure under 'snapshots." + key + "'");
        }

        /** Returns why trials with this need are skipped; empty if they do not apply and need no mention. */
        public Optional<String> reason(SystemChoice system) {
            return switch (this) {
                case CLIENTS -> Optional.of("the topology has no clients");
                case LEADER -> Optional.of(system.name() + " has no leader");
                case COLD_START ->
                    Optional.of(system.name() + " elects a leader during setup, so its cold start cannot be timed");
                case THREE_VOTERS -> Optional.of("the topology has fewer than three voters");
                case CATCH_UP_PROCEDURE -> undefined(system, "catchUp");
                case REPLACE_PROCEDURE -> undefined(system, "replace");
                case RESTORE_PROCEDURE -> undefined(system, "restore");
                case SEVERAL_REGIONS -> Optional.empty();
            };
        }
    }

    /**
     * The configuration that trials are being planned for.
     *
     * @param setting one of the system's timeouts
     */
    public record Configuration(RunConfig config, World world, SystemChoice system, Timeouts setting) {
        Trials trials() {
            return new Trials(setting, world, Clients.WORKING, config.workload(), system.traits(world),
                    config.values());
        }

        /** Whether its timeouts are the median of the system's settings, where the rarer faults run. */
        public boolean middle() {
            return setting.equals(system.middle());
        }

        boolean longest() {
            return system.timeouts().stream().noneMatch(other -> other.max() > setting.max());
        }
    }

    /**
     * The input for creating one trial. Instants are nanoseconds since the run's origin.
     *
     * @param name the trial's name, which also keeps its keys apart from those of other trials
     * @param index the trial's ordinal; for write latency, the node that must lead
     * @param opened when the cluster's first node was started
     * @param lastUp when the cluster's last node first answered
     * @param revocation the revocation objective in nanoseconds
     * @param schedule the schedule to play, in {@link Stage#SCHEDULE} only
     * @param sink takes the measurements that a trial makes itself
     */
    public record Request(Trials trials, String name, int index, long opened, long lastUp, long revocation,
            Optional<Schedule> schedule, RunSink sink) {
        /** A request whose trial records no measurements of its own. */
        public Request(Trials trials, String name, int index, long opened, long lastUp, long revocation,
                Optional<Schedule> schedule) {
            this(trials, name, index, opened, lastUp, revocation, schedule, line -> {});
        }
    }

    /** The index of a trial that takes whichever node leads at its start. */
    public static final int ON_LEADER = -1;

    /** Returns the nanoseconds that one trial takes if all goes well. The value is for planning, never a result. */
    public long estimate(Trials trials) {
        return duration.applyAsLong(trials);
    }

    /** Creates one trial. */
    public Trial create(Request request) {
        return factory.apply(request);
    }

    /** Returns whether the chosen suites and faults ask for this type. Schedules are chosen one by one instead. */
    public boolean isSelected(RunConfig config) {
        if (stage == Stage.BURST) {
            return config.values().has(ObjectiveSettings.BURST);
        }
        TrialChoice choice = TrialChoice.forKind(kind);
        return stage != Stage.SCHEDULE && !Collections.disjoint(choice.suites(), config.suites())
                && (choice.fault().isEmpty() || config.faults().contains(kind));
    }
}
