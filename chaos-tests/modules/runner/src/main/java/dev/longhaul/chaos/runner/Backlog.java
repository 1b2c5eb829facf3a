package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.plan.Block;
import dev.longhaul.chaos.plan.Block.Step;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Priorities;
import dev.longhaul.chaos.trial.LoadLevel;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.TrialTypes;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The trials that one configuration has yet to run, and what its clusters have learned so far. Thread-safe. */
final class Backlog {
    final LeaderlessStreaks streaks = new LeaderlessStreaks();

    private final CellPlan plan;
    private final World topology;
    private final Map<Block, LinkedList<Step>> pending = new LinkedHashMap<>();
    /** The blocks that have a worker. They share their trials, so that they end at the same time. */
    private final Set<Block> open = new HashSet<>();
    private final List<Running> running = new ArrayList<>();
    private final Set<TrialKind> timed = EnumSet.noneOf(TrialKind.class);
    /** Matches the trials that have been given up, also in blocks that are added later. */
    private Predicate<Step> skipped = step -> false;
    private final Map<String, Integer> failedMoves = new HashMap<>();
    private Optional<Trials> load = Optional.empty();
    /** The nanoseconds by which the settled load prolongs each trial of a kind. */
    private final Map<TrialKind, Long> slowdown = new EnumMap<>(TrialKind.class);
    private boolean damagedBySearch;
    private int clusters;
    private long done;
    private OptionalLong workingSince = OptionalLong.empty();
    private int finished;

    Backlog(CellPlan plan, World topology) {
        this.plan = plan;
        this.topology = topology;
    }

    CellPlan plan() {
        return plan;
    }

    World topology() {
        return topology;
    }

    synchronized void add(Block block) {
        workingSince = OptionalLong.empty();
        pending.put(block, new LinkedList<>(block.steps().stream().filter(skipped.negate()).toList()));
    }

    /** Returns the number of this configuration's next cluster, from 1. */
    synchronized int nextCluster() {
        return ++clusters;
    }

    synchronized void opened(Block block) {
        open.add(block);
    }

    synchronized void closed(Block block) {
        open.remove(block);
    }

    /** Returns the trials that a block's cluster may run, the most urgent first. */
    private Stream<Step> offered(Block block) {
        if (open.size() < 2) {
            return pending.get(block).stream().sorted(Comparator.comparingInt(Step::priority));
        }
        return pending.keySet().stream().filter(open::contains)
                .flatMap(owner -> pending.get(owner).stream()
                        .filter(step -> owner == block || !step.is(Stage.START) && !step.repeat()))
                .sorted(Comparator.comparingInt(Step::priority).thenComparingLong(Backlog::urgency));
    }

    /** The faults keep their order. The longest of the other trials start first, so that no cluster ends much later. */
    private static long urgency(Step step) {
        if (step.is(Stage.START) || step.is(Stage.WRITE_LATENCY)) {
            return Long.MIN_VALUE + step.type().stage().ordinal();
        }
        if (step.is(Stage.BURST) || step.is(Stage.DISTANCE)) {
            return Long.MAX_VALUE;
        }
        return step.isFault() ? Long.MIN_VALUE / 2 : -step.estimate();
    }

    /** Returns the priority of a block's own next trial. */
    synchronized int priority(Block block) {
        return pending.get(block).stream().mapToInt(Step::priority).min().orElse(Priorities.VERDICT);
    }

    synchronized Optional<Step> peek(Block block) {
        return offered(block).findFirst();
    }

    synchronized Optional<Step> find(Block block, Predicate<Step> wanted) {
        return offered(block).filter(wanted).findFirst();
    }

    /** Removes and returns the first matching trial that a block's cluster may run. */
    synchronized Optional<Step> take(Block block, Predicate<Step> wanted) {
        Optional<Step> found = find(block, wanted);
        found.ifPresent(step -> Stream.concat(Stream.of(block), open.stream()).map(pending::get)
                .filter(steps -> steps.contains(step)).findFirst().orElseThrow().removeFirstOccurrence(step));
        return found.map(this::inPlaceOfUrgent);
    }

    /**
     * Any site loss can give the first result, and any leader the first write latency. The trial that was meant to
     * then takes the other's place.
     */
    private Step inPlaceOfUrgent(Step taken) {
        int urgent = taken.is(Stage.WRITE_LATENCY) ? Priorities.VERDICT : Priorities.FIRST_RESULT;
        Predicate<Step> meant = step -> step.priority() == urgent && step.type() == taken.type();
        if (pending().stream().noneMatch(meant)) {
            return taken;
        }
        pending.values().forEach(
                steps -> steps.replaceAll(step -> meant.test(step) ? step.withPriority(taken.priority()) : step));
        return taken.withPriority(urgent);
    }

