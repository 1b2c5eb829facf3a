package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.CpuTicks;
import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.workload.LoadReport.ClientReport;
import dev.longhaul.chaos.workload.Mix;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.Measurement.LoadStep;
import dev.longhaul.results.record.Measurement.SustainedLoad.Attempt;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Sends writes, reads and logins at a fixed rate for some seconds, and measures whether a cluster keeps up. */
final class LoadAttempt {
    /** Like those of the probes, the writes rarely meet on one key. */
    private static final int KEYS = 1000;
    private static final String READ_PREFIX = "load-read-";
    private static final long MAX_WARM_UP = 3 * Trials.SECOND;
    /** The waits are compared by thirds of the attempt. A third's median of this many slices ignores one stall. */
    private static final int SLICES_PER_THIRD = 4;
    /** Waits are level if they grow by less than this share of the attempt. That shows an overload of 1.5%. */
    private static final double LEVEL = 0.01;
    /** The place of the logins among a region's tallies, after its writes and reads. */
    private static final int LOGINS = 2;

    private final Cluster cluster;
    private final Trials trials;
    private final Supplier<CpuTicks> cpu;
    private int started;

    /** The requests per second of each region. */
    record Rates(double writes, double reads, double logins) {}

    /** An attempt, and the busy share of the host's CPUs during it. */
    record Result(Attempt attempt, double hostLoad) {}

    LoadAttempt(Cluster cluster, Trials trials, Supplier<CpuTicks> cpu) {
        this.cluster = cluster;
        this.trials = trials;
        this.cpu = cpu;
    }

    /** Returns the nanoseconds that an attempt takes with its warm-up. */
    static long estimate(long window, boolean strict) {
        return window + warmUp(window, strict);
    }

    private static long warmUp(long window, boolean strict) {
        return strict ? Math.min(MAX_WARM_UP, window / 2) : window / 2;
    }

    /** Returns whether a write was acknowledged within {@code limit} nanoseconds. */
    boolean writeKeyToRead(double rate, long limit) {
        try (Load load = cluster.start(requests(rate, true, 1, READ_PREFIX))) {
            return cluster.await(cluster.now() + limit, _ -> load.acknowledgedSince(0));
        }
    }

    private Workload requests(double rate, boolean writes, int keys, String prefix) {
        return new Workload(rate, writes ? 1 : 0, 0, keys, 0, trials.workload().opTimeout(), prefix);
    }

    private Workload logins(double rate, String prefix) {
        return requests(rate, true, KEYS, prefix).withMix(new Mix(Map.of(Mix.Share.LOGIN, 1.0)));
    }

    /**
     * After the warm-up, a system that keeps up answers as many requests as arrive, however long each takes.
     *
     * @param total the requests per second of all regions, for the record
     * @param strict whether nearly all requests must be served, and with level waits
     */
    Result run(double total, Rates rates, long window, boolean strict) {
        String prefix = "load" + started++ + "-";
        try (Load logins = rates.logins > 0 ? cluster.start(logins(rates.logins, prefix + "login-")) : null;
                Load writes = cluster.start(requests(rates.writes, true, KEYS, prefix));
                Load reads = cluster.start(requests(rates.reads, false, 1, READ_PREFIX))) {
            List<Load> loads = logins == null ? List.of(writes, reads) : List.of(writes, reads, logins);
            cluster.await(cluster.now() + window, _ -> writes.everyClientAcknowledgedSince(0));
            cluster.advanceTo(cluster.now() + warmUp(window, strict));
            long begun = cluster.now();
            CpuTicks ticks = cpu.get();
            List<List<ClientReport>> reports = new ArrayList<>();
            for (int slice = 0; slice <= 3 * SLICES_PER_THIRD; slice++) {
                cluster.advanceTo(Math.max(cluster.now(), begun + window * slice / (3 * SLICES_PER_THIRD)));
                reports.add(loads.stream().flatMap(load -> load.report().clients().stream()).toList());
            }
            CpuTicks spent = cpu.get().since(ticks);
            // Without /proc, there are no ticks.
            double busy = spent.total() > 0 ? spent.busy() : 0;
            List<Tally> tallies = IntStream.range(0, reports.getFirst().size())
                    .mapToObj(client -> new Tally(reports.stream().map(all -> all.get(client)).toList())).toList();
            return new Result(judge(total, tallies, busy > LoadStep.SATURATED, window, strict), busy);
        }
    }

