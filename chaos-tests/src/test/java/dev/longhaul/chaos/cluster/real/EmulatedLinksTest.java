package dev.longhaul.chaos.cluster.real;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.regions.DelaySchedule;
import dev.longhaul.regions.Overhead;
import dev.longhaul.regions.World;
import org.junit.jupiter.api.Test;

class EmulatedLinksTest {
    private static DelaySchedule schedule(String world, long bare, long delayed) {
        return new DelaySchedule(World.load(world), 1, new Overhead(bare, delayed));
    }

    @Test
    void aWorldIsRefusedWhereTheLinksAloneAreLongerThanItsDistances() {
        String said = assertThrows(ClusterFailure.class,
                () -> EmulatedLinks.requireAttainableRtts(schedule("single-zone", 4_000_000, 5_000_000))).getMessage();
        assertTrue(said.contains("between nodes 0 and 1 of 0.") && said.contains("at least 4.00 ms"), said);
        assertThrows(ClusterFailure.class,
                () -> EmulatedLinks.requireAttainableRtts(schedule("three-az", 4_000_000, 5_000_000)));
    }

    @Test
    void anOverheadThatDelaysCanMakeUpForIsNoHindrance() {
        assertDoesNotThrow(() -> EmulatedLinks.requireAttainableRtts(schedule("single-zone", 650_000, 2_000_000)));
        assertDoesNotThrow(() -> EmulatedLinks.requireAttainableRtts(schedule("three-az", 650_000, 2_000_000)));
        assertDoesNotThrow(() -> EmulatedLinks.requireAttainableRtts(schedule("us-eu-ap", 9_000_000, 10_000_000)));
    }
}
