package dev.longhaul.chaos.simulator;

import dev.longhaul.node.PaxosMachine;
import dev.longhaul.paxos.Envelope;
import dev.longhaul.paxos.Input;
import dev.longhaul.paxos.Output;
import dev.longhaul.paxos.PaxosServer;
import dev.longhaul.paxos.ServerView;
import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.ServerId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** A node that runs the core of Paxos. Messages and answers alike wait until all that was written before them is durable. */
public final class PaxosNode extends Host {
    private static final long SECOND = 1_000_000_000;
    /** What machines and disks add to a round trip, at least, as the real node takes it. */
    private static final long LEAST_DELAY = SECOND / 100;

    private final PaxosDisk disk;
    private final RandomGenerator random;
    private final Deque<Held> afterSync = new ArrayDeque<>();
    private PaxosServer core;
    private PaxosRest requests;
    private Echoes echoes;

    /** What may leave when the write of this sequence is durable. */
    private record Held(long sequence, Output output) {}

    /** It sends itself this each second. */
    private enum Tick {
        SECOND
    }

    PaxosNode(int id, Simulation simulation, Function<String, RandomGenerator> random) {
        super(id, simulation);
        disk = new PaxosDisk(simulation.setup().disk(), random.apply("disk " + id),
                (key, before, held) -> simulation.stored(this, key, before, held));
        this.random = random.apply("paxos " + id);
    }

    @Override
    public PaxosDisk disk() {
        return disk;
    }

    /** How many nodes are one. */
    public int majority() {
        return members.size() / 2 + 1;
    }

    /** The open instance of a key where it is the lowest, on the disks of all nodes. */
    public long leastInstance(Bytes key) {
        long least = Long.MAX_VALUE;
        for (Host node : simulation.hosts()) {
            least = Math.min(least, ((PaxosNode) node).disk.durable(key).instance());
        }
        return least;
    }

    @Override
    public boolean takesPart() {
        return isUp() && core.view().abstention() == ServerView.Abstention.NONE;
    }

    @Override
    void begin() {
        core = new PaxosServer(new ServerId(id()), members, simulation.setup().paxos().orElseThrow(),
                new PaxosMachine(), disk.begin(random), random::nextLong);
        requests = new PaxosRest(core);
        echoes = new Echoes();
        simulation.up(this);
        late();
        awaitSecond();
    }

    private void awaitSecond() {
        int owner = life();
        simulation.schedule(SECOND, () -> {
            if (owner == life()) {
                arrived(Tick.SECOND);
            }
        });
    }

    @Override
    void forget() {
        core = null;
        afterSync.clear();
    }

    @Override
    void take(Object message) {
        if (message instanceof Envelope envelope) {
            step(new Input.Received(envelope));
        } else if (message instanceof SimulatedCall call) {
            Input input = requests.begin(call, simulation.now());
            if (input != null) {
                step(input);
            }
        } else {
            eachSecond();
        }
    }

    private void eachSecond() {
        echoes.greet(simulation, id());
        SortedMap<ServerId, Long> roundTrips = echoes.roundTrips();
        roundTrips.replaceAll((peer, roundTrip) -> roundTrip + 2 * disk.usualSyncTime() + LEAST_DELAY);
        step(new Input.Measured(roundTrips));
        requests.late(simulation.now()).forEach(this::step);
        awaitSecond();
    }

    @Override
    void late() {
        step(Input.DeadlineReached.INSTANCE);
    }

    private void step(Input input) {
        Output out = core.step(localTime(), input);
        wakeAt(out.deadline());
        if (!out.write().isEmpty()) {
            disk.write(out.write());
        }
        afterSync.addLast(new Held(disk.lastWrite(), out));
    }

    @Override
    void settle() {
        if (!disk.isUnsynced()) {
            durable(disk.lastWrite());
        }
        super.settle();
    }

    @Override
    void durable(long sequence) {
        while (!afterSync.isEmpty() && afterSync.peekFirst().sequence() <= sequence) {
            Output out = afterSync.removeFirst().output();
            out.send().forEach(envelope -> simulation.leaves(this, envelope));
            out.replies().forEach(requests::reply);
        }
    }
}
