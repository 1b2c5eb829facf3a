package dev.longhaul.results.page;

import static dev.longhaul.results.page.DecisionPageTest.firstScreen;
import static dev.longhaul.results.page.DecisionPageTest.lastSide;
import static dev.longhaul.results.page.DecisionPageTest.page;
import static dev.longhaul.results.page.DecisionPageTest.plain;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ProductTerms;
import dev.longhaul.results.record.Access.Answer;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The decision page claims no more than the record shows. */
class DecisionClaimsTest {
    private static final String SEALED = "Failover is automatic after a leader kill, but a restarted node stays sealed"
            + " until someone unseals it. Auto-unseal avoids this.";

    private static Drill failover() {
        return new Drill().trial(TrialKind.KILL).write("eu", 1100, 2500, Outcome.OK).readBack("eu", 2510, 2520);
    }

    private static String screen(Drill drill) {
        return firstScreen(page(drill.run()));
    }

    private static Map<String, String> files(Drill drill) {
        return Report.files(Analysis.of(drill.run()));
    }

    @Test
    void anUnsealAfterAnAutomaticFailoverIsNoOutage() {
        Map<String, String> files = files(failover().step("unseal n0 after its restart", Purpose.RETURN, 9500, 9600));

        assertThat(firstScreen(files.get(PageFiles.DECISION))).contains(SEALED);
        assertThat(plain(files.get(PageFiles.REPORT))).contains(SEALED);
        for (String name : List.of(PageFiles.RECORD, "findings.json")) {
            assertThat(files.get(name)).contains("Restarted node stays sealed", "Configure auto-unseal");
        }
        files.forEach((name, text) -> assertThat(text).as(name).doesNotContain("response time", "perator must act"));
    }

    @Test
    void anotherStepThatOnlyReturnsANodeIsNoOutage() {
        assertThat(screen(failover().step("rejoin n0", Purpose.RETURN, 9500, 9600)))
                .contains("Failover is automatic after a leader kill, but an operator must bring the failed nodes")
                .doesNotContain("response time", "unseal");
    }

    @Test
    void anUnsealWithoutAFailoverProlongsTheOutage() {
        Map<String, String> files = files(new Drill().trial(TrialKind.KILL).write("eu", 1100, 2500, Outcome.UNKNOWN)
                .step("unseal n0 after its restart", Purpose.RETURN, 9500, 9600));

        assertThat(files.get("findings.json")).contains("Operator must act", "auto-unseal", "response time");
        files.forEach((name, text) -> assertThat(text).as(name).doesNotContain("Failover is automatic",
                "Failover was automatic"));
    }

    @Test
    void aPromotionAddsTheOperatorsTime() {
        assertThat(plain(page(failover().step("promote", Purpose.RECOVERY, 1500, 2000).run())))
                .contains("An operator must act after a leader kill. Add your response time",
                        "1 of 1 failure, if an operator acts at once")
                .doesNotContain("Failover is automatic");
    }

    @Test
    void onlyTheTimeoutsAreCalledDefault() {
        assertThat(screen(failover())).contains("Default timeouts. Other settings may differ from the defaults.");
        assertThat(plain(page(failover().leaderless().run()))).contains("As in its descriptor")
                .doesNotContain("Default timeouts", "vendor’s defaults");
    }

    @Test
    void aProductWithoutTokensIsNotSaidToRefuseThem() {
        Drill drill = failover().trial(TrialKind.WITHDRAWAL).access("secret", "eu", 100, 110, Answer.HONOURED)
                .access("secret", "us", 200, 250, Answer.WITHDRAWN).access("secret", "eu", 330, 340, Answer.REFUSED);

        assertThat(lastSide(page(drill.run()))).contains("No replaced secret still worked in its revocation trials.");
    }

    @Test
    void noLostWriteWithoutAFailureSaysSo() {
        Drill faultless = new Drill().trial(TrialKind.WRITES).leads(0).write("eu", 1100, 1200, Outcome.OK)
                .readBack("eu", 1300, 1310);
        Drill both = faultless.system("other", "Other").trial(TrialKind.KILL).write("eu", 1100, 2500, Outcome.OK)
                .readBack("eu", 2510, 2520);

        assertThat(screen(both)).containsOnlyOnce("no valid failure trial");
    }

    @Test
    void aSiteWithOnlyATieBreakerCounts() throws IOException {
        Run run = RunReader.read(Path.of("src/test/resources/stored-runs/study"));
        TrialRecord onPostgres = run.trials().stream()
                .filter(trial -> trial.cell().system().equals("openbao-on-postgresql")).findFirst().orElseThrow();

        assertThat(new ProductTerms(new Facts(Analysis.of(run)), onPostgres.cell()).deployment())
                .startsWith("OpenBao on PostgreSQL at three sites");
    }

    @Test
    void aSilenceIsARiskOnlyIfOneCausedAnElection() {
        assertThat(screen(failover())).contains("No trial measured which network silences cause an election")
                .doesNotContain("can cause an election");

        Run run = failover().trial(TrialKind.TOLERANCE).run();
        TrialRecord search = run.trials().getLast();
        Measurement survived = new Measurement.Injection(search.t(), search.cluster(), search.trial(), 0,
                DisturbanceKind.SILENCE, 20_000 * Drill.MS, false, false, 0);
        assertThat(firstScreen(page(run.withMeasurements(List.of(survived))))).doesNotContain("cause an election");
    }

    @Test
    void theFeaturesThatWereOffAreNotTested(@TempDir Path folder) throws IOException {
        Run run = RunReader.read(Path.of("src/test/resources/stored-runs/study"));
        assertThat(lastSide(page(run))).doesNotContain("TLS", "audit");

        Files.writeString(folder.resolve("run.json"), Files.readString(run.directory().resolve("run.json"))
                .replace("\"licence\":", "\"disabled\": [\"tls\", \"audit_devices\"], \"licence\":"));
        assertThat(lastSide(page(run.withHeader(RunReader.header(folder)))))
                .containsPattern("Not tested .*TLS, audit devices");
    }

    @Test
    void aSiteHasNoOutageThatNobodyMeasured() {
        assertThat(plain(page(failover().run()))).contains("failed or isolated site are not counted")
                .doesNotContain("is worst if", "wait until it returns", "all requests and faults");
    }

    @Test
    void aShortOutageWithoutAnEndHidesNoLongerOne() {
        Drill drill = new Drill().trial(TrialKind.KILL).write("eu", 1100, 9000, Outcome.OK).trial(TrialKind.CUT_OFF)
                .write("eu", 1100, 1200, Outcome.OK).write("eu", 8000, 11_000, Outcome.UNKNOWN);

        assertThat(screen(drill)).containsPattern("store \\? 8 s [^;]*; [^;]* may be longer; worst of 2");
        assertThat(plain(page(drill.run()))).contains("another trial: 8 s");
    }

    @Test
    void aKillTestsNoPowerLoss() {
        assertThat(lastSide(page(failover().run()))).containsPattern("Not tested .*power loss");
    }
}
