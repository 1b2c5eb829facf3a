package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.calibration.Program.Anchor;
import dev.longhaul.chaos.calibration.Program.Effect;
import dev.longhaul.chaos.calibration.Program.Episode;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.Sensor;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Walks the registry: each figure can be bad, and is not measured without the evidence that it declares. */
@Tag("long")
class SensorsTest {
    private static final long SECOND = Plant.SECOND;
    private static final Path STORED = Path.of("../results/src/test/resources/stored-runs");
    private static final List<Run> RUNS = new ArrayList<>();
    /** The figures and verdicts of all those runs, after the removal of each sensor's lines. */
    private static final Map<Sensor, List<Assessment>> WITHOUT = new EnumMap<>(Sensor.class);
    private static final Map<Set<Role>, FigureSet> BY_ROLES = new HashMap<>();
    private static final String MINIMAL = "minimal.yaml";
    private static List<Assessment> whole;

    @BeforeAll
    static void plant(@TempDir Path folder) throws IOException {
        Program everything = new Program(List.of(new Episode(Effect.DOWN, Anchor.FAULT, 0, 0, 3 * SECOND),
                new Episode(Effect.LOSE, Anchor.FAULT, 1, 0, 2 * SECOND),
                new Episode(Effect.LOGINS_DOWN, Anchor.FAULT, 1, 0, 10 * SECOND),
                new Episode(Effect.SLOW, Anchor.HEAL, 2, 5 * SECOND, 20 * SECOND),
                new Episode(Effect.SHARD_DOWN, Anchor.HEAL, 3, 3 * SECOND, 20 * SECOND),
                new Episode(Effect.DOWN, Anchor.START, 1, 24 * SECOND, 3 * SECOND)), 0.02,
                Set.of(Program.Feature.LOGINS));
        VirtualCase staleLeader = new VirtualCase(1,
                new Plant(Behavior.STALE_LEADER, Plant.Symptom.REFUSAL, SECOND, 0, 0),
                VirtualCase.Style.LEADER, "three-az", TrialKind.KILL, false, Workload.Kind.MIXED, 0.5);
        RUNS.add(
                ProgramRun
                        .of(staleLeader, everything,
                                List.of(TrialKind.QUIET, TrialKind.WRITES, TrialKind.KILL, TrialKind.CUT_OFF,
                                        TrialKind.REGION_LOSS, TrialKind.SCHEDULE, TrialKind.TOLERANCE),
                                60, cluster -> {
                                    if (cluster.store().periods().size() == 1 && cluster.view().recognisedTerm() == 1) {
                                        cluster.clock().schedule(5 * SECOND, cluster::handOver);
                                    }
                                }, "objective.timeToLeader=10s", "objective.spuriousPerDay=1000000",
                                "objective.degraded=1h")
                        .withUnfinishedRevocation(40).run());
        ApplicationCalibrationTest.badRuns(folder).forEach(analysis -> RUNS.add(analysis.run()));
        RUNS.add(LeaderRun.of(new LeaderProgram(LeaderProgram.Way.DESCRIPTOR, 0, 2 * SECOND, 0, false), 1).run());
        RUNS.add(RunReader.read(STORED.resolveSibling("failing-logins")));
        // These figures need a product's data or procedures, or a topology's exposure.
        for (String name : List.of("data-size", "maintenance", "tolerance", "existing-cluster", "leaderless",
                "compose")) {
            RUNS.add(RunReader.read(STORED.resolve(name)));
        }
        whole = assess(UnaryOperator.identity());
    }

    private static List<Assessment> assess(UnaryOperator<Run> change) {
        return RUNS.stream().map(change).flatMap(run -> Analysis.of(run).evaluation().assessments().stream())
                .toList();
    }

    private static List<Assessment> without(Sensor sensor) {
        return WITHOUT.computeIfAbsent(sensor, any -> assess(run -> remove(sensor, run.withTwins(List.of()))));
    }

    private static Run remove(Sensor sensor, Run run) {
        return switch (sensor) {
            case LEADER -> run.withEvents(run.events().stream()
                    .filter(event -> !(event instanceof RunEvent.RoleChanged
                            || event instanceof RunEvent.LeaderChanged))
                    .toList());
            case REQUESTS -> run.withProbes(List.of()).withOperations(List.of());
            case PROBES -> run.withProbes(List.of());
            case READ_BACK -> run.withProbes(run.probes().stream().filter(Probe::periodic).toList())
                    .withOperations(run.operations().stream().filter(Operation::writes).toList());
            case REJOIN, TRANSFER -> run.withTrials(run.trials().stream().map(SensorsTest::bare).toList());
            case ACCESSES -> run.withAccesses(List.of());
            case APPLICATION, INJECTIONS -> run.withMeasurements(List.of());
            case EXPOSURE -> run.withHeader(unexposed(run.header()));
        };
    }