    /** Makes a trial the next one of its block. */
    synchronized void addFirst(Block block, Step step) {
        pending.get(block).addFirst(step);
    }

    /** Adds a trial after the last of its block's trials that matches, or else at the front. */
    synchronized void addAfter(Block block, Predicate<Step> earlier, Step step) {
        ListIterator<Step> steps = pending.get(block).listIterator(pending.get(block).size());
        while (steps.hasPrevious()) {
            if (earlier.test(steps.previous())) {
                steps.next();
                break;
            }
        }
        steps.add(step);
    }

    /** Removes the matching trials of all blocks for good, and returns the number of planned ones by kind. */
    synchronized Map<TrialKind, Integer> remove(Predicate<Step> unwanted) {
        Map<TrialKind, Integer> counts = new EnumMap<>(TrialKind.class);
        pending().stream().filter(step -> unwanted.test(step) && !step.repeat() && !step.is(Stage.DISTANCE))
                .forEach(step -> counts.merge(step.type().kind(), 1, Integer::sum));
        pending.values().forEach(steps -> steps.removeIf(unwanted));
        skipped = skipped.or(unwanted);
        return counts;
    }

    synchronized List<Step> pending() {
        return pending.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the number of trials that are pending or running. */
    synchronized int unfinished() {
        return running.size() + pending().size();
    }

    synchronized void started(Step step) {
        running.add(new Running(step, System.nanoTime()));
        workingSince = OptionalLong.of(workingSince.orElseGet(System::nanoTime));
    }

    /** Returns the {@link System#nanoTime()} at which the first trial of the latest blocks began. */
    synchronized OptionalLong workingSince() {
        return workingSince;
    }

    synchronized void stopped(Step step) {
        running.stream().filter(one -> one.step().equals(step)).findFirst().ifPresent(running::remove);
    }

    /** Returns the expected nanoseconds of the unfinished trials, less what the running ones have done. */
    synchronized long work() {
        return pending().stream().mapToLong(this::work).sum()
                + running.stream().mapToLong(one -> work(one.step()) - progress(one)).sum();
    }

    /** Returns the nanoseconds that were expected of the finished trials, and what the running ones have done. */
    synchronized long workDone() {
        return done + running.stream().mapToLong(this::progress).sum();
    }

    /** A trial that outlasts its estimate keeps a tenth of its work until it ends. */
    private long progress(Running trial) {
        double share = (double) (System.nanoTime() - trial.since()) / Math.max(1, duration(trial.step()));
        return (long) (work(trial.step()) * Math.min(0.9, share));
    }

    /** Returns the most nanoseconds by which a running trial has outlasted its estimate. */
    synchronized long overdue() {
        return running.stream().mapToLong(one -> System.nanoTime() - one.since() - duration(one.step()))
                .reduce(0, Math::max);
    }

    private record Running(Step step, long since) {}

    /** A lower load prolongs a trial. */
    synchronized long duration(Step step) {
        return step.estimate() + slowdown.getOrDefault(step.type().kind(), 0L);
    }

    /** A trial that runs alone delays about two other clusters. */
    private long work(Step step) {
        return duration(step) * (step.runsAlone() ? 3 : 1);
    }

    /** @param precise whether the trial is valid, and its measurement error is small enough to use its timing */
    synchronized void finish(Step step, boolean precise) {
        finished++;
        done += work(step);
        if (precise && step.isFault()) {
            timed.add(step.type().kind());
        }
    }

    synchronized int finished() {
        return finished;
    }

    /** Returns whether any fault of these kinds has a usable timing. */
    synchronized boolean hasTimedFault(Predicate<TrialKind> kinds) {
        return timed.stream().anyMatch(kinds);
    }

    /** Records an attempt to move the leader to a region, and returns how many in a row have failed. */
    synchronized int moved(String region, boolean succeeded) {
        return failedMoves.compute(region, (key, before) -> succeeded ? 0 : before == null ? 1 : before + 1);
    }

    /** Returns the trials with the load that the product sustains, once that is known. */
    synchronized Optional<Trials> load() {
        return load;
    }

    /** @param found empty for the default load */
    synchronized void settleLoad(Optional<SustainedLoad> found) {
        Trials planned = plan.in(topology);
        load = found.map(one -> LoadLevel.of(one).applyTo(planned))
                .or(() -> Optional.of(planned));
        plan.trials().keySet().stream().map(TrialTypes::of).forEach(
                type -> slowdown.put(type.kind(), type.estimate(load.get()) - type.estimate(planned)));
    }

    /** Returns whether a move of the leader for the load search has damaged a cluster. */
    synchronized boolean wasDamagedBySearch() {
        return damagedBySearch;
    }

    synchronized void damagedBySearch() {
        damagedBySearch = true;
    }
}
