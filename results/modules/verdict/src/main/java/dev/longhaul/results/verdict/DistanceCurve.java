package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.DistancePoint;
import dev.longhaul.results.figure.WriteStop;
import dev.longhaul.results.figure.run.WriteLatency;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.verdict.DistanceRule.Judged;
import dev.longhaul.results.verdict.DistanceRule.Topic;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/**
 * One candidate over a range of distances, and the distance at which it breaks. RTTs are in nanoseconds.
 *
 * @param cell the candidate in the topology that was stretched
 * @param ownRtt the longest RTT of that topology
 * @param points that topology's points, by rising RTT
 * @param elsewhere its trials in the run's other topologies. Those have other shapes, so they decide nothing here.
 */
public record DistanceCurve(Cell cell, long ownRtt, List<Judged> points, List<DistancePoint> elsewhere) {

    /**
     * How far a candidate gets.
     *
     * @param holds the longest RTT at which it holds, below any at which it breaks or may break
     * @param holdsInTrials whether trials show that, and not only the simulation
     * @param broken the first point at which it misses something
     * @param open the first point beyond {@code holds} that casts a doubt, or whose failovers prove nothing
     */
    public record Reach(OptionalLong holds, boolean holdsInTrials, Optional<Judged> broken, Optional<Judged> open) {}

    private static final Set<Criterion> NO_FAILOVER = Set.of(Criterion.ELECTS_LEADER, Criterion.WRITES_RESUME);

    public DistanceCurve {
        List<Judged> trials = points.stream().filter(one -> !one.point().simulated()).toList();
        boolean product = !cell.yardstick();
        points = points.stream().map(one -> product && one.point().simulated() ? ofTimers(one, trials) : one)
                .sorted(Comparator.comparingLong((Judged one) -> one.point().rtt())
                        .thenComparing(one -> one.point().simulated()))
                .toList();
    }

    /**
     * The built-in node with a product's timers can show that they break, but never that the product holds. Beside
     * trials, it adds only what those are too few to show: rare elections, and failovers that do not end.
     */
    private static Judged ofTimers(Judged simulation, List<Judged> trials) {
        DistancePoint point = simulation.point();
        if (trials.isEmpty()) {
            return new Judged(point, simulation.missed(), Set.of(), simulation.doubted());
        }
        boolean refuted = trials.stream()
                .anyMatch(one -> one.point().rtt() >= point.rtt() && one.holds(Topic.FAILOVER));
        List<Criterion> missed = simulation.missed().stream()
                .filter(one -> Topic.of(one) == Topic.ELECTIONS || NO_FAILOVER.contains(one) && !refuted).toList();
        Set<Topic> doubted = simulation.doubted().contains(Topic.ELECTIONS) ? Set.of(Topic.ELECTIONS) : Set.of();
        return new Judged(point, missed, Set.of(), doubted);
    }

    private static long measuredRtts(List<Judged> points) {
        return points.stream().filter(one -> !one.point().simulated()).count();
    }

    private static boolean isMeasuredProduct(Cell cell, List<Judged> points) {
        return !cell.yardstick() && measuredRtts(points) > 0;
    }

    /** Returns whether a simulated line stands for the candidate. Timers do not show how a product serves. */
    public boolean simulates(Topic topic) {
        return topic == Topic.ELECTIONS || topic == Topic.FAILOVER || !isMeasuredProduct(cell, points);
    }

    /** Returns whether trials ran at several distances. */
    public boolean isMeasured() {
        return measuredRtts(points) > 1;
    }

    /** Returns how far the candidate meets all criteria. It holds only where it has survived a failover. */
    public Reach reach() {
        return reach(one -> !one.missed().isEmpty(), one -> !one.doubted().isEmpty(), Topic.FAILOVER);
    }

    /** Returns how far the candidate meets the criteria of one chart. */
    public Reach reach(Topic topic) {
        return reach(one -> one.missed(topic).isPresent(), one -> one.doubted().contains(topic), topic);
    }

    private Reach reach(Predicate<Judged> breaks, Predicate<Judged> doubts, Topic evidence) {
        Optional<Judged> broken = points.stream().filter(breaks).findFirst();
        long limit = points.stream().filter(breaks.or(doubts)).mapToLong(one -> one.point().rtt()).min()
                .orElse(Long.MAX_VALUE);
        List<DistancePoint> holding = points.stream().filter(one -> one.tested().contains(evidence)).map(Judged::point)
                .filter(point -> point.rtt() < limit).toList();
        OptionalLong holds = holding.stream().mapToLong(DistancePoint::rtt).max();
        boolean inTrials = holding.stream().anyMatch(point -> !point.simulated() && point.rtt() == holds.getAsLong());
        Predicate<Judged> incomplete = one -> evidence == Topic.FAILOVER && one.leavesFailoverOpen();
        Optional<Judged> open = points.stream().filter(one -> one.point().rtt() > holds.orElse(-1))
                .filter(doubts.or(incomplete)).findFirst();
        return new Reach(holds, inTrials, broken, open);
    }

    /** Returns the first simulated point at which the loss of some site usually stops the writes. */
    public Optional<Judged> simulatedStop() {
        return points.stream().filter(one -> one.point().simulatedStop().filter(WriteStop::isUsual).isPresent())
                .findFirst();
    }

    /** Returns the simulated points, or those of trials, by rising RTT. */
    public List<DistancePoint> points(boolean simulated) {
        return points.stream().map(Judged::point).filter(point -> point.simulated() == simulated).toList();
    }

    /**
     * Returns the pairs of client site and leader site with the fastest and the slowest writes. All points of a curve
     * use the same pairs, so that a leader which could not be moved leaves a gap and not a dip.
     */
    public List<WriteLatency> routes(boolean simulated) {
        List<DistancePoint> all = points(simulated);
        List<WriteLatency> most = List.of();
        for (DistancePoint point : all) {
            // The own topology may have pairs that the trials at other distances leave out.
            List<WriteLatency> shared = point.figures().writeLatencies().stream().filter(route -> all.stream()
                    .anyMatch(other -> other != point && !other.writes(route).isEmpty())).toList();
            most = shared.size() >= most.size() ? shared : most;
        }
        if (most.isEmpty()) {
            most = all.stream().map(point -> point.figures().writeLatencies()).filter(routes -> !routes.isEmpty())
                    .findFirst().orElse(List.of());
        }
        return most.isEmpty() ? most : List.of(most.getFirst(), most.getLast());
    }
}