    private static TrialRecord bare(TrialRecord old) {
        return new TrialRecord(old.t(), old.cluster(), old.trial(), old.cell(), old.backend(), old.kind(), old.suites(),
                old.seed(), old.cap(), old.phases(), old.outcome(), old.valid(), old.reason(), old.leader(),
                old.before(),
                old.after(), old.traffic());
    }

    private static RunHeader unexposed(RunHeader old) {
        return new RunHeader(old.format(), old.id(), old.startedAt(), "", old.seed(), old.backend(), "", Map.of(),
                old.worlds().stream().map(topology -> topology.exposedTo(List.of(), List.of())).toList(), old.systems(),
                old.cells(), old.objectives(), Map.of(), Map.of(), old.status(), 0, 0, 0);
    }

    static Stream<Named<Figure>> figures() {
        return Figures.all().stream().map(figure -> Named.of(figure.key(), figure));
    }

    @ParameterizedTest
    @MethodSource("figures")
    void aFigureShowsDamageAndNeedsItsSensor(Figure figure) {
        assertThat(whole).as("some store makes it more than 0")
                .anyMatch(one -> figure.estimate(one.figures().get(figure)).value() > 0);
        assertThat(without(figure.sensor())).filteredOn(one -> !one.figures().has(figure.sensor()))
                .as("configurations without the sensor").hasSizeGreaterThan(whole.size() / 2)
                .noneMatch(one -> one.figures().get(figure).measured());
    }

    static Stream<String> descriptors() {
        return Stream.concat(SystemFiles.names().stream().filter(name -> !name.equals(SystemFiles.OWN)),
                Stream.of(MINIMAL));
    }

    /** The planted store has one spurious election. Each descriptor sees it through the log lines that it knows. */
    @ParameterizedTest
    @MethodSource("descriptors")
    void noDescriptorHasAFigureWithoutItsSensor(String name, @TempDir Path folder) throws IOException {
        String guide = Files.readString(Path.of("../docs/guides/add-a-system.md")).split("```")[1];
        Path minimal = Files.writeString(folder.resolve(MINIMAL), guide.substring(guide.indexOf('\n')).stripIndent());
        Set<Role> visible = SystemFiles.load(name.equals(MINIMAL) ? minimal.toString() : name).roles().log().stream()
                .flatMap(log -> log.rules().stream()).flatMap(rule -> rule.role().stream()).collect(Collectors.toSet());

        FigureSet figures = BY_ROLES.computeIfAbsent(visible, roles -> Analysis
                .of(RUNS.get(0).withEvents(RUNS.get(0).events().stream()
                        .filter(event -> !(event instanceof RunEvent.RoleChanged change)
                                || roles.contains(change.role()))
                        .toList()))
                .evaluation().figures()
                .values().iterator().next());

        assertThat(Figures.all()).allMatch(figure -> figures.has(figure.sensor()) || !figures.get(figure).measured());
        assertThat(figures.get(Figures.SPURIOUS_ELECTIONS).measured()).isEqualTo(visible.contains(Role.Leader));
        assertThat(figures.get(Figures.SPURIOUS_ELECTIONS).count()).isEqualTo(visible.contains(Role.Leader) ? 1 : 0);
    }

    @ParameterizedTest
    @EnumSource(Sensor.class)
    void removingASensorMeetsNoFurtherObjective(Sensor sensor) {
        Assessment planted = without(sensor).get(0);

        assertThat(planted.figures().has(sensor)).isFalse();
        assertThat(planted.evaluation().objectives()).filteredOn(CriterionResult::met).allMatch(
                objective -> whole.get(0).evaluation().result(objective.criterion()).orElseThrow().met());
    }

    @ParameterizedTest
    @CsvSource({"LEADER, TIME_TO_LEADER", "LEADER, SPURIOUS_ELECTIONS", "REQUESTS, RTO", "READ_BACK, RPO",
            "PROBES, DEGRADED"})
    void anObjectiveWithoutItsSensorIsOpen(Sensor sensor, Criterion objective) {
        assertThat(whole.get(0).evaluation().result(objective).orElseThrow().open()).isFalse();
        assertThat(without(sensor).get(0).evaluation().result(objective).orElseThrow().open()).isTrue();
    }
}
