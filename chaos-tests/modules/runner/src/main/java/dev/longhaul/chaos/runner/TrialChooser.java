package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.chaos.plan.Block;
import dev.longhaul.chaos.plan.Block.Step;
import dev.longhaul.chaos.plan.Priorities;
import dev.longhaul.chaos.runner.console.Skip;
import dev.longhaul.chaos.trial.FaultPlan;
import dev.longhaul.chaos.trial.LeaderPlacement;
import dev.longhaul.chaos.trial.RoleFaults;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.TrialTypes;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.record.TrialKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Takes a block's next trial, and puts the leader where that trial needs it. The state of the cluster may change the
 * order of the trials, but never which ones run.
 */
final class TrialChooser {
    /** A region cannot lead if this many moves in a row fail. One move of a product has several elections. */
    private static final int MAX_PRODUCT_MOVES = 2;
    private static final int MAX_BUILT_IN_MOVES = 6;

    private final Cluster cluster;
    private final Slot slot;
    private final Block block;
    private final Backlog backlog;
    private final TrialLog log;
    private final Set<TrialKind> aimed = EnumSet.noneOf(TrialKind.class);
    private boolean damaged;

    TrialChooser(Cluster cluster, Slot slot, TrialLog log) {
        this.cluster = cluster;
        this.slot = slot;
        this.block = slot.block;
        this.backlog = slot.backlog;
        this.log = log;
    }

    /** Returns whether a move of the leader has left the cluster unfit for further trials. */
    boolean damagedCluster() {
        return damaged;
    }

    /** Returns a trial that can start now, or nothing if it had to be postponed or skipped. */
    Optional<Step> next(Step head, Trials trials) {
        Predicate<Step> ready = ready(head);
        Step first = backlog.find(block, ready).orElse(head);
        Optional<Step> next;
        if (!region(first).isEmpty()) {
            next = inRegion(first, ready, trials);
        } else if (first.is(Stage.FAILOVER) && trials.traits().faultsServices()
                && seeksLeader(first, trials)) {
            next = onLeader(first, trials);
        } else if (first.is(Stage.WRITE_LATENCY) && first.index() != TrialType.ON_LEADER && restsDuringMoves()) {
            next = withLeaderInPlace(first, trials);
        } else {
            next = backlog.take(block, first::equals);
        }
        return next;
    }

    /**
     * Returns which trials may run in place of the next one. The JVMs for restarts warm up one at a time, so a kill
     * that would wait for one yields to the trials that need none.
     */
    private Predicate<Step> ready(Step head) {
        // Another cluster may have taken the head while this one searched for the load.
        Step urgent = backlog.peek(block).orElse(head);
        Predicate<Step> inRound = urgent.priority() == Priorities.FIRST_RESULT
                ? step -> step.type() == urgent.type()
                : step -> step.priority() == urgent.priority();
        Predicate<Step> alike = inRound.and(step -> step.runsAlone() == head.runsAlone());
        if (!head.is(Stage.FAILOVER) || servingLeader().stream().noneMatch(cluster::lacksSpare)) {
            return alike;
        }
        Predicate<Step> meanwhile = alike
                .and(step -> step.isFault() && !step.restartsNode() || step.is(Stage.TOLERANCE));
        return backlog.find(block, meanwhile).isPresent() ? meanwhile : alike;
    }

    /** Returns where a trial needs the leader. A system that places its supporting processes also places its leader. */
    String region(Step step) {
        return cluster.placement().isPresent() ? "" : step.region();
    }

    /** Whether a Compose project's next trial of this kind must be one that hits the leader. */
    private boolean seeksLeader(Step first, Trials trials) {
        TrialKind kind = first.type().kind();
        return block.plan().hitsOnlyLeaders(block.topology())
                || (isPartial(kind, trials) || !new FaultPlan(trials).hasLeaderTrial(kind)) && aimed.add(kind);
    }

    private boolean isPartial(TrialKind kind, Trials trials) {
        return block.plan().share().whole().get(kind) < trials.targets(kind)
                || block.plan().hitsOnlyLeaders(block.topology());
    }

    /** Takes the trial whose target leads. A short run may have none, and then changes the target of another. */
    private Optional<Step> onLeader(Step first, Trials trials) {
        TrialKind kind = first.type().kind();
        int targets = trials.targets(kind);
        Optional<Integer> index = cluster.view().leaders().stream().findFirst()
                .map(node -> new FaultPlan(trials).ordinalOfLeader(kind, node));
        return index.flatMap(leader -> backlog.take(block,
                step -> step.type().kind() == kind && step.index() % targets == leader
                        && step.runsAlone() == first.runsAlone()))
                .or(() -> backlog.take(block, first::equals)
                        .map(step -> index.filter(any -> isPartial(kind, trials)).map(step::withIndex).orElse(step)));
    }

