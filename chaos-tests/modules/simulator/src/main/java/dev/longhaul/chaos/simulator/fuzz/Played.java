package dev.longhaul.chaos.simulator.fuzz;

import dev.longhaul.chaos.client.LoadSite.ClientSite;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.simulator.Host;
import dev.longhaul.chaos.simulator.Observer;
import dev.longhaul.chaos.simulator.Simulation;
import dev.longhaul.chaos.simulator.Timeline;
import dev.longhaul.chaos.simulator.Violation;
import dev.longhaul.results.record.HistoryLine;
import dev.longhaul.results.record.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/** One run of a fuzz case. The subclasses add what differs between Raft and Paxos. */
abstract class Played implements Observer {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1000 * MILLI;
    /** Operations per second of each client after all faults are healed. */
    static final double GENTLE = 2;
    /** Each host's clock counts from its own boot, so clocks differ by up to this many nanoseconds. */
    private static final long MAX_CLOCK_OFFSET = 3_600 * SECOND;
    /** A few hundred times the events of a typical case. A case that needs more never ends. */
    private static final long MAX_EVENTS = 5_000_000;

    final Case what;
    final Timeline timeline;
    final Simulation simulation;
    final FuzzLinks links;
    final FuzzFaults faults;
    private final List<Operation> history = new ArrayList<>();
    private boolean decided = true;

    Played(Case what, Timeline timeline) {
        this.what = what;
        this.timeline = timeline;
        Streams streams = new Streams(what.seed());
        simulation = new Simulation(what.setup(), purpose -> streams.named(purpose).generator(), this);
        simulation.trace();
        simulation.tell(timeline);
        simulation.limit(MAX_EVENTS);
        links = new FuzzLinks(simulation, what.setup(), what.topology());
        faults = new FuzzFaults(simulation, links);
    }

    static Played of(Case what, Timeline timeline) {
        return what.setup().paxos().isPresent() ? new PaxosPlay(what, timeline) : new Play(what, timeline);
    }

    /** @throws Violation if an invariant does not hold, or the healed cluster makes no progress */
    final void run() {
        RandomGenerator clocks = new Streams(what.seed()).named("clocks").generator();
        for (Host node : simulation.hosts()) {
            node.clockStep(clocks.nextLong(MAX_CLOCK_OFFSET));
            node.start();
        }
        injectFaultsAndHeal();
        decided = ClientHistory.check(history, simulation.now());
    }

    /** Runs the clients under the case's faults, then heals the faults and checks liveness. */
    abstract void injectFaultsAndHeal();

    /** Returns false if the linearizability check ran out of memory. */
    final boolean decided() {
        return decided;
    }

    /** Returns the site of each client. */
    final List<ClientSite> clientSites() {
        return Collections.nCopies(what.setup().clients(), new ClientSite("anywhere",
                Collections.nCopies(what.setup().nodes(), 4 * what.topology().longest())));
    }

    /** Adds a client's operation to the history. */
    final void record(HistoryLine line) {
        if (line instanceof Operation operation) {
            history.add(operation);
            simulation.stir();
        }
    }

    /** Writes a step to the timeline of a replay. */
    final void note(FuzzStep step) {
        if (timeline != Timeline.NONE) {
            timeline.note(simulation.now(), step.text().strip());
        }
    }
}
