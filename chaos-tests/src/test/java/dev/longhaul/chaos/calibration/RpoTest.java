package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.Schemas;
import dev.longhaul.chaos.calibration.Program.Anchor;
import dev.longhaul.chaos.calibration.Program.Effect;
import dev.longhaul.chaos.calibration.Program.Episode;
import dev.longhaul.chaos.cli.Main;
import dev.longhaul.chaos.runner.console.LiveFindings;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.Status;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stores that lose writes under an RPO above 0, and what each output says about them. */
class RpoTest {
    private static final long SECOND = Plant.SECOND;
    private static final Episode FAILOVER = new Episode(Effect.DOWN, Anchor.FAULT, 0, 0, 2 * SECOND);
    private static final Episode LAG = new Episode(Effect.LOSE, Anchor.FAULT, 0, 0, 2 * SECOND);

    @TempDir
    private Path folder;

    private static ProgramRun run(Behavior behavior, TrialKind fault, Workload.Kind workload, Program program,
            String... properties) {
        return ProgramRun.of(new VirtualCase(1, new Plant(behavior, Plant.Symptom.REFUSAL, 5 * SECOND, 0, 0),
                VirtualCase.Style.LEADER, "us-eu-ap", fault, false, workload, 2), program, 2, 10, properties);
    }

    private static ProgramRun kills(Program program, String... properties) {
        return run(Behavior.HEALTHY, TrialKind.KILL, Workload.Kind.MIXED, program, properties);
    }

    private String report(Analysis analysis) throws IOException {
        String console = Summary.ending(analysis, Report.write(analysis, folder)).replaceAll("\\s+", " ");
        Schemas.check("verdicts", folder.resolve("verdicts.json"));
        return console;
    }

    private static LiveFindings live(Run run) {
        LiveFindings findings = new LiveFindings(run.header());
        run.probes().forEach(findings::accept);
        run.faults().forEach(findings::accept);
        run.trials().forEach(findings::accept);
        return findings;
    }

    @Test
    void aReplicationLagWithinTheRpoIsShownAndPassesOnEveryOutput() throws IOException {
        ProgramRun run = kills(Program.of(FAILOVER, LAG).with(Program.Feature.DELETES), "objective.rpo=5s");
        Analysis analysis = run.analysis();
        String console = report(analysis);

        assertThat(analysis.exitCode()).isZero();
        assertThat(run.assessment().status()).isEqualTo(Status.PROVISIONAL);
        assertThat(run.assessment().figures().lostWrites().lost()).isPositive();
        assertThat(analysis.safety().allowed()).map(Violation::kind).contains(Violation.Kind.LOST_WRITE,
                Violation.Kind.STALE_READ, Violation.Kind.NOT_LINEARIZABLE);
        assertThat(console).containsPattern("RPO 5 s:? met").doesNotContain("Unsafe");
        assertThat(folder.resolve("junit.xml")).content().contains("the RPO allows").doesNotContain("<failure",
                "<error");
        assertThat(folder.resolve("findings.json")).content().contains("The RPO allows this")
                .doesNotContain("Safety violation");
        assertThat(folder.resolve("verdicts.json")).content().contains("ALLOWED").doesNotContain("unsafe");
        assertThat(folder.resolve("report.html")).content().contains("The RPO allows this");
        assertThat(folder.resolve("report.md")).content().contains("Acknowledged writes lost (allowed by the RPO)")
                .doesNotContain("No acknowledged write lost");
        LiveFindings live = live(run.run());
        assertThat(live.losses()).endsWith(" lost within the RPO");
        assertThat(live.found()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"KILL, REGISTER", "CUT_OFF, MIXED", "REGION_LOSS, APPEND", "KILL, COUNTER"})
    void theLagIsAllowedAfterEachFaultAndInEachWorkload(TrialKind fault, Workload.Kind workload) {
        Analysis analysis = run(Behavior.HEALTHY, fault, workload, Program.of(FAILOVER, LAG), "objective.rpo=5s")
                .analysis();

        assertThat(analysis.safety().violations()).isEmpty();
        assertThat(analysis.safety().allowed()).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, acknowledged writes lost", "1s, the loss exceeds the recovery point objective"})
    void theSameLagIsUnsafeUnderASmallerRpo(String rpo, String reason) throws IOException {
        Episode secondOnly = new Episode(Effect.LOSE, Anchor.FAULT, 2, 0, 2 * SECOND);
        ProgramRun run = kills(Program.of(FAILOVER, secondOnly), "objective.rpo=" + rpo);
        Analysis analysis = run.analysis();

        assertThat(analysis.exitCode()).isEqualTo(1);
        assertThat(analysis.safety().allowed()).isEmpty();
        assertThat(report(analysis)).contains("Unsafe", reason);
        assertThat(live(run.run()).found()).hasSize(1);
    }

    @Test
    void lostOlderDataIsUnsafeUnderAnyRpoAndEveryOutputSaysWhy() throws IOException {
        ProgramRun run = run(Behavior.LOSES_OLD_DATA, TrialKind.KILL, Workload.Kind.MIXED, Program.of(FAILOVER),
                "objective.rpo=1h");
        Analysis analysis = run.analysis();
        String reason = "older writes were lost while newer ones survived";

        assertThat(analysis.exitCode()).isEqualTo(1);
        assertThat(report(analysis)).contains("Unsafe", reason);
        for (String file : List.of("junit.xml", "findings.json", "report.md")) {
            assertThat(folder.resolve(file)).content().contains(reason);
        }
        assertThat(live(run.run()).found()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"GARBLE, FAULT, 0", "LOSE, HEAL, 1", "LOSE, FAULT, 3", "PREVIOUS_VALUE, FAULT, 2", "CACHED, FAULT, 0"})
    void otherHarmBesideTheLagIsUnsafe(Effect effect, Anchor anchor, long delay) {
        Episode harm = new Episode(effect, anchor, 0, delay * SECOND, 4 * SECOND);

        assertThat(kills(Program.of(FAILOVER, LAG, harm), "objective.rpo=1h").analysis().exitCode()).isEqualTo(1);
    }

    @Test
    void recheckAllowsTheSameLoss() throws IOException {
        Path run = kills(Program.of(FAILOVER, LAG), "objective.rpo=5s").write(folder.resolve("run"));
        StringWriter out = new StringWriter();

        assertThat(Main.line().setOut(new PrintWriter(out)).execute("recheck", run.toString())).isZero();
        assertThat(out.toString()).contains("no acknowledged write is lost ALLOWED", "(allowed by the RPO)")
                .doesNotContain("ILLEGAL");
    }

    @Test
    void aSuccessorThatServesOldDataForAWhileIsUnsafe() {
        ProgramRun run = run(Behavior.STALE_READS, TrialKind.KILL, Workload.Kind.MIXED, Program.of(FAILOVER),
                "objective.rpo=1h");

        assertThat(run.analysis().exitCode()).isEqualTo(1);
    }

    @Test
    void aReplacedValueThatReturnsStillMissesTheRevocationObjective() {
        ProgramRun run = kills(Program.of(FAILOVER, LAG), "objective.rpo=5s", "objective.revocation=1s");

        assertThat(run.assessment().evaluation().deciding().orElseThrow().criterion()).isEqualTo(Criterion.REVOCATION);
        assertThat(run.analysis().exitCode()).isEqualTo(3);
    }
}
