package dev.longhaul.chaos.product.request;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Belief;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.product.descriptor.Ask;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.Operation;
import dev.longhaul.chaos.product.descriptor.RequestStep;
import dev.longhaul.chaos.product.log.HttpAnswer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** One execution of an operation: it chooses each request from the earlier responses, and sends none itself. */
public final class RequestRun implements Call.Step {
    private static final HttpAnswer NOT_FOUND = HttpAnswer.of(404, "");
    /** A line break in a server's value could end a header. */
    private static final Pattern USABLE = Pattern.compile("\\P{Cc}{1,8192}");

    private final Dialect dialect;
    private final Operation operation;
    private final RememberedValues memory;
    private final Map<String, String> values;
    private final Map<String, String> recalled;
    private final Map<String, String> remembered;
    private final List<Ask> sent = new ArrayList<>();
    private int index = -1;
    private int responses;
    /** What {@code if} tests: the latest response that failed, or whose request has no {@code if}. */
    private HttpAnswer tested = NOT_FOUND;
    private Answer latest = answer(Answer.Kind.DONE);
    private boolean changedData;
    private boolean sentValue;
    private boolean borrowed;
    private String problem = "";

    RequestRun(Dialect dialect, Operation operation, Map<String, String> values, RememberedValues memory) {
        this.dialect = dialect;
        this.operation = operation;
        this.values = values;
        this.memory = memory;
        recalled = memory.of(values.getOrDefault("key", ""));
        remembered = new HashMap<>(recalled);
        start(recalled);
        if (!hasNext() && !operation.kind().writes()) {
            // A key without an ID is absent, but saying so without a request would hide latency and outages.
            borrowed = true;
            start(memory.latest());
        }
    }

    private void start(Map<String, String> ofKey) {
        values.putAll(ofKey);
        index = -1;
        latest = answer(Answer.Kind.DONE);
        advance();
    }

    private static Answer answer(Answer.Kind kind) {
        return new Answer(kind, 0, Belief.NOBODY, 0, "");
    }

    public boolean hasNext() {
        return index < operation.steps().size();
    }

    public int index() {
        return index;
    }

    public RequestStep step() {
        return operation.steps().get(index);
    }

    public HttpAsked request() {
        return dialect.serverValues().request(step().ask(), values);
    }

    Map<String, String> values() {
        return values;
    }

    boolean hasBegun() {
        return responses > 0;
    }

    /** Which of the current request's answers holds, from 0; -1 for none. */
    public int meaning(HttpAnswer response) {
        return IntStream.range(0, step().answers().size())
                .filter(one -> step().answers().get(one).when().holds(response, values)).findFirst().orElse(-1);
    }

    /** Takes the response to the current request, moves on, and returns the outcome so far. */
    public Answer accept(int node, HttpAnswer response) {
        responses++;
        sent.add(step().ask());
        latest = dialect.firstMatch(step().answers(), response, values, node);
        if (!latest.done() || step().when().isEmpty()) {
            tested = response;
        }
        if (latest.done()) {
            changedData |= !step().ask().onlyReads();
            sentValue |= step().uses("value");
            step().captures().forEach((name, capture) -> keep(name, capture.from(response).strip()));
        }
        advance();
        if (!hasNext()) {
            ServerValues.Judgment judged = dialect.judge(operation, sent, values, latest);
            latest = judged.outcome();
            problem = problem.isEmpty() ? judged.doubt() : problem;
        }
        if (!hasNext() && latest.done()) {
            complete();
        }
        return outcome();
    }

    private void keep(String name, String value) {
        dialect.serverValues().add(List.of(name));
        if (step().remembered().contains(name)) {
            remembered.put(name, value);
        }
        if (value.isEmpty()) {
            values.remove(name);
        } else if (USABLE.matcher(value).matches()) {
            values.put(name, value);
        } else {
            fail("the value for ${" + name + "} has control characters, or is too long");
        }
    }

    private void advance() {
        for (index++; hasNext(); index++) {
            if (!problem.isEmpty() || !latest.done() && step().when().isEmpty()) {
                index = operation.steps().size();
            } else if (step().when().map(when -> when.holds(tested, values)).orElse(true)) {
                if (step().ask().names().allMatch(name -> values.containsKey(name) || name.contains("."))) {
                    return;
                }
                // A lookup found nothing, or the key has no ID yet.
                tested = NOT_FOUND;
                latest = answer(values.containsKey("value") ? Answer.Kind.UNKNOWN : Answer.Kind.ABSENT);
            }
        }
    }

    private void complete() {
        if (!sentValue && operation.steps().stream().anyMatch(step -> step.uses("value"))) {
            fail("no request with ${value} succeeded");
        } else if (remembered.containsValue("")) {
            fail("a response had no value for 'remember'");
        } else if (!remembered.equals(recalled)) {
            // Storing an unchanged ID could undo a concurrent write that has created the key anew.
            memory.put(values.get("key"), remembered);
        }
    }

    private void fail(String why) {
        problem = why;
        latest = Answer.NONE;
    }

    /** Why the operation failed although its last response was the expected one; otherwise empty. */
    public String problem() {
        return problem;
    }

    public Answer outcome() {
        if (borrowed && latest.ofTheKey()) {
            return answer(Answer.Kind.ABSENT);
        }
        boolean partway = !latest.done() && (changedData || responses > 1 && !latest.ofTheKey());
        return operation.kind().writes() && partway
                ? new Answer(Answer.Kind.UNKNOWN, latest.term(), latest.leader(), 0, "")
                : latest;
    }
}
