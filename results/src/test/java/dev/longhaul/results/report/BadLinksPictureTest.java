package dev.longhaul.results.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.measure.LinkTrouble;
import dev.longhaul.results.measure.LinkTrouble.What;
import dev.longhaul.results.measure.Proportion;
import dev.longhaul.results.report.distance.BadLinks;
import dev.longhaul.results.report.distance.BadLinksPicture;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BadLinksPictureTest {
    private static BadLinks row(double roundTrip, int lossy, int slow) {
        return new BadLinks(roundTrip, new TreeMap<>(Map.of(new LinkTrouble(What.LOSS, 10), Proportion.of(0, 100),
                new LinkTrouble(What.LOSS, 60), Proportion.of(lossy, 100),
                new LinkTrouble(What.SLOW, 60), Proportion.of(slow, 100))));
    }

    @Test
    void whereElectionsBeginIsToldWithWhatToDo() {
        BadLinksPicture far = new BadLinksPicture(List.of(row(18, 0, 0), row(200, 7, 0)));

        assertEquals(
                "Lost packets cost a working leader its place from 60% on: there was an election in 7 of 100 such minutes"
                        + " at 200 ms. ‘ping’ tells yours; if they come near that, mend the link or take longer timeouts. Slow links"
                        + " (1.2 to 4 times the usual delay) cost none its place, even for 60% of the time.",
                far.words().orElseThrow());
        assertEquals(6, far.picture("x").orElseThrow().data().rows().size());
    }

    @Test
    void whereNoneBeginsThereIsASentenceAndNoPicture() {
        BadLinksPicture calm = new BadLinksPicture(List.of(row(18, 0, 0)));

        assertTrue(calm.words().orElseThrow().startsWith("Lost packets cost no working leader its place, not even"));
        assertEquals(Optional.empty(), calm.picture("x"));
        assertEquals(Optional.empty(), new BadLinksPicture(List.of(new BadLinks(1, new TreeMap<>()))).words());
    }

    @Test
    void aNameOfAnotherFaultIsNoLinkTrouble() {
        assertEquals(Optional.of(new LinkTrouble(What.SLOW, 3)), LinkTrouble.of(new LinkTrouble(What.SLOW, 3).fault()));
        assertEquals(Optional.empty(), LinkTrouble.of("pause"));
        assertEquals(Optional.empty(), LinkTrouble.of("slow"));
    }
}
