package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.results.figure.downtime.FailureReasons;
import dev.longhaul.results.figure.downtime.Timeline;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Reason;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows whether a cluster serves its probes before any fault. If not, the file or the rate is the likelier cause. */
public final class FirstProbes {
    private static final long LIMIT = 45 * Trials.SECOND;
    private static final long MIN_TRY = 4 * Trials.SECOND;
    /** After a failure, this many probes must show that the cluster works. */
    private static final int SAMPLE = 20;
    /** The standard deviations by which the failures must exceed the highest background rate. */
    private static final double MARGIN = 1.5;
    /** A backlog outlasts the overload that caused it, so the host may be idle again while requests still time out. */
    private static final double MAX_BUSY_SHARE = 0.1;

    private final Cluster cluster;
    private final Probes probes;
    final long begun;
    private final ClusterView atStart;
    private int polls;
    private int busyPolls;

    /** Call this when the probes have just started. */
    FirstProbes(Cluster cluster, Probes probes) {
        this.cluster = cluster;
        this.probes = probes;
        begun = cluster.now();
        atStart = cluster.view();
    }

    /**
     * Sends the probes and the workload of a fault trial for a few seconds, and describes each region's results.
     *
     * @throws DescriptorFailure if they keep failing
     */
    public static void show(Cluster cluster, RunConfig config, Consumer<String> passed,
            Consumer<String> warned) {
        double rate = config.values().find(Settings.PROBE_RATE).orElse(0.0);
        if (rate == 0 || cluster.probes().isEmpty()) {
            return;
        }
        Probes probes = cluster.probes().orElseThrow();
        probes.start(new Probes.Plan(rate, config.workload().opTimeout(), true, true, 0));
        Load load = cluster.start(config.workload().withKeyPrefix("probed-"));
        try {
            FirstProbes first = new FirstProbes(cluster, probes);
            cluster.advanceTo(cluster.now() + MIN_TRY);
            first.poll(() -> probes.isPrepared() && first.works());
            Stream.concat(probes.since(0).stream(), probes.occasionalSince(0).stream())
                    .filter(probe -> probe.end() != Probes.OPEN)
                    .collect(Collectors.groupingBy(Probe::client, TreeMap::new, Collectors.toList()))
                    .forEach((region, own) -> (failures(own) == 0 ? passed : warned).accept("probes from " + region
                            + " at -Dprobe.rate=" + Numbers.significant(rate) + ": " + describe(own)));
            first.require();
        } finally {
            load.close();
            ProbeWatch.await(cluster, probes.stop());
        }
    }

    private static String describe(List<Probe> ofRegion) {
        return ofRegion.stream()
                .collect(Collectors.groupingBy(probe -> probe.kind().series(), TreeMap::new, Collectors.toList()))
                .entrySet().stream().map(kind -> describe(kind.getKey(), kind.getValue()))
                .collect(Collectors.joining(", "));
    }

    private static String describe(Probe.Kind kind, List<Probe> own) {
        Optional<String> latency = Sample.of(own.stream().filter(probe -> probe.result() == Probe.Result.OK)
                .mapToLong(probe -> probe.end() - probe.t())).median().map(median -> Numbers.duration(median.value()));
        return ProbeText.requests(kind) + latency.map(time -> " " + time).orElse("") + (failures(own) == 0
                ? ""
                : " (" + failures(own) + " of " + own.size() + " failed: " + FailureReasons.commonest(own.stream())
                        + ")");
    }

    /**
     * Waits until the probes succeed. A busy host and a cluster that keeps losing its leader are left to the trials.
     *
     * @throws DescriptorFailure if they have kept failing since their start
     */
    void require() {
        poll(this::works);
        ClusterView view = cluster.view();
        boolean stable = view.isLeaderless() || view.recognisedLeader().isPresent()
                && (atStart.recognisedLeader().isEmpty() || atStart.recognisedTerm() == view.recognisedTerm());
        Optional<List<Probe>> worst = series().filter(FirstProbes::keepsFailing)
                .max(Comparator.comparingDouble(FirstProbes::share));
        boolean busy = busyPolls > MAX_BUSY_SHARE * polls || probes.isHostBusy();
        if (!works() && worst.isPresent() && stable && !busy) {
            Probe first = worst.get().get(0);
            throw new DescriptorFailure(Reason.own("requests fail without a fault, so Longhaul injected none. ")
                    .quoting("Of "
                            + worst.get().size() + " probe " + ProbeText.requests(first.kind().series()) + " from "
                            + first.client() + ", " + failures(worst.get()) + " failed, mostly with '"
                            + FailureReasons.commonest(worst.get().stream())
                            + "'. Check the file's requests and token, or"
                            + " lower -Dprobe.rate, -Dclient.rate or -Dconcurrency. If a new key is costly,"
                            + " add 'declare'"));
        }
    }

    private void poll(BooleanSupplier goal) {
        while (cluster.now() < begun + LIMIT && !goal.getAsBoolean()) {
            cluster.advanceTo(cluster.now() + probes.plan().interval() / 2);
            polls++;
            busyPolls += probes.isHostBusy() ? 1 : 0;
        }
    }

    /** Returns the ended writes and the ended reads of each region. */
    private Stream<List<Probe>> series() {
        return probes.since(begun).stream().filter(probe -> probe.end() != Probes.OPEN)
                .collect(Collectors.groupingBy(probe -> probe.client() + probe.writes(), TreeMap::new,
                        Collectors.toList()))
                .values().stream();
    }

    private boolean works() {
        long expected = cluster.world().clients().stream().distinct().count() * (probes.plan().writes() ? 2 : 1);
        return expected == series().filter(own -> failures(own) == 0
                ? own.size() >= Probe.CYCLE
                : own.size() >= SAMPLE && share(own.subList(own.size() - SAMPLE, own.size())) < Timeline.MAX_ERRORS)
                .count();
    }

    private static boolean keepsFailing(List<Probe> own) {
        int size = own.size();
        double expected = Timeline.MAX_ERRORS * size;
        return failures(own) > expected + MARGIN * Math.sqrt(expected * (1 - Timeline.MAX_ERRORS))
                && share(own.subList(0, size / 2)) > Timeline.MAX_ERRORS
                && share(own.subList(2 * size / 3, size)) > Timeline.MAX_ERRORS;
    }

    private static long failures(List<Probe> own) {
        return own.stream().filter(probe -> probe.result() == Probe.Result.FAILED).count();
    }

    private static double share(List<Probe> own) {
        return (double) failures(own) / own.size();
    }
}
