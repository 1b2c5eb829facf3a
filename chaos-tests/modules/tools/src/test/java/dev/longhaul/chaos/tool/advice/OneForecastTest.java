package dev.longhaul.chaos.tool.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.section.ToleranceText;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** OpenBao's default timers, with silences at one site that only just outlast the leader's lease. */
@Tag("long")
class OneForecastTest {
    private static final String TOPOLOGY = """
            title: Three sites
            nodes: [dc1, dc2, site3]
            clients: [dc1, dc2]
            source: pings
            roundTrips: {dc1: {dc2: 6, site3: 38}, dc2: {site3: 38}}
            local: {roundTrip: 0.3, source: assumed}
            disturbances: [{kind: silence, sites: [site3], length: 300ms-3s, perDay: 10}]
            failures: {leaderKill: 4, partition: 2, source: assumed}
            """;

    @Test
    void adviseAndRunAgreeAndAdviseMovingTheLeader(@TempDir Path folder) throws IOException {
        Path topology = Files.writeString(folder.resolve("ours.yaml"), TOPOLOGY);
        Analysis run = new Experiment(new RunProperties(Map.of("regions", topology.toString(), "systems", "openbao",
                "cluster", "simulated", "suites", "ElectionFrequency")).run(1),
                new PrintStream(OutputStream.nullOutputStream())).run(folder.resolve("runs")).analysis();
        Forecast ofRun = run.evaluation().assessments().getFirst().figures().forecast().orElseThrow();
        Forecast ofAdvice = new Outlooks(World.load(topology.toString()), 1, 6)
                .of(ProductFamily.all().get(1).defaultChoice()).forecast().orElseThrow();

        assertThat(ofAdvice.elections(Forecast.MONTH).value() / ofRun.elections(Forecast.MONTH).value())
                .isBetween(0.6, 1.7);
        assertThat(ofRun.elections(Forecast.MONTH).high() / ofRun.elections(Forecast.MONTH).low()).isLessThan(3);
        assertThat(ToleranceText.reelection("the default", ofRun)).get().asString().contains("away from site3");
        assertThat(ToleranceText.reelection("the default", ofAdvice)).get().asString().contains("away from site3");
    }
}
