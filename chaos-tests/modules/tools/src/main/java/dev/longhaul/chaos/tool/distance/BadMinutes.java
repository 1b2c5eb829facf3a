package dev.longhaul.chaos.tool.distance;

import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.fault.Trouble;
import dev.longhaul.chaos.fault.Which;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.schedule.Schedule.Step;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.runner.simulation.Extent;
import dev.longhaul.chaos.runner.simulation.NamedSchedule;
import dev.longhaul.chaos.runner.simulation.Twin;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.regions.Episodes;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.run.LinkTrouble;
import dev.longhaul.results.figure.run.LinkTrouble.What;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SimulatedCell.DisturbanceTotals;
import java.util.ArrayList;
import java.util.List;

/** Minutes in which links lose packets or are slow: does an election begin? */
final class BadMinutes {
    /** Shares of the packets that are lost, and of the time in which links are slow. */
    static final List<Integer> PERCENT = List.of(1, 3, 10, 20, 30, 50);
    private static final long SECOND = 1_000_000_000L;
    private static final long MINUTE = 60 * SECOND;
    private static final double HOUR = 3600.0 * SECOND;
    private static final double WHOLE = 100;
    /** A stress test, with spikes that are far longer and larger than the built-in ones. */
    private static final Episodes CONGESTION = new Episodes(1, 10 * SECOND, 1.2, 4);

    private final World world;
    private final Cell cell;
    private final ElectionTimer timer;
    private final int minutes;
    private final long seed;

    /** @param minutes of each kind and share */
    BadMinutes(World world, Cell cell, ElectionTimer timer, int minutes, long seed) {
        this.world = world;
        this.cell = cell;
        this.timer = timer;
        this.minutes = minutes;
        this.seed = seed;
    }

    /** Named as {@link LinkTrouble} reads them. */
    List<DisturbanceTotals> measure() {
        List<DisturbanceTotals> all = new ArrayList<>(measure(world, PERCENT.stream()
                .map(percent -> minute(new LinkTrouble(What.LOSS, percent), lossy(percent))).toList()));
        for (int percent : PERCENT) {
            // a clock that goes right: nothing is done to such a minute but that its elections are counted
            all.addAll(measure(slow(percent),
                    List.of(minute(new LinkTrouble(What.SLOW, percent), new Fault.ClockRate(Target.LEADER, 1)))));
        }
        return all;
    }

    private List<DisturbanceTotals> measure(World bad, List<NamedSchedule> schedules) {
        return Twin.measure(bad, cell, new Extent(List.of(), schedules, minutes, minutes, 0, 0.5, Clients.NONE, 0,
                1, 0, timer), seed).disturbances();
    }

    private static NamedSchedule minute(LinkTrouble bad, Fault fault) {
        return new NamedSchedule(bad.fault(), new ScheduleChoice.Once(bad.fault(), Step.at(SECOND, fault, MINUTE)));
    }

    /** Heartbeats have no other way than the leader's links, and a cluster at rest sends nothing else. */
    private static Fault lossy(int percent) {
        return new Fault.OnLinks(Which.AROUND, Target.LEADER, new Trouble.PacketLoss(percent / WHOLE));
    }

    /** The same world with congested links for a share of the time; episodes that overlap count once. */
    private World slow(int percent) {
        Episodes usual = CONGESTION;
        double perHour = -Math.log1p(-percent / WHOLE) * HOUR / usual.meanNanos();
        return new World(world.name(), world.title(), world.nodes(), world.clients(), world.oneWay(),
                world.jitterShare(), world.drift(),
                new Episodes(perHour, usual.meanNanos(), usual.leastFactor(), usual.mostFactor()), world.sources(),
                world.roles(), world.loss());
    }
}
