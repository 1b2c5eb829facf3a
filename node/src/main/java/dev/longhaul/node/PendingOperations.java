package dev.longhaul.node;

import dev.longhaul.raft.Input;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.raft.Refusal;
import dev.longhaul.raft.Reply;
import dev.longhaul.raft.RequestId;
import dev.longhaul.raft.ServerId;
import java.io.IOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * Who waits for what: operations in this node's log, and operations forwarded to the leader. Owns the state machine. Used by the event
 * loop's thread alone.
 */
final class PendingOperations {
    /** Most operations under way; further ones are refused. */
    private static final int MOST = 4096;

    private record Forwarded(ClientCall call, ServerId leader) {}

    private final Peers peers;
    private final Upgrade upgrade;
    private final KeyValueMachine machine = new KeyValueMachine();
    private final Room room = Room.ofThisProcess();
    private final Map<RequestId, ClientCall> waiting = new HashMap<>();
    private final Map<Long, Forwarded> forwarded = new HashMap<>();
    private final Map<RequestId, Consumer<Reply>> orders = new HashMap<>();
    /** From a number of chance on: a leader's late answer to an earlier life of this node must not be taken for one to this. */
    private long lastNumber = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE / 2);
    private Optional<ServerId> leader = Optional.empty();

    PendingOperations(Peers peers, Upgrade upgrade) {
        this.peers = peers;
        this.upgrade = upgrade;
    }

    /** What the core is to be told, or null when the call was refused. */
    Input begin(ClientCall call) throws IOException {
        if (waiting.size() + forwarded.size() >= MOST) {
            call.answer(Outcome.Busy.INSTANCE);
            return null;
        }
        if (call.operation().takesRoom() && !room.isLeftFor(call.operation().size())) {
            call.answer(Outcome.Full.INSTANCE);
            return null;
        }
        if (OperationCodec.isOfSession(call.operation()) && !upgrade.isDone(machine)) {
            call.answer(Outcome.Outdated.INSTANCE);
            return null;
        }
        RequestId request = new RequestId(++lastNumber);
        waiting.put(request, call);
        return call.operation() instanceof KeyOperation.Read read
                ? new Input.Read(request, understood(read.kind()))
                : new Input.Propose(request, OperationCodec.encode(call.operation()));
    }

    /** While a cluster is upgraded: an old leader knows no questions of followers, and old followers promise nothing to a leader. */
    private ReadKind understood(ReadKind wanted) {
        if (wanted == ReadKind.FOLLOWER && leader.isPresent() && !peers.understands(leader.get(), 2)) {
            return ReadKind.LOG;
        }
        return wanted == ReadKind.LEASE && !peers.allUnderstand(2) ? ReadKind.INDEX : wanted;
    }

    /** A command of this node's own, of which nobody waits to hear. */
    Input propose(KeyOperation.Command command) {
        return new Input.Propose(new RequestId(++lastNumber), OperationCodec.encode(command));
    }

    /** What the core is to be told of it. */
    Input transfer(Work.TransferLeadership wanted) {
        RequestId request = new RequestId(++lastNumber);
        orders.put(request, wanted.sink());
        return new Input.TransferLeadership(request, wanted.target());
    }

    /** What the core is to be told of it; null when it was refused, since a member of an older version would not understand it. */
    Input change(Work.ChangeMembership wanted) throws IOException {
        RequestId request = new RequestId(++lastNumber);
        if (!upgrade.isDone(machine)) {
            wanted.sink().accept(new Reply.Refused(request, Refusal.OLD_MEMBER));
            return null;
        }
        orders.put(request, wanted.sink());
        return new Input.ChangeMembership(request, wanted.server(), wanted.wanted());
    }

    /** The state machine of this node. */
    KeyValueMachine machine() {
        return machine;
    }

    /** The core's answer to what {@link #begin} gave it. */
    void reply(Reply reply) {
        Consumer<Reply> order = orders.remove(reply.request());
        if (order != null) {
            order.accept(reply);
            return;
        }
        ClientCall call = waiting.remove(reply.request());
        if (call == null) {
            return;
        }
        if (reply instanceof Reply.Done done) {
            call.answer(new Outcome.Completed(done.index(), result(call.operation(), done.index())));
        } else if (reply instanceof Reply.MayRead read) {
            call.answer(new Outcome.Read(machine.read(call.operation().key()), read.kind()));
        } else if (reply instanceof Reply.NotLeader notLeader) {
            notLeader(call, notLeader.leader());
        } else if (reply instanceof Reply.Unknown) {
            call.answer(new Outcome.Unknown(Outcome.Reason.LEADERSHIP_LOST));
        } else {
            throw new AssertionError("unhandled " + reply);
        }
    }

    private Result result(KeyOperation operation, long index) {
        return operation instanceof KeyOperation.Read
                ? machine.read(operation.key())
                : machine.result(index);
    }

    private void notLeader(ClientCall call, Optional<ServerId> leader) {
        if (leader.isEmpty() || !call.mayForward()) {
            call.answer(new Outcome.NotLeader(leader));
            return;
        }
        KeyOperation operation = call.operation();
        if (OperationCodec.version(operation) > Greeting.FIRST && !peers.understands(leader.get(), 2)) {
            if (!(operation instanceof KeyOperation.Read read)) {
                // it is new, or there would be no sessions; but it has not greeted this node yet, and would not get it
                call.answer(new Outcome.NotLeader(Optional.empty()));
                return;
            }
            operation = new KeyOperation.Read(read.key());
        }
        long number = ++lastNumber;
        forwarded.put(number, new Forwarded(call, leader.get()));
        peers.send(leader.get(), new Frame.Forward(number, operation));
    }

    /** The leader's answer to a forwarded operation. */
    void answered(Work.Forwarded answer) {
        Forwarded there = forwarded.get(answer.number());
        if (there != null && there.leader.equals(answer.from())) {
            forwarded.remove(answer.number());
            there.call.answer(answer.answer());
        }
    }

    /** Whoever led before may not answer any more. */
    void leaderIs(Optional<ServerId> now) {
        leader = now;
        Iterator<Forwarded> all = forwarded.values().iterator();
        while (all.hasNext()) {
            Forwarded one = all.next();
            if (leader.isEmpty() || !leader.get().equals(one.leader)) {
                all.remove();
                one.call.answer(new Outcome.Unknown(Outcome.Reason.LEADERSHIP_LOST));
            }
        }
    }

    Result read(Work.StaleRead read) {
        return machine.read(read.key());
    }

    /** Forgets those for whom nobody waits any more. */
    void sweep(long now) {
        waiting.values().removeIf(call -> call.isExpired(now));
        forwarded.values().removeIf(one -> one.call.isExpired(now));
    }

    /** This node stops: nobody will answer. */
    void abandon() {
        waiting.values().forEach(call -> call.answer(new Outcome.Unknown(Outcome.Reason.LEADERSHIP_LOST)));
        forwarded.values().forEach(one -> one.call.answer(new Outcome.Unknown(Outcome.Reason.LEADERSHIP_LOST)));
    }
}
