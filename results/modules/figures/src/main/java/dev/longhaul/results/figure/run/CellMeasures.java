package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.election.Takeover;
import dev.longhaul.results.figure.statistics.Draw;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.figure.trial.Availability;
import dev.longhaul.results.figure.trial.ClientLoad;
import dev.longhaul.results.figure.trial.ClientView;
import dev.longhaul.results.figure.trial.ClusterRun;
import dev.longhaul.results.figure.trial.ExactTrials;
import dev.longhaul.results.figure.trial.Quiet;
import dev.longhaul.results.figure.trial.QuietTime;
import dev.longhaul.results.figure.trial.SplitWindow;
import dev.longhaul.results.figure.trial.Stalls;
import dev.longhaul.results.figure.trial.TrialError;
import dev.longhaul.results.figure.trial.TrialMeasures;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.Traffic;
import dev.longhaul.results.record.TwinRecord;
import dev.longhaul.results.safety.answer.Violation;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Pools the trials of one cell and puts its twin beside them. Only valid ones count, in everything but the number of trials and the violations. */
final class CellMeasures {
    private final RunHeader header;
    private final WorldRecord world;
    private final Cell cell;
    private final boolean expectations;
    private final boolean leaderless;
    private final Optional<FaultRowCollector> faultTrials;
    private final QuietTime quiet = new QuietTime();
    private final Writes writes = new Writes();
    private final List<TrialResult> results = new ArrayList<>();
    private final Map<TrialKind, List<TrialResult>> byKind = new EnumMap<>(TrialKind.class);
    private Optional<TwinRecord> twin = Optional.empty();
    /** Whether the system has a leader, or polls have found that of a Compose project. */
    private boolean hasLeaders;
    private OptionalLong clockError = OptionalLong.empty();
    private final Map<TrialKind, TreeMap<String, ClientLoad.Windows>> windows = new TreeMap<>();
    private final Map<TrialKind, TreeMap<String, Integer>> clientTrials = new TreeMap<>();
    private final Map<String, TrafficRate> traffic = new TreeMap<>();

    /** @param expectations whether kills are held against the closed formula, which takes longer than all else */
    CellMeasures(RunHeader header, WorldRecord world, Cell cell, boolean expectations) {
        this.header = header;
        this.world = world;
        this.cell = cell;
        this.expectations = expectations;
        leaderless = header.leaderless(cell);
        hasLeaders = !leaderless;
        // Bulk simulations keep only totals.
        faultTrials = expectations ? Optional.of(new FaultRowCollector(header, world, cell)) : Optional.empty();
    }

    /** @param violations includes stale local reads */
    void accept(ClusterRun run, TrialResult result, List<Violation> violations) {
        faultTrials.ifPresent(all -> all.accept(run, result, violations));
        TrialRecord trial = result.trial();
        hasLeaders |= !run.claims.isEmpty();
        TrialResult kept = kept(result);
        results.add(kept);
        byKind.computeIfAbsent(trial.kind(), kind -> new ArrayList<>()).add(kept);
        if (run.clockError.orElse(-1) > clockError.orElse(-1)) {
            clockError = run.clockError;
        }
        long links = result.error().links();
        if (leaderless || TrialError.small(links, cell.timeouts().least())) {
            run.steadyState().of(result).forEach(span -> quiet.accept(run, span));
        }
        if (!trial.valid()) {
            return;
        }
        if (links == 0 || TrialError.small(links, leastWrite(trial))) {
            writes.accept(run, trial);
        }
        if (!run.operations.isEmpty()) {
            TrialMeasures.afterFault(trial, result.fault()).ifPresent(span -> served(run, trial.kind(), span));
        }
        long length = Math.max(0, trial.phases().to() - trial.phases().from());
        Set<String> timed = new HashSet<>();
        for (Traffic sent : trial.traffic()) {
            // several links may join two regions; the time of the trial counts once
            String pair = trial.kind() + " " + sent.fromRegion() + "\n" + sent.toRegion();
            traffic.merge(pair, rate(trial.kind(), sent, timed.add(pair) ? length : 0), CellMeasures::plus);
        }
    }

    private void served(ClusterRun run, TrialKind kind, Span span) {
        ClientLoad.windows(run, span).forEach((client, seen) -> {
            windows.computeIfAbsent(kind, k -> new TreeMap<>()).merge(client, seen, ClientLoad.Windows::plus);
            clientTrials.computeIfAbsent(kind, k -> new TreeMap<>()).merge(client, 1, Integer::sum);
        });
    }

    private double leastWrite(TrialRecord trial) {
        return leaderless ? Writes.least(world) : Writes.least(world, trial.leader());
    }

