package dev.longhaul.chaos.workload;

import dev.longhaul.chaos.workload.Transport.Call;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * Stays with one endpoint until a request to it fails, and then moves to the next, like a driver with a list of hosts.
 * It never holds a request back and never repeats one, so the downtime that a client sees is the system's alone.
 * It returns to an earlier endpoint once that serves again. With a balancer, it always uses the first endpoint
 * that works.
 */
final class EndpointAim implements NodeChooser {
    private static final long PAUSE = 1_000_000_000;
    private static final long TIMEOUT = 5_000_000_000L;
    /** A return to an endpoint that works only now and then would add failures of our own making. */
    private static final int GOOD_CHECKS = 3;

    private final List<Integer> endpoints;
    private final Optional<IntPredicate> balancer;
    private final Transport transport;
    private final String key;
    /** The positions of the endpoints that are being checked. */
    private final BitSet checked = new BitSet();
    private boolean stopped;
    private int current;

    /** @param key begins the keys that the checks write */
    EndpointAim(List<Integer> endpoints, Optional<IntPredicate> balancer, Transport transport, String key) {
        this.transport = transport;
        this.key = key;
        this.balancer = balancer;
        this.endpoints = endpoints;
    }

    @Override
    public void start() {
    }

    @Override
    public int node() {
        balancer.ifPresent(works -> {
            int first = endpoints.stream().filter(works::test).findFirst().map(endpoints::indexOf).orElse(0);
            if (first != current) {
                moveTo(first);
            }
        });
        return endpoints.get(current);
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
        if (balancer.isEmpty() && node == node()) {
            int left = current;
            current = (current + 1) % endpoints.size();
            if (!checked.get(left)) {
                checked.set(left);
                transport.schedule(PAUSE, () -> check(left, 0));
            }
        }
    }

    /** A read-only replica answers reads too, so an endpoint must also accept a write. */
    private void check(int position, int good) {
        if (!stopped && position < current && good == GOOD_CHECKS) {
            moveTo(position);
        }
        if (stopped || position >= current) {
            checked.clear(position);
            return;
        }
        String name = key + "-" + good;
        send(position, new Call.Put(name, name, TIMEOUT), () -> send(position, new Call.Get(name, false, TIMEOUT),
                () -> transport.schedule(PAUSE / 2, () -> check(position, good + 1))));
    }

    private void send(int position, Call call, Runnable served) {
        transport.sendOnNewConnection(endpoints.get(position), call, TIMEOUT, new Transport.Exchange() {
            @Override
            public void answered(Answer answer) {
                if (answer.done() && !stopped) {
                    served.run();
                } else {
                    failed(true);
                }
            }

            @Override
            public void failed(boolean sent) {
                transport.schedule(PAUSE, () -> check(position, 0));
            }
        });
    }

    private void moveTo(int position) {
        current = position;
        // A restarted node has forgotten these connections. Their resets would count against the product.
        transport.closeIdle(endpoints.get(position));
    }

    @Override
    public void doubt() {
    }

    @Override
    public void served(int node) {
    }

    @Override
    public void stop() {
        stopped = true;
    }
}
