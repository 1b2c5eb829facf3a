package dev.longhaul.chaos.product.request;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Belief;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.product.descriptor.Ask;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.Meaning;
import dev.longhaul.chaos.product.descriptor.NamedOperation;
import dev.longhaul.chaos.product.descriptor.Operation;
import dev.longhaul.chaos.product.descriptor.Operation.Kind;
import dev.longhaul.chaos.product.log.HttpAnswer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * How clients speak to one cluster of a system: each call a request, each answer an outcome. It does no input or output, and keeps the secrets
 * of the set-up that requests need.
 */
public final class Dialect {
    private final Map<Kind, Operation> operations;
    private final Map<String, String> values;
    private final ToIntFunction<String> nodes;
    private final Optional<NamedOperations> named;
    private final RememberedValues memory;
    private final ServerValues serverValues;

    /**
     * @param values what the set-up has left, by name
     * @param nodes the node that a text names, -1 for none
     */
    public Dialect(Map<Kind, Operation> operations, Map<String, String> values, ToIntFunction<String> nodes) {
        this(operations, values, nodes, Optional.empty(), new RememberedValues());
    }

    public Dialect(Map<Kind, Operation> operations, Map<String, String> values, ToIntFunction<String> nodes,
            Optional<NamedOperations> named, RememberedValues memory) {
        this.memory = memory;
        this.named = named;
        serverValues = named.map(NamedOperations::serverValues).orElseGet(ServerValues::new);
        this.operations = operations;
        this.values = Map.copyOf(values);
        this.nodes = nodes;
    }

    /** The operations that the system has. */
    public Set<Kind> has() {
        return operations.keySet();
    }

    /** Whether the system claims that such a read is linearizable. */
    public boolean strict(Kind read) {
        return operations.containsKey(read) && operations.get(read).strict();
    }

    /**
     * The request for a call.
     *
     * @throws IllegalArgumentException if the system has no such operation
     */
    public HttpAsked request(Call call) {
        if (call instanceof RequestRun run) {
            return serverValues.requestOrStandIn(run.step().ask(), run.values());
        }
        return serverValues.requestOrStandIn(
                call instanceof Call.Named one ? declared(one).ask() : operation(call).ask(), values(call));
    }

    /** Like {@link #request}, but without the headers that keep a node from forwarding it to the leader. */
    public HttpAsked forwardableRequest(Call call) {
        HttpAsked asked = request(call);
        Map<String, String> headers = new LinkedHashMap<>(asked.headers());
        operations.values().forEach(operation -> operation.directHeaders().forEach(headers::remove));
        return new HttpAsked(asked.method(), asked.path(), headers, asked.body());
    }

    /** What a node's answer to the call says. */
    public Answer answer(Call call, int node, int status, String body) {
        return answer(call, node, HttpAnswer.of(status, body));
    }

    /** Whether the call keeps a part of its response, which may be a header. */
    public boolean keepsFrom(Call call) {
        return call instanceof RequestRun || call instanceof Call.Named one && !declared(one).keep().isEmpty();
    }

    /** Returns the outcome of a call, given its whole response. */
    public Answer answer(Call call, int node, HttpAnswer said) {
        if (call instanceof RequestRun run) {
            return run.accept(node, said);
        }
        Map<String, String> known = values(call);
        if (!(call instanceof Call.Named one)) {
            Operation plain = operation(call);
            return judge(plain, List.of(plain.ask()), known, firstMatch(plain.answers(), said, known, node)).outcome();
        }
        NamedOperation operation = declared(one);
        Answer answer = operation.complete(serverValues.judge(one.operation(), List.of(operation.ask()), known,
                firstMatch(operation.answers(), said, known, node), false).outcome(), said);
        if (answer.done()) {
            named.orElseThrow().succeeded(operation, said);
        }
        return answer;
    }

    ServerValues serverValues() {
        return serverValues;
    }

    /** See {@link ServerValues#judge}. */
    ServerValues.Judgment judge(Operation operation, List<Ask> sent, Map<String, String> known, Answer outcome) {
        boolean reads = operation.kind() == Kind.GET || operation.kind() == Kind.STALE_GET;
        // A local read may rightly miss every new key, so it shares the evidence of the other reads.
        return serverValues.judge((reads ? Kind.GET : operation.kind()).name(), sent, known, outcome, reads);
    }

    private NamedOperation declared(Call.Named call) {
        return named.orElseThrow().operation(call.operation());
    }

    Answer firstMatch(List<Meaning> meanings, HttpAnswer said, Map<String, String> known, int node) {
        for (Meaning meaning : meanings) {
            if (meaning.when().holds(said, known)) {
                return told(meaning, said, node);
            }
        }
        return Answer.NONE;
    }

    public RequestRun start(Call call) {
        return new RequestRun(this, operation(call), values(call), memory);
    }

    private Answer told(Meaning meaning, HttpAnswer answer, int node) {
        int leader = meaning.leads() ? node : meaning.leader().map(answer::text).map(this::named).orElse(Belief.NOBODY);
        return new Answer(meaning.is(), meaning.term().map(answer::number).orElse(0L), leader,
                meaning.version().map(answer::number).orElse(0L), meaning.value(answer));
    }

    private int named(String leader) {
        int node = leader.isBlank() ? Belief.NOBODY : nodes.applyAsInt(leader);
        return node >= 0 || leader.isBlank() ? node : Belief.SOMEBODY;
    }

    private Operation operation(Call call) {
        Operation operation = operations.get(kind(call));
        if (operation == null) {
            throw new IllegalArgumentException("the descriptor of this system does not define the operation '"
                    + kind(call).text() + "'");
        }
        return operation;
    }

    /** Which operation a call is. */
    public static Kind kind(Call call) {
        if (call instanceof Call.Put) {
            return Kind.PUT;
        } else if (call instanceof Call.PutIf) {
            return Kind.PUT_IF;
        } else if (call instanceof Call.Append) {
            return Kind.APPEND;
        } else if (call instanceof Call.Add) {
            return Kind.ADD;
        } else if (call instanceof Call.Delete) {
            return Kind.DELETE;
        } else if (call instanceof Call.Get get) {
            return get.stale() ? Kind.STALE_GET : Kind.GET;
        }
        return Kind.STATUS;
    }

    private Map<String, String> values(Call call) {
        Map<String, String> known = new HashMap<>(values);
        named.ifPresent(setup -> known.putAll(setup.renewed()));
        if (call instanceof Call.Named one) {
            known.putAll(one.values());
        } else if (call instanceof Call.Write write) {
            known.put("key", write.key());
        } else if (call instanceof Call.Get get) {
            known.put("key", get.key());
        }
        if (call instanceof Call.Put put) {
            known.put("value", put.value());
        } else if (call instanceof Call.PutIf put) {
            known.put("value", put.value());
            known.put("version", Long.toString(put.version()));
        } else if (call instanceof Call.Append append) {
            known.put("value", append.value());
        } else if (call instanceof Call.Add add) {
            known.put("value", add.number());
        }
        return known;
    }
}
