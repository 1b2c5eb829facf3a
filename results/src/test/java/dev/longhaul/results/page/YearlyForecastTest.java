package dev.longhaul.results.page;

import static dev.longhaul.results.page.DecisionPageTest.firstScreen;
import static dev.longhaul.results.page.DecisionPageTest.page;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.figure.YearlyForecast;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.ExposureRecord.Bin;
import dev.longhaul.results.record.ExposureRecord.FailureRate;
import dev.longhaul.results.record.ExposureRecord.Kind;
import dev.longhaul.results.record.ExposureRecord.Series;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The first side gives each candidate's elections and downtime a year, or says what it lacks. */
class YearlyForecastTest {
    private static final long SECOND = 1000 * Drill.MS;
    private static final long YEAR = 31_557_600 * SECOND;
    private static final FailureRate KILLS = new FailureRate(TrialKind.KILL, 4, false, "assumed");
    private static final FailureRate LOSSES = new FailureRate(TrialKind.REGION_LOSS, 0.5, true, "our incidents");

    /** Kills stop writes for 2 s and for 4 s. */
    private static Drill kills() {
        return new Drill().trial(TrialKind.KILL).write("eu", 1100, 3000, Outcome.OK).trial(TrialKind.KILL)
                .write("eu", 1100, 5000, Outcome.OK);
    }

    private static Run exposed(Run run, List<Series> disturbances, FailureRate... failures) {
        RunHeader header = run.header();
        return run.withHeader(header.withWorlds(
                header.worlds().stream().map(one -> one.exposedTo(disturbances, List.of(failures))).toList()));
    }

    /** Each site has twelve silences a year. */
    private static List<Series> silences(Run run, long seconds) {
        return run.header().worlds().getFirst().nodes().stream().distinct().map(site -> new Series(Kind.SILENCE,
                List.of(site), List.of(new Bin(seconds * SECOND, seconds * SECOND, 12)), YEAR, false, "assumed"))
                .toList();
    }

    @Test
    void failureRatesAloneGiveTheDowntimeOfFailures() {
        Run run = kills().trial(TrialKind.REGION_LOSS).write("eu", 1100, 9000, Outcome.OK).run();

        // 4 × 3 s + 0.5 × 8 s
        assertThat(firstScreen(page(exposed(run, List.of(), KILLS, LOSSES)))).contains(
                "No forecast for lack of rates of disturbances 16 s without disturbances",
                "covers only 4 leader kills and 0.5 site losses a year (partly assumed).");
    }

    @Test
    void aFailureThatNoTrialMeasuredIsNamed() {
        assertThat(firstScreen(page(exposed(kills().run(), List.of(), KILLS, LOSSES))))
                .contains("12 s without site losses and disturbances");
        assertThat(firstScreen(page(exposed(kills().run(), List.of(), LOSSES))))
                .contains("No forecast for lack of tests of site losses", "(measured)");
    }

    @Test
    void anOutageWithoutAnEndGivesALowerBound() {
        Run run = new Drill().trial(TrialKind.KILL).write("eu", 1100, 11_000, Outcome.UNKNOWN).run();

        assertThat(firstScreen(page(exposed(run, List.of(), KILLS)))).contains("over 36 s without disturbances");
    }

    @Test
    void aMissingInputIsNamed() {
        Run run = kills().run();

        assertThat(firstScreen(page(run)))
                .contains("No forecast of downtime a year without your sites’ failure rates.");
        assertThat(firstScreen(page(exposed(run, silences(run, 1))))).contains(
                "No forecast for lack of a test of disturbances No forecast for lack of rates of failures",
                "at assumed rates");
    }

    @Test
    void withoutToleranceTrialsTheSimulationStandsIn() throws IOException {
        Run stored = RunReader.read(Path.of("src/test/resources/stored-runs/study"));
        Run run = stored.withMeasurements(
                stored.measurements().stream().filter(one -> !(one instanceof Measurement.Injection)).toList());
        Run noisy = exposed(run, silences(run, 20), KILLS);

        // Every long silence of the leader's site causes an election, and no short one does.
        assertThat(raft(noisy).elections().value()).isCloseTo(12, withinPercentage(10));
        assertThat(raft(exposed(run, silences(run, 1), KILLS)).elections().value()).isZero();
        assertThat(firstScreen(page(noisy)).split("Secrets stored in")[1])
                .containsPattern("OpenBao on Raft \\S+, \\S+, \\S+ (over )?1[12] simulated");
    }

    private static YearlyForecast raft(Run run) {
        Facts facts = new Facts(Analysis.of(run));
        Cell cell = run.header().cells().stream().map(RunHeader.PlannedCell::cell)
                .filter(one -> one.system().equals("openbao-on-raft")).findFirst().orElseThrow();
        return YearlyForecast.of(run, facts.figures(cell));
    }
}
