package dev.longhaul.chaos.client.application;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Belief;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.client.NodeChooser;
import dev.longhaul.chaos.client.Transport;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Routes the requests of one region. Like a load balancer with health checks, it holds no request back, so
 * every failure reaches the retry policy.
 */
final class RegionClient {

    /** Bounds the memory in an outage. */
    private static final int MAX_OPEN = 50_000;
    private static final long CHECK_INTERVAL = 50_000_000;
    /** A node that has served nothing for this long is unhealthy, whatever the timeout of its requests. */
    private static final long HANGING = 2_000_000_000;
    private static final long QUEUE_POLL = 2_000_000;

    /** Sees every attempt. */
    interface Observer {

        default void attempted(Request request) {
        }

        default void served(Request request) {
        }
    }

    private final Application application;
    private final LoadSite.ClientSite site;
    private final Transport transport;
    private final NodeChooser chooser;
    private final Variables variables;
    private final AttemptHistory history;
    private final RandomGenerator random;
    private final BooleanSupplier underCap;

    private final Deque<Request> queue = new ArrayDeque<>();
    /** For each node, when the latest request that it served was sent. */
    private final long[] lastServed;
    private Observer observer = new Observer() {
    };
    private int open;
    private long lastHeld = Long.MIN_VALUE;
    private int node;
    private long unansweredSince = Long.MAX_VALUE;
    private long nodelessSince = Long.MAX_VALUE;
    private boolean retrying = true;
    private boolean closed;

    /** @param underCap takes a permit for one attempt, if the rate cap has one */
    RegionClient(ClientHost host, int number, Application application, Variables variables, BooleanSupplier underCap) {
        this.application = application;
        this.variables = variables;
        this.underCap = underCap;
        site = host.site().clients().get(number);
        node = site.nearest().get(0);
        lastServed = new long[site.distances().size()];
        random = new SplittableRandom(number);
        history = new AttemptHistory(host.site(), number);
        Transport direct = host.transports().of(number, any -> {});
        chooser = NodeChooser.of(host.site(), number, direct, host.transports(),
                new NodeChooser.Search(CHECK_INTERVAL, CHECK_INTERVAL, any -> false, CHECK_INTERVAL, host.keyPrefix()),
                () -> nodelessSince = Long.MAX_VALUE);
        transport = chooser.route(direct);
        transport.prepareForLoad(application.policy().lifetime());
    }

    void start() {
        chooser.start();
        every(CHECK_INTERVAL, () -> {
            long overdue = now() - 4 * site.distances().get(node);
            if (overdue - HANGING > unansweredSince) {
                unansweredSince = Long.MAX_VALUE;
                chooser.failed(node, now());
            } else if (overdue - CHECK_INTERVAL > unansweredSince) {
                chooser.doubt();
            }
        });
    }

    Request request(String operation, ClientPolicy policy) {
        return request(operation, policy, now());
    }

    Request request(String operation, ClientPolicy policy, long due) {
        return new Request(this, operation, policy, due, variables.next(operation));
    }

    /** Counts a new request, and returns whether there is room for it. */
    boolean register() {
        return ++open <= MAX_OPEN;
    }

    /** Returns whether anybody still waits for the request's result. */
    boolean unregister() {
        open--;
        return !closed;
    }

    /** Sends an attempt, as soon as the connection limit and the rate cap allow. */
    void submit(Request request) {
        if (!queue.isEmpty() || !trySend(request)) {
            request.hold();
            lastHeld = now();
            if (queue.isEmpty()) {
                schedule(QUEUE_POLL, this::drain);
            }
            queue.addLast(request);
        }
    }

    private void drain() {
        while (!queue.isEmpty() && trySend(queue.getFirst())) {
            queue.removeFirst();
        }
        if (!queue.isEmpty()) {
            schedule(QUEUE_POLL, this::drain);
        }
    }

    private boolean trySend(Request request) {
        int chosen = chooser.node();
        node = chosen == Belief.NOBODY ? node : chosen;
        nodelessSince = chosen == Belief.NOBODY ? Math.min(nodelessSince, now()) : Long.MAX_VALUE;
        if (request.remaining() <= 0) {
            request.drop();
        } else if (transport.full(node) || !underCap.getAsBoolean()) {
            return false;
        } else {
            unansweredSince = Math.min(unansweredSince, now());
            observer.attempted(request);
            request.send(node);
        }
        return true;
    }

    /** Returns whether the connection limit or the rate cap has delayed a request lately. */
    boolean isAtLimit() {
        return lastHeld > now() - HANGING;
    }

    boolean lacksNode(long forNanos) {
        return now() - forNanos >= nodelessSince;
    }

    void served(Request request, int by) {
        lastServed[by] = Math.max(lastServed[by], request.sent());
        unansweredSince = Long.MAX_VALUE;
        chooser.served(by);
        observer.served(request);
    }

    /** A node that refuses a request does not hang, so a health check would keep it. */
    void refused() {
        unansweredSince = Long.MAX_VALUE;
    }

    /** Reports a failed attempt, and returns whether its answer has named another node. */
    boolean leave(int failed, long sent, Answer answer) {
        // An attempt from an outage can time out long after it.
        if (!closed && !chooser.learn(failed, answer.leader(), answer.term()) && lastServed[failed] <= sent) {
            if (answer == Answer.NONE) {
                chooser.failed(failed, sent);
            } else {
                chooser.erred(failed, sent);
            }
        }
        return answer.leader() >= 0 && answer.leader() != failed;
    }

    void schedule(long delay, Runnable action) {
        if (!closed) {
            transport.schedule(delay, () -> {
                if (!closed) {
                    action.run();
                }
            });
        }
    }

    /** Repeats an action until this client closes. */
    void every(long interval, Runnable action) {
        schedule(interval, () -> {
            every(interval, action);
            action.run();
        });
    }

    void observe(Observer next) {
        observer = next;
    }

    void stopRetrying() {
        retrying = false;
    }

    boolean allowsRetries(ClientPolicy policy) {
        return retrying || policy != application.policy();
    }

    void close() {
        closed = true;
        chooser.stop();
        transport.end();
    }

    long now() {
        return transport.now();
    }

    Application application() {
        return application;
    }

    LoadSite.ClientSite site() {
        return site;
    }

    Transport transport() {
        return transport;
    }

    Variables variables() {
        return variables;
    }

    AttemptHistory history() {
        return history;
    }

    RandomGenerator random() {
        return random;
    }
}
