package dev.longhaul.chaos.client;

/** Changes how another transport sends requests, and passes everything else on. */
public abstract class ForwardingTransport implements Transport {
    private final Transport next;

    public ForwardingTransport(Transport next) {
        this.next = next;
    }

    public abstract Handle intercept(int node, Call call, long patience, Exchange exchange, boolean newConnection);

    public final Handle forward(int node, Call call, long patience, Exchange exchange, boolean newConnection) {
        return newConnection
                ? next.sendOnNewConnection(node, call, patience, exchange)
                : next.send(node, call, patience, exchange);
    }

    @Override
    public final Handle send(int node, Call call, long patience, Exchange exchange) {
        return intercept(node, call, patience, exchange, false);
    }

    @Override
    public final Handle sendOnNewConnection(int node, Call call, long patience, Exchange exchange) {
        return intercept(node, call, patience, exchange, true);
    }

    @Override
    public long now() {
        return next.now();
    }

    @Override
    public Handle schedule(long delay, Runnable action) {
        return next.schedule(delay, action);
    }

    @Override
    public boolean full(int node) {
        return next.full(node);
    }

    @Override
    public boolean controlsConnections() {
        return next.controlsConnections();
    }

    @Override
    public boolean connectsEachTime() {
        return next.connectsEachTime();
    }

    @Override
    public void closeIdle(int node) {
        next.closeIdle(node);
    }

    @Override
    public void allowForwarding() {
        next.allowForwarding();
    }

    @Override
    public void prepareForLoad(long lifetime) {
        next.prepareForLoad(lifetime);
    }

    @Override
    public void stream(int node, Call call, Exchange exchange) {
        next.stream(node, call, exchange);
    }

    @Override
    public void end() {
        next.end();
    }
}
