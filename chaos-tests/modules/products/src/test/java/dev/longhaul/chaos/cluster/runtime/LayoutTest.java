package dev.longhaul.chaos.cluster.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes 0 to 2 of OpenBao, and the database, which is process 3, beside the first. */
class LayoutTest {
    private static Layout layout(String world) {
        return new Layout(World.load(world), DescribedSystem.load("openbao-postgres"));
    }

    private static List<String> dialled(Layout layout, int from, int to) {
        return layout.dialled(LinkId.nodes(from, to)).stream().map(SystemUnderTest.Port::name).toList();
    }

    @Test
    void whatStandsBesideTheNodesIsCountedOnAndHasItsOwnPorts() {
        Layout layout = layout("us-eu-ap");

        assertEquals(4, layout.size());
        assertTrue(layout.isNode(2));
        assertFalse(layout.isNode(3));
        assertEquals("us-east-1", layout.companion(3).region());
        assertEquals(3, layout.world().nodes().size(), "the world itself is as it was");
    }

    @Test
    void thereIsAWayOnlyWhereSomebodyDials() {
        Layout layout = layout("us-eu-ap");

        assertEquals(List.of("sql"), dialled(layout, 1, 3));
        assertEquals(List.of(), dialled(layout, 3, 1));
        assertEquals(List.of("cluster", "api"), dialled(layout, 1, 2));
    }

    @Test
    void aDatabaseIsCutOffWithItsRegionAndNotWithOneOfSeveralNodesInIt() {
        assertEquals(List.of(3), layout("us-eu-ap").with(List.of(0)));
        assertEquals(List.of(), layout("us-eu-ap").with(List.of(1)));
        assertEquals(List.of(), layout("single-zone").with(List.of(0)));
        assertEquals(List.of(3), layout("single-zone").with(List.of(0, 1, 2)));
    }

    @Test
    void processesInOneRegionAreAsFarApartAsItsSitesAre() {
        World world = World.load("us-eu-ap");

        assertEquals(world.delay(LinkId.client(0, 0)), layout("us-eu-ap").whole().delay(LinkId.nodes(0, 3)));
        assertEquals(world.delay(LinkId.nodes(1, 0)), layout("us-eu-ap").whole().delay(LinkId.nodes(1, 3)));
    }
}
