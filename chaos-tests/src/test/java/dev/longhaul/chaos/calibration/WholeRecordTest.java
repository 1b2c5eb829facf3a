package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.calibration.Program.Anchor;
import dev.longhaul.chaos.calibration.Program.Effect;
import dev.longhaul.chaos.calibration.Program.Episode;
import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.runner.Merge;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.figure.FigureValue;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.WholeRecord;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import dev.longhaul.results.verdict.Status;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Damage at the edges of a run: in a search, in a trial that never ended, between faults and after the last read. */
class WholeRecordTest {
    private static final long SECOND = Plant.SECOND;
    private static final Episode FAILOVER = new Episode(Effect.DOWN, Anchor.FAULT, 0, 0, 1200 * Plant.MILLISECOND);
    private static final VirtualCase BUSY = new VirtualCase(1,
            new Plant(Behavior.HEALTHY, Plant.Symptom.REFUSAL, 0, 0, 0), VirtualCase.Style.LEADER, "single-zone",
            TrialKind.KILL, false, Workload.Kind.MIXED, 5);
    private static final List<TrialKind> KILL_AND_SEARCH = List.of(TrialKind.KILL, TrialKind.TOLERANCE);

    @TempDir
    private Path folder;
    private Analysis analysis;
    private Assessment found;
    private String console;

    private static Program failoversAnd(Effect effect, Anchor anchor, int number, long seconds) {
        return Program.of(FAILOVER, new Episode(effect, anchor, number, 0, seconds * SECOND));
    }

    private static ProgramRun run(Program program, List<TrialKind> kinds, Consumer<VirtualCluster> before,
            String... more) {
        return ProgramRun.of(
                ProgramRun.spec(VirtualCase.Style.LEADER, "single-zone", TrialKind.KILL, Plant.Symptom.REFUSAL),
                program,
                kinds, 10, before, more);
    }

    private static ProgramRun kills(Program program, int count) {
        return run(program, Collections.nCopies(count, TrialKind.KILL), cluster -> {});
    }

    private static Run stopsByItself(long seconds, TrialKind... kinds) {
        return ProgramRun.of(BUSY, Program.of(new Episode(Effect.DOWN, Anchor.START, 1, 7 * SECOND, seconds * SECOND)),
                List.of(kinds), 10, cluster -> {}, ProgramRun.APPLICATION).run();
    }

    private static ProgramRun stoppedAfterLastKill(ProgramRun whole, double seconds) {
        return whole
                .stoppedAt(whole.run().faults().get(whole.run().faults().size() - 1).t() + (long) (seconds * SECOND));
    }

    private void report(Run run) throws IOException {
        analysis = Analysis.of(run);
        found = analysis.evaluation().assessments().get(0);
        console = Summary.ending(analysis, Report.write(analysis, folder)).replaceAll("\\s+", " ");
    }

    private Outcome outcome(Criterion objective) {
        return found.evaluation().result(objective).orElseThrow().outcome();
    }

    private void assertEveryOutputSays(String pattern) {
        assertThat(console).containsPattern(pattern);
        Stream.of("report.html", "report.md", "decision.html", "findings.json")
                .forEach(file -> assertThat(folder.resolve(file)).content().containsPattern(pattern));
    }

    @ParameterizedTest
    @CsvSource({"8, MET, 0", "21, MISSED, 3"})
    void anOutageInASearchCountsAgainstTheRto(long seconds, Outcome rto, int exitCode) throws IOException {
        report(run(failoversAnd(Effect.DOWN, Anchor.FAULT, 2, seconds), KILL_AND_SEARCH, cluster -> {}).run());

        assertThat(outcome(Criterion.RTO)).isEqualTo(rto);
        assertThat(analysis.exitCode()).isEqualTo(exitCode);
        assertThat(found.figures().writeDowntime(TrialKind.KILL).longest()).isLessThan(2 * SECOND);
        if (rto == Outcome.MISSED) {
            assertEveryOutputSays("A silence of [\\d.]+.s caused an outage of (over )?2[0-2]");
        }
    }

