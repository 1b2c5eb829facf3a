package dev.longhaul.chaos.simulator;

import dev.longhaul.chaos.client.Transport;
import dev.longhaul.paxos.Held;
import dev.longhaul.paxos.Message;
import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.RoleName;
import dev.longhaul.regions.LinkId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * A cluster in virtual time: the cores that run in production, on simulated clocks, disks and links, one thread, one heap of events. The
 * same setup and streams give the same run, event by event. Time begins at 0 with all nodes down.
 */
public final class Simulation {
    private final EventHeap heap = new EventHeap();
    private final Setup setup;
    private final Observer observer;
    private final List<Host> hosts = new ArrayList<>();
    /** Those of them that run Raft. */
    private final List<Node> nodes = new ArrayList<>();
    private final Network network;
    /** Null: nobody asked for it. */
    private TraceDigest trace;
    /** What was committed by anybody, where snapshots stand for it. */
    private final List<Entry> history = new ArrayList<>();
    private Invariant[] invariants = new Invariant[0];
    private Watchers watchers = new Watchers(List.of());
    /** Those that look at messages which leave: few of many. */
    private Invariant[] readers = new Invariant[0];
    private List<PaxosInvariant> ofPaxos = List.of();
    private long snapshotTime;
    private Timeline timeline = Timeline.NONE;
    private long now;
    private long events;
    private long mostEvents = Long.MAX_VALUE;
    private boolean stirred;
    private final FastMotion fast;
    /** The latest leader, and when last a node did anything else than exchange heartbeats. */
    private Node leader;
    private long restless;

    /**
     * @param random the generator of a purpose: the same name gives the same draws
     * @param observer told of events and of nodes that are up
     */
    public Simulation(Setup setup, Function<String, RandomGenerator> random, Observer observer) {
        this.setup = setup;
        this.observer = observer;
        for (int id = 0; id < setup.nodes(); id++) {
            if (setup.paxos().isPresent()) {
                hosts.add(new PaxosNode(id, this, random));
            } else {
                Node node = new Node(id, this, random);
                nodes.add(node);
                hosts.add(node);
            }
        }
        network = new Network(this, random);
        fast = new FastMotion(this);
    }

    /** From now on each step of each node is checked by these. */
    public void check(List<Invariant> all) {
        invariants = all.toArray(Invariant[]::new);
        watchers = new Watchers(all);
        readers = all.stream().filter(Invariant::readsMessages).toArray(Invariant[]::new);
    }

    /** The same for nodes that run Paxos. */
    public void checkPaxos(List<PaxosInvariant> all) {
        ofPaxos = List.copyOf(all);
    }

    /** From now on all that happens is written here. */
    public void tell(Timeline to) {
        timeline = to;
    }

    /** Makes each snapshot take this many nanoseconds to write, in addition to its sync. */
    public void snapshotTime(long nanos) {
        snapshotTime = nanos;
    }

    long snapshotTime() {
        return snapshotTime;
    }

    Setup setup() {
        return setup;
    }

    EventHeap heap() {
        return heap;
    }

    List<Entry> history() {
        return history;
    }

    /** A node applies these. */
    void applied(List<Entry> entries) {
        long first = entries.get(0).index();
        for (int i = (int) Math.max(0, history.size() + 1 - first); i < entries.size(); i++) {
            history.add(entries.get(i));
        }
    }

    Network network() {
        return network;
    }

    Timeline timeline() {
        return timeline;
    }

    /** Nanoseconds since the simulation's start. */
    public long now() {
        return now;
    }

    /** How many things have happened: arrivals, syncs, timers. */
    public long events() {
        return events;
    }

    /** To be called before the run, if {@link #traceHash()} is wanted after it. */
    public void trace() {
        trace = new TraceDigest();
    }

    /**
     * A digest of all that the nodes did and when; equal for equal runs.
     *
     * @throws IllegalStateException if it was not asked for before
     */
    public long traceHash() {
        if (trace == null) {
            throw new IllegalStateException("this simulation has no trace. Call trace() before running it.");
        }
        return trace.hash();
    }

    /** All, by id, whatever they run. */
    public List<Host> hosts() {
        return hosts;
    }

    /** Those that run Raft, by id. */
    public List<Node> nodes() {
        return nodes;
    }

    /** What waits on {@link #runUntil(long, BooleanSupplier)} tests its goal again. */
    public void stir() {
        stirred = true;
    }

    /** Runs up to and including a time, which is now then. */
    public void runUntil(long time) {
        while (heap.nextTime() <= time) {
            next(time);
        }
        now = Math.max(now, time);
    }

    /**
     * Runs until the goal holds or the deadline comes. The goal is tested at once and after each thing that {@link #stir()}red.
     *
     * @return whether it holds
     */
    public boolean runUntil(long deadline, BooleanSupplier goal) {
        if (goal.getAsBoolean()) {
            return true;
        }
        while (heap.nextTime() <= deadline) {
            stirred = false;
            next(deadline);
            if (stirred && goal.getAsBoolean()) {
                return true;
            }
        }
        now = Math.max(now, deadline);
        return false;
    }

