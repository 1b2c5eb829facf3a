package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Sharding;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.chaos.scheduler.Capacity;
import dev.longhaul.chaos.scheduler.Result;
import dev.longhaul.chaos.scheduler.Scheduler;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.SkipCause;
import dev.longhaul.results.record.store.RunWriter;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scheduler on real threads, with trials that take no time. */
class DispatcherTest {
    private final AtomicLong clock = new AtomicLong();
    private final AtomicInteger verdicts = new AtomicInteger();
    private RunConfig config = new RunProperties(Map.of("timeouts", "150-300,800-1200")).run(1);
    private long deadline = Long.MAX_VALUE;
    private Dispatcher dispatcher;

    @TempDir
    private Path runs;

    private TrialLog run(Consumer<ScheduledCluster> worker) throws Exception {
        Plan plan = Plan.of(config);
        dispatcher = new Dispatcher(new Scheduler(plan, new Capacity(1.4, 8, false), deadline), clock::get);
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS);
                RunWriter writer = new RunWriter(runs.resolve("run"),
                        new Header(config, plan, backend, List.of(), "run", Instant.EPOCH).running())) {
            TrialLog log = new TrialLog(writer, new Console(new PrintStream(OutputStream.nullOutputStream())),
                    config.suites(), dispatcher::progress);
            dispatcher.run(log, worker, verdicts::incrementAndGet);
            dispatcher.skipRest(log);
            return log;
        }
    }

    private static void drain(ScheduledCluster cluster, Consumer<Step> trial) {
        for (Optional<Step> step = cluster.next(() -> {}); step.isPresent(); step = cluster.next(() -> {})) {
            if (cluster.awaitTurn(() -> {})) {
                trial.accept(step.get());
                cluster.finish(Result.Trial.valid(step.get()));
            }
        }
    }

    private static List<LeftOut> skipped(TrialLog log) {
        return log.leftOut().values().stream().flatMap(List::stream).toList();
    }

    private void assertEveryTrialIsAccountedFor(TrialLog log) {
        assertThat(dispatcher.progress().done() + skipped(log).stream().mapToInt(LeftOut::trials).sum())
                .isEqualTo(Sharding.trials(Plan.of(config)));
    }

    @Test
    void threeClustersRunAtOnceAndWriteLatencyRunsAlone() throws Exception {
        AtomicInteger opened = new AtomicInteger();
        AtomicInteger working = new AtomicInteger();
        List<Integer> besideLatency = new CopyOnWriteArrayList<>();

        TrialLog log = run(cluster -> {
            opened.incrementAndGet();
            await().until(() -> opened.get() >= 3);
            drain(cluster, step -> {
                working.incrementAndGet();
                await().pollDelay(Duration.ofMillis(2)).until(() -> true);
                if (step.alone()) {
                    besideLatency.add(working.get() - 1 + (cluster.sharesHost() ? 1 : 0));
                }
                working.decrementAndGet();
            });
        });

        assertThat(log.failures()).isEmpty();
        assertThat(besideLatency).hasSize(10).containsOnly(0);
        assertThat(skipped(log)).isEmpty();
        assertEveryTrialIsAccountedFor(log);
    }

    @Test
    void aCrashEndsOnlyItsOwnConfiguration() throws Exception {
        TrialLog log = run(cluster -> drain(cluster, step -> {
            if (step.alone() && cluster.plan().cell().label().equals("three-az 800-1200")) {
                throw new ArithmeticException("a bug");
            }
        }));

        assertThat(log.failures()).extracting(HarnessFailure::where).containsExactly("three-az 800-1200");
        assertThat(log.leftOut().keySet()).map(Cell::label).containsExactly("three-az 800-1200");
        assertEveryTrialIsAccountedFor(log);
    }

    @ParameterizedTest
    @CsvSource({"600, RULED_OUT", "6, NO_TIME"})
    void aStoppedCandidateLacksTimeOnlyIfItsScreeningIsUnfinished(int minutes, SkipCause cause) throws Exception {
        config = new RunProperties(Map.of("deployments", "stretched,stretched-tuned")).decision(1);
        deadline = minutes * 60 * Trials.SECOND;

        TrialLog log = run(cluster -> drain(cluster, step -> {
            clock.addAndGet(step.length());
            if (cluster.plan().cell().system().equals("stretched-tuned")) {
                cluster.ruleOut();
            }
        }));

        assertThat(skipped(log)).map(LeftOut::cause).containsOnly(cause);
        assertThat(log.leftOut().keySet()).map(Cell::system).contains("stretched-tuned");
        assertThat(verdicts).hasValue(1);
        assertEveryTrialIsAccountedFor(log);
    }

    @Test
    void aLoweredLoadProlongsTheEstimateAtOnce() throws Exception {
        config = new RunProperties(Map.of("systems", "etcd", "concurrency", "1")).decision(1);
        List<Long> left = new CopyOnWriteArrayList<>();

        run(cluster -> drain(cluster, step -> {
            if (step.is(Stage.LOAD_CHECK)) {
                left.add(dispatcher.progress().left());
                cluster.settleLoad(new SustainedLoad(0, "c1", "", cluster.plan().cell(), "", 0.25, 0.1, List.of()));
                left.add(dispatcher.progress().left());
            }
        }));

        assertThat(left.get(1)).isGreaterThan(3 * left.get(0));
    }
}
