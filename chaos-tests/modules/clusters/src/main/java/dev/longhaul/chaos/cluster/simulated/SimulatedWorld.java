package dev.longhaul.chaos.cluster.simulated;

import dev.longhaul.chaos.cluster.aim.Strains;
import dev.longhaul.chaos.fault.Strain;
import dev.longhaul.chaos.simulator.Simulation;
import dev.longhaul.regions.Change;
import dev.longhaul.regions.Changes;
import dev.longhaul.regions.DelaySchedule;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.Overhead;
import dev.longhaul.regions.World;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The links of a simulated cluster: the schedule of the world's delays, and which fault strains which link. Bases are the world's to the
 * nanosecond, or as measured; drift and episodes shift them by what the schedule shifts its whole milliseconds.
 */
final class SimulatedWorld {
    private static final long MILLI = 1_000_000;

    /** Told of each delay that is set, and why. */
    interface Told {
        void changed(LinkId link, long delay, String cause);
    }

    private World world;
    private Map<LinkId, Long> measured;
    private final Simulation simulation;
    private final long seed;
    private final Told told;
    private final Map<LinkId, Long> scheduled = new HashMap<>();
    private final Strains strains = new Strains();
    private final Map<LinkId, Long> delays = new HashMap<>();
    private Changes changes;
    /** When the schedule of the delays began. */
    private long opened;
    private Simulation.Cancellable due;
    private long delaysSet;

    /** @param measured one-way delays of links, ns, in place of the world's */
    SimulatedWorld(World world, Map<LinkId, Long> measured, Simulation simulation, long seed, Told told) {
        this.world = world;
        this.measured = measured;
        this.simulation = simulation;
        this.seed = seed;
        this.told = told;
    }

    /** Replaces the delays and their schedule with those that a new cluster would have in another topology. */
    void moveTo(World other) {
        if (due != null) {
            due.cancel();
        }
        world = other;
        measured = Map.of();
        open();
    }

    void open() {
        DelaySchedule schedule = new DelaySchedule(world, seed, Overhead.NONE);
        opened = simulation.now();
        schedule.initial().forEach((link, whole) -> {
            scheduled.put(link, whole);
            set(link, base(link), "base");
            if (world.loss(link) > 0) {
                applyLoss(link);
            }
        });
        changes = schedule.changes();
        awaitNext();
    }

    private long base(LinkId link) {
        return measured.getOrDefault(link, world.delay(link));
    }

    private void awaitNext() {
        long next = changes.notBefore();
        due = next < Long.MAX_VALUE ? simulation.schedule(opened + next - simulation.now(), this::change) : null;
    }

    private void change() {
        long elapsed = simulation.now() - opened;
        for (Optional<Change> next = changes.next(elapsed); next.isPresent(); next = changes.next(elapsed)) {
            LinkId link = next.get().link();
            long shift = next.get().delayNanos() - scheduled.get(link);
            set(link, Math.max(0, base(link) + shift), next.get().cause().name().toLowerCase(Locale.ROOT));
        }
        awaitNext();
    }

    private void set(LinkId link, long delay, String cause) {
        delays.put(link, delay);
        apply(link);
        told.changed(link, delay(link), cause);
    }

    private void apply(LinkId link) {
        long jitter = world.model(link).jitterMillis() * MILLI + strains.of(there(link)).jitter();
        simulation.delay(link, delay(link), jitter);
        delaysSet++;
    }

    private void applyLoss(LinkId link) {
        simulation.loss(link, loss(link), loss(link.reversed()), world.roundTrip(link));
    }

    private double loss(LinkId link) {
        return strains.of(there(link)).lossWith(world.loss(link));
    }

    /** How often a delay was set so far. */
    long delaysSet() {
        return delaysSet;
    }

    /** A client's link is strained both ways at once. */
    private static LinkId there(LinkId link) {
        return link.to().isNode() ? link : link.reversed();
    }

    /** One-way, with what faults add, nanoseconds. */
    long delay(LinkId link) {
        return delays.get(link) + strains.of(there(link)).delay();
    }

    /**
     * From now on a fault does this to these links; of a client's link both ways.
     *
     * @param recorded whether each change is told: of a plain cut its fault says all
     */
    void strain(Object fault, Map<LinkId, Strain> wanted, boolean recorded) {
        carryOut(strains.put(fault, wanted), recorded);
    }

    /** A fault does nothing to links any more. */
    void relieve(Object fault, boolean recorded) {
        carryOut(strains.remove(fault), recorded);
    }

    private void carryOut(Map<LinkId, Strains.Changed> all, boolean recorded) {
        all.forEach((link, changed) -> {
            carryOut(link, changed);
            if (!link.betweenNodes()) {
                carryOut(link.reversed(), changed);
            }
            if (recorded) {
                told.changed(link, delay(link), changed.cause());
            }
        });
    }

    private void carryOut(LinkId link, Strains.Changed changed) {
        Strain before = changed.before();
        Strain now = changed.now();
        if (before.flow() != now.flow()) {
            flow(link, before.flow(), now.flow());
        }
        if (before.kilobytes() != now.kilobytes()) {
            simulation.rate(link, now.kilobytes() * 1000);
        }
        if (before.loss() != now.loss()) {
            applyLoss(link);
        }
        if (before.delay() != now.delay() || before.jitter() != now.jitter()) {
            apply(link);
        }
    }

    private void flow(LinkId link, Strain.Flow before, Strain.Flow now) {
        if (before == Strain.Flow.HELD) {
            simulation.heal(link);
        }
        if (before == Strain.Flow.REFUSED) {
            simulation.refuse(link, false);
        }
        if (now == Strain.Flow.HELD) {
            simulation.cut(link);
        }
        if (now == Strain.Flow.REFUSED) {
            simulation.refuse(link, true);
        }
    }
}
