package dev.longhaul.chaos.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.results.figure.run.RequiredFault;
import dev.longhaul.results.record.TrialKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where plans put Patroni's primary if its synchronous standby can share a site. No container starts. */
class SynchronousStandbyTest {
    /** The failovers lose the primary's site, so only the other sites need a role fault for their loss. */
    @ParameterizedTest
    @CsvSource({"patroni-synchronous, a a b c, b c", "patroni-synchronous, a b b c, a c",
            "patroni-strict, a b c c, a b", "openbao-patroni-synchronous, a a b c, b c",
            "patroni-synchronous, a b c, ''", "patroni, a a b c, ''"})
    void theFailoversHitASiteWithBothCopiesOrElseRotate(String system, String nodes, String others,
            @TempDir Path folder) throws IOException {
        Path topology = Files.writeString(folder.resolve("sites.yaml"),
                "title: Sites\nnodes: [" + nodes.replace(" ", ", ")
                        + "]\nsource: assumed\nlocal: {roundTrip: 0.3, source: assumed}\n"
                        + "roundTrips: {a: {b: 10, c: 20}, b: {c: 20}}\n");
        Plan.WorldPlan world = Plan
                .of(new RunProperties(Map.of("systems", system, "regions", topology.toString())).decision(1)).worlds()
                .getFirst();
        Plan.CellPlan cell = world.cells().getFirst();
        FaultPlan faults = new FaultPlan(cell.in(world.world()));

        List<String> lost = IntStream.range(0, cell.count(TrialKind.ROLE_FAULT))
                .mapToObj(ordinal -> faults.target(TrialKind.ROLE_FAULT, ordinal))
                .filter(fault -> fault.kind() == TrialKind.REGION_LOSS).map(RequiredFault::region).toList();

        assertThat(String.join(" ", lost)).isEqualTo(others);
    }
}
