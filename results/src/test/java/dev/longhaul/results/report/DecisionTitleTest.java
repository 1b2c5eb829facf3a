package dev.longhaul.results.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.decision.Documented;
import dev.longhaul.results.decision.Drill;
import dev.longhaul.results.decision.Goals;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Access.Answer;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class DecisionTitleTest {
    private static final Pattern TITLE = Pattern.compile("<h1>(.*?)</h1>");

    private static String title(Drill drill) {
        Matcher found = TITLE.matcher(DecisionPageTest.files(drill).get("decision.html"));
        assertTrue(found.find());
        return found.group(1).replace('\u00a0', ' ');
    }

    /** Lost, lost with its region, and something withdrawn: all that can be asked of a choice. */
    private static Drill tried(Drill drill, String system, String title, long served) {
        return drill.system(system, title).trial(TrialKind.KILL).write("eu", 1100, served, Outcome.OK)
                .readBack("eu", served + 10, served + 20)
                .trial(TrialKind.REGION_LOSS).write("eu", 1100, served, Outcome.OK).trial(TrialKind.WITHDRAWAL)
                .access("token", "eu", 100, 110, Answer.HONOURED).access("token", "us", 200, 250, Answer.WITHDRAWN)
                .access("token", "eu", 300, 310, Answer.REFUSED);
    }

    private static Drill three() {
        Drill drill = tried(new Drill(), "openbao", "OpenBao, a secrets manager", 9000);
        return tried(tried(drill, "longhaul", "Longhaul's own node", 1500), "etcd", "etcd, a key-value store", 3200);
    }

    @Test
    void itTellsHowProductsDifferThatAllKeepTheLimits() {
        assertEquals("All keep your limits: etcd writes again after 2.2 s, OpenBao after 8 s (1 trial each)",
                title(three()));
    }

    @Test
    void aProductThatIsQuickAfterAKillAloneIsNotRankedByThat() {
        Drill drill = tried(new Drill(), "zookeeper", "ZooKeeper, a coordination service", 2000)
                .trial(TrialKind.CUT_OFF).write("eu", 1100, 9000, Outcome.OK);
        assertEquals("All keep your limits: etcd writes again after 2.2 s, ZooKeeper after 1 s but 8 s if cut off"
                + " (1 trial each)", title(tried(drill, "etcd", "etcd, a key-value store", 3200)));
    }

    /** A region's loss in which nobody was served as long as anybody looked is no limit that was kept. */
    @Test
    void whatWasNotWatchedForLongEnoughIsNotCalledKept() {
        Drill drill = tried(new Drill(), "etcd", "etcd, a key-value store", 3200).trial(TrialKind.REGION_LOSS)
                .write("eu", 1100, 9900, Outcome.UNKNOWN);
        assertEquals("etcd keeps your limits, as far as they were measured, and writes again after 2.2 s (1 trial)",
                title(drill));
    }

    @Test
    void itSaysWhichDoNotKeepThem() {
        assertEquals("etcd keeps your limits and writes again after 2.2 s (1 trial); OpenBao does not keep them",
                title(three().objective(Goals.RTO, 5000 * Drill.MS)));
        assertEquals(
                "etcd and OpenBao keep your limits: etcd writes again after 2.2 s, OpenBao after 8 s (1 trial each);"
                        + " Vault was not measured",
                title(three().system("vault", "Vault, a secrets manager")));
        assertEquals("None of the products keeps all your limits",
                title(three().objective(Goals.RTO, 1000 * Drill.MS)));
        assertEquals("Nothing that was tried keeps all your limits",
                title(three().objective(Goals.RTO, 100 * Drill.MS)));
    }

    /** Nobody can buy it. */
    @Test
    void longhaulsOwnNodeIsTheYardstickAndComesLast() {
        String page = Report.files(Analysis.of(three().run()), List.of(new Documented("A cloud", "its manual",
                Map.of()))).get("decision.html");
        String table = page.substring(page.indexOf("What can be chosen"), page.indexOf("</table>", page.indexOf(
                "What can be chosen")));
        int yardstick = table.indexOf("Yardstick: Longhaul’s node");
        assertTrue(yardstick > table.indexOf("A cloud") && table.indexOf("A cloud") > table.indexOf(">OpenBao<"),
                table);
        assertTrue(page.contains(">Yardstick: Longhaul’s node at 1000-2000/100 ms</text>"),
                page.substring(page.indexOf("<svg"), page.indexOf("</svg>")));
        String report = DecisionPageTest.files(three()).get("report.md");
        assertTrue(report.indexOf("**Yardstick: ") > report.indexOf("**OpenBao**"), report);
        assertFalse(page.replace("Yardstick: Longhaul’s node", "").contains("Longhaul’s node"), page);
    }
}
