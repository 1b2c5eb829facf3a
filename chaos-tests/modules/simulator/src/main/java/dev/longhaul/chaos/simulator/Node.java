package dev.longhaul.chaos.simulator;

import dev.longhaul.node.KeyValueMachine;
import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Configuration;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.RaftServer;
import dev.longhaul.raft.Recovered;
import dev.longhaul.raft.ServerId;
import dev.longhaul.raft.ServerView;
import dev.longhaul.raft.Snapshot;
import dev.longhaul.raft.SnapshotChunk;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** A node that runs the core of Raft, with its log and its state machine. */
public final class Node extends Host {
    /** Lower than the number of clients in some simulations, so that the state machine evicts sessions in use. */
    private static final int MAX_SESSIONS = 2;

    private final ServerId serverId;
    private final SimDisk disk;
    private final RandomGenerator timeouts;
    private final Deque<Held> afterWrite = new ArrayDeque<>();
    private dev.longhaul.raft.Options options;
    private Configuration initial;
    private RaftServer core;
    private SimulatedRest requests;
    private KeyValueMachine machine = new KeyValueMachine(MAX_SESSIONS);
    /** Applies the log without ever using a snapshot, as the reference for checks. Null before the first check. */
    private KeyValueMachine replay;
    private boolean takingSnapshot;

    /** What may leave when the write of this sequence is durable. */
    private record Held(long sequence, Envelope envelope) {}

    Node(int id, Simulation simulation, Function<String, RandomGenerator> random) {
        super(id, simulation);
        this.serverId = new ServerId(id);
        options = simulation.setup().options();
        initial = firstConfiguration();
        disk = new SimDisk(id, simulation.setup().disk(), random.apply("disk " + id),
                simulation.history());
        timeouts = random.apply("timeouts " + id);
    }

    @Override
    public SimDisk disk() {
        return disk;
    }

    /** How many members there are. */
    public int members() {
        return members.size();
    }

    private Configuration firstConfiguration() {
        int first = simulation.setup().behaviour().firstMembers();
        return Configuration.of(first == 0 ? members : members.headSet(new ServerId(first)));
    }

    /** The members as long as its log has none. */
    public Configuration initialConfiguration() {
        return initial;
    }

    /** The members as it knows them; it must be up. */
    public Configuration configuration() {
        return core.configuration();
    }

    /** All nodes, by id. */
    public List<Node> all() {
        return simulation.nodes();
    }

    /** Options of its core. */
    public dev.longhaul.raft.Options options() {
        return options;
    }

    /** From its next start on its core has options of its own. */
    public void use(dev.longhaul.raft.Options own) {
        options = own;
    }

    /** Sets the initial members, with their roles. Call it before the first start. */
    public void belongTo(Configuration configuration) {
        initial = configuration;
    }

    /** Whether it is up and in the role of leader. */
    public boolean leads() {
        return core != null && requests.leads();
    }

    /** Index of the last entry that its state machine has; 0 for none. */
    public long lastApplied() {
        return machine.lastApplied();
    }

    /**
     * Puts on its disk what an earlier life would have left there.
     *
     * @throws IllegalStateException unless it is down
     */
    public void hold(Recovered state) {
        if (!isDown()) {
            throw new IllegalStateException("cannot replace the disk contents of node " + id()
                    + " while the node is running");
        }
        disk.hold(state);
    }

    /** Its disk is replaced by an empty one, and it joins the cluster again, of which a member tells. */
    public void replaceDisk(ServerView told) {
        kill();
        initial = told.configuration();
        hold(Recovered.EMPTY.joining(told.currentTerm(), told.commitIndex()));
        start();
    }

    /** Its disk is replaced by an empty one, and it is started as it always was. */
    public void loseDisk() {
        kill();
        hold(Recovered.EMPTY);
        crashed();
        start();
    }

    /** Whether it has all that it may have promised before it lost its disk, and knows that. */
    public boolean mayVote() {
        return isUp()
                ? core.view().abstention().isEmpty()
                : !disk.recovered().isEmpty() && disk.log().size() >= disk.lost();
    }

