package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Journal;
import dev.longhaul.chaos.cluster.runtime.NodeRuntime;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.results.record.Reason;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Injects disk faults into a product from outside. A fault counts only on the nodes whose calls it has changed. */
final class ProductDisks implements AutoCloseable {
    /** A node may still be exiting after a failed or stalled call, and the heal must then restart it. */
    private static final long EXIT_WITHIN = TimeUnit.SECONDS.toNanos(3);

    private final long origin;
    private final Journal journal;
    private final List<ProductDisk> disks;
    /** By the {@link Effect#firstCall()} of the fault, and then by node. */
    private final Map<Long, Map<Integer, ProductDisk.Active>> active = new ConcurrentHashMap<>();

    ProductDisks(NodeRuntime runtime, int nodes, long origin, Journal journal) {
        this.origin = origin;
        this.journal = journal;
        disks = IntStream.range(0, nodes)
                .mapToObj(node -> new ProductDisk(runtime, node, () -> journal.view().node(node).up())).toList();
    }

    private long now() {
        return System.nanoTime() - origin;
    }

    Effect begin(Fault fault, List<Integer> targets, long planned) {
        List<Integer> running = targets.stream().filter(node -> journal.view().node(node).up()).toList();
        if (running.isEmpty()) {
            return Effect.none(fault, targets, planned, Reason.own("no target process was running"));
        }
        Map<Integer, ProductDisk.Active> begun = new LinkedHashMap<>();
        try {
            running.forEach(node -> disks.get(node).prepare());
            long firstCall = now();
            running.forEach(node -> begun.put(node, disks.get(node).begin(fault)));
            active.put(firstCall, begun);
            return new Effect(fault, running, planned, firstCall, now(), 0, 0, "the disk injector is attached");
        } catch (ClusterFailure unavailable) {
            begun.forEach((node, one) -> disks.get(node).end(one));
            return Effect.none(fault, targets, planned, Reason.quoted(unavailable.getMessage()));
        }
    }

    /** Returns the healed effect, or one that did not {@link Effect#tookEffect() take effect} after all. */
    Effect end(Effect effect) {
        long begun = now();
        Map<Integer, ProductDisk.Active> ended = active.remove(effect.firstCall());
        if (ended == null) {
            return effect.healed(effect.healBegun(), begun, "the disk is back to normal");
        }
        ended.forEach((node, one) -> disks.get(node).end(one));
        long healed = now();
        List<Integer> hit = effect.nodes().stream().filter(node -> ended.get(node).hits.get() > 0).toList();
        String proof = effect.nodes().stream().map(node -> "node " + node + ": " + evidence(ended.get(node)))
                .collect(Collectors.joining("; "));
        if (effect.fault().kind() != FaultKind.DISK_SLOW) {
            hit.forEach(node -> journal.await(healed + EXIT_WITHIN,
                    view -> !view.node(node).up()));
        }
        return hit.isEmpty() || ended.values().stream().anyMatch(one -> !one.lapse.isEmpty())
                ? Effect.none(effect.fault(), effect.nodes(), effect.planned(), Reason.quoted(proof))
                : new Effect(effect.fault(), hit, effect.planned(), effect.firstCall(), effect.inEffect(), begun,
                        healed, proof);
    }

    private static boolean fails(Fault fault) {
        return fault.kind() == FaultKind.DISK_FULL || fault.kind() == FaultKind.DISK_ERROR;
    }

    private static String evidence(ProductDisk.Active one) {
        long hits = one.hits.get();
        if (!one.lapse.isEmpty()) {
            return one.lapse;
        }
        if (hits == 0) {
            return "no file was " + (fails(one.fault) ? "written" : "synced") + " during the fault. Add writes,"
                    + " lengthen the fault, or check that the product persists its data";
        }
        return hits + (hits == 1 ? " call " : " calls ") + (fails(one.fault) ? "failed" : "held") + ", first "
                + one.firstCall;
    }

    @Override
    public void close() {
        disks.forEach(ProductDisk::close);
    }
}
