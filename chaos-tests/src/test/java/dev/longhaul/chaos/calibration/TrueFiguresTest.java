package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.chaos.trial.LoadLevel;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.results.verdict.Goals;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs whose figures must be marked as bounds, and whose verdicts must follow the user's objectives. */
class TrueFiguresTest {
    private static final String TWO_SITES = """
            title: The third voter was moved into dc1
            nodes: [dc1, dc1, dc2]
            clients: [dc1, dc2]
            source: our own pings
            roundTrips: {dc1: {dc2: 6}}
            local: {roundTrip: 0.3, source: assumed}
            """;

    @TempDir
    private Path folder;

    @Test
    void aSplitBrainThatTheHealEndedIsALowerBound() throws IOException {
        Analysis run = simulate("regions=us-eu-ap", "timeouts=800-1200", "protection=none", "suites=SplitBrain",
                "faults=partition");
        assertThat(Figures.SPLIT_BRAIN.estimate(sole(run).figures().get(Figures.SPLIT_BRAIN)).beyond()).isTrue();
        assertThat(Summary.of(run)).contains("Until the heal");
        assertThat(page(run, "report.html")).contains("until the heal (over");
    }

    @Test
    void theUsersRtoIsTheOnlyLimitOnDowntime() throws IOException {
        String[] slow = {"regions=us-eu-ap", "timeouts=15000-20000", "suites=TimeToLeader", "faults=kill"};
        Analysis byDefault = simulate(slow);
        assertThat(sole(byDefault).evaluation().result(Criterion.TIME_TO_FIRST_WRITE).orElseThrow().missed()).isTrue();
        assertThat(page(byDefault, "report.html")).contains("Default objectives", "(simulated)");

        Run stored = byDefault.run();
        Analysis byRto = Analysis
                .of(stored.withHeader(stored.header().withObjectives(Map.of(Goals.RTO, 90 * Plant.SECOND))));
        assertThat(sole(byRto).evaluation().results()).noneMatch(CriterionResult::missed);
    }

    @Tag("long")
    @Test
    void anEnforcedRtoCoversTheLossOfEachSite() throws IOException {
        String topology = "regions=" + Files.writeString(folder.resolve("two-sites.yaml"), TWO_SITES);
        Analysis run = simulate(topology, "systems=openbao", "objective.rto=30s", "objective.enforce=on");
        assertThat(run.evaluation().ending().exit()).isEqualTo(ExitCode.OBJECTIVE_MISSED);
        assertThat(page(run, "junit.xml")).contains("<failure", "dc1");

        Analysis narrowed = simulate(topology, "systems=openbao", "objective.rto=30s", "objective.enforce=on",
                "faults=kill");
        assertThat(narrowed.evaluation().ending().exit()).isEqualTo(ExitCode.UNKNOWN);
        assertThat(Summary.of(narrowed)).containsIgnoringWhitespaces("no valid trial lost dc1 or dc2");
    }

    @Test
    void aLayoutThatSurvivesEachSiteMeetsAnEnforcedRto() throws IOException {
        for (String topology : List.of("regions=us-eu-ap", "regions=single-zone")) {
            assertThat(simulate(topology, "timeouts=800-1200", "suites=TimeToLeader",
                    "objective.enforce=on").evaluation().ending().exit()).as(topology).isEqualTo(ExitCode.AS_WANTED);
        }
    }

    @Test
    void theTitleTheTableAndTheQuestionNameFailedLogins() throws IOException {
        Program program = Program.of(new Program.Episode(Program.Effect.LOGINS_DOWN, Program.Anchor.FAULT, 0, 0,
                25 * Plant.SECOND)).with(Program.Feature.LOGINS);
        Analysis run = ProgramRun.of(kill(), program, 1, 10).analysis();
        String page = page(run, "decision.html");
        assertThat(page.substring(page.indexOf("<h1"), page.indexOf("</h1>"))).contains("logins failed for");
        assertThat(page).contains("; logins; worst of", "Why do logins stay down").doesNotContain("reads down");
    }

    @Test
    void aFailoverThatNoProbeObservedGivesNoSample() {
        ProgramRun run = ProgramRun.of(kill(), Program.of(new Program.Episode(Program.Effect.DOWN,
                Program.Anchor.FAULT, 0, 0, 2400 * Plant.MILLISECOND)), 1, 60);
        Program.Period outage = run.periods().get(0);
        assertThat(downtimeIfSkipped(run, outage.from() - 300 * Plant.MILLISECOND, outage.to()).isEmpty()).isTrue();

        Sample half = downtimeIfSkipped(run, outage.to() - 800 * Plant.MILLISECOND, outage.to());
        assertThat(half.censoredCount()).as("%s", half).isEqualTo(1);
    }

    private static Sample downtimeIfSkipped(ProgramRun run, long from, long to) {
        List<Probe> probes = run.run().probes().stream().map(probe -> probe.t() >= from && probe.t() < to
                ? probe.ended(Probe.Result.SKIPPED, probe.t() + 200 * Plant.MILLISECOND, -1, "")
                : probe).toList();
        return run.with(run.run().withProbes(probes)).assessment().figures().writeDowntime(TrialKind.KILL);
    }

    @Test
    void aRunThatAsksForRecoveryPrefersPacketLinksAndTheDefaultRunDoesNot() {
        RunConfig recovery = new RunProperties(Map.of("suites", "Recovery")).run(1);
        assertThat(recovery.images().choosesPackets()).isTrue();
        assertThat(recovery.backend()).isEqualTo(Backend.AUTO);
        assertThat(new RunProperties(Map.of()).run(1).images().links()).isEmpty();
    }

    @Test
    void aProductGetsTheSameLoadUnderRunAsUnderDecision() {
        RunProperties etcd = new RunProperties(Map.of("systems", "etcd", "regions", "us-eu-ap"));
        assertThat(loadLevels(etcd.run(1))).hasSizeGreaterThan(1).isEqualTo(loadLevels(etcd.decision(1)));
    }

    private static List<LoadLevel> loadLevels(RunConfig config) {
        return LoadLevel.choices(Plan.of(config).cells().get(0).in(World.load("us-eu-ap")));
    }

    private static VirtualCase kill() {
        return ProgramRun.spec(VirtualCase.Style.LEADER, "three-az", TrialKind.KILL, Plant.Symptom.REFUSAL);
    }

    private static Assessment sole(Analysis run) {
        return run.evaluation().assessments().get(0);
    }

    private String page(Analysis run, String name) throws IOException {
        Path directory = Files.createTempDirectory(folder, "pages");
        Report.write(run, directory);
        return Files.readString(directory.resolve(name));
    }

    private Analysis simulate(String... properties) throws IOException {
        Map<String, String> all = new HashMap<>(Map.of("cluster", "simulated", "trials", "3", "disturbances", "none"));
        Stream.of(properties).map(one -> one.split("=", 2)).forEach(one -> all.put(one[0], one[1]));
        PrintStream silent = new PrintStream(OutputStream.nullOutputStream());
        return Analysis.of(RunReader.read(new Experiment(new RunProperties(all).run(1), silent)
                .run(Files.createTempDirectory(folder, "runs")).directory()));
    }
}
