package dev.longhaul.results.page;

import static dev.longhaul.results.page.DecisionPageTest.assertHas;
import static dev.longhaul.results.page.DecisionPageTest.firstScreen;
import static dev.longhaul.results.page.DecisionPageTest.lastSide;
import static dev.longhaul.results.page.DecisionPageTest.page;
import static dev.longhaul.results.page.DecisionPageTest.report;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.record.CompanionRecord;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.ExposureRecord;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.Measurement.SustainedLoad.Attempt;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Goals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a reader learns from the first screen of the decision page alone. */
class DecisionScreenTest {
    private static final long MS = Drill.MS;
    private static final Timeouts SLOW = new Timeouts(5000 * MS, 10_000 * MS, 500 * MS);

    private static Drill tested(Drill drill, long... downtimes) {
        for (long downtime : downtimes) {
            drill.trial(TrialKind.KILL).write("eu", 1100, 1000 + downtime, Outcome.OK)
                    .readBack("eu", 1010 + downtime, 1020 + downtime);
        }
        return drill.trial(TrialKind.WRITES).leads(0).write("us", 1100, 1170, Outcome.OK).write("eu", 1100, 1240,
                Outcome.OK);
    }

    /** Returns a winner, a slower rival, one that misses the RTO in one trial, and one that loses a write. */
    static Drill deployments() {
        Drill drill = new Drill().objective(Goals.RTO, 7000 * MS);
        tested(drill.system("tuned", "One OpenBao cluster across all regions, with the shortest supported timeouts"),
                1000, 1100, 1200).trial(TrialKind.TOLERANCE);
        tested(drill.system("stretched", "One OpenBao cluster across all regions, with default timeouts", SLOW), 5000,
                5100, 5200).trial(TrialKind.TOLERANCE);
        tested(drill.system("database", "OpenBao in all regions, on <PostgreSQL> with Patroni"), 2000, 2100, 8000);
        return tested(drill.system("far-copy", "OpenBao with a replica in a second region"), 900)
                .trial(TrialKind.CUT_OFF).write("eu", "key", 300, 400).write("eu", "key", 900, 950)
                .write("eu", 1100, 2500, Outcome.OK).found("eu", "key", 19, 3000, 3010)
                .step("promote", ManualStep.Purpose.RECOVERY, 1500, 2000);
    }

    /** Gives the first system a setting and a database, and the topology these rates. */
    private static Run configured(List<ExposureRecord.Series> silences, List<ExposureRecord.FailureRate> failures) {
        Run run = deployments().run();
        RunHeader h = run.header();
        List<SystemRecord> systems = new ArrayList<>(h.systems());
        SystemRecord first = systems.get(0);
        systems.set(0, new SystemRecord(first.name(), first.title(), "", "", "bao", "", SLOW, false, first.timer(),
                Map.of(first.shipped().label(), "performance_multiplier = 1"), false).withCategory(first.category())
                .withCompanions(List.of(new CompanionRecord("wide", "postgres", "eu"),
                        new CompanionRecord("other", "postgres", "us"))));
        SystemRecord second = systems.get(1);
        systems.set(1,
                new SystemRecord(second.name(), second.title(), "", "", "bao", "", SLOW, false, FollowerTimer.RESET)
                        .withCategory(second.category()));
        return run.withHeader(new RunHeader(h.format(), h.id(), h.startedAt(), "longhaul decision -Doptions=stretched",
                1, h.backend(), "", Map.of(), List.of(h.worlds().get(0).exposedTo(silences, failures)), systems,
                h.cells(), h.objectives(), Map.of(), Map.of(), "complete", 0, 1, 1,
                List.of(new RunHeader.EarlierRun("first", "", "longhaul decision -Doptions=all -Dseed=2", 2)),
                List.of(), h.backendDescription(), Map.of("options", "stretched")));
    }