    Failovers failovers() {
        return faultTrials.map(FaultRowCollector::failovers).orElse(Failovers.NONE);
    }

    void accept(TwinRecord simulated) {
        twin = Optional.of(twin.orElse(simulated).orLater(simulated));
    }

    /** What is needed of a trial in the end: many trials of a cell are measured one by one. */
    private static TrialResult kept(TrialResult r) {
        return new TrialResult(r.trial().withoutLinks(), r.fault(), r.takeover(), r.firstWrite(), r.lateClients(),
                r.cutOffClients(), r.dualLeaders(),
                List.of(), List.of(), r.rounds(), r.failedRounds(), r.staleLeaders(), r.stalled(), r.decisiveStall());
    }

    /** Of the valid trials of a kind so far. */
    Sample timeToLeader(TrialKind kind) {
        return timeToLeader(ExactTrials.ofLeader(valid(byKind.getOrDefault(kind, List.of()))));
    }

    private static List<TrialResult> valid(List<TrialResult> all) {
        return all.stream().filter(r -> r.trial().valid()).toList();
    }

    /** @param timed see {@link ExactTrials#ofLeader} */
    private Sample timeToLeader(List<TrialResult> timed) {
        boolean simulated = header.backendDescription().simulated();
        List<Takeover> exact = new ArrayList<>();
        Sample others = Sample.EMPTY;
        for (TrialResult trial : timed) {
            long error = trial.handedOver() ? 0 : trial.error().ofElection();
            if (error > 0 || !simulated) {
                others = others.plus(
                        times(List.of(trial.takeover().orElseThrow())).within(error).from(trial.trial(), header));
            } else {
                exact.add(trial.takeover().orElseThrow());
            }
        }
        return times(exact).plus(others);
    }

    private static Sample times(List<Takeover> all) {
        return Sample.of(all.stream().filter(t -> !t.censored()).mapToLong(Takeover::total),
                all.stream().filter(Takeover::censored).mapToLong(Takeover::total));
    }

    List<WriteLatency> writes() {
        return writes.result();
    }

    /**
     * @param world what writes take there, in all its cells
     * @param busy the machine did something else, which is in the real trials and not in the twin: they are not held against each other
     */
    CellResult result(List<Violation> violations, WorldWrites world, boolean busy) {
        TreeMap<TrialKind, TrialCount> counts = new TreeMap<>();
        List<Recovery> recoveries = new ArrayList<>();
        List<SplitBrain> splits = new ArrayList<>();
        for (TrialKind kind : TrialKind.values()) {
            List<TrialResult> all = byKind.getOrDefault(kind, List.of());
            List<TrialResult> valid = valid(all);
            int planned = planned(kind);
            if (planned > 0 || !all.isEmpty()) {
                counts.put(kind, count(planned, all, valid));
            }
            if (valid.stream().anyMatch(this::lost)) {
                recoveries.add(recovery(kind, valid));
            }
            if (!valid.isEmpty() && kind != TrialKind.COLD_START && hasLeaders) {
                splits.add(split(kind, valid));
            }
        }
        List<Availability> availability = new ArrayList<>();
        windows.forEach((kind, clients) -> clients.forEach((client, seen) -> availability
                .add(new Availability(kind, client, Proportion.of(seen.served(), seen.all()), seen.outages(),
                        clientTrials.get(kind).get(client)))));
        Quiet seen = hasLeaders ? quiet.result() : quiet.result().withoutLeaders();
        List<Recovery> undisturbed = recoveries.stream().filter(this::isMostlyPrecise).toList();
        Optional<Twin> measured = twin
                .map(t -> TwinMeasures.of(t, busy ? List.of() : undisturbed, busy ? Quiet.NONE : seen, header.seed()));
        boolean simulated = !results.isEmpty() && header.backendDescription().simulated();
        CellResult.Context context = new CellResult.Context(world, Stalls.replacement(this.world, cell.timeouts()),
                violations.size(), simulated);
        return new CellResult(cell, counts, seen, recoveries, splits, writes.result(), availability,
                List.copyOf(traffic.values()), LostRegions.of(this.world, results, leaderless), clockError, measured,
                context, leaderless, FollowerTimer.of(header, cell),
                faultTrials.map(FaultRowCollector::targets).orElse(Targets.NONE));
    }

    /** If the host has spoiled most failovers of a kind, the few others are no evidence against the simulation. */
    private boolean isMostlyPrecise(Recovery recovery) {
        long failovers = valid(byKind.get(recovery.kind())).stream().filter(one -> one.takeover().isPresent()).count();
        return 2 * recovery.timeToLeader().n() >= failovers;
    }

