package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole simulated runs, from a topology's exposure to the recommendation. */
class ToleranceRunTest {
    private static final String TOPOLOGY = """
            title: Three sites
            nodes: [a, b, c]
            roundTrips: {a: {b: 10, c: 12}, b: {c: 14}}
            local: {roundTrip: 0.3, source: assumed}
            source: assumed
            """;
    private static final String FAILURES = "failures: {leaderKill: 12, source: assumed}\n";

    @TempDir
    private Path folder;
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();

    private Finished run(String exposure, String... more) throws IOException {
        Map<String, String> properties = new HashMap<>(Map.of("cluster", "simulated", "regions",
                Files.writeString(folder.resolve("sites.yaml"), TOPOLOGY + exposure).toString(), "timeouts",
                "400-600/50,1500-2000/100", "suites", "ElectionFrequency,TimeToLeader", "faults", "kill", "trials", "6",
                "client.rate", "1", "probe.rate", "5"));
        Stream.of(more).map(one -> one.split("=")).forEach(one -> properties.put(one[0], one[1]));
        console.reset();
        return new Experiment(new RunProperties(properties).run(1),
                new PrintStream(console, true, StandardCharsets.UTF_8)).run(folder.resolve("runs"));
    }

    private static String ending(Finished finished) throws IOException {
        return Summary.ending(Analysis.of(RunReader.read(finished.directory())), finished.report())
                .replaceAll("\\s+", " ");
    }

    private static String silences(String rate) {
        return "disturbances: [{kind: silence, length: 600ms-900ms, " + rate + "}]\n";
    }

    @Tag("long")
    @Test
    void withoutExposureTheReportHasABreakEvenPointAndNoRate() throws IOException {
        Finished finished = run("");

        String sentence = "400-600/50 ms is better than 1500-2000/100 ms if silences of 0.[34]\\d* to 1.[45]"
                + " seconds are under [\\d.]+ times as frequent as leader failures";
        assertThat(ending(finished)).doesNotContain("Expected", "Undecided").contains("Result: Use 1500-2000/100 ms",
                "400-600/50 ms would save about", "pay off only if you have fewer than", "To decide");
        assertThat(Files.readString(finished.report()).replace('\u00a0', ' ')).containsPattern(sentence)
                .contains("Tolerance").doesNotContain("Expected");

        Run run = RunReader.read(finished.directory());
        List<RunHeader.PlannedCell> planned = run.header().cells();
        Run fromFile = run.withHeader(
                run.header()
                        .withCells(planned.stream().map(one -> one.with(Reason.NONE, one == planned.get(0))).toList()));
        assertThat(Summary.ending(Analysis.of(fromFile), finished.report())).as("the user's own timeouts")
                .contains("Result: Use 400-600/50 ms").doesNotContain("would save");
    }

    @Tag("extended")
    @Test
    void timeoutsStayWithoutEvidence() throws IOException {
        assertThat(ending(run("disturbances: [{kind: silence, length: 500ms-3s, perDay: 50}]\n")))
                .contains("Result: 1500-2000/100 ms election timeouts are best but miss an objective");
        assertThat(ending(run("disturbances: [{kind: silence, length: 2min, count: 1, in: 900d, resolution: 60s,"
                + " source: probes}]\n" + FAILURES))).contains("Result: Use 1500-2000/100 ms", "only a lower bound");
        assertThat(ending(run("observed: {elections: 1, in: 90d, timeouts: 5000-10000, source: logs}\n")))
                .contains("Result: Keep your current timeouts", "Your cluster had 1 election in 90 d");
    }

    @Tag("long")
    @Test
    void theBreakEvenPointNeverCallsAFragileSettingBetter() throws IOException {
        assertThat(ending(run("", "timeouts=150-300,1500-2000/100")))
                .contains("Use 1500-2000/100 ms", "150-300 ms is fragile, but has less downtime than 1500-2000/100 ms")
                .doesNotContain("is better than");
    }

    @Tag("long")
    @Test
    void theExposureDecidesTheRecommendation() throws IOException {
        assertThat(ending(run(silences("count: 8, in: 3000d, source: probes") + FAILURES)))
                .contains("Result: Use 400-600/50 ms");

        Finished noisy = run(silences("perMonth: 20") + FAILURES);

        assertThat(ending(noisy)).contains("Result: Use 1500-2000/100 ms").doesNotContain("if silences");
        JsonNode fast = new ObjectMapper().readTree(noisy.directory().resolve("metrics.json").toFile()).at("/cells/0");
        assertThat(fast.at("/figures/expected-elections/value").asDouble()).isCloseTo(20, within(0.1));
        assertThat(fast.at("/forecast/missing")).isEmpty();
        assertThat(Files.readString(noisy.report())).contains("Expected write downtime a year in sites",
                "False alarms");
        assertThat(Files.readString(noisy.report())).as("two bars are a sentence")
                .containsPattern("id=.expected-elections.>.*\\s*<p>[^<]*: 20, simulated[^<]*: 0, simulated");
        assertThat(noisy.directory().resolve("pictures/election-frequency.svg")).doesNotExist();
    }

