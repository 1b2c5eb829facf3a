package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.calibration.Program.Anchor;
import dev.longhaul.chaos.calibration.Program.Effect;
import dev.longhaul.chaos.calibration.Program.Episode;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.Merge;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Assessment;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Damage that is in the record is in every output, whatever the kind of trial and however the run ended.
 * {@code -Dcalibration.programs=N} sets the number of programs, and {@code -Dcalibration.seed=N} runs one.
 */
@Tag("long")
class RandomEndingsTest {
    private static final long SECOND = Plant.SECOND;
    private static final long RTO = 6 * SECOND;
    /** Covers the resolution, a search's own disturbance and the overload of a discarded trial. */
    private static final long MARGIN = 5 * SECOND;
    private static final List<TrialKind> KINDS = List.of(TrialKind.KILL, TrialKind.CUT_OFF, TrialKind.REGION_LOSS,
            TrialKind.SCHEDULE, TrialKind.RECOVERY, TrialKind.TOLERANCE, TrialKind.WRITES, TrialKind.CATCH_UP,
            TrialKind.REPLACE, TrialKind.RESTORE, TrialKind.OPERATIONS, TrialKind.THROUGHPUT, TrialKind.QUIET);

    @TempDir
    private Path folder;

    private enum Ending {
        COMPLETE,
        DISCARDED,
        INTERRUPTED,
        RESUMED,
        MERGED
    }

    static LongStream seeds() {
        return RandomProgramsTest.seeds();
    }

