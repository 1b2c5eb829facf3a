package dev.longhaul.chaos.client;

import dev.longhaul.chaos.client.Transport.Call;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Stays with one endpoint until a request to it fails, like a driver with a list of hosts. It leaves an endpoint that
 * does not answer at once, and one that answers with an error only for another that is known to answer. It returns to
 * an earlier endpoint once that serves again. It never holds a request back and never repeats one, so the downtime
 * that a client sees is the system's alone. With a balancer, it always uses the first endpoint that works.
 */
final class EndpointAim implements NodeChooser {
    private static final long PAUSE = 1_000_000_000;
    private static final long TIMEOUT = 5_000_000_000L;
    /** A return to an endpoint that works only now and then would add failures of our own making. */
    private static final int GOOD_CHECKS = 3;

    private final List<Endpoint> endpoints;
    private final Optional<IntPredicate> balancer;
    private final Transport transport;
    private final String key;
    private final long interval;
    /** When the checks so far would have ended at a rate of one per interval. */
    private long checksUntil = Long.MIN_VALUE;
    private boolean stopped;
    private Endpoint current;
    /** Whether the client waits for another endpoint to answer. */
    private boolean searching;
    private int moves;

    private static final class Endpoint {
        final int position;
        final int node;
        long answered = Long.MIN_VALUE;
        /** Whether a request has gone unanswered since then. */
        boolean dead;
        /** The number of the move by which the client last left it. */
        int left;
        /** Whether a check is under way or scheduled. */
        boolean busy;

        Endpoint(int position, int node) {
            this.position = position;
            this.node = node;
        }
    }

    /**
     * @param key begins the keys of the checks
     * @param interval the least mean nanoseconds between two checks
     */
    EndpointAim(List<Integer> nodes, Optional<IntPredicate> balancer, Transport transport, String key, long interval) {
        this.transport = transport;
        this.key = key;
        this.balancer = balancer;
        this.interval = interval;
        endpoints = IntStream.range(0, nodes.size()).mapToObj(at -> new Endpoint(at, nodes.get(at))).toList();
        current = endpoints.get(0);
    }

    @Override
    public void start() {
    }

    @Override
    public int node() {
        balancer.ifPresent(works -> {
            Endpoint first = endpoints.stream().filter(one -> works.test(one.node)).findFirst()
                    .orElse(endpoints.get(0));
            if (first != current) {
                moveTo(first);
            }
        });
        return current.node;
    }

    @Override
    public int nodeOfStaleReads() {
        return node();
    }

    @Override
    public boolean learn(int teller, int leader, long term) {
        return false;
    }

    /** The late failures of an endpoint that the client has already left change nothing. */
    @Override
    public void lost(int node) {
        if (balancer.isEmpty() && node == current.node) {
            heard(current);
            search();
            next(this::answers).ifPresent(this::leaveFor);
        }
    }

    @Override
    public void erred(int node, long sent) {
        lost(node);
    }

    @Override
    public void failed(int node, long sent) {
        if (balancer.isEmpty() && node == current.node) {
            current.dead = true;
            next(this::answers).or(() -> next(one -> !one.dead)).or(() -> next(one -> true)).ifPresent(this::leaveFor);
            if (!answers(current)) {
                search();
            }
        }
    }

    private boolean answers(Endpoint endpoint) {
        return !endpoint.dead && endpoint.answered >= transport.now() - PAUSE;
    }

    /** Taking the endpoint that was left longest ago gives each its turn. */
    private Optional<Endpoint> next(Predicate<Endpoint> eligible) {
        return endpoints.stream().filter(one -> one != current && eligible.test(one))
                .min(Comparator.comparingInt(one -> one.left));
    }

    private void leaveFor(Endpoint other) {
        current.left = ++moves;
        moveTo(other);
        endpoints.subList(0, other.position).forEach(earlier -> later(earlier, PAUSE, () -> check(earlier, 0)));
    }

    private void moveTo(Endpoint other) {
        current = other;
        searching = false;
        // A restarted node has forgotten these connections. Their resets would count against the product.
        transport.closeIdle(other.node);
    }

    private void search() {
        searching = true;
        endpoints.stream().filter(one -> one != current && !answers(one))
                .forEach(one -> later(one, 0, () -> check(one, 0)));
    }

    private void heard(Endpoint endpoint) {
        endpoint.answered = transport.now();
        endpoint.dead = false;
    }

    /** An endpoint has one check at a time. After a quiet period, each may get its first at once. */
    private void later(Endpoint endpoint, long delay, Runnable check) {
        if (!endpoint.busy && !stopped) {
            endpoint.busy = true;
            transport.schedule(delay, () -> {
                checksUntil = Math.max(checksUntil, transport.now() - (endpoints.size() - 1) * interval) + interval;
                transport.schedule(checksUntil - interval - transport.now(), check);
            });
        }
    }

    /** Any answer to a read shows that an endpoint runs. A replica answers reads too, so a return also needs writes. */
    private void check(Endpoint endpoint, int passed) {
        boolean earlier = endpoint.position < current.position;
        if (stopped || !earlier && (!searching || endpoint == current)) {
            endpoint.busy = false;
            return;
        }
        String name = key + "-" + passed / 2;
        Call call = passed % 2 == 0 ? new Call.Get(name, false, TIMEOUT) : new Call.Put(name, name, TIMEOUT);
        transport.sendOnNewConnection(endpoint.node, call, TIMEOUT, new Transport.Exchange() {
            @Override
            public void answered(Answer answer) {
                heard(endpoint);
                checked(endpoint, answer.ofTheKey() ? passed + 1 : 0);
            }

            @Override
            public void failed(boolean sent) {
                endpoint.dead = true;
                checked(endpoint, 0);
            }
        });
    }

    private void checked(Endpoint endpoint, int passed) {
        endpoint.busy = false;
        // An endpoint that has just failed must not take the turn of one that has yet to answer.
        if (searching && endpoint != current && !endpoint.dead
                && (endpoint.left <= current.left || endpoints.stream().allMatch(one -> one.dead || one.left > 0))) {
            leaveFor(endpoint);
        } else if (endpoint.position < current.position && passed == 2 * GOOD_CHECKS) {
            moveTo(endpoint);
        } else if (endpoint.position < current.position) {
            later(endpoint, passed == 0 ? PAUSE : passed % 2 == 0 ? PAUSE / 2 : 0, () -> check(endpoint, passed));
        }
    }

    @Override
    public void doubt() {
    }

    @Override
    public void served(int node) {
        if (node == current.node) {
            heard(current);
            searching = false;
        }
    }

    @Override
    public void stop() {
        stopped = true;
    }
}
