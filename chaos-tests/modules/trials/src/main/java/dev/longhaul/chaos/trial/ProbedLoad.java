package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.workload.LoadReport;
import dev.longhaul.chaos.workload.Workload;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;

/**
 * A workload whose probes answer for it when a trial asks whether clients are served. The workload itself may write too
 * rarely to tell, or be stuck in its own queue.
 */
record ProbedLoad(Load workload, Probes probes, List<String> regions) implements Load {
    @Override
    public boolean acknowledgedSince(long time) {
        return !probes.servedSince(time).isEmpty();
    }

    @Override
    public boolean everyClientAcknowledgedSince(long time) {
        return everyClientAcknowledgedSince(time, Set.of());
    }

    @Override
    public boolean everyClientAcknowledgedSince(long time, Set<String> without) {
        Set<String> served = probes.servedSince(time);
        return !served.isEmpty()
                && regions.stream().allMatch(region -> without.contains(region) || served.contains(region));
    }

    @Override
    public boolean alongside(BiConsumer<Workload, IntFunction<Transport>> task) {
        return workload.alongside(task);
    }

    @Override
    public void throttle(boolean on) {
        workload.throttle(on);
    }

    @Override
    public long unsent() {
        return workload.unsent();
    }

    @Override
    public LoadReport report() {
        return workload.report();
    }

    @Override
    public void finish() {
        workload.finish();
    }

    @Override
    public LoadReport stop() {
        return workload.stop();
    }

    @Override
    public void close() {
        workload.close();
    }
}
