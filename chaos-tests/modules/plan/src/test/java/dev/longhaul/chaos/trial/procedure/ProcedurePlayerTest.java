package dev.longhaul.chaos.trial.procedure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.input.schedule.ScheduleReader;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.results.record.TrialKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProcedurePlayerTest {

    private final ScriptedCluster cluster = new ScriptedCluster("""
            restart: {steps: [{do: step_down}, {do: clean_restart}]}
            loop: {steps: [{do: procedure, name: loop}]}
            """);

    private void play(String steps) {
        cluster.play(ScheduleReader.parse("test.yaml", "schedule: [" + steps + "]"));
    }

    private void playSuite(String property, String value) {
        RunConfig config = new RunProperties(Map.of("systems", "etcd", property, value)).run(1);
        cluster.play(((ScheduleChoice.Given) config.schedules().get(0)).schedule());
    }

    @Test
    void aRollingRestartTakesTheLeaderLast() {
        playSuite("suites", "Maintenance");
        assertThat(cluster.calls).containsExactly("stop n1", "start n1", "stop n2", "start n2", "transfer n0",
                "stop n0", "start n0");
    }

    @Test
    void anUpgradeKillsAnOldLeaderAndUpgradesEachNodeOnce() {
        playSuite("upgrade.to", "new");
        assertThat(cluster.calls).containsExactly("stop n1", "start n1 new", "kill n0", "heal after 5 s", "start n0",
                "stop n0", "start n0 new", "stop n2", "start n2 new");
        assertThat(cluster.steps).extracting(step -> step.purpose().name()).filteredOn(name -> !name.equals("WAITING"))
                .containsExactly("PLANNED", "PLANNED", "FAULT", "RECOVERY", "PLANNED", "PLANNED", "PLANNED", "PLANNED");
    }

    @Test
    void aRefreshPausesAfterEachReplacementAndTakesTheLeaderLast() {
        play("{do: replace, target: all, for: 60s, image: new}");
        assertThat(cluster.calls).containsExactly("stop n1", "replace n1 at 0 s", "start n1 new", "stop n2",
                "replace n2 at 60 s", "start n2 new", "stop n0", "replace n0 at 120 s", "start n0 new");
    }

    @Test
    void aJoinProcedureStartsTheReplacement() {
        ScriptedCluster joining = new ScriptedCluster("join: {steps: [{do: start, image: learner}]}");
        joining.play(ScheduleReader.parse("test.yaml", "schedule: [{do: replace, target: node 2}]"));
        assertThat(joining.calls).containsExactly("stop n2", "replace n2 at 0 s", "start n2 learner");
    }

    @Test
    void aReplacementOverProxiesIsRefusedBeforeAnyNodeStops() {
        cluster.proxied = true;
        assertThatThrownBy(() -> play("{do: replace, target: all}")).hasMessageContaining("packet links");
        assertThat(cluster.calls).isEmpty();
    }

    @Test
    void aWaitProlongsNeitherAFaultNorAStop() {
        play("{fault: kill, target: node 1, for: 3s}, {do: stop, target: node 2, for: 7s}, {do: wait, target: all}");
        assertThat(cluster.calls).containsExactly("kill n1", "stop n2", "heal after 3 s", "start n1", "start n2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {do: clean_restart, target: all, image: broken}                 | true  | n1 exited with status 1: bad data
            {do: clean_restart, target: all, image: broken, arguments: [x]} | false | new configuration of n1
            {do: replace, target: all, image: broken}                       | false | new configuration of n1
            {do: replace, target: node 1}, {do: replace, target: node 2, image: broken} | true | n2 exited
            {do: stop, target: node 1}, {do: wait, target: node 1}          | false | out of service: n1
            {do: stop, target: followers}, {do: wait, until: leader}        | false | out of service: n1, n2
            {do: wait, ask: GET /typo, within: 2s}                          | false | status 404
            {do: request, target: leader, ask: GET /typo}                   | false | status 404
            {do: start, target: leader}                                     | false | already running
            """)
    void onlyAnUnhealthyNodeAfterACorrectStepIsAFinding(String steps, boolean finding, String message) {
        assertThatThrownBy(() -> play(steps + ", {fault: kill, target: node 0}")).hasMessageContaining(message)
                .isInstanceOfSatisfying(StepFailure.class,
                        failure -> assertThat(failure.isFinding()).isEqualTo(finding));
        assertThat(cluster.calls).doesNotContain("kill n0");
        assertThat(cluster.steps).last().matches(step -> !step.done());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {do: start, image: missing}                | no such image
            {do: start, image: -x}                     | schedule[2].image: invalid image name
            {do: procedure, name: loop}                | Remove the recursion
            {do: procedure, name: other}               | schedule[2].name: the system has no procedure
            {do: stop}                                 | needs a target
            {do: stpo}                                 | schedule[2].do: unknown value
            {do: stop, target: all, image: x}          | does not take this key
            {do: stop, target: minority}               | cannot have this target
            {do: wait, for: 1s, ask: GET /}            | Use two steps
            {do: wait, status: 200}                    | applies only to a step with
            {do: run, target: all}                     | schedule[2].run: required key is missing
            {at: 5s, do: heal}, {at: 1s, do: heal}     | Move this step up
            """)
    void aMistakeInTheFileIsFoundBeforeTheFirstStep(String steps, String message) {
        assertThatThrownBy(() -> play("{do: stop, target: leader}, " + steps)).hasMessageContaining(message);
        assertThat(cluster.calls).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{do: start}", "{do: request, target: node 1, ask: GET /}", "{do: wait, for: 1s}"})
    void noLaterStepHidesACrash(String next) {
        assertThatThrownBy(() -> play("{do: stop, target: node 1}, {do: start, image: broken}, " + next))
                .isInstanceOfSatisfying(StepFailure.class, failure -> assertThat(failure.isFinding()).isTrue());
    }

    @Test
    void anEarlierStopDoesNotEndALaterOne() {
        play("{do: stop, target: node 1, for: 5s}, {do: start}, {do: stop, target: node 1}");
        assertThat(cluster.calls).containsExactly("stop n1", "start n1", "stop n1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"blocked-audit", "lost-key-server", "lost-quorum", "manual-unseal"})
    void aShippedScenarioRunsByNameOnTwoSystems(String name) {
        assertThat(Plan.of(new RunProperties(Map.of()).scenario(Path.of(name), 1)).cells()).hasSize(2)
                .allMatch(cell -> cell.count(TrialKind.SCHEDULE) == 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd", "openbao", "vault", "patroni"})
    void shippedProceduresPrintAsRunbooks(String system) {
        assertThat(RunbookText.of(DescribedSystem.load(system).descriptor(), List.of()))
                .contains("\nrestart: Restart or upgrade", ". Restart the node cleanly\n");
    }

    @Test
    void theSuiteRefusesSystemsThatItCannotOperate(@TempDir Path folder) throws IOException {
        Path existing = Files.writeString(folder.resolve("mine.yaml"), """
                like: etcd
                title: Mine
                version: "1"
                nodes: [{region: a, address: "127.0.0.1:1"}]
                """);
        Map.of(Map.of("suites", "Maintenance", "existing-cluster", existing.toString()),
                "never run on an existing cluster",
                Map.of("suites", "Maintenance"), "need a product",
                Map.of("suites", "Maintenance", "systems", "openbao-far-copy"), "has no procedure 'restart'",
                Map.of("upgrade.to", "x", "systems", "etcd,openbao"), "one product")
                .forEach((given, message) -> assertThatThrownBy(() -> new RunProperties(given).run(1))
                        .hasMessageContaining(message));
    }
}
