package dev.longhaul.chaos.simulator.fuzz;

import dev.longhaul.chaos.client.ClientGroup;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.SessionTransport;
import dev.longhaul.chaos.simulator.SimTransport;
import dev.longhaul.chaos.simulator.Timeline;
import dev.longhaul.chaos.simulator.Violation;
import dev.longhaul.chaos.simulator.invariant.Invariants;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.raft.Configuration;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.RoleName;
import dev.longhaul.raft.ServerId;
import java.util.Optional;

/** One case, played to its end: faults, then everything healed and a leader and a write within bounded time. */
final class Play extends Played {
    private static final int LIVE_TIMEOUTS = 60;
    private static final long CATCH_UP = 3 * SECOND;
    /** A leader backs off for up to this many election timeouts before it resends an unanswered snapshot. */
    private static final int SNAPSHOT_RETRY_TIMEOUTS = 64;

    private final boolean[] leads;
    private final long[] terms;
    private final ClientGroup clients;
    /** Of all disks, ns. */
    private long sync;
    /** Whether a majority was without data at once: nobody may ever lead again. */
    private boolean maimed;

    /** @param timeline where it is told */
    Play(Case what, Timeline timeline) {
        super(what, timeline);
        int nodes = what.setup().nodes();
        leads = new boolean[nodes];
        terms = new long[nodes];
        simulation.check(Invariants.all(nodes, what.setup().behaviour()));
        simulation.snapshotTime(what.snapshotTime());
        sync = what.setup().disk().syncs().get(0);
        clients = clients("w", what.load());
    }

    private ClientGroup clients(String name, Workload load) {
        Streams streams = new Streams(what.seed()).named(name);
        LoadSite sites = new LoadSite("c1", clientSites(), simulation::now, () -> "", this::leader, this::record);
        return new ClientGroup(name, sites, load,
                client -> streams.named("client " + client).generator(),
                (client, idleLost) -> transport(new SimTransport(simulation, client, 0, idleLost)));
    }

    private Transport transport(SimTransport line) {
        return what.setup().behaviour().sessions() ? new SessionTransport(line, what.setup().nodes()) : line;
    }

    @Override
    void injectFaultsAndHeal() {
        for (FuzzStep step : what.steps()) {
            simulation.schedule(step.at(), () -> take(step));
        }
        clients.start();
        simulation.runUntil(what.length());
        if (maimed) {
            simulation.runUntil(what.length() + CATCH_UP);
        } else {
            live();
        }
    }

    /** Nothing is left that would excuse a cluster without a leader: no fault, and nothing that takes long beside the timeouts. */
    private void live() {
        calm();
        timeline.note(simulation.now(), "all faults are healed");
        faults.end(sync);
        long healed = simulation.now();
        // the load itself may be more than this cluster can do
        clients.end();
        ClientGroup gentle = clients("gentle", DrawnLoad.gentle(what.load(), GENTLE));
        gentle.start();
        long election = LIVE_TIMEOUTS
                * (what.setup().options().mostElectionTimeout() + 20 * links.topology().longest());
        long bound = healed + 5 * SECOND + election;
        if (!simulation.runUntil(bound, () -> gentle.acknowledgedSince(healed))
                && (leader() < 0 || !simulation.runUntil(bound + backlog(), () -> gentle.acknowledgedSince(healed)))) {
            throw new Violation("liveness", simulation.now(), 0,
                    "no write was acknowledged within " + (bound - healed) / MILLI
                            + " ms after all faults were healed");
        }
        gentle.stop(() -> {});
        simulation.runUntil(simulation.now() + 2 * SECOND);
        gentle.end();
        everybodyCatchesUp();
    }

    /** What the log takes if it goes one entry a round trip: the smallest messages, one under way. */
    private long backlog() {
        int entries = simulation.nodes().stream().mapToInt(node -> node.disk().log().size()).max().orElse(0);
        long oneWay = links.topology().longest();
        long parts = simulation.nodes().stream().mapToLong(node -> node.disk().snapshot().size()).max().orElse(0)
                / what.setup().options().maxAppendBytes();
        return (entries + parts) * (2 * (oneWay + links.topology().jitter(oneWay)) + 4 * sync);
    }

    private boolean lags(long applied) {
        return simulation.nodes().stream().anyMatch(node -> lags(node, applied));
    }

    /** Who is no member gets nothing. */
    private boolean lags(Node node, long applied) {
        int leader = leader();
        boolean member = !what.setup().behaviour().changes() || leader >= 0 && simulation.nodes().get(leader)
                .configuration().members().containsKey(new ServerId(node.id()));
        return member && !node.disk().isCorrupt() && node.lastApplied() < applied;
    }

    private void everybodyCatchesUp() {
        long applied = simulation.nodes().stream().mapToLong(Node::lastApplied).max().orElse(0);
        simulation.runUntil(simulation.now() + CATCH_UP);
        long retry = what.setup().behaviour().snapshots()
                ? SNAPSHOT_RETRY_TIMEOUTS * what.setup().options().electionTimeoutMax()
                : 0;
        for (long end = simulation.now() + retry + backlog(); simulation.now() < end && lags(applied);) {
            simulation.runUntil(simulation.now() + SECOND);
        }
        for (Node node : simulation.nodes()) {
            if (lags(node, applied)) {
                throw new Violation("liveness", simulation.now(), node.id(),
                        "the node has applied only " + node.lastApplied() + " of " + applied
                                + " entries long after all faults were healed");
            }
        }
    }

    private void take(FuzzStep step) {
        int whom = step.node() == FuzzStep.LEADER ? leader() : step.node();
        if (whom < 0) {
            return;
        }
        note(step);
        Node node = simulation.nodes().get(whom);
        switch (step.kind()) {
            case TRANSFER -> node.transferLeadership(step.other());
            case ADD_MEMBER -> node.changeMembership(step.other(),
                    Optional.of(Configuration.Kind.values()[(int) step.amount()]));
            case REMOVE_MEMBER -> node.changeMembership(step.other(), Optional.empty());
            case REPLACE_DISK -> {
                if (!what.setup().behaviour().losesDisks()) {
                    Newcomers.replaceDisk(node, simulation.nodes());
                } else if (!Newcomers.loseDisk(node, simulation.nodes())) {
                    maimed = true;
                }
            }
            default -> {
                faults.take(step, whom);
                leads[whom] &= node.isUp();
            }
        }
    }

    private int leader() {
        int leader = -1;
        for (int id = 0; id < leads.length; id++) {
            if (leads[id] && (leader < 0 || terms[id] > terms[leader])) {
                leader = id;
            }
        }
        return leader;
    }

    /** A round trip with its syncs takes a third of the shortest timeout at most: where it takes as long, no leader need ever be elected. */
    private void calm() {
        long timeout = what.setup().options().electionTimeoutMin();
        sync = Math.min(sync, timeout / 50);
        links.within(timeout / 15);
    }

    @Override
    public void event(int node, Event event) {
        if (event instanceof Event.RoleChanged changed) {
            leads[node] = changed.role() == RoleName.LEADER;
            terms[node] = changed.term();
        }
    }

    @Override
    public void up(int node) {
        leads[node] = false;
    }

    @Override
    public void ended(int node) {
        leads[node] = false;
    }
}
