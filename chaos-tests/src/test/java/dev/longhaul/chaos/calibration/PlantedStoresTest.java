package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.Schemas;
import dev.longhaul.chaos.calibration.Program.Anchor;
import dev.longhaul.chaos.calibration.Program.Effect;
import dev.longhaul.chaos.calibration.Program.Episode;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.safety.ProbeWrites;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores that misbehave outside an ordinary failover, and what each output must say about them. */
class PlantedStoresTest {
    private static final long SECOND = Plant.SECOND;
    private static final Episode FAILOVER = down(Anchor.FAULT, 0, 0, 1.2);

    @TempDir
    private Path folder;
    private Analysis analysis;
    private Assessment found;
    private String console;

    private static Episode down(Anchor anchor, int number, double delay, double length) {
        return episode(Effect.DOWN, anchor, number, delay, length);
    }

    private static Episode episode(Effect effect, Anchor anchor, int number, double delay, double length) {
        return new Episode(effect, anchor, number, Math.round(delay * SECOND), Math.round(length * SECOND));
    }

    private static ProgramRun kills(Program program, int trials, long rto, String... properties) {
        return ProgramRun.of(
                ProgramRun.spec(VirtualCase.Style.LEADER, "single-zone", TrialKind.KILL, Plant.Symptom.REFUSAL),
                program, trials, rto, properties);
    }

    private void report(ProgramRun run) throws IOException {
        analysis = run.analysis();
        found = run.assessment();
        console = Summary.ending(analysis, Report.write(analysis, folder)).replaceAll("\\s+", " ");
        Schemas.check("metrics", folder.resolve("metrics.json"));
    }

    private void assertDowntimes(double seconds, int trials) {
        assertThat(found.figures().writeDowntime(TrialKind.KILL).observed()).hasSize(trials)
                .allMatch(time -> Math.abs(time - seconds * SECOND) < SECOND / 2);
    }

    private void assertEveryOutputSays(String text) {
        assertThat(console).contains(text);
        for (String file : List.of("report.html", "report.md", "decision.html", "findings.json")) {
            assertThat(folder.resolve(file)).content().contains(text);
        }
    }