    /** From now on more events than this, of the whole run, end it with an {@link IllegalStateException}. */
    public void limit(long most) {
        mostEvents = most;
    }

    private void next(long end) {
        if (leader != null && heap.next() == leader.wake() && !isWatched()) {
            events += fast.skip(leader, restless, end);
        }
        Timer timer = heap.take();
        now = timer.time;
        if (++events > mostEvents) {
            throw new IllegalStateException("the simulation did not finish within the limit of " + mostEvents
                    + " events");
        }
        timer.fire();
    }

    /** Runs an action after a delay; 0 or less: as the next thing but what is due now already. */
    public Cancellable schedule(long delay, Runnable action) {
        Scheduled scheduled = new Scheduled(heap, action);
        heap.set(scheduled, now + Math.max(0, delay));
        return scheduled;
    }

    /** Something scheduled. */
    public interface Cancellable extends Transport.Handle {
        /** Nothing if it has run. */
        @Override
        void cancel();
    }

    /** Sets the delay of a link; with what waits on it happens what happens at a latency toxic. */
    public void delay(LinkId link, long nanos, long jitter) {
        disturbed();
        network.delay(link, nanos, jitter);
    }

    /** Nothing passes until it is healed. */
    public void cut(LinkId link) {
        disturbed();
        network.cut(link, true);
    }

    /** What was sent meanwhile arrives now. */
    public void heal(LinkId link) {
        disturbed();
        network.cut(link, false);
    }

    /** Closes the connections of a link, of a client's both ways, and lets none be had, or lets them be had again. */
    public void refuse(LinkId link, boolean refused) {
        disturbed();
        network.refuse(link, refused);
    }

    /** Limits each connection of a link to so many bytes a second; 0: to none. */
    public void rate(LinkId link, long bytes) {
        disturbed();
        network.rate(link, bytes);
    }

    /** Makes a link and the reversed link lose these shares of their packets. The RTT times retransmissions. */
    public void loss(LinkId link, double share, double returnShare, long roundTrip) {
        disturbed();
        network.loss(link, share, returnShare, roundTrip);
    }

    /** From now on links between nodes behave so; for datagrams alone. */
    public void links(LinkMode mode) {
        disturbed();
        network.mode(mode);
    }

    /** Messages sent from a node to another since the start. */
    public long messages(int from, int to) {
        return network.messages(from, to);
    }

    /** The same in bytes of the real node's frames. */
    public long bytes(int from, int to) {
        return network.bytes(from, to);
    }

    /** How a client reaches the nodes. */
    public ClientLine client(int client) {
        return network.client(client);
    }

    void observed(Node node, dev.longhaul.raft.Event event) {
        if (trace != null) {
            trace.event(now, node.id(), event);
        }
        timeline.event(now, node.id(), event);
        observer.event(node.id(), event);
        if (event instanceof dev.longhaul.raft.Event.RoleChanged changed && changed.role() == RoleName.LEADER) {
            leader = node;
        }
        stirred = true;
    }

    void up(Host node) {
        if (trace != null) {
            trace.up(now, node.id());
        }
        timeline.note(now, node.id(), "up");
        observer.up(node.id());
        stirred = true;
    }

    void stepped(Node node, Input input, Output output) {
        if (!watchers.stepped(node, input, output)) {
            disturbed();
        }
    }

    /** Somebody has changed something: what comes next may be other than what was. */
    void disturbed() {
        restless = now;
    }

    /** Whether anybody would miss heartbeats that are left out. */
    private boolean isWatched() {
        return trace != null || timeline != Timeline.NONE || watchers.lookAtHeartbeats();
    }

    void leaves(Node node, Envelope envelope) {
        for (int i = 0; i < readers.length; i++) {
            readers[i].left(node, envelope);
        }
        if (trace != null) {
            trace.sent(now, envelope);
        }
        timeline.sent(now, envelope.from(), envelope.to(), envelope.message());
        network.send(envelope);
    }

    void leaves(PaxosNode node, dev.longhaul.paxos.Envelope envelope) {
        if (envelope.message() instanceof Message.State state) {
            ofPaxos.forEach(one -> one.told(node, state));
        }
        if (trace != null) {
            trace.sent(now, envelope);
        }
        timeline.sent(now, envelope.from(), envelope.to(), envelope.message());
        network.send(envelope);
    }

    /** Something is durable at a node that runs Paxos. */
    void stored(PaxosNode node, Bytes key, Held before, Held held) {
        ofPaxos.forEach(one -> one.stored(node, key, before, held));
    }

    /** A process ended by itself. */
    void ended(Host node) {
        observer.ended(node.id());
        stirred = true;
    }

    /** Who checks the nodes is told; see {@link Invariant#crashed}. */
    void crashed(Node node) {
        for (int i = 0; i < invariants.length; i++) {
            invariants[i].crashed(node);
        }
    }
}
