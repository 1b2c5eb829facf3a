package dev.longhaul.results.figure;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Measurement.Impact;
import dev.longhaul.results.record.Measurement.Latency;
import dev.longhaul.results.record.Measurement.LoadStep;
import dev.longhaul.results.record.Measurement.Period;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the application measured in the valid trials of one configuration. Of repeated results, it takes the median. */
public final class ApplicationFigures {

    static final ApplicationFigures NONE = new ApplicationFigures(List.of(), Map.of(), any -> false);

    /** A shorter RTT is within a region, and too close to a node's own work to be counted. */
    private static final long CROSS_REGION = 10_000_000;
    private static final double MAX_STALLED = 0.1;

    private final List<Measurement> all;
    private final Map<String, TrialKind> kinds;
    private final Predicate<LoadStep> stalled;
    /** The same system within one region, if the run has that. */
    private Optional<ApplicationFigures> local = Optional.empty();

    /** An upper bound is all that the latency shows without a topology in one region to compare it with. */
    public record RoundTrips(long count, boolean upperBound) {}

    private ApplicationFigures(List<Measurement> all, Map<String, TrialKind> kinds, Predicate<LoadStep> stalled) {
        this.all = all;
        this.kinds = kinds;
        this.stalled = stalled;
    }

    public static ApplicationFigures of(Run run, Cell cell) {
        if (run.measurements().isEmpty()) {
            return NONE;
        }
        ApplicationFigures figures = alone(run, cell);
        figures.local = run.header().cells().stream().map(RunHeader.PlannedCell::cell)
                .filter(other -> other.system().equals(cell.system()) && isLocal(run, other) && !isLocal(run, cell))
                .map(other -> alone(run, other)).filter(other -> !other.all.isEmpty()).findFirst();
        return figures;
    }

    private static boolean isLocal(Run run, Cell cell) {
        return run.header().worlds().stream().filter(world -> world.name().equals(cell.world()))
                .flatMap(world -> world.links().stream()).allMatch(link -> 2 * link.delay() < CROSS_REGION);
    }

    private static ApplicationFigures alone(Run run, Cell cell) {
        Map<String, TrialKind> kinds = run.trials().stream().filter(trial -> trial.valid() && trial.cell().equals(cell))
                .collect(Collectors.toMap(TrialRecord::trial, TrialRecord::kind, (first, again) -> first));
        return new ApplicationFigures(
                run.measurements().stream().filter(one -> kinds.containsKey(one.trial())).toList(),
                kinds, step -> stalls(run, step) > MAX_STALLED * step.length());
    }

    private static long stalls(Run run, LoadStep step) {
        return run.events().stream().filter(event -> event.node() == RunEvent.NO_NODE
                && event.cluster().equals(step.cluster()) && event.t() >= step.t()
                && event.t() < step.t() + step.length())
                .mapToLong(event -> event instanceof RunEvent.Stall stall && stall.delaysTimers()
                        && !stall.where().equals(RunEvent.Stall.BACKLOG) ? stall.length() : 0)
                .sum();
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** Returns every line of one type. */
    public <T extends Measurement> Stream<T> lines(Class<T> type) {
        return all.stream().filter(type::isInstance).map(type::cast);
    }

    private static <T> Stream<List<T>> groups(Stream<T> items, Function<T, ?> key) {
        Map<Object, List<T>> groups = new LinkedHashMap<>();
        items.forEach(item -> groups.computeIfAbsent(key.apply(item), any -> new ArrayList<>()).add(item));
        return groups.values().stream();
    }

    private static <T> T median(List<T> items, ToLongFunction<T> value) {
        return items.stream().sorted(Comparator.comparingLong(value)).toList().get((items.size() - 1) / 2);
    }

    /** Returns the latency of each operation from each region. */
    public List<Latency> latencies() {
        return groups(lines(Latency.class), one -> List.of(one.operation(), one.mode(), one.client()))
                .map(same -> median(same, one -> one.requests().p50())).toList();
    }

    /** Returns each operation's latency from the region where it is fastest, without a load if that was measured. */
    public List<Latency> nearest() {
        Comparator<Latency> best = Comparator.comparing((Latency one) -> one.mode() != Latency.Mode.ALONE)
                .thenComparingLong(one -> one.requests().p50());
        return groups(latencies().stream().filter(one -> one.requests().succeeded() > 0), Latency::operation)
                .map(regions -> Collections.min(regions, best)).toList();
    }

    /** Returns the operation and region with the highest p99. One whose p99 is a failure comes before all others. */
    public Optional<Latency> slowest() {
        return latencies().stream().filter(one -> one.mode() == Latency.Mode.LIGHT_LOAD)
                .max(Comparator.comparing(ApplicationFigures::failsOften)
                        .thenComparingLong(one -> one.requests().p99()));
    }

    public static boolean failsOften(Latency latency) {
        return latency.requests().succeeded() == 0 || 100 * latency.requests().failed() > latency.requests().total();
    }

    /** Returns how many of the leader's round trips to its quorum fit into a latency, beyond the client's own. */
    public Optional<RoundTrips> roundTrips(Latency latency) {
        Optional<Long> work = local.stream().flatMap(figures -> figures.nearest().stream())
                .filter(one -> one.operation().equals(latency.operation())).map(one -> one.requests().p50())
                .findFirst();
        double trips = Math.max(0.0, latency.requests().p50() - latency.leaderRtt() - work.orElse(0L))
                / latency.quorumRtt();
        // Jitter can make a round trip slightly shorter than its nominal RTT.
        long count = (long) (trips + (work.isPresent() ? 0.5 : 0.1));
        return Optional.of(new RoundTrips(count, work.isEmpty() && count > 0))
                .filter(any -> latency.quorumRtt() >= CROSS_REGION);
    }

    public List<Capacity> capacities() {
        Stream<Capacity> searches = groups(lines(LoadStep.class), step -> List.of(step.trial(), step.load()))
                .map(steps -> Capacity.of(steps, stalled));
        return groups(searches, Capacity::load).map(same -> median(same, Capacity::rate))
                .map(own -> local.flatMap(figures -> figures.capacity(own.load())).map(own::beside).orElse(own))
                .toList();
    }

    public Optional<Capacity> capacity(String load) {
        return capacities().stream().filter(one -> one.load().equals(load)).findFirst();
    }

    /** Returns what all faults did to the regions that they did not isolate. */
    public Impacts impacts() {
        return new Impacts(lines(Impact.class).filter(one -> !one.isolated()).toList());
    }

    public Impacts impacts(TrialKind kind, boolean isolated) {
        return new Impacts(
                lines(Impact.class).filter(one -> one.isolated() == isolated && kinds.get(one.trial()) == kind)
                        .toList());
    }

    FigureValue throughput() {
        return capacity(Measurement.MIX).map(mix -> FigureValue
                .of(Impacts.sample(new Period(mix.rate(), mix.lowerBound())), Math.max(1, mix.requests()))
                .with(mix.lowerBound() ? "lower bound" : "")).orElse(FigureValue.NONE);
    }

    FigureValue slowestP99() {
        return slowest().filter(one -> one.requests().succeeded() > 0)
                .map(one -> FigureValue.of(Impacts.sample(new Period(one.requests().p99(), failsOften(one))),
                        one.requests().total()).with(one.operation() + " from " + one.client()))
                .orElse(FigureValue.NONE);
    }
}
