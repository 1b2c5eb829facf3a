package dev.longhaul.chaos.workload;

import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * Stays with one endpoint until a request to it fails, and then moves to the next, like a driver with a list of hosts.
 * It never holds a request back and never repeats one, so the downtime that a client sees is the system's alone.
 * With a balancer, it always uses the first endpoint that works.
 */
final class EndpointAim implements NodeChooser {
    private final List<Integer> endpoints;
    private final Optional<IntPredicate> balancer;
    private int current;

    EndpointAim(List<Integer> endpoints, Optional<IntPredicate> balancer) {
        this.balancer = balancer;
        this.endpoints = endpoints;
    }

    @Override
    public void start() {
    }

    @Override
    public int node() {
        return balancer.isEmpty()
                ? endpoints.get(current)
                : endpoints.stream().filter(balancer.get()::test).findFirst().orElse(endpoints.get(0));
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
        current = node == node() ? (current + 1) % endpoints.size() : current;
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
