package dev.longhaul.chaos.client.application;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Belief;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.results.record.Measurement;
import java.util.Map;
import java.util.function.Consumer;

/** One request of an application, with its retries. */
final class Request implements Transport.Exchange {

    /** gRPC waits longer before it reconnects, but then also uses the other nodes. */
    private static final long RECONNECT_PAUSE = 250_000_000;
    /** A load balancer refuses requests once its node has been unhealthy for this long. */
    private static final long HEALTH_CHECK = 500_000_000;

    final RegionClient client;
    final String operation;
    /** The request's variables, and after a success also those that it keeps. */
    final Map<String, String> values;
    private final ClientPolicy policy;
    private final long due;
    private Consumer<Request> then;
    private boolean recorded;
    private Consumer<Answer> history = any -> {};
    private Answer answer = Answer.NONE;
    private int node;
    private long sent;
    private int retries;
    private boolean redirected;
    private boolean held;
    private boolean hung;
    private boolean dropped;

    Request(RegionClient client, String operation, ClientPolicy policy, long due, Map<String, String> values) {
        this.client = client;
        this.operation = operation;
        this.policy = policy;
        this.due = due;
        this.values = values;
    }

    Request with(Map<String, String> others) {
        values.putAll(others);
        return this;
    }

    /** Moves a plain read or write to a key whose history is checked. */
    Request recordedOn(String key) {
        recorded = true;
        return with(Map.of(Variables.KEY, key));
    }

    void start(Consumer<Request> ended) {
        then = ended;
        if (client.register()) {
            client.submit(this);
        } else {
            drop();
        }
    }

    /** Makes an attempt now. */
    void send(int to) {
        node = to;
        sent = client.now();
        if (client.lacksNode(policy.waitForNode() ? 0 : HEALTH_CHECK)) {
            unreached();
            return;
        }
        long patience = Math.min(remaining(), policy.attemptTimeout());
        Call call = call();
        if (recorded) {
            history = client.history().invoke(call, to);
        }
        if (policy.lifetime() == 0) {
            client.transport().sendOnNewConnection(to, call, patience, this);
        } else {
            client.transport().send(to, call, patience, this);
        }
    }

    private Call call() {
        if (!client.application().isPlain(operation)) {
            return new Call.Named(operation, values);
        }
        String key = values.get(Variables.KEY);
        // An earlier attempt may still take effect, so the checkers must be able to tell the attempts apart.
        return operation.equals(Application.WRITE)
                ? new Call.Put(key, recorded ? client.variables().nextValue() : values.get(Variables.VALUE),
                        remaining())
                : new Call.Get(key, false, remaining());
    }

    @Override
    public void answered(Answer given) {
        history.accept(given);
        answer = given;
        if (given.ofTheKey()) {
            client.served(this, node);
            if (given.done()) {
                client.variables().keep(this, given.body());
            }
            end();
        } else if (given.kind() == Answer.Kind.REFUSED) {
            client.refused();
            if (isRejected()) {
                end();
            } else {
                retry(false, given);
            }
        } else if (client.leave(node, sent, given) && !redirected && given.kind() == Answer.Kind.NOT_LEADER) {
            redirected = true;
            resendAfter(0);
        } else {
            retry(given.kind() == Answer.Kind.UNKNOWN, given);
        }
    }

    @Override
    public void failed(boolean reached) {
        history.accept(reached ? Answer.NONE : new Answer(Answer.Kind.REFUSED, 0, Belief.NOBODY, 0, ""));
        client.leave(node, sent, Answer.NONE);
        hung = client.now() - sent > policy.timeout() / 2 && remaining() <= 0;
        if (reached) {
            retry(true, Answer.NONE);
        } else {
            unreached();
        }
    }

    private void unreached() {
        if (policy.waitForNode()) {
            resendAfter(RECONNECT_PAUSE);
        } else {
            retry(false, Answer.NONE);
        }
    }

    private void retry(boolean mayHaveRun, Answer failure) {
        if (retries >= policy.retries() || mayHaveRun && policy.sendOnce().contains(operation)) {
            end();
        } else {
            long backoff = policy.backoff().pause(++retries, client.random().nextDouble());
            resendAfter(
                    policy.retryOn().contains(failure.httpStatus()) ? failure.retryAfter().orElse(backoff) : backoff);
        }
    }

    private void resendAfter(long pause) {
        if (pause >= remaining()) {
            end();
            return;
        }
        client.schedule(pause, () -> {
            if (client.allowsRetries(policy) && remaining() > 0) {
                client.submit(this);
            } else {
                end();
            }
        });
    }

    /** Ends a request that Longhaul's client could not send in time. */
    void drop() {
        hold();
        dropped = true;
        end();
    }

    /** Notes that the request waits for Longhaul's client. */
    void hold() {
        held = true;
    }

    private void end() {
        if (client.unregister()) {
            then.accept(this);
        }
    }

    boolean succeeded() {
        return answer.done() || answer.kind() == Answer.Kind.CONFLICT
                || answer.kind() == Answer.Kind.ABSENT && !operation.equals(Application.WRITE)
                        && client.application().isPlain(operation);
    }

    /** Returns whether the latest answer was a refusal that the policy never retries. */
    boolean isRejected() {
        return answer.kind() == Answer.Kind.REFUSED && !policy.retryOn().contains(answer.httpStatus());
    }

    /** Returns the HTTP status of the latest answer, or else a word for its outcome. */
    String status() {
        return answer.httpStatus() > 0
                ? Integer.toString(answer.httpStatus())
                : answer.kind() == Answer.Kind.REFUSED ? Measurement.REFUSED : Measurement.NO_STATUS;
    }

    /** Returns whether the request timed out mostly in one attempt, so that more retries would not have helped. */
    boolean hung() {
        return hung;
    }

    boolean wasHeld() {
        return held;
    }

    boolean unsent() {
        return dropped;
    }

    boolean isRetry() {
        return retries > 0;
    }

    Answer answer() {
        return answer;
    }

    long due() {
        return due;
    }

    /** Returns when the latest attempt was sent. */
    long sent() {
        return sent;
    }

    long age() {
        return client.now() - due;
    }

    long remaining() {
        return policy.timeout() - age();
    }
}
