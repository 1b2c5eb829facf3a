package dev.longhaul.chaos.input.schedule;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.network.Capability;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a person asked for in place of a schedule: a file's, a fault's name, or one of chance. */
public sealed interface ScheduleChoice {
    /** What a person writes for a schedule of chance. */
    String RANDOM = "random";

    /** The names of faults that stand for a schedule. */
    static List<String> words() {
        return List.copyOf(FaultForm.ALL.keySet());
    }

    /**
     * The faults of a backend with its default network. Random schedules draw from these whichever network runs, so
     * that a seed always gives the same schedule.
     */
    static Set<FaultKind> defaultFaults(String backend) {
        Set<FaultKind> kinds = Capability
                .faults(Capability.of(backend.equals(Backend.CONTAINERS) ? LinkServer.TOXIPROXY : LinkServer.LONGHAUL));
        kinds.retainAll(BackendFactory.supports(backend));
        kinds.removeIf(FaultKind::needsProduct);
        return kinds;
    }

    /**
     * The schedule for a cell.
     *
     * @param random of the run
     * @param backend a name of {@link Backend#names()}
     */
    Schedule schedule(World world, Timeouts timeouts, Streams random, String backend);

    /** Why it cannot run there; empty if it can. Files are checked where they are read. */
    default Optional<String> refusal(List<World> worlds, String backend) {
        return Optional.empty();
    }

    /** Whether a world has what it is about; where it has not, there is no such trial. */
    default boolean isFor(World world) {
        return true;
    }

    /** The same schedule everywhere. */
    record Given(Schedule schedule) implements ScheduleChoice {
        @Override
        public Schedule schedule(World world, Timeouts timeouts, Streams random, String backend) {
            return schedule;
        }
    }

    /** One fault on the leader, by measures that matter to the timeouts. */
    record Named(String word) implements ScheduleChoice {
        /** The kind of fault that the word names. */
        public FaultKind kind() {
            return FaultForm.ALL.get(word).kind();
        }

        @Override
        public Schedule schedule(World world, Timeouts timeouts, Streams random, String backend) {
            return Usual.of(word, timeouts, world.nodes().size());
        }

        @Override
        public Optional<String> refusal(List<World> worlds, String backend) {
            Optional<String> unsupported = FaultForm.ALL.get(word).refusal(backend);
            if (unsupported.isPresent()) {
                return unsupported;
            }
            int least = kind().leastNodes();
            return worlds.stream().filter(world -> world.votingNodes().size() < least).findFirst()
                    .map(world -> "the fault '" + word + "' needs at least " + least
                            + (world.hasRoles() ? " voting" : "") + " nodes, but topology " + world.name() + " has "
                            + world.votingNodes().size());
        }
    }

    /** The disturbances in each topology's recordings. */
    record Recorded() implements ScheduleChoice {
        @Override
        public Schedule schedule(World world, Timeouts timeouts, Streams random, String backend) {
            return new RecordedSchedule(world).schedule(timeouts);
        }

        @Override
        public boolean isFor(World world) {
            return !new RecordedSchedule(world).isEmpty();
        }
    }

    /** One fault at a moment, and what comes after it. */
    record Once(String name, Schedule.Step step) implements ScheduleChoice {
        @Override
        public Schedule schedule(World world, Timeouts timeouts, Streams random, String backend) {
            long end = step.latest() + step.lasts() + Math.max(0, world.nodes().size() - 1) * step.each();
            return new Schedule(name, name, end + Usual.aftermath(timeouts), List.of(step), Optional.empty());
        }
    }

    /**
     * Each region is lost and returns: first the one that the leader is in, then all in turn.
     *
     * @param isNamed false where it only stands beside the loss of the leader's region
     */
    record EachRegion(boolean isNamed) implements ScheduleChoice {
        @Override
        public Schedule schedule(World world, Timeouts timeouts, Streams random, String backend) {
            return Usual.lossOfEachRegion(world, timeouts);
        }

        @Override
        public boolean isFor(World world) {
            return world.nodes().stream().distinct().count() > 1;
        }
    }

    /**
     * Drawn from the run's seed, for each cell another.
     *
     * @param workload whether what clients do is drawn as well
     */
    record Drawn(boolean workload) implements ScheduleChoice {
        @Override
        public Schedule schedule(World world, Timeouts timeouts, Streams random, String backend) {
            Streams own = random.named(RANDOM + " " + world.name() + " " + timeouts.label());
            return DrawnSchedule.draw(RANDOM + "-" + Long.toHexString(own.seed()), own.generator(), world, timeouts,
                    defaultFaults(backend), workload);
        }
    }
}
