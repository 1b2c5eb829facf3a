package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.calibration.Program.Anchor;
import dev.longhaul.chaos.calibration.Program.Effect;
import dev.longhaul.chaos.calibration.Program.Episode;
import dev.longhaul.chaos.calibration.Program.Period;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.results.figure.FigureValue;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.downtime.Cause;
import dev.longhaul.results.figure.downtime.Outage;
import dev.longhaul.results.figure.downtime.PartialOutage;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Properties that must hold whatever a store does. {@code -Dcalibration.programs=N} sets the number of programs, and
 * {@code -Dcalibration.seed=N} runs one.
 */
class RandomProgramsTest {
    private static final long SECOND = Plant.SECOND;
    private static final long INTERVAL = SECOND / ProgramRun.PROBE_RATE;
    private static final int RTO = 6;
    private static final int TRIALS = 2;
    /** Episodes that are closer than this may be reported as one. */
    private static final long APART = 4 * SECOND;
    /** The same beside a partial outage, whose end takes up to 100 probes to prove. */
    private static final long APART_FROM_PARTIAL = PartialOutage.MAX_GAP * INTERVAL;
    private static final List<Status> WORSE = List.of(Status.PASS, Status.PROVISIONAL, Status.UNKNOWN,
            Status.MISSES_OBJECTIVE, Status.FAIL, Status.UNSAFE);
    private static final LongSummaryStatistics ERRORS = new LongSummaryStatistics();

    static LongStream seeds() {
        Long seed = Long.getLong("calibration.seed");
        return seed == null ? LongStream.range(0, Long.getLong("calibration.programs", 20)) : LongStream.of(seed);
    }

