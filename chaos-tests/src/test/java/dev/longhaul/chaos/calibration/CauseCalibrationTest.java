package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.calibration.CausePlan.Flaw;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.ProbeWatch;
import dev.longhaul.chaos.trial.ServiceFaultTrial;
import dev.longhaul.chaos.trial.Trial;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.results.figure.Disruptions;
import dev.longhaul.results.figure.cause.Explanation;
import dev.longhaul.results.figure.cause.Explanations;
import dev.longhaul.results.figure.cause.Phase;
import dev.longhaul.results.page.text.CauseText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Plants each cause of an outage, alone and in pairs, and compares what Longhaul names with the store's own log.
 * {@code -Dcalibration.cases=N} sets the number of cases, and {@code -Dcalibration.seed=N} the first seed.
 */
class CauseCalibrationTest {
    private static final long SECOND = Plant.SECOND;
    /** A phase can outlast its cause until the next probe is due, and by this long for that probe's answer. */
    private static final long TOLERANCE = 2 * SECOND;
    private static final Map<String, String> PROPERTIES = Map.of("objective.rto", "25s", "objective.load", "1",
            "watch", "1s");

    private record Case(CausePlan plan, Explanation found, Map<String, Map<Flaw, Long>> truth) {
        boolean names(Flaw flaw) {
            return Stream.concat(found.phases().stream(), found.others().stream())
                    .anyMatch(phase -> phase.cause().name().equals(flaw.name()));
        }

        /** Returns each statement that the store's log contradicts. */
        List<String> mistakes() {
            List<String> mistakes = new ArrayList<>();
            Map<Flaw, Long> real = truth.getOrDefault(found.site(), Map.of());
            Map<Flaw, Long> stated = new LinkedHashMap<>();
            found.phases().stream().filter(Phase::known)
                    .forEach(phase -> stated.merge(Flaw.valueOf(phase.cause().name()), phase.nanos(), Long::sum));
            stated.forEach((flaw, nanos) -> {
                if (!real.containsKey(flaw) || nanos > real.get(flaw) + SECOND / plan.probeRate() + TOLERANCE) {
                    mistakes.add(flaw + " lasted " + real.getOrDefault(flaw, 0L) / 1e9 + " s");
                }
            });
            for (Phase phase : found.others()) {
                if (truth.values().stream().noneMatch(site -> site.containsKey(Flaw.valueOf(phase.cause().name())))) {
                    mistakes.add("no site had " + phase.cause());
                }
            }
            return mistakes.stream().map(mistake -> mistake + ": " + this).toList();
        }

        @Override
        public String toString() {
            return "seed " + plan.seed() + " " + plan.shape() + " " + plan.lengths().keySet() + ", " + found.site()
                    + ": " + CauseText.phases(found) + " " + found.others().stream().map(Phase::cause).toList();
        }
    }

    private static Case run(long seed) {
        CausePlan plan = CausePlan.draw(seed);
        VirtualCase spec = plan.spec();
        Trials trials = spec.trials(PROPERTIES).withProbes(plan.probeRate());
        Cell cell = new Cell(spec.world().name(), "store", plan.timeouts(), "all");
        List<Map.Entry<Long, Fault>> faults = plan.faults(spec.world());
        TrialKind kind = plan.scheduled() || faults.size() > 1 ? TrialKind.SCHEDULE : TrialKind.ROLE_FAULT;
        Trial trial = kind == TrialKind.SCHEDULE
                ? trials.schedule(schedule(plan, faults), "t1")
                : new ServiceFaultTrial(kind, _ -> faults.getFirst().getValue(), trials, "t1", 0);
        List<RunLine> lines = new ArrayList<>();
        try (CausedCluster cluster = new CausedCluster(plan, lines::add)) {
            cluster.trial("t1");
            TrialResult result = trial.run(cluster, new Streams(seed).named("t1"));
            cluster.trial("");
            lines.addAll(result.faults(cluster, "t1"));
            lines.add(result.record(cluster, "t1", cell, kind, List.of(), seed, trials.cap(kind)));
            ProbeWatch.readAllBack(cluster);
            Run run = ProgramRun.collect(header(plan, cell, kind), lines).withSteps(
                    lines.stream().filter(ManualStep.class::isInstance).map(ManualStep.class::cast).toList());
            Explanation found = Explanations.of(run, cell, Disruptions.of(run, cell).trials(), List.of()).ofTrial("t1")
                    .orElse(Explanation.unknown("t1", kind, 0));
            return new Case(plan, found, cluster.truth);
        }
    }

    private static Schedule schedule(CausePlan plan, List<Map.Entry<Long, Fault>> faults) {
        long heal = plan.lengths().values().stream().mapToLong(Long::longValue).sum() + 4 * SECOND;
        List<Schedule.Step> steps = faults.stream()
                .map(fault -> Schedule.Step.at(SECOND + fault.getKey(), fault.getValue(), heal - fault.getKey()))
                .toList();
        return new Schedule("planted", "Planted causes", heal + 4 * SECOND, steps, Optional.empty());
    }

    private static RunHeader header(CausePlan plan, Cell cell, TrialKind kind) {
        VirtualCase spec = plan.spec();
        boolean usesLock = plan.shape() == CausePlan.Shape.LOCK || plan.shape() == CausePlan.Shape.LAYERED;
        SystemRecord system = new SystemRecord(cell.system(), "Calibration store", "1", "", "", "", cell.timeouts(),
                usesLock, FollowerTimer.RESET, Map.of(), spec.style().leaderless()).withRoles(plan.roles())
                .withServices(plan.services()).withCompanions(plan.companions(spec.world()));
        return spec.header(cell, Map.of(kind, 1), Map.of()).withSystems(List.of(system), Map.of());
    }

    @Test
    void aLeaderThatAnswers503BehindAProxyIsNotCalledSlowHealthChecks() {
        List<Case> cases = LongStream.range(0, 2000).mapToObj(CausePlan::draw)
                .filter(plan -> plan.has(Flaw.COLD) && plan.shape() == CausePlan.Shape.COMPOSE).limit(6)
                .map(plan -> run(plan.seed())).toList();

        assertThat(cases).hasSize(6).allSatisfy(one -> assertThat(one.mistakes()).isEmpty());
    }

    @Test
    void noCauseIsWrongAndMostAreNamed() {
        long first = Long.getLong("calibration.seed", 0);
        long count = Long.getLong("calibration.cases", CausePlan.COMBINATIONS.size());
        List<Case> cases = LongStream.range(first, first + count).mapToObj(CauseCalibrationTest::run).toList();

        long planted = 0;
        long named = 0;
        for (Flaw flaw : Stream.of(Flaw.values()).filter(Flaw::isCause).toList()) {
            List<Case> with = cases.stream().filter(one -> one.plan().has(flaw)).toList();
            List<Case> missed = with.stream().filter(one -> !one.names(flaw)).toList();
            planted += with.size();
            named += with.size() - missed.size();
            System.out.println(flaw + ": " + (with.size() - missed.size()) + " of " + with.size() + " named");
            missed.forEach(one -> System.out.println("  not named in " + one));
        }
        System.out.println("All: " + named + " of " + planted + " named in " + cases.size() + " cases");
        assertThat(cases.stream().flatMap(one -> one.mistakes().stream())).isEmpty();
        assertThat(named).isGreaterThanOrEqualTo((long) Math.ceil(0.8 * planted));
    }
}
