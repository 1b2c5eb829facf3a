package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.tool.sweep.SweepPlan;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.election.Takeover;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent.RoleChanged;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Simulated runs of topologies with non-voters and witnesses. */
class NodeRolesRunTest {
    private static final Path SPARE_SITE = Path.of("src/test/resources/roles/spare-site.yaml").toAbsolutePath();
    private static final Path TIEBREAKER = Path.of("src/test/resources/roles/tiebreaker.yaml").toAbsolutePath();
    private static final long MILLI = 1_000_000;

    @TempDir
    private Path folder;

    private Finished run(RunConfig selection) throws IOException {
        Finished finished = new Experiment(selection, new PrintStream(OutputStream.nullOutputStream()))
                .run(folder.resolve("runs"));
        assertThat(finished.exit()).isEqualTo(ExitCode.AS_WANTED);
        assertThat(finished.analysis().trials()).isNotEmpty().extracting(TrialResult::trial)
                .allMatch(trial -> trial.valid() && trial.outcome() == Outcome.OK);
        return finished;
    }

    private Finished run(Path topology, String suites, String faults, int trials) throws IOException {
        return run(
                new RunProperties(Map.of("cluster", "simulated", "regions", topology.toString(), "timeouts", "800-1200",
                        "suites", suites, "faults", faults, "trials", Integer.toString(trials), "twin", "off")).run(1));
    }

    private static List<Integer> elected(Run run) {
        return run.events().stream().filter(event -> event instanceof RoleChanged role && role.role() == Role.Leader)
                .map(event -> event.node()).toList();
    }

    @Test
    void writesWaitForTheVotersAloneAndOnlyVotersAreElected() throws IOException {
        Finished finished = run(SPARE_SITE, "TimeToLeader,WriteLatency", "kill", 3);

        assertThat(elected(finished.analysis().run())).isSubsetOf(0, 1, 2);
        assertThat(finished.analysis().cells().get(0).writes()).hasSize(2).allSatisfy(writes -> {
            long bound = writes.client().equals("main") ? 600_000 : 70_300_000;
            assertThat(writes.leader()).isEqualTo("main");
            assertThat(writes.bound()).hasValue(bound);
            assertThat(writes.latency().median().orElseThrow().value()).isBetween(bound, bound + 3 * MILLI);
        });
        assertThat(RunReader.read(finished.directory()).header().worlds().get(0).nonVoters()).containsExactly(3, 4, 5);
        assertThat(finished.directory().resolve("run.json")).content().contains("non_voters")
                .doesNotContain("witnesses");
        assertThat(finished.report()).content().contains("is 2 of its 3 voting nodes", "node 5 in spare");
    }

    @Test
    void losingEveryNonVoterStopsNothingAlthoughTheyAreHalfOfTheNodes() throws IOException {
        Path scenario = Files.writeString(folder.resolve("loss.yaml"), """
                title: The spare site is lost
                topology: %s
                timeouts: 800-1200
                length: 6s
                schedule: [{at: 1s, fault: region_loss, target: region spare, for: 4s}]
                """.formatted(SPARE_SITE));
        Finished finished = run(new RunProperties(Map.of("cluster", "simulated")).scenario(scenario, 1));

        assertThat(finished.analysis().run().faults().get(0).nodes()).containsExactly(3, 4, 5);
        assertThat(finished.analysis().trials().get(0).leaderless()).isEmpty();
        assertThat(finished.analysis().run().operations()).filteredOn(one -> one.client().equals("main")).isNotEmpty()
                .allMatch(one -> one.outcome() != Operation.Outcome.UNKNOWN && one.end() - one.t() < 10 * MILLI);
    }

    @Tag("long")
    @Test
    void aWitnessBreaksTheTieButServesNoClientAndEndsNoFailover() throws IOException {
        Finished finished = run(TIEBREAKER, "TimeToLeader", "region", 20);
        Run run = finished.analysis().run();

        assertThat(elected(run)).as("the witness was ahead of the surviving voters at least once").contains(4);
        assertThat(finished.analysis().trials().stream().flatMap(trial -> trial.takeover().stream())).isNotEmpty()
                .extracting(Takeover::leader).isSubsetOf(0, 1, 2, 3);
        assertThat(run.operations()).noneMatch(one -> one.node() == 4 || one.client().equals("office"));
    }

    private World placed(String roles) throws IOException {
        SweepPlan plan = SweepPlan.read(Files.writeString(folder.resolve("sweep.yaml"), """
                title: Placements
                topologies: [{topology: %s, nodes: [east, west, office]%s}]
                timeouts: [800-1200]
                failovers: {most: 1}
                """.formatted(TIEBREAKER, roles)));
        return plan.worlds().get(0);
    }

    @Test
    void aSweepPlacementStatesItsOwnRoles() throws IOException {
        World world = placed(", witnesses: [office]");

        assertThat(world.name()).isEqualTo("tiebreaker[east, west, office witness]");
        assertThat(world.nodesWith(NodeRole.WITNESS)).containsExactly(2);
        assertThat(world.clients()).containsExactly("east", "west");
        assertThat(placed(", nonVoters: [], clients: [east]").hasRoles()).isFalse();
        assertThatThrownBy(() -> placed("")).hasMessageContaining("has non-voters or witnesses");
        assertThatThrownBy(() -> placed(", learners: [west], clients: [east]"))
                .hasMessageContaining("2 voting nodes, too few");
    }
}
