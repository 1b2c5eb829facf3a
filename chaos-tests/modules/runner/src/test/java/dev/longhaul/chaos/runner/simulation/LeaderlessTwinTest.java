package dev.longhaul.chaos.runner.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Measured;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.results.figure.run.SimulatedCells;
import dev.longhaul.results.record.LostRegion;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TwinRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Longhaul's node on Paxos: nobody leads, so that each node is lost in turn, and clients tell whether their regions are served again. */
@Tag("long")
class LeaderlessTwinTest {
    private static final double MILLI = 1e6;
    private static final int TRIALS = 300;

    @Test
    void eachNodeIsLostInTurnAndAllRegionsAreServedAgain() {
        Plan.WorldPlan plan = Plan
                .of(new RunProperties(Map.of("systems", "longhaul-paxos", "regions", "us-eu-ap", "faults", "kill"))
                        .run(1))
                .worlds().get(0);
        Extent extent = new Extent(List.of(TrialKind.KILL), TRIALS, TRIALS, 0, 0.5, plan.cells().get(0).in(plan.world())
                .clients(), 0, 1, 0);

        SimulatedCell measured = Twin.measure(plan.world(), Measured.NOTHING, plan.cells().get(0), extent, 1);
        TwinRecord twin = SimulatedCells.twin(measured, List.of(), 0, "twin1", 0);

        assertEquals(List.of(), twin.violations());
        assertEquals(
                plan.world().nodes().stream().sorted().map(region -> new LostRegion(region, TRIALS / 3, 0)).toList(),
                twin.lostRegions());
        assertEquals(0, twin.losses().get(0).n(), "nobody takes over");
        double last = twin.losses().get(0).firstWriteP99() / MILLI;
        assertTrue(last > 300 && last < 3000, last + " ms");
    }
}
