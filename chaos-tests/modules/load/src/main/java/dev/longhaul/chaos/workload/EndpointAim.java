package dev.longhaul.chaos.workload;

import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * Stays with one endpoint until a request to it fails, and then moves to the next, like a driver with a list of hosts.
 * It never holds a request back and never repeats one, so the downtime that a client sees is the system's alone.
 * With a balancer, it always uses the first endpoint that works.
 */
final class EndpointAim implements NodeChooser {
    private final List<Integer> endpoints;
    private final Optional<IntPredicate> balancer;
    private final IntConsumer closeIdle;
    private int current;

    EndpointAim(List<Integer> endpoints, Optional<IntPredicate> balancer, IntConsumer closeIdle) {
        this.closeIdle = closeIdle;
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
                current = first;
                // A restarted worker has forgotten these connections. Their resets would count against the product.
                closeIdle.accept(endpoints.get(first));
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
        current = balancer.isEmpty() && node == node() ? (current + 1) % endpoints.size() : current;
    }

    @Override
    public void doubt() {
    }

    @Override
    public void served(int node) {
    }

    @Override
    public void stop() {
    }
}
