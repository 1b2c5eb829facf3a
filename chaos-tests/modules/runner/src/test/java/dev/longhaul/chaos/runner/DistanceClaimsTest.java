package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Altered;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.regions.Distances;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.section.DistanceSection;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DistanceRun;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the pages claim about distance, for planted stores in virtual time. */
class DistanceClaimsTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1000 * MILLI;
    /** Without a, the other two sites need the longest RTT. */
    private static final String THREE = "nodes: [a, b, c]\nroundTrips: {a: {b: 14, c: 30}, b: {c: 40}}";

    @TempDir
    private Path runs;

    /** What a store does by itself. */
    private interface Habit {
        void tick(Cluster cluster, long seconds);
    }

    /** A store that follows its habit once a second, while no fault is active. */
    private record Store(Habit habit, AtomicBoolean faulty) implements Altered {
        Store(Habit habit) {
            this(habit, new AtomicBoolean());
        }

        @Override
        @SuppressWarnings("unchecked")
        public Cluster of(Cluster cluster) {
            return (Cluster) Proxy.newProxyInstance(Cluster.class.getClassLoader(), new Class<?>[]{Cluster.class},
                    (proxy, method, arguments) -> {
                        if (List.of("apply", "heal").contains(method.getName())) {
                            faulty.set(method.getName().equals("apply"));
                        }
                        try {
                            return switch (method.getName()) {
                                case "advanceTo" -> await(cluster, (long) arguments[0], view -> false);
                                case "await" ->
                                    await(cluster, (long) arguments[0], (Predicate<ClusterView>) arguments[1]);
                                default -> method.invoke(cluster, arguments);
                            };
                        } catch (InvocationTargetException failed) {
                            throw failed.getCause();
                        }
                    });
        }

        private boolean await(Cluster cluster, long deadline, Predicate<ClusterView> goal) {
            for (long next = cluster.now() / SECOND + 1; next * SECOND <= deadline; next++) {
                if (cluster.await(next * SECOND, goal)) {
                    return true;
                }
                if (!faulty.get()) {
                    habit.tick(cluster, next);
                }
            }
            return cluster.await(deadline, goal);
        }
    }

    private static Store handsOverEvery(int period, long aboveRtt) {
        return new Store((cluster, seconds) -> {
            if (seconds % period == 0 && Distances.longest(cluster.world()) > aboveRtt) {
                cluster.handOver((cluster.view().leader() + 1) % 3);
            }
        });
    }

    private Run run(String topology, String distances, long timeout, Altered store) throws Exception {
        Timeouts timeouts = new Timeouts(timeout * MILLI, 2 * timeout * MILLI, timeout * MILLI / 10);
        return new ScheduledRun(Map.of("cluster", "containers", "systems", "etcd", "regions", file(topology), "suites",
                "ElectionFrequency,TimeToLeader", "faults", "cut-off", "trials", "1", "distances", distances,
                "client.rate", "3", "disturbances", "none", "seed", "1")).withoutImages().withFaults(store)
                .withCells(cell -> new CellPlan(new Cell(cell.cell().world(), "etcd", timeouts, "all"), cell.system(),
                        cell.trials(), cell.rounds(), true, cell.workload(), cell.never(), cell.settings()))
                .run(runs);
    }

    private String file(String topology) throws IOException {
        return Files.writeString(runs.resolve("sites.yaml"),
                "title: Sites\nsource: a test\nlocal: {roundTrip: 0.5, source: a test}\n" + topology).toString();
    }

    private static String page(Run run) {
        Document page = new Document("", "");
        DistanceSection.write(page.top(), new Facts(Analysis.of(run)));
        return page.markdown().replace('\u00a0', ' ');
    }

    private static List<TrialCause> causes(Run run) {
        return run.distances().stream().flatMap(one -> one.lines().trials().stream()).map(TrialRecord::cause).toList();
    }

    /** Returns the nodes that the measured partition hit. */
    private static List<Integer> partitioned(DistanceRun distance) {
        List<String> trials = distance.lines().trials().stream().filter(trial -> trial.kind() == TrialKind.CUT_OFF)
                .map(TrialRecord::trial).toList();
        return distance.lines().faults().stream().filter(fault -> trials.contains(fault.trial()))
                .map(FaultRecord::nodes).flatMap(List::stream).toList();
    }

    @Test
    void aSteadyStoreHoldsAfterAPartitionOfItsWorstSiteAtEachRtt() throws Exception {
        Run run = run(THREE, "80,140,200", 500, new Altered() {
        });

        assertThat(run.distances()).hasSize(3).allSatisfy(one -> assertThat(partitioned(one)).containsExactly(0));
        assertThat(page(run)).contains(" holds up to 200 ms.", "Elections without a fault: the trials saw none in ")
                .doesNotContain("undecided", "(simulated)");
    }

    @Test
    void aStoreThatLosesItsLeaderBeyondAnRttBreaksThere() throws Exception {
        Run run = run(THREE, "80,140,200", 500, handsOverEvery(3, 92 * MILLI));

        assertThat(causes(run)).contains(TrialCause.LEADER_CHANGED);
        assertThat(page(run)).contains(" breaks between 80 and 140 ms.", " has too many elections at 140 ms")
                .containsPattern(" had \\d+ in [\\d.]+ s at 140 ms");
        Interval daily = new Facts(Analysis.of(run)).distances().getFirst().points(false).get(2).elections()
                .dailyInterval();
        assertThat(86_400 / 3.0).isBetween(daily.low(), daily.high());
    }

    @Test
    void aStoreThatLosesItsLeaderAtEveryRttHoldsNowhere() throws Exception {
        Run run = run(THREE, "80,140,200", 500, handsOverEvery(10, 0));

        assertThat(page(run)).containsPattern("Elections without a fault: .* had \\d+ in [\\d.]+ s at ")
                .doesNotContain("holds up to", "breaks between");
    }

    @Test
    void aStoreThatOnlyUndoesOurLeaderMovesHasNoElectionsAgainstIt() throws Exception {
        Run run = run(THREE, "80,140", 500, new Store((cluster, seconds) -> {
            if (seconds % 3 == 0 && cluster.view().leader() != 0) {
                cluster.handOver(0);
            }
        }));

        assertThat(causes(run)).contains(TrialCause.LEADER_CHANGED);
        assertThat(page(run)).contains(" holds up to 140 ms.", "the trials saw none in ");
    }

    /** At 800 ms, c is 600 ms from a quorum, and a only 280 ms. */
    @Test
    void aLeaderThatWeMoveBeyondItsLeaseIsNoElectionAgainstTheStore() throws Exception {
        Run run = run(THREE, "800", 500, new Altered() {
        });

        assertThat(page(run)).contains("the trials saw none in ", " does not resume writes at 800 ms.");
    }

    /** The loss of one node in a or b leaves a quorum at a fifth of the longest RTT. */
    @Test
    void theWorstSiteIsLostWithAllItsNodes() throws Exception {
        Run run = run("nodes: [a, a, b, b, c]\nroundTrips: {a: {b: 8, c: 20}, b: {c: 40}}", "80,700", 500,
                new Altered() {
                });

        assertThat(run.distances()).allSatisfy(one -> assertThat(partitioned(one)).containsExactly(0, 1));
        assertThat(page(run)).contains(" breaks between 80 and 700 ms.");
    }
}
