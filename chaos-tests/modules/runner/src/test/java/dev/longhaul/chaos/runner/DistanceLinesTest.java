package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.chaos.runner.simulation.DistanceSimulation;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.DistancePoint;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.section.DistanceSection;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.verdict.DistanceCurve;
import dev.longhaul.results.verdict.DistanceRule;
import dev.longhaul.results.verdict.DistanceRule.Judged;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulated lines of the default run, and the RTT at which a setting breaks. */
class DistanceLinesTest {
    private static final long MILLI = 1_000_000;

    @TempDir
    private Path runs;

    private Facts simulate(Map<String, String> properties) throws IOException {
        RunConfig config = new RunProperties(properties).run(1);
        Plan plan = Plan.of(config);
        Path directory = runs.resolve("run");
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS);
                RunWriter writer = new RunWriter(directory,
                        new Header(config, plan, backend, List.of(), "run", Instant.EPOCH).running())) {
            new DistanceLines(config, plan, writer, new Console(System.out)).run(0);
        }
        return new Facts(Analysis.of(RunReader.read(directory)));
    }

    /** When us-east-1 is lost, the other two sites need the longest RTT, and CheckQuorum allows 150 ms for it. */
    @Tag("long")
    @Test
    void aSettingBreaksWhereTheLongestRttReachesItsElectionTimeout() throws IOException {
        Facts facts = simulate(Map.of("regions", "three-az,us-eu-ap", "timeouts", "150-300", "suites", "TimeToLeader"));

        DistanceCurve curve = facts.distances().getFirst();
        long holds = curve.reach().holds().orElseThrow();
        long breaks = curve.reach().broken().orElseThrow().point().rtt();
        assertThat(curve.cell().world()).isEqualTo("us-eu-ap");
        assertThat(holds).isBetween(100 * MILLI, 150 * MILLI);
        assertThat(breaks).isBetween(holds + 1, holds * 5 / 4);
        assertThat(DistanceSection.summary(facts)).isEqualTo(
                "150-300 ms breaks between " + holds / MILLI + " and " + breaks / MILLI + " ms (simulated).");
    }

    @Test
    void aSlowDiskDoesNotBreakASettingAtAShortDistance() {
        RunConfig config = new RunProperties(Map.of("regions", "us-eu-ap", "timeouts", "800-1200")).run(1);
        Plan.CellPlan cell = Plan.of(config).cells().getFirst();
        World world = config.worlds().getFirst();
        DistanceSimulation simulation = new DistanceSimulation(world, cell.system(), cell.cell(), List.of(10 * MILLI),
                cell.workload(), List.of(), 1);

        SimulatedCell near = simulation.at(MILLI,
                new DistanceSimulation.Effort(FigureSet.LEADER_FAILURES, List.of(), 6, 100, 1, 1, true));

        Judged judged = DistanceRule.simulated(DistancePoint.simulated(near, WorldRecords.of(world)), Map.of());
        assertThat(judged.missed()).isEmpty();
        assertThat(judged.doubted()).doesNotContain(DistanceRule.Topic.WRITE_LATENCY);
    }

    /** A study can reach its deadline before a product's cluster has left its own topology. */
    @Test
    void aProductDoesNotHoldByItsSimulatedTimersAlone() throws IOException {
        Facts facts = simulate(Map.of("systems", "etcd", "regions", "us-eu-ap", "distances", "300"));

        assertThat(facts.distances().getFirst().points(true)).hasSize(2);
        assertThat(DistanceSection.summary(facts)).endsWith(" has no result at a longer RTT.");
    }

    @Test
    void aSingleSiteHasNoDistanceToChange() throws IOException {
        Facts facts = simulate(Map.of("regions", "single-zone"));
        Document page = new Document("", "");

        DistanceSection.write(page.top(), facts);

        assertThat(page.markdown()).endsWith("\nThis run did not measure other distances.\n");
    }

    @Test
    void aSettingHasOneColorInAllTopologiesAndTheControlHasItsOwn() throws IOException {
        Facts facts = simulate(Map.of("distances", "none"));

        assertThat(facts.distances()).isEmpty();
        assertThat(facts.analysis.cells().stream().map(CellResult::cell)
                .map(cell -> facts.color(cell) + " " + facts.text(cell)).distinct())
                .containsExactlyInAnyOrder("0 50-100 ms", "1 150-300 ms", "2 800-1200 ms",
                        "3 150-300 ms, unprotected");
    }
}
