package dev.longhaul.chaos.tool.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.tool.advice.Screening.Effort;
import dev.longhaul.chaos.tool.advice.Screening.Found;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScreeningTest {
    private static final Effort LITTLE = new Effort(300, 2000);

    private static TunedProduct product(String name) {
        return TunedProduct.all().stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
    }

    @Test
    void settingsAreThoseOfTheProductAndTheNodeWaitsAsItDoes() {
        assertEquals(new TunedProduct.Choice("--heartbeat-interval=100 --election-timeout=1000",
                new Timeouts(900_000_000, 1_900_000_000, 100_000_000), ElectionTimer.RESET),
                product("etcd").choices().get(3));
        assertEquals("performance_multiplier = 1", product("OpenBao and Vault").choices().get(0).words());
        assertEquals("raft_multiplier = 10", product("Consul").choices().get(9).words());
    }

    @Test
    void whatAPauseOfAMachineBreaksIsNotAdvised() {
        Found found = new Screening(World.load("single-zone"), 1, LITTLE, LITTLE).of(product("etcd"));

        assertEquals("--heartbeat-interval=25 --election-timeout=250", found.choice().orElseThrow().words());
        assertTrue(found.rejected().get(0).why().startsWith("A 200 ms leader pause"), found::toString);
        assertEquals(300, found.checked().orElseThrow().timeToLeader().n());
        assertEquals(0, found.checked().orElseThrow().paused().hits());
    }

    /** Over 1.2 s from one region to the next a follower hears too late of every leader. */
    @Test
    void whereNothingHoldsNothingIsAdvised() {
        World near = World.load("us-eu-ap");
        World far = new World("far", "", near.nodes(), near.clients(),
                near.oneWay().entrySet().stream().collect(java.util.stream.Collectors.toMap(one -> one.getKey(),
                        one -> 30 * one.getValue())),
                near.jitterShare(), near.drift(), near.episodes(), near.sources());
        TunedProduct quick = new TunedProduct("short", "", List.of(product("etcd").choices().get(1)));

        Found found = new Screening(far, 1, new Effort(20, 2000), LITTLE).of(quick);

        assertTrue(found.choice().isEmpty() && found.checked().isEmpty(), found::toString);
    }
}
