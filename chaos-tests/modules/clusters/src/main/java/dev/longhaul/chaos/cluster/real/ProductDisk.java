package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.aim.BentNode;
import dev.longhaul.chaos.cluster.runtime.NodeRuntime;
import dev.longhaul.chaos.container.DiskInjector;
import dev.longhaul.chaos.fault.Fault;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** The disk faults of one node of a product. An injector runs only while a fault is active. */
final class ProductDisk implements AutoCloseable {
    private static final long CHECK_MILLIS = 200;
    /** Longer than the longest wait of a Compose service for its restart, during which no injector can start. */
    private static final long LONGEST_LAPSE = TimeUnit.SECONDS.toNanos(10);

    private final NodeRuntime runtime;
    private final int node;
    private final BooleanSupplier up;
    private final List<Active> faults = new CopyOnWriteArrayList<>();
    private Optional<DiskInjector> injector = Optional.empty();
    private long lastInOrder;
    private boolean closed;

    /** One fault, and the evidence that the node has met it. Times are {@link System#nanoTime()}. */
    static final class Active {
        final Fault fault;
        final AtomicLong hits = new AtomicLong();
        volatile String firstCall = "";
        /** Why the fault was absent from a running node; empty if it never was. */
        volatile String lapse = "";

        Active(Fault fault) {
            this.fault = fault;
        }
    }

    ProductDisk(NodeRuntime runtime, int node, BooleanSupplier up) {
        this.runtime = runtime;
        this.node = node;
        this.up = up;
    }

    /** Starts the injector. This takes far longer than {@link #begin}, and does not affect the node. */
    synchronized void prepare() {
        if (closed || !up.getAsBoolean()) {
            throw new ClusterFailure("the node is not running");
        }
        if (running().isEmpty()) {
            injector = Optional.of(runtime.diskInjector(node, this::hit));
        }
    }

    private void hit(String kind, String call) {
        for (Active active : faults) {
            if (active.fault.kind().text().equals(kind)) {
                if (active.hits.get() == 0) {
                    active.firstCall = call;
                }
                active.hits.incrementAndGet();
            }
        }
    }

    synchronized Active begin(Fault fault) {
        Active active = new Active(fault);
        prepare();
        faults.add(active);
        try {
            send();
        } catch (ClusterFailure failed) {
            faults.remove(active);
            throw failed;
        }
        keep(active);
        return active;
    }

    private void send() {
        List<Fault> all = faults.stream().map(active -> active.fault).toList();
        ClusterFailure.ofEngine(() -> injector.orElseThrow().set(BentNode.of(0, all).delay(),
                all.stream().map(fault -> fault.kind().text()).toList()));
    }

    /** Injects the faults again after each restart of the node, for as long as this one is active. */
    private synchronized void keep(Active active) {
        if (closed || !faults.contains(active)) {
            return;
        }
        try {
            if (running().isEmpty() && up.getAsBoolean()) {
                prepare();
                send();
            }
            lastInOrder = System.nanoTime();
        } catch (ClusterFailure failed) {
            injector = Optional.empty();
            if (System.nanoTime() - lastInOrder > LONGEST_LAPSE) {
                active.lapse = failed.getMessage();
            }
        }
        CompletableFuture.delayedExecutor(CHECK_MILLIS, TimeUnit.MILLISECONDS).execute(() -> keep(active));
    }

    /** Returns the injector if it runs. If it has given up, its error goes to the faults that it had. */
    private Optional<DiskInjector> running() {
        if (injector.isPresent() && !injector.get().running()) {
            injector.map(DiskInjector::error).filter(error -> !error.isEmpty())
                    .ifPresent(error -> faults.forEach(active -> active.lapse = error));
            injector = Optional.empty();
        }
        return injector;
    }

    synchronized void end(Active active) {
        boolean injecting = running().isPresent();
        faults.remove(active);
        try {
            if (injecting) {
                send();
            }
        } catch (ClusterFailure ended) {
            // The fault has ended with the injector.
        }
        injector = injector.filter(any -> !faults.isEmpty());
    }

    @Override
    public synchronized void close() {
        closed = true;
        injector.ifPresent(DiskInjector::close);
    }
}
