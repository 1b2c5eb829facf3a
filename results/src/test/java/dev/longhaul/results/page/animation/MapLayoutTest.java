package dev.longhaul.results.page.animation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.page.animation.MapLayout.Point;
import dev.longhaul.results.record.RunHeader.LinkRecord;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MapLayoutTest {
    /** Regions on a line, so many ms apart. */
    private static MapLayout of(int... places) {
        List<String> names = new ArrayList<>();
        List<LinkRecord> links = new ArrayList<>();
        for (int a = 0; a < places.length; a++) {
            names.add("region " + places[a]);
            for (int b = 0; b < places.length; b++) {
                links.add(new LinkRecord(a, b, 1_000_000L * Math.abs(places[a] - places[b]), 0, 0, 0, 1, 0, 0));
            }
        }
        WorldRecord world = new WorldRecord("w", "", names, List.of(), links, List.of(), Map.of(), List.of(),
                List.of());
        return new MapLayout(world, new Ways(world, List.of(), List.of(), 1), 0);
    }

    @Test
    void evenRegionsThatAreNearHaveRoomForTheirWords() {
        MapLayout map = of(0, 1, 2, 80, 81, 120, 121);
        for (int i = 0; i < map.nodes.size(); i++) {
            Point a = map.nodes.get(i);
            assertTrue(a.x() >= 100 && a.x() <= MapLayout.WIDTH - 100 && a.y() >= 60 && a.y() <= map.height - 60,
                    map.nodes.toString());
            for (Point b : map.nodes.subList(0, i)) {
                assertTrue(Math.abs(a.x() - b.x()) > 130 || Math.abs(a.y() - b.y()) > 80, map.nodes.toString());
            }
        }
    }

    @Test
    void twoNearSitesWithTwoNodesEachDoNotOverlap() {
        List<Point> nodes = of(0, 0, 1, 1, 45).nodes;
        for (int i = 0; i < nodes.size(); i++) {
            for (Point other : nodes.subList(0, i)) {
                assertTrue(distance(nodes.get(i), other) > 100, nodes.toString());
            }
        }
    }

    @Test
    void theNamesOfThreeNodesAtOneSiteHaveRoom() {
        int name = 145;
        List<Point> nodes = of(0, 0, 0, 35, 35, 35).nodes;
        for (int i = 0; i < nodes.size(); i++) {
            Point one = nodes.get(i);
            assertTrue(Math.min(one.x(), MapLayout.WIDTH - one.x()) > name / 2.0, nodes.toString());
            for (Point other : nodes.subList(0, i)) {
                assertTrue(Math.abs(one.x() - other.x()) > name || Math.abs(one.y() - other.y()) > 100,
                        nodes.toString());
            }
        }
    }

    @Test
    void theLongestWayIsThatBetweenTheFarthest() {
        List<Point> at = of(0, 35, 110).nodes;
        assertEquals(at.get(0).y(), at.get(2).y(), 1);
        assertTrue(distance(at.get(0), at.get(1)) < distance(at.get(1), at.get(2)));
        assertTrue(distance(at.get(1), at.get(2)) < distance(at.get(0), at.get(2)));
    }

    private static double distance(Point a, Point b) {
        return Math.hypot(a.x() - b.x(), a.y() - b.y());
    }
}
