package dev.longhaul.chaos.simulator;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Answer.Kind;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.node.KeyOperation;
import dev.longhaul.node.KeyValueMachine;
import dev.longhaul.node.OperationCodec;
import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.raft.Reply;
import dev.longhaul.raft.RequestId;
import dev.longhaul.raft.RoleName;
import dev.longhaul.raft.ServerId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Serves the clients of one Raft process from its state machine, in place of the real node's REST API. */
final class SimulatedRest {
    /** How long a node works on the opening of a session, ns. */
    private static final long OPENING = 1_000_000_000;

    private final Simulation simulation;
    private final KeyValueMachine machine;
    private final Map<RequestId, SimulatedCall> waiting = new HashMap<>();
    private Optional<ServerId> leader = Optional.empty();
    private RoleName role = RoleName.FOLLOWER;
    private long term;
    private long lastNumber;

    SimulatedRest(Simulation simulation, KeyValueMachine machine) {
        this.machine = machine;
        this.simulation = simulation;
    }

    void observe(Event event) {
        if (event instanceof Event.TermChanged changed) {
            term = changed.term();
        } else if (event instanceof Event.LeaderChanged changed) {
            leader = changed.leader();
        } else if (event instanceof Event.RoleChanged changed) {
            role = changed.role();
            term = changed.term();
        }
    }

    boolean leads() {
        return role == RoleName.LEADER;
    }

    /** What the core is to be told; null when the answer needs no log. */
    Input begin(SimulatedCall call) {
        if (call.call() == null) {
            return new Input.Propose(wait(call, OPENING), OperationCodec.encode(KeyOperation.OpenSession.INSTANCE));
        }
        if (call.call() instanceof Call.Status) {
            call.answer().accept(new Answer(Kind.DONE, term, leaderId(), 0, ""));
            return null;
        }
        if (call.call() instanceof Call.Get get) {
            if (get.stale()) {
                call.answer().accept(read(get.key()));
                return null;
            }
            RequestId request = wait(call, get.remaining());
            List<ReadKind> kinds = simulation.setup().behaviour().reads();
            return new Input.Read(request, kinds.get((int) (request.value() % kinds.size())));
        }
        if (call.call() instanceof Call.Write write) {
            return propose(call, write);
        }
        throw new AssertionError(call.call());
    }

    private Input propose(SimulatedCall call, Call.Write write) {
        KeyOperation.Command command;
        try {
            command = Operations.command(write);
        } catch (IllegalArgumentException invalid) {
            call.answer().accept(Operations.answer(Kind.REFUSED, term));
            return null;
        }
        return new Input.Propose(wait(call, write.remaining()),
                OperationCodec.encode(call.once() == null ? command : new KeyOperation.Once(call.once(), command)));
    }

    /** Names a request of whoever runs the cluster; nobody waits for its answer. */
    RequestId next() {
        return new RequestId(++lastNumber);
    }

    private RequestId wait(SimulatedCall call, long patience) {
        RequestId request = new RequestId(++lastNumber);
        waiting.put(request, call);
        simulation.schedule(patience, () -> answer(request, Kind.UNKNOWN));
        return request;
    }

    private void answer(RequestId request, Kind kind) {
        SimulatedCall call = waiting.remove(request);
        if (call != null) {
            int known = kind == Kind.NOT_LEADER ? leaderId() : Operations.NOBODY;
            call.answer().accept(new Answer(kind, term, known, 0, ""));
        }
    }

    private int leaderId() {
        return leader.map(ServerId::value).orElse(Operations.NOBODY);
    }

    private Answer read(String key) {
        return Operations.answer(machine.read(Bytes.ofUtf8(key)), term);
    }

    void reply(Reply reply) {
        if (reply instanceof Reply.Done done) {
            SimulatedCall call = waiting.remove(done.request());
            if (call != null) {
                call.answer().accept(call.call() instanceof Call.Get get
                        ? read(get.key())
                        : Operations.answer(machine.result(done.index()), term));
            }
        } else if (reply instanceof Reply.MayRead) {
            SimulatedCall call = waiting.remove(reply.request());
            if (call != null) {
                call.answer().accept(read(((Call.Get) call.call()).key()));
            }
        } else if (reply instanceof Reply.NotLeader) {
            answer(reply.request(), Kind.NOT_LEADER);
        } else if (reply instanceof Reply.Unknown) {
            answer(reply.request(), Kind.UNKNOWN);
        } else if (reply instanceof Reply.Refused) {
            waiting.remove(reply.request());
        } else {
            throw new AssertionError("unhandled " + reply);
        }
    }
}
