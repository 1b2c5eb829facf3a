package dev.longhaul.results.figure;

import dev.longhaul.results.figure.downtime.Cause;
import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.downtime.Lateness;
import dev.longhaul.results.figure.downtime.Requests;
import dev.longhaul.results.figure.downtime.Timelines;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.figure.trial.Availability;
import dev.longhaul.results.figure.trial.ServedWindows;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.figure.trial.WriteOutage;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongToIntFunction;
import java.util.stream.Collectors;

/**
 * The writes of one trial around its fault. Times are nanoseconds since the start of the run.
 *
 * @param from the start of the first availability window; a later window starts exactly at the fault
 * @param probed whether the writes are probes; the gap of each client is then its write downtime
 */
public record WriteTimeline(long from, long to, List<Client> clients, boolean probed) {
    private static final long BEFORE_FAULT = 2_000_000_000L;
    private static final long LONGEST = 100_000 * Availability.WINDOW;

    /**
     * The writes of one client region.
     *
     * @param isolated whether the fault partitioned the region together with the leader
     * @param available for each window, whether writes succeeded in it
     * @param gap the longest write gap that the fault caused
     * @param hidden whether Longhaul's own delays make up most of the gap, which is then left out
     */
    public record Client(String region, boolean isolated, List<Operation> writes, boolean[] available,
            Optional<WriteOutage> gap, boolean hidden) {
        public long acknowledged() {
            return writes.stream().filter(write -> write.outcome() == Operation.Outcome.OK).count();
        }
    }

    /** Returns the timeline, or nothing if the trial had no fault or no writes. A schedule is covered whole. */
    public static Optional<WriteTimeline> of(Run run, TrialResult trial) {
        List<Operation> cluster = run.operations().stream()
                .filter(op -> op.cluster().equals(trial.trial().cluster()) && op.writes())
                .sorted(Comparator.comparingLong(Operation::t)).toList();
        Downtime log = Timelines.of(run).of(trial.trial());
        List<Operation> writes = Requests.select(log.requests(), true);
        boolean schedule = trial.trial().kind() == TrialKind.SCHEDULE;
        if (writes.isEmpty() || (schedule ? trial.trial().phases().from() == 0 : trial.fault().isEmpty())) {
            return Optional.empty();
        }
        long fault = schedule ? trial.trial().phases().from() : trial.fault().get().inEffect();
        long lead = schedule ? 0 : Math.max(0, Math.min(BEFORE_FAULT, fault - writes.get(0).t()));
        long from = fault - lead / Availability.WINDOW * Availability.WINDOW;
        long end = log.outages().stream().filter(outage -> outage.is(Cause.Type.HEAL))
                .mapToLong(outage -> outage.span().to() + BEFORE_FAULT).reduce(trial.trial().phases().to(), Math::max);
        long to = end > fault ? end : from + 2 * BEFORE_FAULT;
        Lateness lateness = Lateness.of(run);
        List<Client> clients = new ArrayList<>();
        writes.stream().filter(op -> op.t() >= from && op.t() < to)
                .collect(Collectors.groupingBy(Operation::client, TreeMap::new, Collectors.toList()))
                .forEach((region, shown) -> {
                    if (log.probed()) {
                        clients.add(probed(trial, log, shown, span(from, to)));
                        return;
                    }
                    // The region's writes in all trials of the cluster tell how long a write usually takes.
                    List<Operation> all = cluster.stream().filter(op -> op.client().equals(region)).toList();
                    List<Operation> begun = all.stream().filter(op -> op.t() < to).toList();
                    long usual = ServedWindows.usual(all);
                    clients.add(new Client(region, trial.cutOffClients().contains(region), shown,
                            ServedWindows.of(begun, span(from, to), usual, lateness).served(),
                            ServedWindows.of(begun, span(fault, to), usual, lateness).longest(), false));
                });
        return clients.isEmpty() ? Optional.empty() : Optional.of(new WriteTimeline(from, to, clients, log.probed()));
    }

    private static Client probed(TrialResult trial, Downtime downtime, List<Operation> shown, Span span) {
        String region = shown.get(0).client();
        boolean isolated = trial.cutOffClients().contains(region) && trial.trial().kind() != TrialKind.SCHEDULE;
        boolean[] available = new boolean[(int) (span.length() / Availability.WINDOW)];
        Arrays.fill(available, true);
        LongToIntFunction window = time -> (int) Math.max(0,
                Math.min(available.length, (time - span.from()) / Availability.WINDOW));
        downtime.outages().stream().filter(outage -> outage.writes() && outage.client().equals(region))
                .forEach(outage -> Arrays.fill(available, window.applyAsInt(outage.span().from()),
                        window.applyAsInt(outage.span().to()), false));
        Optional<Wait> longest = downtime.region(region, true)
                .flatMap(one -> isolated ? one.isolated() : one.connected());
        return new Client(region, isolated, shown, available,
                longest.filter(wait -> wait.least() > 0 && !wait.untold())
                        .map(wait -> new WriteOutage(0, wait.most(), wait.late(), wait.over())),
                longest.filter(Wait::untold).isPresent());
    }

    private static Span span(long from, long to) {
        return new Span(from, Math.min(to, from + LONGEST));
    }

    /** Returns the region with the longest write gap, among those that could reach a quorum. */
    public Optional<Client> worst() {
        return clients.stream().filter(client -> !client.isolated() && client.gap().isPresent())
                .max(Comparator.comparingLong(client -> client.gap().orElseThrow().length()));
    }
}
