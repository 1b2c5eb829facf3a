package dev.longhaul.results.figure;

import dev.longhaul.results.figure.cause.Explanations;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.Recovery;
import dev.longhaul.results.figure.run.RecoveryTimes;
import dev.longhaul.results.figure.run.RunFigures;
import dev.longhaul.results.figure.run.SplitBrain;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.figure.run.TransferTimes;
import dev.longhaul.results.figure.run.Twin;
import dev.longhaul.results.figure.run.WorldWrites;
import dev.longhaul.results.figure.run.WriteLatency;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.figure.tolerance.ObservedRate;
import dev.longhaul.results.figure.tolerance.Tolerances;
import dev.longhaul.results.figure.trial.ClientView;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One configuration's value of each {@link Figure}, and the measurements behind them. A {@link Sample} holds
 * nanoseconds, and is empty if the run did not measure it.
 */
public final class FigureSet {
    /** The leader failures that {@link #timeToLeader()} pools. */
    public static final List<TrialKind> LEADER_FAILURES = List.of(TrialKind.KILL, TrialKind.CUT_OFF);

    /** Stands for the region of all clients of an existing cluster, which run on Longhaul's host. */
    public static final String TEST_HOST = "the test host";

    /** Empty in a sweep, which stores totals and no single trials. */
    private final Optional<RunFigures> analysis;
    private final Optional<ClientResults> clients;
    private final CellResult result;
    private final Map<String, FigureValue> values = new HashMap<>();
    private final Map<Sensor, Boolean> sensors = new EnumMap<>(Sensor.class);
    private final List<RecoveryTimes> recoveries;
    private final List<TransferTimes> transfers;
    private final ApplicationFigures application;
    private Disruptions disruptions;
    private Explanations causes;
    private Tolerances tolerances;
    private Optional<Forecast> forecast;
    private List<ProcedureRun> procedures;

    /**
     * The periods with two leaders.
     *
     * @param trials valid trials that were watched for two leaders
     * @param tested those of them in which a client could reach an old leader
     * @param served durations of the periods in which two nodes answered as leader
     * @param stale durations of the periods in which two nodes of different terms had the role of leader
     * @param sameTerm periods with two leaders of one term, which are safety violations
     * @param servedByStaleLeader what the older leader answered in these periods
     */
    public record TwoLeaders(int trials, int tested, Sample served, Sample stale, int sameTerm,
            ClientView.Outcomes servedByStaleLeader) {}

    /** The acknowledged writes that a later read did not find, and all whose fate a later read decided. */
    public record LostWrites(long lost, long checked) {}

    /** Spurious elections in steady state, and whether the simulation counted them. */
    public record SpuriousElections(Rate rate, boolean simulated) {}

    private FigureSet(Optional<RunFigures> analysis, Optional<ClientResults> clients, CellResult result) {
        this.analysis = analysis;
        this.clients = clients;
        this.result = result;
        // Healthy containers prove no redundancy, so such a system has only the recovery of each of its faults.
        recoveries = analysis.filter(any -> !hidesElections())
                .map(run -> RecoveryTimes.of(run, result.cell())).orElse(List.of());
        transfers = analysis.map(run -> TransferTimes.of(run.run(), result.cell())).orElse(List.of());
        application = analysis.map(run -> ApplicationFigures.of(run.run(), result.cell()))
                .orElse(ApplicationFigures.NONE);
    }

    boolean hidesElections() {
        return analysis.filter(run -> run.run().header().has(result.cell(), SystemTrait.HIDDEN_ELECTIONS)).isPresent();
    }

    /** Returns the figures that the totals of a sweep allow. */
    public static FigureSet ofTotals(CellResult result) {
        return new FigureSet(Optional.empty(), Optional.empty(), result);
    }

