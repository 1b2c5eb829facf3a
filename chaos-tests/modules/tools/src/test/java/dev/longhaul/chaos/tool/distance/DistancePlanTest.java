package dev.longhaul.chaos.tool.distance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.SystemChoice;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DistancePlanTest {
    private static final long MILLISECOND = 1_000_000;

    @Test
    void productsRunAsShippedAtTheUsualDistances() {
        DistancePlan plan = DistancePlan.of(Map.of());

        assertEquals(List.of("etcd", "openbao"), plan.systems().stream().map(SystemChoice::name).toList());
        assertEquals("1000-2000/100", plan.systems().get(0).timeouts().get(0).label());
        assertEquals(List.of(1L, 8L, 18L, 50L, 100L, 150L, 300L),
                plan.distances().stream().map(nanos -> nanos / MILLISECOND).toList());
        assertEquals(List.of(1L, 18L, 150L), plan.measured().stream().map(nanos -> nanos / MILLISECOND).toList());
    }

    @Test
    void simulatedSystemsNeedNoContainersAndHaveNoTrials() {
        DistancePlan plan = DistancePlan.of(Map.of("cluster", "simulated", "distances", "[50, 8ms]"));

        assertEquals(List.of(), plan.measured());
        assertEquals(List.of(8 * MILLISECOND, 50 * MILLISECOND), plan.distances());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"distances|5,x|invalid RTT 'x'", "distances|0.5|milliseconds from 1 to 2000",
            "distances|8,8|is listed twice", "measured|3000|milliseconds from 1 to 2000",
            "faults|kill|sets its own faults", "regions|single-zone|at least two sites",
            "regions|three-az,us-eu-ap|needs one topology", "distances|none|at least one RTT",
            "systems|galera|the election timeout is "
                    + "configurable",
            "systems|openbao-far-copy|the election timeout is configurable", "systems|etdc|did you mean 'etcd'"})
    void whatCannotBeIsToldWithItsCure(String name, String value, String told) {
        String message = assertThrows(BadChoice.class, () -> DistancePlan.of(Map.of(name, value))).getMessage();

        assertTrue(message.startsWith("-D" + name + "=") && message.contains(told), message);
    }

    @Test
    void aSlipIsToldWithTheRightName() {
        String message = assertThrows(BadChoice.class, () -> DistancePlan.refuseUnknown(Map.of("distance", "8")))
                .getMessage();

        assertTrue(message.contains("did you mean 'distances'"), message);
    }
}
