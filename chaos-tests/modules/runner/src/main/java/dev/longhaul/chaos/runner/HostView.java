package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.runner.host.CpuStarvation.Totals;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * What the clusters' threads know about the load of the host.
 *
 * @param overloads a cluster's view of the totals, as they were a number of nanoseconds ago
 * @param cpuTime the CPU nanoseconds that a cluster has used, if they are known
 * @param busy whether other programs can explain a failed link calibration
 */
record HostView(Function<String, LongFunction<Totals>> overloads, Function<String, OptionalLong> cpuTime,
        BooleanSupplier busy) {}