    /**
     * Returns the figures of each configuration, in the order of the run.
     *
     * @param notableDelay the revocation delay above which discarded trials and stale reads count too, in nanoseconds
     */
    public static Map<Cell, FigureSet> of(RunFigures analysis, long notableDelay) {
        ClientResults.Measures measures = new ClientResults.Measures(analysis, notableDelay);
        Map<Cell, FigureSet> all = new LinkedHashMap<>();
        for (CellResult result : analysis.cells()) {
            Optional<ClientResults> clients = topology(analysis, result).map(found -> measures.of(result, found));
            if (clients.isPresent()) {
                all.put(result.cell(), new FigureSet(Optional.of(analysis), clients, result));
            }
        }
        return all;
    }

    public FigureValue get(Figure figure) {
        if (!values.containsKey(figure.key())) {
            FigureValue value = figure.measure().apply(this);
            values.put(figure.key(), !value.measured() || has(figure.sensor()) ? value : FigureValue.NONE);
        }
        return values.get(figure.key());
    }

    /** Returns whether the run has this evidence. A sweep keeps only totals, of simulations that see everything. */
    public boolean has(Sensor sensor) {
        return sensors.computeIfAbsent(sensor,
                any -> analysis.isEmpty() || sensor.isIn(analysis.get().run(), this));
    }

    /** Returns the whole run, for figures that need its requests or events. */
    Optional<RunFigures> analysis() {
        return analysis;
    }

    /** Returns the configuration's valid trials. */
    Stream<TrialResult> trials() {
        return analysis.stream().flatMap(run -> run.trials().stream())
                .filter(one -> one.trial().valid() && one.trial().cell().equals(result.cell()));
    }

    public Disruptions disruptions() {
        if (disruptions == null) {
            disruptions = analysis.map(run -> Disruptions.of(run.run(), result.cell())).orElse(Disruptions.NONE);
        }
        return disruptions;
    }

    public Explanations causes() {
        if (causes == null) {
            causes = analysis.map(run -> disruptions().explained(run.run(), result.cell())).orElse(Explanations.NONE);
        }
        return causes;
    }

    public Tolerances tolerances() {
        if (tolerances == null) {
            tolerances = analysis.map(run -> Tolerances.of(run.run(), result.cell())).orElse(Tolerances.NONE);
        }
        return tolerances;
    }

    FigureValue toleratedSilence() {
        return tolerances().get(DisturbanceKind.SILENCE).map(one -> FigureValue.of(one.estimate(), one.simulated()
                && !tolerances().real().contains(one)).with(one.inferred() ? "inferred from downtime" : ""))
                .orElse(ofLeader(FigureValue.NONE));
    }

    /** Returns what the configuration can expect from its topology's exposure. */
    public Optional<Forecast> forecast() {
        if (forecast == null) {
            forecast = topology().flatMap(found -> Forecast.of(found, tolerances().reported(), this::writeDowntime,
                    ObservedRate.refutes(analysis.orElseThrow().run(), result.cell())));
        }
        return forecast;
    }

    Optional<RunHeader.WorldRecord> topology() {
        return analysis.flatMap(run -> topology(run, result));
    }

    private static Optional<RunHeader.WorldRecord> topology(RunFigures analysis, CellResult result) {
        return analysis.run().header().worlds().stream()
                .filter(topology -> topology.name().equals(result.cell().world())).findFirst();
    }

    public LeaderCoverage coverage(Figure figure) {
        return LeaderCoverage.of(figure, this);
    }

    /** Returns how far the probes vouch for {@link #lostWrites()}. */
    public Lost.Coverage lossCoverage() {
        return clients.map(one -> one.lost().coverage()).orElse(Lost.Coverage.NONE);
    }

    /** Returns "lower bound", "12 unchecked" or nothing. */
    public String lossCaveat() {
        Lost.Coverage coverage = lossCoverage();
        if (coverage.unchecked() > 0) {
            return String.format(Locale.ROOT, "%,d unchecked", coverage.unchecked());
        }
        return coverage.lowerBound() && lostWrites().checked() > 0 ? "lower bound" : "";
    }

    /** Replaces a value about leaders if the system has none. */
    FigureValue ofLeader(FigureValue value) {
        return result.leaderless() && !hidesElections() ? FigureValue.NONE.with("leaderless") : value;
    }

    /** Returns everything else that was measured in the configuration. */
    public CellResult result() {
        return result;
    }