    /** Whether it lost a leader or, where nobody leads, a node. */
    private boolean lost(TrialResult trial) {
        return trial.takeover().isPresent()
                || leaderless && trial.trial().kind().takesTheLeader() && trial.fault().isPresent();
    }

    private int planned(TrialKind kind) {
        return header.cells().stream().filter(p -> p.cell().equals(cell))
                .mapToInt(p -> p.trials().getOrDefault(kind, 0)).sum();
    }

    private static TrialCount count(int planned, List<TrialResult> all, List<TrialResult> valid) {
        int censored = 0;
        int failedToStart = 0;
        int failedToRecover = 0;
        for (TrialResult trial : valid) {
            Outcome outcome = trial.trial().outcome();
            censored += trial.takeover().isPresent() && trial.takeover().get().censored() ? 1 : 0;
            failedToStart += outcome == Outcome.FAILED_TO_START && ExactTrials.waitedInVain(trial) ? 1 : 0;
            failedToRecover += outcome == Outcome.NOT_HEALED || outcome == Outcome.NOT_RECOVERED ? 1 : 0;
        }
        return new TrialCount(planned, all.size(), valid.size(), censored, failedToStart, failedToRecover);
    }

    private Recovery recovery(TrialKind kind, List<TrialResult> valid) {
        List<TrialResult> timed = ExactTrials.ofLeader(valid);
        List<Takeover> found = timed.stream().map(r -> r.takeover().orElseThrow()).filter(t -> !t.censored()).toList();
        Sample total = timeToLeader(timed);
        TreeMap<String, Sample> firstWrite = new TreeMap<>();
        ExactTrials.ofFirstWrite(valid).forEach(r -> r.firstWrite().forEach((client, one) -> firstWrite.merge(client,
                one.within(r.error().ofFirstWrite()).from(r.trial(), header), Sample::plus)));
        TreeMap<String, Integer> cutOff = new TreeMap<>();
        valid.forEach(r -> r.cutOffClients().forEach(client -> cutOff.merge(client, 1, Integer::sum)));
        long momentError = timed.stream().mapToLong(r -> r.error().moment()).max().orElse(0);
        Optional<Expectation> expectation = expectations && cell.own() && !cell.timeouts().adaptive()
                && kind == TrialKind.KILL
                && FollowerTimer.of(header, cell) == FollowerTimer.RESET
                        ? Expectations.of(world, cell, total, part(found, Takeover::election), header.seed())
                        : Optional.empty();
        return new Recovery(kind, total, part(found, Takeover::detection), part(found, Takeover::election),
                part(found, Takeover::recognition),
                Proportion.of(valid.stream().mapToLong(TrialResult::failedRounds).sum(),
                        valid.stream().mapToLong(TrialResult::rounds).sum()),
                firstWrite, cutOff, momentError, expectation);
    }

    private static Sample part(List<Takeover> found, ToLongFunction<Takeover> part) {
        return Sample.of(found.stream().mapToLong(part));
    }

    private SplitBrain split(TrialKind kind, List<TrialResult> valid) {
        List<SplitWindow> windows = valid.stream().flatMap(r -> r.staleLeaders().windows().stream()).toList();
        List<Draw> affected = valid.stream().map(r -> new Draw(r.trial().cluster(), r.trial().t(),
                overlaps(r.staleLeaders().windows()).isEmpty() ? 0 : 1, false)).toList();
        Proportion share = Proportion.of(header.backendDescription().simulated()
                ? Sample.of(affected.stream().mapToLong(Draw::value))
                : Sample.of(affected));
        return new SplitBrain(kind, valid.size(), share, overlaps(windows),
                (int) windows.stream().filter(one -> one.window().sameTerm()).count(),
                valid.stream().map(r -> r.staleLeaders().seen()).reduce(ClientView.NOTHING, ClientView::plus),
                (int) valid.stream().filter(r -> r.staleLeaders().tested()).count(),
                windows.stream().map(SplitWindow::servedTime).reduce(Sample.EMPTY, Sample::plus));
    }

    private static Sample overlaps(List<SplitWindow> windows) {
        return windows.stream().filter(one -> !one.window().sameTerm()).map(SplitWindow::overlap)
                .reduce(Sample.EMPTY, Sample::plus);
    }

    private static TrafficRate rate(TrialKind kind, Traffic t, long nanos) {
        return new TrafficRate(kind, t.fromRegion(), t.toRegion(), t.messages(), t.bytes(), nanos);
    }

    private static TrafficRate plus(TrafficRate a, TrafficRate b) {
        return new TrafficRate(a.kind(), a.fromRegion(), a.toRegion(), a.messages() + b.messages(),
                a.bytes() + b.bytes(), a.nanos() + b.nanos());
    }
}
