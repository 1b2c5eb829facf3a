package dev.longhaul.results.figure.cause;

import static dev.longhaul.results.figure.cause.OutageCause.ELECTION;
import static dev.longhaul.results.figure.cause.OutageCause.OVERLOAD;
import static dev.longhaul.results.figure.cause.OutageCause.REPLICA;
import static dev.longhaul.results.figure.cause.OutageCause.ROUTING;
import static dev.longhaul.results.figure.cause.OutageCause.STALE_ROUTE;
import static dev.longhaul.results.figure.cause.OutageCause.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.longhaul.results.figure.Disruptions;
import dev.longhaul.results.figure.cause.Phase.Stage;
import dev.longhaul.results.figure.downtime.Timelines;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The causes of outages on real containers. The README beside the runs says what is known about each. */
class ExplanationsTest {
    private static final long SECOND = 1_000_000_000;
    private static final Path RUNS = Path.of("src/test/resources/causes");
    private static final String RAFT_KILL = "h2p2-t5";

    private static Run study;

    @BeforeAll
    static void read() throws IOException {
        study = RunReader.read(RUNS.resolve("study"));
    }

    private static TrialRecord trial(Run run, String name) {
        return run.trials().stream().filter(one -> one.trial().equals(name)).findFirst().orElseThrow();
    }

    private static Explanation explain(Run run, String name) {
        Cell cell = trial(run, name).cell();
        return Explanations.of(run, cell, Disruptions.of(run, cell).trials(), List.of()).ofTrial(name).orElseThrow();
    }

    @Test
    void aCutLinkWaitsForTheWalSenderAndLeavesOneSiteWithoutAPath() {
        Explanation found = explain(study, "h1p1-t5");

        assertThat(found.causes()).extracting(Phase::cause, Phase::site, Phase::process)
                .containsExactly(tuple(REPLICA, "eu-west-1", "patroni"), tuple(ROUTING, "eu-west-1", ""));
        assertThat(found.main().nanos()).isBetween(60 * SECOND, 66 * SECOND);
        assertThat(found.causes().getLast().untilHeal()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"h1p1-t9, ELECTION, patroni, us-east-1", "h1p1-t10, REPLICA, patroni, eu-west-1",
            "h1p1-t18, ELECTION, '', us-east-1", "h3p3-t53, OPERATOR, '', ''",
            "h4p4-t1, ELECTION, postgres1, us-east-1", "h4p4-t19, REPLICA, postgres3, ap-northeast-1",
            "h4p4-t20, REPLICA, postgres2, eu-west-1"})
    void theMainCauseNamesItsLayerAndSite(String trial, OutageCause cause, String process, String site) {
        assertThat(explain(study, trial).main()).extracting(Phase::cause, Phase::process, Phase::site)
                .containsExactly(cause, process, site);
    }

    @Test
    void aSiteThatMovesToAThirdOneHadAPath() {
        assertThat(explain(study, "h3p3-t27").causes()).extracting(Phase::cause, Phase::site)
                .containsExactly(tuple(STALE_ROUTE, "eu-west-1"));
    }

    @Test
    void slowHealthChecksOutlastTheElection() throws IOException {
        Explanation found = explain(RunReader.read(RUNS.resolve("slow-checks")), "t1");

        assertThat(found.causes()).extracting(Phase::cause).containsExactly(STALE_ROUTE, ELECTION);
        assertThat(found.main().nanos()).as("two checks, 15 s apart").isBetween(15 * SECOND, 31 * SECOND);
    }

    @Test
    void theStagesOfAnElectionAddUpToTheOutage() {
        Explanation found = explain(study, RAFT_KILL);

        assertThat(found.phases()).extracting(Phase::stage).containsExactly(Stage.DETECTION, Stage.VOTE,
                Stage.PROMOTION, Stage.RESUMPTION);
        assertThat(found.phases().getFirst().nanos()).isBetween(8_900_000_000L, 9 * SECOND);
        assertThat(found.nanos())
                .isEqualTo(Timelines.of(study).of(trial(study, RAFT_KILL)).longest().orElseThrow().most());
    }

