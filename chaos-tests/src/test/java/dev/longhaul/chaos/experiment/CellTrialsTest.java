package dev.longhaul.chaos.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Altered;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.Plan.CellPlan;
import dev.longhaul.chaos.scenario.Plan.WorldPlan;
import dev.longhaul.chaos.scenario.RunConfig;
import dev.longhaul.chaos.scenario.RunProperties;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.RunWriter;
import dev.longhaul.results.record.TrialKind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which trials of a cell run, are repeated and are left out, in virtual time. */
class CellTrialsTest {
    private static final Altered AS_IT_IS = new Altered() {
    };
    private static final Altered NOTHING_TAKES_EFFECT = new Altered() {
        @Override
        public Effect apply(Cluster cluster, Fault fault) {
            return Effect.none(fault, List.of(), cluster.now(), "no link obeys");
        }

        @Override
        public boolean handOver(Cluster cluster, int node) {
            return false;
        }
    };
    private static final Map<String, String> LOSSES = Map.of("suites", "TimeToLeader", "faults", "kill,cut-off",
            "trials", "2");

    @TempDir
    private Path runs;

    private final ByteArrayOutputStream told = new ByteArrayOutputStream();
    private String system = Cell.OWN;
    /** In the place of a deadline alone. */
    private CellTime time;

    private Run run(Map<String, String> chosen, long deadline, Altered altered) throws IOException {
        return run(chosen, deadline, altered, false);
    }

    private Run run(Map<String, String> chosen, long deadline, Altered altered, boolean interrupted, RunEvent... more)
            throws IOException {
        Map<String, String> all = new TreeMap<>(
                Map.of("cluster", "simulated", "regions", "single-zone", "timeouts", "150-300", "protection", "none"));
        all.putAll(chosen);
        RunConfig selection = new RunProperties(all).run(1);
        WorldPlan world = Plan.of(selection).worlds().get(0);
        Plan plan = new Plan(List.of(
                new WorldPlan(world.world(), world.cells().stream().map(cell -> of(system, cell)).toList())));
        CellPlan cell = plan.cells().get(0);
        try (Backend backend = Backend.open("simulated", ImageNames.DEFAULTS)) {
            Header header = new Header(selection, plan, backend, List.of(), "run", Instant.EPOCH);
            RunWriter writer = new RunWriter(runs.resolve("run"), header.running());
            Console console = new Console(new PrintStream(told, true, StandardCharsets.UTF_8)).showing(Display.VERBOSE);
            TrialLog log = new TrialLog(writer, console, selection.suites(), new RunProgress(plan, Long.MAX_VALUE));
            ClusterRecorder flight = new ClusterRecorder(writer, header.running());
            long opened = backend.now();
            try (Cluster cluster = altered.of(Cluster.open(backend, plan.worlds().get(0).world(),
                    new NodeOptions(cell.cell().timeouts(), cell.cell().protection()), new Streams(1), flight))) {
                CellTrials trials = new CellTrials(cluster, cell, new Streams(2),
                        time == null ? CellTime.until(deadline) : time, 0, log, flight);
                trials.run(opened);
                trials.end();
            }
            for (RunEvent event : more) {
                writer.accept(event);
            }
            if (interrupted) {
                Experiment.interrupt(backend, writer, header, opened, log);
            } else {
                header.trialsEnded(backend.now(), opened, log);
                writer.header(header.ended(ExitCode.AS_WANTED));
                writer.close();
            }
        }
        return RunReader.read(runs.resolve("run"));
    }

    private static CellPlan of(String system, CellPlan plan) {
        Cell cell = plan.cell();
        return new CellPlan(new Cell(cell.world(), system, cell.timeouts(), cell.protection()), plan.system(),
                plan.trials(), plan.rounds(), plan.underLoad(), plan.workload(), plan.never());
    }

    private static long count(Run run, TrialKind kind) {
        return run.trials().stream().filter(trial -> trial.kind() == kind).count();
    }

    private static List<LeftOut> leftOut(Run run) {
        return run.header().cells().get(0).leftOut();
    }

