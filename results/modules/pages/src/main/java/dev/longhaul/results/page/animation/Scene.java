package dev.longhaul.results.page.animation;

import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.figure.trial.ServedWindows;
import dev.longhaul.results.record.DelayChange;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** What a run recorded of one trial, and from when to when it is worth watching. */
final class Scene {
    private static final long BEFORE = 800_000_000;
    private static final long AFTER = 300_000_000;
    private static final long SETTLES = 1_000_000_000;
    /** What led to the trial's events is no older, ns. */
    private static final long EARLIER = 30_000_000_000L;

    final TrialRecord trial;
    final WorldRecord world;
    /** Whether Longhaul's own nodes stood there, whose protocol is known to the letter. */
    final boolean own;
    final boolean leaderless;
    final Set<SystemTrait> traits;
    final boolean simulated;
    final FollowerTimer timer;
    final Names names;
    final Standings nodes;
    final Ways ways;
    final Certain certain;
    /** Those of the trial that took effect, in order; none of a trial whose leader was only placed. */
    final List<FaultRecord> faults;
    final List<RunEvent.Stall> stalls;
    final List<DelayChange> links;
    final List<ManualStep> steps;
    /** All of the cluster, by intended start. */
    final List<Operation> writes;
    final Span span;

    /** @throws IllegalArgumentException if the run's header has no world of that name */
    Scene(Run run, TrialRecord trial) {
        this.trial = trial;
        world = run.header().worlds().stream().filter(w -> w.name().equals(trial.cell().world())).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("Trial " + trial.trial() + " refers to the topology "
                        + trial.cell().world() + ", which is missing from run.json."));
        own = trial.cell().own();
        leaderless = run.header().leaderless(trial.cell());
        simulated = run.header().backendDescription().simulated();
        timer = FollowerTimer.of(run.header(), trial.cell());
        names = new Names(world.nodes(), run.header().services(trial.cell()));
        traits = SystemTrait.of(run.header().services(trial.cell()));
        Predicate<RunLine> cluster = line -> line.cluster().equals(trial.cluster());
        List<RunEvent> events = run.events().stream().filter(cluster).toList();
        nodes = new Standings(world.nodes().size(), world.nonVoters(), events,
                new Span(trial.t() - EARLIER, end(trial) + EARLIER));
        List<FaultRecord> all = run.faults().stream()
                .filter(f -> cluster.test(f) && f.inEffect() > 0 && f.nature() != FaultNature.RESTART)
                .sorted(Comparator.comparingLong(FaultRecord::inEffect)).toList();
        faults = trial.kind() == TrialKind.WRITES
                ? List.of()
                : all.stream().filter(f -> f.trial().equals(trial.trial())).toList();
        links = run.links().stream().filter(cluster).toList();
        ways = new Ways(world, links, all, end(trial));
        certain = new Certain(nodes, ways);
        writes = run.operations().stream().filter(o -> cluster.test(o) && o.writes())
                .sorted(Comparator.comparingLong(Operation::t)).toList();
        span = span(all);
        stalls = events.stream().filter(RunEvent.Stall.class::isInstance).map(RunEvent.Stall.class::cast)
                .filter(s -> span.contains(s.t())).toList();
        steps = run.steps().stream().filter(s -> cluster.test(s) && span.contains(s.t())).toList();
    }

    private static long end(TrialRecord trial) {
        TrialRecord.Phases phases = trial.phases();
        return Math.max(Math.max(phases.end(), phases.live()), Math.max(phases.to(), trial.t() + 1));
    }

    private Span span(List<FaultRecord> all) {
        TrialRecord.Phases phases = trial.phases();
        long end = end(trial);
        if (!faults.isEmpty()) {
            long last = phases.live() > 0 ? phases.live() + AFTER : end;
            long fault = faults.get(0).t();
            long quiet = nodes.steps.stream().mapToLong(NodeChange::t).filter(t -> t < fault - AFTER / 3).max()
                    .orElse(0);
            return new Span(Math.max(Math.max(trial.t(), quiet + 1), fault - BEFORE), Math.min(end, last));
        }
        if (trial.kind() == TrialKind.COLD_START) {
            long next = all.stream().mapToLong(FaultRecord::t).filter(t -> t > end).findFirst().orElse(Long.MAX_VALUE);
            long settled = nodes.steps.stream().filter(s -> s.after().leader() >= 0 && s.before().leader() < 0)
                    .mapToLong(NodeChange::t).filter(t -> t > end && t < end + SETTLES && t < next).max().orElse(end);
            return new Span(trial.t(), Math.min(next, settled + AFTER / 3));
        }
        return phases.from() > 0 && phases.to() > phases.from()
                ? new Span(phases.from(), phases.to())
                : new Span(trial.t(), end);
    }

    Optional<FaultRecord> fault() {
        return faults.stream().findFirst();
    }

    /** What the page counts from: the fault, or the begin. */
    long zero() {
        return fault().map(FaultRecord::inEffect).orElse(span.from());
    }

    /** How long after the fault, as the end of a sentence; empty where there was none by then. */
    String after(long t) {
        return fault().filter(f -> t > f.inEffect())
                .map(f -> ", " + TimeWords.text(t - f.inEffect()) + " after " + TimeWords.event(f)).orElse("");
    }

    /** Whether its nodes have a protection against needless or stale leaders. */
    boolean protects(String name) {
        return trial.cell().protection().equals("all")
                || List.of(trial.cell().protection().split(",")).contains(name);
    }

    /** What an acknowledged write of a client region usually takes here, ns. */
    long usual(String client) {
        return ServedWindows.usual(writes.stream().filter(o -> o.client().equals(client)).toList());
    }

    /** Who leads at {@code t} by its own word, the latest term first. */
    List<Integer> leaders(long t) {
        return nodes.which(t, Standing::leads).stream()
                .sorted(Comparator.comparingLong((Integer node) -> -nodes.at(node, t).term())).toList();
    }
}