    @Tag("long")
    @Test
    void assumedRatesOnlySayWhatShorterTimeoutsWouldSave() throws IOException {
        assertThat(ending(run(silences("perYear: 1") + FAILURES))).contains("Result: Use 1500-2000/100 ms",
                "400-600/50 ms would save", "a year at the assumed rates", "measure your sites")
                .doesNotContain("more trials");
    }

    @Tag("long")
    @Test
    void theObjectiveCountsTheExpectedElections() throws IOException {
        Finished finished = run(silences("perDay: 5"), "objective.spuriousPerDay=1");

        assertThat(ending(finished)).contains("missed (simulated) in sites 400-600/50: spurious elections: 5 per day",
                "Spurious elections <= 1 per day: met", "Result: Use 1500-2000/100 ms", "no 'failures' key");
    }

    @Tag("long")
    @Test
    void aShortRecordingSaysHowMuchLongerToRecord() throws IOException {
        Finished finished = run("disturbances: [{kind: silence, length: 50ms, count: 3, in: 1d, source: our own}]\n"
                + FAILURES);

        assertThat(ending(finished)).contains("The recording (24 h) is too short to decide the limit",
                "Result: Use 1500-2000/100 ms", "400-600/50 ms would save", "s a year, but its short timeouts risk",
                "record for another", "too short to confirm that 400-600/50 ms beats 1500-2000/100 ms");
    }

    @Tag("long")
    @Test
    void theSearchMeasuresWinnersAndSilentLinks() throws IOException {
        Finished finished = run("disturbances: [{kind: pause, sites: [c], length: 900ms, perDay: 2},"
                + " {kind: silence, between: [a, b], length: 4s, perDay: 1}]\n" + FAILURES, "timeouts=400-600/50");
        Forecast forecast = finished.analysis().evaluation().figures().values().iterator().next().forecast()
                .orElseThrow();

        // The leader leaves c at once, and every second kill brings it back.
        assertThat(forecast.elections(Forecast.YEAR).value()).isCloseTo(6, within(0.2));
        assertThat(forecast.tolerated() / 1e9).isCloseTo(365 * 4, within(100.0));
        assertThat(Files.readString(finished.report())).contains("If the leader starts at c",
                "If you keep moving the leader back to c");
    }

    @Test
    void aClusterThatDoesNotRecoverFromASearchIsReportedOnTheConsole() throws IOException {
        Finished finished = run("", "timeouts=400-600/50", "trials=1");
        Run run = RunReader.read(finished.directory());
        Run hung = run.withTrials(run.trials().stream().map(old -> old.kind() != TrialKind.TOLERANCE
                ? old
                : new TrialRecord(old.t(), old.cluster(), old.trial(), old.cell(), old.backend(), old.kind(),
                        old.suites(), old.seed(), old.cap(), old.phases(), TrialRecord.Outcome.NOT_RECOVERED, true,
                        "n0 did not rejoin", old.leader(), old.before(), old.after(), old.traffic()))
                .toList()).withMeasurements(List.of());

        assertThat(Summary.ending(Analysis.of(hung), finished.report())).contains("n0 did not rejoin");
    }

    @Tag("long")
    @Test
    void imitatedTimersKeepTheirProductsDefault() throws IOException {
        assertThat(ending(run("observed: {elections: 2, in: 90d, timeouts: default, source: logs}\n", "systems=openbao",
                "timeouts=1000-2000,2000-4000", "suites=TimeToLeader")))
                .contains("Result: Keep your current timeouts", "a lower bound for").doesNotContain("an upper bound");
    }

    @Test
    void imitatedTimersMeasureNoDiskStall() {
        Plan.CellPlan plan = Plan.of(new RunProperties(Map.of("cluster", "simulated", "systems", "openbao", "regions",
                "three-az", "disturbances", "silence,disk-stall")).run(1)).cells().get(0);

        assertThat(plan.disturbances()).containsExactly(DisturbanceKind.SILENCE);
        assertThat(plan.never()).anyMatch(skipped -> skipped.why().contains("-Dcluster=containers"));
    }

    @Test
    void anExistingClusterIsRefused() {
        assertThatThrownBy(() -> new RunProperties(Map.of("existing-cluster", "ours.yaml", "disturbances", "silence"))
                .run(1)).isInstanceOf(BadChoice.class).hasMessageContaining("never runs on an existing cluster");
    }

    @Test
    void aScenarioCountsItsElectionsAndTotalsItsDowntime() throws IOException {
        Path file = Files.writeString(folder.resolve("silences.yaml"), """
                title: Three silences
                topology: three-az
                timeouts: 400-600/50
                length: 20s
                schedule:
                  - {at: 2s, fault: partition, target: leader, for: 1s}
                  - {at: 8s, fault: partition, target: leader, for: 1s}
                  - {at: 14s, fault: partition, target: leader, for: 1s}
                """);
        Finished finished = new Experiment(new RunProperties(Map.of("cluster", "simulated")).scenario(file, 1),
                new PrintStream(console, true, StandardCharsets.UTF_8)).run(folder.resolve("runs"));

        assertThat(ending(finished))
                .containsPattern("Longest write downtime \\d+ ms.*; total 1\\.\\d+ s.*; 3 elections");
    }
}
