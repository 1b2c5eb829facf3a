package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.longhaul.chaos.cluster.Altered;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Study;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Rank;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.plan.Steps;
import dev.longhaul.chaos.scheduler.Estimate;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.regions.Distances;
import dev.longhaul.results.figure.DistancePoint;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.verdict.DistanceCurve;
import dev.longhaul.results.verdict.DistanceCurves;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trials at other distances, on simulated clusters whose true latency follows from their RTTs. */
class StretchedClusterTest {
    private static final long MILLI = 1_000_000;

    @TempDir
    private Path runs;

    /** Two data centers and a third site, at a multiple of 6 and 38 ms. */
    private String topology(int factor) throws IOException {
        return Files.writeString(runs.resolve("times" + factor + ".yaml"), """
                title: Three sites
                source: a test
                nodes: [dc1, dc2, site3]
                clients: [dc1, dc2]
                local: {roundTrip: 0.5, source: a test}
                roundTrips: {dc1: {dc2: %d, site3: %d}, dc2: {site3: %<d}}
                """.formatted(6 * factor, 38 * factor)).toString();
    }

    private ScheduledRun run(int factor, String distances, int trials) throws IOException {
        return new ScheduledRun(Map.of("regions", topology(factor), "distances", distances, "trials", "" + trials,
                "timeouts", "800-1200", "protection", "all", "faults", "cut-off", "suites", "TimeToLeader,WriteLatency",
                "seed", "1"));
    }

    private static DistanceCurve curve(Run run) {
        return DistanceCurves.of(run, Analysis.of(run).evaluation()).getFirst();
    }

    private static FigureSet figures(Run run) {
        return Analysis.of(run).evaluation().figures().values().iterator().next();
    }

    private static long median(Sample sample) {
        return sample.median().orElseThrow().value();
    }

    @Tag("long")
    @Test
    void aClusterWhoseDelaysChangeAgreesWithANewClusterAtThatDistance() throws Exception {
        DistanceCurve curve = curve(run(1, "76,304", 15).run(runs));
        FigureSet fresh = figures(run(8, "none", 15).run(runs));

        DistancePoint moved = curve.points(false).getLast();
        Sample near = moved.writes(curve.routes(false).getFirst());
        Sample far = moved.writes(curve.routes(false).getLast());
        assertThat(curve.points(false)).map(DistancePoint::rtt).containsExactly(38 * MILLI, 76 * MILLI, 304 * MILLI);
        assertThat(median(near)).isCloseTo(median(fresh.writeLatencies().getFirst().latency()), withinPercentage(2))
                .isBetween(48 * MILLI, 52 * MILLI);
        assertThat(median(far)).isCloseTo(median(fresh.writeLatency()), withinPercentage(2))
                .isBetween(608 * MILLI, 612 * MILLI);
        Interval expected = fresh.timeToLeader().median().orElseThrow().interval();
        assertThat((double) median(moved.timeToLeader(false))).isBetween(expected.low(), expected.high());
        assertThat((double) median(curve.points(false).getFirst().timeToLeader(false))).isLessThan(expected.low());
    }

    @Tag("long")
    @Test
    void aClusterThatBreaksFarAwayKeepsTheFiguresAndTheVerdictOfItsOwnTopology() throws Exception {
        Run alone = run(1, "none", 3).run(runs);
        Run stretched = run(1, "76,2000", 3).run(runs);

        assertThat(stretched.trials()).isEqualTo(alone.trials());
        assertThat(stretched.events()).isEqualTo(alone.events());
        assertThat(stretched.operations()).isEqualTo(alone.operations());
        assertThat(stretched.probes()).isEqualTo(alone.probes());
        assertThat(stretched.header().cells()).isEqualTo(alone.header().cells());
        DistanceCurve.Reach reach = curve(stretched).reach();
        assertThat(reach.holds()).hasValue(76 * MILLI);
        assertThat(reach.broken().orElseThrow().point().rtt()).isEqualTo(2000 * MILLI);
    }

    @Tag("long")
    @Test
    void aClusterThatFailsAtOneDistanceIsReplacedAndEndsNothing() throws Exception {
        ScheduledRun scheduled = run(1, "76,152", 1).withFaults(new Altered() {
            @Override
            public Effect apply(Cluster cluster, Fault fault) {
                if (Distances.longest(cluster.world()) == 76 * MILLI) {
                    throw new ClusterFailure("a node exited");
                }
                return cluster.apply(fault);
            }
        });

        Run run = scheduled.run(runs);

        assertThat(scheduled.printed()).contains("at 76 ms RTT: not measured: a node exited");
        assertThat(run.header().harnessFailures()).isEmpty();
        assertThat(run.header().cells().getFirst().givenUp()).isEmpty();
        assertThat(curve(run).points(false)).map(point -> point.timeToLeader(false).n()).containsExactly(1, 0, 1);
    }

    @Tag("long")
    @Test
    void aSimulatedLinePassesThroughTheIntervalsOfTheTrials() throws Exception {
        RunConfig config = new RunProperties(Map.of("cluster", "simulated", "regions", topology(1), "distances",
                "152,304", "trials", "12", "timeouts", "800-1200", "faults", "cut-off", "suites",
                "TimeToLeader,WriteLatency", "seed", "1")).run(1);

        Experiment.Finished finished = new Experiment(config, new PrintStream(OutputStream.nullOutputStream()))
                .run(runs);

        DistanceCurve curve = curve(finished.analysis().run());
        assertThat(curve.points(true)).hasSize(3);
        for (int index = 0; index < 3; index++) {
            DistancePoint line = curve.points(true).get(index);
            DistancePoint dot = curve.points(false).get(index);
            Interval trials = dot.timeToLeader(false).median().orElseThrow().interval();
            assertThat((double) median(line.timeToLeader(false))).isBetween(trials.low(), trials.high());
            assertThat(median(line.writes(curve.routes(true).getLast())))
                    .isCloseTo(median(dot.writes(curve.routes(false).getLast())), withinPercentage(2));
        }
        assertThat(Files.readString(finished.report())).contains("id=\"distance-time-to-leader\"", ">today<")
                .doesNotContain("Key charts");
    }

    @Test
    void aStudyPlansThreeFurtherDistancesAfterTheVerdictAndBeforeTheRepeats() throws Exception {
        String study = Files.writeString(runs.resolve("study.yaml"), Study.example()).toString();
        Plan plan = Plan.of(new RunProperties(Map.of("study", study)).decision(1));
        Plan without = Plan.of(new RunProperties(Map.of("study", study, "distances", "none")).decision(1));

        assertThat(plan.cells()).hasSize(3).map(Plan.CellPlan::distances)
                .containsOnly(List.of(76 * MILLI, 150 * MILLI, 300 * MILLI));
        Plan.WorldPlan world = plan.worlds().getFirst();
        assertThat(new Steps(world.cells().getFirst(), world.world()).all()).filteredOn(step -> step.is(Stage.DISTANCE))
                .hasSize(9).map(Step::rank).containsOnly(Rank.DETAIL);
        assertThat(Estimate.of(plan).whole()).isGreaterThan(Estimate.of(without).whole());
        assertThat(Estimate.of(plan).verdicts()).isCloseTo(Estimate.of(without).verdicts(), withinPercentage(5));
    }
}
