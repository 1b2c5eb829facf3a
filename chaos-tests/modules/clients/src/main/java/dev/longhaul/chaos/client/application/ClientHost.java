package dev.longhaul.chaos.client.application;

import dev.longhaul.chaos.client.CpuTicks;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.RunLine;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What a cluster provides to an application's clients.
 *
 * @param thread the thread on which the transports run
 * @param keyPrefix unique to the run
 * @param measured the cluster's measurements so far; only the trial's thread uses the list
 */
public record ClientHost(LoadSite site, Transport.Maker transports, Executor thread, String keyPrefix,
        Supplier<CpuTicks> cpu, Consumer<RunLine> sink, List<Measurement> measured) {

    public void record(Measurement measurement) {
        measured.add(measurement);
        sink.accept(measurement);
    }

    /** Returns the busy share of the host's CPUs since a reading, or -1 if it is unknown. */
    double cpuSince(CpuTicks start) {
        CpuTicks used = cpu.get().since(start);
        return used.total() == 0 ? -1 : used.busy();
    }
}