    private static <T> T pick(RandomGenerator random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static ProgramRun run(VirtualCase spec, Program program, TrialKind kind) {
        // No trial follows a restore on its cluster.
        return ProgramRun.of(spec, program,
                kind == TrialKind.RESTORE ? List.of(TrialKind.KILL, kind) : List.of(kind, TrialKind.KILL), RTO / SECOND,
                cluster -> {}, kind.measuresApplication()
                        ? ProgramRun.APPLICATION
                        : new String[]{"watch=10s", "partitions=5s", "latency.rate=2"});
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void damageInTheRecordIsInEveryOutput(long seed) throws IOException {
        RandomGenerator random = new Streams(seed).named("ending").generator();
        TrialKind kind = KINDS.get((int) (seed % KINDS.size()));
        Ending ending = Ending.values()[(int) (seed % Ending.values().length)];
        VirtualCase spec = ProgramRun.spec(pick(random, List.of(VirtualCase.Style.LEADER, VirtualCase.Style.NEAREST)),
                pick(random, List.of("three-az", "us-eu-ap")), TrialKind.KILL,
                pick(random, List.of(Plant.Symptom.values())));
        Effect effect = pick(random, List.of(Effect.DOWN, Effect.DOWN, Effect.DOWN, Effect.LOSE));
        boolean faultless = kind.isUndisturbed() || kind.measuresApplication();
        Episode episode = new Episode(effect,
                faultless ? Anchor.START : pick(random, List.of(Anchor.FAULT, Anchor.HEAL)),
                1, random.nextLong(faultless ? 3 * SECOND : 0, 4 * SECOND),
                random.nextInt(4) == 0 ? SECOND : random.nextLong(15 * SECOND, 40 * SECOND));
        ProgramRun whole = run(spec, Program.of(episode), kind);
        ProgramRun recorded = switch (ending) {
            case COMPLETE -> whole;
            case DISCARDED -> whole.discard(0, 0, SECOND);
            default -> whole.stoppedAt(pick(random, Stream.<RunLine>concat(whole.run().probes().stream(),
                    Stream.concat(whole.run().operations().stream(), whole.run().measurements().stream())).toList())
                    .t());
        };
        Analysis analysis = Analysis.of(ending == Ending.RESUMED || ending == Ending.MERGED
                ? combined(recorded, run(spec, Program.NONE, kind).ended("complete", 2), ending)
                : recorded.run());
        Report.write(analysis, folder);

        String name = "seed " + seed + ": " + kind + " " + ending + " " + episode + " " + spec;
        Assessment found = analysis.evaluation().assessments().get(0);
        boolean lost = recorded.run().probes().stream().anyMatch(probe -> probe.result() == Probe.Result.MISSING);
        boolean outage = Math.max(longestSeen(recorded, false), longestWithoutProbes(recorded, kind)) > RTO + MARGIN;
        if (lost || outage) {
            assertThat(found.passes()).as(name).isFalse();
            assertThat(analysis.evaluation().ending().exit()).as(name)
                    .isEqualTo(lost ? ExitCode.UNSAFE : ExitCode.OBJECTIVE_MISSED);
            assertThat(folder.resolve("junit.xml")).as(name).content().contains("<failure");
            assertThat(folder.resolve("findings.json")).as(name).content()
                    .contains(lost ? "Lost writes: " : "RTO missed: ");
            assertThat(folder.resolve(PageFiles.RECORD)).as(name).content()
                    .contains(lost ? "Lost writes: " : "RTO missed: ");
        } else if (longestSeen(recorded, true) > RTO + MARGIN) {
            assertThat(found.passes()).as(name).isFalse();
            assertThat(analysis.evaluation().ending().exit()).as(name).isNotEqualTo(ExitCode.AS_WANTED);
        } else if (effect == Effect.DOWN && episode.length() == SECOND) {
            assertThat(analysis.evaluation().ending().exit()).as(name).isIn(ExitCode.AS_WANTED, ExitCode.UNKNOWN);
            assertThat(found.status().rejects()).as(name).isFalse();
        }
    }

    /** A resumed run has the lines of both runs, as a merged one does, but it is complete. */
    private Run combined(ProgramRun first, ProgramRun second, Ending ending) throws IOException {
        Path merged = folder.resolve("merged");
        new Merge(List.of(first.write(folder.resolve("first")), second.write(folder.resolve("second"))),
                new PrintStream(OutputStream.nullOutputStream())).writeTo(merged, Optional.empty());
        Run run = RunReader.read(merged);
        return ending == Ending.MERGED ? run : first.with(run).ended("complete", 2).run();
    }

    /** Returns the longest time without a success in the first trial, from its workload or from the store's own log. */
    private static long longestWithoutProbes(ProgramRun recorded, TrialKind kind) {
        Run run = recorded.run();
        if (kind.measuresApplication()) {
            // An outage within a load step may be an overload.
            long step = kind == TrialKind.THROUGHPUT ? MARGIN : 0;
            return recorded.periods().stream()
                    .filter(period -> period.effect() == Effect.DOWN && !run.trials().isEmpty())
                    .mapToLong(period -> period.to() - period.from() - step).max().orElse(0);
        }
        Map<List<Object>, Long> failingSince = new HashMap<>();
        long longest = 0;
        for (Operation request : run.operations().stream().filter(one -> one.trial().equals("t1")
                && (kind.isUndisturbed() || kind.movesData() && kind != TrialKind.RESTORE))
                .sorted(Comparator.comparingLong(Operation::t)).toList()) {
            List<Object> series = List.of(request.client(), request.writes());
            if (!request.failed()) {
                failingSince.put(series, Long.MAX_VALUE);
            } else if (failingSince.containsKey(series)) {
                longest = Math.max(longest, request.t() - failingSince.merge(series, request.t(), Math::min));
            }
        }
        return longest;
    }

    /**
     * Returns the longest run of failed probe writes of a region that no fault isolated, from the raw lines alone.
     *
     * @param atStart whether a run counts that was under way when the probes started
     */
    private static long longestSeen(ProgramRun recorded, boolean atStart) {
        long longest = 0;
        for (String client : recorded.spec().world().clients()) {
            long since = 0;
            long previous = -2 * SECOND;
            boolean served = false;
            for (Probe probe : recorded
                    .run().probes().stream().filter(one -> one.writes() && one.client().equals(client)
                            && recorded.run().faults().stream()
                                    .noneMatch(fault -> fault.cutsOff(client, recorded.spec().world().nodes())))
                    .sorted(Comparator.comparingLong(Probe::t)).toList()) {
                boolean started = probe.t() - previous > SECOND;
                served = probe.result() == Probe.Result.OK || served && !started;
                since = started || probe.result() == Probe.Result.OK ? probe.t() : since;
                previous = probe.t();
                longest = served || atStart ? Math.max(longest, probe.t() - since) : longest;
            }
        }
        return longest;
    }
}