    /** A silence causes an election if it lasts half the election timeout. */
    private static Run searched(Run run) {
        return run.withMeasurements(run.trials().stream().filter(trial -> trial.kind() == TrialKind.TOLERANCE)
                .<Measurement>flatMap(trial -> Stream.of(3, 4, 4, 6, 6, 7).map(tenths -> {
                    long size = trial.cell().timeouts().min() * tenths / 10;
                    return new Measurement.Injection(trial.t(), trial.cluster(), trial.trial(), size,
                            DisturbanceKind.SILENCE, size, tenths > 5, false, tenths > 5 ? 4000 * MS : size);
                })).flatMap(DecisionScreenTest::withFollower).toList());
    }

    private static Stream<Measurement> withFollower(Measurement silence) {
        return Stream.of(silence, new Measurement.Injection(silence.t(), silence.cluster(), silence.trial(), 0,
                DisturbanceKind.FOLLOWER_SILENCE, 20_000 * MS, false, false, 0));
    }

    @Test
    void theLoadIsStatedAfterAToleranceSearch() {
        assertHas(firstScreen(page(searched(configured(List.of(), List.of())))), "Tested load", "0.22/s");
    }

    @Test
    void aRejectedCandidatesLowerLoadIsStated() {
        Run run = deployments().run();
        List<Measurement> search = run.trials().stream().filter(trial -> trial.cell().system().equals("database"))
                .limit(1).<Measurement>map(trial -> new SustainedLoad(0, trial.cluster(), "", trial.cell(), "ap", 0.5,
                        0.1,
                        List.of(new Attempt(67, 200, 3, false, List.of()), new Attempt(5, 60, 60, false, List.of()),
                                new Attempt(10, 60, 30, false, List.of()))))
                .toList();

        assertHas(new ReportParts(page(run.withMeasurements(search))).row("database"), "/s could not carry more");
        assertFalse(firstScreen(page(run)).contains("could not carry"));
    }

    @Test
    void theAdviceIsInTheProductsTermsWithItsConditionAndItsGaps() {
        Run run = configured(List.of(), List.of());
        String page = page(run);
        assertHas(page, "<h1>Run OpenBao on Raft in three regions, with default timeouts.",
                "1 node, postgres in eu");
        assertHas(firstScreen(page), "Only stretched provisionally met the tested objectives without relying on short",
                "tuned: Saves about 4 s in a typical failover, but its short timeouts may cause spurious",
                "'longhaul record'");
        assertHas(lastSide(page), "Low confidence: 3 trials", "Not tested Region loss, leader partition,");
        assertHas(report(run), "on &lt;PostgreSQL&gt;", "us: 1 node; eu: 1 node, postgres; ap: 1 node",
                "<pre>longhaul decision -Ddeployments=all -Dadd=");
        assertHas(firstScreen(report(run)),
                "tuned would save about 4 s in a typical failover, but its short timeouts risk more spurious");
        Stream.of("Undecided", "-D", "far-copy", "1000-2000", "timeouts differ")
                .forEach(jargon -> assertFalse(firstScreen(page).contains(jargon), jargon));
    }

    @Test
    void aSharedDiagramNamesTheProductOnlyIfItsCandidatesHaveItInCommon() {
        Drill drill = new Drill();
        for (String name : List.of("a", "b", "c", "d", "e")) {
            tested(drill.system(name, "One OpenBao cluster across all regions, with default timeouts"), 1000);
        }

        assertHas(report(drill.run()), "<b>a, b, c, d, e</b> <small>OpenBao on Raft in three regions</small>");
        assertFalse(report(tested(drill.system("f", "etcd"), 1000).run()).contains("e, f</b> <small>OpenBao"));
    }

    @Test
    void settingsStandApartFromAListOfFeatures() {
        Drill drill = new Drill().system("db", "Store in two regions, with a standby and a witness")
                .sysctls(Map.of("tcp_retries2", "5"));

        Run run = tested(drill, 1000).run();
        assertHas(report(run), "with a standby and a witness (tcp_retries2=5)");
        assertHas(page(run), "<code>tcp_retries2=5</code>");
    }