    private static <T> T pick(RandomGenerator random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    static Episode episode(RandomGenerator random) {
        Effect effect = pick(random, List.of(Effect.DOWN, Effect.DOWN, Effect.DOWN, Effect.DOWN, Effect.READS_DOWN,
                Effect.SHARD_DOWN, Effect.SLOW, Effect.SLOW, Effect.GAP, Effect.OVERLOAD,
                random.nextBoolean() ? Effect.LOSE : Effect.GARBLE));
        Anchor anchor = pick(random, List.of(Anchor.START, Anchor.FAULT, Anchor.FAULT, Anchor.HEAL, Anchor.HEAL));
        long delay = anchor == Anchor.FAULT && random.nextBoolean() ? 0 : random.nextLong(SECOND, 20 * SECOND);
        long least = effect == Effect.SHARD_DOWN ? 12 * SECOND : effect == Effect.SLOW ? 8 * SECOND : SECOND;
        return new Episode(effect, anchor, anchor == Anchor.START ? 1 : random.nextInt(1, TRIALS + 1), delay,
                least + random.nextLong(9 * SECOND));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theReportMatchesTheProgram(long seed) {
        RandomGenerator random = new Streams(seed).named("program").generator();
        VirtualCase spec = ProgramRun.spec(pick(random, List.of(VirtualCase.Style.LEADER, VirtualCase.Style.NEAREST)),
                pick(random, List.of("single-zone", "three-az", "us-eu-ap")),
                pick(random, List.of(TrialKind.KILL, TrialKind.KILL, TrialKind.CUT_OFF)),
                pick(random, List.of(Plant.Symptom.values())));
        Program program = new Program(Stream.generate(() -> episode(random)).limit(random.nextInt(5)).toList(),
                pick(random, List.of(0.0, 0.0, 0.0, 0.01, 0.05, 0.1)));
        ProgramRun run = ProgramRun.of(spec, program, TRIALS, RTO);
        Analysis analysis = run.analysis();
        Assessment found = analysis.evaluation().assessments().get(0);
        String name = "seed " + seed + ": " + spec + " " + program + "\n" + run.periods() + "\n"
                + outages(found).toList() + "\n";

        everyOutageIsReportedOnce(name, run, found, program.errors());
        noOtherOutageIsReported(name, run, found, program.errors());
        everyFailedProbeIsAccountedFor(name, run, found, program.errors());
        theVerdictIsTrue(name, run, found, program.errors());

        ProgramRun discarded = run.discard(random.nextInt(TRIALS), random.nextLong(SECOND), 3 * SECOND);
        isNoBetter(name + "with a discard",
                Analysis.of(discarded.run(), analysis.safety()).evaluation().assessments().get(0), found, true,
                resolution(run, Effect.DOWN, 0));
        if (seed % 3 == 0) {
            List<Episode> more = new ArrayList<>(program.episodes());
            more.add(new Episode(Effect.DOWN, Anchor.FAULT, 0, 0, 30 * SECOND + random.nextLong(10 * SECOND)));
            isNoBetter(name + "with longer failovers",
                    ProgramRun.of(spec, new Program(more, program.errors()), TRIALS, RTO).assessment(), found, false,
                    resolution(run, Effect.DOWN, program.errors()));
        }
    }

    /** Background errors can lengthen each end of an outage by chance. */
    private static long resolution(ProgramRun run, Effect effect, double errors) {
        return run.spec().latency() + (errors > 0 ? 4 : 0) * INTERVAL
                + (effect == Effect.SHARD_DOWN ? (errors > 0 ? 50 : 24) : 2) * INTERVAL;
    }

    private static boolean near(Period period, long from, long to, long margin) {
        return period.from() - margin < to && from < period.to() + margin;
    }

    /** Returns whether a region was connected and probed throughout a period, and nothing else happened near it. */
    private static boolean isClear(ProgramRun run, Period period, String client) {
        List<Probe> probes = run.run().probes().stream().filter(one -> one.kind() == Probe.Kind.READ).toList();
        long margin = period.effect() == Effect.SHARD_DOWN ? APART_FROM_PARTIAL : APART;
        return period.from() > probes.get(0).t() + SECOND && period.to() + APART < probes.get(probes.size() - 1).t()
                && run.periods().stream().noneMatch(other -> other != period && near(other, period.from(), period.to(),
                        other.effect() == Effect.SHARD_DOWN ? APART_FROM_PARTIAL : margin))
                && run.run().faults().stream().noneMatch(fault -> fault.cutsOff(client, run.spec().world().nodes())
                        && near(period, fault.t(), fault.healed(), margin));
    }

    private static Stream<Outage> outages(Assessment found) {
        return found.figures().disruptions().timelines().get(0).outages().stream();
    }

    private static void everyOutageIsReportedOnce(String name, ProgramRun run, Assessment found, double errors) {
        for (String client : Set.copyOf(run.spec().world().clients())) {
            for (Period period : run.periods().stream().filter(one -> isClear(run, one, client)).toList()) {
                long length = period.to() - period.from();
                boolean detectable = period.effect() == Effect.SHARD_DOWN ? errors < 0.05 : length > 2 * SECOND;
                Stream.of(true, false).filter(writes -> detectable && period.effect().stops(writes)).forEach(writes -> {
                    List<Outage> same = outages(found).filter(one -> one.client().equals(client)
                            && !one.kind().occasional() && one.writes() == writes
                            && near(period, one.span().from(), one.span().to(), 0)).toList();
                    assertThat(same).as(name + period).hasSize(1);
                    long error = same.get(0).length().most() - length;
                    assertThat(Math.abs(error)).as(name + period + same)
                            .isLessThanOrEqualTo(resolution(run, period.effect(), errors));
                    if (period.effect() != Effect.SHARD_DOWN) {
                        ERRORS.accept(error / Plant.MILLISECOND);
                    }
                });
                if (period.effect() == Effect.SLOW) {
                    assertThat(found.figures().disruptions().timelines().get(0).slowPeriods()).as(name + period)
                            .anyMatch(slow -> slow.client().equals(client) && Math.abs(slow.span().length()
                                    - length) <= (errors > 0 ? 2 : 1) * Program.SLOW_LATENCY
                                            + resolution(run, Effect.SLOW, errors));
                }
            }
        }
    }

    /** A background error that coincides with a fault or a heal cannot be told from its effect. */
    private static void noOtherOutageIsReported(String name, ProgramRun run, Assessment found, double errors) {
        assertThat(outages(found).filter(outage -> !outage.is(Cause.Type.ISOLATION)
                && (errors == 0 || outage.length().most() > SECOND + run.spec().latency()
                        && (outage.failed() > 3 || !outage.is(Cause.Type.HEAL)))))
                .as(name).allMatch(outage -> run.periods().stream()
                        .filter(period -> period.effect().stops(outage.writes()) || period.effect() == Effect.SLOW)
                        .anyMatch(period -> near(period, outage.span().from(), outage.span().to(), 0)));
        long whole = run.periods().stream().mapToLong(period -> period.to() - period.from()
                + (period.effect() == Effect.SHARD_DOWN ? APART_FROM_PARTIAL : APART)).sum();
        assertThat(outages(found).filter(outage -> !outage.is(Cause.Type.ISOLATION))).as(name + "too long")
                .allMatch(outage -> outage.length().least() <= whole + APART);
        assertThat(found.figures().disruptions().timelines().get(0).slowPeriods()).as(name)
                .allMatch(slow -> run.periods().stream().anyMatch(period -> period.effect() != Effect.GAP
                        && near(period, slow.span().from(), slow.span().to(), 0)));
    }

    private static void everyFailedProbeIsAccountedFor(String name, ProgramRun run, Assessment found, double errors) {
        FigureValue background = found.figures().get(Figures.BACKGROUND_ERRORS);
        Set<String> lost = run.run().probes().stream()
                .filter(probe -> probe.result() == Probe.Result.MISSING || probe.result() == Probe.Result.CORRUPTED)
                .map(Probe::key).collect(Collectors.toSet());
        // Updates count from their first success, and the reads of a lost secret count as a lost write.
        long updates = run.run().probes().stream().filter(probe -> probe.kind() == Probe.Kind.UPDATE)
                .sorted(Comparator.comparingLong(Probe::t)).collect(Collectors.groupingBy(Probe::client)).values()
                .stream().flatMap(own -> own.stream().dropWhile(probe -> probe.result() == Probe.Result.FAILED))
                .filter(probe -> probe.result() == Probe.Result.FAILED).count();
        assertThat(background.count() + outages(found).mapToLong(Outage::failed).sum()).as(name)
                .isEqualTo(updates + run.run().probes().stream()
                        .filter(probe -> probe.measuresService() && probe.result() == Probe.Result.FAILED)
                        .filter(probe -> !lost.contains(probe.key())
                                || !Set.of(Probe.NOT_FOUND, Probe.WRONG_VALUE).contains(probe.reason()))
                        .count());
        if (run.periods().stream().noneMatch(period -> period.effect() == Effect.SHARD_DOWN)) {
            assertThat((double) background.count() / background.total()).as(name + "background errors")
                    .isBetween(errors / 4, 1.5 * errors + 0.015);
        }
    }

    private static void theVerdictIsTrue(String name, ProgramRun run, Assessment found, double errors) {
        CriterionResult rto = found.evaluation().result(Criterion.RTO).orElseThrow();
        boolean missed = run.periods().stream().anyMatch(period -> period.effect().stops(false)
                && period.to() - period.from() > RTO * SECOND + resolution(run, period.effect(), errors)
                && run.spec().world().clients().stream().anyMatch(client -> isClear(run, period, client)));
        // Even if all the store's own episodes were one outage, they would be within the RTO.
        boolean met = run.periods().stream()
                .filter(period -> period.effect() != Effect.OVERLOAD && period.effect() != Effect.GAP)
                .mapToLong(period -> period.to() - period.from() + resolution(run, period.effect(), errors))
                .sum() < RTO * SECOND;
        assertThat(missed && rto.met()).as(name + "a missed RTO is reported as met").isFalse();
        assertThat(met && rto.missed()).as(name + "a met RTO is reported as missed").isFalse();
        long end = run.run().probes().stream().filter(Probe::measuresService).mapToLong(Probe::t).max().orElseThrow();
        if (run.periods().stream().noneMatch(period -> period.effect() == Effect.GAP || period.from() > end)) {
            assertThat(found.figures().lostWrites().lost()).as(name + "lost or corrupted writes")
                    .isBetween(run.truth().lostWrites(), run.truth().dropped());
        }
        assertThat(found.status() == Status.UNSAFE && run.truth().consistent()).as(name + "wrongly unsafe").isFalse();
    }

    private static void isNoBetter(String name, Assessment worse, Assessment before, boolean discarded, long slack) {
        // A longer fault can move a rollback to a time at which no write was acknowledged.
        Status floor = discarded ? Status.UNKNOWN : Status.MISSES_OBJECTIVE;
        assertThat(WORSE.indexOf(worse.status())).as(name + ": " + before.status() + " became " + worse.status())
                .isGreaterThanOrEqualTo(discarded && before.status() == Status.UNSAFE
                        ? WORSE.indexOf(Status.UNSAFE)
                        : Math.min(WORSE.indexOf(before.status()), WORSE.indexOf(floor)));
        before.rankedDowntime().median().ifPresent(median -> assertThat(
                worse.rankedDowntime().median().orElseThrow().value()).as(name + ": ranked downtime")
                .isGreaterThanOrEqualTo(median.value() - slack));
    }

    @AfterAll
    static void printErrors() {
        System.out.printf("Total outages: error from %d to %d ms (n = %d)%n", ERRORS.getMin(), ERRORS.getMax(),
                ERRORS.getCount());
    }
}
