package dev.longhaul.results.page.animation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.record.DelayChange;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.testdata.GoldenRuns;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FaultWordsTest {
    private static Run golden;

    @BeforeAll
    static void reads() throws Exception {
        golden = RunReader.read(GoldenRuns.directory());
    }

    private static Film film(String kind, String target, List<Integer> nodes) {
        FaultRecord f = golden.faults().get(0);
        FaultRecord other = new FaultRecord(f.t(), f.cluster(), f.trial(), kind, target, nodes, f.planned(),
                f.inEffect(), f.healBegun(), f.healed(), "");
        return Film.of(golden.withFaults(List.of(other)), golden.trials().get(0));
    }

    private static String told(Film film) {
        return film.moments().stream().filter(m -> m.t() == film.zero()).findFirst().orElseThrow().text();
    }

    @ParameterizedTest
    @EnumSource(value = FaultNature.class, mode = EnumSource.Mode.EXCLUDE, names = {"RESTART", "OTHER"})
    void everyFaultIsToldWithoutItsName(FaultNature nature) {
        String kind = nature.name().toLowerCase(Locale.ROOT);
        String text = told(film(kind, "leader", List.of(1)));
        assertFalse(text.contains("a fault"), text);
        assertTrue(text.contains("b") && text.endsWith("."), text);
    }

    @Test
    void aFaultOnSitesNamesTheSitesAndTheDirection() {
        assertEquals("All links between a and b stop delivering messages. Client traffic is affected too.",
                toldOnSites("cut_off", false));
        assertEquals("Latency increases on the links from a to b. Client traffic is affected too.",
                toldOnSites("slow", true));
    }

    private static String toldOnSites(String kind, boolean oneWay) {
        FaultRecord f = golden.faults().get(0);
        FaultRecord other = new FaultRecord(f.t(), f.cluster(), f.trial(), kind, "", List.of(), f.planned(),
                f.inEffect(), f.healBegun(), f.healed(), "", List.of(List.of("a"), List.of("b")), oneWay, 0,
                false, List.of());
        return told(Film.of(golden.withFaults(List.of(other)), golden.trials().get(0)));
    }

    @Test
    void oneOfANewerVersionIsNamed() {
        assertEquals("b is hit by a fault: solar flare.", told(film("solar_flare", "leader", List.of(1))));
    }

    @Test
    void severalNodesAndNoneAndAll() {
        assertEquals("The disks of a and b become slow.",
                told(film("disk_slow", "minority", List.of(0, 1))));
        assertEquals("Clients in Ireland are partitioned from all nodes.",
                told(film("cut_off", "client eu-west-1", List.of())));
        assertEquals("a, b and c are killed. No node is left to serve clients.",
                told(film("kill_all", "all", List.of(0, 1, 2))));
    }

    @Test
    void theLinksOfAFaultAreNotToldOneByOne() {
        Film flapping = film("flapping", "leader", List.of(1));
        long t = flapping.zero() + 10_000_000;
        DelayChange held = new DelayChange(t, "c1", "t1", 0, 1, 0, "held");
        Run run = golden.withLinks(List.of(held));
        assertTrue(Film.of(run.withFaults(List.of()), golden.trials().get(0)).moments().stream()
                .anyMatch(m -> m.text().equals("The link from a to b stops delivering messages.")));
        assertTrue(Film.of(run.withFaults(flapping.scene().faults), golden.trials().get(0)).moments().stream()
                .noneMatch(m -> m.text().startsWith("The link from")));
    }
}
