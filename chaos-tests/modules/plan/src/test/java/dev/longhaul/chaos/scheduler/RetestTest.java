package dev.longhaul.chaos.scheduler;

import static dev.longhaul.chaos.scheduler.Bench.MINUTE;
import static dev.longhaul.chaos.scheduler.Bench.POSTGRES;
import static dev.longhaul.chaos.scheduler.Bench.RAFT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Plan.WorldPlan;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.scheduler.Bench.Ran;
import dev.longhaul.chaos.trial.FaultPlan;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.results.figure.run.RequiredFault;
import dev.longhaul.results.figure.run.TestedFault;
import dev.longhaul.results.figure.run.TestedFault.Target;
import dev.longhaul.results.page.section.EarlierCandidate;
import dev.longhaul.results.page.section.EarlierCandidate.Load;
import dev.longhaul.results.page.section.FindingList.Baseline;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.FaultResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The order of the trials with {@code -Dbaseline}, on the {@link Bench}. */
class RetestTest {
    private static final TestedFault CUT = TestedFault.ofLink(List.of("dc2", "dc1"));
    /** The example study sends 21 requests a second from each site. */
    private static final Load STATED = new Load(2, 21, false);

    @TempDir
    private Path folder;

    private Plan retest(String system, Load load, List<TestedFault> missed, String... assignments) throws IOException {
        return retest(Bench.exampleStudy(folder, assignments), system, load, missed);
    }

    private static Plan retest(Plan plan, String system, Load load, List<TestedFault> missed) {
        String topology = Plan.chosenName(plan.worlds().getFirst().world());
        List<FaultResult> results = missed.stream()
                .map(fault -> new FaultResult(fault, TrialKind.ROLE_FAULT, 1, 0, 2 * MINUTE, true, 0)).toList();
        Baseline baseline = new Baseline("earlier", "", List.of(),
                List.of(new EarlierCandidate(topology, system, "", Map.of(), Optional.of(load), MINUTE, results)));
        return new Plan(plan.worlds().stream().map(world -> new WorldPlan(world.world(), world.cells().stream()
                .map(cell -> new CellPlan(cell.cell(), cell.system(), cell.trials(), cell.rounds(), cell.underLoad(),
                        cell.workload(), cell.never(), cell.settings().with(Settings.BASELINE, baseline)))
                .toList())).toList());
    }

    private static Bench run(Plan plan) {
        Bench bench = new Bench(plan, 2);
        bench.run();
        return bench;
    }

    private static Configuration configuration(Bench bench, String system) {
        return bench.scheduler.race().configurations().stream().filter(one -> one.plan().cell().system().equals(system))
                .findFirst().orElseThrow();
    }

    private static RequiredFault target(Bench bench, Ran trial) {
        return new FaultPlan(configuration(bench, trial.system()).agenda().trials()).target(trial.step().kind(),
                trial.step().index());
    }

    @Test
    void theMissedCutRunsThreeTimesBeforeAnythingElseAndFirstEndsWithinFiveMinutes() throws IOException {
        Plan plan = retest(POSTGRES, STATED, List.of(CUT));
        Bench bench = run(plan);

        assertThat(bench.ran.subList(0, 3)).allSatisfy(trial -> {
            assertThat(trial.system()).isEqualTo(POSTGRES);
            assertThat(target(bench, trial).link()).containsExactlyInAnyOrder("dc1", "dc2");
        });
        assertThat(bench.ran.getFirst().to()).isLessThan(5 * MINUTE);
        assertThat(Estimate.of(plan).firstRetest()).isBetween(MINUTE, 5 * MINUTE);
    }

    @Test
    void thePlannedTrialsAndTheLoadCheckStillRun() throws IOException {
        Bench usual = run(Bench.exampleStudy(folder));
        Bench bench = run(retest(POSTGRES, STATED, List.of(CUT)));

        assertThat(identities(bench)).containsAll(identities(usual)).hasSize(usual.ran.size() + 2);
    }

    private static List<String> identities(Bench bench) {
        return bench.ran.stream()
                .map(one -> one.system() + " " + one.step().stage() + one.step().kind() + one.step().index()).toList();
    }

    @Test
    void theRetestsHaveTheLoadOfTheBaseline() throws IOException {
        Bench bench = new Bench(retest(POSTGRES, STATED, List.of(CUT)), 2);

        assertThat(configuration(bench, POSTGRES).load().probeRate()).isEqualTo(2);
        assertThat(configuration(bench, POSTGRES).load().workload().rate()).isEqualTo(21);
    }