    /** Returns the downtime of each trial and client region. */
    public Failovers failovers() {
        return analysis.map(run -> run.failovers(result.cell())).orElse(Failovers.NONE);
    }

    /** Returns the lost writes, revocation delays and effort. The totals of a sweep have none, and throw. */
    public ClientResults clients() {
        return clients.orElseThrow();
    }

    /** Returns the time to leader of all leader kills and leader partitions. Verdicts judge the same sample. */
    public Sample timeToLeader() {
        return result.targets().leaderSeen() ? result.targets().timeToLeader() : result.timeToLeader();
    }

    /** Returns the time from one kind of fault until a quorum follows a new leader. */
    public Sample timeToLeader(TrialKind fault) {
        return result.recovery(fault).map(Recovery::timeToLeader).orElse(Sample.EMPTY);
    }

    /** Returns the simulated time to leader after leader kills and leader partitions. */
    public Sample simulatedTimeToLeader() {
        return result.twin().stream().flatMap(twin -> LEADER_FAILURES.stream().flatMap(f -> twin.loss(f).stream()))
                .map(Twin.Loss::timeToLeader).reduce(Sample.EMPTY, Sample::plus);
    }

    /** Returns the write downtime after a fault: see {@link Failovers#downtime}. */
    public Sample writeDowntime(TrialKind fault) {
        return get(Figures.writeDowntime(fault)).times();
    }

    /** Returns the read downtime after a fault: see {@link Failovers#downtime}. */
    public Sample readDowntime(TrialKind fault) {
        return downtime(fault, false).times();
    }

    FigureValue downtime(TrialKind fault, boolean writes) {
        if (analysis.isEmpty()) {
            // Without single trials, the slowest region's time to first write gives the write downtime.
            Sample firstWrite = result.recovery(fault).map(Recovery::slowestFirstWrite).orElse(Sample.EMPTY);
            return FigureValue.of(writes ? firstWrite : Sample.EMPTY);
        }
        Optional<Targets.TargetDowntime> worst = result.targets().worstTarget(fault, writes);
        if (worst.isPresent()) {
            return FigureValue.of(worst.get().times()).with("worst target: " + worst.get().name());
        }
        Sample times = failovers().downtime(fault, writes, result.leaderless());
        return times.isEmpty() ? FigureValue.NONE : FigureValue.of(times).with(result.leaderless() ? "worst node" : "");
    }

    Sample scheduleDowntime(boolean writes) {
        return analysis.filter(any -> result.trials().containsKey(TrialKind.SCHEDULE)).stream()
                .flatMap(run -> ScenarioFigures.of(run).stream())
                .filter(one -> one.trial().trial().valid() && one.trial().trial().cell().equals(result.cell()))
                .map(one -> one.downtime(writes))
                .reduce(Sample.EMPTY, Sample::plus);
    }

    FigureValue recoveryTime(RecoveryTimes.Stage stage) {
        return Optional.of(FigureValue.of(Targets.pooled(result.targets().faults(), FaultRow::recoveryTime)))
                .filter(any -> stage == RecoveryTimes.Stage.SERVICE && hidesElections())
                .filter(FigureValue::measured).map(value -> value.with("all faults"))
                .or(() -> recovery(stage).map(times -> FigureValue.of(times.times(stage))
                        .with(times.fixedLength() ? times.label() : times.kind().label())))
                .orElse(FigureValue.NONE);
    }

    FigureValue splitBrain() {
        TwoLeaders two = twoLeaders();
        if (two.tested() == 0) {
            return two.trials() == 0 ? ofLeader(FigureValue.NONE) : FigureValue.NONE.with(Figures.NOT_TESTED);
        }
        return FigureValue.of(two.served(), two.tested());
    }

    Sample revocationDelay() {
        return clients.stream().flatMap(one -> one.revocations().stream()).reduce(Sample.EMPTY, Sample::plus)
                .longestOfEachTrial();
    }

    private SafetyCounts safetyCounts() {
        return new SafetyCounts(analysis.flatMap(run -> run.clients(result.cell())));
    }

    /** Returns the recovery times after each kind of fault and each length of partition. */
    public List<RecoveryTimes> recoveries() {
        return recoveries;
    }

