package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.schedule.Schedule.Step;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.runner.simulation.Extent;
import dev.longhaul.chaos.runner.simulation.NamedSchedule;
import dev.longhaul.chaos.runner.simulation.Twin;
import dev.longhaul.chaos.tool.advice.TunedProduct.Choice;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.run.Disturbance;
import dev.longhaul.results.figure.run.Pauses;
import dev.longhaul.results.figure.run.SimulatedCells;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.LostRegion;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the setting of a product that replaces a lost leader soonest in a world, of those that hold: soonest for all but one in a hundred, since short
 * timeouts are quick at once or after many rounds. What is found is then looked at again, by failures that it was not chosen by.
 */
public final class Screening {
    private static final long SECOND = 1_000_000_000L;
    /** Long enough to show a rate below one election a day. */
    private static final long MOST_WATCHED = 4 * 24 * 3600 * SECOND;
    private static final long SEARCH_HEARTBEATS = 100_000;
    private static final int PAUSED = 100;
    private static final int WRITTEN = 60;
    /** Enough for a mean downtime within a few percent. */
    private static final int FAILOVERS = 300;
    /** One spurious election fails a setting. These many end the steady state early, and still give a rough rate. */
    private static final int MOST_ELECTIONS = 10;
    /** Share of the losses of a region's leader after which nobody may be able to write until it is back. */
    private static final double UNSERVED = 0.05;
    private static final String PAUSE = "pause";

    private final World world;
    private final long seed;
    private final Effort search;
    private final Effort check;
    private final Outlooks outlooks;
    private final Map<Choice, Result> screened = new ConcurrentHashMap<>();
    private final Map<Choice, Result> confirmed = new ConcurrentHashMap<>();

    /**
     * How much is simulated of a setting.
     *
     * @param kills of leaders; of fewer than 1,000 the slowest hundredth is chance
     * @param heartbeats of quiet operation: they are what takes time
     */
    record Effort(int kills, long heartbeats) {}

    /** @param seed of the search; what comes after it has another */
    public Screening(World world, long seed) {
        // The simulator skips over uneventful heartbeats. With packet loss it rarely can, so it gets fewer.
        this(world, seed, effort(world, SEARCH_HEARTBEATS), effort(world, lossy(world) ? 500_000 : 3_500_000));
    }

    /** The long watch for spurious elections takes most of the time, and an example's network is not the user's. */
    static Screening ofExample(World world, long seed) {
        return new Screening(world, seed, effort(world, SEARCH_HEARTBEATS), effort(world, SEARCH_HEARTBEATS));
    }

    /** The links grow with the square of the nodes, so a cluster of more than five gets a shorter simulation. */
    private static Effort effort(World world, long heartbeats) {
        double share = Math.min(1, Math.pow(5.0 / world.nodes().size(), 2));
        return new Effort(Math.max(Sample.MIN_FOR_P99 + 1, (int) (1000 * share)), (long) (heartbeats * share));
    }

    Screening(World world, long seed, Effort search, Effort check) {
        this(world, seed, search, check, new Outlooks(world, seed, Math.min(FAILOVERS, search.kills())));
    }

    private Screening(World world, long seed, Effort search, Effort check, Outlooks outlooks) {
        this.outlooks = outlooks;
        this.world = world;
        this.seed = seed;
        this.search = search;
        this.check = check;
    }

    /** A setting that was tried, and why it is not the one. */
    public record Rejected(Choice choice, String why) {}

    /**
     * What is advised for a product.
     *
     * @param choice empty if nothing that it can be set to holds
     * @param rejected that are quicker, the quickest first
     */
    public record Found(TunedProduct product, Optional<Choice> choice, List<Rejected> rejected,
            Optional<Checked> checked) {}

    /**
     * What the advised setting came to, in failures that had no part in its choice.
     *
     * @param timeToLeader after a kill
     * @param elections without need, in quiet operation
     * @param paused pauses of the leader after which another one was elected
     */
    public record Checked(Sample timeToLeader, Rate elections, Proportion paused) {}

    /**
     * The simulation of one setting.
     *
     * @param confirmation whether this is the longer second simulation, which has its own seed
     * @param failure the first check that the setting failed, as a sentence
     */
    record Result(Choice choice, Checked figures, boolean confirmation, Optional<String> failure) {
        boolean passes() {
            return failure.isEmpty();
        }

        /** This result with the failure of one more check, unless it has already failed. */
        Result orFailing(Optional<String> other) {
            return new Result(choice, figures, confirmation, failure.or(() -> other));
        }
    }

    /** Goes through the settings of a product, the quickest first, until none of the others can replace a leader sooner than the best. */
    public Found of(TunedProduct product) {
        Optional<Choice> best = fastest(product.choices());
        List<Rejected> rejected = product.choices().stream().takeWhile(choice -> !best.equals(Optional.of(choice)))
                .map(choice -> new Rejected(choice,
                        screened(choice).failure().orElse("This setting has a longer p99 time to leader.")))
                .toList();
        return new Found(product, best, rejected, best.map(choice -> confirm(choice).figures()));
    }

    /** Of the settings that pass the first simulation, the one with the lowest p99 time to leader. */
    Optional<Choice> fastest(List<Choice> shortestFirst) {
        Optional<Choice> best = Optional.empty();
        long soonest = Long.MAX_VALUE;
        for (Choice choice : shortestFirst) {
            if (choice.timeouts().min() >= soonest) {
                break;
            }
            Result result = screened(choice);
            long slowest = result.figures().timeToLeader().p99().map(Quantile::value).orElse(Long.MAX_VALUE);
            if (result.passes() && (best.isEmpty() || slowest < soonest)) {
                best = Optional.of(choice);
                soonest = slowest;
            }
        }
        return best;
    }