    @Test
    void aCandidateThatDidNotCarryTheStatedLoadIsCheckedFirst() throws IOException {
        Bench bench = run(retest(POSTGRES, new Load(0.5, 0.1, false), List.of(CUT)));

        assertThat(bench.ran.subList(0, 4)).allMatch(trial -> trial.system().equals(POSTGRES))
                .map(trial -> trial.step().stage())
                .containsExactly(Stage.LOAD_CHECK, Stage.ROLE_FAULT, Stage.ROLE_FAULT, Stage.ROLE_FAULT);
    }

    @Test
    void severalMissedFaultsTakeTurns() throws IOException {
        TestedFault siteLoss = new TestedFault(TrialKind.REGION_LOSS, Target.SITE, List.of("dc2"));
        TestedFault kill = new TestedFault(TrialKind.KILL, Target.LEADER, List.of());
        Bench bench = new Bench(retest(RAFT, STATED, List.of(siteLoss, kill)), 2);

        List<Step> first = configuration(bench, RAFT).agenda().wanted().stream().filter(Step::isRetest).toList();

        assertThat(first).map(Step::kind).containsExactly(TrialKind.REGION_LOSS, TrialKind.KILL, TrialKind.REGION_LOSS,
                TrialKind.KILL, TrialKind.REGION_LOSS, TrialKind.KILL);
        assertThat(first).filteredOn(step -> step.kind() == TrialKind.REGION_LOSS).map(Step::region)
                .containsOnly("dc2");
    }

    @Test
    void theVeryProcessThatWasMissedIsHitAgain() throws IOException {
        Bench bench = run(
                retest(POSTGRES, STATED, List.of(new TestedFault(TrialKind.KILL, Target.PROCESS, List.of("etcd-2")))));
        int faults = configuration(bench, POSTGRES).agenda().trials().targets(TrialKind.ROLE_FAULT);

        assertThat(bench.ran.subList(0, 3)).map(trial -> target(bench, trial).members()
                .get(trial.step().index() / faults)).map(ServiceInstance::name).containsOnly("etcd-2");
    }

    @Test
    void aComposeProjectFailsWhicheverServiceLeads() throws IOException {
        EstimateTest.assumeCompose();
        TestedFault kill = new TestedFault(TrialKind.KILL, Target.LEADER, List.of());
        Plan plan = Bench.decision("systems=compose/openbao/longhaul.yaml", "regions=us-eu-ap");
        String system = plan.cells().getFirst().cell().system();

        Bench bench = run(retest(plan, system, new Load(1, 1, false), List.of(kill)));

        FaultPlan faults = new FaultPlan(configuration(bench, system).agenda().trials());
        assertThat(bench.ran.subList(0, 3)).map(Ran::step).allMatch(step -> step.isRetest()
                && step.kind() == TrialKind.KILL && faults.followsLeader(step.kind(), step.index()));
    }

    @Test
    void aChosenNumberOfTrialsIsKept() throws IOException {
        TestedFault kill = new TestedFault(TrialKind.KILL, Target.LEADER, List.of());
        Bench bench = run(retest(RAFT, STATED, List.of(kill), "trials=1"));

        assertThat(bench.ran.getFirst().step().kind()).isEqualTo(TrialKind.KILL);
        assertThat(bench.ranWholePlan()).isTrue();
    }

    @Test
    void anUnchangedCandidateThatEarlierTrialsRuleOutIsNotRetested() throws IOException {
        Bench bench = new Bench(retest(POSTGRES, STATED, List.of(CUT)), 2);

        configuration(bench, POSTGRES).accept(new Result.RuledOut());

        assertThat(configuration(bench, POSTGRES).agenda().wanted()).noneMatch(Step::isRetest);
    }

    @Test
    void aStoredRunNamesTheFaultForACandidateWithOtherSettingsAndSites() throws IOException {
        Path study = Files.writeString(folder.resolve("study.yaml"), """
                topology: us-eu-ap
                candidates:
                  OpenBao on PostgreSQL: {system: openbao-patroni-strict, timeouts: ttl=40}
                """);
        Bench bench = run(Bench.decision("study=" + study, "baseline=../results/src/test/resources/stored-runs/study"));

        assertThat(Stream.of(0, 1, 2).map(bench.ran::get).map(trial -> TestedFault.ofLink(target(bench, trial).link())))
                .containsOnly(TestedFault.ofLink(List.of("us-east-1", "eu-west-1")));
    }
}
