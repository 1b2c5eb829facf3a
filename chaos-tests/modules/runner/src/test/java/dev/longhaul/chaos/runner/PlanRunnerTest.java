package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.EngineSize;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Block;
import dev.longhaul.chaos.plan.Block.Step;
import dev.longhaul.chaos.plan.Phase;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Sharding;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.chaos.runner.console.Progress;
import dev.longhaul.chaos.runner.console.TrialWords;
import dev.longhaul.chaos.runner.host.HostMonitor;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.store.RunWriter;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pool of workers, with trials that take no time. */
class PlanRunnerTest {
    private final RunConfig config = new RunProperties(Map.of("timeouts", "150-300,800-1200")).run(1);
    private final Plan plan = Plan.of(config);
    private final PlanRunner runner = new PlanRunner(plan, false, phase -> 3, () -> 0, Long.MAX_VALUE);

    @TempDir
    private Path runs;

    private TrialLog run(Consumer<Slot> worker) throws Exception {
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS);
                RunWriter writer = new RunWriter(runs.resolve("run"),
                        new Header(config, plan, backend, List.of(), "run", Instant.EPOCH).running())) {
            TrialLog log = new TrialLog(writer, new Console(new PrintStream(OutputStream.nullOutputStream())),
                    config.suites(), runner::progress);
            runner.run(plan, log, worker);
            return log;
        }
    }

    private static void drain(Slot slot, BiConsumer<Slot, Step> trial) {
        for (Optional<Step> step = next(slot); step.isPresent(); step = next(slot)) {
            slot.await(step.get().priority(), step.get().runsAlone(), () -> {});
            trial.accept(slot, step.get());
            slot.backlog.finish(step.get(), true);
        }
    }

    private static Optional<Step> next(Slot slot) {
        return slot.peek().flatMap(head -> slot.backlog.take(slot.block, any -> true));
    }

    private int finished() {
        return runner.progress().done();
    }

    @Test
    void threeClustersRunAtOnceAndWriteLatencyRunsAlone() throws Exception {
        AtomicInteger opened = new AtomicInteger();
        AtomicInteger working = new AtomicInteger();
        List<Integer> besideLatency = new CopyOnWriteArrayList<>();

        TrialLog log = run(slot -> {
            opened.incrementAndGet();
            await().until(() -> opened.get() >= 3);
            drain(slot, (own, step) -> {
                working.incrementAndGet();
                await().pollDelay(Duration.ofMillis(2)).until(() -> true);
                if (step.runsAlone()) {
                    besideLatency.add(working.get() - 1 + (own.sharesHost() ? 1 : 0));
                }
                working.decrementAndGet();
            });
        });

        assertThat(log.failures()).isEmpty();
        assertThat(besideLatency).hasSize(10).containsOnly(0);
        assertThat(finished()).isEqualTo(Sharding.trials(plan));
    }

    @Test
    void theOpenBlocksOfAConfigurationShareTheirTrialsFaultsFirst() {
        Phase phase = Phase.real(Plan.of(new RunProperties(Map.of("systems", "etcd")).decision(1))).get(0).divided(3);
        List<Block> blocks = phase.blocks();
        Backlog backlog = new Backlog(blocks.get(0).plan(), blocks.get(0).topology());
        blocks.forEach(backlog::add);
        backlog.opened(blocks.get(2));
        backlog.opened(blocks.get(0));

        List<Step> taken = Stream.generate(() -> backlog.take(blocks.get(2), any -> true))
                .takeWhile(Optional::isPresent).map(Optional::get).toList();

        assertThat(taken).startsWith(blocks.get(0).steps().toArray(Step[]::new)).containsAll(blocks.get(2).steps());
        assertThat(backlog.pending()).as("a block that has not begun keeps its trials")
                .isEqualTo(blocks.get(1).steps());
    }

    @Test
    void aLoweredLoadProlongsTheEstimateAtOnce() throws Exception {
        Plan product = Plan.of(new RunProperties(Map.of("systems", "etcd")).decision(1));
        PlanRunner pool = new PlanRunner(product, false, phase -> 1, () -> 0, Long.MAX_VALUE);
        List<Long> left = new ArrayList<>();
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS);
                RunWriter writer = new RunWriter(runs.resolve("run"),
                        new Header(config, product, backend, List.of(), "run", Instant.EPOCH).running())) {
            pool.run(product, new TrialLog(writer, new Console(new PrintStream(OutputStream.nullOutputStream())),
                    config.suites(), pool::progress), slot -> {
                        left.add(pool.progress().left());
                        slot.backlog.settleLoad(Optional.of(new Measurement.SustainedLoad(0, "c1", "",
                                slot.block.plan().cell(), "", 0.25, 0.1, List.of())));
                        left.add(pool.progress().left());
                        drain(slot, (own, step) -> {});
                    });
        }
        Plan slow = Plan.of(new RunProperties(Map.of("systems", "etcd", "probe.rate", "0.25")).decision(1));

        assertThat((double) left.get(1) / pool.duration(slow)).isBetween(0.75, 1.25);
        assertThat(left.get(1)).isGreaterThan(3 * left.get(0));
    }

    @Test
    void anOverdueLastTrialGetsNoTimeLeft() throws Exception {
        List<Long> left = new CopyOnWriteArrayList<>();
        run(slot -> drain(slot, (own, step) -> {
            if (runner.backlogs().stream().allMatch(backlog -> backlog.unfinished() == 0)) {
                Step brief = new Step(step.type(), 0, "", 1_000_000);
                own.backlog.started(brief);
                await().until(() -> own.backlog.overdue() > 50_000_000);
                left.add(runner.progress().left());
                own.backlog.stopped(brief);
            }
        }));

        assertThat(left).containsOnly(Progress.UNKNOWN);
    }

    @Test
    void aBlockContinuesOnANewCluster() throws Exception {
        AtomicInteger clusters = new AtomicInteger();

        run(slot -> {
            clusters.incrementAndGet();
            next(slot).ifPresent(step -> slot.backlog.finish(step, true));
        });

        assertThat(clusters).hasValue(Sharding.trials(plan));
        assertThat(finished()).isEqualTo(Sharding.trials(plan));
    }

    @Test
    void aCrashEndsOnlyItsOwnConfiguration() throws Exception {
        TrialLog log = run(slot -> drain(slot, (own, step) -> {
            if (step.runsAlone() && own.block.plan().cell().label().equals("three-az 800-1200")) {
                throw new ArithmeticException("a bug");
            }
        }));

        assertThat(log.failures()).extracting(HarnessFailure::where).containsExactly("three-az 800-1200");
        assertThat(runner.backlogs()).filteredOn(one -> one.finished() < TrialWords.total(one.plan().trials()))
                .hasSize(1);
    }

    @Test
    void theTimeLeftStartsAtTheEstimateAndEndsWithTheLastTrial() throws Exception {
        List<Long> left = new CopyOnWriteArrayList<>();

        run(slot -> {
            left.add(runner.progress().left());
            drain(slot, (own, step) -> {});
        });

        assertThat(left.stream().mapToLong(Long::longValue).max().orElseThrow())
                .isBetween(runner.duration(plan) / 2, 2 * runner.duration(plan));
        assertThat(runner.progress().left()).isEqualTo(Progress.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"2, 8000, 3", "2, 1960, 2", "8, 1000, 1", "1, 0, 1"})
    void aRemoteEngineSizesThePool(int cores, long mebibytes, int clusters) {
        assertThat(HostMonitor.workers(Phase.real(plan).get(0), Optional.of(new EngineSize(cores, mebibytes << 20))))
                .isEqualTo(clusters);
    }
}
