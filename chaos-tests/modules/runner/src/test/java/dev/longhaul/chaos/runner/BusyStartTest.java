package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.record.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BusyStartTest {
    private static final String LOAD = "other programs use 1.9 of 2 cores";

    @Test
    void aReportOnProductsWarnsOfABusyHost(@TempDir Path folder) throws IOException {
        RunConfig config = new RunProperties(Map.of("regions", "us-eu-ap")).decision(1);
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS)) {
            Header header = new Header(config, Plan.of(config), backend, List.of(), "run", Instant.EPOCH);
            header.startsOnBusyHost(LOAD);
            Report.write(Analysis.of(Run.of(folder, header.running())), folder);
        }

        assertThat(Files.readString(folder.resolve("report.md")))
                .contains("The host was busy when the run started", LOAD + ". The products may look slower");
    }
}
