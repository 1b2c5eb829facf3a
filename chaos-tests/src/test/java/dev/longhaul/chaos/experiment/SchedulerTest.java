package dev.longhaul.chaos.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.chaos.experiment.Scheduler.Slot;
import dev.longhaul.chaos.experiment.TrialQueue.Entry;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.RunConfig;
import dev.longhaul.chaos.scenario.RunProperties;
import dev.longhaul.chaos.workload.CpuTicks;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.RunWriter;
import dev.longhaul.results.record.TrialKind;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The scheduler's threads, with workers that open no cluster. */
@Timeout(60)
class SchedulerTest {
    private static final long TRIAL = 2_000_000_000L;

    @TempDir
    private Path runs;

    private final List<TrialKind> finished = new CopyOnWriteArrayList<>();
    private final AtomicLong clock = new AtomicLong();
    private volatile Lag lag = Lag.NONE;
    private long deadline = Long.MAX_VALUE;

    private static RunConfig kills(String timeouts) {
        return new RunProperties(
                Map.of("regions", "single-zone", "timeouts", timeouts, "suites", "TimeToLeader", "faults",
                        "kill", "trials", "30"))
                .run(1);
    }

    private TrialLog run(RunConfig config, int clusters, Consumer<Slot> worker) throws Exception {
        return run(config, new ClusterLimit(clusters, clusters, since -> lag, () -> 0, line -> {}), worker);
    }

    private TrialLog run(RunConfig config, ClusterLimit limit, Consumer<Slot> worker) throws Exception {
        Plan plan = Plan.of(config);
        List<TrialQueue> queues = Scheduler.queues(plan, true);
        try (Backend backend = Backend.open("simulated", ImageNames.DEFAULTS);
                RunWriter writer = new RunWriter(runs.resolve("run"),
                        new Header(config, plan, backend, List.of(), "run", Instant.EPOCH).running())) {
            TrialLog log = new TrialLog(writer, new Console(new PrintStream(OutputStream.nullOutputStream())),
                    config.suites(), new RunProgress(queues, limit, Long.MAX_VALUE, false));
            new Passes(queues, new TimeBudget(deadline, Long.MAX_VALUE), limit, clock::get, log, worker).run();
            return log;
        }
    }

    private boolean runOne(Slot slot) {
        Optional<Entry> next = slot.queue().poll(slot.allowance(), OptionalInt.empty(), OptionalInt.empty());
        next.ifPresent(entry -> {
            finished.add(entry.type().kind());
            slot.queue().finish(entry, TRIAL, true, true);
            slot.trialEnded(TRIAL);
        });
        return next.isPresent();
    }

    private void drain(Slot slot) {
        boolean more = true;
        while (more) {
            more = runOne(slot);
        }
    }

    @Test
    void severalClustersShareTheTrialsOfOneConfiguration() throws Exception {
        Set<Integer> working = ConcurrentHashMap.newKeySet();
        TrialLog log = run(kills("150-300"), 3, slot -> {
            runOne(slot);
            working.add(slot.number());
            await().until(() -> working.size() >= 3);
            drain(slot);
        });

        assertThat(log.failures()).isEmpty();
        assertThat(working).contains(1, 2, 3);
        assertThat(finished).hasSize(30);
    }

    @Test
    void aDecisionRunGivesTheProductsTwentyTrialsBeforeTheReferenceStarts() throws Exception {
        List<String> order = new CopyOnWriteArrayList<>();
        run(new RunProperties(Map.of("suites", "TimeToLeader", "faults", "kill")).decision(1), 5, slot -> {
            while (runOne(slot)) {
                order.add(slot.queue().plan().cell().system());
            }
        });

        assertThat(order).hasSize(46);
        assertThat(order.subList(40, 46)).containsOnly("longhaul");
    }

    @Test
    void aReferenceWithoutTimeSkipsItsLongTrials() throws Exception {
        deadline = 40 * TRIAL;
        Set<TrialKind> ofReference = ConcurrentHashMap.newKeySet();
        run(new RunProperties(Map.of()).decision(1), 1, slot -> {
            finished.clear();
            drain(slot);
            if (slot.queue().plan().cell().yardstick()) {
                ofReference.addAll(finished);
            }
        });

        assertThat(ofReference).contains(TrialKind.KILL, TrialKind.WRITES)
                .doesNotContain(TrialKind.RECOVERY, TrialKind.WITHDRAWAL);
    }