    @Test
    void aComposeProjectsOutageAfterTheHealIsDowntime() throws IOException {
        report(ProgramRun.of(
                ProgramRun.spec(VirtualCase.Style.ENDPOINTS, "us-eu-ap", TrialKind.KILL, Plant.Symptom.REFUSAL),
                Program.of(down(Anchor.HEAL, 0, 1, 15)), 3, 10));

        assertThat(found.figures().result().targets().faults()).hasSize(3)
                .allMatch(one -> Math.abs(one.writes().longest() - 15 * SECOND) < SECOND && one.afterHeal());
        assertThat(found.figures().result().targets().singlePoints()).isEmpty();
        assertThat(analysis.exitCode()).isEqualTo(3);
        assertEveryOutputSays("3 trials had an outage after a heal");
        assertThat(console).contains("after healing the kill of s");
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.3, 3, 25})
    void onceAnOutageHasFollowedARejoinEveryTrialWaitsForIt(double delay) throws IOException {
        report(kills(Program.of(FAILOVER, down(Anchor.HEAL, 0, delay, 14)), 3, 10));

        assertDowntimes(14, 3);
        assertThat(analysis.exitCode()).isEqualTo(3);
        assertThat(console).containsPattern("they watched for [34]\\d");
    }

    @Test
    void theUserCanLengthenTheWatch() throws IOException {
        Program late = Program.of(FAILOVER, down(Anchor.HEAL, 0, 50, 14));
        assertThat(kills(late, 1, 10).analysis().exitCode()).isZero();

        report(kills(late, 1, 10, "watch=60s"));
        assertDowntimes(14, 1);
    }

    @Test
    void aRollbackAfterTheLastTrialIsFoundBeforeTheClusterCloses() throws IOException {
        report(kills(Program.of(FAILOVER, episode(Effect.LOSE, Anchor.HEAL, 2, 8, 12)), 2, 10));

        assertThat(analysis.exitCode()).isEqualTo(1);
        assertThat(analysis.safety().violations()).filteredOn(ProbeWrites::isLost).isNotEmpty()
                .allMatch(lost -> lost.trial().equals("t2"));
    }

    @Test
    void aSlowFailoverWithinTheRtoPasses() throws IOException {
        report(kills(Program.of(down(Anchor.FAULT, 0, 0, 26)), 2, 60));

        assertDowntimes(26, 2);
        assertThat(found.status()).isEqualTo(Status.PROVISIONAL);
        assertThat(analysis.exitCode()).isZero();
    }

    @Test
    void aSlowFailoverBeyondTheRtoMissesIt() throws IOException {
        report(kills(Program.of(down(Anchor.FAULT, 0, 0, 91)), 2, 60));

        assertThat(analysis.run().faults()).allMatch(fault -> fault.healBegun() - fault.inEffect() > 60 * SECOND);
        assertThat(found.figures().writeDowntime(TrialKind.KILL).censored()).hasSize(2)
                .allMatch(time -> time > 90 * SECOND);
        assertThat(analysis.exitCode()).isEqualTo(3);
    }

    @Test
    void corruptedValuesAreUnsafe() throws IOException {
        ProgramRun run = kills(Program.of(FAILOVER, episode(Effect.GARBLE, Anchor.HEAL, 1, 0.3, 10)), 2, 10);
        report(run);
        Probe read = analysis.run().probes().stream().filter(one -> one.result() == Probe.Result.CORRUPTED)
                .min(Comparator.comparingLong(one -> Long.parseLong(one.key().replaceAll(".*-", "")))).orElseThrow();

        assertThat(analysis.exitCode()).isEqualTo(1);
        assertThat(found.figures().lostWrites().lost()).isEqualTo(run.truth().lostWrites()).isPositive();
        assertThat(read.key()).startsWith(read.value()).isNotEqualTo(read.value());
        assertThat(console).contains("Unsafe", "acknowledged values corrupted");
        for (String file : List.of("report.html", "junit.xml")) {
            assertThat(folder.resolve(file)).content()
                    .containsPattern("was written with the value “\\S+”, but reads kept returning “unknown value");
        }
        // The decision page shows the findings, so they quote no value that the product returned.
        assertThat(folder.resolve("findings.json")).content().contains("kept returning another value");
    }

    @Test
    void anErrorMessageInPlaceOfAValueIsNoCorruption() throws IOException {
        report(kills(Program.of(FAILOVER, episode(Effect.ERROR_TEXT, Anchor.HEAL, 1, 0, 3600)), 1, 10));

        assertThat(analysis.safety().violations()).isEmpty();
        assertThat(found.figures().lossCoverage().unchecked()).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"3, MISSED, 3, 10.\\d s to 13.\\d s", "5, UNDECIDED, 2, 8.\\d+ s to 13.\\d s"})
    void aDiscardedTrialStillBoundsItsDowntime(long overload, CriterionResult.Outcome outcome, int exitCode,
            String bounds) throws IOException {
        report(kills(Program.of(FAILOVER, down(Anchor.FAULT, 2, 0, 13.3)), 3, 10).discard(1, 7 * SECOND,
                overload * SECOND));

        assertDowntimes(1.2, 2);
        assertThat(found.evaluation().result(Criterion.RTO).orElseThrow().outcome()).isEqualTo(outcome);
        assertThat(found.passes()).isFalse();
        assertThat(analysis.exitCode()).isEqualTo(exitCode);
        assertThat(console).containsPattern("A discarded trial had a downtime of " + bounds);
        assertThat(folder.resolve("decision.html")).content().contains("A discarded trial had a downtime");
    }

    @Test
    void discardedTrialsCountInTheRanking() {
        Program mostlySlow = Program.of(FAILOVER, down(Anchor.FAULT, 2, 0, 8), down(Anchor.FAULT, 3, 0, 8));

        assertThat(kills(mostlySlow, 3, 10).discard(1, 0, SECOND).discard(2, 0, SECOND).assessment().rankedDowntime()
                .median().orElseThrow().value()).isGreaterThan(8 * SECOND - SECOND / 2);
    }

    @Test
    void steadyErrorsAreNoDowntime() throws IOException {
        report(kills(new Program(List.of(FAILOVER), 0.05), 2, 10));

        assertDowntimes(1.2, 2);
        assertThat(analysis.exitCode()).isZero();
        assertEveryOutputSays("of requests fail without a fault");
    }

    @Test
    void probesStopBeforeAStoreWithSlowReadsIsReadBack() {
        ProgramRun done = kills(Program.of(FAILOVER, episode(Effect.SLOW, Anchor.FAULT, 0, 1.2, 10_000)), 1, 10);

        assertThat(done.run().probes().stream().sorted(Comparator.comparingLong(Probe::t)).map(Probe::kind)
                .dropWhile(kind -> kind != Probe.Kind.READ_BACK)).containsOnly(Probe.Kind.READ_BACK);
        assertThat(done.assessment().passes()).isTrue();
    }

    @Test
    void slowProbesGetTheTimeToShowThatAPartialOutageIsOver() {
        ProgramRun done = kills(Program.of(down(Anchor.HEAL, 0, 5, 2), down(Anchor.HEAL, 0, 27, 2),
                down(Anchor.HEAL, 0, 49, 2)), 1, 60, "probe.rate=0.5", "watch=55s");

        assertThat(done.run().trials().get(0).reason()).isEmpty();
        assertThat(done.assessment().figures().writeDowntime(TrialKind.KILL).observed()).singleElement()
                .satisfies(time -> assertThat(time).isBetween(44 * SECOND, 48 * SECOND));
    }

    @Test
    void aSlowMinuteIsReportedApartFromDowntime() throws IOException {
        report(kills(Program.of(FAILOVER, episode(Effect.SLOW, Anchor.FAULT, 0, 1.2, 60)), 1, 10,
                "objective.degraded=30s"));

        assertDowntimes(2.7, 1);
        assertThat(found.figures().get(Figures.DEGRADED_LATENCY).times().max().orElseThrow()).isBetween(58 * SECOND,
                61 * SECOND);
        assertEveryOutputSays("Latency stayed degraded for 5");
        assertThat(console).contains("Degraded latency <= 30 s missed").doesNotContain("had moved");
        assertThat(folder.resolve("report.html")).content().contains("What keeps requests slow");
        assertThat(analysis.exitCode()).isEqualTo(3);
    }

    @Test
    void aSlowPeriodUnderALeaderInAnotherRegionNamesTheMove() throws IOException {
        report(ProgramRun.of(
                ProgramRun.spec(VirtualCase.Style.LEADER, "us-eu-ap", TrialKind.KILL, Plant.Symptom.REFUSAL),
                Program.of(FAILOVER, episode(Effect.SLOW, Anchor.FAULT, 0, 1.2, 200)), 1, 10));

        assertEveryOutputSays("The leader had moved from ");
        assertThat(analysis.run().trials().get(0).phases().end()).as("no wait for the old latency")
                .isLessThan(analysis.run().faults().get(0).t() + 100 * SECOND);
        assertThat(folder.resolve("decision.html")).content().contains("return to a preferred region")
                .doesNotContain("What keeps requests slow");
    }

    @ParameterizedTest
    @CsvSource({"4, 0", "12, 3"})
    void anOutageWithoutACauseIsAFindingAndPreventsAPass(double length, int exitCode) throws IOException {
        report(kills(Program.of(FAILOVER, down(Anchor.START, 1, 3, length)), 1, 10));

        assertDowntimes(1.2, 1);
        assertEveryOutputSays("has no known cause");
        assertThat(found.evaluation().thorough()).isFalse();
        assertThat(analysis.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void aLongerOutageWithAnotherCauseDoesNotChangeTheRemedyForASlowFailover() throws IOException {
        report(kills(Program.of(down(Anchor.FAULT, 0, 0, 12), down(Anchor.START, 1, 3, 20)), 1, 10));

        assertThat(folder.resolve("findings.json")).content()
                .containsOnlyOnce("The longest outage did not begin at a fault")
                .containsSubsequence("/rto-kill", "/rto-quiet", "The longest outage did not begin at a fault");
    }

    @Test
    void aBacklogOfOurOwnContainersExplainsOnlyAnOutageWithoutAnotherCause() throws IOException {
        ProgramRun planted = kills(Program.of(FAILOVER, down(Anchor.START, 1, 3, 4), down(Anchor.HEAL, 0, 1, 3)), 1,
                10);
        List<RunEvent> events = new ArrayList<>(planted.run().events());
        planted.periods().forEach(period -> events.add(new RunEvent.Stall(period.from(), "c1", "", RunEvent.NO_NODE,
                period.to() - period.from(), RunEvent.Stall.BACKLOG)));
        report(new ProgramRun(planted.spec(), planted.run().withEvents(events), planted.periods(), planted.truth()));

        assertDowntimes(3, 1);
        assertThat(console).contains("outage after a heal").doesNotContain("no known cause");
        assertThat(folder.resolve("report.html")).content().contains("while the host or Longhaul was busy");
    }

    @Test
    void crowdingExplainsAnOutageAfterTheHealButNotTheFailover() throws IOException {
        ProgramRun planted = kills(Program.of(FAILOVER, down(Anchor.HEAL, 0, 5, 3)), 1, 10);
        List<RunEvent> events = new ArrayList<>(planted.run().events());
        planted.periods().forEach(period -> events.add(new RunEvent.Stall(period.from(), "c1", "", RunEvent.NO_NODE,
                period.to() - period.from(), RunEvent.Stall.CROWDING)));
        report(new ProgramRun(planted.spec(), planted.run().withEvents(events), planted.periods(), planted.truth()));

        assertDowntimes(1.2, 1);
        assertThat(console).doesNotContain("outage after a heal");
    }

    @Test
    void anOutageOfTheHostIsNoFinding() throws IOException {
        report(kills(Program.of(FAILOVER, episode(Effect.OVERLOAD, Anchor.HEAL, 1, 10, 5)), 1, 10));

        assertDowntimes(1.2, 1);
        assertThat(console).doesNotContain("outage after a heal", "no known cause");
        assertThat(found.passes()).isTrue();
    }

    @Test
    void theLastDigitOfAKeyDoesNotDecideItsConnection() {
        Map<Boolean, Set<Character>> digits = kills(Program.NONE, 1, 10).run().probes().stream().filter(Probe::writes)
                .collect(Collectors.partitioningBy(Probe::newConnection,
                        Collectors.mapping(probe -> probe.key().charAt(probe.key().length() - 1), Collectors.toSet())));

        assertThat(digits.values()).allMatch(seen -> seen.size() == 10);
    }
}