    /** The moves of a built-in node are brief, and its next election may follow at once. */
    private boolean restsDuringMoves() {
        return slot.hasNeighbors() && !block.plan().cell().yardstick();
    }

    /** A write latency trial would move the leader itself, but all other clusters would have to wait for that. */
    private Optional<Step> withLeaderInPlace(Step first, Trials trials) {
        return backlog.take(block, step -> step.is(Stage.WRITE_LATENCY) && step.index() == cluster.view().leader())
                .or(() -> backlog.take(block, first::equals).filter(step -> {
                    boolean firstAttempt = backlog.moved("node " + step.index(), false) == 1;
                    if (firstAttempt && place(step, trials, List.of(step.index())) == LeaderPlacement.Result.DAMAGED) {
                        backlog.addFirst(block, step);
                    }
                    return !damaged;
                }));
    }

    /** Moves the leader for a trial that has been taken, so that no other cluster makes the same move. */
    private LeaderPlacement.Result place(Step step, Trials trials, List<Integer> wanted) {
        if (restsDuringMoves()) {
            slot.rest();
        }
        backlog.started(step);
        try {
            LeaderPlacement.Result result = LeaderPlacement.betweenTrials(cluster, trials, wanted, Long.MAX_VALUE);
            damaged = result == LeaderPlacement.Result.DAMAGED;
            return result;
        } catch (RuntimeException | Error failure) {
            backlog.addFirst(block, step);
            throw failure;
        } finally {
            backlog.stopped(step);
        }
    }

    /** Prefers a failover in the leader's current region, which saves a move. */
    private Optional<Step> inRegion(Step first, Predicate<Step> ready, Trials trials) {
        OptionalInt leader = awaitLeader(trials);
        if (leader.isEmpty()) {
            return backlog.take(block, first::equals);
        }
        String current = cluster.world().nodes().get(leader.getAsInt());
        return backlog.take(block, step -> step.region().equals(current) && ready.test(step))
                .or(() -> backlog.take(block, first::equals).filter(step -> move(step, trials)));
    }

    /** Returns whether the trial can start. If the cluster keeps no leader at all, the trial records that. */
    private boolean move(Step step, Trials trials) {
        List<Integer> voters = cluster.world().nodesWith(NodeRole.VOTER).stream()
                .filter(node -> cluster.world().nodes().get(node).equals(step.region())).toList();
        LeaderPlacement.Result result = place(step, trials, voters);
        if (result == LeaderPlacement.Result.NOT_MOVED && awaitLeader(trials).isEmpty()) {
            return true;
        }
        int failures = backlog.moved(step.region(), result == LeaderPlacement.Result.MOVED);
        if (failures > 0) {
            backlog.addAfter(block, Step::isFault, step);
        }
        if (failures >= (block.plan().cell().yardstick() ? MAX_BUILT_IN_MOVES : MAX_PRODUCT_MOVES)) {
            log.skip(backlog, other -> other.region().equals(step.region()),
                    Skip.because("no node in " + step.region() + " could be made leader"));
            coverWithoutLeader(step.region(), trials);
        }
        return failures == 0;
    }

    /** A provisional pass needs the faults of each region, even if no failover can take place there. */
    private void coverWithoutLeader(String region, Trials trials) {
        int planned = block.plan().share().whole().getOrDefault(TrialKind.ROLE_FAULT, 0);
        TrialType type = TrialTypes.of(TrialKind.ROLE_FAULT);
        new RoleFaults(trials).ordinalsIn(region).stream().filter(ordinal -> planned > 0 && ordinal >= planned)
                .forEach(ordinal -> backlog.addAfter(block, Step::isFault,
                        new Step(type, ordinal, "", type.estimate(trials))));
    }

    private OptionalInt awaitLeader(Trials trials) {
        if (servingLeader().isEmpty()) {
            cluster.await(cluster.now() + trials.leaderWait(), view -> servingLeader().isPresent());
        }
        return servingLeader();
    }

    private OptionalInt servingLeader() {
        ClusterView view = cluster.view();
        return Service.of(cluster).isThere(view, Optional.empty(), cluster.now())
                ? OptionalInt.of(view.leader())
                : OptionalInt.empty();
    }
}