    /** The confirmation of a setting if there was one, or else its first simulation. */
    Result result(Choice choice) {
        return Optional.ofNullable(confirmed.get(choice)).orElseGet(() -> screened(choice));
    }

    /** Simulates a setting again, for longer and with another seed, because it may have passed by luck. */
    Result confirm(Choice choice) {
        return remembered(confirmed, choice, true);
    }

    Outlooks outlooks() {
        return outlooks;
    }

    /** Repeats a simulation without packet loss; empty if the topology has none. */
    Optional<Result> withoutLoss(Result result) {
        return lossy(world)
                ? Optional.of(new Screening(world.withLoss(Map.of()), seed, search, check, outlooks)
                        .simulate(result.choice(), result.confirmation()))
                : Optional.empty();
    }

    private static boolean lossy(World world) {
        return world.loss().values().stream().anyMatch(share -> share > 0);
    }

    private Result screened(Choice choice) {
        return remembered(screened, choice, false);
    }

    /** Not computeIfAbsent, which would block the threads of other product families during the simulation. */
    private Result remembered(Map<Choice, Result> results, Choice choice, boolean confirmation) {
        if (!results.containsKey(choice)) {
            results.put(choice, simulate(choice, confirmation));
        }
        return results.get(choice);
    }

    private Result simulate(Choice choice, boolean confirmation) {
        SimulatedCell cell = confirmation ? measured(choice, check, seed + 1) : measured(choice, search, seed);
        Checked figures = new Checked(lost(cell), SimulatedCells.result(cell).quiet().spurious(),
                paused(cell));
        return new Result(choice, figures, confirmation,
                failure(figures).or(() -> confirmation ? Optional.empty() : unserved(choice)));
    }

    private static Optional<String> failure(Checked figures) {
        Sample lost = figures.timeToLeader();
        if (lost.isEmpty()) {
            return Optional.of("The cluster cannot keep a leader.");
        }
        if (lost.censoredCount() > 0) {
            return Optional.of("No new leader was elected after " + Numbers.count(lost.censoredCount()) + " of "
                    + Numbers.count(lost.n()) + " leader kills.");
        }
        Rate spurious = figures.elections();
        if (spurious.events() > 0) {
            return Optional.of("The cluster held " + Words.count(spurious.events(), "spurious election",
                    "spurious elections") + " in " + Numbers.duration(spurious.nanos()) + ".");
        }
        Proportion paused = figures.paused();
        return paused.hits() > 0
                ? Optional.of("A " + Numbers.duration(Pauses.USUAL) + " leader pause triggered an election in "
                        + paused.hits() + " of " + paused.n() + " trials.")
                : Optional.empty();
    }

    /** Elections may find a leader, and leave no time for a write before the next one. */
    private Optional<String> unserved(Choice choice) {
        SimulatedCell cell = Twin.measure(world, cell(choice),
                new Extent(List.of(TrialKind.KILL), List.of(), WRITTEN, WRITTEN, 0, 0.5, Clients.WORKING, 0,
                        MOST_ELECTIONS, 0, choice.timer()),
                seed);
        return cell.lostRegions().stream().filter(region -> region.unserved() > UNSERVED * region.losses()).findFirst()
                .map(region -> told(region));
    }

    private static String told(LostRegion region) {
        return "Writes did not resume after " + region.unserved() + " of " + region.losses() + " leader kills in "
                + region.region() + ".";
    }

    private Cell cell(Choice choice) {
        return new Cell(world.name(), choice.timeouts(), "all");
    }

    private SimulatedCell measured(Choice choice, Effort effort, long from) {
        long quiet = Math.min(MOST_WATCHED, effort.heartbeats() * choice.timeouts().heartbeat());
        ScheduleChoice pause = new ScheduleChoice.Once(PAUSE,
                Step.at(SECOND, new Fault.Pause(Target.LEADER), Pauses.USUAL));
        // a disturbance has as many trials as there are kills: so it has a measurement of its own
        SimulatedCell lost = Twin.measure(world, cell(choice),
                new Extent(List.of(TrialKind.KILL), List.of(), effort.kills(), effort.kills(),
                        0, 0.5, Clients.NONE, quiet, MOST_ELECTIONS, 0, choice.timer()),
                from);
        SimulatedCell paused = Twin.measure(world, cell(choice), new Extent(List.of(),
                List.of(new NamedSchedule(PAUSE, pause)), PAUSED, PAUSED, 0, 0.5, Clients.NONE, 0, MOST_ELECTIONS, 0,
                choice.timer()), from);
        return new SimulatedCell(lost.cell(), from, lost.span(), lost.events(), lost.kinds(), lost.lostRegions(),
                paused.disturbances(), lost.quiet(), lost.writes(), lost.violations());
    }

    private static Sample lost(SimulatedCell cell) {
        return SimulatedCells.result(cell).recovery(TrialKind.KILL).map(recovery -> recovery.timeToLeader())
                .orElse(Sample.EMPTY);
    }

    private static Proportion paused(SimulatedCell cell) {
        return SimulatedCells.disturbances(cell).stream().map(Disturbance::elected).findFirst()
                .orElse(Proportion.of(0, 0));
    }
}