    @Test
    void anUnsealThatOnlyReturnsANodeIsNoCause() {
        TrialRecord kill = trial(study, RAFT_KILL);
        long fault = kill.phases().from();
        ManualStep unseal = new ManualStep(fault + 10 * SECOND, kill.cluster(), RAFT_KILL, "unseal",
                ManualStep.Purpose.RETURN, ManualStep.By.COMMAND, fault + 14 * SECOND, true);

        assertThat(explain(study.withSteps(List.of(unseal)), RAFT_KILL).phases())
                .isEqualTo(explain(study, RAFT_KILL).phases()).allMatch(phase -> phase.cause() == ELECTION);
    }

    @Test
    void aLeaderlessTimeThatTheTimeoutsDoNotExplainIsUnknownAboveADatabase() {
        TrialRecord old = trial(study, "h1p1-t9");
        Cell hasty = new Cell(old.cell().world(), old.cell().system(), new Timeouts(4 * SECOND, 5 * SECOND, SECOND),
                old.cell().protection());
        TrialRecord changed = new TrialRecord(old.t(), old.cluster(), old.trial(), hasty, old.backend(), old.kind(),
                old.suites(), old.seed(), old.cap(), old.phases(), old.outcome(), true, "", old.leader(), List.of(),
                List.of(), List.of());

        assertThat(explain(study.withTrials(List.of(changed)), old.trial()).cause()).isEqualTo(UNKNOWN);
    }

    @Test
    void withoutTheReadsAHangIsNotBlamedOnAReplica() {
        Run onlyWrites = study.withProbes(study.probes().stream().filter(Probe::writes).toList());

        assertThat(explain(onlyWrites, "h4p4-t19").cause()).isEqualTo(UNKNOWN);
    }

    /** The file has one site's probes after a kill. That store had a new leader after 2.9 s, and healed at 8.6 s. */
    @Test
    void aQueueThatOnlyTheHealEndsIsAnOverload() throws IOException {
        TrialRecord old = trial(study, RAFT_KILL);
        long fault = old.phases().from();
        long heal = fault + 8_600_000_000L;
        List<Probe> probes = new ArrayList<>();
        for (String line : Files.readAllLines(RUNS.resolve("growing-queue.csv")).stream().skip(1).toList()) {
            long[] times = Stream.of(line.split(",")).limit(2)
                    .mapToLong(seconds -> fault + Math.round(Double.parseDouble(seconds) * SECOND)).toArray();
            probes.add(new Probe(times[0], old.cluster(), RAFT_KILL, "us-east-1", Probe.Kind.WRITE, line, false,
                    Probe.Result.OK, times[1], 1));
        }
        TrialRecord kill = new TrialRecord(old.t(), old.cluster(), RAFT_KILL, old.cell(), old.backend(), old.kind(),
                old.suites(), 0, old.cap(), new TrialRecord.Phases(1, 1, fault, heal, heal, heal, heal + SECOND),
                old.outcome(), true, "", 0, List.of(), List.of(), List.of());
        Run run = study.withTrials(List.of(kill)).withProbes(probes)
                .withFaults(List.of(new FaultRecord(fault, old.cluster(), RAFT_KILL, "kill", "leader", List.of(0),
                        fault, fault, heal, heal, "")))
                .withEvents(List.of(new RunEvent.RoleChanged(1, old.cluster(), "", 0, Role.Leader, 1),
                        new RunEvent.RoleChanged(fault + 2_900_000_000L, old.cluster(), "", 1, Role.Leader, 2)));

        Explanation found = explain(run, RAFT_KILL);

        assertThat(found.causes()).extracting(Phase::cause, Phase::untilHeal).containsExactly(tuple(ELECTION, false),
                tuple(OVERLOAD, true));
    }
}