    @Test
    void eachRejectedCandidateHasItsFigureItsReasonAndAQuestion() {
        String page = page(deployments().run());

        assertHas(new ReportParts(page).row("database"),
                "database | ! 8.02 s leader down; worst of 3 | 2.1 s leader kill, n = 3; no figure for leader");
        assertHas(firstScreen(page), "stretched: Typical downtime is 4 s longer",
                "database: Clients waited 8.02 s after",
                "far-replica: 1 acknowledged write was lost");
        assertHas(firstScreen(report(deployments().run())), "database: What is the longest downtime",
                "far-replica: Which setup keeps every acknowledged write?");
    }

    @Test
    void aMeasuredToleranceGivesARiskAndTheBreakEvenPoint() {
        Run run = searched(configured(List.of(), List.of()));
        String page = page(run);
        assertHas(firstScreen(page), "A network silence of over 1.9 s can cause an election");
        assertHas(report(run), "but its short timeouts pay off only if you have fewer than",
                "tuned is better than stretched if silences of");
        assertFalse(lastSide(page).contains("network silences"), firstScreen(page));
    }

    @Test
    void theKeyDefinesOnlyTheTermsOfTheFirstScreen() {
        String screen = firstScreen(page(searched(configured(List.of(), List.of()))));

        assertHas(screen, "RTO: longest acceptable downtime.", "Provisional: too");
        assertFalse(screen.contains("Heal:"), screen);
        assertFalse(firstScreen(page(deployments().objective(Goals.RTO, 500 * MS).run())).contains("Provisional:"));
    }

    @Test
    void theLoadBalancersDelayIsACondition() {
        assertHas(firstScreen(page(deployments().run())), "The clients used no load balancer.");
        assertHas(report(deployments().run()), "Clients find the leader at once; a load balancer’s health");
    }

    @Test
    void machinesIncludeTheDatabase() {
        String page = page(configured(List.of(), List.of()));
        ReportParts cost = new ReportParts(page);
        assertHas(cost.row("tuned"), "| 4 |");
        assertHas(cost.row("stretched"), "| 3 |");
    }

    @Test
    void discardedTrialsGiveNoMedianAndAreNotCalledUnmeasured() {
        Run run = tested(tested(new Drill().system("busy", "busy"), 5000, 5200).system("idle", "idle"), 1000).run();
        String page = page(run.withTrials(run.trials().stream()
                .map(one -> one.cell().system().equals("busy")
                        ? one.discarded(TrialCause.HOST_BUSY, Reason.own("busy"))
                        : one)
                .toList()));
        assertHas(new ReportParts(page).row("busy"), "No valid trial leader kill, 2 discarded");
        assertHas(firstScreen(page), "busy: Every leader kill trial was discarded.");
        Stream.of("was measured", "leave it out", "Recommended")
                .forEach(text -> assertFalse(firstScreen(page).contains(text), text));
    }

    @Test
    void aLeaderlessCandidateLacksNoTolerance() {
        Run run = searched(tested(deployments().system("peers", "peers").leaderless(), 3000).run());

        assertHas(report(run), "Leaderless");
        assertFalse(lastSide(page(run)).contains("network silences"), firstScreen(page(run)));
    }

    @Test
    void aGapOfOneCandidateNamesIt() {
        Drill drill = tested(new Drill().system("first", "first").category("cache"), 1000).trial(TrialKind.TOLERANCE);
        Run run = searched(tested(drill.system("second", "second").category("vault"), 1000).run());

        assertHas(lastSide(page(run)), "network silences (for second)");
    }

    @Test
    void aRunWithoutFailoversShowsWhatItDidMeasure() {
        String page = page(searched(new Drill().trial(TrialKind.TOLERANCE).run()));

        assertHas(page.substring(0, page.indexOf("</header>")), "figure=\"tolerance ");
        assertHas(lastSide(page), "No failover was measured");
    }

