package dev.longhaul.regions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LossReaderTest {
    private static final double EXACT = 1e-12;

    @TempDir
    private Path folder;

    private World load(String loss) throws IOException {
        Files.writeString(folder.resolve("pings.csv"), """
                from,to,sent,received,loss_pct,rtt_min,rtt_avg,rtt_max,mdev
                fra,ams,1000,880,12,28,41,1900,160
                fra,waw,1000,850,15,31,48,2400,210
                ams,waw,1000,900,10,35,44,1700,140
                """);
        return World.load(Files.writeString(folder.resolve("offices.yaml"), """
                title: Three offices over a VPN
                nodes: [fra, ams, waw]
                matrix: pings.csv
                local: {roundTrip: 0.3, source: assumed}
                loss:\s""" + loss).toString());
    }

    @Test
    void pingsPercentageIsSplitOverBothDirectionsOfAllLinksBetweenSites() throws IOException {
        World world = load("{roundTrip: 19%, source: our pings}");

        world.nodeLinks().forEach(link -> assertEquals(0.1, world.loss(link), EXACT));
        assertEquals(0.1, world.loss(LinkId.client(0, 1).reversed()), EXACT);
        assertEquals(0, world.loss(LinkId.client(0, 0)));
        assertEquals("our pings", world.sources().get("loss"));
    }

    @Test
    void pairsOverrideTheValueForAllLinks() throws IOException {
        World world = load("{roundTrip: 0%, roundTrips: {ams: {fra: 36 %}}, oneWay: {fra: {waw: 0.5%}}, source: x}");

        assertEquals(0.2, world.loss(LinkId.nodes(0, 1)), EXACT);
        assertEquals(0.2, world.loss(LinkId.nodes(1, 0)), EXACT);
        assertEquals(0.005, world.loss(LinkId.nodes(0, 2)));
        assertEquals(3, world.loss().size());
    }

    @Test
    void theKeyOverridesTheTableOnlyForItsOwnPairs() throws IOException {
        World world = load("{roundTrips: {fra: {ams: 0%}}, source: repaired}");

        assertEquals(0, world.loss(LinkId.nodes(1, 0)));
        assertEquals(1 - Math.sqrt(0.85), world.loss(LinkId.nodes(0, 2)), EXACT);
        assertTrue(world.sources().get("loss").startsWith("repaired; other pairs: "), world.sources()::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            2%                                        | Write 'loss: {roundTrip: 2%, source: TEXT}'
            {source: x}                               | the percentage is missing
            {roundTrip: 2%}                           | loss.source: required key is missing
            {roundTrip: 0.1, source: x}               | percent sign
            {oneWay: -1%, source: x}                  | invalid packet loss '-1%'
            {oneWay: 100%, source: x}                 | must be below 100%
            {roundTrips: {fra: 1%}, source: x}        | the other site is missing
            {roundTrips: {fra: {asm: 1%}}, source: x} | loss.roundTrips.fra.asm: this topology has no such site
            """)
    void aMistakeIsReportedWithItsFix(String loss, String expected) {
        String message = assertThrows(ProfileException.class, () -> load(loss)).getMessage();

        assertTrue(message.contains("offices.yaml:5:") && message.contains(expected), message);
    }
}