    @Test
    void theOldestClusterClosesWhenTheLimitFallsAndItsTrialsRunLater() throws Exception {
        AtomicInteger open = new AtomicInteger();
        AtomicInteger closed = new AtomicInteger();
        List<String> clusters = new CopyOnWriteArrayList<>();
        TrialLog log = run(kills("150-300,800-1200"), 2, slot -> {
            open.incrementAndGet();
            await().until(() -> open.get() + closed.get() >= 2);
            if (slot.queue().plan().cell().label().endsWith("800-1200")) {
                lag = new Lag(TRIAL, TRIAL);
            } else {
                await().until(() -> closed.get() == 1 && slot.allowance().shareEnd() == Long.MAX_VALUE);
            }
            drain(slot);
            clusters.add(slot.queue().plan().cell().label() + ": " + slot.queue().finished());
            open.decrementAndGet();
            closed.incrementAndGet();
        });

        assertThat(log.failures()).isEmpty();
        assertThat(clusters).containsExactly("single-zone 800-1200: 2", "single-zone 150-300: 30",
                "single-zone 800-1200: 30");
    }

    @Test
    void anOverloadPausesAnExtraClusterAndTheConfigurationsThenTakeTurns() throws Exception {
        AtomicLong time = new AtomicLong();
        AtomicReference<Lag> late = new AtomicReference<>(Lag.NONE);
        ClusterLimit limit = ClusterLimit.fixed(1).plus(new ExtraClusters(2,
                () -> new CpuTicks(time.get(), time.get(), 0, 0), since -> late.get(),
                () -> time.addAndGet(10 * TRIAL), line -> {}));
        limit.update(1);
        List<Slot> slots = new CopyOnWriteArrayList<>();
        List<Integer> leads = new CopyOnWriteArrayList<>();
        TrialLog log = run(kills("150-300,800-1200"), limit, slot -> {
            slots.add(slot);
            await().until(() -> slots.size() >= 2);
            late.set(new Lag(TRIAL, TRIAL));
            await().until(() -> limit.get() == 1);
            do {
                await().pollInterval(Duration.ofMillis(1)).until(() -> !slot.mustPause());
                leads.add(slots.get(0).queue().finished() - slots.get(1).queue().finished());
            } while (runOne(slot));
        });

        assertThat(log.failures()).isEmpty();
        assertThat(slots).as("no cluster was reopened").hasSize(2);
        assertThat(finished).hasSize(60);
        assertThat(leads).isSubsetOf(-1, 0, 1);
    }

    @Test
    void aLastingOverloadClosesARedundantClusterAndCostsNoTrial() throws Exception {
        AtomicLong time = new AtomicLong();
        ClusterLimit limit = ClusterLimit.fixed(1).plus(new ExtraClusters(3,
                () -> new CpuTicks(time.get(), time.get(), 0, 0), since -> lag, () -> time.addAndGet(10 * TRIAL),
                line -> {}));
        limit.update(1);
        limit.update(2);
        List<Slot> slots = new CopyOnWriteArrayList<>();
        List<List<Integer>> closing = new CopyOnWriteArrayList<>();
        TrialLog log = run(kills("150-300"), limit, slot -> {
            slots.add(slot);
            runOne(slot);
            if (slot.number() == 1) {
                await().until(() -> slots.size() == 3);
                lag = new Lag(TRIAL, TRIAL);
                await().until(() -> slots.stream().filter(Slot::mustPause).count() == 2 && limit.get() == 1);
                for (long now : List.of(30 * TRIAL, 150 * TRIAL)) {
                    clock.set(now);
                    closing.add(slots.stream().filter(one -> !one.queue().hasTrial(one.allowance())).map(Slot::number)
                            .toList());
                }
            }
            await().atMost(Duration.ofSeconds(30)).until(() -> closing.size() == 2);
            drain(slot);
        });

        assertThat(log.failures()).isEmpty();
        assertThat(closing).containsExactly(List.of(), List.of(3));
        assertThat(finished).hasSize(30);
    }