    /** Returns the recovery times that stand for the configuration: see {@link RecoveryTimes#headline}. */
    public Optional<RecoveryTimes> recovery(RecoveryTimes.Stage stage) {
        return RecoveryTimes.headline(recoveries, stage);
    }

    public ApplicationFigures application() {
        return application;
    }

    /** Returns the trials with operator steps, including the invalid ones. */
    public List<ProcedureRun> procedures() {
        if (procedures == null) {
            procedures = analysis.map(run -> ProcedureRun.of(run.run(), disruptions())).orElse(List.of());
        }
        return procedures;
    }

    /** Returns the catch-ups, node replacements and restores. */
    public List<TransferTimes> transfers() {
        return transfers;
    }

    /** Returns the write latency of each pair of client region and leader region, by rising median. */
    public List<WriteLatency> writeLatencies() {
        Stream<WriteLatency> pairs = result.writes().stream();
        if (analysis.filter(run -> run.run().header().existingCluster(result.cell())).isPresent()) {
            pairs = pairs.map(pair -> new WriteLatency(TEST_HOST, pair.leader(), pair.bound(), pair.latency(),
                    pair.refused(), pair.unknown(), pair.moved()));
        }
        return WorldWrites.of(pairs.toList(), 0).pairs().stream().filter(pair -> !pair.latency().isEmpty())
                .sorted(Comparator.comparingLong(pair -> pair.latency().median().orElseThrow().value())).toList();
    }

    /** Returns the write latency of the slowest pair of client region and leader region. */
    public Sample writeLatency() {
        return writeLatencies().stream().reduce((faster, slower) -> slower).map(WriteLatency::latency)
                .orElse(Sample.EMPTY);
    }

    /**
     * Returns the spurious elections. A simulation observes days where real nodes observe seconds, so it takes
     * precedence, unless it disagrees with the real trials or only the real nodes had a spurious election.
     */
    public Optional<SpuriousElections> spuriousElections() {
        Rate real = result.quiet().spurious();
        return result.twin().filter(twin -> !twin.disagrees() && !result.leaderless()).map(Twin::spurious)
                .filter(rate -> rate.nanos() > 0 && (rate.events() > 0 || real.events() == 0))
                .map(rate -> new SpuriousElections(rate, true))
                .or(() -> Optional.of(new SpuriousElections(real, false)).filter(any -> !result.quiet().tooShort()))
                .filter(found -> found.rate().nanos() > 0 && has(Sensor.LEADER))
                .filter(any -> analysis.isPresent() || result.trials().containsKey(TrialKind.QUIET));
    }

    /** Returns the periods with two leaders, over all kinds of trial. */
    public TwoLeaders twoLeaders() {
        List<SplitBrain> all = result.splitBrain();
        return new TwoLeaders(all.stream().mapToInt(SplitBrain::trials).sum(),
                all.stream().mapToInt(SplitBrain::tested).sum(),
                all.stream().map(SplitBrain::served).reduce(Sample.EMPTY, Sample::plus),
                all.stream().map(SplitBrain::windows).reduce(Sample.EMPTY, Sample::plus),
                all.stream().mapToInt(SplitBrain::sameTerm).sum(),
                duringSplitBrain().atOldLeader());
    }

    /** Returns what clients saw during the periods with two leaders. */
    public ClientView duringSplitBrain() {
        return result.splitBrain().stream().map(SplitBrain::seen).reduce(ClientView.NOTHING, ClientView::plus);
    }

    /** Returns the lost writes of all trials. */
    public LostWrites lostWrites() {
        return safetyCounts().lostWrites();
    }

    /** Returns the lost writes of the trials that match. */
    public LostWrites lostWrites(Predicate<TrialRecord> chosen) {
        return safetyCounts()
                .lostWrites(trials().map(TrialResult::trial).filter(chosen).map(TrialRecord::trial)
                        .collect(Collectors.toSet()));
    }

    /** Returns how many reads were stale, of all local reads and the linearizable reads that could be checked. */
    public Proportion staleReads() {
        return safetyCounts().staleReads();
    }
}
