package dev.longhaul.results.verdict;

import static dev.longhaul.results.figure.cause.OutageCause.ELECTION;
import static dev.longhaul.results.figure.cause.OutageCause.LAYOUT;
import static dev.longhaul.results.figure.cause.OutageCause.REPLICA;
import static dev.longhaul.results.figure.cause.OutageCause.ROUTING;
import static dev.longhaul.results.figure.cause.OutageCause.STALE_ROUTE;
import static dev.longhaul.results.figure.cause.OutageCause.UNKNOWN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.cause.Explanation;
import dev.longhaul.results.figure.cause.OutageCause;
import dev.longhaul.results.figure.cause.Phase;
import dev.longhaul.results.figure.run.TestedFault;
import dev.longhaul.results.page.text.CureText;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.cure.SettingCure;
import dev.longhaul.results.verdict.LayoutCures.Layer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CureFinderTest {
    private static final long SECOND = 1_000_000_000;
    private static final List<String> SITES = List.of("dc1", "dc2", "site3");
    private static final TestedFault CUT = TestedFault.ofLink(List.of("dc1", "dc2"));
    private static final TestedFault SITE_LOSS = new TestedFault(TrialKind.REGION_LOSS, TestedFault.Target.SITE,
            List.of("dc1"));
    private static final LayoutCures PROJECT = new LayoutCures(List.of(), List.of(), Optional.of(CUT), false);
    private static final SettingCure WAL = cure(REPLICA, "patroni", "wal_sender_timeout", "5s", 69, 14);
    private static final List<SettingCure> MULTIPLIERS = List.of(cure(ELECTION, "", "multiplier", "3", 16, 10),
            cure(ELECTION, "", "multiplier", "1", 16, 4));

    private static SettingCure cure(OutageCause cause, String process, String name, String value, long before,
            long after) {
        return new SettingCure(cause.word(), process, Map.of(name, value), Map.of(name, "old"), before * SECOND,
                after * SECOND, "It costs.");
    }

    private static Phase phase(OutageCause cause, String process, long seconds) {
        return new Phase(cause, Phase.Stage.WHOLE, seconds * SECOND, false, "dc1", process);
    }

    private static Phase untilHeal(OutageCause cause, String process) {
        return new Phase(cause, Phase.Stage.WHOLE, 40 * SECOND, true, "dc1", process);
    }

    private static Cure find(List<SettingCure> known, LayoutCures layout, long rto, List<Phase> phases,
            Phase... others) {
        return new CureFinder(known, layout, rto * SECOND, 10 * SECOND)
                .find(new Explanation("t1", TrialKind.ROLE_FAULT, "dc1", phases, List.of(others)));
    }

    private static String brief(List<SettingCure> known, long rto, Phase... phases) {
        return CureText.brief(find(known, PROJECT, rto, List.of(phases)));
    }

    private static LayoutCures layout(TestedFault fault, List<String> available, Layer... layers) {
        return new LayoutCures(List.of(layers), available, Optional.of(fault), true);
    }

    @Test
    void theMildestValueThatMeetsTheRtoIsChosen() {
        assertEquals("Set multiplier to 3", brief(MULTIPLIERS, 12, phase(ELECTION, "", 15)));
        assertEquals("Set multiplier to 1", brief(MULTIPLIERS, 12, phase(ELECTION, "", 12), phase(UNKNOWN, "", 3)));
    }

    @Test
    void aCureThatCannotMeetTheRtoIsNotProposed() {
        Cure cure = find(List.of(WAL), PROJECT, 10, List.of(phase(REPLICA, "patroni", 65)));

        assertEquals(List.of(), cure.changes());
        assertTrue(CureText.whole(cure).startsWith("No setting that Longhaul knows shortens the wait for the replica"));
        assertEquals("None known", brief(List.of(WAL), 30, phase(REPLICA, "patroni", 65), phase(UNKNOWN, "", 20)));
    }

    @Test
    void aCandidateThatHasTheValueGetsNeitherItNorTheGeneralCure() {
        SettingCure applied = new SettingCure("replica", "patroni", Map.of(), Map.of(), 14 * SECOND, 14 * SECOND, "");

        assertEquals("None known", brief(List.of(applied), 10, phase(REPLICA, "patroni", 13)));
    }

    @Test
    void aSettingIsNotBlamedForAWaitThatItCannotExplain() {
        assertEquals("None known", brief(MULTIPLIERS, 30, phase(ELECTION, "", 90)));
        assertEquals("None known", brief(MULTIPLIERS, 12, phase(ELECTION, "etcd", 15)));
    }

    @Test
    void shorterTimeoutsAreNoCureForASlowPromotionOrEndlessElections() {
        assertEquals("None known", brief(MULTIPLIERS, 12, phase(ELECTION, "", 2),
                new Phase(ELECTION, Phase.Stage.PROMOTION, 13 * SECOND, false, "dc1", "")));
        assertEquals("None known",
                brief(List.of(), 12, new Phase(ELECTION, Phase.Stage.VOTE, 20 * SECOND, true, "dc1", "")));
    }

    @Test
    void anUnknownCauseGetsNoCure() {
        assertEquals(Cure.UNKNOWN,
                find(MULTIPLIERS, PROJECT, 20, List.of(phase(UNKNOWN, "", 16), phase(ELECTION, "", 15))));
    }

    @Test
    void aProjectGetsTheGeneralCureOfItsLongestCause() {
        assertEquals("Shorten the health checks",
                brief(List.of(), 10, phase(ELECTION, "bao1", 3), phase(STALE_ROUTE, "", 15)));
        assertEquals("Shorten the failure detection of db, and shorten the health checks",
                brief(List.of(), 10, phase(ELECTION, "db1", 30), phase(STALE_ROUTE, "", 15)));
    }

    @Test
    void aHiddenCauseGetsItsCureToo() {
        LayoutCures twoSites = layout(CUT, SITES, new Layer("", List.of("dc1", "dc2"), false));

        Cure cure = find(List.of(WAL), twoSites, 30, List.of(untilHeal(REPLICA, "patroni"), phase(UNKNOWN, "", 25)),
                untilHeal(ROUTING, ""));

        assertEquals("Set wal_sender_timeout to 5s, and run the nodes in dc1, dc2 and site3", CureText.brief(cure));
    }

    @Test
    void aDatabaseGetsNoStandbyAsAPathToItsPrimary() {
        LayoutCures database = new LayoutCures(List.of(new Layer("", List.of("dc1", "dc2"), false)), SITES,
                Optional.of(CUT), false);

        Cure cure = find(List.of(), database, 30, List.of(untilHeal(ROUTING, "")));

        assertEquals("Give the clients a second path to the leader", CureText.brief(cure));
    }

    @Test
    void aThirdSiteThatHasANodeIsNotProposedAgain() {
        LayoutCures threeSites = layout(CUT, SITES, new Layer("", SITES, false));

        assertEquals(List.of(),
                find(List.of(), threeSites, 30, List.of(untilHeal(ROUTING, ""))).only(Cure.Sites.class));
    }

    @Test
    void everyLayerThatTheLostSiteTookIsSpread() {
        LayoutCures crowded = layout(SITE_LOSS, SITES, new Layer("", List.of("dc1", "dc1", "dc1", "dc2", "dc2"), true),
                new Layer("etcd", List.of("dc1"), true), new Layer("haproxy", List.of("dc1", "dc2"), false));

        assertEquals("Run the nodes in dc1 (2), dc2 (2) and site3, and run etcd in dc1, dc2 and site3",
                CureText.brief(find(List.of(), crowded, 30, List.of(untilHeal(LAYOUT, "")))));
    }

    @Test
    void aLayoutIsNoCureIfItsFailoverStillMissesTheRto() {
        LayoutCures crowded = layout(SITE_LOSS, SITES, new Layer("", List.of("dc1", "dc1", "dc2"), true));
        List<Phase> noQuorum = List.of(untilHeal(LAYOUT, ""));

        assertEquals("Run the nodes in dc1, dc2 and site3, and set multiplier to 1",
                CureText.brief(find(MULTIPLIERS, crowded, 5, noQuorum)));
        assertEquals("None known", CureText.brief(find(MULTIPLIERS, crowded, 2, noQuorum)));
    }

    @Test
    void twoSitesGetNoPlacement() {
        LayoutCures twoSites = layout(SITE_LOSS, List.of("dc1", "dc2"),
                new Layer("", List.of("dc1", "dc1", "dc2"), true));

        Cure cure = find(List.of(), twoSites, 30, List.of(untilHeal(LAYOUT, "")));

        assertEquals(List.of(), cure.only(Cure.Sites.class));
        assertTrue(CureText.whole(cure).contains("voters need three sites"));
    }
}
