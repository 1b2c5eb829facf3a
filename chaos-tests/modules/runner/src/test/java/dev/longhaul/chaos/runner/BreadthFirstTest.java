package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Block;
import dev.longhaul.chaos.plan.Block.Step;
import dev.longhaul.chaos.plan.Phase;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Priorities;
import dev.longhaul.chaos.plan.Sharding;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.SkipCause;
import dev.longhaul.results.record.store.RunWriter;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The order in which candidates get their trials, on a clock that each trial advances by its estimate. */
class BreadthFirstTest {

    private static final long MINUTE = 60 * Trials.SECOND;

    private final AtomicLong clock = new AtomicLong();
    private final List<Ran> ran = new CopyOnWriteArrayList<>();

    @TempDir
    private Path runs;

    private record Ran(String system, Step step) {}

    private TrialLog run(int workers, long deadline, String... assignments) throws Exception {
        RunConfig config = new RunProperties(Stream.of(assignments).map(one -> one.split("="))
                .collect(Collectors.toMap(one -> one[0], one -> one[1]))).decision(1);
        Plan plan = Plan.of(config);
        PlanRunner runner = new PlanRunner(plan, false, phase -> workers, clock::get, deadline);
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS);
                RunWriter writer = new RunWriter(runs.resolve("run"),
                        new Header(config, plan, backend, List.of(), "run", Instant.EPOCH).running())) {
            TrialLog log = new TrialLog(writer, new Console(new PrintStream(OutputStream.nullOutputStream())),
                    config.suites(), runner::progress);
            runner.run(plan, log, this::drain);
            assertThat(log.failures()).isEmpty();
            assertThat(ran.size() + skipped(log).stream().mapToInt(LeftOut::trials).sum())
                    .isEqualTo(Sharding.trials(plan));
            return log;
        }
    }

    private void drain(Slot slot) {
        for (Optional<Step> head = slot.peek(); head.isPresent(); head = slot.peek()) {
            slot.await(head.get().priority(), head.get().runsAlone(), () -> {});
            slot.backlog.take(slot.block, head.get()::equals).ifPresent(step -> {
                ran.add(new Ran(slot.block.plan().cell().system(), step));
                clock.addAndGet(step.estimate());
            });
        }
    }

    private static List<LeftOut> skipped(TrialLog log) {
        return log.leftOut().values().stream().flatMap(List::stream).toList();
    }

    private List<Ran> ofProducts() {
        return ran.stream().filter(one -> !Cell.isYardstick(one.system())).toList();
    }

    @Test
    void candidatesThatCannotRunAtOnceTakeTurnsByRound() throws Exception {
        run(1, Long.MAX_VALUE, "deployments=stretched,stretched-tuned,two-region-database");

        assertThat(ofProducts().subList(0, 3)).map(one -> one.system() + " " + one.step().type().kind())
                .containsExactlyInAnyOrder("stretched REGION_LOSS", "stretched-tuned REGION_LOSS",
                        "two-region-database REGION_LOSS");
        assertThat(ofProducts()).map(one -> one.step().priority()).isSorted();
    }

    @Test
    void eachPrefixOfThePlanGivesLikeCandidatesTheSameFaults() {
        Plan plan = Plan.of(new RunProperties(Map.of("deployments", "stretched,stretched-tuned")).decision(1));
        List<Block> blocks = Phase.real(plan).get(0).blocks();

        assertThat(Stream.of("stretched", "stretched-tuned").map(system -> blocks.stream()
                .filter(block -> block.plan().cell().system().equals(system)).flatMap(block -> block.steps().stream())
                .map(step -> List.of(step.priority(), step.type().kind(), step.index(), step.region())).toList())
                .distinct()).singleElement().asInstanceOf(InstanceOfAssertFactories.LIST).hasSizeGreaterThan(20);
    }

    @Test
    void theLossOfWhicheverSiteLeadsIsTheFirstResult() {
        Block block = Phase.real(Plan.of(new RunProperties(Map.of("systems", "etcd")).decision(1))).get(0).blocks()
                .get(0);
        Backlog backlog = new Backlog(block.plan(), block.topology());
        backlog.add(block);
        Step planned = backlog.peek(block).orElseThrow();

        Step taken = backlog.take(block, step -> step.type() == planned.type() && !step.equals(planned)).orElseThrow();

        assertThat(taken.region()).isNotEqualTo(planned.region());
        assertThat(taken.priority()).isEqualTo(Priorities.FIRST_RESULT);
        assertThat(backlog.pending()).contains(planned.withPriority(Priorities.VERDICT)).doesNotContain(planned);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 12, 40})
    void theDeadlineEndsTheRunAndTheRestIsRecordedAsSkipped(int minutes) throws Exception {
        TrialLog log = run(1, minutes * MINUTE, "deployments=stretched,stretched-tuned", "budget=" + minutes + "m");

        assertThat(clock.get()).isBetween((minutes - 4) * MINUTE, minutes * MINUTE);
        assertThat(skipped(log)).isNotEmpty().map(LeftOut::cause).containsOnly(SkipCause.NO_TIME);
    }

    @Test
    void openClustersAlternateWithinARoundAndALaterRoundWaits() throws Exception {
        WorkerPool pool = new WorkerPool(1);
        List<String> order = new CopyOnWriteArrayList<>();
        pool.acquire(Priorities.VERDICT, 1);
        List<Thread> clusters = List.of(waiter(pool, Priorities.VERDICT + 1, () -> order.add("repeat")),
                waiter(pool, Priorities.VERDICT, () -> order.add("verdict")));

        assertThat(pool.isOutranked(Priorities.VERDICT, 1)).isTrue();
        assertThat(pool.isOutranked(Priorities.FIRST_RESULT, 1)).isFalse();
        pool.release(1);
        for (Thread cluster : clusters) {
            cluster.join();
        }
        assertThat(order).containsExactly("verdict", "repeat");
    }

    private static Thread waiter(WorkerPool pool, int priority, Runnable trial) {
        Thread thread = new Thread(() -> ClusterFailure.whileDoing("waiting", () -> {
            pool.acquire(priority, 1);
            trial.run();
            pool.release(1);
            return true;
        }));
        thread.start();
        Awaitility.await().until(() -> thread.getState() == Thread.State.WAITING);
        return thread;
    }
}
