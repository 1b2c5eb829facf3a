package dev.longhaul.results.page;

import static dev.longhaul.results.figure.Drill.MS;
import static dev.longhaul.results.page.DecisionPageTest.assertHas;
import static dev.longhaul.results.page.DecisionPageTest.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.figure.RegionAway;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.section.FindingList;
import dev.longhaul.results.page.section.FindingList.Baseline;
import dev.longhaul.results.page.section.FindingList.Entry;
import dev.longhaul.results.page.section.FindingList.Status;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Access.Answer;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunFormatException;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Goals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestRecordTest {
    private static final String RTO = "wide/store/rto-kill";

    /** Adds leader kills with these write downtimes in ms. */
    private static Drill kills(Drill drill, long... downtimes) {
        for (long downtime : downtimes) {
            drill.trial(TrialKind.KILL).write("eu", 1100, 1000 + downtime, Outcome.OK);
        }
        return drill;
    }

    private static Drill strict() {
        return new Drill().objective(Goals.RTO, 2000 * MS);
    }

    private static Facts facts(Drill drill) {
        return new Facts(Analysis.of(drill.run()));
    }

    private static List<String> ids(Drill drill) {
        return Baseline.of(facts(drill)).findings().stream().map(found -> found.id().replace("wide/store/", ""))
                .toList();
    }

    private static Entry since(Drill before, Drill now, String id) {
        return FindingList.of(facts(now), Optional.of(Baseline.of(facts(before)))).entries().stream()
                .filter(entry -> entry.finding().id().equals(id)).findFirst().orElseThrow();
    }

    private static String text(Drill drill) {
        return plain(DecisionPageTest.files(drill).get(PageFiles.RECORD));
    }

    @Test
    void eachObjectiveHasItsResultAndConfidence() {
        assertHas(text(kills(strict(), 500, 3000, 700)), "RTO, leader kill ! Missed in 1 of 3 trials 3 s Not confirmed",
                "RTO, region loss ? Not tested", "claims no compliance", "store:1.2 ID not recorded",
                "Started 2026-01-01 00:00:00 UTC", "Approved by");
        assertHas(text(kills(strict(), 500)), "○ Met in 1 of 1 trial 500 ms Not confirmed: up to 95% may miss");
    }

    @Test
    void aPulledImageHasItsRegistryDigest() {
        assertHas(text(kills(new Drill(), 500).version("image pulled:1", "sha256:aa")
                .version("digest pulled:1", "pulled@sha256:bb").version("image built:1", "sha256:cc")),
                "pulled:1 sha256:aa Digest: pulled@sha256:bb", "built:1 sha256:cc Digest: not recorded");
    }

    @Test
    void theKindOfEvidenceComesWithItsLimits() {
        assertHas(text(kills(new Drill(), 500)), "Emulated network with a TCP proxy", "looks too fast");
        assertFalse(text(kills(new Drill().packets(), 500)).contains("looks too fast"));
        assertHas(text(kills(new Drill().installation(), 500)), "Kind of evidence Existing cluster");
    }

    @Test
    void requestsOfSurvivingRegionsCountInThePeriodInWhichTheyWereDue() {
        Drill drill = new Drill().trial(TrialKind.WRITES);
        for (int i = 0; i < 10; i++) {
            drill.write("eu", 2000 + 100 * i, 2020 + 100 * i, Outcome.OK).write("us", 2000, 2900, Outcome.OK);
        }
        drill.trial(TrialKind.REGION_LOSS).write("eu", 1100, 2000, Outcome.OK).write("ap", 1100, 3000, Outcome.OK);
        for (int i = 0; i < 10; i++) {
            drill.write("ap", 2000 + i, 2500, i < 3 ? Outcome.UNKNOWN : Outcome.REFUSED)
                    .write("eu", 4000 + 100 * i, 4050 + 101 * i, Outcome.OK).write("us", 4000, 6000, Outcome.UNKNOWN);
        }
        drill.write("eu", 9500, 10_500, Outcome.UNKNOWN);
        assertHas(text(drill), "Before the fault median 20 ms, max 20 ms n = 10 not measured n = 0 0% 0 of 10 requests",
                "During the failover not measured n = 2 not measured n = 0 83% 10 of 12 requests",
                "max 59 ms n = 10 not measured n = 0 0% 0 of 10 requests");
    }

    @Test
    void aRegionThatNeverWritesAgainLeavesNoTimeAfterTheFailover() {
        assertHas(text(new Drill().trial(TrialKind.REGION_LOSS).write("eu", 1100, 1500, Outcome.OK)
                .write("ap", 1100, 3000, Outcome.UNKNOWN).write("eu", 5000, 5100, Outcome.OK)),
                "lasted until the region returned in 1 of 1 trial", "After the failover not measured n = 0");
        assertHas(text(kills(new Drill(), 500)), "Not measured for store: no valid region-loss trial");
    }

    /** The probes show that writes from ap resume at 4 s. */
    private static RegionAway probed(Drill drill) {
        Run run = drill.run();
        TrialRecord trial = run.trials().get(0);
        List<Probe> probes = Stream.of(4000, 6000).map(ms -> trial.t() + ms * Drill.MS)
                .flatMap(due -> Stream.of(Probe.Kind.WRITE, Probe.Kind.READ).map(kind -> new Probe(due,
                        trial.cluster(), trial.trial(), "ap", kind, "p" + due, false, Probe.Result.OK, due + 1, 1)))
                .toList();

        return RegionAway.of(Analysis.of(run.withProbes(probes)).figures()).get(trial.cell());
    }

    @Test
    void theRequestWithWhichASlowClientNoticesTheFaultBelongsToTheFailover() {
        RegionAway away = probed(new Drill().trial(TrialKind.REGION_LOSS).write("ap", 5000, 5500, Outcome.UNKNOWN)
                .write("ap", 6000, 6100, Outcome.OK).write("ap", 7000, 7500, Outcome.UNKNOWN));

        assertEquals(List.of(1, 1, 2),
                List.of(away.failover().failed(), away.after().failed(), away.after().requests()));
    }

    @Test
    void probesEndTheFailoverIfASlowClientDoesNotWriteAgain() {
        RegionAway away = probed(new Drill().trial(TrialKind.REGION_LOSS).write("ap", 1100, 3000, Outcome.UNKNOWN)
                .read("ap", 7000, 7100, Outcome.OK));

        assertEquals(0, away.unresumed());
        assertEquals(1, away.after().requests());
    }

    @Test
    void anOutageThatOutlastsItsTrialIsAFinding() {
        assertHas(ids(new Drill().trial(TrialKind.REGION_LOSS).write("eu", 1100, 1500, Outcome.OK)
                .write("ap", 1100, 3000, Outcome.UNKNOWN)).toString(), "no-failover-region-loss");
    }

    @Test
    void aNodeThatDoesNotRestartIsAFindingButAFailedLinkIsNot() {
        assertTrue(ids(kills(strict(), 500).ended(TrialRecord.Outcome.NOT_HEALED, true, TrialRecord.NO_RESTART))
                .contains("no-recovery-kill"));
        assertFalse(ids(kills(strict(), 500).ended(TrialRecord.Outcome.NOT_HEALED, true, "a link was not restored"))
                .contains("no-recovery-kill"));
    }

    @Test
    void findingsFollowFromTheData() {
        assertEquals(List.of("untested", "uncertain"), ids(kills(strict(), 500)));
        assertEquals(List.of("rto-kill", "untested"), ids(kills(strict(), 3000)));
        assertHas(ids(new Drill().trial(TrialKind.CUT_OFF).write("eu", 300, 400, Outcome.OK)
                .write("eu", 900, 950, Outcome.OK).found("eu", "keu", 1, 3000, 3010)
                .step("promote", Purpose.RECOVERY, 1500, 2000).recovered(9000, 500, 12_000, true)).toString(),
                "lost-writes-cut-off", "safety-cut-off", "manual-steps-cut-off", "slow-recovery-cut-off");
        assertHas(ids(new Drill().objective(Goals.REVOCATION, 1000 * MS).trial(TrialKind.WITHDRAWAL)
                .access("token", "eu", 100, 200, Answer.HONOURED).access("token", "us", 300, 400, Answer.WITHDRAWN)
                .access("token", "eu", 5000, 5100, Answer.HONOURED)).toString(), "revocation-token-nothing");
    }

    @Test
    void aFindingKeepsItsIdentityWhenTimeoutsOrSysctlsChange() {
        Drill before = kills(strict(), 3000, 500);
        assertEquals(Status.UNCHANGED, since(before, kills(strict(), 4000), RTO).status());
        assertEquals(Status.NEW, since(kills(strict(), 500), before, RTO).status());
        Drill tuned = strict().system("store+tcp_retries2=5", "A store", new Timeouts(300 * MS, 600 * MS, 50 * MS))
                .sysctls(Map.of("tcp_retries2", "5"));
        assertEquals(Status.FIXED, since(before, kills(tuned, 500, 600, 700), RTO).status());
    }

    @Test
    void aFindingIsNotFixedWithoutAnEqualRetest() {
        assertHas(since(kills(strict(), 3000), kills(strict(), 500, 500), RTO).retest(), "a retest needs 3");
        Drill before = kills(strict(), 3000, 500, 500, 500);
        Map.of("No trial of this run", strict().trial(TrialKind.CUT_OFF).write("eu", 1100, 1500, Outcome.OK),
                "a retest needs 4", kills(strict(), 500, 500, 500),
                "objective was relaxed", kills(new Drill(), 3000, 500),
                "other conditions", kills(strict().packets(), 500, 500),
                "tested it", kills(strict().system("other", "Another"), 500, 500)).forEach((why, now) -> {
                    Entry entry = since(before, now, RTO);
                    assertEquals(Status.NOT_RETESTED, entry.status(), why);
                    assertHas(entry.retest(), why);
                });
        assertEquals(Status.NOT_RETESTED,
                since(kills(strict(), 500), strict().trial(TrialKind.QUIET), "wide/store/uncertain").status());
    }

    @Test
    void theRunDirectoryKeepsTheAuthorAndTheBaseline(@TempDir Path run) throws IOException {
        RecordInputs.NONE.with(Optional.of("A <b>B</b>"), Optional.of(Baseline.of(facts(kills(strict(), 3000)))))
                .write(run);
        Report.write(Analysis.of(kills(strict(), 500, 500, 500).run()), run);
        assertHas(Files.readString(run.resolve(PageFiles.RECORD)), "A &lt;b&gt;B&lt;/b&gt;", "[Fixed] RTO missed",
                "1 new, 1 unchanged, 1 fixed, 0 not retested");
        assertHas(Files.readString(run.resolve(PageFiles.DECISION)), "A &lt;b&gt;B&lt;/b&gt;");
        assertHas(Files.readString(run.resolve("findings.json")), RTO, "\"status\" : \"fixed\"");
        Files.writeString(run.resolve("record-inputs.json"), "{}");
        assertHas(assertThrows(RunFormatException.class, () -> RecordInputs.read(run)).getMessage(),
                "record-inputs.json", "delete it");
    }
}