    /** Numbers of trials that are over, and of all that will be, of each line that has them. */
    private List<List<Integer>> progress() {
        List<List<Integer>> progress = new ArrayList<>();
        Matcher matcher = Pattern.compile("\\((\\d+)/(\\d+) trials, ").matcher(told.toString(StandardCharsets.UTF_8));
        while (matcher.find()) {
            progress.add(List.of(Integer.valueOf(matcher.group(1)), Integer.valueOf(matcher.group(2))));
        }
        return progress;
    }

    @Test
    void invalidTrialsAreRepeatedAsOftenAsTheirOwnKindIsPlanned() throws IOException {
        Run run = run(LOSSES, Long.MAX_VALUE, NOTHING_TAKES_EFFECT);
        assertEquals(List.of(4L, 4L), List.of(count(run, TrialKind.KILL), count(run, TrialKind.CUT_OFF)));
        int all = run.trials().size();
        assertEquals(List.of(all, all), progress().get(progress().size() - 1));
    }

    /** Real trials beside the load of other programs: to repeat them would only take the time of cells that mind less. */
    @Test
    void whatALateMachineSpoilsIsNotRepeatedAndTheRestIsLeftOutForThat() throws IOException {
        Spoilt spoilt = new Spoilt();
        Turns late = new Turns(1, 1, since -> new Lag(40_000_000, 40_000_000), () -> 0, line -> {});
        time = new CellTime(() -> Long.MAX_VALUE, () -> Long.MAX_VALUE, Long.MAX_VALUE, late, spoilt);
        Run run = run(Map.of("faults", "kill,cut-off", "trials", "3"), Long.MAX_VALUE, NOTHING_TAKES_EFFECT);
        assertEquals(List.of(1L, 1L, 0L, 0L), List.of(count(run, TrialKind.KILL), count(run, TrialKind.CUT_OFF),
                count(run, TrialKind.WRITES), count(run, TrialKind.QUIET)));
        assertEquals(Set.of("the machine was too busy for it"),
                leftOut(run).stream().map(LeftOut::why).collect(Collectors.toSet()));
        spoilt.add(run.trials().get(0).cell().timeouts());
        assertTrue(spoilt.covers(run.trials().get(0).cell().timeouts()), "this cell is one of the two in vain");
    }

    @Test
    void noTrialBeginsThatWouldBeUnderWayWhenTheRunHasToEnd() throws IOException {
        time = new CellTime(() -> Long.MAX_VALUE, () -> Long.MAX_VALUE, 1, Turns.always(), new Spoilt());
        Run run = run(Map.of("faults", "kill,cut-off", "trials", "3"), Long.MAX_VALUE, AS_IT_IS);
        assertEquals(List.of(), run.trials());
        assertTrue(leftOut(run).stream().allMatch(left -> left.why().equals("no time left")), leftOut(run)::toString);
    }

    @Test
    void aNodeOfAnotherSystemThatDoesNotComeBackIsToldWithItsLastWords() {
        system = "another";
        Altered staysDown = new Altered() {
            @Override
            public Effect heal(Cluster cluster, Effect effect) {
                return effect;
            }

            @Override
            public String lastWords(int node) {
                return "status 1; it printed: no database";
            }
        };
        String why = assertThrows(ClusterFailure.class, () -> run(LOSSES, Long.MAX_VALUE, staysDown)).getMessage();
        assertTrue(why.matches("a node of .* exited unexpectedly or did not restart: "
                + "n\\d with status 1; it printed: no database"), why);
    }

    private static Altered late(int first) {
        return new Altered() {
            private int cuts;

            @Override
            public Effect apply(Cluster cluster, Fault fault) {
                boolean late = fault instanceof Fault.CutOff && cuts++ < first;
                return late ? Altered.late(cluster, fault, 200_000_000) : cluster.apply(fault);
            }
        };
    }

    @Test
    void aLateFaultIsRepeatedOnlyWhereNoneWouldBeLeftForTheTimeToLeader() throws IOException {
        Run run = run(LOSSES, Long.MAX_VALUE, late(1));
        assertEquals(2, count(run, TrialKind.CUT_OFF));
        assertTrue(run.trials().stream().allMatch(trial -> trial.valid()));
    }