    /** What its core says of itself; it must be up. */
    public ServerView view() {
        return core.view();
    }

    @Override
    void crashed() {
        simulation.crashed(this);
        super.crashed();
    }

    @Override
    void forget() {
        afterWrite.clear();
        core = null;
        replay = null;
        takingSnapshot = false;
    }

    /** If it leads, this node is to lead in its place. */
    public void transferLeadership(int target) {
        if (core != null) {
            arrived(new ServerId(target));
        }
    }

    /** If it leads, it is to make this server such a member of the cluster, or to remove it. */
    public void changeMembership(int server, Optional<Configuration.Kind> wanted) {
        if (core != null) {
            arrived(new Input.ChangeMembership(requests.next(), new ServerId(server),
                    wanted.map(kind -> new Configuration.Member(kind, ""))));
        }
    }

    @Override
    void begin() {
        disk.writeAnew();
        Recovered found = simulation.setup().behaviour().losesDisks() && disk.recovered().isEmpty()
                ? Recovered.unsure()
                : disk.recovered();
        core = simulation.setup().behaviour().changes() || !initial.equals(Configuration.of(members))
                ? new RaftServer(serverId, initial, options(), found, timeouts::nextLong)
                : new RaftServer(serverId, members, options(), found, timeouts::nextLong);
        machine = restored(disk.snapshot(), disk.content());
        requests = new SimulatedRest(simulation, machine);
        simulation.up(this);
        Output out = core.start(localTime());
        simulation.stepped(this, null, out);
        carryOut(out);
    }

    @Override
    void take(Object message) {
        if (message instanceof Envelope envelope) {
            step(new Input.Received(envelope));
        } else if (message instanceof SimDisk.Stored taken) {
            disk.keep(taken);
            long last = taken.snapshot().lastIncludedIndex();
            step(new Input.SnapshotTaken(taken.snapshot(),
                    last + 1 - last % simulation.setup().behaviour().snapshotAfter()));
        } else if (message instanceof Input.ChangeMembership change) {
            step(change);
        } else if (message instanceof ServerId target) {
            step(new Input.TransferLeadership(requests.next(), Optional.of(target)));
        } else {
            Input input = requests.begin((SimulatedCall) message);
            if (input != null) {
                step(input);
            }
        }
    }

    @Override
    boolean isIdle() {
        return super.isIdle() && !takingSnapshot && afterWrite.isEmpty();
    }

    /** An election timeout as its core draws it. */
    long drawTimeout() {
        return options().electionTimeoutMin()
                + timeouts.nextLong(options().electionTimeoutMax() - options().electionTimeoutMin() + 1);
    }

    @Override
    void late() {
        step(Input.DeadlineReached.INSTANCE);
    }

    /** A step, and those that tell the core what it has applied: a loop, for a recursion is compiled into itself again. */
    private void step(Input first) {
        for (Input input = first; input != null;) {
            Output out = core.step(localTime(), input);
            simulation.stepped(this, input, out);
            carryOut(out);
            input = out.apply().isEmpty() ? null : new Input.Applied(lastApplied());
        }
    }

    private void carryOut(Output out) {
        wakeAt(out.deadline());
        for (int i = 0; i < out.events().size(); i++) {
            requests.observe(out.events().get(i));
            simulation.observed(this, out.events().get(i));
        }
        leave(out.send());
        if (!out.apply().isEmpty()) {
            machine.apply(out.apply());
            if (simulation.setup().behaviour().snapshots()) {
                simulation.applied(out.apply());
                takeSnapshotIfDue();
            }
        }
        if (out.write().isPresent()) {
            disk.write(out.write().get());
            if (out.write().get().snapshot().isPresent() && out.write().get().snapshot().get().isLast()) {
                restore(machine, out.write().get().snapshot().get().snapshot(),
                        disk.arrived(out.write().get().sequence()));
            }
        }
        if (!out.sendAfterWrite().isEmpty()) {
            if (afterWrite.isEmpty() && !disk.isUnsynced()) {
                leave(out.sendAfterWrite());
            } else {
                for (int i = 0; i < out.sendAfterWrite().size(); i++) {
                    afterWrite.addLast(new Held(disk.lastWrite(), out.sendAfterWrite().get(i)));
                }
            }
        }
        for (int i = 0; i < out.replies().size(); i++) {
            requests.reply(out.replies().get(i));
        }
    }

