package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.regions.Distances;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.election.QuorumRtts;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The trials that measure one cluster at other distances. A partition moves the leader, so all writes come first: at
 * each distance with the leader far from the clients, and then with it near them. The partitions
 * hit the site whose loss leaves the longest RTT to a quorum.
 *
 * @param own the trials of the cluster's own topology, whose settings list the distances
 */
public record DistanceTrials(Trials own) {

    /**
     * One trial.
     *
     * @param rtt the longest RTT between two sites, in nanoseconds
     * @param leader the node that must lead, or {@link TrialType#ON_LEADER}
     */
    public record Point(long rtt, TrialKind kind, int leader) {}

    /** Returns the trials in the order in which they run. */
    public List<Point> points() {
        List<Long> rtts = own.settings().find(Settings.DISTANCES).orElse(List.of());
        List<Point> points = new ArrayList<>();
        for (int leader : rtts.isEmpty() ? List.<Integer>of() : leaders(at(rtts.getLast()))) {
            rtts.forEach(rtt -> points.add(new Point(rtt, TrialKind.WRITES, leader)));
        }
        for (int round = 0; round < partitions(); round++) {
            rtts.forEach(rtt -> points.add(new Point(rtt, TrialKind.CUT_OFF, TrialType.ON_LEADER)));
        }
        return points;
    }

    /** A study spends its time on the verdict. */
    private long partitions() {
        return own.settings().has(Settings.STUDY)
                ? 1
                : own.settings().find(Settings.TRIALS).orElse((long) LeaderFault.DEFAULT_TRIALS);
    }

    /** Returns the leaders of the slowest and of the fastest writes, if Longhaul can choose the leader. */
    private static List<Integer> leaders(Trials trials) {
        if (!trials.rotatesLeader()) {
            return List.of(TrialType.ON_LEADER);
        }
        World world = trials.world();
        Function<Integer, LongStream> bounds = leader -> IntStream.range(0, world.clients().size())
                .mapToLong(client -> world.writeBound(client, leader));
        List<Integer> voters = world.nodesWith(NodeRole.VOTER);
        int near = Collections.min(voters, Comparator.comparingLong(node -> bounds.apply(node).min().orElseThrow()));
        int far = Collections.max(voters, Comparator.comparingLong(node -> bounds.apply(node).max().orElseThrow()));
        return near == far ? List.of(near) : List.of(far, near);
    }

    /** Returns the trials at one distance. The cluster's own trials have already watched what follows a heal. */
    public Trials at(long rtt) {
        return new Trials(own.timeouts(), Distances.at(own.world(), rtt), own.clients(), own.workload(), own.traits(),
                own.watches() ? own.settings().with(Settings.WATCH, 0L) : own.settings());
    }

    /**
     * Moves the leader to the worst site before a partition. A leader that belongs beside its database stays there.
     *
     * @return whether the cluster is still fit for the trial
     */
    public boolean placeLeader(Cluster cluster, Point point) {
        Trials trials = at(point.rtt());
        if (point.kind() == TrialKind.WRITES || !trials.rotatesLeader() || cluster.placement().isPresent()) {
            return true;
        }
        List<Integer> worst = quorums(trials).worstLeaders();
        return LeaderPlacement.betweenTrials(cluster, trials, worst, Long.MAX_VALUE) != LeaderPlacement.Result.DAMAGED;
    }

    private static QuorumRtts quorums(Trials trials) {
        return new QuorumRtts(WorldRecords.of(trials.world()));
    }

    /** Creates the trial at a position in {@link #points()}. */
    public Trial create(int position, String name) {
        Point point = points().get(position);
        Trials trials = at(point.rtt());
        if (point.kind() == TrialKind.WRITES) {
            return WritesTrial.brief(trials, name, point.leader());
        }
        if (trials.traits().faultsServices()) {
            return trials.fault(point.kind(), name, TrialType.ON_LEADER);
        }
        if (trials.traits().leaderless()) {
            return trials.fault(point.kind(), name, quorums(trials).worstLeaders().getFirst());
        }
        return (cluster, random) -> new FaultTrial(point.kind(),
                target -> new Fault.CutOff(withSite(cluster, trials, target)), trials, name, 0).run(cluster, random);
    }

    /** Widens the target to the leader's site, if that has further nodes and the other sites have a quorum. */
    private static Target withSite(Cluster cluster, Trials trials, Target target) {
        OptionalInt leader = cluster.view().recognisedLeader();
        if (leader.isEmpty() || cluster.placement().isPresent()) {
            return target;
        }
        boolean alone = quorums(trials).lostWith(leader.getAsInt()).size() == 1;
        return alone ? target : new Target.Region(trials.world().nodes().get(leader.getAsInt()));
    }

    /** Returns the expected nanoseconds of the trial at a position, with the move of its leader. */
    public long estimate(int position) {
        List<Point> points = points();
        Point point = points.get(position);
        Trials trials = at(point.rtt());
        if (point.kind() != TrialKind.WRITES) {
            return TrialTypes.of(point.kind()).estimate(trials) + trials.leaderMove();
        }
        boolean moves = position == 0 || points.get(position - 1).leader() != point.leader();
        return WritesTrial.brief(trials, "", point.leader()).estimate() + (moves ? trials.move() : 0);
    }
}
