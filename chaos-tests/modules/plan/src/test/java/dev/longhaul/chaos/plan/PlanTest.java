package dev.longhaul.chaos.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.SkipCause;
import dev.longhaul.results.record.TrialKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlanTest {
    @Test
    void everyWorldHasEverySettingAndTheMiddleOneWithoutProtection() {
        assertEquals(
                List.of("three-az 50-100", "three-az 150-300", "three-az 150-300 protection=none", "three-az 800-1200"),
                cells(Map.of("regions", "three-az")).stream().map(cell -> cell.cell().label()).toList());
    }

    @Test
    void theRarerFaultsAreTriedAtTheMiddleSetting() {
        List<CellPlan> cells = cells(Map.of("regions", "three-az"));
        assertEquals(List.of(0, 1, 0, 0), cells.stream().map(cell -> cell.count(TrialKind.DEAF)).toList());
        assertEquals(List.of(0, 2, 0, 0), cells.stream().map(cell -> cell.count(TrialKind.BRIDGE)).toList());
    }

    @Test
    void withoutProtectionOnlyTheCleanCutIsTriedBeside() {
        assertEquals(Map.of(TrialKind.CUT_OFF, 2), cells(Map.of("regions", "three-az")).get(2).trials());
    }

    @Test
    void whoRunsWithoutProtectionHasNoSecondCellWithoutIt() {
        assertEquals(3, cells(Map.of("regions", "three-az", "protection", "none")).size());
    }

    @Test
    void aSuiteLeftOutTakesItsTrialsAlong() {
        List<CellPlan> cells = cells(Map.of("regions", "three-az", "suites", "ElectionFrequency"));
        assertTrue(
                cells.stream()
                        .allMatch(cell -> cell.trials().equals(Map.of(TrialKind.QUIET, 1, TrialKind.TOLERANCE, 1))),
                cells.toString());
    }

    @Test
    void theNumberOfTrialsIsThatOfKillsAndOfCutOffs() {
        CellPlan cell = cells(Map.of("regions", "three-az", "trials", "50")).get(0);
        assertEquals(List.of(50, 50, 1), List.of(cell.count(TrialKind.KILL), cell.count(TrialKind.CUT_OFF),
                cell.count(TrialKind.COLD_START)));
    }

    @Test
    void whereOnlyQuietOperationIsWatchedItIsWatchedSoOften() {
        CellPlan cell = cells(Map.of("regions", "three-az", "suites", "ElectionFrequency", "trials", "16")).get(0);
        assertEquals(Map.of(TrialKind.QUIET, 16, TrialKind.TOLERANCE, 1), cell.trials());
    }

    @Test
    void wholeRegionsAreLostWhereThatIsAskedForAndThereAreSeveral() {
        assertEquals(0, cells(Map.of("regions", "three-az")).get(0).count(TrialKind.REGION_LOSS));
        Map<String, String> region = Map.of("regions", "us-eu-ap,single-zone", "faults", "region,kill", "trials", "4");
        assertEquals(List.of(4, 0), Plan.of(new RunProperties(region).run(7)).worlds().stream()
                .map(world -> world.cells().get(0).count(TrialKind.REGION_LOSS)).toList());
    }

    @Test
    void whereAWorldHasNoClientsTheirTrialsAreLeftOutByName(@TempDir Path folder) throws IOException {
        Path world = Files.writeString(folder.resolve("silent.yaml"), """
                title: Nobody writes
                nodes: [a, b, c]
                clients: []
                source: assumed
                roundTrips: {a: {b: 10, c: 10}, b: {c: 10}}
                """);
        CellPlan cell = cells(Map.of("regions", world.toString(), "timeouts", "150-300")).get(0);
        assertEquals(0, cell.count(TrialKind.WRITES));
        assertEquals(
                List.of(new LeftOut(TrialKind.WRITES, 3, Reason.own("the topology has no clients"), SkipCause.OTHER)),
                cell.never());
    }

    private static List<CellPlan> cells(Map<String, String> given) {
        return Plan.of(new RunProperties(given).run(7)).cells();
    }
}