    @Test
    void aForecastCanReverseTheAdvice() {
        Run noisy = configured(List.of(new ExposureRecord.Series(ExposureRecord.Kind.SILENCE, List.of("us"),
                List.of(new ExposureRecord.Bin(800 * MS, 900 * MS, 10)), 86_400_000 * MS, false, "assumed")),
                List.of(new ExposureRecord.FailureRate(TrialKind.KILL, 2, false, "assumed")));

        assertHas(firstScreen(page(searched(noisy))), "Run OpenBao on Raft in three regions, with default timeouts.",
                "a year", "tuned: Expected write downtime is");
    }

    @Test
    void rareSilencesDecideForShortTimeoutsOnlyIfEachSiteWasMeasured() {
        assertHas(page(calm("us", "eu", "ap")),
                "<h1>Run OpenBao on Raft in three regions, with <code>performance_multiplier = 1</code>.");
        for (Run guessed : List.of(calm(), calm("us", "eu"))) {
            assertHas(firstScreen(page(guessed)), "Run OpenBao on Raft in three regions, with default timeouts.",
                    "at the assumed rates");
        }
    }

    private Run calm(String... measured) {
        return searched(configured(Stream.of("us", "eu", "ap")
                .map(site -> new ExposureRecord.Series(ExposureRecord.Kind.SILENCE, List.of(site), List.of(),
                        3000 * 86_400_000L * MS, List.of(measured).contains(site), ""))
                .toList(), List.of(new ExposureRecord.FailureRate(TrialKind.KILL, 2, false, "assumed"))));
    }

    @Test
    void anUntestedDefaultIsKept() {
        Run run = configured(List.of(), List.of());
        String screen = firstScreen(page(run.withTrials(
                run.trials().stream().filter(trial -> !trial.cell().system().equals("stretched")).toList())));

        assertHas(screen, "Keep the default timeouts until a run compares them with tuned");
        assertFalse(screen.contains("Recommended"), screen);
    }

    @Test
    void aPartialOutageIsNotCalledAWait() {
        Run run = tested(new Drill().objective(Goals.RTO, 2000 * MS), 500).run();
        TrialRecord kill = run.trials().get(0);
        List<Probe> probes = IntStream.range(0, 100).boxed().flatMap(i -> Stream.of(Probe.Kind.WRITE, Probe.Kind.READ)
                .map(kind -> new Probe(kill.t() + i * 100 * MS, kill.cluster(), kill.trial(), "eu", kind, "p" + i,
                        false,
                        kind == Probe.Kind.READ && i > 10 && i < 60 && i % 2 == 1
                                ? Probe.Result.FAILED
                                : Probe.Result.OK,
                        kill.t() + i * 100 * MS + MS, 1)))
                .toList();
        String page = page(run.withProbes(probes));

        assertHas(firstScreen(page), "51% of reads from eu failed for");
        assertFalse(page.contains("Clients waited"));
    }

    @Test
    void nothingIsAdvisedIfNothingPasses() {
        String screen = firstScreen(page(deployments().objective(Goals.RTO, 500 * MS).run()));

        assertHas(screen, "No product met all objectives", "Reasons", "tuned: Clients waited");
        assertFalse(screen.contains("Run ") || screen.contains("Recommended"), screen);
    }

    @Test
    void theDefaultReportHasTheDiagramsAndTheGapsToo() {
        assertHas(ReportParts.of(Runs.WHOLE).part("scope").text(), "us-eu-ap", "3 nodes", "Not tested", "peak load");
    }

    @Test
    void companionsSurviveTheRunDirectory(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("run.json"),
                Files.readString(Path.of("src/test/resources/stored-runs/shard/run.json")).replace("\"licence\"",
                        "\"companions\": [{\"world\": \"w\", \"name\": \"db\", \"region\": \"r\"}], \"licence\""));

        assertEquals(List.of(new CompanionRecord("w", "db", "r")),
                RunReader.header(folder).systems().get(0).companions());
    }

    @Test
    void anOlderRunShowsTheCompanionsOfAShippedSystem() throws IOException {
        assertHas(page(RunReader.read(Path.of("src/test/resources/stored-runs/lost-writes"))),
                "1 node, etcd");
    }
}