    @Test
    void whereAFigureIsAskedForEachInexactTrialIsMadeUpFor() throws IOException {
        Run run = run(Map.of("suites", "TimeToLeader", "faults", "kill,cut-off", "trials", "6"), Long.MAX_VALUE,
                late(2));
        assertEquals(List.of(6L, 8L), List.of(count(run, TrialKind.KILL), count(run, TrialKind.CUT_OFF)));
    }

    @Test
    void theLastLossOfAFigureRunsBeyondTheShareSinceAnotherClusterWouldTakeLonger() throws IOException {
        Map<String, String> six = Map.of("suites", "TimeToLeader", "faults", "kill,cut-off", "trials", "6");
        Run whole = run(six, Long.MAX_VALUE, AS_IT_IS);
        runs = runs.resolve("shorter");
        assertEquals(12, run(six, whole.trials().get(11).t(), AS_IT_IS).trials().size());
        runs = runs.resolve("much shorter");
        assertTrue(run(six, whole.trials().get(2).t(), AS_IT_IS).trials().size() < 12);
    }

    private static Altered votingFrom(long time) {
        return new Altered() {
            @Override
            public List<Integer> notVotingYet(Cluster cluster) {
                return cluster.now() < time ? List.of(2) : List.of();
            }
        };
    }

    @Test
    void noFaultBeginsWhileANodeDoesNotVoteAndATrialThatWaitsInVainDoesNotCount() throws IOException {
        long voting = 20_000_000_000L;
        Run run = run(LOSSES, Long.MAX_VALUE, votingFrom(voting));
        assertEquals(List.of("node 2 started without data and did not become a voter within 10.0 s"),
                run.trials().stream().filter(trial -> !trial.valid()).map(trial -> trial.reason()).toList());
        assertEquals(4, run.faults().size());
        assertTrue(run.faults().stream().allMatch(fault -> fault.t() >= voting));
    }

    @Test
    void withoutTimeToSpareNearNodesGetOneWindowAndTheLeastQuietButAllLosses() throws IOException {
        time = new CellTime(() -> Long.MAX_VALUE, () -> 0, Long.MAX_VALUE, Turns.always(), new Spoilt());
        Run run = run(Map.of("faults", "kill,cut-off", "trials", "6"), Long.MAX_VALUE, AS_IT_IS);
        assertEquals(List.of(new LeftOut(TrialKind.WRITES, 2, "no time left")), leftOut(run));
        assertEquals(List.of(5_000_000_000L), run.trials().stream().filter(trial -> trial.kind() == TrialKind.QUIET)
                .map(trial -> trial.phases().to() - trial.phases().from()).toList());
    }

    @Test
    void ifAllAreLateAnotherIsTried() throws IOException {
        assertEquals(3, count(run(LOSSES, Long.MAX_VALUE, late(2)), TrialKind.CUT_OFF));
    }

    @Test
    void anInvalidWindowOfWritesIsRepeatedOnce() throws IOException {
        Run run = run(Map.of("suites", "WriteLatency"), Long.MAX_VALUE, NOTHING_TAKES_EFFECT);
        assertEquals(3, run.header().cells().get(0).trials().get(TrialKind.WRITES));
        assertEquals(List.of(1L, 4L),
                List.of(run.trials().stream().filter(trial -> trial.valid()).count(),
                        run.trials().stream().filter(trial -> !trial.valid()).count()));
        assertEquals(List.of(5, 5), progress().get(progress().size() - 1));
    }

    @Test
    void withoutTimeTwoFaultsRunAndTheRestIsKeptAsLeftOut() throws IOException {
        Run run = run(Map.of("faults", "kill,cut-off", "trials", "3"), 1, AS_IT_IS);
        assertEquals(List.of(1L, 1L), List.of(count(run, TrialKind.KILL), count(run, TrialKind.CUT_OFF)));
        // one is under the leader that is there anyway
        int windows = 3 - (int) count(run, TrialKind.WRITES);
        assertEquals(List.of(new LeftOut(TrialKind.KILL, 2, "no time left"),
                new LeftOut(TrialKind.CUT_OFF, 2, "no time left"),
                new LeftOut(TrialKind.WRITES, windows, "no time left")), leftOut(run));
        int all = run.trials().size();
        assertEquals(List.of(all, all), progress().get(progress().size() - 1));
    }

