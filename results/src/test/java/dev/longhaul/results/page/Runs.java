package dev.longhaul.results.page;

import dev.longhaul.results.record.LostRegion;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TwinRecord;
import dev.longhaul.results.testdata.SyntheticRun;
import dev.longhaul.results.testdata.SyntheticTwins;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Runs that went otherwise than planned, made of the synthetic one. */
final class Runs {
    static final Run WHOLE = SyntheticRun.of(1);
    /** With a twin of each cell. */
    static final Run TWINS = SyntheticTwins.with(WHOLE);

    private Runs() {
    }

    /** The run as it would be had it ended so, with only those trials. */
    static Run ended(String status, int exitCode, Predicate<TrialRecord> kept) {
        RunHeader h = WHOLE.header();
        return with(new RunHeader(h.format(), h.id(), h.startedAt(), h.command(), h.seed(), h.backend(),
                h.backendReason(), h.backendFacts(), h.worlds(), List.of(), h.cells(),
                h.objectives(), h.machine(), h.versions(), status, exitCode, "complete".equals(status) ? h.wall() : 0,
                h.insideTrials()), kept);
    }

    /** One world only, with a title that tries to be markup, and objectives. */
    static Run oneWorld(String title, Map<String, Long> objectives) {
        RunHeader h = WHOLE.header();
        WorldRecord w = h.worlds().get(0);
        WorldRecord world = new WorldRecord(w.name(), title, w.nodes(), w.clients(), w.links(), w.clientLinks(),
                w.sources(), List.of(), List.of());
        return with(
                new RunHeader(h.format(), h.id(), h.startedAt(), h.command(), h.seed(), h.backend(), h.backendReason(),
                        h.backendFacts(), List.of(world), List.of(),
                        h.cells().stream().filter(c -> c.cell().world().equals(w.name())).toList(),
                        objectives, h.machine(), h.versions(), "complete", 0, h.wall(), h.insideTrials()),
                t -> t.cell().world().equals(w.name()));
    }

    /** The whole run as it would be had it run on that. */
    static Run on(String backend, Map<String, String> facts) {
        RunHeader h = WHOLE.header();
        return with(new RunHeader(h.format(), h.id(), h.startedAt(), h.command(), h.seed(), backend, "asked for", facts,
                h.worlds(), List.of(), h.cells(),
                h.objectives(), h.machine(), h.versions(), h.status(), h.exitCode(), h.wall(), h.insideTrials()),
                t -> true);
    }

    /** The whole run with nodes whose kernel is another one, their clocks known to within {@code error} ns. */
    static Run clocks(long error) {
        List<RunEvent> events = new ArrayList<>(WHOLE.events());
        WHOLE.trials().stream().map(TrialRecord::cluster).distinct()
                .forEach(c -> events.add(new RunEvent.ClockOffset(1, c, "", 0, -5_000_000_000L, error)));
        return WHOLE.withEvents(events);
    }

    /** The whole run, but in these trials, which waited for two seconds, no write was acknowledged. */
    static Run unserved(Predicate<TrialRecord> which) {
        Set<String> unserved = WHOLE.trials().stream().filter(which).map(t -> t.cluster() + t.trial())
                .collect(Collectors.toSet());
        List<TrialRecord> trials = WHOLE.trials().stream().map(t -> which.test(t)
                ? new TrialRecord(t.t(), t.cluster(), t.trial(), t.cell(), t.backend(), t.kind(), t.suites(), t.seed(),
                        2_000_000_000L, t.phases(), t.outcome(), t.valid(), t.reason(), t.leader(), t.before(),
                        t.after(), t.traffic())
                : t).toList();
        List<Operation> operations = WHOLE.operations().stream()
                .map(o -> o.writes() && unserved.contains(o.cluster() + o.trial())
                        ? new Operation(o.t(), o.cluster(), o.trial(), o.client(), o.process(), o.op(), o.key(),
                                o.value(), Operation.Outcome.UNKNOWN, o.sent(), o.end(), o.node(), 0, 0, o.leader())
                        : o)
                .toList();
        return WHOLE.withTrials(trials).withOperations(operations);
    }

    /** The run with twins in which each region's leader was lost so often, and nobody was served after so many of these losses. */
    static Run unservedTwins(Run run, int losses, int unserved) {
        List<TwinRecord> twins = SyntheticTwins.with(run).twins().stream().map(t -> new TwinRecord(t.t(), t.cluster(),
                t.trial(), t.cell(), t.seed(), t.syncs(), t.losses(),
                run.header().worlds().stream().filter(w -> w.name().equals(t.cell().world()))
                        .flatMap(w -> w.nodes().stream()).distinct()
                        .map(region -> new LostRegion(region, losses, unserved)).toList(),
                t.quiet(), t.elections(), t.campaigns(), t.spurious(), t.failedRounds(), t.leaderless(), t.open(),
                t.episodes(), t.violations(), t.events(), t.wall())).toList();
        return run.withTwins(twins);
    }

    /** The run with cold starts whose last node was up only when all was over. */
    static Run lastNodeUpLate(Run run) {
        List<TrialRecord> trials = run.trials().stream().map(t -> {
            TrialRecord.Phases p = t.phases();
            return new TrialRecord(t.t(), t.cluster(), t.trial(), t.cell(), t.backend(), t.kind(), t.suites(), t.seed(),
                    t.cap(), new TrialRecord.Phases(p.calibrated(), p.warm(), p.to(), p.to(), p.healed(), p.live(),
                            p.end()),
                    t.outcome(), t.valid(), t.reason(), t.leader(), t.before(), t.after(), t.traffic());
        }).toList();
        return run.withTrials(trials);
    }

    private static Run with(RunHeader header, Predicate<TrialRecord> kept) {
        List<TrialRecord> trials = WHOLE.trials().stream().filter(kept).toList();
        Set<String> clusters = trials.stream().map(TrialRecord::cluster).collect(Collectors.toSet());
        return Run.of(WHOLE.directory(), header).withTrials(trials)
                .withEvents(WHOLE.events().stream().filter(e -> clusters.contains(e.cluster())).toList())
                .withFaults(WHOLE.faults().stream().filter(f -> clusters.contains(f.cluster())).toList())
                .withLinks(WHOLE.links().stream().filter(l -> clusters.contains(l.cluster())).toList())
                .withOperations(WHOLE.operations().stream().filter(o -> clusters.contains(o.cluster())).toList());
    }
}