    @Test
    void aClusterThatNeverRecoversFromASearchFails() throws IOException {
        report(run(failoversAnd(Effect.DOWN, Anchor.FAULT, 2, 3600), KILL_AND_SEARCH, cluster -> {}).run());

        assertThat(found.status()).isEqualTo(Status.FAIL);
        assertThat(analysis.exitCode()).isEqualTo(3);
        assertEveryOutputSays("outage of over \\d+");
        assertThat(folder.resolve("findings.json")).content().contains("No recovery: tolerance");
        assertThat(folder.resolve("decision.html")).content().doesNotContain("Reads: ");
        assertThat(console).containsOnlyOnce("did not rejoin");
    }

    @ParameterizedTest
    @CsvSource({"14, MISSED, 3", "6, UNDECIDED, 2", "0.8, MET, 2"})
    void anUnfinishedTrialBoundsItsDowntime(double stoppedAfter, Outcome rto, int exitCode) throws IOException {
        report(stoppedAfterLastKill(kills(failoversAnd(Effect.DOWN, Anchor.FAULT, 3, 60), 3), stoppedAfter).run());

        assertThat(outcome(Criterion.RTO)).isEqualTo(rto);
        assertThat(analysis.evaluation().ending().code()).isEqualTo(exitCode);
        assertThat(found.figures().writeDowntime(TrialKind.KILL).n()).isEqualTo(2);
        assertThat(console.contains("An unfinished trial had a downtime of over")).isEqualTo(rto != Outcome.MET);
        assertThat(console.contains("Exit code 2: not every trial finished")).isEqualTo(exitCode == 2);
    }

    @Test
    void anOutageWhileLatencyIsMeasuredCountsAgainstTheRto() throws IOException {
        report(ProgramRun.of(
                ProgramRun.spec(VirtualCase.Style.LEADER, "single-zone", TrialKind.KILL, Plant.Symptom.REFUSAL),
                Program.of(
                        new Episode(Effect.DOWN, Anchor.START, 1, 1500 * Plant.MILLISECOND, 2500 * Plant.MILLISECOND)),
                List.of(TrialKind.WRITES), 2, cluster -> {}, "latency.rate=10").run());

        assertThat(console).containsPattern("RTO 2 s missed in .*: longest downtime 2.[45]\\d? s \\(write latency");
    }

    @Test
    void aTokenThatOutlivesItsRevocationCountsInAnUnfinishedTrial() throws IOException {
        report(kills(Program.of(FAILOVER), 1).withUnfinishedRevocation(40).run());

        assertThat(outcome(Criterion.REVOCATION)).isEqualTo(Outcome.MISSED);
    }