    /** Beside a system without a leader all regions are lost in turn, in a schedule that may take longer than all else. */
    @Test
    void withoutTimeAScheduleRunsOnlyIfItWasNamed() throws IOException {
        Map<String, String> both = Map.of("systems", "longhaul,longhaul-paxos", "timeouts", "default", "regions",
                "three-az", "protection",
                "all",
                "faults", "region", "trials", "1");
        Run run = run(both, 1, AS_IT_IS);
        assertEquals(List.of(1L, 0L),
                List.of(count(run, TrialKind.REGION_LOSS), count(run, TrialKind.SCHEDULE)));
        assertEquals(Set.of(TrialKind.SCHEDULE, TrialKind.WRITES),
                leftOut(run).stream().map(LeftOut::kind).collect(Collectors.toSet()));
    }

    @Test
    void withoutTimeAScheduleThatWasNamedRunsAllTheSame() throws IOException {
        Run run = run(Map.of("regions", "three-az", "protection", "all", "faults", "region", "suites",
                "TimeToLeader,RegionLoss", "trials", "1"), 1, AS_IT_IS);
        assertEquals(1, count(run, TrialKind.SCHEDULE));
    }

    @Test
    void whatNobodyCouldLeadIsKeptAsLeftOutForThat() throws IOException {
        Run run = run(Map.of("regions", "us-eu-ap", "timeouts", "50-100", "faults", "kill,cut-off"), Long.MAX_VALUE,
                AS_IT_IS);
        assertTrue(!leftOut(run).isEmpty()
                && leftOut(run).stream()
                        .allMatch(left -> left.why().equals("2 consecutive trials ended without a leader")),
                leftOut(run).toString());
        int left = leftOut(run).stream().mapToInt(LeftOut::trials).sum();
        assertEquals(run.header().cells().get(0).trials().values().stream().mapToInt(n -> n).sum(),
                run.trials().size() + left);
    }

    /** As where the only database stands in the region that is lost: kills still say something. */
    @Test
    void aFaultThatLeavesNobodyToLeadIsLeftOutAndTheOthersGoOn() throws IOException {
        Path world = runs.resolve("two-regions.yaml");
        Files.writeString(world, """
                title: most nodes in one region
                nodes: [us-east-1, us-east-1, eu-west-1]
                clients: [us-east-1]
                source: assumed
                roundTrips: {us-east-1: {eu-west-1: 80}}
                local: {roundTrip: 0.3, source: assumed}
                """);
        Run run = run(Map.of("regions", world.toString(), "faults", "kill,region", "suites", "TimeToLeader", "trials",
                "5"), Long.MAX_VALUE, AS_IT_IS);
        assertEquals(5, count(run, TrialKind.KILL));
        assertEquals(List.of(new LeftOut(TrialKind.REGION_LOSS, 5 - (int) count(run, TrialKind.REGION_LOSS),
                "2 consecutive trials ended without a leader")), leftOut(run));
    }

    @Test
    void anInterruptedRunIsUndecidedAndKnowsHowMuchOfItWasInsideTrials() throws IOException {
        RunHeader header = run(LOSSES, Long.MAX_VALUE, AS_IT_IS, true).header();
        assertEquals("interrupted", header.status());
        assertEquals(ExitCode.UNKNOWN.code(), header.exitCode());
        assertTrue(header.insideTrials() > 0.5 && header.insideTrials() <= 1, header.toString());
    }

    @Test
    void anInterruptedRunThatSawAViolationIsUnsafe() throws IOException {
        RunHeader header = run(LOSSES, Long.MAX_VALUE, AS_IT_IS, true,
                new RunEvent.RoleChanged(1, "c9", "", 0, Role.Leader, 7),
                new RunEvent.RoleChanged(2, "c9", "", 1, Role.Leader, 7)).header();
        assertEquals(ExitCode.UNSAFE.code(), header.exitCode());
    }
}
