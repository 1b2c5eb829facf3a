package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.tool.sweep.SweepPlan;
import dev.longhaul.results.record.TrialKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PropertyAliasesTest {
    @TempDir
    private Path folder;

    private static RunConfig selection(Map<String, String> given) {
        return new RunProperties(given).run(7);
    }

    private static List<Object> meaning(RunConfig chosen) {
        return List.of(chosen.worlds(), chosen.systems().stream().map(SystemChoice::name).toList(), chosen.faults(),
                chosen.schedules(), chosen.suites(), chosen.backend(), chosen.get(Settings.TWIN), chosen.images(),
                chosen.objectives(), chosen.budget(), chosen.protection(), chosen.workload(),
                chosen.get(Settings.LOAD));
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"topology, us-eu-ap, regions, us-eu-ap", "simulation, off, twin, off", "proxy, none, links, none",
            "deployments, far-replica, options, far-copy", "faults, partition, faults, cut-off",
            "faults, inbound-partition, faults, deaf", "faults, outbound_partition, faults, mute",
            "suites, Failover, suites, TimeToLeader", "cluster, simulation, cluster, simulated",
            "objective.failover, 2s, objective.timeToLeader, 2s"})
    void anAliasSelectsTheSameRunAsTheReleasedName(String alias, String value, String name, String released) {
        assertThat(meaning(selection(Map.of(alias, value)))).isEqualTo(meaning(selection(Map.of(name, released))))
                .isNotEqualTo(meaning(selection(Map.of())));
    }

    @Test
    void theDefaultsThatHelpShowsCanBeTypedAndChangeNothing() {
        Map<String, String> typed = new HashMap<>();
        Settings.in(Mode.RUN).stream().filter(setting -> !setting.defaultText().isEmpty())
                .forEach(setting -> typed.put(setting.spellings().get(0), setting.shownDefault()));

        assertThat(meaning(selection(typed))).isEqualTo(meaning(selection(Map.of())));
        assertThat(Plan.of(selection(Map.of())).cells().get(0).count(TrialKind.KILL))
                .hasToString(Settings.TRIALS.shownDefault());
    }

    @Test
    void theRecordedCommandHasTheReleasedNamesAndNoDisplayOption() {
        RunProperties given = new RunProperties(
                Map.of("topology", "three-az", "regions", "three-az", "verbose", "true"));

        assertThat(given.verbose()).isTrue();
        assertThat(given.run(7).command()).isEqualTo("mvn verify -Pcross-region -Dregions=three-az -Dseed=7");
    }

    @Test
    void theRecordedCommandHasOnlyNamesThatUsersMayType() {
        String command = selection(Map.of("simulation", "off", "deployments", "stretched")).command();

        assertThat(command).endsWith(" -Ddeployments=stretched -Dsimulation=off -Dseed=7");
        assertThat(TrialSettings.given(command)).containsOnlyKeys("options", "twin", "seed");
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '"', value = {"faults, partion, 'partition'?", "suites, Failovr, 'Failover'?",
            "topolgy, three-az, -Dtopology?", "simulation, maybe, -Dsimulation=maybe:",
            "existing-cluster, absent.yaml, absent.yaml", "verbose, loud, -Dverbose=loud:"})
    void errorsKnowTheAliases(String name, String value, String part) {
        assertThatThrownBy(() -> selection(Map.of(name, value))).hasMessageContaining(part);
    }

    @Test
    void aScenarioFileTakesAliases() throws IOException {
        String text = "%s: three-az\ntimeouts: 150-300\nschedule: [{at: 1s, fault: %s, target: %s, for: 1s}]";
        Path file = Files.writeString(folder.resolve("s.yaml"), text.formatted("topology", "partition", "quorum"));
        List<Object> aliased = meaning(new RunProperties(Map.of()).scenario(file, 7));
        Files.writeString(file, text.formatted("world", "cut_off", "majority"));

        assertThat(aliased).isEqualTo(meaning(new RunProperties(Map.of()).scenario(file, 7)));
    }

    @Test
    void aSweepFileTakesAliasesAndRecordsTheReleasedNames() throws IOException {
        String text = "title: t\n%s: [{%s: us-eu-ap, nodes: [us-east-1, us-east-1, eu-west-1]}]\n"
                + "timeouts: [150-300]\nfaults: [%s, {fault: %s, for: 1s}]\nfailovers: {most: 1}\n%s: {most: 1h}";
        Path file = Files.writeString(folder.resolve("s.yaml"),
                text.formatted("topologies", "topology", "partition", "inbound-partition", "steady-state"));
        SweepPlan aliased = SweepPlan.read(file);
        SweepPlan released = SweepPlan
                .read(Files.writeString(file, text.formatted("worlds", "world", "cut-off", "deaf", "quiet")));

        assertThat(aliased.cells()).isEqualTo(released.cells());
        assertThat(aliased.extent()).isEqualTo(released.extent());
    }
}
