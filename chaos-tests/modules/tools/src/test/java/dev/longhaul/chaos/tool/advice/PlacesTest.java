package dev.longhaul.chaos.tool.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.tool.advice.Places.Placed;
import dev.longhaul.chaos.tool.advice.Places.Writes;
import dev.longhaul.regions.World;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlacesTest {
    private static final World WORLD = World.load("us-eu-ap");

    @Test
    void theLeaderIsBestWhereWritesAreShortest() {
        List<Writes> leaders = Places.leaders(WORLD);

        assertEquals(List.of("us-east-1", "eu-west-1", "ap-northeast-1"),
                leaders.stream().map(Writes::leader).toList());
        Writes best = leaders.get(0);
        assertEquals(WORLD.writeBound(WORLD.clients().indexOf("us-east-1"), 0), best.nearest());
        assertTrue(best.nearest() < best.mean() && best.mean() < best.worst());
    }

    @Test
    void twoMoreNodesLeaveAMajorityWhateverRegionIsLost() {
        Placed placed = Places.withTwoMore(WORLD).orElseThrow();

        assertEquals(5, placed.nodes().size());
        assertTrue(placed.survives(), placed::toString);
    }

    @Test
    void inTwoRegionsOneOfThemHasTheMajority() {
        Map<String, Placed> less = Places.withOneLess(WORLD);

        assertEquals(3, less.size());
        less.forEach((gone, placed) -> {
            assertFalse(placed.nodes().contains(gone));
            assertFalse(placed.survives(), gone);
        });
        assertTrue(less.get("ap-northeast-1").best().mean() < Places.leaders(WORLD).get(0).mean());
    }

    @Test
    void ofOneRegionNoneCanBeLeftOut() {
        assertEquals(Map.of(), Places.withOneLess(World.load("single-zone")));
    }
}
