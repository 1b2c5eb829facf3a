package dev.longhaul.chaos.simulator.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
    private static final List<Integer> ALL = IntStream.range(0, 40).boxed().toList();

    @Test
    void onlyWhatIsNeededStays() {
        assertEquals(List.of(3, 17, 39),
                new Shrinker(400).least(ALL, part -> part.containsAll(List.of(3, 17, 39))));
    }

    @Test
    void whatCanGoOnlyAfterSomethingElseHasGoneGoesToo() {
        // 20 is needed as long as 30 is there, and comes before it
        assertEquals(List.of(5),
                new Shrinker(400).least(ALL, part -> part.contains(5) && (!part.contains(30) || part.contains(20))));
    }

    @Test
    void nothingStaysOfWhatNeedsNothing() {
        assertEquals(List.of(), new Shrinker(400).least(ALL, part -> true));
    }

    @Test
    void itStopsAfterSoManyTries() {
        List<List<Integer>> tried = new ArrayList<>();
        List<Integer> least = new Shrinker(7).least(ALL, part -> tried.add(part) && part.contains(39));
        assertEquals(7, tried.size());
        assertTrue(least.contains(39) && least.size() < ALL.size(), least::toString);
    }
}