    /** A region's own server can be overloaded while the total looks healthy. */
    private static Attempt judge(double total, List<Tally> tallies, boolean busy, long window, boolean strict) {
        List<String> lagging = new ArrayList<>();
        long worstGrowth = 0;
        for (String region : tallies.stream().map(Tally::region).distinct().toList()) {
            List<Tally> own = tallies.stream().filter(tally -> tally.region().equals(region)).toList();
            long sent = sum(own, ClientReport::started);
            long served = sum(own, ClientReport::acknowledged);
            long growth = own.stream().mapToLong(Tally::growth).max().orElseThrow();
            boolean grows = strict && growth > LEVEL * window;
            boolean servesEnough = strict ? Attempt.servesNearlyAll(sent, served) : Attempt.keepsUp(sent, served);
            // Logins can be too few to show in the region's total.
            boolean failsLogins = strict && own.size() > LOGINS && own.get(LOGINS).mostlyFailed();
            if (grows || !servesEnough || failsLogins) {
                lagging.add(region);
            }
            if (grows) {
                worstGrowth = Math.max(worstGrowth, growth);
            }
        }
        boolean clientLimited = tallies.stream().anyMatch(Tally::lackedConnections);
        return new Attempt(total, sum(tallies, ClientReport::started), sum(tallies, ClientReport::acknowledged), busy,
                lagging, worstGrowth, clientLimited);
    }

    private static long sum(List<Tally> tallies, ToLongFunction<ClientReport> count) {
        return tallies.stream().mapToLong(tally -> tally.between(0, 3 * SLICES_PER_THIRD, count)).sum();
    }

    /** The counters of one region's writes, reads or logins, at the start of an attempt and after each slice. */
    private record Tally(List<ClientReport> reports) {
        String region() {
            return reports.getFirst().region();
        }

        long between(int from, int to, ToLongFunction<ClientReport> count) {
            return count.applyAsLong(reports.get(to)) - count.applyAsLong(reports.get(from));
        }

        boolean mostlyFailed() {
            int last = reports.size() - 1;
            long failed = between(0, last, report -> report.refused() + report.unknown());
            return failed > 1 && failed > between(0, last, ClientReport::acknowledged);
        }

        /** An overloaded product also uses up the connections, but only after its waits have grown. */
        boolean lackedConnections() {
            return between(0, 1, ClientReport::queued) > 0;
        }

        /** Returns the growth of the waits from the first third to the last; 0 unless each third is slower. */
        long growth() {
            OptionalLong first = typicalWait(0);
            OptionalLong middle = typicalWait(1);
            OptionalLong last = typicalWait(2);
            if (first.isEmpty() || middle.isEmpty() || last.isEmpty()) {
                return 0;
            }
            boolean rises = first.getAsLong() < middle.getAsLong() && middle.getAsLong() < last.getAsLong();
            return rises ? last.getAsLong() - first.getAsLong() : 0;
        }

        private OptionalLong typicalWait(int third) {
            long[] means = IntStream.range(third * SLICES_PER_THIRD, (third + 1) * SLICES_PER_THIRD)
                    .filter(slice -> between(slice, slice + 1, ClientReport::acknowledged) > 0)
                    .mapToLong(slice -> between(slice, slice + 1, ClientReport::waited)
                            / between(slice, slice + 1, ClientReport::acknowledged))
                    .sorted().toArray();
            return means.length == 0 ? OptionalLong.empty() : OptionalLong.of(means[(means.length - 1) / 2]);
        }
    }
}