    @ParameterizedTest
    @CsvSource({"40, 2, MISSED", "40, 15, UNDECIDED", "20, 2, NOT_MEASURED"})
    void aDiscardedRevocationCountsBeyondTheOverload(long accepted, long overload, Outcome expected)
            throws IOException {
        ProgramRun unfinished = kills(Program.of(FAILOVER), 1).withUnfinishedRevocation(accepted);
        Run run = WholeRecord.of(unfinished.run());

        report(unfinished.with(run).discard(1, 2 * SECOND, overload * SECOND).run());

        assertThat(outcome(Criterion.REVOCATION)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"CATCH_UP, 5, 0", "CATCH_UP, 25, 3", "REPLACE, 25, 3", "OPERATIONS, 5, 0", "OPERATIONS, 25, 3",
            "THROUGHPUT, 5, 0", "THROUGHPUT, 25, 3"})
    void anOutageInATransferOrAnApplicationsTrialCounts(TrialKind kind, long seconds, int exitCode) throws IOException {
        report(stopsByItself(seconds, kind, TrialKind.KILL));

        assertThat(analysis.exitCode()).isEqualTo(exitCode);
        assertThat(found.status()).isEqualTo(exitCode == 0 ? Status.PROVISIONAL : Status.MISSES_OBJECTIVE);
        if (exitCode != 0) {
            assertEveryOutputSays("Clients had an outage of 2[0-5][^(]*\\((trial t1, )?" + kind.label());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CATCH_UP", "REPLACE", "OPERATIONS", "THROUGHPUT"})
    void aClusterThatStopsForGoodFailsInAnyTrial(TrialKind kind) throws IOException {
        report(stopsByItself(3600, kind));

        assertThat(found.status()).isEqualTo(Status.FAIL);
        assertThat(analysis.exitCode()).isEqualTo(3);
        assertThat(console).contains("Clients had an outage of over").containsPattern("Result: .*did not recover");
    }

    @ParameterizedTest
    @CsvSource({"on, 3, failure", "off, 0, failure"})
    void aProjectWhoseOwnCheckFailsAfterTheHealFails(String enforce, int exitCode, String tag) throws IOException {
        report(ProgramRun.of(
                ProgramRun.spec(VirtualCase.Style.ENDPOINTS, "single-zone", TrialKind.KILL, Plant.Symptom.ERROR),
                Program.of(FAILOVER), List.of(TrialKind.KILL), 10,
                cluster -> cluster.unrestored = Optional.of("only 2 voters"), "objective.enforce=" + enforce).run());

        assertThat(found.status()).isEqualTo(Status.FAIL);
        assertThat(analysis.exitCode()).isEqualTo(exitCode);
        assertThat(folder.resolve("junit.xml")).content()
                .contains("<" + tag + " message=\"The cluster did not recover");
        assertEveryOutputSays("did not recover|had not recovered");
        assertThat(console).contains("only 2 voters");
        assertThat(folder.resolve("report.html")).content().doesNotContain("only 2 voters")
                .contains("in trials.ndjson");
        assertThat(folder.resolve("decision.html")).content().doesNotContain("only 2 voters");
    }

    @Test
    void anOlderReleasesUnfinishedTrialIsJudgedToo() throws IOException {
        report(stoppedAfterLastKill(kills(failoversAnd(Effect.DOWN, Anchor.FAULT, 1, 60), 1), 14).run()
                .withMeasurements(List.of()));

        assertThat(console).contains("RTO 10 s missed", "leader kill");
    }

    @Test
    void repeatingAShardDoesNotHideTheOutageOfItsFirstAttempt() throws IOException {
        Path first = stoppedAfterLastKill(kills(failoversAnd(Effect.DOWN, Anchor.FAULT, 1, 60), 1), 14)
                .write(folder.resolve("first"));
        Path second = kills(Program.of(FAILOVER), 1).write(folder.resolve("second"));

        assertThat(new Merge(List.of(first, second), new PrintStream(OutputStream.nullOutputStream()))
                .writeTo(folder.resolve("merged"), Optional.empty())).isEqualTo(ExitCode.OBJECTIVE_MISSED);
    }

    @Test
    void aDoubtAboutTheLeaderDoesNotHideLostWrites() throws IOException {
        ProgramRun lossy = kills(failoversAnd(Effect.LOSE, Anchor.FAULT, 1, 4), 1);
        Run run = lossy.run();
        RunEvent doubt = new RunEvent.Note(run.trials().get(0).phases().end(), "c1", "", RunEvent.NO_NODE,
                RunEvent.Note.Kind.UNCONFIRMED, "no node reported that it is the leader");

        report(RunReader.read(lossy.with(run.withTrials(List.of())
                .withEvents(Stream.concat(run.events().stream(), Stream.of(doubt)).toList()))
                .write(folder.resolve("run"))));

        assertThat(found.status()).isEqualTo(Status.UNSAFE);
        assertThat(analysis.exitCode()).isEqualTo(1);
        assertThat(found.figures().lostWrites().lost()).isEqualTo(lossy.truth().lostWrites()).isPositive();
        assertThat(found.figures().get(Figures.TIME_TO_LEADER).measured()).isFalse();
        assertThat(folder.resolve("report.md")).content().contains("no node reported that it is the leader");
    }

    @Test
    void aNewLeaderIsAnElectionEvenWithoutACandidate() throws IOException {
        report(run(Program.NONE, List.of(TrialKind.QUIET), cluster -> LongStream.of(3, 7, 11)
                .forEach(second -> cluster.clock().schedule(second * SECOND, cluster::handOver))).run());

        assertThat(found.figures().get(Figures.SPURIOUS_ELECTIONS).count()).isEqualTo(3);
        assertEveryOutputSays("3 elections replaced a healthy leader");
    }

    @Test
    void theElectionAfterAFaultIsNotSpurious() throws IOException {
        report(run(Program.NONE, List.of(TrialKind.KILL, TrialKind.CUT_OFF, TrialKind.QUIET), cluster -> {}).run());

        assertThat(analysis.trials()).extracting(trial -> trial.elections().size()).containsExactly(1, 1, 0);
        assertThat(found.figures().get(Figures.SPURIOUS_ELECTIONS)).matches(FigureValue::measured)
                .extracting(FigureValue::count).isEqualTo(0L);
    }

    @Test
    void aNodeThatKeepsCampaigningHasNotRejoined() throws IOException {
        report(run(Program.of(FAILOVER), List.of(TrialKind.CUT_OFF), cluster -> cluster.removed = Set.of(0)).run());

        assertThat(found.status()).isEqualTo(Status.FAIL);
        assertThat(found.figures().get(Figures.REDUNDANCY_RECOVERY).times().censoredCount()).isOne();
        assertEveryOutputSays("n0 did not rejoin");
    }

    @Test
    void deletedKeysThatReturnAreUnsafe() throws IOException {
        report(run(failoversAnd(Effect.UNDELETE, Anchor.FAULT, 1, 2), List.of(TrialKind.KILL),
                cluster -> cluster.probes().orElseThrow()
                        .with(new Probes.Requests(true, Optional.empty(), Optional.empty())))
                .run());

        assertThat(analysis.safety().violations()).isNotEmpty()
                .allMatch(one -> one.kind() == Violation.Kind.DELETE_UNDONE);
        assertThat(console).contains("Unsafe", "deleted keys returned");
        assertThat(folder.resolve("findings.json")).content().contains("Deleted keys returned: ")
                .doesNotContain("Lost writes: ");
        assertThat(folder.resolve(PageFiles.DECISION)).content().contains("deleted keys returned.")
                .doesNotContain("were lost");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deletesAreEitherCheckedOrListedAsUntested(boolean supported) throws IOException {
        report(run(Program.of(FAILOVER), List.of(TrialKind.KILL, TrialKind.KILL),
                cluster -> cluster.probes().orElseThrow()
                        .with(new Probes.Requests(supported, Optional.empty(), Optional.empty())))
                .run());

        assertThat(found.passes()).isTrue();
        assertThat(found.figures().lossCoverage().unchecked()).isZero();
        assertThat(Files.readString(folder.resolve("decision.html")).contains("deletes")).isEqualTo(!supported);
    }

    @Test
    void noFaultIsInjectedWhileANodeIsDown() throws IOException {
        report(run(Program.of(FAILOVER), List.of(TrialKind.KILL, TrialKind.KILL), cluster -> {
            if (!cluster.store().periods().isEmpty()) {
                cluster.crashFollower();
            }
        }).run());

        assertThat(analysis.run().faults()).hasSize(1);
        assertThat(analysis.run().trials()).extracting(TrialRecord::cause).containsExactly(TrialCause.NONE,
                TrialCause.NODE_DOWN);
        assertThat(outcome(Criterion.RTO)).isEqualTo(Outcome.MET);
        assertEveryOutputSays("exited unexpectedly with status 2, [\\d.]+.s into the run");
    }

    @Test
    void aStoredKillThatBeganWithANodeDownIsNoSingleFailure() throws IOException {
        Run run = kills(failoversAnd(Effect.DOWN, Anchor.FAULT, 2, 25), 2).run();
        RunEvent down = new RunEvent.Down(run.faults().get(1).t() - SECOND, "c1", "", 2);

        report(run.withEvents(Stream.concat(run.events().stream(), Stream.of(down)).toList()));

        assertThat(outcome(Criterion.RTO)).isEqualTo(Outcome.MET);
        assertThat(found.figures().writeDowntime(TrialKind.KILL).n()).isOne();
    }

    @Test
    void clientsReturnToTheirNearestEndpointAfterAnOutage() {
        ProgramRun done = ProgramRun.of(
                ProgramRun.spec(VirtualCase.Style.ENDPOINTS, "us-eu-ap", TrialKind.KILL, Plant.Symptom.ERROR),
                failoversAnd(Effect.DOWN, Anchor.FAULT, 1, 5), 1, 10);
        long settled = done.run().faults().get(0).t() + 10 * SECOND;

        assertThat(done.run().probes()).filteredOn(probe -> probe.measuresService() && probe.t() > settled).isNotEmpty()
                .allMatch(probe -> done.spec().world().nodes().get(probe.node()).equals(probe.client()));
    }

    @Test
    void staleReadsAtTheEndOfATrialAreNoLostWrites() throws IOException {
        report(ProgramRun.of(BUSY, failoversAnd(Effect.PREVIOUS_VALUE, Anchor.HEAL, 2, 5), 2, 10).run());

        assertThat(console).contains("Unsafe", "stale read");
        assertThat(found.figures().lostWrites().lost()).isZero();
        assertThat(outcome(Criterion.RPO)).isEqualTo(Outcome.MET);
    }
}
