package dev.longhaul.chaos.simulator;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Answer.Kind;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.node.KeyOperation;
import dev.longhaul.node.OperationCodec;
import dev.longhaul.node.PaxosMachine;
import dev.longhaul.paxos.Input;
import dev.longhaul.paxos.PaxosServer;
import dev.longhaul.paxos.Reply;
import dev.longhaul.paxos.Value;
import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.RequestId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** One life's requests of clients at a node that runs Paxos: the real node's REST interface without its sockets. */
final class PaxosRest {
    /** How long a node works on a request, as the real one's clients ask it to, ns. */
    private static final long PATIENCE = 10_000_000_000L;

    private final PaxosServer core;
    private final Map<RequestId, Asked> waiting = new LinkedHashMap<>();
    private long lastNumber;

    private record Asked(Bytes key, long until, Consumer<Answer> answer) {}

    PaxosRest(PaxosServer core) {
        this.core = core;
    }

    /** What the core is to be told; null when the answer needs nobody else. */
    Input begin(SimulatedCall call, long now) {
        if (call.call() == null) {
            call.answer().accept(answer(Kind.REFUSED));
        } else if (call.call() instanceof Call.Status) {
            call.answer().accept(answer(Kind.DONE));
        } else if (call.call() instanceof Call.Get get && get.stale()) {
            Value value = core.held(Bytes.ofUtf8(get.key())).value();
            call.answer().accept(Operations.answer(PaxosMachine.read(value.data(), value.changes()), 0));
        } else {
            return ask(call, now);
        }
        return null;
    }

    private Input ask(SimulatedCall call, long now) {
        KeyOperation operation;
        try {
            operation = call.call() instanceof Call.Get get
                    ? new KeyOperation.Read(Bytes.ofUtf8(get.key()))
                    : Operations.command((Call.Write) call.call());
        } catch (IllegalArgumentException invalid) {
            call.answer().accept(answer(Kind.REFUSED));
            return null;
        }
        RequestId request = new RequestId(++lastNumber);
        waiting.put(request, new Asked(operation.key(), now + PATIENCE, call.answer()));
        return new Input.Ask(request, operation.key(), OperationCodec.encode(operation),
                operation instanceof KeyOperation.Read);
    }

    /** Gives up what has taken too long. */
    List<Input> late(long now) {
        List<Input> late = new ArrayList<>();
        waiting.forEach((request, asked) -> {
            if (asked.until() <= now) {
                late.add(new Input.GiveUp(request, asked.key()));
                asked.answer().accept(answer(Kind.UNKNOWN));
            }
        });
        waiting.values().removeIf(asked -> asked.until() <= now);
        return late;
    }

    void reply(Reply reply) {
        Asked asked = waiting.remove(reply.request());
        if (asked == null) {
            return;
        }
        if (reply instanceof Reply.Done done) {
            asked.answer().accept(Operations.answer(PaxosMachine.decode(done.result()), 0));
        } else if (reply instanceof Reply.Unknown) {
            asked.answer().accept(answer(Kind.UNKNOWN));
        } else if (reply instanceof Reply.Refused) {
            asked.answer().accept(answer(Kind.NOT_LEADER));
        } else {
            throw new AssertionError("unhandled " + reply);
        }
    }

    private static Answer answer(Kind kind) {
        return Operations.answer(kind, 0);
    }
}