    @Test
    void withoutADeadlineAClusterThatRanNothingCostsNoTrial() throws Exception {
        run(kills("150-300"), 1, slot -> {
            if (slot.number() > 1) {
                drain(slot);
            }
        });

        assertThat(finished).hasSize(30);
    }

    @Test
    void aRetryRunsTheRequiredTrialsEvenAfterTheDeadline() throws Exception {
        deadline = 0;
        run(kills("150-300"), 1, slot -> {
            if (slot.number() == 1) {
                slot.retry();
            } else {
                drain(slot);
            }
        });

        assertThat(finished).hasSize(2);
    }

    @Test
    void aCrashEndsOnlyItsOwnConfiguration() throws Exception {
        TrialLog log = run(kills("150-300,800-1200"), 1, slot -> {
            if (slot.queue().plan().cell().label().endsWith("800-1200")) {
                throw new ArithmeticException("a bug");
            }
            drain(slot);
        });

        assertThat(log.failures()).extracting(HarnessFailure::where).containsExactly("single-zone 800-1200");
        assertThat(finished).hasSize(30);
    }

    @Test
    void theLongestTimeoutsStartFirstAndTheUnprotectedControlLast() {
        Plan plan = Plan.of(new RunProperties(Map.of("regions", "three-az")).run(1));

        assertThat(Scheduler.queues(plan, true)).extracting(queue -> queue.plan().cell().label()).containsExactly(
                "three-az 800-1200", "three-az 150-300", "three-az 50-100", "three-az 150-300 protection=none");
    }

    @Test
    void clustersThatShareTheCpusMeasureWriteLatencyLast() throws Exception {
        runOneProductAhead();

        assertThat(finished.subList(0, 7)).doesNotContain(TrialKind.WRITES);
    }

    @Test
    void withABudgetAProductMeasuresWriteLatencyBeforeItGivesUpItsCluster() throws Exception {
        deadline = Duration.ofDays(1).toNanos();
        runOneProductAhead();

        assertThat(finished.subList(0, 6)).doesNotContain(TrialKind.WRITES);
        assertThat(finished.subList(6, 9)).containsOnly(TrialKind.WRITES);
    }

    private void runOneProductAhead() throws Exception {
        AtomicLong time = new AtomicLong();
        ClusterLimit limit = ClusterLimit.fixed(2).plus(new ExtraClusters(2,
                () -> new CpuTicks(time.get(), time.get(), 0, 0), since -> lag, time::get, line -> {}));
        AtomicInteger opened = new AtomicInteger();
        AtomicInteger closed = new AtomicInteger();
        run(new RunProperties(Map.of("systems", "etcd,openbao", "suites", "TimeToLeader,WriteLatency", "trials", "2"))
                .decision(1), limit, slot -> {
                    int number = opened.incrementAndGet();
                    // The first cluster runs all that it can while the second has yet to begin.
                    await().until(() -> opened.get() >= 2 && (number == 1 || closed.get() > 0));
                    drain(slot);
                    closed.incrementAndGet();
                });

        assertThat(finished).hasSize(18);
    }

    @Test
    void aProductThatOpensSlowlyStillGetsItsShareOfTheClusters() throws Exception {
        List<String> opened = new CopyOnWriteArrayList<>();
        run(new RunProperties(Map.of("systems", "etcd,openbao", "suites", "TimeToLeader")).decision(1), 4, slot -> {
            opened.add(slot.queue().plan().cell().system());
            if (slot.number() == 1 && slot.queue().plan().cell().system().equals("openbao")) {
                // The scheduler looks for work at least once a second.
                await().pollDelay(Duration.ofMillis(1500)).until(() -> true);
            }
            slot.clusterReady();
            await().until(() -> opened.size() >= 4);
            drain(slot);
        });

        assertThat(opened.subList(0, 4)).containsExactlyInAnyOrder("etcd", "openbao", "openbao", "openbao");
    }
}
