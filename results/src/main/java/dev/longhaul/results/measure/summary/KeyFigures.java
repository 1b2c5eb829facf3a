package dev.longhaul.results.measure.summary;

import dev.longhaul.results.check.CheckResult;
import dev.longhaul.results.check.Safety;
import dev.longhaul.results.decision.Interruptions;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.measure.CellClients;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.ClientView;
import dev.longhaul.results.measure.Proportion;
import dev.longhaul.results.measure.Rate;
import dev.longhaul.results.measure.Recovery;
import dev.longhaul.results.measure.RecoveryTimes;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.SplitBrain;
import dev.longhaul.results.measure.StaleReads;
import dev.longhaul.results.measure.TransferTimes;
import dev.longhaul.results.measure.Twin;
import dev.longhaul.results.measure.WorldWrites;
import dev.longhaul.results.measure.WriteLatency;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The headline figures of one configuration. A {@link Sample} holds nanoseconds and gives n, the median and its
 * confidence interval. An empty sample means that the run did not measure the figure.
 */
@API(status = API.Status.INTERNAL)
public final class KeyFigures {
    /** The leader failures that {@link #timeToLeader()} pools. */
    public static final List<TrialKind> LEADER_FAILURES = List.of(TrialKind.KILL, TrialKind.CUT_OFF);

    /** Stands for the region of all clients of an existing cluster, which run on Longhaul's host. */
    public static final String TEST_HOST = "the test host";

    private final Analysis analysis;
    private final CellResult result;
    private final Interruptions interruptions;
    private final List<RecoveryTimes> recoveries;
    private final List<TransferTimes> transfers;

    /**
     * The periods in which two nodes claimed leadership.
     *
     * @param trials valid trials that were watched for two leaders
     * @param stale durations of the periods with leaders of different terms
     * @param sameTerm periods with two leaders of one term, which are safety violations
     * @param servedByStaleLeader what the older leader answered in these periods
     */
    public record TwoLeaders(int trials, Sample stale, int sameTerm, ClientView.Outcomes servedByStaleLeader) {}

    /**
     * Acknowledged writes that a later read did not find.
     *
     * @param checked acknowledged writes whose fate a later read decided
     */
    public record LostWrites(long lost, long checked) {}

    /** Spurious elections in steady state, and whether the simulation counted them. */
    public record SpuriousElections(Rate rate, boolean simulated) {}

    private KeyFigures(Analysis analysis, CellResult result, Interruptions interruptions) {
        this.analysis = analysis;
        this.result = result;
        this.interruptions = interruptions;
        // Healthy containers prove no redundancy, so a Compose project has only the recovery of each of its faults.
        recoveries = result.project().isPresent() ? List.of() : RecoveryTimes.of(analysis, result.cell());
        transfers = TransferTimes.of(analysis.run(), result.cell());
    }

    /** Returns the figures of each configuration, in the order of the run. */
    public static Map<Cell, KeyFigures> of(Analysis analysis) {
        Map<Cell, Interruptions> interruptions = Interruptions.of(analysis);
        Map<Cell, KeyFigures> all = new LinkedHashMap<>();
        for (CellResult result : analysis.cells()) {
            all.put(result.cell(), new KeyFigures(analysis, result,
                    interruptions.getOrDefault(result.cell(), new Interruptions(List.of()))));
        }
        return all;
    }

    /** Returns everything else that was measured in the configuration. */
    public CellResult result() {
        return result;
    }

    /** Returns the downtime of each trial and client region. */
    public Interruptions interruptions() {
        return interruptions;
    }

    /** Returns the time to leader of all leader kills and leader partitions. Verdicts judge the same sample. */
    public Sample timeToLeader() {
        return result.timeToLeader();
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

    /** Returns the write downtime after a fault: see {@link Interruptions#downtime}. */
    public Sample writeDowntime(TrialKind fault) {
        return downtime(fault, true);
    }

    /** Returns the read downtime after a fault: see {@link Interruptions#downtime}. */
    public Sample readDowntime(TrialKind fault) {
        return downtime(fault, false);
    }

    private Sample downtime(TrialKind fault, boolean writes) {
        return result.project().map(project -> project.downtime(fault, writes))
                .orElseGet(() -> interruptions.downtime(fault, writes, result.leaderless()));
    }

    /** Returns the recovery times after each kind of fault and each length of partition. */
    public List<RecoveryTimes> recoveries() {
        return recoveries;
    }

    /** Returns the recovery times that stand for the configuration: see {@link RecoveryTimes#headline}. */
    public Optional<RecoveryTimes> recovery(RecoveryTimes.Stage stage) {
        return RecoveryTimes.headline(recoveries, stage);
    }

    /** Returns the catch-ups, node replacements and restores. */
    public List<TransferTimes> transfers() {
        return transfers;
    }

    /** Returns the write latency of each pair of client region and leader region, by rising median. */
    public List<WriteLatency> writeLatencies() {
        Stream<WriteLatency> pairs = result.writes().stream();
        if (analysis.run().header().backendDescription().existingCluster()) {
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
        return result.twin().filter(twin -> !twin.disagrees()).map(Twin::spurious)
                .filter(rate -> rate.nanos() > 0 && (rate.events() > 0 || real.events() == 0))
                .map(rate -> new SpuriousElections(rate, true))
                .or(() -> Optional.of(new SpuriousElections(real, false)).filter(any -> !result.quiet().tooShort()))
                .filter(any -> !result.leaderless());
    }

    /** Returns the periods with two leaders, over all kinds of trial. */
    public TwoLeaders twoLeaders() {
        List<SplitBrain> all = result.splitBrain();
        return new TwoLeaders(all.stream().mapToInt(SplitBrain::trials).sum(),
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
        return analysis.clients(result.cell()).stream().flatMap(clients -> clients.safety().checks().stream())
                .filter(check -> check.name().equals(Safety.NOTHING_LOST)).findFirst().map(KeyFigures::lost)
                .orElse(new LostWrites(0, 0));
    }

    /** Returns how many reads were stale, of all local reads and the linearizable reads that could be checked. */
    public Proportion staleReads() {
        List<StaleReads> all = analysis.clients(result.cell()).map(CellClients::staleReads).orElse(List.of());
        long checked = analysis.clients(result.cell()).stream().flatMap(clients -> clients.safety().checks().stream())
                .filter(check -> check.name().equals(Safety.NOTHING_STALE)).mapToLong(RunTotals::decided).sum();
        return Proportion.of(all.stream().mapToLong(reads -> reads.ages().n()).sum(),
                checked + all.stream().filter(StaleReads::local).mapToLong(StaleReads::reads).sum());
    }

    private static LostWrites lost(CheckResult check) {
        return new LostWrites(check.violations().size(), check.examined() - check.undecided());
    }
}
