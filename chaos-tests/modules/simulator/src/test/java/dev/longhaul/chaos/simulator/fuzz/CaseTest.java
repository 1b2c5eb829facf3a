package dev.longhaul.chaos.simulator.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.simulator.fuzz.FuzzStep.Kind;
import dev.longhaul.chaos.workload.Mix.Share;
import dev.longhaul.regions.LinkId;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CaseTest {
    private static final int SEEDS = 400;

    @Test
    void seedsDrawEveryFaultEverySizeAndEveryOperation() {
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        Set<Share> shares = EnumSet.noneOf(Share.class);
        Set<Integer> sizes = new TreeSet<>();
        Set<Integer> clients = new TreeSet<>();
        LongStream.range(Fuzzer.FIRST_SEED, Fuzzer.FIRST_SEED + SEEDS).mapToObj(Case::of).forEach(drawn -> {
            drawn.steps().forEach(step -> kinds.add(step.kind()));
            shares.addAll(drawn.load().mix().shares().keySet());
            sizes.add(drawn.setup().nodes());
            clients.add(drawn.setup().clients());
        });
        assertEquals(EnumSet.allOf(Kind.class), kinds);
        assertEquals(EnumSet.complementOf(EnumSet.of(Share.STALE_GET, Share.LOGIN)), shares);
        assertEquals(Set.of(1, 2, 3, 4, 5, 6, 7), sizes);
        assertEquals(Set.of(1, 2, 3), clients);
    }

    @Test
    void someWorldsHaveFarPlacesSomeOneDelayAndSomeAnotherWayBack() {
        Set<String> seen = new HashSet<>();
        LongStream.range(0, SEEDS).mapToObj(Case::of).map(Case::topology).forEach(topology -> {
            seen.add(topology.delays().size() + " places");
            seen.add("jitter " + topology.jitter());
            for (int node = 1; node < topology.nodes().size(); node++) {
                LinkId link = LinkId.nodes(0, node);
                seen.add(topology.delay(link) == topology.delay(link.reversed()) ? "both ways" : "another way back");
            }
        });
        assertEquals(Set.of("1 places", "2 places", "3 places", "4 places", "jitter 0.0", "jitter 0.25", "jitter 1.0",
                "both ways", "another way back"), seen);
    }

    @Test
    void aTopologyWithinABoundHasNoLongerDelay() {
        Topology wide = LongStream.range(0, SEEDS).mapToObj(seed -> Case.of(seed).topology())
                .filter(topology -> topology.delays().size() == 4 && topology.longest() == 40_000_000).findFirst()
                .orElseThrow();
        Topology near = wide.within(2_000_000);
        assertEquals(2_000_000, near.longest());
        assertEquals(wide.nodes(), near.nodes());
        assertTrue(near.jitter(1000) <= 250);
    }

    @Test
    void whatBeginsIsEndedLater() {
        Map<Kind, Kind> ends = Map.of(Kind.KILL, Kind.START, Kind.POWER_CUT, Kind.START, Kind.PAUSE, Kind.RESUME,
                Kind.CUT, Kind.HEAL, Kind.CUT_OFF, Kind.HEAL_ALL, Kind.REFUSE, Kind.ACCEPT, Kind.CUT_CLIENT,
                Kind.HEAL_CLIENT, Kind.DISK_STALL, Kind.DISK_GO, Kind.DISK_FULL, Kind.DISK_ROOM);
        LongStream.range(0, SEEDS).mapToObj(Case::of).forEach(drawn -> {
            Map<Kind, FuzzStep> latest = new EnumMap<>(Kind.class);
            drawn.steps().forEach(step -> latest.put(step.kind(), step));
            ends.forEach((begin, end) -> {
                FuzzStep begun = latest.get(begin);
                assertTrue(begun == null || latest.containsKey(end) && latest.get(end).at() >= begun.at(),
                        () -> "seed " + drawn.seed() + " never ends" + begun.text());
            });
        });
    }
}
