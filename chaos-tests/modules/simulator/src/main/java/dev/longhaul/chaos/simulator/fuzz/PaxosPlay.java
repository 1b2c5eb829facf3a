package dev.longhaul.chaos.simulator.fuzz;

import dev.longhaul.chaos.client.ClientGroup;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.simulator.Host;
import dev.longhaul.chaos.simulator.SimTransport;
import dev.longhaul.chaos.simulator.Timeline;
import dev.longhaul.chaos.simulator.Violation;
import dev.longhaul.chaos.simulator.invariant.PaxosInvariants;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.raft.Event;
import dev.longhaul.results.record.RunEvent;
import java.util.OptionalLong;

/** One case of nodes that run Paxos: the cluster begins, has its faults, and when all is healed each client is served within bounded time. */
final class PaxosPlay extends Played {
    /** Clients wait so long for an answer of the node nearest to them. */
    private static final long STAY = SECOND;
    private static final long BEGIN_WITHIN = 60 * SECOND;
    /** Longer than anybody is suspected or awaited. */
    private static final long SERVED_WITHIN = 30 * SECOND;
    private static final long LONGEST_SYNC = 2 * MILLI;
    private static final long LONGEST_WAY = 50 * MILLI;

    PaxosPlay(Case what, Timeline timeline) {
        super(what, timeline);
        simulation.checkPaxos(PaxosInvariants.all());
    }

    private ClientGroup clients(String name, Workload load) {
        Streams streams = new Streams(what.seed()).named(name);
        LoadSite sites = new LoadSite("c1", clientSites(), simulation::now, () -> "", () -> RunEvent.NO_LEADER,
                this::record, OptionalLong.of(STAY), true, false, true);
        ClientGroup clients = new ClientGroup(name, sites, load,
                client -> streams.named("client " + client).generator(),
                (client, idleLost) -> new SimTransport(simulation, client, 0, idleLost));
        clients.start();
        return clients;
    }

    @Override
    void injectFaultsAndHeal() {
        begin();
        for (FuzzStep step : what.steps()) {
            simulation.schedule(step.at(), () -> take(step));
        }
        ClientGroup clients = clients("w", what.load());
        simulation.runUntil(simulation.now() + what.length());
        // the load itself may be more than this cluster can do
        clients.end();
        live();
    }

    /** A cluster begins when all are there; what is done to it comes later. */
    private void begin() {
        while (!simulation.hosts().stream().allMatch(Host::takesPart)) {
            simulation.runUntil(simulation.now() + SECOND / 10);
            if (simulation.now() > BEGIN_WITHIN) {
                throw new Violation("liveness", simulation.now(), 0,
                        "the cluster did not start although no fault was active");
            }
        }
    }

    private void take(FuzzStep step) {
        note(step);
        // what is meant for a leader hits anybody
        faults.take(step, step.node() == FuzzStep.LEADER ? (int) (step.at() % what.setup().nodes()) : step.node());
    }

    private void live() {
        links.within(LONGEST_WAY);
        timeline.note(simulation.now(), "all faults are healed");
        faults.end(Math.min(LONGEST_SYNC, what.setup().disk().syncs().get(0)));
        long healed = simulation.now();
        ClientGroup gentle = clients("gentle", DrawnLoad.gentle(what.load(), GENTLE));
        if (!simulation.runUntil(healed + SERVED_WITHIN, () -> gentle.everyClientAcknowledgedSince(healed))) {
            throw new Violation("liveness", simulation.now(), 0,
                    "a client was not served within " + SERVED_WITHIN / SECOND + " s after all faults were healed");
        }
        gentle.stop(() -> {});
        simulation.runUntil(simulation.now() + 2 * SECOND);
        gentle.readBack(() -> {});
        simulation.runUntil(simulation.now() + 2 * SECOND);
        gentle.end();
    }

    @Override
    public void event(int node, Event event) {
        throw new AssertionError("the Paxos core should emit no events");
    }

    @Override
    public void up(int node) {
    }
}
