package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.longhaul.chaos.Schemas;
import dev.longhaul.chaos.client.CpuTicks;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Rank;
import dev.longhaul.chaos.plan.Steps;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.BurstTrial;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import dev.longhaul.results.verdict.Evaluation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends a burst to a store that stops serving for a planted time when it has too many open requests. */
class BurstTest {
    private static final long SECOND = Plant.SECOND;
    private static final long BURST_LENGTH = 5 * SECOND;
    private static final int TOLERATED_REQUESTS = 150;

    @TempDir
    private Path folder;

    private final Map<String, String> given = new HashMap<>(Map.of("systems", "etcd", "objective.rto", "20s"));
    private Analysis analysis;
    private Program program = Program.NONE;
    private Behavior behavior = Behavior.DOWN;

    private Evaluation run(int clients, long stall, double hostLoad) throws IOException {
        given.put("objective.burst", Integer.toString(clients));
        RunConfig config = new RunProperties(given).decision(1);
        Plan.CellPlan plan = Plan.of(config).cells().getFirst();
        VirtualCase spec = new VirtualCase(1, new Plant(behavior, Plant.Symptom.ERROR, stall, 0, 0),
                VirtualCase.Style.LEADER, "us-eu-ap", TrialKind.KILL, false, Workload.Kind.MIXED, 1);
        try (RunWriter writer = new RunWriter(folder.resolve("run"),
                spec.header(plan.cell(), Map.of(TrialKind.BURST, 1), config.objectives()));
                VirtualCluster cluster = new VirtualCluster(spec, writer::accept, _ -> {})) {
            cluster.store().run(program);
            cluster.failAbove(TOLERATED_REQUESTS);
            cluster.trial("t1");
            TrialResult result = new BurstTrial(plan.in(spec.world()), "t1", writer::accept,
                    () -> new CpuTicks(cluster.now(), (long) (cluster.now() * (1 - hostLoad)), 0, 0))
                    .run(cluster, new Streams(1));
            writer.accept(result.record(cluster, "t1", plan.cell(), TrialKind.BURST, List.of(), 1, stall));
        }
        Schemas.check("measurements", folder.resolve("run/measurements.ndjson"));
        analysis = Analysis.of(RunReader.read(folder.resolve("run")));
        return analysis.evaluation().of(plan.cell());
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"100, 40, 0, MET", "300, 15, 10, MET", "300, 40, 35, MISSED"})
    void theRecoveryIsMeasuredAndJudgedByTheRto(int clients, long stall, long recovery, Outcome outcome)
            throws IOException {
        CriterionResult result = run(clients, stall * SECOND, 0.1).result(Criterion.BURST).orElseThrow();

        assertThat(result.outcome()).as(result.obstacle()).isEqualTo(outcome);
        assertThat((long) result.value()).isBetween(recovery * SECOND, (recovery + 2) * SECOND);
        assertThat(Report.write(analysis, folder)).content().contains("ecovery after a burst ≤ 20");
    }

    @ParameterizedTest
    @CsvSource({"15, MET", "40, MISSED"})
    void secretsFromBeforeTheBurstMustBeReadable(long seconds, Outcome outcome) throws IOException {
        behavior = Behavior.HEALTHY;
        program = Program
                .of(new Program.Episode(Program.Effect.OLD_READS_DOWN, Program.Anchor.FAULT, 1, 0, seconds * SECOND));

        CriterionResult result = run(300, 0, 0.1).result(Criterion.BURST).orElseThrow();

        assertThat(result.outcome()).isEqualTo(outcome);
        assertThat((long) result.value()).isCloseTo(seconds * SECOND - BURST_LENGTH, within(2 * SECOND));
    }

    @Tag("long")
    @Test
    void aStoreThatNoLongerFindsThoseSecretsIsUnsafe() throws IOException {
        behavior = Behavior.HEALTHY;
        program = Program.of(new Program.Episode(Program.Effect.OLD_KEYS_ABSENT, Program.Anchor.FAULT, 1, 0,
                40 * SECOND));

        run(300, 0, 0.1);

        assertThat(analysis.safety().violations()).anyMatch(violation -> violation.detail().contains("t1-reads-0"));
    }

    @Test
    void aStoreThatStaysDownFails() throws IOException {
        Evaluation evaluation = run(300, 3600 * SECOND + BURST_LENGTH, 0.1);

        assertThat(evaluation.result(Criterion.BURST).orElseThrow().finding().orElseThrow().beyond()).isTrue();
        assertThat(evaluation.result(Criterion.RECOVERS).orElseThrow().missed()).isTrue();
    }

    @Test
    void aSlowRecoveryOnASaturatedHostDoesNotCount() throws IOException {
        Evaluation evaluation = run(300, 40 * SECOND, 0.95);

        assertThat(evaluation.result(Criterion.BURST).orElseThrow().outcome()).isEqualTo(Outcome.NOT_MEASURED);
        assertThat(evaluation.results()).noneMatch(CriterionResult::missed);
    }

    @Test
    void onlyAProductGetsABurstAndItsVerdictWaitsForIt() {
        assertThat(Plan.of(new RunProperties(given).decision(1)).cells())
                .allMatch(cell -> cell.count(TrialKind.BURST) == 0);
        given.put("objective.burst", "200");
        given.put("systems", "etcd,longhaul");

        Plan.WorldPlan world = Plan.of(new RunProperties(given).decision(1)).worlds().getFirst();

        assertThat(world.cells()).hasSizeGreaterThan(1).allMatch(cell -> new Steps(cell, world.world()).all().stream()
                .filter(step -> step.kind() == TrialKind.BURST && step.rank().equals(Rank.REQUIRED))
                .count() == (cell.cell().yardstick() ? 0 : 1));
    }
}