    private void leave(List<Envelope> envelopes) {
        for (int i = 0; i < envelopes.size(); i++) {
            Envelope envelope = envelopes.get(i);
            simulation.leaves(this, envelope.message() instanceof Message.InstallSnapshot part
                    ? new Envelope(envelope.from(), envelope.to(), filled(part))
                    : envelope);
        }
    }

    /** The state machine goes on while its snapshot is written and synced, as in the real node. */
    private void takeSnapshotIfDue() {
        long before = disk.snapshot().lastIncludedIndex();
        if (takingSnapshot || disk.holdsUnsyncedSnapshot()
                || lastApplied() - before < simulation.setup().behaviour().snapshotAfter()
                || core.isSendingSnapshot()) {
            return;
        }
        takingSnapshot = true;
        int owner = life();
        KeyValueMachine.Frozen frozen = machine.freeze();
        simulation.schedule(1 + simulation.snapshotTime() + disk.syncTime(), () -> {
            if (owner == life()) {
                Bytes content = encode(frozen);
                machine.thaw();
                takingSnapshot = false;
                arrived(new SimDisk.Stored(
                        new Snapshot(frozen.lastApplied(), frozen.lastTerm(), content.length(), frozen.configuration()),
                        content));
            }
        });
    }

    private KeyValueMachine restored(Snapshot snapshot, Bytes content) {
        KeyValueMachine restored = new KeyValueMachine(MAX_SESSIONS);
        if (snapshot.lastIncludedIndex() > 0) {
            restore(restored, snapshot, content);
        }
        return restored;
    }

    private static Bytes encode(KeyValueMachine.Frozen snapshot) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            snapshot.write(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Bytes.of(bytes.toByteArray());
    }

    private void restore(KeyValueMachine target, Snapshot snapshot, Bytes content) {
        try {
            target.restore(snapshot, new DataInputStream(new ByteArrayInputStream(content.array())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Message filled(Message.InstallSnapshot message) {
        SnapshotChunk part = message.chunk();
        int from = (int) part.offset();
        int end = Math.min(disk.content().length(), from + options().maxAppendBytes());
        return new Message.InstallSnapshot(message.term(), new SnapshotChunk(part.snapshot(), from,
                Bytes.of(Arrays.copyOfRange(disk.content().array(), from, end))));
    }

    /** Whether its state machine holds what the entries make that it has applied. */
    public boolean holdsWhatItsLogSays() {
        return replayed(lastApplied()).equals(machine.copy());
    }

    /** Whether its latest snapshot says what the entries make that it stands for. */
    public boolean snapshotSaysWhatItsLogSays() {
        return replayed(disk.snapshot().lastIncludedIndex()).equals(restored(disk.snapshot(), disk.content()).copy());
    }

    /** Returns the state that the log yields up to an index. Successive checks continue the same replay. */
    private KeyValueMachine.Frozen replayed(long index) {
        if (replay == null || replay.lastApplied() > index) {
            replay = new KeyValueMachine(MAX_SESSIONS);
        }
        replay.apply(disk.log().subList((int) replay.lastApplied(), (int) index));
        return replay.copy();
    }

    /** Whether a key of its state machine holds what the entry at {@code index} made of it. */
    public boolean isChangedBy(long index) {
        return machine.copy().slots().values().stream().anyMatch(slot -> slot.version() == index);
    }

    @Override
    void durable(long sequence) {
        while (!afterWrite.isEmpty() && afterWrite.peekFirst().sequence() <= sequence) {
            simulation.leaves(this, afterWrite.removeFirst().envelope());
        }
        step(new Input.Persisted(sequence));
    }
}
