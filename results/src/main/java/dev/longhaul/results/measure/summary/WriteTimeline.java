package dev.longhaul.results.measure.summary;

import dev.longhaul.results.measure.Availability;
import dev.longhaul.results.measure.Lateness;
import dev.longhaul.results.measure.ServedWindows;
import dev.longhaul.results.measure.Span;
import dev.longhaul.results.measure.TrialResult;
import dev.longhaul.results.measure.WriteOutage;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * The writes of one trial around its fault. Times are nanoseconds since the start of the run.
 *
 * @param from the start of the first availability window; a later window starts exactly at the fault
 */
@API(status = API.Status.INTERNAL)
public record WriteTimeline(long from, long to, List<Client> clients) {
    private static final long BEFORE_FAULT = 2_000_000_000L;
    private static final long LONGEST = 100_000 * Availability.WINDOW;

    /**
     * The writes of one client region.
     *
     * @param isolated whether the fault partitioned the region together with the leader
     * @param available for each window, whether writes succeeded in it
     * @param gap the longest write gap that the fault caused
     */
    public record Client(String region, boolean isolated, List<Operation> writes, boolean[] available,
            Optional<WriteOutage> gap) {
        public long acknowledged() {
            return writes.stream().filter(write -> write.outcome() == Operation.Outcome.OK).count();
        }
    }

    /** Returns the timeline, or nothing if the trial had no fault or no writes. A schedule is covered whole. */
    public static Optional<WriteTimeline> of(Run run, TrialResult trial) {
        List<Operation> cluster = run.operations().stream()
                .filter(op -> op.cluster().equals(trial.trial().cluster()) && op.writes())
                .sorted(Comparator.comparingLong(Operation::t)).toList();
        List<Operation> writes = cluster.stream().filter(op -> op.trial().equals(trial.trial().trial())).toList();
        boolean schedule = trial.trial().kind() == TrialKind.SCHEDULE;
        if (writes.isEmpty() || (schedule ? trial.trial().phases().from() == 0 : trial.fault().isEmpty())) {
            return Optional.empty();
        }
        long fault = schedule ? trial.trial().phases().from() : trial.fault().get().inEffect();
        long lead = schedule ? 0 : Math.max(0, Math.min(BEFORE_FAULT, fault - writes.get(0).t()));
        long from = fault - lead / Availability.WINDOW * Availability.WINDOW;
        long to = trial.trial().phases().to() > fault ? trial.trial().phases().to() : from + 2 * BEFORE_FAULT;
        Lateness lateness = Lateness.of(run);
        List<Client> clients = new ArrayList<>();
        writes.stream().filter(op -> op.t() >= from && op.t() < to)
                .collect(Collectors.groupingBy(Operation::client, TreeMap::new, Collectors.toList()))
                .forEach((region, shown) -> {
                    // The region's writes in all trials of the cluster tell how long a write usually takes.
                    List<Operation> all = cluster.stream().filter(op -> op.client().equals(region)).toList();
                    List<Operation> begun = all.stream().filter(op -> op.t() < to).toList();
                    long usual = ServedWindows.usual(all);
                    clients.add(new Client(region, trial.cutOffClients().contains(region), shown,
                            ServedWindows.of(begun, span(from, to), usual, lateness).served(),
                            ServedWindows.of(begun, span(fault, to), usual, lateness).longest()));
                });
        return clients.isEmpty() ? Optional.empty() : Optional.of(new WriteTimeline(from, to, clients));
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
